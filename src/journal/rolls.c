/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls put together from their parts. Each part names the entry of the part before it, so a roll
 * is a chain; where a machine was restored from a snapshot there may be two continuations, and the
 * one that ends the roll, else the longer one, is shown. What a key wrote that was taken back makes
 * rolls of its own, so that it changes nothing of the others. See load.h.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

bool sl_journal_counts_part(const struct sl_journal_entry *e, bool revoked)
{
    return e->kind == SL_ENTRY_PART &&
           (e->belief == SL_BELIEF_YES ||
            (revoked && e->belief == SL_BELIEF_REVOKED && !e->malformed));
}

bool sl_journal_has_revoked(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->entry_count; i++)
        if (j->entries[i].belief == SL_BELIEF_REVOKED &&
            sl_journal_counts_part(&j->entries[i], true))
            return true;
    return false;
}

struct member { /* a part, by its roll */
    struct sl_id roll;
    uint32_t entry;
};

struct link { /* a part of the roll at hand */
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES], after[SL_SHA256_BYTES];
    uint32_t entry;
    uint8_t belief;
    bool last;
    bool nowhere; /* no chain leads from the first part to it */
};

struct span { /* all that have one roll's id, sorted */
    struct link *at;
    size_t count;
};

static int by_roll(const void *a, const void *b)
{
    const struct member *x = a, *y = b;

    return memcmp(x->roll.bytes, y->roll.bytes, sizeof x->roll.bytes);
}

