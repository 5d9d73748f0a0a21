/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a production's keepers. Address, labels, credentials and network settings are combined in
 * this one place, so that no operation can omit the network proxy.
 */
#include "home/home.h"
#include "home/internal.h"
#include "home/lost_keepers.h"
#include "home/rejected_logins.h"
#include "home/trust.h"
#include "keeper/keeper.h"

void sl_vault_keeper_config(const struct sl_os *os, const struct sl_vault *v, size_t keeper_index,
                            struct sl_keeper_config *ret)
{
    const struct sl_keeper_info *info = &v->keepers[keeper_index];

    *ret = (struct sl_keeper_config){ .os = os,
                                      .net = &v->net,
                                      .url = info->url,
                                      .labels = info->labels,
                                      .credentials = v->credentials[keeper_index],
                                      .folder = &info->id,
                                      .cancelled = sl_vault_keeper_is_cancelled(v, keeper_index),
                                      .keepers = v->keepers,
                                      .keeper_count = v->keeper_count };
    /* Another key folder's copy of a trust may be plugged in too, so no disk is searched. */
    if (sl_trust_is_keeper(info)) {
        ret->url = v->trust_folder[0] != '\0' ? v->trust_folder : info->url;
        ret->keeper_count = 0;
    }
}

sl_rc sl_vault_open_keeper(const struct sl_os *os, const struct sl_vault *v, size_t keeper_index,
                           bool create, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config config;

    sl_vault_keeper_config(os, v, keeper_index, &config);
    config.create = create;
    const sl_rc rc = sl_keeper_open(&config, ret, err);
    sl_lost_keepers_reword_error(v, keeper_index, rc, err);
    return rc;
}

sl_rc sl_home_new_login_guard(struct sl_home *h, const struct sl_vault *v,
                              struct sl_login_guard **ret, struct sl_err *err)
{
    char folder[SL_HOME_SUBPATH_MAX];

    sl_home_production_path(v, "logins", folder);
    return sl_login_guard_new(h->os, sl_filestore_dir_fd(h->store), folder, v->state_key.bytes, ret,
                              err);
}
