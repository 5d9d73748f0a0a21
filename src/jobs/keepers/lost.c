/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper lost`: marks a keeper as lost in this key folder.
 */
#include "base/message.h"
#include "context/follow_keepers.h"
#include "home/lost_keepers.h"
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

/* Marks a keeper as lost in this home, unless it is the last keeper. */
sl_rc sl_keeper_lost_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    unsigned remaining = 0;
    size_t keeper_index = 0;

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(sl_keepers_find_by_name(sl, &prod, alias, &keeper_index, err));
    for (size_t i = 0; i < prod.vault->keeper_count; i++)
        remaining += i != keeper_index && !sl_vault_keeper_is_lost(prod.vault, i);
    if (remaining == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("too-few-keepers"),
                          _("'%s' is the only remaining keeper\n"
                            "  add another first: safelight keeper add NAME=PLACE"),
                          prod.vault->keepers[keeper_index].alias);
    SL_TRY(sl_lost_keepers_mark(prod.home, prod.vault, keeper_index, true, err));
    if ((sl_samples_counterfeit_disks(prod.vault) >> keeper_index & 1) == 0)
        warn_if_still_reachable(sl, prod.vault, keeper_index);
    return SL_OK;
}
