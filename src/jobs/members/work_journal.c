/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Without this fallback, a successor who reaches only one server would lose the film by pressing
 * Enter at the question about that server.
 */
#include "members/work_journal.h"

#include "base/message.h"
#include "journal/remembered.h"
#include "keeper_changes/cancelled_keepers.h"
#include "open_production/sync_journal.h"

sl_rc sl_work_journal_load(struct sl *sl, struct sl_production *prod, bool thorough,
                           struct sl_journal **ret, struct sl_err *unreachable, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    prod->asks_questions = true;
    const sl_rc rc = sl_production_sync_journal(sl, prod, thorough, ret, &cause);
    if (rc == SL_OK)
        return SL_OK;
    if (rc != SL_E_RETRY || !sl_cancelled_keepers_include_server(prod->vault))
        return sl_fail_from(err, rc, &cause);
    *unreachable = cause;
    return sl_remembered_load_journal(prod->home, prod->vault, ret, err);
}

void sl_work_journal_keep_only_keepers(struct sl_key_work *work)
{
    size_t kept = 0;

    for (size_t i = 0; i < work->count; i++)
        if (work->items[i].kind == SL_WORK_KEEPER)
            work->items[kept++] = work->items[i];
    work->count = kept;
}
