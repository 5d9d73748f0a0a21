/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which reviews (`sorted` entries) of a testimony are current, and what they allow together
 * (TELL-7 to TELL-9). A review replaces only those that its writer saw, so no number chosen in
 * advance can outrank a later withdrawal of consent.
 */
#pragma once

#include "testimony/internal.h"

/* as the value of the field `text`: every testimony with this id */
#define SL_SORTED_EVERY_TEXT "all"

struct sl_sorting {
    const struct sl_told *told;
    uint64_t turn;
    bool in_turn;   /* its turn follows from the earlier reviews; otherwise it replaces nothing */
    bool withdraws; /* it refuses consent, or withdraws part of it */
    bool replaced;
};

struct sl_sortings { /* in ascending order of turn */
    struct sl_sorting *at;
    size_t count, room;
};

/* Get the current reviews for the id of `text`, in its locker. The caller clears *ret, even after a
 * failure. */
sl_rc sl_sortings_current(const struct sl_told_all *all, const struct sl_told *text,
                          struct sl_sortings *ret, struct sl_err *err);
void sl_sortings_clear(struct sl_sortings *s);

/* The turn (sequence number) for a review that replaces one with this turn. */
uint64_t sl_turn_after(uint64_t turn);

/* Fill in the members of `a` that come from its reviews. Clear `twice` if the reviews identify this
 * particular testimony. */
sl_rc sl_consent_fill(const struct sl_told_all *all, struct sl_account *a, struct sl_err *err);

/* Convert a list such as "court,fund" to SL_MAY_ bits. */
unsigned sl_may_of(const char *list);
/* Whether setting the testimony's consent to `may` is a withdrawal. */
bool sl_consent_withdraws(const struct sl_account *a, unsigned may);

/* SL_E_REFUSED, with advice: a revoked or unknown key withdrew some of the consent `may`, and the
 * administrator has not decided whether that counts. */
sl_rc sl_consent_decided(const struct sl_told_all *all, const struct sl_account *a, unsigned may,
                         struct sl_err *err);
/* Warn if such a withdrawal was rejected: the administrator may have rejected all work of its key
 * without seeing it. */
void sl_consent_warn(struct sl *sl, const struct sl_told_all *all, const struct sl_account *a);
