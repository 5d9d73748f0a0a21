/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper by its address alone, for tests: no labels, nothing shown, no proxy.
 */
#pragma once

#include "keeper/keeper.h"

static inline sl_rc fake_reach(const struct sl_os *os, const char *url, const struct sl_id *folder,
                               bool create, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config at = {
        .os = os, .url = url, .labels = "", .folder = folder, .create = create
    };

    return sl_keeper_open(&at, ret, err);
}
