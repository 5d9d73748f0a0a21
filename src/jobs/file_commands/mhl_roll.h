/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the expected head of a restored roll's MHL chain.
 */
#pragma once

#include "mhl/manifest.h"
#include "production/production.h"

/* Get the head of the MHL chain that was stored with the roll `roll_path` ("camera/A001").
 * SL_E_MISSING: there is none. */
sl_rc sl_mhl_roll_get_chain_head(struct sl *sl, const struct sl_key_location *at,
                                 const char *roll_path, struct sl_mhl_chain_head *ret,
                                 struct sl_err *err);
