/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a stored report back, one line at a time: facts and items from its JSON, and pictures from
 * its HTML. The input is untrusted, and every function returns SL_E_BROKEN if it is malformed.
 * Internal to this module.
 */
#pragma once

#include "base/limits.h"
#include "base/paged.h"
#include "report/report.h"
#include "json/json.h"

#define REPORT_HASHES      3u
#define REPORT_REMARKS_MAX 256u

/* Every hash that a stored report can have. Items have theirs in this order. */
extern const char *const report_hashes[REPORT_HASHES];

struct report_stored { /* to start, set both pagers and zero the rest */
    struct sl_paged json, html;
    size_t json_offset, html_offset;
    struct sl_report_facts facts;
    struct sl_report_item item;
    /* The storage that `facts`, `item` and a picture point into. */
    struct sl_json *header, *entry;
    struct sl_report_clip clip;
    const char *keepers[SL_KEEPERS_MAX], *remarks[REPORT_REMARKS_MAX], *hashes[REPORT_HASHES];
    uint8_t path[SL_PATH_MAX], jpeg[64u << 10], line[256u << 10];
};

/* Goes to the beginning, and fills in `facts`. */
sl_rc report_stored_start_reading(struct report_stored *s, struct sl_err *err);
/* Fills in `item`, or sets *end. */
sl_rc report_stored_next_item(struct report_stored *s, bool *end, struct sl_err *err);
/* Returns the picture of `item`. */
sl_rc report_stored_read_thumbnail(struct report_stored *s, struct sl_view *ret,
                                   struct sl_err *err);
/* Frees the stored report, and leaves the struct ready for another one. */
void report_stored_clear(struct report_stored *s);
