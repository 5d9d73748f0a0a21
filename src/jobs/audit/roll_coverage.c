/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the coverage of rolls in the ledger, under a name that is derived from the roll's. A read
 * from a cache counts here, so a verdict on a card must never find these rows.
 */
#include "audit/roll_coverage.h"

#include "transfer/ledger_verified.h"

static void ledger_name(const struct sl_roll *roll, uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { sl_view_of("safelight/1 roll coverage"),
                                      { roll->last, sizeof roll->last } };

    sl_sha256_of_pieces(pieces, 2, ret);
}

struct sl_roll_coverage sl_roll_coverage(struct sl_home *home, const struct sl_vault *v,
                                         const struct sl_roll *roll)
{
    const uint32_t on_set = roll->proved | roll->read_back;
    uint8_t name[SL_SHA256_BYTES];

    if ((size_t)__builtin_popcount(on_set) == v->keeper_count)
        return (struct sl_roll_coverage){ .read = on_set };
    ledger_name(roll, name);
    const struct sl_proved_roll here = sl_proved_roll_before(home, v, name);
    return (struct sl_roll_coverage){ .read = on_set | here.all, .in_round = here.all_but };
}

void sl_roll_coverage_add(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_roll *roll, struct sl_roll_coverage more)
{
    const struct sl_roll_coverage old = sl_roll_coverage(home, v, roll);
    const struct sl_proved_roll fresh = { .all = more.read & ~old.read,
                                          .all_but = more.in_round &
                                                     ~(more.read | old.read | old.in_round) };
    uint8_t name[SL_SHA256_BYTES];

    ledger_name(roll, name);
    if ((fresh.all | fresh.all_but) != 0)
        sl_proved_roll_note(home, v, name, &fresh, true);
}
