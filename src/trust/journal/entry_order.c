/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads an entry's heads, which list the latest entries that its author had seen.
 */
#include "journal/entry_order.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

sl_rc sl_entry_order_read(struct sl_journal *j, const struct sl_journal_entry *e,
                          struct sl_entry_order *ret, struct sl_err *err)
{
    /* Use guarded memory, because the decrypted entry contains its session's keys. */
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_entry_record record;
    struct sl_session session;
    struct sl_stored_entry stored_entry;
    struct sl_err cause = { 0 };

    *ret = (struct sl_entry_order){ .claimed_time = e->claimed_time };
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    const sl_rc rc =
        sl_journal_fetch_full_entry(j, e, &plain, &stored_entry, &record, &session, &cause);
    sl_wipe(&session, sizeof session);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    return rc == SL_OK && stored_entry.heads.len > 0
               ? sl_session_heads_read(stored_entry.heads, ret->heads, &ret->head_count, err)
               : SL_OK;
}

bool sl_entry_order_has_seen(const struct sl_journal *j, const struct sl_entry_order *order,
                             size_t session, uint64_t number)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);

    for (size_t i = 0; i < order->head_count; i++)
        if (memcmp(order->heads[i].session, s.summary.session, SL_SESSION_BYTES) == 0)
            return order->heads[i].number >= number;
    return false;
}

bool sl_entry_order_was_written_after(const struct sl_journal *j,
                                      const struct sl_entry_order *order,
                                      const struct sl_journal_entry *earlier)
{
    const bool lists_all = order->head_count > 0 && order->head_count < SL_HEADS_MAX;

    return sl_entry_order_has_seen(j, order, earlier->session, earlier->number) ||
           (!lists_all && earlier->claimed_time <= order->claimed_time);
}
