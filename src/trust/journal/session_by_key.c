/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds sessions by their public key. An entry is signed by its session key and does not name its
 * author, so any reader of the journal can certify that key in a session block of their own. Each
 * block therefore counts as a separate session, and none displaces another (SESSION-8). A reference
 * to the key alone means the most trusted of them.
 */
#include <string.h>

#include "journal/internal.h"

/* The first session with a key is indexed by that key, later ones by the hash of their block. */
size_t sl_journal_first_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES])
{
    struct sl_places_look look =
        sl_places_look(&j->told->session_places, sl_places_key_of(session));
    size_t first = j->session_count;

    for (size_t at = 0; sl_places_next(&look, &at);) {
        const struct sl_journal_session s = sl_session_at(j, at);
        if (at < first && memcmp(s.explained.session, session, SL_SESSION_BYTES) == 0)
            first = at;
    }
    return first;
}

static bool is_claim(const struct sl_journal *j, size_t at, const uint8_t session[SL_SESSION_BYTES],
                     const uint8_t block[SL_SHA256_BYTES])
{
    const struct sl_journal_session s = sl_session_at(j, at);

    return memcmp(s.explained.session, session, SL_SESSION_BYTES) == 0 &&
           memcmp(s.block, block, sizeof s.block) == 0;
}

size_t sl_journal_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES],
                        const uint8_t block[SL_SHA256_BYTES])
{
    const size_t first = sl_journal_first_claim(j, session);

    if (first == j->session_count || is_claim(j, first, session, block))
        return first;
    struct sl_places_look look = sl_places_look(&j->told->session_places, sl_places_key_of(block));
    for (size_t at = 0; sl_places_next(&look, &at);)
        if (is_claim(j, at, session, block))
            return at;
    return j->session_count;
}

size_t sl_journal_session(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES])
{
    const size_t first = sl_journal_first_claim(j, session);

    if (first == j->session_count || !j->told->contested)
        return first;
    const uint32_t preferred = sl_session_at(j, first).preferred;
    return preferred > 0 ? preferred - 1 : first;
}

sl_rc sl_journal_index_claim(struct sl_journal *j, size_t session, struct sl_err *err)
{
    struct sl_places *index = &j->told->session_places;
    struct sl_journal_session new = sl_session_at(j, session);
    const size_t at = sl_journal_first_claim(j, new.explained.session);

    if (at == j->session_count)
        return sl_places_add(index, sl_places_key_of(new.explained.session), session, err);
    struct sl_journal_session first = sl_session_at(j, at);
    new.next_claim = first.next_claim;
    new.outranked = true;
    first.next_claim = (uint32_t)session + 1;
    sl_session_keep(j, &new);
    sl_session_keep(j, &first);
    j->told->contested = true;
    return sl_places_add(index, sl_places_key_of(new.block), session, err);
}

static uint64_t trusted_entries(const struct sl_journal_session *s)
{
    if (!s->believed)
        return 0;
    return s->entries < s->believed_below ? s->entries : s->believed_below;
}

/* The first entry is signed by the session's key, so a copy cannot change the role in it. A member
 * may have been appointed since. */
static bool fits_role(const struct sl_journal_session *s)
{
    return s->role != 0 && (s->opened_as == s->role ||
                            (s->role == SL_ROLE_MAKER && s->opened_as == SL_ROLE_MEMBER));
}

/* Whoever copies a session has a key in the wrong hands, which is revoked sooner or later. */
static bool outranks(const struct sl_journal_session *a, const struct sl_journal_session *b)
{
    if (fits_role(a) != fits_role(b))
        return fits_role(a);
    if (trusted_entries(a) != trusted_entries(b))
        return trusted_entries(a) > trusted_entries(b);
    if (a->believed != b->believed)
        return a->believed;
    if (a->revoked != b->revoked)
        return b->revoked;
    return memcmp(a->block, b->block, sizeof a->block) < 0;
}

static void rank(struct sl_journal *j, size_t first)
{
    struct sl_journal_session best = sl_session_at(j, first), s = best;

    while (s.next_claim > 0) {
        s = sl_session_at(j, s.next_claim - 1);
        best = outranks(&s, &best) ? s : best;
    }
    for (size_t at = first + 1; at > 0; at = s.next_claim) {
        s = sl_session_at(j, at - 1);
        s.outranked = s.index != best.index;
        s.preferred = (uint32_t)best.index + 1;
        sl_session_keep(j, &s);
    }
}

void sl_journal_rank_claims(struct sl_journal *j)
{
    for (size_t i = 0; j->told->contested && i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        if (s.next_claim > 0 && sl_journal_first_claim(j, s.explained.session) == i)
            rank(j, i);
    }
}
