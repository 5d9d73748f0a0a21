/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a roll has arrived. Only the verified files that the destination holds now
 * count: neither labels, nor the key folder's cache of the journal, nor any real keeper.
 */
#include <stdlib.h>
#include <string.h>

#include "journal/decisions.h"
#include "receive/awaited_cut.h"
#include "receive/internal.h"

struct sl_arrival_index { /* the identified objects, sorted by kind, session, number and shard */
    const struct sl_journal *journal;
    struct sl_catalogue_object **at;
    size_t count;
};

static void sl_arrival_index_clear(struct sl_arrival_index *index)
{
    free(index->at);
}

/* ---- Finding the packs and entries that can be recovered from the destination ---- */

/* All shards of one pack compare as equal, and so do all copies of one entry. */
static int compare_kind_session_then_number(const struct sl_catalogue_object *x,
                                            const struct sl_catalogue_object *y)
{
    if (x->name.kind != y->name.kind)
        return x->name.kind < y->name.kind ? -1 : 1;
    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return (x->number > y->number) - (x->number < y->number);
}

static int compare_by_item_then_shard(const void *a, const void *b)
{
    struct sl_catalogue_object *const *x = a, *const *y = b;
    const int order = compare_kind_session_then_number(*x, *y);

    return order != 0 ? order : (*x)->shard - (*y)->shard;
}

/* Marks the rows of the pack or entry that begins at row `first`, and returns the next row. */
static size_t mark_item_if_recoverable(const struct sl_arrival_index *index, size_t first)
{
    const struct sl_catalogue_object *content = index->at[first];
    unsigned need = 1, have = 0;
    int last_shard = -1;
    size_t end = first;

    if (content->name.kind == SL_OBJECT_SHARD)
        need = sl_journal_session_at(index->journal, content->session).summary.need;
    for (; end < index->count && compare_kind_session_then_number(index->at[end], content) == 0;
         end++) {
        const struct sl_catalogue_object *o = index->at[end];
        /* One shard can be here under several names, and counts once (SHARD-1). */
        if (o->state == SL_CATALOGUE_VERIFIED && o->shard != last_shard) {
            last_shard = o->shard;
            have++;
        }
    }
    for (size_t i = first; i < end; i++)
        index->at[i]->covered = have >= need;
    return end;
}

static sl_rc build_coverage_index(const struct sl_catalogue *c, struct sl_arrival_index *index,
                                  struct sl_err *err)
{
    index->at = calloc(c->object_count + 1, sizeof(void *));
    if (index->at == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < c->object_count; i++)
        if (c->objects[i].identified)
            index->at[index->count++] = &c->objects[i];
    qsort(index->at, index->count, sizeof(void *), compare_by_item_then_shard);
    for (size_t i = 0; i < index->count;)
        i = mark_item_if_recoverable(index, i);
    return SL_OK;
}

