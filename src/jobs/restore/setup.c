/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and frees struct restore, the state that restoring, streaming and listing a roll all use.
 */
#include <stdlib.h>

#include "base/message.h"
#include "restore/internal.h"
#include "transfer/findings.h"

void sl_restore_drop_open_files(struct restore *r)
{
    for (size_t i = 0; r->plan != NULL && i < r->plan->count; i++) {
        sl_open_file_free(r, r->plan->lines[i].file);
        r->plan->lines[i].file = NULL;
    }
}

static sl_rc start_gathering(struct restore *r, bool eager, size_t rooms, struct sl_err *err)
{
    const struct sl_journal *j = r->in->journal;
    struct sl_gather_in in = { .hands = j->hands,
                               .voice = r->in->voice,
                               .rooms = rooms,
                               .kept = r->need_max,
                               .one_thread = r->in->one_thread,
                               .lean = r->lean,
                               .eager = eager,
                               .seldom = !eager };

    for (size_t i = 0; i < j->keeper_count; i++)
        in.away |= j->keepers[i].away ? 1u << i : 0;
    return sl_gather_new(&in, &r->gather, err);
}

void sl_restore_clear(struct restore **owner)
{
    struct restore *r = *owner;

    if (r == NULL)
        return;
    sl_restore_await_shard_count(r);
    sl_gather_free(r->gather);
    if (r->eager)
        sl_fetch_tell_salvaged(r);
    if (r->eager && r->spooled)
        r->in->voice->say(r->in->voice->who, SL_SAY_WARNING,
                          _("some data was read from this key folder's spool: the reachable "
                            "keepers do not have enough of it\n"
                            "  connect the keepers, and run: safelight send"));

    sl_findings_save_or_warn(r->in->journal->findings);
    sl_restore_drop_open_files(r);
    sl_open_file_free(r, r->carry);
    sl_plan_free(r->plan);
    sl_dest_close(r);
    sl_restore_forget_contents(r);
    free(r->contents);
    sl_gate_free(r->gate);
    sl_sha256_free(r->hash);
    sl_sha256_free(r->existing);
    sl_sorted_clear(&r->folders);
    sl_buf_clear(&r->lost_cut);
    free(r);
}

/* A session says itself how many shards its packs need; a roll may refer to earlier ones. */
static sl_rc most_needed(const struct sl_restore_in *in, unsigned *ret, uint64_t *count,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    const struct sl_journal *j = in->journal;

    SL_TRY(sl_journal_packs(j, in->roll, &packs, err));
    *ret = 1;
    for (size_t i = 0; i < in->roll->part_count + packs.at.count; i++) {
        size_t session = i < in->roll->part_count
                             ? sl_roll_part(j, in->roll, i).session
                             : sl_pack_run_at(&packs, i - in->roll->part_count).session;
        unsigned need = sl_session_at(j, session).explained.need;
        *ret = need > *ret ? need : *ret;
    }
    *count = packs.packs;
    return sl_journal_sound(j, err);
}

sl_rc sl_restore_prepare(const struct sl_restore_in *in, bool eager, struct sl_restored *ret,
                         struct restore **out, struct sl_err *err)
{
    struct restore *r = calloc(1, sizeof *r);
    uint64_t packs = 0;
    size_t rooms = 0;

    SL_TRY(sl_have(r, err));
    *out = r;
    r->in = in;
    r->os = in->os;
    r->ret = ret;
    r->eager = eager;
    r->folders.aside = sl_scratch_aside(&r->scratch, in->home, in->vault);
    r->lost_cut = sl_buf_upto(SL_PATH_MAX);
    r->dest = r->temps = r->parent = r->existing_fd = (struct sl_fd){ in->os, -1 };
    if (eager)
        sl_journal_make_way(in->journal);
    SL_TRY(sl_gate_new(&r->gate, err));
    SL_TRY(most_needed(in, &r->need_max, &packs, err));
    SL_TRY(sl_sha256_new(&r->hash, err));
    sl_restore_report_entries(r);
    sl_restore_share_memory(r, packs, &rooms);
    if (eager)
        SL_TRY(sl_restore_contents(r, err));
    return start_gathering(r, eager, rooms, err);
}
