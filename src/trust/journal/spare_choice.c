/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the sessions that a key folder remembers. Space is limited, so they are ranked: a flood
 * from a stolen administrator's key cannot displace the votes and the revocation that end that key.
 */
#include <stdlib.h>

#include "base/message.h"
#include "journal/internal.h"

#define TRUSTED_BYTES            (8u << 20)
#define LOWEST_RANK_BYTES        (512u << 10) /* The separate space for sessions of RANK_LAST. */
/* A session with a vote and more entries than this is treated as a flood. */
#define VOTE_SESSION_ENTRIES_MAX 40u

void sl_spare_raise_session_priority(uint8_t *ranks, size_t session, enum spare_rank rank)
{
    if (ranks[session] < rank)
        ranks[session] = (uint8_t)rank;
}

struct rank_context {
    const struct sl_journal *j;
    uint8_t *ranks;
    enum spare_rank rank;
};

static void raise_vote_session_priority(void *ctx, size_t session)
{
    const struct rank_context *r = ctx;
    const bool flood = sl_journal_session_at(r->j, session).entry_count > VOTE_SESSION_ENTRIES_MAX;

    sl_spare_raise_session_priority(r->ranks, session, flood ? RANK_LAST : r->rank);
}

uint8_t *sl_spare_rank_authority(const struct sl_journal *j, enum spare_rank rank)
{
    struct rank_context r = { j, calloc(j->session_count + 1, 1), rank };
    char alias[SL_ALIAS_MAX + 1];

    if (r.ranks == NULL)
        return NULL;
    sl_authority_each_vote_session(j, raise_vote_session_priority, &r);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        const bool revokes = e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_TRUSTED ||
                             (e->kind == SL_ENTRY_DECISION && e->trust == SL_TRUST_YES);
        /* An untrusted revocation of an administrator is kept too: it remains valid even if its own
         * author is revoked later (ORDER-5). Without the decisions, the work of that key would be
         * undecided again. */
        if (e->fields->author.role == SL_ROLE_ADMIN &&
            (e->is_setup ||
             (revokes && sl_authority_was_ever_admin(j, e->fields->subject_key, alias))))
            sl_spare_raise_session_priority(r.ranks, e->session,
                                            e->trust == SL_TRUST_YES ? rank : RANK_LAST);
    }
    return r.ranks;
}

static enum spare_rank priority_for_remembering_entry(const struct sl_journal *j,
                                                      const struct sl_journal_entry *e)
{
    const bool by_administrator = e->fields->author.role == SL_ROLE_ADMIN;

    if (e->kind == SL_ENTRY_GRANT ||
        !sl_spare_is_allowed_kind(j->vault, e->kind, e->fields->subject_key))
        return RANK_NONE;
    /* An administrator's cancelled entries are still needed to list lockers (LATER-5) and to choose
     * between keepers (DEED-24). */
    if (e->trust != SL_TRUST_YES)
        return by_administrator ? RANK_LAST : RANK_NONE;
    /* A remaining entry that no administrator wrote is a motion or a vote. Those that already count
     * get a higher rank from sl_spare_rank_authority(). */
    if (!by_administrator)
        return RANK_LAST;
    return sl_spare_is_seizure(e) ? RANK_NEEDED : RANK_USEFUL;
}

/* The journal cache stores no signatures, so a cached entry must be fetched from a keeper again
 * before it can be saved as a signed copy. */
static sl_rc fetch_spare_copy(struct sl_journal *j, const struct sl_journal_entry *e,
                              const struct sl_reporter *reporter, struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };

    if (reporter != NULL)
        SL_TRY(sl_reporter_check_cancelled(reporter, err));
    sl_rc rc = sl_journal_fetch_full_entry(j, e, &j->buffers.plain, &decrypted.stored,
                                           &decrypted.record, &decrypted.session, err);
    if (rc == SL_OK)
        rc = sl_spare_add_copy_if_eligible(j->vault, &j->tables->spare.set, &decrypted.stored,
                                           &decrypted.record, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

/* Marks the session's entries to be saved in the key folder, until *space is used up. The first
 * failure to fetch one is stored in *cause, and no keeper is asked after that. */
static void collect_entries_to_save(struct sl_journal *j, size_t session,
                                    const struct sl_reporter *reporter, size_t *space,
                                    struct sl_err *cause)
{
    struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
    struct sl_journal_entry e;

    while (*space > 0 && sl_journal_walk_next(&w, &e)) {
        const union entry_row row = sl_journal_entry_row(j, &e);
        if (e.unread || e.has_body != (e.kind == SL_ENTRY_GRANT) ||
            !sl_spare_is_allowed_kind(j->vault, e.kind, row.other.subject_key))
            continue;
        if (sl_spare_find_copy(j, &e) == NULL && cause->rc == SL_OK)
            cause->rc = fetch_spare_copy(j, &e, reporter, cause);
        struct sl_entry_set_item *copy = sl_spare_find_copy(j, &e);
        if (copy == NULL)
            continue;
        copy->marks |= SPARE_SELECTED;
        *space -= copy->bytes < *space ? copy->bytes : *space;
    }
}

/* Undecided seizures have a space of their own, because they pause something (ARREST-4). Those that
 * are already remembered come first, so a later flood cannot displace them. */
static void collect_undecided_seizures(struct sl_journal *j, uint8_t *ranks,
                                       const struct sl_reporter *reporter, struct sl_err *cause)
{
    size_t space = LOWEST_RANK_BYTES;

    for (unsigned pass = 0; pass < 2; pass++)
        for (size_t i = 0; i < j->control.count && space > 0; i++) {
            const struct sl_journal_entry *e = &j->control.at[i];
            if (e->decision != SL_UNDECIDED || !sl_spare_is_seizure(e) ||
                ranks[e->session] != RANK_LAST || (pass == 0 && !sl_spare_is_saved(j, e)))
                continue;
            collect_entries_to_save(j, e->session, reporter, &space, cause);
            ranks[e->session] = RANK_NONE;
        }
}

sl_rc sl_spare_select_copies_to_save(struct sl_journal *j, const struct sl_reporter *reporter,
                                     bool *full, struct sl_err *err)
{
    uint8_t *ranks = sl_spare_rank_authority(j, RANK_FIRST);
    size_t trusted_space = TRUSTED_BYTES, lowest_rank_space = LOWEST_RANK_BYTES;
    struct sl_err cause = { 0 };

    SL_TRY(sl_check_alloc(ranks, err));
    for (size_t i = 0; i < j->control.count; i++)
        sl_spare_raise_session_priority(ranks, j->control.at[i].session,
                                        priority_for_remembering_entry(j, &j->control.at[i]));
    collect_undecided_seizures(j, ranks, reporter, &cause);
    for (unsigned rank = RANK_FIRST; rank > RANK_NONE; rank--)
        for (size_t i = 0; i < j->session_count; i++)
            if (ranks[i] == rank)
                collect_entries_to_save(j, i, reporter,
                                        rank == RANK_LAST ? &lowest_rank_space : &trusted_space,
                                        &cause);
    free(ranks);
    *full = trusted_space == 0;
    return cause.rc == SL_OK ? sl_journal_io_status(j, err) : sl_fail_from(err, cause.rc, &cause);
}
