/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the offloading machine's verdict on a roll, readable or not, by the roll's last part. Also
 * reads the verdict's "qualification": an optional entry directly before it, which says that the
 * roll is not a card or that the user declared something.
 */
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/internal.h"

static bool is_usable_verdict(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_VERDICT &&
           (e->trust == SL_TRUST_YES || sl_decision_is_by_untrusted_key(e));
}

static int compare_by_last_part(const void *a, const void *b, void *unused)
{
    const struct verdict *x = a, *y = b;
    int cmp = memcmp(x->body.last_part, y->body.last_part, SL_SHA256_BYTES);

    (void)unused;
    return cmp != 0 ? cmp : (x->entry.index > y->entry.index) - (x->entry.index < y->entry.index);
}

sl_rc sl_journal_build_verdict_index(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        struct verdict v = { .entry = sl_journal_entry_at(j, i) };
        if (!is_usable_verdict(&v.entry))
            continue;
        v.body = sl_journal_entry_row(j, &v.entry).verdict.body;
        SL_TRY(sl_table_add(&j->tables->verdicts, &v, err));
    }
    return sl_table_sort(&j->tables->verdicts, compare_by_last_part, NULL, err);
}

size_t sl_journal_seek_first_verdict_on_part(const struct sl_journal *j,
                                             const uint8_t part[SL_SHA256_BYTES])
{
    struct verdict first = { .entry.index = 0 };

    memcpy(first.body.last_part, part, SL_SHA256_BYTES);
    return sl_table_lower_bound(&j->tables->verdicts, &first, compare_by_last_part, NULL);
}

bool sl_journal_get_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                            size_t at, struct verdict *ret)
{
    if (at >= j->tables->verdicts.count)
        return false;
    sl_table_get(&j->tables->verdicts, at, ret);
    return memcmp(ret->body.last_part, part, SL_SHA256_BYTES) == 0;
}

/* A verdict applies to a roll only if the roll's author wrote it, and its roll id and its counts of
 * parts and packs match (BODY-21). */
static bool verdict_matches_roll(const struct sl_journal *j, const struct verdict *v,
                                 const struct sl_roll *roll)
{
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    const struct sl_verdict_body *body = &v->body;

    return (v->entry.trust == SL_TRUST_YES ||
            (roll->revoked && sl_decision_is_by_untrusted_key(&v->entry))) &&
           body->parts == roll->part_count && body->packs == roll->packs &&
           (roll->locker < 0 || sl_id_equal(&body->roll, &roll->id)) &&
           sl_journal_same_key(sl_journal_session_at(j, v->entry.session).summary.author,
                               sl_journal_session_at(j, last.session).summary.author);
}

/* Returns whether the roll has a later verdict than `v`. The order comes from which session resumes
 * which, because clocks are not reliable. `first` is the index of the roll's first verdict. */
static bool is_verdict_superseded(const struct sl_journal *j, const struct sl_roll *roll,
                                  size_t first, const struct verdict *v)
{
    struct verdict other;

    for (size_t i = first; sl_journal_get_verdict(j, roll->last_part_hash, i, &other); i++) {
        size_t at = other.entry.session, steps = 0;
        if ((at == v->entry.session && other.entry.number <= v->entry.number) ||
            !verdict_matches_roll(j, &other, roll))
            continue;
        while (at != v->entry.session && at != j->session_count && steps++ < j->session_count)
            at = sl_journal_find_session_resumed_by(j, at);
        if (at == v->entry.session)
            return true;
    }
    return false;
}

/* Converts a bit set of keepers from their positions in the verdict's session to their indices in
 * the vault. */
