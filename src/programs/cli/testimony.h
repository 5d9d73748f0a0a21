/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations for the subcommands of `safelight testimony`, which have one file each.
 * cmd_testimony.c parses the arguments.
 */
#pragma once

#include "cli/cmd.h"

struct sl_cli_record { /* its options; NULL if not given */
    const char *to, *about, *out, *reader, *date, *until, *act, *who, *summary, *heard, *may;
    const char *roots;  /* verify */
    const char *locker; /* page */
    bool files;         /* export */
    bool incomplete;    /* export */
};

/* Describes a testimony with all that is known about it: as text, or as fields of an open JSON
 * object. */
void sl_cli_record_line(struct sl_cli_out *o, const struct sl_record_line *line, bool whole);
void sl_cli_record_json(struct sl_json_pen *p, const struct sl_record_line *line);

/* Returns a folder that is kept only in memory on nearly every Linux system. */
const char *sl_cli_record_memory(void);

/* Submits testimony from the named files, or from what the user types. */
sl_rc sl_cli_record_add(struct sl_cli *c, const struct sl_cli_record *w, struct sl_err *err);
/* Writes the page on which a witness writes a testimony (testimony_page.c). */
sl_rc sl_cli_record_for_page(struct sl_cli *c, struct sl_json_pen *pen,
                             const struct sl_cli_record *w, struct sl_err *err);
/* Verifies an export (testimony_verify.c). */
sl_rc sl_cli_record_verify(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_cli_record *w,
                           struct sl_err *err);
/* Reviews a testimony: applies the options, or asks questions if none were given. */
sl_rc sl_cli_record_sort(struct sl_cli *c, const struct sl_cli_record *w, const char *id,
                         struct sl_err *err);
