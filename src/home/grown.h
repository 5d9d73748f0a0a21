/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a machine remembers of a card besides the state of its roll: how far the small copies of it
 * have come. Sealed as states are (state.h), under the home's state key and the card: without the
 * card at hand nobody opens it. Older versions pass over it.
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_GROWN_BYTES_MAX (4u << 20)

/* Keep `plain` for this card, locker and roll name; what stood there is replaced. What is older
 * than SL_GROWN_DAYS goes: nobody came back with that card. */
#define SL_GROWN_DAYS 60
sl_rc sl_grown_put(struct sl_home *h, const struct sl_vault *v, const uint8_t card[SL_SHA256_BYTES],
                   const struct sl_id *locker, const char *roll, struct sl_view plain,
                   struct sl_err *err);
/* Append it to `ret`. SL_E_MISSING: nothing is kept, or it does not open. */
sl_rc sl_grown_get(struct sl_home *h, const struct sl_vault *v, const uint8_t card[SL_SHA256_BYTES],
                   const struct sl_id *locker, const char *roll, struct sl_buf *ret,
                   struct sl_err *err);
/* Leave it to sl_state_drop_retired(). Until then sl_grown_get() still finds it. */
sl_rc sl_grown_retire(struct sl_home *h, const struct sl_vault *v,
                      const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                      const char *roll, struct sl_err *err);
/* Forget it; SL_OK as well where there is none. */
sl_rc sl_grown_drop(struct sl_home *h, const struct sl_vault *v,
                    const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                    const char *roll, struct sl_err *err);
