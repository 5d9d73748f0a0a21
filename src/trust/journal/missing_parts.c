/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A gap in a roll shows in its chain of parts (rolls.c). A lost end shows only in what was written
 * after it: the later entries of its session, and the verdict that names it.
 */
#include "journal/missing_parts.h"

#include <string.h>

#include "journal/internal.h"
#include "journal/later_lockers.h"
#include "transfer/findings.h"

sl_rc sl_missing_parts_mark_gap(const struct sl_journal *j, struct sl_roll *roll,
                                struct sl_err *err)
{
    uint8_t both[2][SL_SHA256_BYTES];

    roll->lacks_parts = true;
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        memcpy(both[0], roll->last_part_hash, SL_SHA256_BYTES);
        SL_TRY(sl_journal_entry_hash(j, &part, both[1], err));
        sl_sha256_of((struct sl_view){ (const uint8_t *)both, sizeof both }, roll->last_part_hash);
    }
    return SL_OK;
}

static bool is_last_part_missing(const struct sl_journal *j, const struct sl_verdict_body *verdict)
{
    struct sl_journal_entry part;
    bool found = false;

    /* The caller checks the journal for I/O errors. */
    (void)sl_journal_find_part_by_hash(j, verdict->last_part, &part, &found, NULL);
    return !found;
}

static bool is_next_entry_unusable(const struct sl_journal *j, const struct sl_roll *roll)
{
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    const size_t next = sl_journal_find_entry(j, last.session, last.number + 1);

    if (next < j->entry_count)
        return sl_journal_entry_at(j, next).trust == SL_TRUST_UNKNOWN_KIND &&
               sl_journal_entry_at(j, next).kind == SL_ENTRY_PART;
    return sl_journal_session_at(j, last.session).entry_count > last.number + 1;
}

static int compare_ids(const void *a, const void *b, void *)
{
    return memcmp(a, b, sizeof(struct sl_id));
}

static bool has_id(const struct sl_table *sorted, const struct sl_id *id)
{
    const size_t at = sl_table_lower_bound(sorted, id, compare_ids, NULL);
    struct sl_id found;

    if (at == sorted->count)
        return false;
    sl_table_get(sorted, at, &found);
    return sl_id_equal(&found, id);
}

sl_rc sl_missing_parts_mark_lost_ends(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) ids = sl_table_new(j->pager, sizeof(struct sl_id));
    struct verdict v;

    for (size_t i = 0; j->missing + j->newer > 0 && i < j->tables->verdicts.count; i++) {
        sl_table_get(&j->tables->verdicts, i, &v);
        if (v.entry.trust == SL_TRUST_YES && is_last_part_missing(j, &v.body))
            SL_TRY(sl_table_add(&ids, &v.body.roll, err));
    }
    SL_TRY(sl_table_sort(&ids, compare_ids, NULL, err));
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        struct sl_roll roll = sl_journal_roll_at(j, i);
        /* Without the locker's key, the missing entry may as well be the verdict. */
        if (roll.complete || roll.locker < 0)
            continue;
        roll.lacks_parts |= is_next_entry_unusable(j, &roll) || has_id(&ids, &roll.id);
        sl_table_set(&j->tables->rolls, i, &roll);
    }
    return sl_journal_io_status(j, err);
}

static struct sl_item_id first_entry_of(const struct sl_journal *j, const struct sl_roll *roll)
{
    const struct sl_journal_entry first = sl_journal_roll_part(j, roll, 0);
    const struct sl_journal_session session = sl_journal_session_at(j, first.session);

    return sl_item_id_make(session.summary.session, first.number);
}

/* These marks name the roll's newest part, so they end when the roll grows. */
enum unfinished_mark { MARK_END, MARK_DAMAGE };

static bool has_mark(const struct sl_journal *j, const struct sl_roll *roll,
                     enum unfinished_mark mark)
{
    return sl_findings_is_roll_given_up(j->findings, SL_FOUND_GIVEN_UP_UNFINISHED,
                                        sl_item_id_make(roll->last_part_hash, mark));
}

