/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles rolls from their parts. Each part names the entry of the previous part, so a roll is a
 * chain. A machine restored from a snapshot can fork the chain; the branch that completes the roll
 * is then shown, or else the longer one. Entries by a revoked or unknown key form separate rolls,
 * so they cannot affect the others.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/internal.h"

bool sl_journal_counts_part(const struct sl_journal_entry *e, bool revoked)
{
    return e->kind == SL_ENTRY_PART &&
           (e->trust == SL_TRUST_YES || (revoked && sl_decision_applies(e)));
}

static bool has_revoked(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.trust != SL_TRUST_YES && sl_journal_counts_part(&e, true))
            return true;
    }
    return false;
}

struct link { /* a part, by its roll */
    struct sl_id roll;
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES], after[SL_SHA256_BYTES];
    uint32_t entry, pack_count;
    uint8_t trust;
    bool last;
    bool nowhere; /* no chain leads from the first part to it */
};

struct span { /* of all links, sorted, those that have one roll's id */
    struct sl_table *all;
    size_t from, to;
};

static struct link link_at(struct span s, size_t i)
{
    struct link l;

    sl_table_get(s.all, i, &l);
    return l;
}

static int by_number(const void *a, const void *b, void *nobody)
{
    const struct link *x = a, *y = b;
    const int order = memcmp(x->roll.bytes, y->roll.bytes, sizeof x->roll.bytes);

    (void)nobody;
    if (order != 0)
        return order;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

/* Where the part stands that this one names as the one before it; s.to: nowhere. Mostly it is its
 * neighbour. */
static size_t find_before(struct span s, size_t i)
{
    const struct link l = link_at(s, i);
    struct link wanted = { .roll = l.roll, .number = l.number - 1 };

    memcpy(wanted.hash, l.after, sizeof wanted.hash);
    for (size_t from = s.from, to = i, middle = i - 1; from < to; middle = from + (to - from) / 2) {
        const struct link there = link_at(s, middle);
        const int order = by_number(&there, &wanted, NULL);
        if (order == 0)
            return middle;
        if (order < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return s.to;
}

/* Does an unbroken chain lead from part 0 to the one at `end`? What leads nowhere is marked, so
 * that all tries together look at each part once. */
static bool is_chain(struct span s, size_t end)
{
    for (size_t i = end; i < s.to; i = find_before(s, i)) {
        const struct link l = link_at(s, i);
        if (l.nowhere)
            break;
        if (l.number == 0)
            return true;
    }
    for (size_t i = end; i < s.to; i = find_before(s, i)) {
        struct link l = link_at(s, i);
        if (l.nowhere)
            break;
        l.nowhere = true;
        sl_table_set(s.all, i, &l);
    }
    return false;
}

/* How many keepers had proved the roll that ends so, by the word of who offloaded it: a word that
 * counts as much as that end does. */
static int proofs_of(const struct sl_journal *j, struct link end)
{
    struct verdict v;
    int most = 0;

    for (size_t i = sl_journal_first_verdict(j, end.hash);
         sl_journal_verdict_on(j, end.hash, i, &v); i++) {
        int proofs = __builtin_popcount(v.said.proved);
        if (v.entry.trust == end.trust && proofs > most)
            most = proofs;
    }
    return most;
}

/* The chain that ends the roll, of several the one that most keepers had proved; else the longest;
 * s.to where there is none. Its last part is trusted, or not, as `trusted` says. */
static size_t choose_end(const struct sl_journal *j, struct span s, bool trusted)
{
    size_t best = s.to;

    for (size_t i = s.to; i > s.from; i--) {
        const struct link l = link_at(s, i - 1);
        if ((l.trust == SL_TRUST_YES) == trusted && l.last && is_chain(s, i - 1) &&
            (best == s.to || proofs_of(j, l) > proofs_of(j, link_at(s, best))))
            best = i - 1;
    }
    if (best < s.to)
        return best;
    for (size_t i = s.to; i > s.from; i--)
        if ((link_at(s, i - 1).trust == SL_TRUST_YES) == trusted && is_chain(s, i - 1))
            return i - 1;
    return s.to;
}

static sl_rc follow(struct sl_journal *j, struct span s, struct sl_roll *roll, struct sl_err *err)
{
    struct sl_table *parts = &j->told->parts;
    size_t i = choose_end(j, s, !roll->revoked);

    if (i == s.to)
        return SL_OK;
    roll->whole = link_at(s, i).last;
    roll->first_part = parts->count;
    roll->part_count = (size_t)link_at(s, i).number + 1;
    SL_TRY(sl_table_grow(parts, roll->first_part + roll->part_count, err));
    for (size_t left = roll->part_count; left > 0; left--) {
        const struct link l = link_at(s, i);
        sl_table_set_number(parts, roll->first_part + left - 1, l.entry);
        roll->packs += l.pack_count;
        if (left > 1)
            i = find_before(s, i);
    }
    return SL_OK;
}

sl_rc sl_journal_roll_ends(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err)
{
    struct sl_part_says says;

    if (r->part_count == 0)
        return SL_OK;
    const struct sl_journal_entry last = sl_roll_part(j, r, r->part_count - 1);
    SL_TRY(sl_journal_part_says(j, &last, &says, err));
    r->files = says.body.files;
    r->bytes = says.body.bytes;
    memcpy(r->last, says.hash, sizeof r->last);
    return SL_OK;
}

static sl_rc add_roll(struct sl_journal *j, struct span s, bool revoked, struct sl_table *to,
                      struct sl_err *err)
{
    const struct sl_journal_entry first = sl_entry_at(j, link_at(s, s.from).entry);
    struct sl_part_says says;

    SL_TRY(sl_journal_part_says(j, &first, &says, err));
    struct sl_roll r = { .locker = first.locker,
                         .id = says.body.roll,
                         .claimed = first.claimed,
                         .author = sl_session_at(j, first.session).author,
                         .revoked = revoked };
    memcpy(r.name, says.body.roll_name, sizeof says.body.roll_name);
    SL_TRY(follow(j, s, &r, err));
    sl_journal_number(j, r.part_count > 0 ? sl_roll_part(j, &r, 0).session : first.session,
                      r.number);
    SL_TRY(sl_journal_roll_ends(j, &r, err));
    (void)sl_journal_hear_verdicts(j, &r);
    return sl_table_add(to, &r, err);
}

static sl_rc link_all(const struct sl_journal *j, bool revoked, struct sl_table *ret,
                      struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        struct sl_part_says says;
        if (!e.readable || !sl_journal_counts_part(&e, revoked))
            continue;
        SL_TRY(sl_journal_part_says(j, &e, &says, err));
        struct link l = { .roll = says.body.roll,
                          .number = says.body.number,
                          .entry = e.index,
                          .pack_count = e.pack_count,
                          .trust = e.trust,
                          .last = says.body.last };
        memcpy(l.hash, says.hash, sizeof says.hash);
        memcpy(l.after, says.body.after, sizeof says.body.after);
        SL_TRY(sl_table_add(ret, &l, err));
    }
    return sl_table_sort(ret, by_number, NULL, err);
}

/* With `revoked`: only rolls of which some part is not believed. */
static sl_rc add_rolls(struct sl_journal *j, bool revoked, struct sl_table *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) all = sl_table_new(j->pager, sizeof(struct link));

    SL_TRY(link_all(j, revoked, &all, err));
    for (struct span s = { &all, 0, 0 }; s.from < all.count; s.from = s.to) {
        const struct sl_id roll = link_at(s, s.from).roll;
        bool any = !revoked;
        for (; s.to < all.count; s.to++) {
            const struct link l = link_at(s, s.to);
            if (!sl_id_same(&l.roll, &roll))
                break;
            any |= l.trust != SL_TRUST_YES;
        }
        SL_TRY(sl_journal_sound(j, err));
        if (any)
            SL_TRY(add_roll(j, s, revoked, to, err));
    }
    return SL_OK;
}

/* ---- in their order ---- */

/* So that "A001~2" is the second that was begun. */
static int by_name_and_age(const void *a, const void *b, void *nobody)
{
    const struct sl_roll *x = a, *y = b;
    int order = x->locker - y->locker;

    (void)nobody;
    if (order == 0)
        order = strcmp(x->name, y->name);
    if (order == 0 && x->revoked != y->revoked) /* no thief gives another roll its number */
        return x->revoked ? 1 : -1;
    if (order == 0 && x->claimed != y->claimed)
        order = x->claimed < y->claimed ? -1 : 1;
    return order != 0 ? order : memcmp(x->id.bytes, y->id.bytes, sizeof x->id.bytes);
}

sl_rc sl_journal_list_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err)
{
    SL_TRY(sl_table_add(&j->told->rolls, r, err));
    ++*(r->revoked ? &j->revoked_count : r->locker < 0 ? &j->shut_count : &j->roll_count);
    return SL_OK;
}

