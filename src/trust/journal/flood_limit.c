/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits the sessions kept per author. An attacker who seized a kit can write as many sessions as
 * the keepers accept, under the kit's key or under new keys. After everything is read, evaluated
 * and counted, sessions beyond the limits in load.h are dropped, so they do not slow down listing,
 * checking or restoring. Sessions that other authors have seen are always kept. The rest are ranked
 * by whether the key folder remembers them, by the number of keepers that hold them, and then by
 * claimed age.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

struct session_rank {
    size_t session;
    uint8_t author[SL_SIGN_PUBLIC_BYTES], session_key[SL_SESSION_BYTES];
    enum author_status { AUTHOR_VALID, AUTHOR_REVOKED, AUTHOR_UNKNOWN } status;
    /* the session is never dropped, for example because another author's trusted entry refers to
     * it */
    bool must_keep;
    bool is_remembered;
    int copies; /* the highest number of keepers that hold any one of the session's entries */
    int64_t claimed_time;
};

struct limiter {
    struct sl_journal *j;
    struct sl_table ranks;    /* struct session_rank; indexed by session until it is sorted */
    size_t referring_session; /* the session of the part whose references are being followed */
};

static struct session_rank session_rank_at(const struct limiter *limiter, size_t row)
{
    struct session_rank r;

    sl_table_get(&limiter->ranks, row, &r);
    return r;
}

/* ---- grouping sessions by author ---- */

/* All unauthorised keys count as one author, because an attacker can generate keys as easily as
 * sessions. */
static int compare_by_status_then_author(const struct session_rank *a, const struct session_rank *b)
{
    if (a->status != b->status)
        return a->status < b->status ? -1 : 1;
    return a->status == AUTHOR_UNKNOWN ? 0 : memcmp(a->author, b->author, sizeof a->author);
}

static int compare_by_author_then_keep_order(const void *x, const void *y, void *unused)
{
    const struct session_rank *a = x, *b = y;
    int cmp = compare_by_status_then_author(a, b);

    (void)unused;
    if (cmp != 0)
        return cmp;
    if (a->must_keep != b->must_keep)
        return a->must_keep ? -1 : 1;
    if (a->is_remembered != b->is_remembered)
        return a->is_remembered ? -1 : 1;
    if (a->copies != b->copies)
        return a->copies > b->copies ? -1 : 1;
    if (a->claimed_time != b->claimed_time)
        return a->claimed_time < b->claimed_time ? -1 : 1;
    return memcmp(a->session_key, b->session_key, sizeof a->session_key);
}

static size_t session_limit_for_author(const struct session_rank *r)
{
    return r->status == AUTHOR_VALID ? SL_AUTHOR_SESSIONS_MAX : SL_UNTRUSTED_SESSIONS_MAX;
}

/* Returns the index after the last session whose author is that of row `from`. The ranks must be
 * sorted. */
static size_t find_author_group_end(const struct limiter *limiter, size_t from)
{
    const struct session_rank first = session_rank_at(limiter, from);
    size_t to = from + 1;

    for (; to < limiter->ranks.count; to++) {
        const struct session_rank next = session_rank_at(limiter, to);
        if (compare_by_status_then_author(&first, &next) != 0)
            break;
    }
    return to;
}

static enum author_status get_author_status(const struct sl_journal_session *s)
{
    return s->role == 0 ? AUTHOR_UNKNOWN : s->trusted_below == 0 ? AUTHOR_REVOKED : AUTHOR_VALID;
}

/* This quick test saves ranking the sessions. In most journals, all authors of one status together
 * have fewer sessions than the limit for one author. */
static bool may_exceed_session_limit(const struct sl_journal *j)
{
    size_t counts[AUTHOR_UNKNOWN + 1] = { 0 };

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        counts[get_author_status(&s)]++;
    }
    return counts[AUTHOR_VALID] > SL_AUTHOR_SESSIONS_MAX ||
           counts[AUTHOR_REVOKED] > SL_UNTRUSTED_SESSIONS_MAX ||
           counts[AUTHOR_UNKNOWN] > SL_UNTRUSTED_SESSIONS_MAX;
}

static sl_rc collect_session_ranking_data(struct limiter *limiter, struct sl_err *err)
{
    struct sl_journal *j = limiter->j;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session x = sl_journal_session_at(j, i);
        struct session_rank r = { .session = i,
                                  .status = get_author_status(&x),
                                  .claimed_time = INT64_MAX };
        memcpy(r.author, x.summary.author, sizeof r.author);
        memcpy(r.session_key, x.summary.session, sizeof r.session_key);
        SL_TRY(sl_table_add(&limiter->ranks, &r, err));
    }
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        struct session_rank r = session_rank_at(limiter, e.session);
        int copies = __builtin_popcount(e.held_by);
        r.copies = copies > r.copies ? copies : r.copies;
        r.is_remembered |= r.status != AUTHOR_VALID && !e.unread && sl_spare_is_saved(j, &e);
        if (!e.unread && e.claimed_time < r.claimed_time)
            r.claimed_time = e.claimed_time;
        sl_table_set(&limiter->ranks, e.session, &r);
    }
    return SL_OK;
}

