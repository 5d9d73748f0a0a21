/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies untrusted work after all trusted work. A thief can write any amount of it, so an object is
 * stored only while the keeper has as much space left as the work up to that object takes. That
 * limit does not grow when the command is repeated.
 */
#include "audit/copy_untrusted.h"

#include <stdlib.h>

#include "audit/entry_round.h"
#include "audit/repair_run.h"
#include "base/message.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/untrusted_work.h"
#include "keeper/room.h"

#define ENTRIES_MAX        16384u /* 1 GiB at each keeper */
#define PACKS_MAX          ((UINT64_C(1) << 40) / SL_SHARD_BYTES)
/* This much space is assumed at a keeper that does not report any. */
#define ASSUMED_ROOM_BYTES (UINT64_C(256) << 30)

struct copier {
    struct audit audit; /* first, so that callbacks can find the rest; it has one worker */
    struct sl_untrusted_copy *job;
    struct sl_table targets;        /* for each entry: the keepers that may get it */
    uint64_t packs[SL_KEEPERS_MAX]; /* the undecided packs of each keeper's set so far */
    bool omits_undecided;
};

/* Entries may use some of the reserve, because a full disk must still take a withdrawal of
 * consent. */
static uint64_t measure_room(struct copier *c, size_t keeper, enum sl_object_kind kind)
{
    struct audit_worker *worker = &c->audit.workers[0];

    if (sl_audit_connect_worker_to_keeper(&c->audit, worker, keeper, NULL) != SL_OK)
        return 0;
    const uint64_t room =
        kind == SL_OBJECT_ENTRY
            ? sl_room_for_accepted_footage(c->audit.args->os, worker->keepers[keeper])
            : sl_room_for_footage(c->audit.args->os, worker->keepers[keeper]);
    return room == SL_ROOM_UNKNOWN ? ASSUMED_ROOM_BYTES : room;
}

/* The number of connections may be limited, and the fetcher needs them too. */
static void release_keepers(struct copier *c)
{
    for (size_t i = 0; c->audit.args->vault->net.connections > 0 && i < SL_KEEPERS_MAX; i++)
        if (c->audit.workers[0].keepers[i] != NULL)
            sl_handle_pool_release(c->audit.pool, i, SL_TAKE(c->audit.workers[0].keepers[i]));
}

/* The author may have occupied all names of the object, which is no fault of the keeper. */
static bool try_store(struct copier *c, size_t keeper, const struct repair_object *o)
{
    enum sl_copy_state state = SL_COPY_MISSING;
    struct sl_err cause = { 0 };

    cause.rc =
        sl_repair_store_under_free_name(&c->audit, &c->audit.workers[0], keeper, o, &state, &cause);
    release_keepers(c);
    if (cause.rc == SL_OK || cause.rc == SL_E_BROKEN)
        return cause.rc == SL_OK;
    const char *alias = c->audit.args->vault->keepers[keeper].alias;
    if (c->job->failure.rc == SL_OK)
        (void)sl_fail_as(&c->job->failure, cause.rc,
                         SL_TAG("keeper-failed", .keeper = alias, .cause = &cause),
                         _("keeper '%s': %s"), alias, cause.text);
    c->job->keepers &= ~(1u << keeper);
    return false;
}

/* ---- entries ---- */

static bool has_targets(void *ctx, const struct sl_journal_entry *e)
{
    return sl_table_get_number(&((struct copier *)ctx)->targets, e->index) != 0;
}

static sl_rc copy_entry(struct audit *audit, void *ctx, const struct sl_entry_copies *copies,
                        struct sl_err *err)
{
    struct copier *c = ctx;
    struct sl_journal *j = audit->args->journal;
    const struct sl_journal_entry *e = &copies->entry;
    const struct sl_wrapped_key name_key = sl_journal_session_at(j, e->session).name_key;
    const bool is_confirmed = !copies->disputed && (__builtin_popcount(copies->good) != 1 ||
                                                    (copies->unreachable & c->job->awaited) == 0);
    uint32_t lacking =
        sl_table_get_number(&c->targets, e->index) & (~copies->good | copies->misplaced);

