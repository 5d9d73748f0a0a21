/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides who may write which entries. Administrators and trustees come from the setup entry and
 * from passed motions (quorum_chain.c). An administrator authorises kits and members. An entry by
 * anyone else, beyond its author's role, or by a revoked key is kept, counted and shown, but has no
 * effect. See docs/format/entry.md (ENTRY-9) and access-entries.md.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"

/* ENTRY-9, the one table: kinds of entry that a role may write; bit = kind. */
#define MAY(kind) SL_KIND(kind)
static const sl_kind_set ALLOWED[SL_ROLE_LAST + 1] = {
    [SL_ROLE_MAKER] = MAY(FOUNDING) | MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(AUTHOR) |
                      MAY(LOCKER) | MAY(KEEPER) | MAY(CHECKPOINT) | MAY(GRANT) | MAY(REQUEST) |
                      MAY(ACCEPTED) /* passed on: a trustee has signed it */ | MAY(REVOKED) |
                      MAY(VERDICT) | MAY(VOICE) /* passed on, too */ | MAY(TEXT) | MAY(ALIVE) |
                      MAY(BELIEVED) | MAY(RIGHT) | MAY(MOVED) | MAY(WAY_BACK) |
                      MAY(YES) /* passed on, too */ | MAY(ORDER) | MAY(TELLING) | MAY(DATED) |
                      MAY(QUALIFICATION) | MAY(LOCKER_NAME) | MAY(BUNDLE) | MAY(MISREAD) |
                      MAY(DECISION),
    [SL_ROLE_CAPTURE] = MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(VERDICT) | MAY(TELLING) |
                        MAY(QUALIFICATION) | MAY(BUNDLE) | MAY(MISREAD),
    [SL_ROLE_MEMBER] = MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(CHECKPOINT) | MAY(GRANT) |
                       MAY(REQUEST) | MAY(VERDICT) | MAY(TEXT) | MAY(ALIVE) | MAY(WAY_BACK) |
                       MAY(ORDER) | MAY(TELLING) | MAY(DATED) | MAY(QUALIFICATION) | MAY(BUNDLE) |
                       MAY(MISREAD),
    [SL_ROLE_TRUSTEE] = MAY(OPENED) | MAY(CLOSED) | MAY(CHECKPOINT) | MAY(ANSWER) | MAY(ACCEPTED) |
                        MAY(VOICE) | MAY(TEXT) /* when every maker is silent */ | MAY(SAID) |
                        MAY(ALIVE) | MAY(DEALT) | MAY(WAY_BACK) | MAY(YES) | MAY(ORDER) |
                        MAY(TELLING) | MAY(DATED) | MAY(BUNDLE),
};

bool sl_journal_may(enum sl_role role, uint32_t kind)
{
    return sl_entry_kind_known(kind) && (ALLOWED[role] >> kind & 1) != 0;
}

bool sl_journal_is_person(enum sl_role role)
{
    return (ALLOWED[role] & ~ALLOWED[SL_ROLE_CAPTURE]) != 0;
}

/* ---- keys taken back ---- */

/* DEED-12: the session that the row lists is the one we hold as far as it goes. */
static sl_rc is_the_one(const struct sl_journal *j, size_t session, const struct sl_head *kept,
                        bool *ret, struct sl_err *err)
{
    size_t last = sl_journal_find(j, session, kept->number - 1);

    *ret = last == j->entry_count || sl_entry_at(j, last).unread;
    return *ret ? SL_OK : sl_journal_has_hash(j, last, kept->hash, ret, err);
}

static sl_rc keep_one(struct sl_journal *j, const struct kept_back *k, struct sl_journal_session s,
                      bool *more, struct sl_err *err)
{
    bool holds = false;

    if (s.role == 0 && k->chosen) { /* DEED-33: this one session counts as a revoked kit's */
        s.role = SL_ROLE_CAPTURE;
        s.revoked = true;
        s.believed = !s.convicted;
        s.believed_below = 0;
    }
    if (s.revoked && sl_journal_same_key(k->key, s.explained.author) &&
        k->head.number > s.believed_below)
        SL_TRY(is_the_one(j, s.index, &k->head, &holds, err));
    if (!holds)
        return SL_OK;
    s.believed_below = k->head.number;
    sl_session_keep(j, &s);
    *more = true;
    return SL_OK;
}

/* Nothing of a key that was taken back is believed but what a maker lists. *more: that helped. */
static sl_rc keep_listed(struct sl_journal *j, bool *more, struct sl_err *err)
{
    *more = false;
    for (size_t i = 0; i < j->told->kept_count; i++) {
        const struct kept_back *k = &j->told->kept[i];
        const size_t first = sl_journal_first_claim(j, k->head.session);
        if (first == j->session_count || !sl_journal_makers_word(j, &k->word))
            continue;
        for (size_t at = first + 1; at > 0; at = sl_session_at(j, at - 1).next_claim)
            SL_TRY(keep_one(j, k, sl_session_at(j, at - 1), more, err));
    }
    return SL_OK;
}

static sl_rc judge_session(struct sl_journal *j, size_t session, struct sl_err *err)
{
    struct sl_journal_session s = sl_session_at(j, session);
    char alias[SL_ALIAS_MAX + 1];

    s.role = sl_journal_role_of(j, s.explained.author, alias);
    s.revoked = s.role != 0 && sl_journal_revoked(j, s.explained.author);
    s.believed_below = s.revoked ? 0 : UINT64_MAX;
    s.believed = s.role != 0 && !s.convicted;
    SL_TRY(sl_once_keep(&j->told->once, sl_view_of(alias), &s.author, err));
    sl_session_keep(j, &s);
    return SL_OK;
}

