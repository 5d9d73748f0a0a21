/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps abroad: storing the deposit file, computing its receipt, and opening the film.
 * `at` need not name the trust if the key folder has only one with a deposit.
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"

struct sl_deputy_receipt {
    char trust[SL_ALIAS_MAX + 1]; /* its name in this key folder; also set after most failures */
    char code[SL_CODE_TEXT];      /* "": the owner of this key is no deputy */
};
/* Stores `file`, unless it is NULL, and computes the receipt from what is stored. */
sl_rc sl_deputy_make_receipt(struct sl *sl, const struct sl_key_location *at, const char *file,
                             struct sl_deputy_receipt *ret, struct sl_err *err);

/* Makes the administrator's key folder in `out`, with the passphrase of this one. */
sl_rc sl_deputy_open_film(struct sl *sl, const struct sl_key_location *at, const char *out,
                          struct sl_accepted *ret, struct sl_err *err);