    for (size_t i = 0; is_confirmed && i < j->keeper_count; i++) {
        /* The author's own copy may still arrive from a spool, and can use only the first name. */
        const struct repair_object o = { &name_key, SL_OBJECT_ENTRY, .number = e->number,
                                         .first_attempt = copies->missing >> i & 1 };
        if (!sl_keeper_in_set(lacking & c->job->keepers, i))
            continue;
        const sl_rc rc = sl_journal_reencrypt_entry(j, e, audit->workers[0].shard_buffer, err);
        if (rc == SL_E_BROKEN)
            break;
        SL_TRY(rc);
        SL_TRY(sl_journal_io_status(j, err));
        if (!try_store(c, i, &o))
            continue;
        c->job->entries[i]++;
        lacking &= ~(1u << i);
    }
    c->omits_undecided |= lacking != 0 && e->decision == SL_UNDECIDED;
    return SL_OK;
}

static void choose_entries_for_keeper(struct copier *c, const struct sl_table *entries,
                                      size_t keeper)
{
    const struct sl_journal *j = c->audit.args->journal;
    const bool verifies =
        c->job->verifies && !c->job->dry_run && !sl_keeper_in_set(j->vault->lost, keeper);
    uint64_t room = measure_room(c, keeper, SL_OBJECT_ENTRY) / SL_STORED_ENTRY_BYTES;

    release_keepers(c);
    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sl_table_get_number(entries, i));
        const struct sl_session_summary s = sl_journal_session_at(j, e.session).summary;
        const bool is_held =
            sl_keeper_in_set(e.held_by & ~sl_entry_copy_misplaced_at(j, &e), keeper);
        if ((is_held && !verifies) || !sl_disk_sets_takes_entries(&j->vault->keepers[keeper], &s))
            continue;
        if (i >= room || i >= ENTRIES_MAX) {
            c->omits_undecided |= !is_held && e.decision == SL_UNDECIDED;
            continue;
        }
        room -= is_held ? 0 : 1;
        if (c->job->dry_run)
            c->job->entries[keeper]++;
        else
            sl_table_set_number(&c->targets, e.index,
                                sl_table_get_number(&c->targets, e.index) | 1u << keeper);
    }
}

static sl_rc copy_entries(struct copier *c, const struct sl_table *entries, struct sl_err *err)
{
    struct sl_entry_round round = { .to = UINT64_MAX,
                                    .budget = UINT64_MAX,
                                    .of_untrusted = true,
                                    .filter = has_targets,
                                    .on_entry = copy_entry,
                                    .ctx = c };

    SL_TRY(sl_table_grow_to_row_count(&c->targets, c->audit.args->journal->entry_count, err));
    for (uint32_t left = c->job->keepers; left != 0; left &= left - 1)
        choose_entries_for_keeper(c, entries, (size_t)__builtin_ctz(left));
    return sl_entry_round_verify(&c->audit, &round, err);
}

/* ---- shards ---- */

static bool has_shard(struct copier *c, const struct sl_pack_ref *pack, size_t keeper,
                      uint8_t shard)
{
    struct sl_keeper *k = c->audit.workers[0].keepers[keeper];
    struct sl_object name;
    bool present = false;

    sl_object_derive_name_wrapped(&pack->name_key, SL_OBJECT_SHARD,
                                  &c->audit.args->vault->keepers[keeper].id, pack->number, shard, 0,
                                  &name);
    return k != NULL && sl_keeper_has_object(k, &name, &present, NULL) == SL_OK && present;
}

/* Returns the keepers that may need a shard of this pack and have room for it, and fills in the
 * numbers of their shards. */
static uint32_t choose_keepers_for_pack(struct copier *c, const struct sl_pack_ref *pack,
                                        uint8_t shards[SL_KEEPERS_MAX])
{
    const struct sl_vault *v = c->audit.args->vault;
    uint32_t targets = 0;
    bool assigned = false;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!sl_keeper_in_set(c->job->keepers, i) ||
            !sl_sets_share_session(&v->keepers[i], &pack->session) ||
            !sl_fetch_find_shard_number(&pack->session, &v->keepers[i], &shards[i], &assigned))
            continue;
        const bool fits = ++c->packs[i] <= measure_room(c, i, SL_OBJECT_SHARD) / SL_SHARD_BYTES;
        const bool is_held = has_shard(c, pack, i, shards[i]);
        release_keepers(c);
        if (!fits)
            c->omits_undecided |= !is_held;
        else if (c->job->dry_run)
            c->job->shards[i] += is_held ? 0 : 1;
        else if (!is_held || c->job->verifies)
            targets |= 1u << i;
    }
    return targets;
}

