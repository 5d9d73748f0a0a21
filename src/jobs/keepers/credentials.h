/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a keeper's credentials.
 */
#pragma once

#include "context/production.h"

/* Change the credentials of keeper `place` in three steps.
 *   - sl_keeper_words_take() reads them from `file` into the production's settings. If `url` (a
 *     buffer of `room` bytes) is not NULL, the file starts with the keeper's address, which is
 *     stored there. *whose says whom the change affects (members/stale_credentials.h).
 *   - sl_keeper_words_try() checks that the keeper accepts them.
 *   - sl_keeper_words_keep() saves them, in this home only. */
sl_rc sl_keeper_words_take(struct sl *sl, struct sl_vault *v, size_t place, const char *file,
                           char *url, size_t room, unsigned *whose, struct sl_err *err);
sl_rc sl_keeper_words_try(struct sl *sl, const struct sl_vault *v, size_t place,
                          struct sl_err *err);
sl_rc sl_keeper_words_keep(struct sl *sl, const struct sl_vault_open *o, size_t place,
                           unsigned whose, struct sl_err *err);