/* Returns the session's first object of this kind with at least this number, or NULL. */
static struct sl_catalogue_object *
find_first_object_from_number(const struct sl_arrival_index *index, enum sl_object_kind kind,
                              size_t session, uint64_t number)
{
    const struct sl_catalogue_object key = { .name.kind = kind,
                                             .session = (uint32_t)session,
                                             .number = number };
    size_t from = 0;

    for (size_t to = index->count; from < to;) {
        const size_t middle = from + (to - from) / 2;
        if (compare_kind_session_then_number(index->at[middle], &key) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    struct sl_catalogue_object *o = from < index->count ? index->at[from] : NULL;
    return o != NULL && o->name.kind == kind && o->session == session ? o : NULL;
}

static bool is_item_recoverable(const struct sl_arrival_index *index, enum sl_object_kind kind,
                                size_t session, uint64_t number)
{
    const struct sl_catalogue_object *o =
        find_first_object_from_number(index, kind, session, number);

    return o != NULL && o->number == number && o->covered;
}

static bool is_pack_recoverable(const void *index, size_t session, uint64_t pack)
{
    return is_item_recoverable(index, SL_OBJECT_SHARD, session, pack);
}

/* ---- Deciding whether a roll has arrived ---- */

struct roll_check {
    const struct sl_arrival_index *index;
    struct sl_received_roll *result;
    bool is_begun;
};

static sl_rc flag_roll_if_reused_entry_missing(void *ctx, const struct sl_journal *,
                                               const struct sl_journal_entry *part, struct sl_err *)
{
    const struct roll_check *check = ctx;

    check->result->lacks_entries |=
        !is_item_recoverable(check->index, SL_OBJECT_ENTRY, part->session, part->number);
    return SL_OK;
}

/* A session that was interrupted counts up to the roll's last part in it. The final session counts
 * as far as the journal or any label knows it. */
static sl_rc flag_roll_if_entries_missing(struct roll_check *check, const struct sl_roll *roll,
                                          struct sl_err *err)
{
    const struct sl_journal *j = check->index->journal;
    bool *lacks = &check->result->lacks_entries;
    size_t session = SIZE_MAX;
    uint64_t first_missing = 0;

    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        if (part.session != session)
            first_missing = 0;
        session = part.session;
        while (is_item_recoverable(check->index, SL_OBJECT_ENTRY, session, first_missing))
            first_missing++;
        *lacks |= first_missing <= part.number;
        SL_TRY(sl_journal_each_referenced_part(j, &part, flag_roll_if_reused_entry_missing, check,
                                               lacks, err));
    }
    *lacks |= roll->lacks_parts || first_missing < sl_journal_session_at(j, session).entry_count ||
              find_first_object_from_number(check->index, SL_OBJECT_ENTRY, session,
                                            first_missing) != NULL;
    return SL_OK;
}

typedef void pack_fn(struct roll_check *check, struct sl_catalogue_object *pack);

static void count_arrived_pack(struct roll_check *check, struct sl_catalogue_object *)
{
    check->result->arrived_packs++;
}

static void mark_pack_of_whole_roll(struct roll_check *, struct sl_catalogue_object *pack)
{
    pack->in_whole_roll = true;
}

/* A pack that came for another roll does not show that the sender has begun to send this one. */
static void note_if_roll_began_to_arrive(struct roll_check *check, struct sl_catalogue_object *pack)
{
    check->is_begun |= !pack->in_whole_roll;
}

/* Counts all packs of the roll, and calls `each` for those that are covered. */
static sl_rc survey_roll_packs(struct roll_check *check, const struct sl_roll *roll, pack_fn *each,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) runs = { 0 };

    SL_TRY(sl_journal_list_roll_packs(check->index->journal, roll, &runs, err));
    check->result->packs = runs.packs + runs.lost;
    for (size_t i = 0; i < runs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&runs, i);
        for (uint64_t n = 0; n < run.count; n++) {
            struct sl_catalogue_object *o = find_first_object_from_number(
                check->index, SL_OBJECT_SHARD, run.session, run.first + n);
            if (o != NULL && o->number == run.first + n && o->covered)
                each(check, o);
        }
    }
    return SL_OK;
}

static bool is_offload_finished(const struct sl_journal *j, const struct sl_roll *roll)
{
    if (!roll->complete)
        return false;
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    return roll->has_verdict || sl_journal_session_at(j, last.session).closed;
}

enum sl_arrival sl_receive_classify_whole_roll(const struct sl_journal *j,
                                               const struct sl_roll *roll)
{
    if (roll->misread)
        return SL_ARRIVAL_MISREAD;
    if (!is_offload_finished(j, roll))
        return SL_ARRIVAL_UNFINISHED;
    return roll->revoked ? SL_ARRIVAL_UNTRUSTED : SL_ARRIVAL_ARRIVED;
}

