/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verdict that the offloading machine left of a roll, readable or not, found by the roll's last
 * part.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

static bool may_count(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_VERDICT &&
           (e->belief == SL_BELIEF_YES || e->belief == SL_BELIEF_REVOKED);
}

static int by_last_part(const void *a, const void *b)
{
    const struct verdict *x = a, *y = b;
    int order = memcmp(x->said.last_part, y->said.last_part, SL_SHA256_BYTES);

    return order != 0 ? order : x->entry < y->entry ? -1 : 1;
}

sl_rc sl_journal_sort_verdicts(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;
    size_t most = 1; /* never nothing */

    for (size_t i = 0; i < j->entry_count; i++)
        most += may_count(&j->entries[i]) ? 1 : 0;
    t->verdicts = calloc(most, sizeof *t->verdicts);
    SL_TRY(sl_have(t->verdicts, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        union entry_row row;
        if (!may_count(&j->entries[i]))
            continue;
        SL_TRY(sl_rows_get(t->rows, j->entries[i].row, &row, err));
        t->verdicts[t->verdict_count++] = (struct verdict){ &j->entries[i], row.verdict.said };
    }
    qsort(t->verdicts, t->verdict_count, sizeof *t->verdicts, by_last_part);
    return SL_OK;
}

/* The first verdict whose last part is not before (`past`: is behind) that one. */
static size_t first_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                            bool past)
{
    size_t from = 0, to = j->told->verdict_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        int order = memcmp(j->told->verdicts[middle].said.last_part, part, SL_SHA256_BYTES);
        if (order < 0 || (past && order == 0))
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

const struct verdict *sl_journal_verdicts_on(const struct sl_journal *j,
                                             const uint8_t part[SL_SHA256_BYTES], size_t *count)
{
    size_t from = first_verdict(j, part, false);

    *count = first_verdict(j, part, true) - from;
    return j->told->verdicts + from;
}

/* Those on a roll, as far as its last part tells. */
static const struct verdict *verdicts_on(const struct sl_journal *j, const struct sl_roll *roll,
                                         size_t *count)
{
    *count = 0;
    if (roll->part_count == 0)
        return NULL;
    return sl_journal_verdicts_on(j, roll->last, count);
}

/* BODY-21 */
static bool speaks_of(const struct sl_journal *j, const struct verdict *v,
                      const struct sl_roll *roll)
{
    const struct sl_journal_entry *last = &j->entries[roll->parts[roll->part_count - 1]];
    const struct sl_verdict_care *said = &v->said;

    return (v->entry->belief == SL_BELIEF_YES ||
            (roll->revoked && v->entry->belief == SL_BELIEF_REVOKED)) &&
           said->parts == roll->part_count && said->packs == roll->packs &&
           (roll->locker < 0 || sl_id_same(&said->roll, &roll->id)) &&
           sl_journal_same_key(j->sessions[v->entry->session].explained.author,
                               j->sessions[last->session].explained.author);
}

/* Has a later run of this roll spoken? Each takes up the one before; clocks say nothing. */
static bool is_overtaken(const struct sl_journal *j, const struct sl_roll *roll,
                         const struct verdict *v)
{
    size_t count = 0;
    const struct verdict *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct verdict *other = &verdicts[i];
        size_t at = other->entry->session, steps = 0;
        if (!speaks_of(j, other, roll) ||
            (at == v->entry->session && other->entry->number <= v->entry->number))
            continue;
        while (at != v->entry->session && at != j->session_count && steps++ < j->session_count)
            at = sl_journal_session_before(j, at);
        if (at == v->entry->session)
            return true;
    }
    return false;
}

/* A later run read the card again, and may have seen more on it: its word counts, whatever an
 * earlier one said. Of several that nobody has overtaken (a home was put back), the one that knows
 * least. */
static const struct verdict *last_word(const struct sl_journal *j, const struct sl_roll *roll)
{
    const struct verdict *last = NULL;
    size_t count = 0;
    const struct verdict *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct verdict *v = &verdicts[i];
        if (speaks_of(j, v, roll) && !is_overtaken(j, roll, v) &&
            (last == NULL ||
             __builtin_popcount(v->said.flags) < __builtin_popcount(last->said.flags)))
            last = v;
    }
    return last;
}

static uint32_t proved_by_all(const struct sl_journal *j, const struct sl_roll *roll)
{
    uint32_t proved = 0;
    size_t count = 0;
    const struct verdict *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct verdict *v = &verdicts[i];
        const struct sl_session_brief *s = &j->sessions[v->entry->session].explained;
        if (!speaks_of(j, v, roll))
            continue;
        for (size_t seat = 0; seat < s->seat_count; seat++)
            for (size_t place = 0; place < j->vault->keeper_count; place++)
                if ((v->said.proved >> seat & 1) != 0 &&
                    sl_id_same(&s->seats[seat].keeper, &j->vault->keepers[place].id))
                    proved |= 1u << place;
    }
    return proved;
}

const struct verdict *sl_journal_hear_verdicts(const struct sl_journal *j, struct sl_roll *roll)
{
    const struct verdict *v = last_word(j, roll);

    roll->verdict = v != NULL ? v->entry : NULL;
    roll->verdict_flags = v != NULL ? v->said.flags : 0;
    roll->proved = proved_by_all(j, roll);
    return v;
}

void sl_journal_forget_verdicts(struct told *t)
{
    free(SL_TAKE(t->verdicts));
    t->verdict_count = 0;
}
