/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records how far the proxy clips of a card have progressed, separately from the state of its roll.
 * Like a state (state.h), it is encrypted under the home's state key and the card's identity, so
 * nobody can decrypt it without the card.
 *
 * The file is `state/HEX.grown`. A later write of such a file deletes it after 60 days.
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_PROXY_STATE_BYTES_MAX (4u << 20)

/* Stores `plain` for this card, locker and roll name, replacing any existing record. Records older
 * than SL_PROXY_STATE_EXPIRY_DAYS are deleted, because their card did not come back. */
#define SL_PROXY_STATE_EXPIRY_DAYS 60
sl_rc sl_proxy_state_save(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                          const char *roll, struct sl_view plain, struct sl_err *err);
/* Appends the record to `ret`. SL_E_MISSING: there is none, or it cannot be decrypted. */
sl_rc sl_proxy_state_load(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                          const char *roll, struct sl_buf *ret, struct sl_err *err);
/* Marks the record for deletion by sl_state_delete_retired(). Until then sl_proxy_state_load()
 * still finds it. */
sl_rc sl_proxy_state_retire(struct sl_home *h, const struct sl_vault *v,
                            const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                            const char *roll, struct sl_err *err);
/* Deletes the record. Also returns SL_OK if there is none. */
sl_rc sl_proxy_state_delete(struct sl_home *h, const struct sl_vault *v,
                            const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                            const char *roll, struct sl_err *err);
