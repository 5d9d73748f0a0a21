/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a production's keepers. Address, labels, credentials and network settings are combined in
 * this one place, so that no operation can omit the network proxy.
 */
#include "home/home.h"
#include "home/lost_keepers.h"
#include "keeper/keeper.h"

void sl_vault_way_to(const struct sl_os *os, const struct sl_vault *v, size_t place,
                     struct sl_keeper_at *ret)
{
    const struct sl_keeper_info *info = &v->keepers[place];

    *ret = (struct sl_keeper_at){ .os = os,
                                  .net = &v->net,
                                  .url = info->url,
                                  .labels = info->labels,
                                  .access = v->access[place],
                                  .folder = &info->id,
                                  .all = v->keepers,
                                  .count = v->keeper_count };
}

sl_rc sl_vault_reach(const struct sl_os *os, const struct sl_vault *v, size_t place, bool create,
                     struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_at at;

    sl_vault_way_to(os, v, place, &at);
    at.create = create;
    const sl_rc rc = sl_keeper_open(&at, ret, err);
    sl_lost_explain(v, place, rc, err);
    return rc;
}