static uint32_t slots_to_keeper_mask(const struct sl_journal *j, const struct verdict *v,
                                     uint32_t slots)
{
    const struct sl_session_summary s = sl_journal_session_at(j, v->entry.session).summary;
    uint32_t keepers = 0;

    for (size_t slot = 0; slot < s.slot_count; slot++)
        for (size_t keeper_index = 0; keeper_index < j->vault->keeper_count; keeper_index++)
            if ((slots >> slot & 1) != 0 &&
                sl_id_equal(&s.slots[slot].keeper, &j->vault->keepers[keeper_index].id))
                keepers |= 1u << keeper_index;
    return keepers;
}

/* Adds the verdict's qualification, an optional entry directly before it, to the roll (BODY-23 to
 * BODY-25). Returns false if that entry is missing or unreadable: a verdict does not say whether it
 * has a qualification. */
static bool add_verdict_qualification_to_roll(const struct sl_journal *j, const struct verdict *v,
                                              struct sl_roll *roll,
                                              struct sl_qualification *qualification)
{
    *qualification = (struct sl_qualification){ 0 };
    if (v->entry.number == 0)
        return true;
    const size_t at = sl_journal_find_entry(j, v->entry.session, v->entry.number - 1);
    if (at == j->entry_count)
        return false;
    const struct sl_journal_entry before = sl_journal_entry_at(j, at);
    if (before.kind != SL_ENTRY_QUALIFICATION)
        return !before.unread;
    if (before.malformed)
        return false;
    *qualification = sl_journal_entry_row(j, &before).qualification.body;
    roll->qualification_flags |= qualification->flags;
    roll->declared_separate |= slots_to_keeper_mask(j, v, qualification->declared_separate);
    return true;
}

/* Records what the user declared in a guided offload. Call it for each verdict that no other
 * supersedes. If there are several, a declaration counts only where none of them contradicts it
 * (BODY-30). */
static void merge_user_declarations_into_roll(const struct sl_journal *j, const struct verdict *v,
                                              const struct sl_qualification *qualification,
                                              struct sl_roll *roll)
{
    const uint32_t flags = v->body.flags | qualification->declared_flags;

    roll->declared_flags = roll->has_verdict ? roll->declared_flags & flags : flags;
    if ((qualification->flags & SL_QUALIFIED_UNPLUGGED) == 0)
        return;
    const uint32_t read_back = slots_to_keeper_mask(j, v, qualification->read_back);
    roll->read_back = roll->unplugged ? roll->read_back & read_back : read_back;
    roll->on_card |= slots_to_keeper_mask(j, v, qualification->on_card);
    if (qualification->unplugged_disks > roll->unplugged_disks)
        roll->unplugged_disks = qualification->unplugged_disks;
    roll->unplugged = true;
}

/* The latest verdict counts, because its run read the card again and may have found more on it. A
 * key folder that was restored from a backup can produce several latest verdicts. The one with the
 * fewest conditions met is then chosen. */
struct sl_verdict_body sl_journal_set_latest_verdict_on_roll(const struct sl_journal *j,
                                                             struct sl_roll *roll)
{
    const size_t first = sl_journal_seek_first_verdict_on_part(j, roll->last_part_hash);
    struct sl_verdict_body chosen = { 0 };
    struct verdict v;

    for (size_t i = first; sl_journal_get_verdict(j, roll->last_part_hash, i, &v); i++) {
        if (!verdict_matches_roll(j, &v, roll))
            continue;
        roll->verified_keepers |= slots_to_keeper_mask(j, &v, v.body.verified);
        struct sl_qualification qualification;
        const bool known = add_verdict_qualification_to_roll(j, &v, roll, &qualification);
        if (is_verdict_superseded(j, roll, first, &v))
            continue;
        roll->qualification_unknown |= !known;
        merge_user_declarations_into_roll(j, &v, &qualification, roll);
        if (roll->has_verdict &&
            __builtin_popcount(v.body.flags) >= __builtin_popcount(chosen.flags))
            continue;
        chosen = v.body;
        roll->has_verdict = true;
        roll->verdict = v.entry.index;
        roll->verdict_flags = chosen.flags;
    }
    return chosen;
}
