/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper choose`: selects which disk remains the keeper after a keeper's disk has been
 * copied.
 */
#include "base/message.h"
#include "context/production.h"
#include "keeper/keeper.h"

sl_rc sl_keeper_choose_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           const char *folder, unsigned *others, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_keeper_at way;
    size_t place = 0;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_vault_find_keeper(open.vault, alias, &place, err));
    if (sl_keeper_is_dialled(open.vault->keepers[place].url))
        return sl_fail(
            err, SL_E_USAGE,
            _("keeper '%s' is a server, not a folder on a disk, so no folder can be chosen for it"),
            sl_show(alias).text);
    sl_vault_way_to(sl_os_of(sl), open.vault, place, &way);
    return sl_keeper_choose(&way, folder, others, err);
}