/* Those of one sort. A second roll of one name replaces nothing: it is called A001~2. */
static sl_rc list_rolls(struct sl_journal *j, const struct sl_table *sorted, bool revoked,
                        struct sl_err *err)
{
    struct sl_roll first = { .locker = -1 };

    for (size_t i = 0, number = 1; i < sorted->count; i++, number++) {
        struct sl_roll r;
        sl_table_get(sorted, i, &r);
        if (r.locker != first.locker || strcmp(r.name, first.name) != 0) {
            first = r;
            number = 1;
        }
        if (number > 1)
            (void)snprintf(r.name, sizeof r.name, "%.*s~%u", (int)SL_ALIAS_MAX, first.name,
                           (unsigned)number);
        if (r.revoked == revoked)
            SL_TRY(sl_journal_list_roll(j, &r, err));
    }
    return SL_OK;
}

sl_rc sl_journal_make_rolls(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) readable = sl_table_new(j->pager, sizeof(struct sl_roll));
    const bool revoked = has_revoked(j);

    SL_TRY(sl_journal_sort_verdicts(j, err));
    SL_TRY(add_rolls(j, false, &readable, err));
    if (revoked)
        SL_TRY(add_rolls(j, true, &readable, err));
    SL_TRY(sl_table_sort(&readable, by_name_and_age, NULL, err));
    SL_TRY(list_rolls(j, &readable, false, err));
    SL_TRY(sl_journal_make_shut(j, false, err));
    if (revoked) {
        SL_TRY(list_rolls(j, &readable, true, err));
        SL_TRY(sl_journal_make_shut(j, true, err));
    }
    sl_table_clear(&j->told->verdicts);
    return SL_OK;
}

