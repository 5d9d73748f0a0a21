/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records which rolls each keeper had when it was last seen (SHOOT-5). These rows say only that
 * shards were present, so no verdict reads them. A write-only machine records nothing here. Errors
 * are ignored, because a read-only key folder must still work. In a mask, bit i is keeper i.
 */
#pragma once

#include "home/home.h"

struct sl_ledger_seen_roll {
    uint8_t last_part[SL_SHA256_BYTES]; /* the hash of the roll's last part */
    uint32_t whole, partial, absent;    /* a keeper in none of these was not seen */
};

struct sl_ledger_seen_roll sl_ledger_seen_get_roll(struct sl_home *h, const struct sl_vault *v,
                                                   const uint8_t last_part[SL_SHA256_BYTES]);
/* Writes only what has changed. A keeper in none of the masks keeps its record. */
void sl_ledger_seen_save_rolls(struct sl_home *h, const struct sl_vault *v,
                               const struct sl_ledger_seen_roll *rolls, size_t count);
/* Does the same for one roll that was just copied to these keepers. */
void sl_ledger_seen_save_whole(struct sl_home *h, const struct sl_vault *v,
                               const uint8_t last_part[SL_SHA256_BYTES], uint32_t keepers);

struct sl_ledger_seen_keepers {
    int64_t at[SL_KEEPERS_MAX]; /* up to an hour early; 0: never */
    uint32_t sharing;           /* the keeper was on the same disk as another */
};

struct sl_ledger_seen_keepers sl_ledger_seen_get_keepers(struct sl_home *h,
                                                         const struct sl_vault *v);
void sl_ledger_seen_save_keepers(struct sl_home *h, const struct sl_vault *v, uint32_t connected,
                                 uint32_t sharing, int64_t now);

/* Derives the name under which audit/roll_coverage.h records the keepers at which a repair or fill
 * has read a roll back (REPAIR-10). */
void sl_ledger_seen_coverage_name(const uint8_t last_part[SL_SHA256_BYTES],
                                  uint8_t ret[SL_SHA256_BYTES]);