static int by_number(const void *a, const void *b)
{
    const struct link *x = a, *y = b;

    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

/* Where in the span the part stands that this one names as the one before it; s.count: nowhere. */
static size_t find_before(struct span s, size_t i)
{
    struct link wanted = { .number = s.at[i].number - 1 };

    memcpy(wanted.hash, s.at[i].after, sizeof wanted.hash);
    const struct link *found = bsearch(&wanted, s.at, s.count, sizeof *s.at, by_number);
    return found != NULL ? (size_t)(found - s.at) : s.count;
}

/* Does an unbroken chain lead from part 0 to the one at `end`? What leads nowhere is marked, so
 * that all tries together look at each part once. */
static bool is_chain(struct span s, size_t end)
{
    size_t i = end;

    while (i < s.count && !s.at[i].nowhere && s.at[i].number > 0)
        i = find_before(s, i);
    if (i < s.count && !s.at[i].nowhere)
        return true;
    for (i = end; i < s.count && !s.at[i].nowhere; i = find_before(s, i))
        s.at[i].nowhere = true;
    return false;
}

/* How many keepers had proved the roll that ends so, by the word of who offloaded it: a word that
 * counts as much as that end does. */
static int proofs_of(const struct sl_journal *j, const struct link *end)
{
    size_t count = 0;
    const struct verdict *verdicts = sl_journal_verdicts_on(j, end->hash, &count);
    int most = 0;

    for (size_t i = 0; i < count; i++) {
        int proofs = __builtin_popcount(verdicts[i].said.proved);
        if (verdicts[i].entry->belief == end->belief && proofs > most)
            most = proofs;
    }
    return most;
}

/* The chain that ends the roll, of several the one that most keepers had proved; else the longest;
 * s.count where there is none. Its last part is of that belief. */
static size_t choose_end(const struct sl_journal *j, struct span s, enum sl_entry_belief belief)
{
    size_t best = s.count;

    for (size_t i = s.count; i > 0; i--)
        if (s.at[i - 1].belief == belief && s.at[i - 1].last && is_chain(s, i - 1) &&
            (best == s.count || proofs_of(j, &s.at[i - 1]) > proofs_of(j, &s.at[best])))
            best = i - 1;
    if (best < s.count)
        return best;
    for (size_t i = s.count; i > 0; i--)
        if (s.at[i - 1].belief == belief && is_chain(s, i - 1))
            return i - 1;
    return s.count;
}

static void follow(const struct sl_journal *j, struct span s, struct sl_roll *roll)
{
    size_t i = choose_end(j, s, roll->revoked ? SL_BELIEF_REVOKED : SL_BELIEF_YES);

    if (i == s.count)
        return;
    roll->whole = s.at[i].last;
    roll->part_count = (size_t)s.at[i].number + 1;
    for (size_t left = roll->part_count; left > 0; left--) {
        roll->parts[left - 1] = s.at[i].entry;
        roll->packs += j->entries[s.at[i].entry].pack_count;
        if (left > 1)
            i = find_before(s, i);
    }
}

sl_rc sl_journal_roll_ends(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err)
{
    struct sl_part_says says;

    if (r->part_count == 0)
        return SL_OK;
    SL_TRY(sl_journal_part_says(j, &j->entries[r->parts[0]], &says, err));
    r->given_name = says.body.roll_name;
    SL_TRY(sl_journal_part_says(j, &j->entries[r->parts[r->part_count - 1]], &says, err));
    r->files = says.body.files;
    r->bytes = says.body.bytes;
    memcpy(r->last, says.hash, sizeof r->last);
    return SL_OK;
}

static sl_rc add_roll(struct sl_journal *j, struct span s, bool revoked, struct sl_err *err)
{
    const struct sl_journal_entry *first = &j->entries[s.at[0].entry];
    struct sl_part_says says;
    void *at = j->rolls;

    SL_TRY(sl_journal_part_says(j, first, &says, err));
    SL_TRY(sl_grow(&at, j->roll_count, &j->roll_room, sizeof *j->rolls, err));
    j->rolls = at;
    struct sl_roll *r = &j->rolls[j->roll_count++];
    *r = (struct sl_roll){ .locker = first->locker,
                           .id = says.body.roll,
                           .name = says.body.roll_name,
                           .parts = calloc(s.count, sizeof *r->parts),
                           .claimed = first->claimed,
                           .author = j->sessions[first->session].author,
                           .revoked = revoked };
    SL_TRY(sl_have(r->parts, err));
    follow(j, s, r);
    sl_journal_number(j, r->part_count > 0 ? j->entries[r->parts[0]].session : first->session,
                      r->number);
    SL_TRY(sl_journal_roll_ends(j, r, err));
    (void)sl_journal_hear_verdicts(j, r);
    return SL_OK;
}

static sl_rc link_all(const struct sl_journal *j, const struct member *members, struct span s,
                      struct sl_err *err)
{
    for (size_t i = 0; i < s.count; i++) {
        const struct sl_journal_entry *e = &j->entries[members[i].entry];
        struct sl_part_says says;
        SL_TRY(sl_journal_part_says(j, e, &says, err));
        s.at[i] = (struct link){ .number = says.body.number,
                                 .entry = members[i].entry,
                                 .belief = e->belief,
                                 .last = says.body.last };
        memcpy(s.at[i].hash, says.hash, sizeof says.hash);
        memcpy(s.at[i].after, says.body.after, sizeof says.body.after);
    }
    qsort(s.at, s.count, sizeof *s.at, by_number);
    return SL_OK;
}

static sl_rc add_roll_of(struct sl_journal *j, const struct member *members, size_t count,
                         bool revoked, struct sl_err *err)
{
    const struct span s = { calloc(count, sizeof *s.at), count };

    SL_TRY(sl_have(s.at, err));
    sl_rc rc = link_all(j, members, s, err);
    if (rc == SL_OK)
        rc = add_roll(j, s, revoked, err);
    free(s.at);
    return rc;
}

/* So that "A001~2" is the second that was begun. */
static int by_name_and_age(const void *a, const void *b)
{
    const struct sl_roll *x = a, *y = b;
    int order = x->locker - y->locker;

    if (order == 0)
        order = strcmp(x->name, y->name);
    if (order == 0 && x->revoked != y->revoked) /* no thief gives another roll its number */
        return x->revoked ? 1 : -1;
    if (order == 0 && x->claimed != y->claimed)
        order = x->claimed < y->claimed ? -1 : 1;
    return order != 0 ? order : memcmp(x->id.bytes, y->id.bytes, sizeof x->id.bytes);
}

sl_rc sl_journal_call_roll(struct sl_journal *j, struct sl_roll *roll, const char *name,
                           struct sl_err *err)
{
    return sl_once_keep(&j->told->once, sl_view_of(name), &roll->name, err);
}

/* A second roll of one name replaces nothing: it is called A001~2. */
static sl_rc number_namesakes(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 1, first = 0; i < j->roll_count; i++) {
        struct sl_roll *r = &j->rolls[i];
        char name[SL_ROLL_NAME_TEXT];
        if (r->locker != j->rolls[first].locker || strcmp(r->name, j->rolls[first].name) != 0) {
            first = i;
            continue;
        }
        (void)snprintf(name, sizeof name, "%s~%u", r->name, (unsigned)(i - first + 1));
        SL_TRY(sl_journal_call_roll(j, r, name, err));
    }
    return SL_OK;
}

