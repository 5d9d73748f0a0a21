/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keys of any bytes, each with a small value behind it, in paged memory (base/paged.h): a look-up
 * costs the same however many there are. Nothing is taken out again.
 */
#pragma once

#include "base/paged.h"
#include "crypto/digest.h"

struct sl_mhl_map {
    uint8_t key[SL_SHORT_KEY_BYTES];
    struct sl_paged bytes; /* keys and values; its owner may append more, up to 4 GiB in all */
    struct sl_paged slots;
    size_t count;
    uint64_t steps; /* slots looked at so far: what a linear check keeps in step with the files */
};

/* `key` is random where strangers choose the keys, so that they cannot make them meet. */
struct sl_mhl_map sl_mhl_map_new(struct sl_pager *pager, const uint8_t key[SL_SHORT_KEY_BYTES]);
void sl_mhl_map_clear(struct sl_mhl_map *m); /* it is empty then */

/* Where `key` stands in m->bytes; 0: nowhere, and `value` (which may be NULL) is untouched. */
uint32_t sl_mhl_map_get(struct sl_mhl_map *m, struct sl_view key, void *value, size_t bytes);
/* Its value is this from now on; one key's is always as long. *at as above; `at` may be NULL.
 * It fails where the pager is not sound. */
sl_rc sl_mhl_map_set(struct sl_mhl_map *m, struct sl_view key, const void *value, size_t bytes,
                     uint32_t *at, struct sl_err *err);
