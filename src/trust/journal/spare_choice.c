/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the sessions that a key folder remembers. Space is limited, so they are ranked: a flood
 * from a stolen administrator's key cannot displace the votes and the revocation that end that key.
 */
#include <stdlib.h>

#include "base/message.h"
#include "journal/internal.h"

#define TRUSTED_BYTES  (8u << 20)
#define LAST_BYTES     (512u << 10) /* for RANK_LAST */
#define BALLOT_ENTRIES 40u          /* a longer session with a vote is a flood */

void sl_spare_raise(uint8_t *ranks, size_t session, enum spare_rank rank)
{
    if (ranks[session] < rank)
        ranks[session] = (uint8_t)rank;
}

struct ranking {
    const struct sl_journal *j;
    uint8_t *ranks;
    enum spare_rank rank;
};

static void rank_ballot(void *who, size_t session)
{
    const struct ranking *r = who;
    const bool flood = sl_session_at(r->j, session).entries > BALLOT_ENTRIES;

    sl_spare_raise(r->ranks, session, flood ? RANK_LAST : r->rank);
}

uint8_t *sl_spare_rank_authority(const struct sl_journal *j, enum spare_rank rank)
{
    struct ranking r = { j, calloc(j->session_count + 1, 1), rank };
    char alias[SL_ALIAS_MAX + 1];

    if (r.ranks == NULL)
        return NULL;
    sl_journal_each_ballot(j, rank_ballot, &r);
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        const bool revokes = e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_BELIEVED;
        /* ORDER-5: an administrator's end lasts, even if its author's key ends too. */
        if (e->says->by.role == SL_ROLE_MAKER &&
            (e->founds || (revokes && sl_journal_is_maker(j, e->says->to, alias))))
            sl_spare_raise(r.ranks, e->session, e->trust == SL_TRUST_YES ? rank : RANK_LAST);
    }
    return r.ranks;
}

static enum spare_rank rank_of(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const bool by_administrator = e->says->by.role == SL_ROLE_MAKER;

    if (e->kind == SL_ENTRY_GRANT || !sl_spare_is_kind(j->vault, e->kind, e->says->to))
        return RANK_NONE;
    if (e->trust != SL_TRUST_YES) /* LATER-5 and DEED-24 use cancelled entries */
        return by_administrator ? RANK_LAST : RANK_NONE;
    if (!by_administrator) /* a motion or vote that does not count yet */
        return RANK_LAST;
    return e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_LOCKER_NAME ? RANK_NEEDED
                                                                          : RANK_USEFUL;
}

/* The cache has no signatures, so an entry that came from there is fetched once more. */
static sl_rc fetch_copy(struct sl_journal *j, const struct sl_journal_entry *e,
                        const struct sl_reporter *voice, struct sl_err *err)
{
    AUTO_OPENED s = { 0 };

    if (voice != NULL)
        SL_TRY(sl_reporter_go_on(voice, err));
    sl_rc rc = sl_journal_whole(j, e, &j->room.plain, &s.slip, &s.record, &s.session, err);
    if (rc == SL_OK)
        rc = sl_spare_add(j->vault, &j->told->spare.set, &s.slip, &s.record, err);
    sl_journal_forget_plain(&j->room);
    return rc;
}

/* After a failure, which is in *why, no keeper is asked again. */
static void want_session(struct sl_journal *j, size_t session, const struct sl_reporter *voice,
                         size_t *space, struct sl_err *why)
{
    struct sl_session_walk w = sl_session_walk(j, session);
    struct sl_journal_entry e;

    while (*space > 0 && sl_session_next(&w, &e)) {
        const union entry_row row = sl_entry_row(j, &e);
        if (e.unread || e.has_body != (e.kind == SL_ENTRY_GRANT) ||
            !sl_spare_is_kind(j->vault, e.kind, row.other.to))
            continue;
        if (sl_spare_of(j, &e) == NULL && why->rc == SL_OK)
            why->rc = fetch_copy(j, &e, voice, why);
        struct sl_set_entry *copy = sl_spare_of(j, &e);
        if (copy == NULL)
            continue;
        copy->marks |= SPARE_WANTED;
        *space -= copy->bytes < *space ? copy->bytes : *space;
    }
}

sl_rc sl_spare_choose(struct sl_journal *j, const struct sl_reporter *voice, bool *full,
                      struct sl_err *err)
{
    uint8_t *ranks = sl_spare_rank_authority(j, RANK_FIRST);
    size_t trusted = TRUSTED_BYTES, last = LAST_BYTES;
    struct sl_err why = { 0 };

    SL_TRY(sl_have(ranks, err));
    for (size_t i = 0; i < j->words.count; i++)
        sl_spare_raise(ranks, j->words.at[i].session, rank_of(j, &j->words.at[i]));
    for (unsigned rank = RANK_FIRST; rank > RANK_NONE; rank--)
        for (size_t i = 0; i < j->session_count; i++)
            if (ranks[i] == rank)
                want_session(j, i, voice, rank == RANK_LAST ? &last : &trusted, &why);
    free(ranks);
    *full = trusted == 0;
    return why.rc == SL_OK ? sl_journal_sound(j, err) : sl_fail(err, why.rc, "%s", why.text);
}