/* With `revoked`: only rolls of which some part is not believed. */
static sl_rc add_rolls(struct sl_journal *j, bool revoked, struct member *all, struct sl_err *err)
{
    size_t count = 0;

    for (uint32_t i = 0; i < j->entry_count; i++) {
        struct sl_part_says says;
        if (!j->entries[i].readable || !sl_journal_counts_part(&j->entries[i], revoked))
            continue;
        SL_TRY(sl_journal_part_says(j, &j->entries[i], &says, err));
        all[count++] = (struct member){ says.body.roll, i };
    }
    qsort(all, count, sizeof *all, by_roll);
    for (size_t from = 0, to = 0; from < count; from = to) {
        bool any = !revoked;
        for (; to < count && by_roll(&all[to], &all[from]) == 0; to++)
            any |= j->entries[all[to].entry].belief == SL_BELIEF_REVOKED;
        if (any)
            SL_TRY(add_roll_of(j, all + from, to - from, revoked, err));
    }
    return SL_OK;
}

sl_rc sl_journal_list_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err)
{
    struct sl_roll **list = r->revoked ? &j->revoked : &j->shut;
    size_t *count = r->revoked ? &j->revoked_count : &j->shut_count;
    void *at = *list;

    SL_TRY(sl_grow(&at, *count, r->revoked ? &j->revoked_room : &j->shut_room, sizeof *r, err));
    *list = at;
    (*list)[(*count)++] = *r;
    return SL_OK;
}

/* Into a list of their own. */
static sl_rc part_revoked(struct sl_journal *j, struct sl_err *err)
{
    size_t kept = 0;
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < j->roll_count; i++) {
        if (rc == SL_OK && j->rolls[i].revoked)
            rc = sl_journal_list_roll(j, &j->rolls[i], err);
        if (rc != SL_OK || !j->rolls[i].revoked)
            j->rolls[kept++] = j->rolls[i];
    }
    j->roll_count = kept;
    return rc;
}

sl_rc sl_journal_make_rolls(struct sl_journal *j, struct sl_err *err)
{
    struct member *all = calloc(j->entry_count + 1, sizeof *all);

    SL_TRY(sl_have(all, err));
    sl_rc rc = add_rolls(j, false, all, err);
    if (rc == SL_OK && sl_journal_has_revoked(j))
        rc = add_rolls(j, true, all, err);
    free(all);
    SL_TRY(rc);
    if (j->roll_count > 0)
        qsort(j->rolls, j->roll_count, sizeof *j->rolls, by_name_and_age);
    SL_TRY(number_namesakes(j, err));
    return part_revoked(j, err);
}

size_t sl_journal_believed_rolls(const struct sl_journal *j)
{
    return j->roll_count + j->shut_count;
}

const struct sl_roll *sl_journal_believed_roll(const struct sl_journal *j, size_t number)
{
    return number < j->roll_count ? &j->rolls[number] : &j->shut[number - j->roll_count];
}

static const struct sl_roll *find(const struct sl_roll *rolls, size_t count, int locker,
                                  struct sl_view name)
{
    for (size_t i = 0; i < count; i++)
        if (rolls[i].locker == locker && strlen(rolls[i].name) == name.len &&
            memcmp(rolls[i].name, name.at, name.len) == 0)
            return &rolls[i];
    return NULL;
}

const struct sl_roll *sl_journal_roll(const struct sl_journal *j, int locker, struct sl_view name)
{
    const struct sl_roll *roll = find(j->rolls, j->roll_count, locker, name);

    return roll != NULL ? roll : find(j->revoked, j->revoked_count, locker, name);
}
