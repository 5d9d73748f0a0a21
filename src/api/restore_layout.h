/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The second step of `restore --all`: gives proxy clips the folders that `--proxies` gives them.
 */
#pragma once

#include <safelight.h>

#include "select/proxy_copies.h"

/* Renames the journal's proxy rolls as their originals, and fills in *copies. Every roll keeps its
 * index. The daily step abroad also names the clips without a proxy, and counts the originals that
 * are awaited. */
sl_rc sl_restore_layout_place_proxies(struct sl *sl, const struct sl_production *prod,
                                      bool is_daily_step, struct sl_selection *selection,
                                      struct sl_proxy_copies *copies,
                                      struct sl_restored_all *result, struct sl_err *err);