/* ---- entries ---- */

/* VOICE-11: what a trustee says of texts stands under the own number. A founding's trustee may have
 * had a voice key passed on, which was signed. */
static bool is_misnumbered(const struct sl_journal *j, const struct sl_journal_session *s,
                           const struct sl_journal_entry *e)
{
    uint32_t epoch = 0;

    if (e->kind != SL_ENTRY_SAID && e->kind != SL_ENTRY_VOICE)
        return false;
    const struct sl_entry_says says = sl_entry_row(j, e).other;
    if (e->kind == SL_ENTRY_VOICE && says.epoch == 0)
        return false;
    unsigned number = sl_journal_number_of(j, s->explained.author, &epoch);
    return number != says.trustee || (e->kind == SL_ENTRY_VOICE && epoch != says.epoch);
}

static enum sl_trust judge_entry(const struct sl_journal *j, const struct sl_journal_session *s,
                                 const struct sl_journal_entry *e)
{
    /* The roll of an unknown author is listed, unless it is a stranger's copy of a session. */
    if (s->role == 0 && !(e->kind == SL_ENTRY_PART && (s->outranked || s->convicted)))
        return SL_TRUST_UNKNOWN_AUTHOR;
    if (s->convicted)
        return SL_TRUST_CONVICTED;
    if (s->outranked && (e->kind == SL_ENTRY_PART || e->kind == SL_ENTRY_VERDICT)) /* SESSION-8 */
        return SL_TRUST_NOT_ALLOWED;
    if (e->number >= s->believed_below && !(s->role == SL_ROLE_MAKER && e->founds))
        return SL_TRUST_REVOKED;
    if (!sl_entry_kind_known(e->kind))
        return SL_TRUST_UNKNOWN_KIND;
    if (!sl_journal_may(s->role, e->kind))
        return SL_TRUST_NOT_ALLOWED;
    if (e->malformed || is_misnumbered(j, s, e))
        return SL_TRUST_MALFORMED;
    if (e->kind == SL_ENTRY_FOUNDING && (e->number != 0 || !e->founds)) /* ENTRY-9 */
        return SL_TRUST_NOT_ALLOWED;
    return SL_TRUST_YES;
}

/* A hole in a chain: an entry is known, the one before it is not, or is another. What was not read
 * has no hash. `before` is the one with the next lower number in its session, or NULL. */
static bool is_gap(const struct sl_journal_entry *e, const struct entry_link *link,
                   const struct sl_journal_entry *before, const struct entry_link *its)
{
    return e->number > 0 && (before == NULL || before->number != e->number - 1 ||
                             (!e->unread && !before->unread &&
                              memcmp(link->previous, its->hash, sizeof its->hash) != 0));
}

/* Those of one session, from told->by_session[*next] on. Which is its newest is so whatever that
 * says: what counts there is that the author's chain has come so far. */
static sl_rc judge_entries(struct sl_journal *j, size_t *next, struct sl_err *err)
{
    struct sl_journal_session s = sl_session_at(j, sl_journal_sorted(j, *next).session);
    struct sl_journal_entry before = { 0 };
    struct entry_link link = { 0 };

    for (const size_t first = *next; *next < j->entry_count; ++*next) {
        const struct of_session which = sl_journal_sorted(j, *next);
        const struct entry_link its = link;
        if (which.session != s.index)
            break;
        struct sl_journal_entry e = sl_entry_at(j, which.entry);
        SL_TRY(sl_journal_link(j, &e, &link, err));
        e.trust = (uint8_t)judge_entry(j, &s, &e);
        sl_entry_keep(j, &e);
        if (!sl_entry_kind_known(e.kind) && !e.unread)
            j->unknown_kinds++;
        else
            j->unbelieved += e.trust != SL_TRUST_YES && e.trust != SL_TRUST_UNKNOWN_KIND ? 1 : 0;
        if (s.role != 0 && e.number < s.believed_below)
            j->gaps += is_gap(&e, &link, *next > first ? &before : NULL, &its) ? 1 : 0;
        if (s.believed && e.number < s.believed_below && !e.unread)
            s.newest = e.index;
        before = e;
    }
    sl_session_keep(j, &s);
    return sl_journal_sound(j, err);
}

/* Makers first, who say who the others are; and of makers who were taken back so much as those who
 * did list, whose own words may be listed by others. */
sl_rc sl_journal_judge_authors(struct sl_journal *j, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];
    bool more = true;

    SL_TRY(sl_journal_hear_orders(j, err));
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_journal_is_maker(j, sl_session_at(j, i).explained.author, alias))
            SL_TRY(judge_session(j, i, err));
    while (more)
        SL_TRY(keep_listed(j, &more, err));
    for (size_t i = 0; i < j->session_count; i++)
        if (!sl_journal_is_maker(j, sl_session_at(j, i).explained.author, alias))
            SL_TRY(judge_session(j, i, err));
    SL_TRY(keep_listed(j, &more, err));
    sl_journal_rank_claims(j);
    return SL_OK;
}

sl_rc sl_journal_judge(struct sl_journal *j, struct sl_err *err)
{
    SL_TRY(sl_journal_judge_authors(j, err));
    SL_TRY(sl_journal_end_orders(j, err));
    for (size_t i = 0; i < j->session_count; i++)
        j->convicted += sl_session_at(j, i).role != 0 && sl_session_at(j, i).convicted ? 1 : 0;
    SL_TRY(sl_journal_sort_entries(j, err));
    for (size_t next = 0; next < j->entry_count;)
        SL_TRY(judge_entries(j, &next, err));
    return SL_OK;
}
