/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `check-in --dry-run`: finds this person's check-ins, statements and requests for signatures, and
 * whether they are at a server, where trustees can read them without getting a disk or a file.
 */
#include <safelight.h>

#include "keeper/keeper.h"
#include "keeper_changes/received.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "publish/sign_text.h"

static bool is_at_server(const struct sl_vault *v, const struct sl_journal_entry *e)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((e->held_by >> i & 1) != 0 && sl_keeper_is_server_url(v->keepers[i].url))
            return true;
    return false;
}

static void count_entry(const struct sl_vault *v, const struct sl_journal_entry *e,
                        struct sl_own_entries *own)
{
    if (own->count++ == 0 || e->claimed_time > own->newest) {
        own->newest = e->claimed_time;
        own->at_server = true;
    }
    /* A statement has only a date, so several entries can be the newest. */
    if (e->claimed_time == own->newest)
        own->at_server &= is_at_server(v, e);
}

static sl_rc count_own_entries(const struct sl_vault *v, const struct sl_journal *j,
                               struct sl_activity *activity, struct sl_err *err)
{
    SL_AUTO_CLEAR(journal_entries) entries = { 0 };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    SL_TRY(sl_journal_entries_load(j, SL_KIND(CHECK_IN) | SL_KIND(TESTIMONY) | SL_KIND(TEXT),
                                   &entries, err));
    for (size_t i = 0; i < entries.count; i++) {
        const struct sl_journal_entry *e = &entries.at[i];
        if (!sl_trusted_is_written_by(e, own_key))
            continue;
        if (e->kind == SL_ENTRY_CHECK_IN)
            count_entry(v, e, &activity->check_ins);
        else if (e->kind == SL_ENTRY_TESTIMONY && e->fields->is_statement)
            count_entry(v, e, &activity->statements);
        else if (e->kind == SL_ENTRY_TEXT && !e->fields->is_signers_file)
            count_entry(v, e, &activity->texts);
    }
    return SL_OK;
}

static sl_rc find_signers_file(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               const char **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(signers_state) current = { 0 }, newest = { 0 };
    size_t trustees = 0;

    (void)sl_vault_current_trustees(prod->vault, &trustees);
    if (trustees > 0)
        SL_TRY(sl_signers_load_for_current_quorum(sl, prod, j, &current, err));
    if (trustees > 0 && current.parsed.count == 0)
        SL_TRY(sl_signers_load_newest_available(sl, prod, j, &newest, err));
    *ret = current.parsed.count > 0 ? "current" : newest.parsed.count > 0 ? "outdated" : "none";
    return SL_OK;
}

sl_rc sl_read_activity(struct sl *sl, const struct sl_key_location *at, struct sl_activity *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_activity activity = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_IF_AWAY);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(count_own_entries(prod.vault, j, &activity, err));
    SL_TRY(find_signers_file(sl, &prod, j, &activity.signers, err));
    SL_TRY(sl_journal_io_status(j, err));
    *ret = activity;
    return SL_OK;
}
