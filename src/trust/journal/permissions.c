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
#include "journal/newer_entries.h"
#include "journal/roles.h"

/* This is the only table of the kinds of entry that each role may write (ENTRY-9). Bit n stands for
 * kind n. */
#define MAY(kind) SL_KIND(kind)
static const sl_kind_set ALLOWED_KINDS[SL_ROLE_LAST + 1] = {
    [SL_ROLE_ADMIN] = MAY(SETUP) | MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(AUTHOR) |
                      MAY(LOCKER) | MAY(KEEPER) | MAY(CHECKPOINT) | MAY(GRANT) | MAY(REQUEST) |
                      MAY(ACCEPTED) /* forwarded; a trustee has signed it */ | MAY(REVOKED) |
                      MAY(VERDICT) | MAY(SIGNING_KEY) /* forwarded for a trustee */ | MAY(TEXT) |
                      MAY(CHECK_IN) | MAY(TRUSTED) | MAY(TOKEN) | MAY(MOVED) |
                      MAY(RECOVERY_RECORD) | MAY(VOTE) /* forwarded for a trustee */ | MAY(MOTION) |
                      MAY(TESTIMONY) | MAY(TIMESTAMP) | MAY(QUALIFICATION) | MAY(LOCKER_NAME) |
                      MAY(BUNDLE) | MAY(MISREAD) | MAY(DECISION) | MAY(NEXT_SET),
    [SL_ROLE_CAPTURE] = MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(VERDICT) | MAY(TESTIMONY) |
                        MAY(QUALIFICATION) | MAY(BUNDLE) | MAY(MISREAD),
    [SL_ROLE_MEMBER] = MAY(OPENED) | MAY(CLOSED) | MAY(PART) | MAY(CHECKPOINT) | MAY(GRANT) |
                       MAY(REQUEST) | MAY(VERDICT) | MAY(TEXT) | MAY(CHECK_IN) |
                       MAY(RECOVERY_RECORD) | MAY(MOTION) | MAY(TESTIMONY) | MAY(TIMESTAMP) |
                       MAY(QUALIFICATION) | MAY(BUNDLE) | MAY(MISREAD),
    [SL_ROLE_TRUSTEE] = MAY(OPENED) | MAY(CLOSED) | MAY(CHECKPOINT) | MAY(ANSWER) | MAY(ACCEPTED) |
                        MAY(SIGNING_KEY) | MAY(TEXT) /* in case no administrator is active */ |
                        MAY(SIGNATURE) | MAY(CHECK_IN) | MAY(RESHARE) | MAY(RECOVERY_RECORD) |
                        MAY(VOTE) | MAY(MOTION) | MAY(TESTIMONY) | MAY(TIMESTAMP) | MAY(BUNDLE),
};

bool sl_journal_role_may_write(enum sl_role role, uint32_t kind)
{
    return sl_entry_kind_is_known(kind) && (ALLOWED_KINDS[role] >> kind & 1) != 0;
}

bool sl_journal_role_is_person(enum sl_role role)
{
    return (ALLOWED_KINDS[role] & ~ALLOWED_KINDS[SL_ROLE_CAPTURE]) != 0;
}

/* ---- revoked keys ---- */

/* A revocation lists the hash of a session's last trusted entry. Sets *ret to false if the journal
 * has a different entry with that number (DEED-12). */
static sl_rc session_matches_head(const struct sl_journal *j, size_t session,
                                  const struct sl_session_head *head, bool *ret, struct sl_err *err)
{
    size_t last = sl_journal_find_entry(j, session, head->number - 1);

    *ret = last == j->entry_count || sl_journal_entry_at(j, last).unread;
    return *ret ? SL_OK : sl_journal_entry_has_hash(j, last, head->hash, ret, err);
}

/* The administrator who added the key chose its name, even if that entry is no longer trusted. */
static sl_rc name_unknown_author(struct sl_journal *j, struct sl_journal_session *s,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (sl_journal_same_key(a->author.key, s->summary.author) &&
            sl_journal_session_at(j, a->position.session).role == SL_ROLE_ADMIN)
            return sl_intern_string(&j->tables->interned, sl_view_of(a->author.alias), &s->author,
                                    err);
    }
    return SL_OK;
}

static sl_rc trust_revoked_session_up_to_head(struct sl_journal *j,
                                              const struct trusted_range *range,
                                              struct sl_journal_session s, bool *changed,
                                              struct sl_err *err)
{
    bool matches = false;