static sl_rc copy_pack(struct audit *audit, struct audit_worker *worker, struct pack_check *check,
                       struct sl_err *err)
{
    struct copier *c = (struct copier *)audit;
    uint8_t shards[SL_KEEPERS_MAX] = { 0 };
    const uint32_t targets = choose_keepers_for_pack(c, &check->pack, shards);

    if (targets == 0)
        return SL_OK;
    SL_TRY(sl_audit_verify_pack(audit, worker, check, err));
    const bool is_confirmed =
        !check->too_few_shards && !check->disputed &&
        (c->job->awaited == 0 || sl_audit_all_keepers_answered(audit, check) ||
         sl_audit_count_agreeing_shards(audit, check) > check->pack.session.need);
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct repair_object o = { &check->pack.name_key, SL_OBJECT_SHARD,
                                         .number = check->pack.number, .shard = shards[i] };
        if (!sl_keeper_in_set(targets, i) || sl_shard_result_is_valid(&check->fetched.results[i]))
            continue;
        if (is_confirmed)
            SL_TRY(sl_audit_rebuild_shard(worker, check, o.shard, worker->shard_buffer, err));
        if (is_confirmed && try_store(c, i, &o))
            c->job->shards[i]++;
        else
            c->omits_undecided = true;
    }
    return SL_OK;
}

/* A part's own packs are enough. Any pack that it refers to belongs to another part. */
static sl_rc copy_shards(struct copier *c, const struct sl_table *entries, struct sl_err *err)
{
    const struct sl_journal *j = c->audit.args->journal;
    struct sl_pack_runs *packs = &c->audit.packs;
    size_t session = SIZE_MAX;
    bool is_rejected = false;

    *packs = sl_pack_runs_new(j);
    for (size_t i = 0; i < entries->count && i < ENTRIES_MAX; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sl_table_get_number(entries, i));
        struct sl_part_fields part;
        if (e.kind != SL_ENTRY_PART || e.decision != SL_UNDECIDED || e.pack_count == 0)
            continue;
        if (e.session != session)
            is_rejected = sl_untrusted_work_is_rejected(j, e.session);
        session = e.session;
        if (is_rejected)
            continue;
        if (packs->packs + e.pack_count > PACKS_MAX) {
            c->omits_undecided = true;
            continue;
        }
        SL_TRY(sl_journal_part_fields(j, &e, &part, err));
        SL_TRY(sl_pack_runs_append(
            packs, (struct sl_pack_run){ e.session, part.first_pack, e.pack_count }, err));
        packs->packs += e.pack_count;
    }
    return packs->packs > 0 ? sl_audit_run_workers_on_packs(&c->audit, err) : SL_OK;
}

static sl_rc copy_work(struct copier *c, const struct sl_audit_args *args,
                       const struct sl_table *entries, struct sl_err *err)
{
    SL_TRY(sl_audit_start(&c->audit, args, err));
    c->audit.worker_count = 1;
    SL_TRY(copy_entries(c, entries, err));
    if (!args->entries_only)
        SL_TRY(copy_shards(c, entries, err));
    SL_TRY(sl_reporter_check_cancelled(args->reporter, err));
    if (c->omits_undecided && args->reporter->report != NULL)
        sl_untrusted_work_warn_not_copied(args->reporter);
    return sl_journal_io_status(args->journal, err);
}

sl_rc sl_audit_copy_untrusted(const struct sl_audit_args *args, struct sl_untrusted_copy *job,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(table) entries = { 0 };

    SL_TRY(sl_untrusted_work_list_entries(args->journal, &entries, err));
    if (entries.count == 0 || job->keepers == 0)
        return SL_OK;
    struct copier *c = calloc(1, sizeof *c);
    SL_TRY(sl_check_alloc(c, err));
    c->job = job;
    c->targets = sl_table_new_numbers(args->journal->pager);
    c->audit.task = "rebuild";
    c->audit.uncached = true;
    c->audit.process_pack = copy_pack;
    /* Nothing is recorded, because a thief's damaged objects could fill the record of findings. */
    struct sl_findings *findings = SL_TAKE(args->journal->findings);
    const sl_rc rc = copy_work(c, args, &entries, err);
    sl_audit_finish(&c->audit);
    args->journal->findings = findings;
    sl_table_clear(&c->targets);
    free(c);
    return rc;
}
