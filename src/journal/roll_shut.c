/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls in lockers that this home cannot read. Care sees no name and no part's number, but every
 * offload is a session, the session that takes up a killed one's roll says so, and parts follow one
 * another in them. So care tells rolls apart and knows their packs; and finds the verdict that the
 * offloading machine left of a roll, readable or not.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

/* ---- verdicts ---- */

static int by_last_part(const void *a, const void *b, void *who)
{
    const struct sl_journal *j = who;
    size_t x = *(const size_t *)a, y = *(const size_t *)b;
    int order = memcmp(j->entries[x].says->verdict.last_part, j->entries[y].says->verdict.last_part,
                       SL_SHA256_BYTES);

    return order != 0 ? order : x < y ? -1 : 1;
}

sl_rc sl_journal_sort_verdicts(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;
    size_t most = 1; /* never nothing */

    for (size_t i = 0; i < j->entry_count; i++)
        most += j->entries[i].kind == SL_ENTRY_VERDICT ? 1 : 0;
    t->verdicts = calloc(most, sizeof *t->verdicts);
    SL_TRY(sl_have(t->verdicts, err));
    for (size_t i = 0; i < j->entry_count; i++)
        if (j->entries[i].kind == SL_ENTRY_VERDICT &&
            (j->entries[i].belief == SL_BELIEF_YES || j->entries[i].belief == SL_BELIEF_REVOKED))
            t->verdicts[t->verdict_count++] = i;
    qsort_r(t->verdicts, t->verdict_count, sizeof *t->verdicts, by_last_part, j);
    return SL_OK;
}

/* The first verdict whose last part is not before (`past`: is behind) that one. */
static size_t first_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                            bool past)
{
    size_t from = 0, to = j->told->verdict_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        int order = memcmp(j->entries[j->told->verdicts[middle]].says->verdict.last_part, part,
                           SL_SHA256_BYTES);
        if (order < 0 || (past && order == 0))
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

const size_t *sl_journal_verdicts_on(const struct sl_journal *j,
                                     const uint8_t part[SL_SHA256_BYTES], size_t *count)
{
    size_t from = first_verdict(j, part, false);

    *count = first_verdict(j, part, true) - from;
    return j->told->verdicts + from;
}

/* Those on a roll, as far as its last part tells. */
static const size_t *verdicts_on(const struct sl_journal *j, const struct sl_roll *roll,
                                 size_t *count)
{
    *count = 0;
    if (roll->part_count == 0)
        return NULL;
    return sl_journal_verdicts_on(j, roll->last, count);
}

/* BODY-21 */
static bool speaks_of(const struct sl_journal *j, const struct sl_journal_entry *v,
                      const struct sl_roll *roll)
{
    const struct sl_journal_entry *last = &j->entries[roll->parts[roll->part_count - 1]];
    const struct sl_verdict_care *said = &v->says->verdict;

    return (v->belief == SL_BELIEF_YES || (roll->revoked && v->belief == SL_BELIEF_REVOKED)) &&
           said->parts == roll->part_count && said->packs == roll->packs &&
           (roll->locker < 0 || sl_id_same(&said->roll, &roll->id)) &&
           sl_journal_same_key(j->sessions[v->session].explained.author,
                               j->sessions[last->session].explained.author);
}

size_t sl_journal_session_before(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session *s = &j->sessions[session];

    size_t left = s->goes_on ? sl_journal_session(j, s->left_session) : j->session_count;

    if (left < j->session_count && left != session &&
        sl_journal_same_key(j->sessions[left].explained.author, s->explained.author))
        return left;
    return j->session_count;
}

/* Has a later run of this roll spoken? Each takes up the one before; clocks say nothing. */
static bool is_overtaken(const struct sl_journal *j, const struct sl_roll *roll,
                         const struct sl_journal_entry *v)
{
    size_t count = 0;
    const size_t *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *other = &j->entries[verdicts[i]];
        size_t at = other->session, steps = 0;
        if (!speaks_of(j, other, roll) || (at == v->session && other->number <= v->number))
            continue;
        while (at != v->session && at != j->session_count && steps++ < j->session_count)
            at = sl_journal_session_before(j, at);
        if (at == v->session)
            return true;
    }
    return false;
}

/* A later run read the card again, and may have seen more on it: its word counts, whatever an
 * earlier one said. Of several that nobody has overtaken (a home was put back), the one that knows
 * least. */
const struct sl_journal_entry *sl_journal_verdict(const struct sl_journal *j,
                                                  const struct sl_roll *roll)
{
    const struct sl_journal_entry *last = NULL;
    size_t count = 0;
    const size_t *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *v = &j->entries[verdicts[i]];
        if (speaks_of(j, v, roll) && !is_overtaken(j, roll, v) &&
            (last == NULL || __builtin_popcount(v->says->verdict.flags) <
                                 __builtin_popcount(last->says->verdict.flags)))
            last = v;
    }
    return last;
}

