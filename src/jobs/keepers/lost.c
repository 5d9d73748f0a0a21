/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper lost`: marks a keeper as lost in this key folder.
 */
#include "base/message.h"
#include "context/follow_keepers.h"
#include "home/lost_keepers.h"

/* Somebody may have typed the name of another; or it is in strange hands, and is meant. */
static void tell_if_there(struct sl *sl, const struct sl_vault *v, size_t place)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const char *alias = v->keepers[place].alias;
    struct sl_way way;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    if (sl_way_reach(&way, place, &k, NULL) == SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' is marked as lost, but it still answers: is it the right keeper?\n"
                  "  if not, undo this with: safelight keeper fill %s"),
                alias, sl_typed(alias).text);
    sl_keeper_free(SL_TAKE(k)); /* it borrows from the way */
    sl_way_clear(&way);
}

sl_rc sl_keeper_lost_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    unsigned left = 0;
    size_t place = 0;

    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    SL_TRY(sl_keepers_find(sl, &open, alias, &place, err));
    for (size_t i = 0; i < open.vault->keeper_count; i++)
        left += i != place && !sl_vault_lost(open.vault, i);
    if (left == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' is the only remaining keeper\n"
                         "  add another first: safelight keeper add NAME=PLACE"),
                       open.vault->keepers[place].alias);
    SL_TRY(sl_lost_mark(open.home, open.vault, place, true, err));
    tell_if_there(sl, open.vault, place);
    return SL_OK;
}
