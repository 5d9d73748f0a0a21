/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is already known about a roll's copies.
 */
#pragma once

#include "production/production.h"

/* Return a bit mask of the keepers whose folder is inside a card on this machine.
 * `unreachable` receives the folder keepers that could not be opened. */
uint32_t sl_roll_lookup_keepers_on_cards(const struct sl_os *os, const struct sl_vault *v,
                                         uint32_t *unreachable);

/* sl_roll_lookup_known_verdict() returns the earlier verification results for a roll
 * (audit/audit.h), minus anything that the keepers no longer list. */
struct sl_audit_args;
struct sl_checked;
sl_rc sl_roll_lookup_known_verdict(const struct sl_audit_args *args, const struct sl_roll *roll,
                                   struct sl_checked *ret, struct sl_err *err);
