/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries, and replaces the copies that are missing or damaged. As with shards,
 * nothing is copied until the other keepers' copies were compared. No entry is read twice in one
 * run, which matters because the journal's listings do not show what this run has stored.
 */
#include "audit/entry_round.h"
#include "audit/health_survey.h"
#include "audit/repair_run.h"
#include "journal/remembered.h"

struct sweep {
    struct repair *r;
    struct sl_entry_round round;
    uint32_t writable; /* when the sweep began */
    uint64_t done;     /* entries of the round */
};

static sl_rc replace_copies(struct repair *r, const struct sl_entry_copies *copies, uint32_t faulty,
                            struct sl_err *err)
{
    struct sl_journal *j = r->care.in->journal;
    const struct sl_journal_entry *e = &copies->entry;
    const struct sl_wrapped_key names = sl_session_at(j, e->session).names;
    struct hands *h = &r->care.hands[0];

    for (size_t i = 0; i < j->keeper_count; i++) {
        /* The author's own copy may still be in a spool. It has other bytes, and only one name. */
        const uint32_t attempt = sl_has_keeper(copies->unfilled, i) ? 0 : 1;
        const struct repair_object o = { &names, SL_OBJECT_SLIP, .number = e->number,
                                         .first_attempt = attempt, .untrusted = !copies->trusted };
        enum sl_held held = SL_HELD_LACKS;
        if (!sl_has_keeper(faulty & sl_repair_writable(r), i))
            continue;
        const sl_rc rc = sl_journal_reseal(j, e, h->other, err);
        if (rc == SL_E_BROKEN) { /* the source has gone since it was verified */
            r->ret->waiting_entries += copies->trusted ? 1 : 0;
            return SL_OK;
        }
        SL_TRY(rc);
        SL_TRY(sl_journal_sound(j, err));
        SL_TRY(sl_repair_store(r, h, i, &o, &held, err));
        if (!sl_copy_matches(held))
            continue;
        r->ret->keepers[i].copied_entries++;
        sl_findings_damage(r->findings, SL_FOUND_DAMAGED_ENTRY, i, sl_entry_item(j, e), false);
        sl_journal_note_copy(j, e->index, i);
    }
    return SL_OK;
}

static sl_rc repair_entry(struct repair *r, const struct sl_entry_copies *copies,
                          struct sl_err *err)
{
    const uint32_t faulty = copies->damaged | copies->missing | copies->unfilled;
    const uint32_t counted = sl_table_number(&r->entry_needed, copies->entry.index);
    const uint64_t trusted = copies->trusted ? 1 : 0; /* a stolen key must not spoil every run */

    sl_table_set_number(&r->entry_read, copies->entry.index, 1);
    r->away |= copies->away;
    r->cached |= copies->cached;
    r->ret->verified_entries++;
    for (size_t i = 0; i < r->ret->keeper_count; i++)
        r->ret->keepers[i].damaged_entries += (faulty & ~counted) >> i & 1;
    if (copies->disputed)
        r->ret->disputed_entries += trusted;
    else if (copies->good == 0 && !sl_journal_has_copy(r->care.in->journal, &copies->entry))
        r->ret->lost_entries += trusted;
    else if (faulty != 0 && __builtin_popcount(copies->good) == 1 && copies->away != 0)
        r->ret->waiting_entries += trusted;
    else
        return replace_copies(r, copies, faulty, err);
    return SL_OK;
}

static sl_rc run_sweep(struct sweep *s, struct sl_err *err)
{
    s->round.who = s;
    s->round.to = UINT64_MAX;
    const sl_rc rc = sl_care_verify_entries(&s->r->care, &s->round, err);
    s->r->ret->read_bytes += s->round.bytes;
    return rc;
}

static bool is_unread(void *who, const struct sl_journal_entry *e)
{
    return sl_table_number(&((struct sweep *)who)->r->entry_read, e->index) == 0;
}

/* ---- what is known to be missing ---- */

