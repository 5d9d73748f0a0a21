/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper lost`: marks a keeper as lost in this key folder, and records that the user has
 * asked for the news that was lost with it (ARREST-7).
 */
#include <safelight.h>
#include <stdio.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/received.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "production/lost_news.h"
#include "production/production_state.h"
#include "transfer/samples.h"

/* The user may have typed the wrong name. This is only a warning, because a seized keeper may still
 * answer. */
static void warn_if_still_reachable(struct sl *sl, const struct sl_vault *v, size_t keeper_index)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const char *alias = v->keepers[keeper_index].alias;
    struct sl_connector connector;

    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    if (sl_connector_open_keeper(&connector, keeper_index, &k, NULL) == SL_OK)
        sl_warn(sl, SL_TAG("keeper-still-answers", .keeper = alias),
                _("keeper '%s' is marked as lost, but it still answers: is it the right keeper?\n"
                  "  if not, undo this with: safelight keeper fill %s"),
                alias, sl_shell_quoted(alias).text);
    /* Free the keeper handle first, because it points into the connector. */
    sl_keeper_free(SL_TAKE(k));
    sl_connector_clear(&connector);
}

/* The mark of a connected disk would end at once, and nothing would end that of a server. */
static sl_rc mark_for_kit(struct sl *sl, struct sl_production *prod, size_t keeper_index,
                          struct sl_err *err)
{
    const struct sl_keeper_info *info = &prod->vault->keepers[keeper_index];
    SL_AUTO_FREE(keeper) *k = NULL;

    if (sl_keeper_is_server_url(info->url))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("'%s' is a server, and a write-only key can mark only a disk as lost\n"
                            "  ask the administrator for a new kit"),
                          info->alias);
    if (sl_vault_open_keeper(sl_context_os(sl), prod->vault, keeper_index, false, &k, NULL) ==
        SL_OK)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("disk-not-gone", .keeper = info->alias),
                          _("disk '%s' is connected, so it is not marked as lost: check the name"),
                          info->alias);
    return sl_lost_keepers_mark_until_seen(prod->home, prod->vault, keeper_index, err);
}

/* Marks a keeper as lost in this home, unless it is the last keeper. */
static sl_rc mark_lost(struct sl *sl, struct sl_production *prod, const char *alias,
                       struct sl_err *err)
{
    const bool is_kit = prod->vault->person == NULL;
    unsigned remaining = 0;
    size_t keeper_index = 0;

    SL_TRY(is_kit ? sl_production_find_keeper(prod->vault, alias, &keeper_index, err)
                  : sl_keepers_find_by_name(sl, prod, alias, &keeper_index, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        remaining += i != keeper_index && !sl_vault_keeper_is_lost(prod->vault, i);
    if (remaining == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("too-few-keepers"),
                          _("'%s' is the only remaining keeper\n"
                            "  add another first: safelight keeper add NAME=PLACE"),
                          prod->vault->keepers[keeper_index].alias);
    if (is_kit)
        return mark_for_kit(sl, prod, keeper_index, err);
    SL_TRY(sl_lost_news_note_loss(prod, keeper_index, err));
    SL_TRY(sl_lost_keepers_mark(prod->home, prod->vault, keeper_index, true, err));
    if ((sl_samples_counterfeit_disks(prod->vault) >> keeper_index & 1) == 0)
        warn_if_still_reachable(sl, prod->vault, keeper_index);
    return SL_OK;
}

sl_rc sl_keeper_undo_loss(struct sl *sl, const struct sl_key_location *at, const char *alias,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    size_t keeper_index = 0;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    SL_TRY(sl_production_find_keeper(prod.vault, alias, &keeper_index, err));
    if (sl_vault_keeper_is_cancelled(prod.vault, keeper_index))
        return sl_keeper_fail_cancelled(SL_E_REFUSED, err);
    return sl_lost_keepers_mark(prod.home, prod.vault, keeper_index, false, err);
}

sl_rc sl_keeper_mark_lost(struct sl *sl, const struct sl_keeper_loss *job,
                          struct sl_keeper_doubt *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(production_state) state = { 0 };

    /* Only a person can confirm that the team was asked. */
    SL_TRY(job->asked ? sl_production_open_requiring_role(sl, &job->at, 0, &prod, err)
                      : sl_production_open(sl, &job->at, &prod, err));
    if (job->name != NULL)
        SL_TRY(mark_lost(sl, &prod, job->name, err));
    if (prod.vault->person == NULL) {
        *ret = (struct sl_keeper_doubt){ .until_seen = true };
        return SL_OK;
    }
    prod.control_only = prod.expects_missing_entries = true;
    SL_TRY(sl_production_state_read(sl, &prod, SL_READ_QUICK, &state, err));
    const struct sl_lost_news news = sl_lost_news_find(&prod, state.known);
    const uint32_t unread = news.seizure | news.withdrawal;
    struct sl_keeper_doubt doubt = { .must_ask = news.must_ask };
    for (size_t i = 0; i < prod.vault->keeper_count; i++)
        if ((unread >> i & 1) != 0)
            (void)snprintf(doubt.unread[doubt.unread_count++], sizeof *doubt.unread, "%s",
                           prod.vault->keepers[i].alias);
    /* Abroad, the old keepers are expected to be silent. `status` and the commands that depend on
     * their news still say so. */
    if (!job->asked && (job->ask != NULL || !sl_received_is_any_copy_available(sl, &prod)))
        sl_lost_news_warn(sl, &prod, state.known);
    if (unread != 0 && (job->asked || (news.must_ask && job->ask != NULL && job->ask(job->ctx)))) {
        SL_TRY(sl_lost_news_confirm(&prod, unread, err));
        doubt = (struct sl_keeper_doubt){ .confirmed = true };
    }
    *ret = doubt;
    return SL_OK;
}
