/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the authors of requests to the trustees, and orders the requests so that one author
 * cannot hide those of others.
 */
#include "trustees/requesters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "members/trusted_entries.h"

/* ---- identifying a requester ---- */

sl_rc sl_requesters_load_lookalikes(struct sl_journal *j, struct sl_requesters *ret,
                                    struct sl_err *err)
{
    *ret = (struct sl_requesters){ .journal = j };
    return j == NULL ? SL_OK
                     : sl_journal_list_authors_sharing_alias(j, &ret->lookalikes, &ret->count, err);
}

void sl_requesters_clear(struct sl_requesters *requesters)
{
    free(requesters->lookalikes);
    *requesters = (struct sl_requesters){ 0 };
}

void sl_requester_look_up(const struct sl_requesters *requesters,
                          const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_requester *ret)
{
    const struct sl_journal_author *people = requesters->lookalikes, *match = NULL;
    char folded_name[SL_ALIAS_MAX + 1];

    *ret = (struct sl_requester){ 0 };
    if (requesters->journal == NULL)
        return;
    enum sl_role role = sl_journal_role_of(requesters->journal, key, ret->alias);
    ret->revoked = sl_journal_is_key_revoked(requesters->journal, key);
    sl_journal_normalise_alias(ret->alias, role, folded_name);
    for (size_t i = 0; i < requesters->count && match == NULL; i++)
        if (sl_constant_time_equal(people[i].key, key, SL_SIGN_PUBLIC_BYTES) &&
            strcmp(people[i].normalised, folded_name) == 0)
            match = &people[i];
    if (match == NULL)
        return;
    ret->named_at = match->added_time;
    for (size_t i = 0; i < requesters->count; i++)
        ret->lookalike_count +=
            &people[i] != match && strcmp(people[i].normalised, match->normalised) == 0 ? 1 : 0;
}

bool sl_requester_is_member(const struct sl_journal *j, const struct sl_vault *v,
                            const struct sl_request *r, char alias[SL_ALIAS_MAX + 1])
{
    alias[0] = '\0';
    if (j == NULL) {
        if (!sl_constant_time_equal(r->requester, v->admin, sizeof r->requester))
            return false;
        (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", _("maker"));
        return true;
    }
    enum sl_role role = sl_journal_role_of(j, r->requester, alias);
    return (role == SL_ROLE_ADMIN || role == SL_ROLE_MEMBER) &&
           !sl_journal_is_key_revoked(j, r->requester);
}

/* Without a keeper, the first administrator is the only requester who needs no --vouch. After a
 * motion, even that key may have been voted out. */
static void doubt_possibly_replaced_admin(const struct sl_production_state *state,
                                          const struct sl_request *r, struct sl_doubts *doubts)
{
    char code[SL_VERIFICATION_CODE_BYTES];

    if (!sl_constant_time_equal(r->requester, state->prod->vault->admin, sizeof r->requester) ||
        sl_trusted_next_entry(state->remembered, SL_ENTRY_MOTION, NULL) == NULL)
        return;
    sl_verification_code_compute("key", (struct sl_view){ r->requester, sizeof r->requester },
                                 code);
    (void)sl_fail_as(
        sl_doubts_add(doubts), SL_E_REFUSED, SL_TAG("maybe-replaced"),
        _("no keeper is reachable, and a motion may have replaced the administrator who "
          "sent this request\n"
          "  connect a keeper; or ask the other trustees whether the requester is free. Only "
          "then call them, and compare the verification code of their key: %s\n"
          "  if they are still the administrator, add --vouch"),
        code);
}

/* A known key that is not a member's, such as that of a seized kit, is refused even with --vouch. A
 * revoked member is accepted with --vouch, because a thief with the administrator's key may have
 * revoked them. The trustee calls that member, and decides. */
sl_rc sl_requester_check_allowed(const struct sl_production_state *state,
                                 const struct sl_request *r, struct sl_doubts *doubts,
                                 struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1] = "", code[SL_VERIFICATION_CODE_BYTES];
    const struct sl_journal *j = state->known;

    if (j == NULL || sl_requester_is_member(j, state->prod->vault, r, alias)) {
        doubt_possibly_replaced_admin(state, r, doubts);
        return SL_OK;
    }
    enum sl_role role = sl_journal_role_of(j, r->requester, alias);
    if (role == 0)
        return SL_OK;
    sl_verification_code_compute("key", (struct sl_view){ r->requester, sizeof r->requester },
                                 code);
    if (role == SL_ROLE_MEMBER) {
        (void)sl_fail_as(
            sl_doubts_add(doubts), SL_E_REFUSED, SL_TAG("sender-revoked"),
            _("the administrator revoked the key of '%s', who sent this request\n"
              "  that key, or the administrator's, may be stolen: ask a colleague whether the "
              "requester is free. Only then call them, and compare the verification code of their "
              "key: %s\n"
              "  if it matches, and you would approve without the administrator, add --vouch"),
            alias, code);
        return SL_OK;
    }
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("may-be-forged"),
        _("this request is signed by '%s', who may not make requests: the key belongs "
          "to a kit or a trustee, or was revoked"),
        alias);
}

