/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations for the subcommands of `safelight testimony`, which have one file each.
 * cmd_testimony.c parses the arguments.
 */
#pragma once

#include "cli/cmd.h"

/* The options of `testimony`. A string is NULL if its option was not given. */
struct sl_cli_testimony_args {
    const char *to, *about, *out, *reader, *date, *until, *act, *affected_person, *summary,
        *spoken_with, *audience;
    const char *roots;  /* for `testimony verify` */
    const char *locker; /* for `testimony page` */
    bool files;         /* for `testimony export` */
    bool incomplete;    /* for `testimony export` */
};

/* Describes a testimony with all that is known about it: as text, or as fields of an open JSON
 * object. */
void sl_cli_testimony_print(struct sl_cli_out *o, const struct sl_testimony_line *testimony,
                            bool full_text);
void sl_cli_testimony_json(struct sl_json_writer *writer,
                           const struct sl_testimony_line *testimony);

/* Returns a folder that is kept only in memory on nearly every Linux system. */
const char *sl_cli_testimony_ram_temp_dir(void);

/* Submits testimony from the named files, or from what the user types. */
sl_rc sl_cli_testimony_add(struct sl_cli *c, const struct sl_cli_testimony_args *args,
                           struct sl_err *err);
/* Writes the page on which a witness writes a testimony (testimony_page.c). */
sl_rc sl_cli_testimony_write_page(struct sl_cli *c, struct sl_json_writer *writer,
                                  const struct sl_cli_testimony_args *args, struct sl_err *err);
/* Verifies an export (testimony_verify.c). */
sl_rc sl_cli_testimony_verify(struct sl_cli *c, struct sl_json_writer *writer,
                              const struct sl_cli_testimony_args *args, struct sl_err *err);
/* Reviews a testimony: applies the options, or asks questions if none were given. */
sl_rc sl_cli_testimony_review(struct sl_cli *c, const struct sl_cli_testimony_args *args,
                              const char *id, struct sl_err *err);