uint32_t sl_journal_proved(const struct sl_journal *j, const struct sl_roll *roll)
{
    uint32_t proved = 0;
    size_t count = 0;
    const size_t *verdicts = verdicts_on(j, roll, &count);

    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *v = &j->entries[verdicts[i]];
        const struct sl_session_brief *s = &j->sessions[v->session].explained;
        if (!speaks_of(j, v, roll))
            continue;
        for (size_t seat = 0; seat < s->seat_count; seat++)
            for (size_t place = 0; place < j->vault->keeper_count; place++)
                if ((v->says->verdict.proved >> seat & 1) != 0 &&
                    sl_id_same(&s->seats[seat].keeper, &j->vault->keepers[place].id))
                    proved |= 1u << place;
    }
    return proved;
}

/* ---- rolls that cannot be read ---- */

static bool is_shut_part(const struct sl_journal_entry *e, bool revoked)
{
    return !e->readable && sl_journal_counts_part(e, revoked);
}

/* A session of which nothing is believed takes up nobody's roll, unless that roll is no more than
 * revoked itself. */
static bool takes_up(const struct sl_journal_session *s, bool revoked)
{
    return s->goes_on && s->believed && (revoked || s->believed_below > 0);
}

/* Append the session's parts below `below`, in their order. */
static void add_parts(const struct sl_journal *j, size_t session, uint64_t below,
                      struct sl_roll *roll)
{
    size_t count = 0;
    const uint32_t *entries = sl_journal_entries_of(j, session, &count);

    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *e = &j->entries[entries[i]];
        if (e->number >= below || !is_shut_part(e, roll->revoked))
            continue;
        roll->parts[roll->part_count++] = entries[i];
        roll->packs += e->pack_count;
    }
}

/* It takes r->parts. */
static sl_rc keep(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err)
{
    bool wanted = !r->revoked; /* else it may stand among those that are believed */
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < r->part_count; i++)
        wanted |= j->entries[r->parts[i]].belief == SL_BELIEF_REVOKED;
    if (wanted)
        rc = sl_journal_list_roll(j, r, err);
    if (!wanted || rc != SL_OK)
        free(r->parts);
    return rc;
}

/* `chain` has room for every session: a chain never meets one twice. */
static sl_rc follow(struct sl_journal *j, size_t leaf, bool revoked, size_t *chain,
                    struct sl_err *err)
{
    struct sl_roll r = { .locker = -1, .revoked = revoked };
    size_t count = 0, at = leaf;

    while (at < j->session_count && count < j->session_count) {
        chain[count++] = at;
        at = sl_journal_session_before(j, at);
    }
    size_t most = 1; /* never nothing */
    for (size_t i = 0, entries = 0; i < count; i++, most += entries)
        (void)sl_journal_entries_of(j, chain[i], &entries);
    r.parts = calloc(most, sizeof *r.parts);
    SL_TRY(sl_have(r.parts, err));
    for (size_t i = count; i > 0; i--)
        add_parts(j, chain[i - 1], i > 1 ? j->sessions[chain[i - 2]].left_entries : UINT64_MAX, &r);
    sl_rc rc = sl_journal_roll_ends(j, &r, err);
    if (rc != SL_OK || r.part_count == 0) {
        free(r.parts);
        return rc;
    }
    void *fitting = realloc(r.parts, r.part_count * sizeof *r.parts);
    r.parts = fitting != NULL ? fitting : r.parts;
    const struct sl_journal_entry *first = &j->entries[r.parts[0]];
    const uint8_t *number = j->sessions[chain[count - 1]].explained.session;
    (void)snprintf(r.name, sizeof r.name, "%02x%02x%02x%02x", number[0], number[1], number[2],
                   number[3]);
    sl_journal_number(j, chain[count - 1], r.number);
    r.claimed = first->claimed;
    r.author = j->sessions[first->session].author;
    const struct sl_journal_entry *v = sl_journal_verdict(j, &r);
    if (v != NULL) {
        r.id = v->says->verdict.roll;
        r.whole = (v->says->verdict.flags & SL_VERDICT_WHOLE) != 0;
    }
    return keep(j, &r, err);
}

static sl_rc make_shut(struct sl_journal *j, bool revoked, struct sl_err *err)
{
    bool *taken_up = calloc(j->session_count + 1, sizeof *taken_up); /* never nothing */
    size_t *chain = calloc(j->session_count + 1, sizeof *chain);
    bool *parts = calloc(j->session_count + 1, sizeof *parts);
    sl_rc rc = SL_OK;

    if (taken_up == NULL || chain == NULL || parts == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < j->entry_count; i++)
        parts[j->entries[i].session] |= is_shut_part(&j->entries[i], revoked);
    for (size_t i = 0; rc == SL_OK && i < j->session_count; i++)
        if (takes_up(&j->sessions[i], revoked))
            taken_up[sl_journal_session_before(j, i)] = true; /* past the end where there is none */
    for (size_t i = 0; rc == SL_OK && i < j->session_count; i++)
        if ((parts[i] || takes_up(&j->sessions[i], revoked)) && !taken_up[i])
            rc = follow(j, i, revoked, chain, err);
    free(taken_up);
    free(chain);
    free(parts);
    return rc;
}

sl_rc sl_journal_make_shut(struct sl_journal *j, struct sl_err *err)
{
    SL_TRY(make_shut(j, false, err));
    return sl_journal_has_revoked(j) ? make_shut(j, true, err) : SL_OK;
}