sl_rc sl_journal_sift_rolls(struct sl_journal *j, sl_roll_stays *stays, void *who,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(table) left = sl_table_new(j->pager, sizeof(struct sl_roll));
    struct sl_roll r;

    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        r = sl_roll_at(j, i);
        if ((r.locker < 0 && !r.revoked) || stays(j, &r, who))
            SL_TRY(sl_table_add(&left, &r, err));
    }
    sl_table_clear(&j->told->rolls);
    j->roll_count = j->shut_count = j->revoked_count = 0;
    for (size_t i = 0; i < left.count; i++) {
        sl_table_get(&left, i, &r);
        SL_TRY(sl_journal_list_roll(j, &r, err));
    }
    return sl_journal_sound(j, err);
}

/* ---- asked for ---- */

size_t sl_journal_believed_rolls(const struct sl_journal *j)
{
    return j->roll_count + j->shut_count;
}

size_t sl_journal_all_rolls(const struct sl_journal *j)
{
    return j->told->rolls.count;
}

struct sl_roll sl_roll_at(const struct sl_journal *j, size_t index)
{
    struct sl_roll r;

    sl_table_get(&j->told->rolls, index, &r);
    r.index = index;
    r.author = r.author != NULL ? r.author : "";
    return r;
}

struct sl_journal_entry sl_roll_part(const struct sl_journal *j, const struct sl_roll *roll,
                                     size_t number)
{
    return sl_entry_at(j, sl_table_number(&j->told->parts, roll->first_part + number));
}

size_t sl_journal_seek_roll(const struct sl_journal *j, int locker, struct sl_view name, bool past)
{
    size_t from = 0, to = j->roll_count;

    while (from < to) {
        struct sl_roll r = sl_roll_at(j, from + (to - from) / 2);
        r.name[strcspn(r.name, "~")] = '\0'; /* "A001~2" stands before "A0010" */
        const int order = r.locker != locker ? r.locker - locker
                                             : strncmp(r.name, (const char *)name.at, name.len);
        if (order < 0 || (past && order == 0))
            from = r.index + 1;
        else
            to = r.index;
    }
    return from;
}

static bool find(const struct sl_journal *j, size_t from, size_t to, int locker,
                 struct sl_view name, struct sl_roll *ret)
{
    for (size_t i = from; i < to; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        if (r.locker != locker || !sl_view_is(name, r.name))
            continue;
        *ret = r;
        return true;
    }
    return false;
}

bool sl_journal_roll(const struct sl_journal *j, int locker, struct sl_view name,
                     struct sl_roll *ret)
{
    if (name.len > 2 && memchr(name.at, '~', name.len) == name.at + name.len - 2 &&
        name.at[name.len - 1] == '1')
        name.len -= 2;
    return find(j, 0, j->roll_count, locker, name, ret) ||
           find(j, sl_journal_believed_rolls(j), sl_journal_all_rolls(j), locker, name, ret);
}
