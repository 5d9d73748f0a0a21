/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles entries stored under the name of a second or later upload attempt. Only those who can
 * decrypt an entry's body can check it, so any reader of the journal could store a copy of the
 * entry with another body. The author's own copy has the earlier attempt's name, and is therefore
 * processed first (SESSION-10).
 */
#include "journal/internal.h"

sl_rc sl_journal_defer_retried(struct sl_journal *j, const struct entry_request *request,
                               size_t session, const struct decrypted_entry *decrypted,
                               uint32_t attempt, bool *deferred, struct sl_err *err)
{
    struct session_load_state load_state = sl_journal_session_load_state(j, session);
    const struct retried_entry retried = { (uint32_t)(request->keeper - j->keepers),
                                           request->listed.row };

    load_state.has_retried_entry = j->tables->has_retried_entries = true;
    sl_table_set(&j->tables->load_states, session, &load_state);
    /* A session's opening entry is not deferred. Its body is a bundle, which every reader can
     * verify, and fetch again from elsewhere if it is forged. */
    *deferred = attempt > j->tables->max_attempt && decrypted->stored.body.len > 0 &&
                decrypted->record.kind != SL_ENTRY_OPENED &&
                sl_journal_find_entry(j, session, decrypted->record.number) == j->entry_count;
    return *deferred ? sl_table_add(&j->tables->retried, &retried, err) : SL_OK;
}

sl_rc sl_journal_fetch_retried_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err)
{
    struct journal_tables *t = j->tables;

    while (t->retried.count > 0) {
        for (size_t i = 0; i < t->retried.count; i++) {
            struct retried_entry retried;
            sl_table_get(&t->retried, i, &retried);
            SL_TRY(sl_journal_io_status(j, err));
            struct entry_listing *l = j->keepers[retried.keeper].listing;
            const struct listing_row listed = sl_listing_row_at(l, retried.row);
            sl_listing_set_state(l, &listed, LISTED_UNKNOWN);
        }
        sl_table_clear(&t->retried);
        t->max_attempt++;
        SL_TRY(sl_journal_fetch_unknown_entries(j, 0, j->keeper_count, SIZE_MAX, reporter, err));
    }
    return SL_OK;
}
