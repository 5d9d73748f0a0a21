/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The ways of `safelight record`, one file each. cmd_record.c reads the words.
 */
#pragma once

#include "cli/cmd.h"

struct sl_cli_record { /* its words; NULL where they were not said */
    const char *to, *about, *out, *reader, *date, *until, *act, *who, *summary, *heard, *may;
    const char *roots;  /* verify */
    const char *locker; /* page */
    bool files;         /* export */
    bool incomplete;    /* export */
};

/* A text with all that is known of it: for people, and as fields of an open object. */
void sl_cli_record_line(struct sl_cli_out *o, const struct sl_record_line *line, bool whole);
void sl_cli_record_json(struct sl_json_pen *p, const struct sl_record_line *line);

/* A folder whose files live in memory alone, on nearly every Linux. */
const char *sl_cli_record_memory(void);

/* What is to be told: the files that were named, or what is typed. */
sl_rc sl_cli_record_add(struct sl_cli *c, const struct sl_cli_record *w, struct sl_err *err);
/* The page by which somebody tells: record_page.c. */
sl_rc sl_cli_record_for_page(struct sl_cli *c, struct sl_json_pen *pen,
                             const struct sl_cli_record *w, struct sl_err *err);
/* Check an export: record_verify.c. */
sl_rc sl_cli_record_verify(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_cli_record *w,
                           struct sl_err *err);
/* Take what the words say; where they say nothing, ask. */
sl_rc sl_cli_record_sort(struct sl_cli *c, const struct sl_cli_record *w, const char *id,
                         struct sl_err *err);
