/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists and finds the motions in a journal, and determines which entries they depend on.
 */
#include "journal/motions.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/internal.h"

/* ---- the status of one motion ---- */

static uint32_t votes_of_current_trustees(const struct sl_quorum_chain *chain,
                                          const uint32_t votes[SL_QUORUMS_MAX])
{
    uint32_t any = 0;

    for (size_t q = 0; q < chain->quorum_count; q++)
        any |= (chain->current.quorums >> q & 1) != 0 ? votes[q] : 0;
    return any;
}

static bool has_motion_passed(const struct sl_quorum_chain *chain,
                              const struct sl_journal_motion *m)
{
    enum sl_trustee_status status = SL_TRUSTEE_SUPERSEDED;

    if (m->parsed.replaces_trustees)
        return sl_authority_motion_elects_trustees(chain, &m->parsed, m->votes, &status) &&
               status != SL_TRUSTEE_SUPERSEDED;
    const uint32_t passed = sl_authority_passing_quorums(chain, m->votes);
    const size_t admin = sl_authority_admin_index(chain, m->parsed.new_admin.key);
    /* A late motion of replaced trustees does not count (ORDER-4). */
    for (size_t q = 0; q < chain->quorum_count && admin < SL_ADMINS_MAX; q++)
        if ((passed >> q & 1) != 0 && (chain->current.valid_appointees[q] >> admin & 1) != 0)
            return true;
    return false;
}

/* A former trustee's proposal is not trusted. Such a key cannot be revoked, and was often replaced
 * because it was seized. */
static bool is_proposal_trusted(const struct sl_journal *j, const struct sl_journal_session *s,
                                uint64_t number)
{
    return s->trusted && number < s->trusted_below &&
           sl_journal_role_may_write(s->role, SL_ENTRY_MOTION) &&
           !sl_journal_is_former_trustee(j, s->summary.author);
}

/* Several entries can have the motion's text. The proposer is the author of the most trusted one,
 * or of the earliest among equals. Returns whether that entry is trusted. */
static bool set_proposer_by_highest_trust(const struct sl_journal *j, struct sl_journal_motion *m)
{
    const struct sl_table *texts = &j->tables->authority.ballots.texts;
    int best = -1;

    for (size_t i = sl_ballots_seek_motion(texts, m->parsed.hash); i < texts->count; i++) {
        const struct sl_ballot row = sl_ballots_row_at(texts, i);
        if (memcmp(row.motion, m->parsed.hash, sizeof row.motion) != 0)
            break;
        const struct sl_journal_session s = sl_journal_session_at(j, row.session);
        const bool trusted = is_proposal_trusted(j, &s, row.number);
        const int rank = !trusted ? 0 : s.revoked ? 1 : 2;
        m->has_trustee_support |= trusted && sl_journal_is_current_trustee(j, s.summary.author);
        if (rank < best || (rank == best && row.claimed_time >= m->claimed_time))
            continue;
        best = rank;
        m->claimed_time = row.claimed_time;
        m->proposer_revoked = s.revoked;
        memcpy(m->proposer, s.summary.author, sizeof m->proposer);
    }
    return best > 0;
}

bool sl_motions_evaluate(const struct sl_journal *j, struct sl_journal_motion *motion)
{
    const struct authority *a = &j->tables->authority;
    const struct sl_tally t =
        sl_ballots_tally_votes(&a->ballots, motion->parsed.hash, motion->parsed.hash);

    memcpy(motion->votes, t.voters, sizeof motion->votes);
    motion->passed = has_motion_passed(&a->chain, motion);
    motion->has_trustee_support = votes_of_current_trustees(&a->chain, t.voters) != 0;
    return set_proposer_by_highest_trust(j, motion) || motion->passed ||
           motion->has_trustee_support;
}

sl_rc sl_motions_find_by_hash(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                              struct sl_journal_motion **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_motion) *m = calloc(1, sizeof *m);
    bool found = false;

    SL_TRY(sl_check_alloc(m, err));
    SL_TRY(sl_ballots_read_motion(&j->tables->authority.ballots, hash, &m->parsed, &found, err));
    found = found && sl_motions_evaluate(j, m);
    SL_TRY(sl_journal_io_status(j, err));
    *ret = found ? SL_TAKE(m) : NULL;
    return SL_OK;
}

/* ---- searching and listing motions ---- */

/* Stores the hash of the motion at *row, and moves *row past all copies of its text. Returns false
 * if no motions are left. */
static bool next_motion_hash(const struct sl_table *texts, size_t *row,
                             uint8_t ret[SL_SHA256_BYTES])
{
    if (*row >= texts->count)
        return false;
    const struct sl_ballot first = sl_ballots_row_at(texts, (*row)++);
    memcpy(ret, first.motion, sizeof first.motion);
    for (; *row < texts->count; ++*row) {
        const struct sl_ballot next = sl_ballots_row_at(texts, *row);
        if (memcmp(next.motion, ret, sizeof next.motion) != 0)
            break;
    }
    return true;
}

