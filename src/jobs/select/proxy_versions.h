/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the proxy rolls that have one name. A001-proxies~2 may hold smaller versions of the
 * files of A001-proxies, or the proxies of another card whose originals have not arrived.
 */
#pragma once

#include "select/selection.h"

/* Fills selection->proxy_versions, and gives another card's proxy roll its own suffix. Call it
 * after sl_proxies_rename_rolls_as_originals(). */
sl_rc sl_proxy_versions_compare(struct sl *sl, const struct sl_production *prod,
                                struct sl_selection *selection, struct sl_err *err);

/* Returns whether a later proxy roll for the same folder has a version of this file. */
bool sl_proxy_versions_is_replaced(const struct sl_selection *selection, const struct sl_roll *roll,
                                   const char *path);