/* ---- refusing requests from an administrator who is being replaced ---- */

struct votes_against {
    const struct sl_journal *journal;
    const uint8_t *key;
    unsigned own_number; /* this key folder's trustee number */
    bool passed, has_own_vote;
};

static sl_rc note_votes_to_replace_admin(void *ctx, const struct sl_journal_motion *motion,
                                         struct sl_err *)
{
    struct votes_against *votes = ctx;
    const struct sl_journal_quorum *q = sl_journal_current_quorum(votes->journal);

    if (q == NULL || motion->parsed.replaces_trustees ||
        sl_journal_is_former_admin(votes->journal, motion->parsed.new_admin.key) ||
        sl_constant_time_equal(motion->parsed.new_admin.key, votes->key, SL_SIGN_PUBLIC_BYTES))
        return SL_OK;
    const uint32_t voters = motion->votes[q - sl_journal_quorum_chain(votes->journal)->quorums];
    for (size_t i = 0; i < motion->parsed.admin_count; i++) {
        if (!sl_constant_time_equal(motion->parsed.admins[i].key, votes->key, SL_SIGN_PUBLIC_BYTES))
            continue;
        votes->passed |= sl_journal_has_enough_votes(q, voters);
        votes->has_own_vote |= (voters >> votes->own_number & 1) != 0;
    }
    return SL_OK;
}

/* A voted-out administrator's key is revoked only by `motion settle`, which a trustee may never
 * see. Another trustee's single vote has no effect here, because one stolen key must not block
 * requests. */
sl_rc sl_requester_check_not_voted_out(const struct sl_production_state *state,
                                       const struct sl_request *r, struct sl_doubts *doubts,
                                       struct sl_err *err)
{
    struct votes_against votes = { .journal = state->known, .key = r->requester };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    uint32_t epoch = 0;

    if (state->known == NULL ||
        sl_journal_role_of(state->known, r->requester, alias) != SL_ROLE_ADMIN)
        return SL_OK;
    sl_sign_get_public_key(&state->prod->vault->sign_key, own_key);
    votes.own_number = sl_journal_trustee_number(state->known, own_key, &epoch);
    SL_TRY(sl_motions_each_newest_first(state->known, note_votes_to_replace_admin, &votes, err));
    if (votes.passed)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("sender-revoked"),
                          _("the trustees have voted out the administrator '%s', who sent this "
                            "request: that key may be stolen\n"
                            "  the person can ask again with a new key"),
                          alias);
    if (!votes.has_own_vote || state->complete)
        return SL_OK;
    (void)sl_fail_as(
        sl_doubts_add(doubts), SL_E_REFUSED, SL_TAG("voted-to-replace", .name = alias),
        _("you voted to replace the administrator '%s', who sent this request, and "
          "the reachable keepers may lack the other votes\n"
          "  call another trustee, not the requester; if the motion has failed, add --vouch"),
        alias);
    return SL_OK;
}

/* ---- selecting and sorting the listed requests ---- */

/* A signers file is not prepared for an arrest, and a thief's must never be offered for signing. */
enum sl_requester_trust sl_requester_trust_of(const struct sl_journal_entry *e)
{
    if (e->trust == SL_TRUST_YES)
        return SL_REQUESTER_TRUSTED;
    if (e->kind != SL_ENTRY_TEXT || e->decision == SL_NOTHING_TO_DECIDE ||
        e->fields->is_signers_file || e->fields->author.role == 0 ||
        e->fields->author.role == SL_ROLE_CAPTURE)
        return SL_REQUESTER_IGNORED;
    return e->decision == SL_UNDECIDED ? SL_REQUESTER_UNDECIDED : SL_REQUESTER_REJECTED;
}

const struct sl_journal_entry *sl_requesters_next_entry(const struct sl_journal *j, uint32_t kind,
                                                        enum sl_requester_trust worst,
                                                        const struct sl_journal_entry *e)
{
    for (size_t i = e != NULL ? (size_t)(e - j->control.at) + 1 : 0;
         j != NULL && i < j->control.count; i++)
        if (j->control.at[i].kind == kind && sl_requester_trust_of(&j->control.at[i]) <= worst)
            return &j->control.at[i];
    return NULL;
}

