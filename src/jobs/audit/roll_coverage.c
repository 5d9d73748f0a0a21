/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records in the ledger at which keepers each roll was read back. A repair's read from a cache
 * counts here, so a verdict on a card must never find these rows. They therefore have their own
 * name, derived from the roll's.
 */
#include "audit/roll_coverage.h"

#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"

struct sl_roll_coverage sl_roll_coverage_get(struct sl_home *home, const struct sl_vault *v,
                                             const struct sl_roll *roll)
{
    const uint32_t by_offload = roll->verified_keepers | roll->read_back;
    uint8_t name[SL_SHA256_BYTES];

    if ((size_t)__builtin_popcount(by_offload) == v->keeper_count)
        return (struct sl_roll_coverage){ .read = by_offload };
    sl_ledger_seen_coverage_name(roll->last_part_hash, name);
    const struct sl_ledger_roll_record record =
        sl_ledger_get_roll_keeper_states_cached(home, v, name);
    return (struct sl_roll_coverage){ .read = by_offload | record.verified,
                                      .in_round = record.pending };
}

void sl_roll_coverage_add(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_roll *roll, struct sl_roll_coverage added)
{
    const struct sl_roll_coverage old = sl_roll_coverage_get(home, v, roll);
    const struct sl_ledger_roll_record update = {
        .verified = added.read & ~old.read,
        .pending = added.in_round & ~(added.read | old.read | old.in_round)
    };
    uint8_t name[SL_SHA256_BYTES];

    sl_ledger_seen_coverage_name(roll->last_part_hash, name);
    if ((update.verified | update.pending) != 0)
        sl_ledger_save_roll_keeper_states(home, v, name, &update, true);
}

static void derive_cached_name(const struct sl_roll *roll, uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { sl_view_of("safelight/1 roll cached"),
                                      { roll->last_part_hash, SL_SHA256_BYTES } };

    sl_sha256_of_pieces(pieces, 2, ret);
}

uint32_t sl_roll_coverage_get_cached(struct sl_home *home, const struct sl_vault *v,
                                     const struct sl_roll *roll)
{
    uint8_t name[SL_SHA256_BYTES];

    derive_cached_name(roll, name);
    return sl_ledger_get_roll_keeper_states_cached(home, v, name).verified;
}

void sl_roll_coverage_add_cached(struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_roll *roll, uint32_t keepers)
{
    const struct sl_ledger_roll_record update = {
        .verified = keepers & ~(sl_roll_coverage_get(home, v, roll).read |
                                sl_roll_coverage_get_cached(home, v, roll))
    };
    uint8_t name[SL_SHA256_BYTES];

    derive_cached_name(roll, name);
    if (update.verified != 0)
        sl_ledger_save_roll_keeper_states(home, v, name, &update, true);
}
