/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the offloading machine's verdict on a roll, readable or not, by the roll's last part. Also
 * reads the qualification in the entry before the verdict.
 */
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/internal.h"

static bool may_count(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_VERDICT && (e->trust == SL_TRUST_YES || sl_decision_applies(e));
}

static int by_last_part(const void *a, const void *b, void *nobody)
{
    const struct verdict *x = a, *y = b;
    int order = memcmp(x->said.last_part, y->said.last_part, SL_SHA256_BYTES);

    (void)nobody;
    return order != 0 ? order
                      : (x->entry.index > y->entry.index) - (x->entry.index < y->entry.index);
}

sl_rc sl_journal_sort_verdicts(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        struct verdict v = { .entry = sl_entry_at(j, i) };
        if (!may_count(&v.entry))
            continue;
        v.said = sl_entry_row(j, &v.entry).verdict.said;
        SL_TRY(sl_table_add(&j->told->verdicts, &v, err));
    }
    return sl_table_sort(&j->told->verdicts, by_last_part, NULL, err);
}

size_t sl_journal_first_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES])
{
    struct verdict first = { .entry.index = 0 };

    memcpy(first.said.last_part, part, SL_SHA256_BYTES);
    return sl_table_seek(&j->told->verdicts, &first, by_last_part, NULL);
}

bool sl_journal_verdict_on(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                           size_t at, struct verdict *ret)
{
    if (at >= j->told->verdicts.count)
        return false;
    sl_table_get(&j->told->verdicts, at, ret);
    return memcmp(ret->said.last_part, part, SL_SHA256_BYTES) == 0;
}

/* BODY-21 */
static bool speaks_of(const struct sl_journal *j, const struct verdict *v,
                      const struct sl_roll *roll)
{
    const struct sl_journal_entry last = sl_roll_part(j, roll, roll->part_count - 1);
    const struct sl_verdict_care *said = &v->said;

    return (v->entry.trust == SL_TRUST_YES || (roll->revoked && sl_decision_applies(&v->entry))) &&
           said->parts == roll->part_count && said->packs == roll->packs &&
           (roll->locker < 0 || sl_id_same(&said->roll, &roll->id)) &&
           sl_journal_same_key(sl_session_at(j, v->entry.session).explained.author,
                               sl_session_at(j, last.session).explained.author);
}

/* Has a later run of this roll spoken? Each takes up the one before; clocks say nothing. Those on
 * the roll begin at `first`. */
static bool is_overtaken(const struct sl_journal *j, const struct sl_roll *roll, size_t first,
                         const struct verdict *v)
{
    struct verdict other;

    for (size_t i = first; sl_journal_verdict_on(j, roll->last, i, &other); i++) {
        size_t at = other.entry.session, steps = 0;
        if ((at == v->entry.session && other.entry.number <= v->entry.number) ||
            !speaks_of(j, &other, roll))
            continue;
        while (at != v->entry.session && at != j->session_count && steps++ < j->session_count)
            at = sl_journal_session_before(j, at);
        if (at == v->entry.session)
            return true;
    }
    return false;
}

/* Seats of the verdict's session, as places in the vault. */
static uint32_t places_of(const struct sl_journal *j, const struct verdict *v, uint32_t seats)
{
    const struct sl_session_brief s = sl_session_at(j, v->entry.session).explained;
    uint32_t places = 0;

    for (size_t seat = 0; seat < s.seat_count; seat++)
        for (size_t place = 0; place < j->vault->keeper_count; place++)
            if ((seats >> seat & 1) != 0 &&
                sl_id_same(&s.seats[seat].keeper, &j->vault->keepers[place].id))
                places |= 1u << place;
    return places;
}

/* BODY-23 to BODY-25: add the verdict's qualification to the roll. A verdict does not say whether
 * it has one, so false means that this cannot be known. */
static bool qualify(const struct sl_journal *j, const struct verdict *v, struct sl_roll *roll,
                    struct sl_qualification *said)
{
    *said = (struct sl_qualification){ 0 };
    if (v->entry.number == 0)
        return true;
    const size_t at = sl_journal_find(j, v->entry.session, v->entry.number - 1);
    if (at == j->entry_count)
        return false;
    const struct sl_journal_entry before = sl_entry_at(j, at);
    if (before.kind != SL_ENTRY_QUALIFICATION)
        return !before.unread;
    if (before.malformed)
        return false;
    *said = sl_entry_row(j, &before).qualification.said;
    roll->qualified |= said->flags;
    roll->declared_apart |= places_of(j, v, said->declared_apart);
    return true;
}

/* BODY-30: for a verdict that no other supersedes. If there are several, a declaration counts only
 * where none of them contradicts it. */
static void note_unplugged(const struct sl_journal *j, const struct verdict *v,
                           const struct sl_qualification *said, struct sl_roll *roll)
{
    const uint32_t flags = v->said.flags | said->declared_flags;

    roll->declared_flags = roll->has_verdict ? roll->declared_flags & flags : flags;
    if ((said->flags & SL_QUALIFIED_UNPLUGGED) == 0)
        return;
    const uint32_t read_back = places_of(j, v, said->read_back);
    roll->read_back = roll->unplugged ? roll->read_back & read_back : read_back;
    roll->on_card |= places_of(j, v, said->on_card);
    if (said->pulled_disks > roll->pulled_disks)
        roll->pulled_disks = said->pulled_disks;
    roll->unplugged = true;
}

/* A later run read the card again, and may have seen more on it: its word counts, whatever an
 * earlier one said. Of several that nobody has overtaken (a home was put back), the one that knows
 * least. */
struct sl_verdict_care sl_journal_hear_verdicts(const struct sl_journal *j, struct sl_roll *roll)
{
    const size_t first = sl_journal_first_verdict(j, roll->last);
    struct sl_verdict_care last = { 0 };
    struct verdict v;

    for (size_t i = first; roll->part_count > 0 && sl_journal_verdict_on(j, roll->last, i, &v);
         i++) {
        if (!speaks_of(j, &v, roll))
            continue;
        roll->proved |= places_of(j, &v, v.said.proved);
        struct sl_qualification said;
        const bool known = qualify(j, &v, roll, &said);
        if (is_overtaken(j, roll, first, &v))
            continue;
        roll->qualification_unknown |= !known;
        note_unplugged(j, &v, &said, roll);
        if (roll->has_verdict && __builtin_popcount(v.said.flags) >= __builtin_popcount(last.flags))
            continue;
        last = v.said;
        roll->has_verdict = true;
        roll->verdict = v.entry.index;
        roll->verdict_flags = last.flags;
    }
    return last;
}
