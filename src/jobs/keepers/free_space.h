/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses a new keeper that is too small for what `keeper add` would copy to it.
 */
#pragma once

#include "production/production.h"

/* Both return SL_E_SYSTEM if `bytes` do not fit, and SL_OK if the free space is unknown. */

/* Measures a disk, and creates nothing. */
sl_rc sl_free_space_require_at_place(struct sl *sl, const struct sl_keeper_info *info,
                                     uint64_t bytes, struct sl_err *err);
/* A server reports its free space only once the keeper's folder exists. */
sl_rc sl_free_space_require_at_keeper(struct sl *sl, const char *alias, struct sl_keeper *k,
                                      uint64_t bytes, struct sl_err *err);
