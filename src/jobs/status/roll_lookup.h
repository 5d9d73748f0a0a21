/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which rolls a name refers to, and what is already known about their copies.
 */
#pragma once

#include "context/production.h"

/* Whether `query` ("camera/A001", "A001", "A001~1" or a number) refers to this roll. NULL refers to
 * every roll. */
bool sl_roll_lookup_matches(const struct sl_journal *j, const struct sl_roll *roll,
                            const char *query);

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
