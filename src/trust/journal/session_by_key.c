/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds sessions by their public key. An entry is signed by its session key and does not name its
 * author, so any reader of the journal can certify that key in a session block of their own. Each
 * block therefore counts as a separate session, and none displaces another (SESSION-8). A reference
 * to the key alone means the most trusted of them.
 */
#include <string.h>

#include "journal/internal.h"

/* Several sessions can share a key. The first is indexed by that key, and later ones by the hash of
 * their session block. */
size_t sl_journal_first_session_by_key(const struct sl_journal *j,
                                       const uint8_t session[SL_SESSION_BYTES])
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&j->tables->session_index, sl_hash_index_make_key(session));
    size_t first = j->session_count;

    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at);) {
        const struct sl_journal_session s = sl_journal_session_at(j, at);
        if (at < first && memcmp(s.summary.session, session, SL_SESSION_BYTES) == 0)
            first = at;
    }
    return first;
}

static bool session_matches(const struct sl_journal *j, size_t at,
                            const uint8_t session[SL_SESSION_BYTES],
                            const uint8_t block_hash[SL_SHA256_BYTES])
{
    const struct sl_journal_session s = sl_journal_session_at(j, at);

    return memcmp(s.summary.session, session, SL_SESSION_BYTES) == 0 &&
           memcmp(s.block_hash, block_hash, sizeof s.block_hash) == 0;
}

size_t sl_journal_session_by_block(const struct sl_journal *j,
                                   const uint8_t session[SL_SESSION_BYTES],
                                   const uint8_t block_hash[SL_SHA256_BYTES])
{
    const size_t first = sl_journal_first_session_by_key(j, session);

    if (first == j->session_count || session_matches(j, first, session, block_hash))
        return first;
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&j->tables->session_index, sl_hash_index_make_key(block_hash));
    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at);)
        if (session_matches(j, at, session, block_hash))
            return at;
    return j->session_count;
}

size_t sl_journal_session_by_key(const struct sl_journal *j,
                                 const uint8_t session[SL_SESSION_BYTES])
{
    const size_t first = sl_journal_first_session_by_key(j, session);

    if (first == j->session_count || !j->tables->has_shared_keys)
        return first;
    const uint32_t preferred = sl_journal_session_at(j, first).preferred;
    return preferred > 0 ? preferred - 1 : first;
}

sl_rc sl_journal_index_session(struct sl_journal *j, size_t session, struct sl_err *err)
{
    struct sl_hash_index *index = &j->tables->session_index;
    struct sl_journal_session new = sl_journal_session_at(j, session);
    const size_t at = sl_journal_first_session_by_key(j, new.summary.session);

    if (at == j->session_count)
        return sl_hash_index_add(index, sl_hash_index_make_key(new.summary.session), session, err);
    struct sl_journal_session first = sl_journal_session_at(j, at);
    new.next_same_key = first.next_same_key;
    new.outranked = true;
    first.next_same_key = (uint32_t)session + 1;
    sl_journal_update_session(j, &new);
    sl_journal_update_session(j, &first);
    j->tables->has_shared_keys = true;
    return sl_hash_index_add(index, sl_hash_index_make_key(new.block_hash), session, err);
}

static uint64_t count_trusted_entries(const struct sl_journal_session *s)
{
    if (!s->trusted)
        return 0;
    return s->entry_count < s->trusted_below ? s->entry_count : s->trusted_below;
}

/* Returns whether the author has the role that the session's first entry states. That entry is
 * signed by the session's key, so somebody who copies the session cannot change it. A member may
 * have become an administrator since. */
static bool author_has_stated_role(const struct sl_journal_session *s)
{
    return s->role != 0 && (s->stated_role == s->role ||
                            (s->role == SL_ROLE_ADMIN && s->stated_role == SL_ROLE_MEMBER));
}

/* Returns whether `a` is preferred to `b`, which has the same session key. A revoked author ranks
 * lower, because only a misused key copies a session, and such a key is revoked sooner or later. */
static bool is_more_trusted_session(const struct sl_journal_session *a,
                                    const struct sl_journal_session *b)
{
    if (author_has_stated_role(a) != author_has_stated_role(b))
        return author_has_stated_role(a);
    if (count_trusted_entries(a) != count_trusted_entries(b))
        return count_trusted_entries(a) > count_trusted_entries(b);
    if (a->trusted != b->trusted)
        return a->trusted;
    if (a->revoked != b->revoked)
        return b->revoked;
    return memcmp(a->block_hash, b->block_hash, sizeof a->block_hash) < 0;
}

static void mark_best_of_same_key_sessions(struct sl_journal *j, size_t first)
{
    struct sl_journal_session best = sl_journal_session_at(j, first), s = best;

    while (s.next_same_key > 0) {
        s = sl_journal_session_at(j, s.next_same_key - 1);
        best = is_more_trusted_session(&s, &best) ? s : best;
    }
    for (size_t at = first + 1; at > 0; at = s.next_same_key) {
        s = sl_journal_session_at(j, at - 1);
        s.outranked = s.index != best.index;
        s.preferred = (uint32_t)best.index + 1;
        sl_journal_update_session(j, &s);
    }
}

void sl_journal_rank_same_key_sessions(struct sl_journal *j)
{
    for (size_t i = 0; j->tables->has_shared_keys && i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.next_same_key > 0 && sl_journal_first_session_by_key(j, s.summary.session) == i)
            mark_best_of_same_key_sessions(j, i);
    }
}