    /* The administrator has accepted this session of an unknown key. It is treated like a session
     * of a revoked kit (DEED-33). */
    if (s.role == 0 && range->accepted_later) {
        s.role = SL_ROLE_CAPTURE;
        s.revoked = true;
        s.trusted = !s.convicted;
        s.trusted_below = 0;
        SL_TRY(name_unknown_author(j, &s, err));
    }
    if (s.revoked && sl_journal_same_key(range->key, s.summary.author) &&
        range->head.number > s.trusted_below)
        SL_TRY(session_matches_head(j, s.index, &range->head, &matches, err));
    if (!matches)
        return SL_OK;
    s.trusted_below = range->head.number;
    sl_journal_update_session(j, &s);
    *changed = true;
    return SL_OK;
}

/* The entries of a revoked key are trusted only as far as an administrator lists them. This applies
 * those lists, and sets *changed if more entries became trusted. */
static sl_rc trust_listed_revoked_entries(struct sl_journal *j, bool *changed, struct sl_err *err)
{
    *changed = false;
    for (size_t i = 0; i < j->tables->range_count; i++) {
        const struct trusted_range *range = &j->tables->ranges[i];
        const size_t first = sl_journal_first_session_by_key(j, range->head.session);
        if (first == j->session_count || !sl_journal_is_by_valid_admin(j, &range->position))
            continue;
        for (size_t at = first + 1; at > 0; at = sl_journal_session_at(j, at - 1).next_same_key)
            SL_TRY(trust_revoked_session_up_to_head(j, range, sl_journal_session_at(j, at - 1),
                                                    changed, err));
    }
    return SL_OK;
}

static sl_rc evaluate_session(struct sl_journal *j, size_t session, struct sl_err *err)
{
    struct sl_journal_session s = sl_journal_session_at(j, session);
    char alias[SL_ALIAS_MAX + 1];

    s.role = sl_journal_role_of(j, s.summary.author, alias);
    s.revoked = s.role != 0 && sl_journal_is_key_revoked(j, s.summary.author);
    s.trusted_below = s.revoked ? 0 : UINT64_MAX;
    s.trusted = s.role != 0 && !s.convicted;
    SL_TRY(sl_intern_string(&j->tables->interned, sl_view_of(alias), &s.author, err));
    sl_journal_update_session(j, &s);
    return SL_OK;
}

/* ---- deciding which entries are trusted ---- */

/* A trustee's signature or key announcement must have its author's own trustee number (VOICE-11).
 * The key announcements of the first trustees are exempt: an administrator may forward them, and
 * parse.c has verified their signature. */
static bool has_wrong_trustee_number(const struct sl_journal *j, const struct sl_journal_session *s,
                                     const struct sl_journal_entry *e)
{
    uint32_t epoch = 0;

    if (e->kind != SL_ENTRY_SIGNATURE && e->kind != SL_ENTRY_SIGNING_KEY)
        return false;
    const struct sl_entry_fields fields = sl_journal_entry_row(j, e).other;
    if (e->kind == SL_ENTRY_SIGNING_KEY && fields.epoch == 0)
        return false;
    unsigned number = sl_journal_trustee_number(j, s->summary.author, &epoch);
    return number != fields.trustee || (e->kind == SL_ENTRY_SIGNING_KEY && epoch != fields.epoch);
}

static enum sl_trust evaluate_entry_trust(const struct sl_journal *j,
                                          const struct sl_journal_session *s,
                                          const struct sl_journal_entry *e)
{
    /* The roll of an unknown author is listed as untrusted, unless its session is a copy of another
     * author's session or contradicts itself. */
    if (s->role == 0 && !(e->kind == SL_ENTRY_PART && (s->outranked || s->convicted)))
        return SL_TRUST_UNKNOWN_AUTHOR;
    if (s->convicted)
        return SL_TRUST_CONVICTED;
    /* If several sessions share a key, only the preferred one's parts and verdicts count
     * (SESSION-8). */
    if (s->outranked && (e->kind == SL_ENTRY_PART || e->kind == SL_ENTRY_VERDICT))
        return SL_TRUST_NOT_ALLOWED;
    if (e->number >= s->trusted_below && !(s->role == SL_ROLE_ADMIN && e->is_setup))
        return SL_TRUST_REVOKED;
    if (!sl_entry_kind_is_known(e->kind))
        return SL_TRUST_UNKNOWN_KIND;
    if (!sl_journal_role_may_write(s->role, e->kind))
        return SL_TRUST_NOT_ALLOWED;
    if (e->newer)
        return SL_TRUST_UNKNOWN_KIND;
    if (e->malformed || has_wrong_trustee_number(j, s, e))
        return SL_TRUST_MALFORMED;
    /* The setup entry must be the first in its session, and must hash to the production id
     * (ENTRY-9). */
    if (e->kind == SL_ENTRY_SETUP && (e->number != 0 || !e->is_setup))
        return SL_TRUST_NOT_ALLOWED;
    return SL_TRUST_YES;
}

