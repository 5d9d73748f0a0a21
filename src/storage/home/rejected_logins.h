/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives a production's login guard its folder in the home (open_keeper.c).
 */
#pragma once

#include "home/home.h"
#include "keeper/login_guard.h"

/* The home must outlive the guard. The caller owns *ret. */
sl_rc sl_home_new_login_guard(struct sl_home *h, const struct sl_vault *v,
                              struct sl_login_guard **ret, struct sl_err *err);
