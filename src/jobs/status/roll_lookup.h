/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which rolls a name refers to, and what is already known about their copies.
 */
#pragma once

#include "context/production.h"

/* Whether `word` ("camera/A001", "A001", "A001~1" or a number) refers to this roll. NULL refers to
 * every roll. */
bool sl_vault_means(const struct sl_journal *j, const struct sl_roll *roll, const char *word);

/* Return a bit mask of the keepers whose folder is inside a card on this machine.
 * `unreachable` receives the folder keepers that could not be opened. */
uint32_t sl_vault_in_cards(const struct sl_os *os, const struct sl_vault *v, uint32_t *unreachable);

/* sl_vault_recall() returns the earlier verification results for a roll (audit/audit.h), minus
 * anything that the keepers no longer list. */
struct sl_care_in;
struct sl_checked;
sl_rc sl_vault_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                      struct sl_checked *ret, struct sl_err *err);