/* Returns whether the session's hash chain is broken before `e`: the preceding entry is missing, or
 * has another hash than `e` cites. Unread entries have no hash to compare. `previous` is the
 * session's entry with the next lower number, or NULL. */
static bool has_gap_before(const struct sl_journal_entry *e, const struct entry_link *link,
                           const struct sl_journal_entry *previous,
                           const struct entry_link *previous_link)
{
    return e->number > 0 &&
           (previous == NULL || previous->number != e->number - 1 ||
            (!e->unread && !previous->unread &&
             memcmp(link->previous, previous_link->hash, sizeof previous_link->hash) != 0));
}

/* Evaluates the entries of the session that starts at tables->by_session[*next], and moves *next
 * past them. Even an entry with invalid content can be the session's `newest`, which only shows how
 * far the author's chain has got. */
static sl_rc evaluate_session_entries(struct sl_journal *j, size_t *next, struct sl_err *err)
{
    struct sl_journal_session s =
        sl_journal_session_at(j, sl_journal_sorted_entry_at(j, *next).session);
    struct sl_journal_entry previous = { 0 };
    struct entry_link link = { 0 };

    for (const size_t first = *next; *next < j->entry_count; ++*next) {
        const struct sorted_entry sorted = sl_journal_sorted_entry_at(j, *next);
        const struct entry_link previous_link = link;
        if (sorted.session != s.index)
            break;
        struct sl_journal_entry e = sl_journal_entry_at(j, sorted.entry);
        SL_TRY(sl_journal_entry_hash_chain_link(j, &e, &link, err));
        e.trust = (uint8_t)evaluate_entry_trust(j, &s, &e);
        sl_journal_update_entry(j, &e);
        if (!sl_entry_kind_is_known(e.kind) && !e.unread)
            j->unknown_kinds++;
        else
            j->untrusted += e.trust != SL_TRUST_YES && e.trust != SL_TRUST_UNKNOWN_KIND ? 1 : 0;
        j->newer += e.newer && e.trust == SL_TRUST_UNKNOWN_KIND ? 1 : 0;
        if (s.role != 0 && e.number < s.trusted_below)
            j->gaps +=
                has_gap_before(&e, &link, *next > first ? &previous : NULL, &previous_link) ? 1 : 0;
        if (s.trusted && e.number < s.trusted_below && !e.unread)
            s.newest = e.index;
        previous = e;
    }
    sl_journal_update_session(j, &s);
    return sl_journal_io_status(j, err);
}

/* Administrators are evaluated first, because their entries give the other authors their roles. A
 * revoked administrator's entries count as far as a successor lists them. That successor may be
 * revoked too, so the lists are applied until nothing changes. */
sl_rc sl_journal_evaluate_sessions(struct sl_journal *j, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];
    bool changed = true;

    SL_TRY(sl_authority_derive(j, err));
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_authority_was_ever_admin(j, sl_journal_session_at(j, i).summary.author, alias))
            SL_TRY(evaluate_session(j, i, err));
    while (changed)
        SL_TRY(trust_listed_revoked_entries(j, &changed, err));
    for (size_t i = 0; i < j->session_count; i++)
        if (!sl_authority_was_ever_admin(j, sl_journal_session_at(j, i).summary.author, alias))
            SL_TRY(evaluate_session(j, i, err));
    SL_TRY(trust_listed_revoked_entries(j, &changed, err));
    sl_journal_rank_same_key_sessions(j);
    return SL_OK;
}

sl_rc sl_journal_evaluate_trust(struct sl_journal *j, struct sl_err *err)
{
    SL_TRY(sl_journal_evaluate_sessions(j, err));
    SL_TRY(sl_authority_finish(j, err));
    for (size_t i = 0; i < j->session_count; i++)
        j->convicted +=
            sl_journal_session_at(j, i).role != 0 && sl_journal_session_at(j, i).convicted ? 1 : 0;
    SL_TRY(sl_journal_index_entries_by_session(j, err));
    for (size_t next = 0; next < j->entry_count;)
        SL_TRY(evaluate_session_entries(j, &next, err));
    sl_newer_entries_count(j);
    return SL_OK;
}