static enum sl_arrival classify_roll_arrival(const struct sl_journal *j, const struct sl_roll *roll,
                                             const struct roll_check *check)
{
    const struct sl_received_roll *counts = check->result;

    if (counts->arrived_packs < counts->packs && !check->is_begun)
        return SL_ARRIVAL_ABSENT;
    /* Some entries of a roll may come without it, and name no pack. */
    if (counts->packs == 0 && (counts->lacks_entries || !is_offload_finished(j, roll)))
        return SL_ARRIVAL_ABSENT;
    if (counts->arrived_packs < counts->packs || counts->lacks_entries)
        return SL_ARRIVAL_PARTIAL;
    return sl_receive_classify_whole_roll(j, roll);
}

/* If a key was revoked during an offload, the trusted start stays unfinished for ever. The whole
 * roll is listed again, with the same number. */
static bool has_untrusted_end(const struct sl_parcels_received *result, const char *number)
{
    for (size_t i = 0; i < result->roll_count; i++)
        if (result->rolls[i].state == SL_ARRIVAL_UNTRUSTED &&
            strcmp(result->rolls[i].number, number) == 0)
            return true;
    return false;
}

/* Nobody waits for a roll that was rejected, or misread and offloaded again. An unfinished offload
 * counts as abandoned once a later roll has arrived. */
static sl_rc count_missing_rolls(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_parcels_received *result = run->result;
    int64_t latest_arrived = INT64_MIN;

    for (size_t i = 0; i < result->roll_count; i++) {
        const int64_t began = sl_journal_roll_at(run->journal, i).claimed_time;
        if (result->rolls[i].state == SL_ARRIVAL_ARRIVED && began > latest_arrived)
            latest_arrived = began;
    }
    for (size_t i = 0; i < result->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->journal, i);
        const enum sl_arrival state = result->rolls[i].state;
        struct sl_roll_decision decision = { 0 };
        if (roll.revoked)
            SL_TRY(sl_decision_on_roll(run->journal, &roll, &decision, err));
        if (decision.rejected || (roll.misread && roll.successor[0] != '\0'))
            continue;
        if (state == SL_ARRIVAL_ABSENT)
            run->absent_rolls++;
        else if (state == SL_ARRIVAL_UNFINISHED)
            run->missing_rolls +=
                roll.claimed_time >= latest_arrived && !has_untrusted_end(result, roll.number);
        else
            run->missing_rolls += state != SL_ARRIVAL_ARRIVED && state != SL_ARRIVAL_UNTRUSTED;
    }
    return SL_OK;
}

sl_rc sl_receive_find_which_rolls_arrived(struct sl_receive_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(arrival_index) index = { .journal = run->journal };
    struct sl_parcels_received *result = run->result;
    const struct sl_journal *j = run->journal;

    if (j == NULL)
        return SL_OK;
    SL_TRY(build_coverage_index(&run->catalogue, &index, err));
    result->rolls = calloc(sl_journal_total_roll_count(j) + 1, sizeof *result->rolls);
    result->reports = calloc(sl_journal_total_roll_count(j) + 1, sizeof *result->reports);
    if (result->rolls == NULL || result->reports == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct roll_check check = { .index = &index,
                                    .result = &result->rolls[result->roll_count++] };
        memcpy(check.result->number, roll.number, sizeof check.result->number);
        SL_TRY(flag_roll_if_entries_missing(&check, &roll, err));
        SL_TRY(survey_roll_packs(&check, &roll, count_arrived_pack, err));
        if (check.result->arrived_packs == check.result->packs)
            SL_TRY(survey_roll_packs(&check, &roll, mark_pack_of_whole_roll, err));
    }
    for (size_t i = 0; i < result->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct roll_check check = { .index = &index, .result = &result->rolls[i] };
        SL_TRY(survey_roll_packs(&check, &roll, note_if_roll_began_to_arrive, err));
        check.result->state = classify_roll_arrival(j, &roll, &check);
    }
    SL_TRY(count_missing_rolls(run, err));
    sl_awaited_cut_report(run, is_pack_recoverable, &index);
    return sl_journal_io_status(j, err);
}
