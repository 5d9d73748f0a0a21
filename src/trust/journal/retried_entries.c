/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles entries stored under a later attempt's name. Only those who can decrypt an entry's body
 * can check it, so any reader of the journal could store a copy of the entry with another body. The
 * author's own copy has the earlier name, and is therefore processed first (SESSION-10).
 */
#include "journal/internal.h"

sl_rc sl_journal_note_later(struct sl_journal *j, const struct entry_request *e, size_t session,
                            const struct opened_slip *s, uint32_t attempt, bool *waits,
                            struct sl_err *err)
{
    struct loading_session loading = sl_session_loading(j, session);
    const struct later_slip later = { (uint32_t)(e->k - j->keepers), e->at.row };

    loading.later_attempt = j->told->later_attempts = true;
    sl_table_set(&j->told->loading, session, &loading);
    /* Every reader can check a bundle, and fetches another copy if this one is false. */
    *waits = attempt > j->told->attempts_taken && s->slip.body.len > 0 &&
             s->record.kind != SL_ENTRY_OPENED &&
             sl_journal_find(j, session, s->record.number) == j->entry_count;
    return *waits ? sl_table_add(&j->told->later, &later, err) : SL_OK;
}

sl_rc sl_journal_ask_later(struct sl_journal *j, const struct sl_reporter *voice,
                           struct sl_err *err)
{
    struct journal_tables *t = j->told;

    while (t->later.count > 0) {
        for (size_t i = 0; i < t->later.count; i++) {
            struct later_slip later;
            sl_table_get(&t->later, i, &later);
            SL_TRY(sl_journal_sound(j, err));
            struct listing *l = j->keepers[later.keeper].listing;
            const struct listed at = sl_listing_at(l, later.row);
            sl_listing_mark(l, &at, LISTED_UNKNOWN);
        }
        sl_table_clear(&t->later);
        t->attempts_taken++;
        SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
    }
    return SL_OK;
}
