/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which `sorted` entries about a text are current, and what they allow together (TELL-7 to TELL-9).
 * A sorting replaces only those that its writer saw, so no number that somebody chose beforehand
 * can outrank a later withdrawal of consent.
 */
#pragma once

#include "record/inside.h"

#define SL_SORTED_EVERY_TEXT "all" /* as the word `text`: every text that has this id */

struct sl_sorting {
    const struct sl_told *told;
    uint64_t turn;
    bool in_turn;   /* its turn follows from the sortings before it; else it replaces nothing */
    bool withdraws; /* it refuses consent, or takes some back */
    bool replaced;
};

struct sl_sortings { /* by rising turn */
    struct sl_sorting *at;
    size_t count, room;
};

/* The current sortings about the id of `text`, in its locker. The caller clears *ret, after a
 * failure too. */
sl_rc sl_sortings_current(const struct sl_told_all *all, const struct sl_told *text,
                          struct sl_sortings *ret, struct sl_err *err);
void sl_sortings_clear(struct sl_sortings *s);

/* The turn of a sorting that replaces one of this turn. */
uint64_t sl_turn_after(uint64_t turn);

/* Fill what an account says of its sortings; clear `twice` if its sortings say that they mean
 * this text. */
sl_rc sl_consent_fill(const struct sl_told_all *all, struct sl_account *a, struct sl_err *err);

/* The SL_MAY_ bits of "court,fund". */
unsigned sl_may_of(const char *list);
/* Whether it is a withdrawal to set the account's consent to `may`. */
bool sl_consent_withdraws(const struct sl_account *a, unsigned may);

/* Warn if a revoked person's sorting would withdraw some of the account's consent. It counts for
 * nothing, but its writer may have heard the author say no before the key was revoked. */
void sl_consent_warn(struct sl *sl, const struct sl_told_all *all, const struct sl_account *a);
