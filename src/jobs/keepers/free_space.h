/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses a new keeper that is too small for what `keeper add` would copy to it.
 */
#pragma once

#include "context/production.h"

/* Both return SL_E_SYSTEM if `bytes` do not fit, and SL_OK if the free space is unknown. */

/* Creates nothing. A server is asked only in a dry run: otherwise it is asked once it is open. */
sl_rc sl_free_space_require_at_place(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                     uint64_t bytes, bool dry_run, struct sl_err *err);
sl_rc sl_free_space_require_at_keeper(struct sl *sl, const char *alias, struct sl_keeper *k,
                                      uint64_t bytes, struct sl_err *err);
