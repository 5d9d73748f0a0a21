/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What many say alike, kept once: every part has the name of its roll, and thousands of sessions
 * have the same author and the same seats.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/digest.h"

struct sl_once {                  /* zero: nothing */
    struct sl_once_kept **places; /* open addressing */
    size_t count, room;
    uint8_t key[SL_SHORT_KEY_BYTES]; /* others choose these bytes */
};

/* *ret has a NUL behind the bytes, is not aligned, and is there until all are cleared. */
sl_rc sl_once_keep(struct sl_once *n, struct sl_view bytes, const char **ret, struct sl_err *err);
void sl_once_clear(struct sl_once *n);
