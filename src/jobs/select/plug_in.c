/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the absent keepers that a roll needs, from what is known about its holders.
 */
#include "select/plug_in.h"

#include "restore/holders.h"

struct sl_plug_in sl_plug_in_find(struct sl_home *home, const struct sl_journal *j,
                                  const struct sl_roll *roll, uint32_t absent)
{
    const struct sl_vault *v = j->vault;
    struct sl_plug_in ret = { 0 };

    if ((absent & ~v->lost) == 0)
        return ret;
    struct sl_holders holders = sl_holders_recall(home, j, roll);
    if (__builtin_popcount((holders.verified | holders.copied) & ~absent) < v->need)
        holders = sl_holders_find(home, j, roll);
    const uint32_t possible = holders.members & (~holders.lacking | (holders.partial & absent));
    const unsigned connected = (unsigned)__builtin_popcount(possible & ~absent);
    const uint32_t known = (holders.verified | holders.copied) & absent & ~v->lost;

    ret.need = connected < v->need ? v->need - connected : 0;
    const uint32_t wanted = ret.need > 0 && (unsigned)__builtin_popcount(known) >= ret.need
                                ? known
                                : possible & absent & ~v->lost;
    for (size_t i = 0; i < j->keeper_count; i++)
        if ((wanted >> i & 1) != 0)
            ret.names[ret.count++] = v->keepers[i].alias;
    return ret;
}
