/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls in lockers that this home cannot read. Care sees no name and no part's number, but every
 * offload is a session, the session that takes up a killed one's roll says so, and parts follow one
 * another in them. So care tells rolls apart and knows their packs.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

size_t sl_journal_session_before(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session *s = &j->sessions[session];

    size_t left = s->left != NULL ? sl_journal_session(j, s->left->session) : j->session_count;

    if (left < j->session_count && left != session &&
        sl_journal_same_key(j->sessions[left].explained.author, s->explained.author))
        return left;
    return j->session_count;
}

static bool is_shut_part(const struct sl_journal_entry *e, bool revoked)
{
    return !e->readable && sl_journal_counts_part(e, revoked);
}

/* A session of which nothing is believed takes up nobody's roll, unless that roll is no more than
 * revoked itself. */
static bool takes_up(const struct sl_journal_session *s, bool revoked)
{
    return s->left != NULL && s->believed && (revoked || s->believed_below > 0);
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

static sl_rc call_by_session(struct sl_journal *j, size_t first, struct sl_roll *r,
                             struct sl_err *err)
{
    const uint8_t *at = j->sessions[first].explained.session;
    char name[SL_ROLL_NAME_TEXT];

    sl_journal_number(j, first, r->number);
    (void)snprintf(name, sizeof name, "%02x%02x%02x%02x", at[0], at[1], at[2], at[3]);
    return sl_journal_call_roll(j, r, name, err);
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
        add_parts(j, chain[i - 1], i > 1 ? j->sessions[chain[i - 2]].left->entries : UINT64_MAX,
                  &r);
    sl_rc rc = sl_journal_roll_ends(j, &r, err);
    if (rc == SL_OK && r.part_count > 0)
        rc = call_by_session(j, chain[count - 1], &r, err);
    if (rc != SL_OK || r.part_count == 0) {
        free(r.parts);
        return rc;
    }
    void *fitting = realloc(r.parts, r.part_count * sizeof *r.parts);
    r.parts = fitting != NULL ? fitting : r.parts;
    const struct sl_journal_entry *first = &j->entries[r.parts[0]];
    r.claimed = first->claimed;
    r.author = j->sessions[first->session].author;
    const struct verdict *v = sl_journal_hear_verdicts(j, &r);
    if (v != NULL) {
        r.id = v->said.roll;
        r.whole = (v->said.flags & SL_VERDICT_WHOLE) != 0;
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