/* Undecided texts come last whatever their dates, so that a thief's cannot hide the owner's. */
static int compare_newest_first(const struct sl_requester_entry *x,
                                const struct sl_requester_entry *y)
{
    if (x->entry->trust != y->entry->trust)
        return x->entry->trust == SL_TRUST_YES ? -1 : 1;
    if (x->entry->claimed_time != y->entry->claimed_time)
        return x->entry->claimed_time > y->entry->claimed_time ? -1 : 1;
    return memcmp(x->entry->fields->hash, y->entry->fields->hash, sizeof x->entry->fields->hash);
}

static int compare_by_author_then_newest(const void *a, const void *b)
{
    const struct sl_requester_entry *x = a, *y = b;
    int cmp = memcmp(x->author, y->author, SL_SIGN_PUBLIC_BYTES);

    return cmp != 0 ? cmp : compare_newest_first(x, y);
}

static int compare_by_rank_then_newest(const void *a, const void *b)
{
    const struct sl_requester_entry *x = a, *y = b;

    return x->rank != y->rank ? (x->rank < y->rank ? -1 : 1) : compare_newest_first(x, y);
}

static int compare_by_request_hash(const void *a, const void *b)
{
    const struct sl_requester_entry *x = a, *y = b;
    int cmp = memcmp(x->entry->fields->subject_hash, y->entry->fields->subject_hash,
                     sizeof x->entry->fields->subject_hash);

    return cmp != 0 ? cmp : compare_by_rank_then_newest(a, b);
}

static int compare_by_author_then_hash(const void *a, const void *b)
{
    const struct sl_requester_entry *x = a, *y = b;
    int cmp = memcmp(x->author, y->author, SL_SIGN_PUBLIC_BYTES);

    return cmp != 0 ? cmp : compare_by_request_hash(a, b);
}

/* Keeps the first of adjacent rows that have the same request hash and, unless `across_authors` is
 * set, the same author. Returns the new count. */
static size_t remove_duplicate_requests(struct sl_requester_entry *rows, size_t count,
                                        bool across_authors)
{
    size_t kept = 0;

    for (size_t i = 0; i < count; i++)
        if (kept == 0 ||
            !sl_constant_time_equal(rows[kept - 1].entry->fields->subject_hash,
                                    rows[i].entry->fields->subject_hash,
                                    sizeof rows[i].entry->fields->subject_hash) ||
            (!across_authors &&
             !sl_constant_time_equal(rows[kept - 1].author, rows[i].author, SL_SIGN_PUBLIC_BYTES)))
            rows[kept++] = rows[i];
    return kept;
}

static void number_requests_per_author(struct sl_requester_entry *rows, size_t count)
{
    for (size_t i = 0, end = 0; i < count; i = end) {
        while (end < count &&
               sl_constant_time_equal(rows[i].author, rows[end].author, SL_SIGN_PUBLIC_BYTES)) {
            rows[end].rank = (unsigned)(end - i);
            end++;
        }
        for (size_t k = i; k < end; k++)
            rows[k].sent = (unsigned)(end - i);
    }
}

sl_rc sl_requesters_list_ranked_requests(const struct sl_journal *j, uint32_t kind, bool all,
                                         struct sl_requester_entry **ret, size_t *count,
                                         struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    size_t found = 0, shown = 0;

    while ((e = sl_requesters_next_entry(j, kind, SL_REQUESTER_UNDECIDED, e)) != NULL)
        found++;
    struct sl_requester_entry *rows = calloc(found + 1, sizeof *rows);
    SL_TRY(sl_check_alloc(rows, err));
    for (size_t i = 0; (e = sl_requesters_next_entry(j, kind, SL_REQUESTER_UNDECIDED, e)) != NULL;
         i++)
        rows[i] = (struct sl_requester_entry){ e, e->fields->author.key, 0, 0 };

    /* A request that one person repeated counts once. Each person's requests are then ranked, the
     * newest first. */
    qsort(rows, found, sizeof *rows, compare_by_author_then_hash);
    found = remove_duplicate_requests(rows, found, false);
    qsort(rows, found, sizeof *rows, compare_by_author_then_newest);
    number_requests_per_author(rows, found);
    for (size_t i = 0; i < found; i++)
        if (all || rows[i].rank < SL_REQUESTS_NEWEST)
            rows[shown++] = rows[i];

    /* A text that several people ask to have signed is listed once. An unlock request has only one
     * author, so another author's entry with its hash is forged, and must not replace it in the
     * list. */
    if (kind == SL_ENTRY_TEXT) {
        qsort(rows, shown, sizeof *rows, compare_by_request_hash);
        shown = remove_duplicate_requests(rows, shown, true);
    }
    qsort(rows, shown, sizeof *rows, compare_by_rank_then_newest);
    *ret = rows;
    *count = shown;
    return SL_OK;
}
