/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Combines a roll's verdicts, the ledger and spot checks. What was last seen at a keeper overrides
 * what was once verified there.
 */
#include "restore/holders.h"

#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "transfer/fetch.h"
#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"

/* A copy in doubt is asked for this many shards, which is all of a small roll. A server takes a
 * round trip for each name. */
#define SAMPLE_AT_DISK   64u
#define SAMPLE_AT_SERVER 16u

/* ---- what is recorded ---- */

struct sl_holders sl_holders_recall(struct sl_home *home, const struct sl_journal *j,
                                    const struct sl_roll *roll)
{
    const struct sl_vault *v = j->vault;
    const struct sl_ledger_seen_roll seen = sl_ledger_seen_get_roll(home, v, roll->last_part_hash);
    const struct sl_ledger_roll_record own =
        sl_ledger_get_roll_keeper_states_cached(home, v, roll->last_part_hash);
    struct sl_holders h = { .set = sl_disk_sets_of_roll(j, roll),
                            .once_verified =
                                roll->verified_keepers | roll->read_back | own.verified };
    uint8_t name[SL_SHA256_BYTES];

    h.members = sl_sets_members(v->keepers, j->keeper_count, h.set);
    if ((h.members & ~h.once_verified) != 0) {
        sl_ledger_seen_coverage_name(roll->last_part_hash, name);
        h.once_verified |= sl_ledger_get_roll_keeper_states_cached(home, v, name).verified;
    }
    h.partial = h.members & seen.partial;
    h.lacking = h.members & (seen.partial | seen.absent);
    /* After a failed check, the copy is unknown until it is seen again. */
    h.verified = h.members & h.once_verified & ~h.lacking & (seen.whole | ~own.failed);
    h.copied = h.members & seen.whole & ~h.verified;
    return h;
}

void sl_holders_set(struct sl_holders *h, size_t keeper_index, enum sl_holding holding)
{
    const uint32_t keeper = 1u << keeper_index, whole = holding == SL_HOLDS_ALL ? keeper : 0;

    h->verified = (h->verified & ~keeper) | (whole & h->once_verified);
    h->copied = (h->copied & ~keeper) | (whole & ~h->once_verified);
    h->lacking = (h->lacking | keeper) & ~whole;
    h->partial = (h->partial & ~keeper) | (holding == SL_HOLDS_PART ? keeper : 0);
}

/* ---- spot checks ---- */

struct probe {
    const struct sl_journal *j;
    size_t keeper_index;
    const struct sl_pack_runs *packs;
    struct sl_pack_runs *absent;
    struct sl_spot_check found;
};

/* `position` counts through the packs that the roll needs. */
static sl_rc ask_for_shard(struct probe *p, uint64_t position, struct sl_err *err)
{
    const struct sl_journal_keeper *keeper = &p->j->keepers[p->keeper_index];
    struct sl_pack_run run = { 0 };
    bool assigned = false, present = false;
    uint8_t shard = 0;

    for (size_t i = 0; i < p->packs->at.count && position >= run.count; i++) {
        position -= run.count;
        run = sl_pack_run_at(p->packs, i);
    }
    const struct sl_pack_run pack = { run.session, run.first + position, 1 };
    const struct sl_journal_session s = sl_journal_session_at(p->j, pack.session);
    SL_TRY(sl_journal_io_status(p->j, err));
    const bool eligible = sl_fetch_find_shard_number(&s.summary, keeper->info, &shard, &assigned);
    for (uint32_t attempt = 0; eligible && attempt < SL_ATTEMPTS_MAX && !present; attempt++) {
        struct sl_object name;
        sl_object_derive_name_wrapped(&s.name_key, SL_OBJECT_SHARD, &keeper->info->id, pack.first,
                                      shard, attempt, &name);
        const sl_rc rc =
            sl_keeper_has_object(keeper->handle, &name, &present, &p->found.read_error);
        /* One unreadable file or folder says nothing about the rest of a disk. */
        if (rc == SL_E_RETRY || (rc != SL_OK && sl_keeper_is_server_url(keeper->info->url)))
            return sl_fail_from(err, rc, &p->found.read_error);
    }
    p->found.assigned |= assigned;
    *(present ? &p->found.present : &p->found.missing) += 1;
    return present || p->absent == NULL ? SL_OK : sl_pack_runs_append(p->absent, pack, err);
}

