/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interns byte strings, so that repeated values are stored once. For example, thousands of sessions
 * have the same author and the same seats.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/digest.h"

struct sl_once {                  /* a zeroed struct is empty */
    struct sl_once_kept **places; /* open addressing */
    size_t count, room;
    uint8_t key[SL_SHORT_KEY_BYTES]; /* hash key, because an attacker may choose the strings */
};

/* Interns `bytes`. *ret is NUL-terminated, unaligned, and valid until sl_once_clear(). */
sl_rc sl_once_keep(struct sl_once *n, struct sl_view bytes, const char **ret, struct sl_err *err);
void sl_once_clear(struct sl_once *n);