sl_rc sl_motions_find_by_prefix(const struct sl_journal *j, const char *id,
                                struct sl_journal_motion **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_motion) *found = NULL;
    char text[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";
    uint8_t hash[SL_SHA256_BYTES];

    for (size_t row = 0; next_motion_hash(&j->tables->authority.ballots.texts, &row, hash);) {
        SL_AUTO_FREE(journal_motion) *m = NULL;
        sl_hex_encode((struct sl_view){ hash, sizeof hash }, text);
        if (strncmp(text, id, strlen(id)) == 0)
            SL_TRY(sl_motions_find_by_hash(j, hash, &m, err));
        if (m != NULL && found != NULL)
            return sl_fail(
                err, SL_E_USAGE,
                _("more than one motion has an id that begins with '%s': type more digits\n"
                  "  for the full ids, see: safelight --json motion"),
                id);
        if (m != NULL)
            found = SL_TAKE(m);
    }
    SL_TRY(sl_journal_io_status(j, err));
    *ret = SL_TAKE(found);
    return SL_OK;
}

/* A motion's hash and sort keys. */
struct motion_row {
    uint8_t hash[SL_SHA256_BYTES];
    int64_t claimed_time;
    uint32_t epoch;
    bool passed;
};

static int compare_newest_first(const void *a, const void *b, void *unused)
{
    const struct motion_row *x = a, *y = b;

    (void)unused;
    if (x->claimed_time != y->claimed_time)
        return x->claimed_time > y->claimed_time ? -1 : 1;
    if (x->epoch != y->epoch)
        return x->epoch > y->epoch ? -1 : 1;
    if (x->passed != y->passed)
        return x->passed ? 1 : -1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

sl_rc sl_motions_each_newest_first(const struct sl_journal *j, sl_motions_fn *each, void *ctx,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(table) list = sl_table_new(j->pager, sizeof(struct motion_row));
    struct motion_row item = { 0 };

    for (size_t row = 0; next_motion_hash(&j->tables->authority.ballots.texts, &row, item.hash);) {
        SL_AUTO_FREE(journal_motion) *m = NULL;
        SL_TRY(sl_motions_find_by_hash(j, item.hash, &m, err));
        if (m == NULL)
            continue;
        item.claimed_time = m->claimed_time;
        item.epoch = m->parsed.epoch;
        item.passed = m->passed;
        SL_TRY(sl_table_add(&list, &item, err));
    }
    SL_TRY(sl_table_sort(&list, compare_newest_first, NULL, err));
    for (size_t i = 0; i < list.count; i++) {
        SL_AUTO_FREE(journal_motion) *m = NULL;
        sl_table_get(&list, i, &item);
        SL_TRY(sl_motions_find_by_hash(j, item.hash, &m, err));
        if (m != NULL)
            SL_TRY(each(ctx, m, err));
    }
    return SL_OK;
}

/* ---- the entries that motions depend on ---- */

static bool find_motion_text(const struct sl_ballots *b, const struct sl_tally *t,
                             struct sl_ballot *ret)
{
    const size_t at = sl_ballots_seek_motion(&b->texts, t->motion);

    if (at == b->texts.count)
        return false;
    *ret = sl_ballots_row_at(&b->texts, at);
    return memcmp(ret->motion, t->motion, sizeof t->motion) == 0;
}

bool sl_authority_is_motion_missing(const struct sl_journal *j)
{
    const struct authority *a = &j->tables->authority;
    struct sl_ballot text;
    struct sl_tally t;

    for (size_t row = 0; sl_ballots_next_tally(&a->ballots, &row, &t);)
        if (!find_motion_text(&a->ballots, &t, &text) &&
            (votes_of_current_trustees(&a->chain, t.voters) != 0 ||
             sl_authority_passing_quorums(&a->chain, t.voters) != 0))
            return true;
    return false;
}

void sl_authority_each_vote_session(const struct sl_journal *j,
                                    void (*each)(void *ctx, size_t session), void *ctx)
{
    const struct sl_ballots *b = &j->tables->authority.ballots;
    struct sl_ballot row;
    struct sl_tally t;

    for (size_t from = 0, to = 0; sl_ballots_next_tally(b, &to, &t); from = to) {
        if (find_motion_text(b, &t, &row))
            each(ctx, row.session);
        /* Report only one copy of each vote, because anybody can write more copies. */
        for (; from < to; from++) {
            row = sl_ballots_row_at(&b->votes, from);
            uint32_t *unvisited = row.verified != 0 ? &t.voters[__builtin_ctz(row.verified)] : NULL;
            if (unvisited == NULL || (*unvisited >> row.trustee & 1) == 0)
                continue;
            *unvisited &= ~(1u << row.trustee);
            each(ctx, row.session);
        }
    }
}