/* ---- sessions that must not be dropped ---- */

static void mark_session_must_keep(struct limiter *limiter, size_t session)
{
    struct session_rank r = session_rank_at(limiter, session);

    r.must_keep = true;
    sl_table_set(&limiter->ranks, session, &r);
}

static void keep_if_cited_by_other_author(struct limiter *limiter, size_t target, size_t referrer)
{
    if (!sl_journal_same_key(session_rank_at(limiter, target).author,
                             session_rank_at(limiter, referrer).author))
        mark_session_must_keep(limiter, target);
}

static void keep_session_seen_by_other(void *ctx, const struct sl_journal *j,
                                       const uint8_t session[SL_SESSION_BYTES], size_t referrer)
{
    size_t target = sl_journal_session_by_key(j, session);

    if (target < j->session_count)
        keep_if_cited_by_other_author(ctx, target, referrer);
}

static sl_rc keep_session_of_referenced_part(void *ctx, const struct sl_journal *j,
                                             const struct sl_journal_entry *part,
                                             struct sl_err *err)
{
    struct limiter *limiter = ctx;

    (void)j;
    (void)err;
    keep_if_cited_by_other_author(limiter, part->session, limiter->referring_session);
    return SL_OK;
}

static void keep_session(void *ctx, size_t session)
{
    mark_session_must_keep(ctx, session);
}

/* Trusted entries that belong to no roll are always kept, so a flood of sessions cannot displace a
 * vote, answer, signature or statement by the same author (AUTH-5). */
static bool is_trusted_non_roll_entry(const struct sl_journal_entry *e)
{
    const sl_kind_set roll_kinds = SL_KIND(OPENED) | SL_KIND(CLOSED) | SL_KIND(PART) |
                                   SL_KIND(VERDICT) | SL_KIND(QUALIFICATION) | SL_KIND(BUNDLE) |
                                   SL_KIND(MISREAD);

    return e->trust == SL_TRUST_YES && (roll_kinds >> e->kind & 1) == 0;
}

/* An administrator's announcement of a locker is kept even if it was cancelled, because footage may
 * be encrypted to the locker (LATER-5). */
static bool is_admin_locker_announcement(const struct sl_journal *j,
                                         const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_LOCKER_NAME &&
           sl_journal_session_at(j, e->session).role == SL_ROLE_ADMIN;
}

static int compare_by_accepted_hash(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

/* Trust is not evaluated yet when the deferred entries are chosen, so this asks for the session. */
static sl_rc list_accepted_hashes(const struct sl_journal *j, struct sl_buf *ret,
                                  struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind != SL_ENTRY_DECISION || e.malformed ||
            !sl_journal_is_by_valid_admin(j, &(struct entry_position){ e.session, e.number }))
            continue;
        const struct sl_entry_fields f = sl_journal_entry_row(j, &e).other;
        if (f.decision == SL_DECISION_ACCEPT)
            SL_TRY(sl_buf_put(ret, (struct sl_view){ f.subject_hash, SL_SHA256_BYTES }, err));
    }
    return SL_OK;
}

sl_rc sl_journal_each_accepted_session(const struct sl_journal *j,
                                       void (*each)(void *ctx, size_t session), void *ctx,
                                       bool *lost, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) hashes = sl_buf_upto((j->entry_count + 1) * SL_SHA256_BYTES);
    size_t found = 0, distinct = 1;

    SL_TRY(list_accepted_hashes(j, &hashes, err));
    const size_t count = hashes.len / SL_SHA256_BYTES;
    if (count == 0)
        return SL_OK;
    qsort(hashes.at, count, SL_SHA256_BYTES, compare_by_accepted_hash);
    for (size_t at = SL_SHA256_BYTES; at < hashes.len; at += SL_SHA256_BYTES)
        distinct += compare_by_accepted_hash(hashes.at + at - SL_SHA256_BYTES, hashes.at + at) != 0;
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind != SL_ENTRY_TESTIMONY || e.unread ||
            bsearch(sl_journal_entry_row(j, &e).link.hash, hashes.at, count, SL_SHA256_BYTES,
                    compare_by_accepted_hash) == NULL)
            continue;
        found += sl_journal_session_at(j, e.session).outranked ? 0 : 1;
        if (each != NULL)
            each(ctx, e.session);
    }
    if (lost != NULL)
        *lost |= found < distinct;
    return SL_OK;
}

/* Protects the sessions that other authors have seen or that their parts refer to, and the sessions
 * with people's decisions, such as votes and revocations. */
