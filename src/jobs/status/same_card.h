/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether rolls with the same name come from the same card.
 */
#pragma once

#include "production/production.h"

/* struct sl_same_card holds the rolls that come from one card, among those with the same name. The
 * caller clears it, even after a failure. */
struct sl_audit_args;
struct sl_same_card {
    size_t *rolls; /* their indices */
    size_t count;
    size_t other_card_rolls; /* number of rolls with this name that come from other cards */
};
/* Find the rolls from the same card as `roll`. In case of doubt a roll counts as the same card, so
 * that nobody formats a card when only part of its contents is safe. Fails if it is cancelled or
 * memory runs out. */
sl_rc sl_same_card_find_rolls(const struct sl_audit_args *args, const struct sl_roll *roll,
                              struct sl_same_card *ret, struct sl_err *err);
bool sl_same_card_has_roll(const struct sl_same_card *card, const struct sl_roll *roll);
void sl_same_card_clear(struct sl_same_card *card);
