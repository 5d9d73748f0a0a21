/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The only way to choose a locker or a person to encrypt to. Each choice is checked against the
 * state of the production, so that nothing new goes to a stolen key (LATER-10). The journal can
 * forbid a locker, but only the key folder's own records can redirect footage (LATER-7).
 */
#pragma once

#include "production/production_state.h"

/* ---- Choosing lockers (locker_target.c) ---- */

/* Returns the name of the only locker that this home writes to, not counting replacements, or NULL
 * if there are several. */
const char *sl_recipient_only_locker_name(const struct sl_vault *v);

/* Finds the locker that `name` stands for: its newest replacement that this home may write to, or
 * else itself. It refuses an exposed locker, as sl_recipient_check_not_exposed()
 * does. */
sl_rc sl_recipient_choose_locker(struct sl *sl, const struct sl_production_state *s,
                                 const char *name, int *ret, struct sl_err *err);
/* Does the same for data that arrived encrypted to locker number `locker`. */
sl_rc sl_recipient_newest_locker_for_testimony(struct sl *sl, const struct sl_production_state *s,
                                               int locker, int *ret, struct sl_err *err);
/* Does the same for a card, but accepts an exposed locker if there is no other, because the user
 * may insist on it (NOTICE-4). *warning then has a text for the user. */
sl_rc sl_recipient_locker_for_card(struct sl *sl, const struct sl_production_state *s,
                                   const char *name, int *ret, struct sl_err *warning,
                                   struct sl_err *err);

struct sl_kit_lockers {
    const char *names[SL_LOCKERS_MAX]; /* borrowed from the vault */
    size_t count;
    const struct sl_id *exposed; /* after a refusal: the locker that a revoked key reads, or NULL */
};
/* Works like sl_recipient_choose_locker() for the lockers of a new kit; without names, for all of
 * them. */
sl_rc sl_recipient_lockers_for_kit(struct sl *sl, const struct sl_production_state *s,
                                   const char *const *names, size_t count,
                                   struct sl_kit_lockers *ret, struct sl_err *err);

/* ---- Checks (recipient_checks.c) ---- */

/* Returns SL_E_REFUSED, with advice, if the locker is paused or was replaced ("locker-replaced"),
 * or a revoked key is known to read it ("locker-exposed"). It only warns of a paused reader, and of
 * a revoked key that may have unlocked it. */
sl_rc sl_recipient_check_not_exposed(struct sl *sl, const struct sl_production_state *s, int locker,
                                     struct sl_err *err);
/* Returns SL_E_REFUSED, with advice, while a replacement is undecided ("locker-paused"). */
sl_rc sl_recipient_check_locker_not_paused(const struct sl_production_state *s,
                                           const struct sl_id *locker, struct sl_err *err);
/* Writes a warning to *ret if a paused member is known to read the locker. With `even_unproved`,
 * any paused member counts. */
void sl_recipient_format_paused_reader(const struct sl_production_state *s, int locker,
                                       bool even_unproved, struct sl_err *ret);
/* Writes a warning to *ret if the locker is paused or was replaced, or a revoked key can read
 * it. */
sl_rc sl_recipient_format_exposure_warning(const struct sl_production_state *s, int locker,
                                           struct sl_err *ret, struct sl_err *err);
/* Returns SL_E_REFUSED, with advice, if a person's key is revoked ("contact-revoked") or paused
 * ("key-paused"). */
sl_rc sl_recipient_check_not_revoked(struct sl *sl, const struct sl_production_state *s,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err);