static bool needs_copying(void *who, const struct sl_journal_entry *e)
{
    const struct sweep *s = who;

    /* A dispute is examined again in every run, because `keeper lost` may have ended it. */
    return is_unread(who, e) &&
           ((sl_table_number(&s->r->entry_needed, e->index) & s->writable) != 0 ||
            sl_findings_entry_disputed(s->r->findings, sl_entry_item(s->r->care.in->journal, e)));
}

static sl_rc copy_entry(struct care *c, void *who, const struct sl_entry_copies *copies,
                        struct sl_err *err)
{
    struct sweep *s = who;

    (void)c;
    SL_TRY(repair_entry(s->r, copies, err));
    if (sl_repair_writable(s->r) != s->writable) /* choose the entries again, without that keeper */
        s->round.budget = 0;
    sl_rounds_save_often(s->r);
    return SL_OK;
}

static void count_needed(struct repair *r, const struct sl_journal_entry *e)
{
    const uint32_t damaged = sl_findings_keepers(r->findings, SL_FOUND_DAMAGED_ENTRY,
                                                 sl_entry_item(r->care.in->journal, e));
    const uint32_t needed = sl_repair_reachable(r) & (~e->held | damaged);

    sl_table_set_number(&r->entry_needed, e->index, needed);
    r->entries++;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct sl_repaired_keeper *k = &r->ret->keepers[i];
        if (!sl_has_keeper(needed, i))
            continue;
        *(sl_has_keeper(e->held | e->wrong, i) ? &k->damaged_entries : &k->missing_entries) += 1;
        if (r->dry_run && ((e->held & ~needed) != 0 || sl_journal_has_copy(r->care.in->journal, e)))
            k->copied_entries += sl_repair_writable(r) >> i & 1;
    }
}

sl_rc sl_repair_copy_entries(struct repair *r, struct sl_err *err)
{
    const struct sl_journal *j = r->care.in->journal;
    struct sweep s = { .r = r, .round = { .wanted = needs_copying, .visited = copy_entry } };

    r->entry_read = sl_table_of_numbers(j->pager);
    r->entry_needed = sl_table_of_numbers(j->pager);
    SL_TRY(sl_table_grow(&r->entry_needed, j->entry_count, err));
    SL_TRY(sl_table_grow(&r->entry_read, j->entry_count, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (sl_entry_is_maintained(j, &e))
            count_needed(r, &e);
    }
    while (!r->dry_run && !s.round.finished) {
        s.writable = sl_repair_writable(r);
        s.round.budget = UINT64_MAX;
        SL_TRY(run_sweep(&s, err));
    }
    return SL_OK;
}

/* ---- the rounds ---- */

static sl_rc verify_entry(struct care *c, void *who, const struct sl_entry_copies *copies,
                          struct sl_err *err)
{
    struct sweep *s = who;

    (void)c;
    SL_TRY(repair_entry(s->r, copies, err));
    sl_rounds_pass_entries(s->r, copies->position + (copies->position < UINT64_MAX ? 1 : 0),
                           ++s->done);
    sl_rounds_save_often(s->r);
    return SL_OK;
}

sl_rc sl_repair_verify_entries(struct repair *r, struct sl_err *err)
{
    const uint32_t keepers = sl_rounds_in(r, PHASE_ENTRIES);
    struct sweep s = {
        .r = r,
        .round = { .from = UINT64_MAX,
                   .budget = r->budget,
                   .wanted = is_unread,
                   .visited = verify_entry },
    };

    if (keepers == 0 || r->budget == 0)
        return SL_OK;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        const struct sl_round *round = &r->cursors[i].round;
        if (sl_has_keeper(keepers, i) && round->next.number <= s.round.from) {
            s.round.from = round->next.number;
            s.done = round->done;
        }
    }
    SL_TRY(run_sweep(&s, err));
    r->budget -= s.round.bytes < r->budget ? s.round.bytes : r->budget;
    if (s.round.finished)
        sl_rounds_begin_packs(r);
    return SL_OK;
}