static sl_rc mark_needed_sessions_must_keep(struct limiter *limiter, struct sl_err *err)
{
    struct sl_journal *j = limiter->j;
    const struct journal_tables *t = j->tables;

    sl_journal_each_session_in_trusted_heads(j, keep_session_seen_by_other, limiter);
    SL_TRY(sl_journal_index_parts(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        limiter->referring_session = e.session;
        if (e.trust == SL_TRUST_YES)
            SL_TRY(sl_journal_each_referenced_part(j, &e, keep_session_of_referenced_part, limiter,
                                                   NULL, err));
        if (is_trusted_non_roll_entry(&e) || is_admin_locker_announcement(j, &e))
            mark_session_must_keep(limiter, e.session);
    }
    SL_TRY(sl_journal_each_accepted_session(j, keep_session, limiter, NULL, err));
    sl_authority_each_vote_session(j, keep_session, limiter);
    for (size_t i = 0; i < t->author_count; i++)
        mark_session_must_keep(limiter, t->authors[i].position.session);
    for (size_t i = 0; i < t->revocation_count; i++)
        mark_session_must_keep(limiter, t->revocations[i].position.session);
    return SL_OK;
}

/* ---- dropping sessions ---- */

void sl_journal_set_flood_author(struct sl_journal *j, const char *alias)
{
    char plain[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];

    if (alias == NULL)
        (void)snprintf(j->flood_author, sizeof j->flood_author, "%s", _("unauthorised keys"));
    else
        (void)snprintf(j->flood_author, sizeof j->flood_author, "'%.90s'",
                       sl_message_escape(sl_view_of(alias), plain, sizeof plain));
}

static void mark_excess_sessions(struct limiter *limiter)
{
    struct sl_journal *j = limiter->j;
    /* At this point j->dropped_sessions counts only the sessions that were skipped because an
     * earlier load dropped them. */
    size_t max_dropped = j->dropped_sessions;

    for (size_t from = 0, to = 0; from < j->session_count; from = to) {
        const struct session_rank first = session_rank_at(limiter, from);
        size_t dropped = 0;
        to = find_author_group_end(limiter, from);
        for (size_t i = from + session_limit_for_author(&first); i < to; i++) {
            const struct session_rank r = session_rank_at(limiter, i);
            if (r.must_keep)
                continue;
            struct sl_journal_session x = sl_journal_session_at(j, r.session);
            x.dropped = true;
            x.newest = SIZE_MAX;
            sl_journal_update_session(j, &x);
            dropped++;
        }
        j->dropped_sessions += dropped;
        if (dropped <= max_dropped)
            continue;
        max_dropped = dropped;
        sl_journal_set_flood_author(j, first.status == AUTHOR_UNKNOWN
                                           ? NULL
                                           : sl_journal_session_at(j, first.session).author);
    }
}

static void move_entry_to_index(struct sl_journal *j, struct sl_journal_entry e,
                                struct sl_journal_session s, size_t to)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        uint8_t state = 0;
        if (j->keepers[i].listing == NULL)
            continue;
        sl_table_get(&j->keepers[i].listing->compact_states, e.index, &state);
        sl_table_set(&j->keepers[i].listing->compact_states, to, &state);
    }
    if (s.newest == e.index) {
        s.newest = to;
        sl_journal_update_session(j, &s);
    }
    e.index = (uint32_t)to;
    sl_journal_update_entry(j, &e);
}

/* Removes the entries of the dropped sessions. The sessions themselves stay in the table, so that
 * references to them do not count as missing entries. Entries by revoked or unknown authors are
 * recorded, so that the next load skips them. */
static sl_rc drop_marked_sessions_entries(struct sl_journal *j, struct sl_err *err)
{
    size_t kept = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        if (s.dropped && get_author_status(&s) != AUTHOR_VALID)
            SL_TRY(sl_journal_record_dropped_entry(j, &e, err));
        if (!s.dropped && kept++ < i)
            move_entry_to_index(j, e, s, kept - 1);
    }
    j->dropped_entries += j->entry_count - kept;
    j->entry_count = kept;
    sl_table_clear(&j->tables->by_session);
    return SL_OK;
}

static sl_rc drop_excess_sessions(struct limiter *limiter, struct sl_err *err)
{
    SL_TRY(collect_session_ranking_data(limiter, err));
    SL_TRY(mark_needed_sessions_must_keep(limiter, err));
    SL_TRY(sl_table_sort(&limiter->ranks, compare_by_author_then_keep_order, NULL, err));
    mark_excess_sessions(limiter);
    return drop_marked_sessions_entries(limiter->j, err);
}

sl_rc sl_journal_drop_sessions_over_flood_limit(struct sl_journal *j, struct sl_err *err)
{
    struct limiter limiter = { .j = j,
                               .ranks = sl_table_new(j->pager, sizeof(struct session_rank)) };
    sl_rc rc = may_exceed_session_limit(j) ? drop_excess_sessions(&limiter, err) : SL_OK;

    sl_table_clear(&limiter.ranks);
    return rc;
}
