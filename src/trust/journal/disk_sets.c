/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the state of the sets of disks from sessions and NEXT_SET entries.
 */
#include "journal/disk_sets.h"

#include "format/next_set.h"
#include "journal/answered.h"

unsigned sl_disk_sets_of_roll(const struct sl_journal *j, const struct sl_roll *roll)
{
    /* A writer that knows no sets gives every disk a slot, so the verdict says more than those. */
    for (size_t i = 0; i < j->keeper_count; i++)
        if (((roll->verified_keepers | roll->read_back) >> i & 1) != 0 &&
            sl_sets_number_of(&j->vault->keepers[i]) != SL_SET_EVERY)
            return sl_sets_number_of(&j->vault->keepers[i]);
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    const struct sl_journal_session s = sl_journal_session_at(j, last.session);
    return sl_sets_of_session(&s.summary);
}

/* ---- Which sets are in use ---- */

static uint32_t sets_before(unsigned set)
{
    return (1u << set) - 2;
}

static unsigned count_bits(uint32_t mask)
{
    return (unsigned)__builtin_popcount(mask);
}

/* A reader that does not know the next set's disks must go on reading the older sets, where it will
 * find them (DEED-35). */
static bool is_usable_closing(const struct sl_vault *v, const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_NEXT_SET && e->trust == SL_TRUST_YES &&
           count_bits(sl_sets_disks(v->keepers, v->keeper_count, 1u << e->fields->next_set) &
                      ~v->cancelled) > v->need;
}

struct sl_disk_sets sl_disk_sets_read(const struct sl_journal *j)
{
    const unsigned newest =
        sl_sets_newest_without(j->vault->keepers, j->vault->keeper_count, j->vault->cancelled);
    struct sl_disk_sets sets = { 0 };

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (!is_usable_closing(j->vault, e))
            continue;
        sets.full |= sets_before(e->fields->next_set);
        if (e->fields->closing_stage == SL_CLOSING_DONE)
            sets.closed |= sets_before(e->fields->next_set);
    }
    sets.current = count_bits(sets.full) + 1;
    /* A kit begins a prepared set without asking anybody. */
    for (size_t i = 0; sets.current < newest && i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.trusted && s.trusted_below > 0 && sl_sets_of_session(&s.summary) > sets.current &&
            sl_sets_of_session(&s.summary) <= newest)
            sets.current = sl_sets_of_session(&s.summary);
    }
    sets.in_use = sets_before(sets.current + 1) & ~sets.closed;
    sets.spare = sets_before(newest + 1) & ~sets_before(sets.current + 1);
    return sets;
}

uint32_t sl_disk_sets_answering_keepers(const struct sl_journal *j)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        keepers |=
            sl_journal_keeper_answered(&j->keepers[i]) && !j->keepers[i].partly_read ? 1u << i : 0;
    return keepers;
}

uint32_t sl_disk_sets_uncounted(const struct sl_journal *j)
{
    return sl_sets_disks(j->vault->keepers, j->vault->keeper_count, ~sl_disk_sets_read(j).in_use);
}

uint32_t sl_disk_sets_put_away(const struct sl_journal *j)
{
    uint32_t wanted = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        if (!j->keepers[i].unreachable && (j->vault->cancelled >> i & 1) == 0)
            wanted |= 1u << sl_sets_number_of(&j->vault->keepers[i]);
    if ((wanted & ~(1u << SL_SET_EVERY)) == 0)
        wanted = 1u << sl_disk_sets_read(j).current;
    return sl_sets_disks(j->vault->keepers, j->keeper_count, ~wanted);
}

/* ---- Majorities ---- */

static int votes_over_half(struct sl_set_tally tally)
{
    return 2 * (int)tally.count - (int)tally.total;
}

struct sl_set_tally sl_disk_sets_weakest_tally(const struct sl_vault *v, uint32_t sets,
                                               uint32_t keepers, uint32_t ignored)
{
    struct sl_set_tally weakest = { 0 };

    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const uint32_t members =
            sl_sets_members(v->keepers, v->keeper_count, set) & ~(ignored | v->cancelled);
        const struct sl_set_tally tally = { count_bits(members & keepers), count_bits(members) };
        if ((sets >> set & 1) != 0 && members != 0 &&
            (weakest.total == 0 || votes_over_half(tally) < votes_over_half(weakest)))
            weakest = tally;
    }
    return weakest;
}

/* ---- Where entries belong ---- */

bool sl_disk_sets_takes_entries(const struct sl_keeper_info *keeper,
                                const struct sl_session_summary *s)
{
    const unsigned set = sl_sets_number_of(keeper);

    return set == SL_SET_EVERY || set >= sl_sets_of_session(s);
}

bool sl_disk_sets_session_has_roll(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if (e.unread || e.kind == SL_ENTRY_PART || e.kind == SL_ENTRY_VERDICT)
            return true;
    return false;
}
