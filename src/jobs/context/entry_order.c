/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the heads of an entry, to learn what its author had seen.
 */
#include "context/entry_order.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

sl_rc sl_moment_read(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_moment *ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *space = NULL; /* the entry holds its session's keys */
    struct sl_entry_record record;
    struct sl_session session;
    struct sl_slip slip;
    struct sl_err why = { 0 };

    *ret = (struct sl_moment){ .claimed = e->claimed };
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &space, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(space), SL_SLIP_BYTES);
    const sl_rc rc = sl_journal_whole(j, e, &plain, &slip, &record, &session, &why);
    sl_wipe(&session, sizeof session);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    return rc == SL_OK && slip.heads.len > 0
               ? sl_heads_read(slip.heads, ret->heads, &ret->head_count, err)
               : SL_OK;
}

bool sl_moment_saw(const struct sl_journal *j, const struct sl_moment *m, size_t session,
                   uint64_t number)
{
    const struct sl_journal_session s = sl_session_at(j, session);

    for (size_t i = 0; i < m->head_count; i++)
        if (memcmp(m->heads[i].session, s.explained.session, SL_SESSION_BYTES) == 0)
            return m->heads[i].number >= number;
    return false;
}

bool sl_moment_knew(const struct sl_journal *j, const struct sl_moment *m,
                    const struct sl_journal_entry *e)
{
    const bool lists_all = m->head_count > 0 && m->head_count < SL_HEADS_MAX;

    return sl_moment_saw(j, m, e->session, e->number) || (!lists_all && e->claimed <= m->claimed);
}
