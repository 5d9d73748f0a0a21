/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether each keeper is here, away or gone, for every command and screen (AWAY-2).
 */
#pragma once

#include <safelight/copies.h>

#include "home/home.h"

/* `answering` has the keepers that the caller has just reached. The other disks are looked for, and
 * the other servers are away. */
struct sl_whereabouts sl_whereabouts_find(const struct sl_os *os, struct sl_home *h,
                                          const struct sl_vault *v, uint32_t answering);
/* Returns whether the keeper is a disk that is not connected now, and then sets *cause. */
bool sl_whereabouts_is_unplugged(const struct sl_os *os, const struct sl_vault *v, size_t keeper,
                                 struct sl_err *cause);
