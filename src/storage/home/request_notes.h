/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A home's private notes about a request or a text, looked up by that item's hash. The hash is
 * stored only in encrypted form, and deriving the file name from it requires the person's key. The
 * texts of a released film are public, and a locked home must not reveal that its owner was asked
 * about them.
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_NOTED_BYTES_MAX 15000u

/* The kinds of note: a trustee's answer, and how long a text's author has gone without a
 * check-in. */
enum sl_noted { SL_NOTED_SAID, SL_NOTED_SILENCE };

/* Stores `plain` as the note for the item with this hash, replacing any existing note. */
sl_rc sl_noted_put(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                   const uint8_t hash[SL_SHA256_BYTES], struct sl_view plain, struct sl_err *err);
/* SL_E_MISSING: there is no note. The caller owns *ret. */
sl_rc sl_noted_get(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                   const uint8_t hash[SL_SHA256_BYTES], struct sl_secret **ret, struct sl_err *err);

/* Calls `each` for every note of this kind, skipping damaged ones. */
typedef void sl_noted_each(void *who, const uint8_t hash[SL_SHA256_BYTES], struct sl_view plain);
sl_rc sl_noted_list(struct sl_home *h, const struct sl_vault *v, enum sl_noted kind,
                    sl_noted_each *each, void *who, struct sl_err *err);

/* Renames notes in the older format, which are named by the hash itself. Until a command can write
 * to the home, they are still found under those names. */
sl_rc sl_noted_tidy(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
