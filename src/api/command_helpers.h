/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers that several commands share: which rolls a name refers to, and what is known about their
 * keepers.
 */
#pragma once

#include "context/production.h"
#include "mhl/manifest.h"
#include "restore/restore.h"
#include "select/restore_setup.h"

/* Warn about keepers that were unreachable, lied or lacked data. */
void sl_restored_tell(struct sl *sl, const struct sl_restored *r);
/* Name the lockers that replace those of the job's arguments. `j` may be NULL. */
void sl_restore_tell_replacements(struct sl *sl, const struct sl_restore *job,
                                  const struct sl_journal *j);

/* Get the head of the MHL chain that was stored with the roll `what` ("camera/A001"). SL_E_MISSING:
 * there is none. */
sl_rc sl_vault_mhl_head(struct sl *sl, const struct sl_home_at *at, const char *what,
                        struct sl_mhl_head *ret, struct sl_err *err);

/* Whether `word` ("camera/A001", "A001", "A001~1" or a number) refers to this roll. NULL refers to
 * every roll. */
bool sl_vault_means(const struct sl_journal *j, const struct sl_roll *roll, const char *word);

/* struct sl_one_card holds the rolls that come from one card, among those with the same name. The
 * caller clears it, even after a failure. */
struct sl_care_in;
struct sl_one_card {
    size_t *rolls; /* their indices */
    size_t count;
    size_t others; /* number of rolls with this name that come from other cards */
};
/* Find the rolls from the same card as `roll`. In case of doubt a roll counts as the same card, so
 * that nobody formats a card when only part of its contents is safe. Fails if it is cancelled or
 * memory runs out. */
sl_rc sl_vault_one_card(const struct sl_care_in *in, const struct sl_roll *roll,
                        struct sl_one_card *ret, struct sl_err *err);
bool sl_one_card_has(const struct sl_one_card *c, const struct sl_roll *roll);
void sl_one_card_clear(struct sl_one_card *c);

/* Return a bit mask of the keepers whose folder is inside a card on this machine.
 * `unreachable` receives the folder keepers that could not be opened. */
uint32_t sl_vault_in_cards(const struct sl_os *os, const struct sl_vault *v, uint32_t *unreachable);

/* sl_vault_recall() returns the earlier verification results for a roll (audit/audit.h), minus
 * anything that the keepers no longer list. */
struct sl_checked;
sl_rc sl_vault_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                      struct sl_checked *ret, struct sl_err *err);
