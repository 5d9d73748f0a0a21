/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal body of a MISREAD entry (docs/format/misread.md).
 */
#pragma once

#include "format/setup.h"

struct sl_misread_mark {
    struct sl_id roll;
    uint8_t last_part[SL_SHA256_BYTES]; /* hash of the entry with the roll's newest part */
};
sl_rc sl_misread_mark_write(const struct sl_misread_mark *m, struct sl_buf *out,
                            struct sl_err *err);
sl_rc sl_misread_mark_read(struct sl_view in, struct sl_misread_mark *ret, struct sl_err *err);