static uint64_t random_below(uint64_t limit)
{
    uint64_t value = 0;

    sl_random_bytes(&value, sizeof value);
    return value % limit;
}

/* A roll that was resumed or reuses clips has packs of several sessions, and a disk may have been
 * away for any of them. So the first and the last shard of each session are asked for. */
static sl_rc spot_check_shards(struct probe *p, struct sl_err *err)
{
    uint64_t first = 0, end = 0;

    for (size_t i = 0; i < p->packs->at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(p->packs, i);
        end += run.count;
        if (i + 1 < p->packs->at.count && sl_pack_run_at(p->packs, i + 1).session == run.session)
            continue;
        SL_TRY(ask_for_shard(p, first, err));
        if (end - first > 1)
            SL_TRY(ask_for_shard(p, end - 1, err));
        first = end;
    }
    return p->found.present + p->found.missing < end
               ? ask_for_shard(p, 1 + random_below(end - 2), err)
               : SL_OK;
}

/* Asks for one random shard in each of `count` equal ranges. */
static sl_rc ask_for_sample(struct probe *p, uint64_t count, struct sl_err *err)
{
    const uint64_t packs = p->packs->packs;

    p->found.present = p->found.missing = 0;
    for (uint64_t i = 0; i < count; i++)
        SL_TRY(ask_for_shard(p, i * packs / count + random_below(packs / count), err));
    return SL_OK;
}

sl_rc sl_holders_spot_check(const struct sl_journal *j, const struct sl_roll *roll,
                            const struct sl_holders *known, size_t keeper_index,
                            struct sl_pack_runs *absent, struct sl_spot_check *ret,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    struct probe p = { .j = j, .keeper_index = keeper_index, .packs = &packs, .absent = absent };
    const uint64_t sample = sl_keeper_is_server_url(j->vault->keepers[keeper_index].url)
                                ? SAMPLE_AT_SERVER
                                : SAMPLE_AT_DISK;
    const bool was_partial = (known->partial >> keeper_index & 1) != 0,
               was_verified = (known->once_verified >> keeper_index & 1) != 0;

    SL_TRY(sl_journal_list_roll_packs(j, roll, &packs, err));
    SL_TRY(spot_check_shards(&p, err));
    const bool never_copied = p.found.present == 0 && !p.found.assigned && !was_verified;
    const bool in_doubt = was_partial || (p.found.missing > 0 && !never_copied);
    p.found.exact = packs.packs <= 2 || (in_doubt && packs.packs <= sample);
    if (p.found.exact && packs.packs > 2)
        SL_TRY(ask_for_sample(&p, packs.packs, err));
    else if (!p.found.exact && was_partial && p.found.missing == 0 && !was_verified)
        SL_TRY(ask_for_sample(&p, sample, err)); /* An interrupted copy may have been finished. */
    else if (!p.found.exact && was_partial && p.found.missing == 0)
        p.found.missing =
            1; /* A sample would miss the lost shard, so only a verification clears it. */

    *ret = p.found;
    ret->missing += packs.lost;
    ret->holding = ret->missing == 0  ? SL_HOLDS_ALL
                   : ret->present > 0 ? SL_HOLDS_PART
                                      : SL_HOLDS_NOTHING;
    if (ret->holding == SL_HOLDS_ALL)
        ret->present = roll->packs;
    if (ret->holding == SL_HOLDS_NOTHING)
        ret->missing = packs.packs + packs.lost;
    return SL_OK;
}

struct sl_holders sl_holders_find(struct sl_home *home, const struct sl_journal *j,
                                  const struct sl_roll *roll)
{
    struct sl_holders h = sl_holders_recall(home, j, roll);

    for (size_t k = 0; k < j->keeper_count; k++) {
        const struct sl_journal_keeper *keeper = &j->keepers[k];
        struct sl_spot_check found;
        if ((h.members >> k & 1) != 0 && keeper->handle != NULL &&
            sl_journal_keeper_answered(keeper) && !sl_keeper_is_server_url(keeper->info->url) &&
            sl_holders_spot_check(j, roll, &h, k, NULL, &found, NULL) == SL_OK)
            sl_holders_set(&h, k, found.holding);
    }
    return h;
}
