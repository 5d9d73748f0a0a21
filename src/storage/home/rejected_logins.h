/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives a production's login guard its folder in the home (open_keeper.c).
 *
 * The file `logins/HEX` has the number of rejections in a row, and the Unix time of the last, as
 * two big-endian 64-bit numbers. HEX is 16 bytes of an HMAC-SHA-256 under the state key, of
 * `safelight/1 login`, the kind of request, and the keeper's id, address and credentials.
 */
#pragma once

#include "home/home.h"
#include "keeper/login_guard.h"

/* The home must outlive the guard. The caller owns *ret. */
sl_rc sl_home_new_login_guard(struct sl_home *h, const struct sl_vault *v,
                              struct sl_login_guard **ret, struct sl_err *err);