static sl_rc set_mark(const struct sl_journal *j, const struct sl_roll *roll,
                      enum unfinished_mark mark, bool is_set, struct sl_err *err)
{
    return sl_findings_set_roll_given_up(j->findings, SL_FOUND_GIVEN_UP_UNFINISHED,
                                         sl_item_id_make(roll->last_part_hash, mark), is_set, err);
}

bool sl_missing_parts_is_damage_accepted(const struct sl_journal *j, const struct sl_roll *roll)
{
    return sl_findings_is_roll_given_up(j->findings, SL_FOUND_GIVEN_UP_ROLL,
                                        first_entry_of(j, roll)) ||
           (sl_missing_parts_lacks_only_end(roll) && has_mark(j, roll, MARK_DAMAGE));
}

bool sl_missing_parts_are_given_up(const struct sl_journal *j, const struct sl_roll *roll)
{
    return sl_missing_parts_is_damage_accepted(j, roll) ||
           (sl_missing_parts_lacks_only_end(roll) && has_mark(j, roll, MARK_END));
}

sl_rc sl_missing_parts_give_up(const struct sl_journal *j, const struct sl_roll *roll,
                               bool is_damaged, struct sl_err *err)
{
    if (!sl_missing_parts_lacks_only_end(roll))
        return sl_findings_set_roll_given_up(j->findings, SL_FOUND_GIVEN_UP_ROLL,
                                             first_entry_of(j, roll), true, err);
    SL_TRY(set_mark(j, roll, MARK_END, true, err));
    return is_damaged ? set_mark(j, roll, MARK_DAMAGE, true, err) : SL_OK;
}

sl_rc sl_missing_parts_stop_accepting_damage(const struct sl_journal *j, const struct sl_roll *roll,
                                             struct sl_err *err)
{
    SL_TRY(set_mark(j, roll, MARK_DAMAGE, false, err));
    return sl_findings_set_roll_given_up(j->findings, SL_FOUND_GIVEN_UP_ROLL,
                                         first_entry_of(j, roll), false, err);
}

bool sl_missing_parts_lacks_only_end(const struct sl_roll *roll)
{
    return !roll->complete && !roll->lacks_parts;
}

bool sl_missing_parts_is_unfinished(const struct sl_roll *roll)
{
    return roll->locker >= 0 && sl_missing_parts_lacks_only_end(roll);
}

bool sl_missing_parts_previous_whole_namesake(const struct sl_journal *j,
                                              const struct sl_roll *roll, struct sl_roll *at)
{
    for (size_t i = at->index; i-- > 0;) {
        *at = sl_journal_roll_at(j, i);
        if (i != roll->index && at->complete && !at->misread &&
            at->claimed_time >= roll->claimed_time &&
            (sl_journal_same_roll_name(roll, at) ||
             sl_journal_same_roll_in_replacement(j, roll, at)) &&
            !sl_missing_parts_are_given_up(j, at))
            return true;
    }
    return false;
}

bool sl_missing_parts_has_whole_namesake(const struct sl_journal *j, const struct sl_roll *roll)
{
    return sl_missing_parts_previous_whole_namesake(j, roll,
                                                    &(struct sl_roll){ .index = j->roll_count });
}

static bool has_part(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if (e.kind == SL_ENTRY_PART)
            return true;
    return false;
}

bool sl_missing_parts_may_hide_roll(const struct sl_journal *j)
{
    if (j->missing <= sl_findings_given_up_entry_count(j->findings))
        return false;
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind != SL_ENTRY_VERDICT || e.trust != SL_TRUST_YES)
            continue;
        const struct sl_verdict_body verdict = sl_journal_entry_row(j, &e).verdict.body;
        if (is_last_part_missing(j, &verdict) && !has_part(j, e.session))
            return true;
    }
    return false;
}
