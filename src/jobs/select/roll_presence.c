/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the keepers for one pack at a time, and stops once a roll's rank is known.
 */
#include "select/roll_presence.h"

#include "restore/restore.h"
#include "transfer/received_reads.h"

enum presence { ABSENT, PARTLY_HERE, ALL_HERE };

static bool is_pack_here(const struct sl_journal *j, size_t session, uint64_t pack)
{
    unsigned here = 0;

    for (size_t i = 0; i < j->keeper_count && here < j->vault->need; i++) {
        struct sl_restore_missing found = { 0 };
        if (j->keepers[i].handle != NULL &&
            sl_restore_count_missing_shard_of_pack(j, i, session, pack, &found,
                                                   &(struct sl_err){ 0 }) == SL_OK)
            here += found.missing + found.unfilled + found.wrong_length == 0;
    }
    return here >= j->vault->need;
}

/* Packs are sent in order, and each question to a server takes a round trip. So only both ends of
 * each run of packs are looked up, except in a copy from parcels, which may have single clips. */
static enum presence find_presence(const struct sl_journal *j, const struct sl_roll *roll)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    const bool has_copy = sl_received_keepers_with_copy_in_use(j->vault) != 0;

    if (sl_journal_list_roll_packs(j, roll, &packs, &(struct sl_err){ 0 }) != SL_OK)
        return ABSENT;
    bool has_some = false, lacks_some = packs.lost > 0;
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        const uint64_t step = has_copy || run.count < 2 ? 1 : run.count - 1;
        for (uint64_t n = 0; n < run.count && !(has_some && lacks_some); n += step)
            *(is_pack_here(j, run.session, run.first + n) ? &has_some : &lacks_some) = true;
    }
    return !lacks_some ? ALL_HERE : has_some ? PARTLY_HERE : ABSENT;
}

bool sl_roll_presence_exceeds(const struct sl_journal *j, const struct sl_roll *earlier,
                              const struct sl_roll *later)
{
    const enum presence of_later = find_presence(j, later);

    return of_later != ALL_HERE && find_presence(j, earlier) > of_later;
}
