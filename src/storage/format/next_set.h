/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal body of NEXT_SET, with which the administrator closes the older sets of disks
 * (docs/format/access-entries.md).
 */
#pragma once

#include "base/bytes.h"

enum sl_closing_stage {
    SL_CLOSING_BEGUN = 1, /* the older sets are full, and majorities count the next set too */
    SL_CLOSING_DONE = 2,  /* the next set has their entries, and majorities no longer count them */
};

struct sl_next_set_body {
    uint8_t set;   /* the next set: the entry is about all sets before it */
    uint8_t stage; /* enum sl_closing_stage */
};
sl_rc sl_next_set_write(const struct sl_next_set_body *body, struct sl_buf *out,
                        struct sl_err *err);
sl_rc sl_next_set_read(struct sl_view in, struct sl_next_set_body *ret, struct sl_err *err);
