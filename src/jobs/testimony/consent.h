/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which reviews (`sorted` entries) of a testimony are current, and what they allow together
 * (TELL-7 to TELL-9). A review replaces only those that its writer saw, so no number chosen in
 * advance can outrank a later withdrawal of consent.
 */
#pragma once

#include "testimony/internal.h"

/* as the value of the field `text`: every testimony with this id */
#define SL_CONSENT_EVERY_TEXT "all"

struct sl_consent_review {
    const struct sl_testimony_entry *item;
    uint64_t sequence;
    bool in_sequence; /* its turn follows from the earlier reviews; otherwise it replaces nothing */
    bool withdraws;   /* it refuses consent, or withdraws part of it */
    bool replaced;
};

struct sl_consent_reviews { /* in ascending order of turn */
    struct sl_consent_review *at;
    size_t count, capacity;
};

/* Get the current reviews for the id of `text`, in its locker. The caller clears *ret, even after a
 * failure. */
sl_rc sl_consent_get_current_reviews(const struct sl_testimony_entries *entries,
                                     const struct sl_testimony_entry *text,
                                     struct sl_consent_reviews *ret, struct sl_err *err);
void sl_consent_reviews_clear(struct sl_consent_reviews *reviews);

/* The turn (sequence number) for a review that replaces one with this turn. */
uint64_t sl_consent_next_sequence(uint64_t sequence);

/* Fill in the members of `testimony` that come from its reviews. Clear `twice` if the reviews
 * identify this particular testimony. */
sl_rc sl_consent_apply_reviews(const struct sl_testimony_entries *entries,
                               struct sl_testimony_item *testimony, struct sl_err *err);

/* Convert a list such as "court,fund" to SL_MAY_ bits. */
unsigned sl_consent_parse(const char *list);
/* Whether setting the testimony's consent to `consent` is a withdrawal. */
bool sl_consent_is_withdrawal(const struct sl_testimony_item *testimony, unsigned consent);

/* SL_E_REFUSED, with advice: a revoked or unknown key withdrew some of the consent `consent`, and
 * the administrator has not decided whether that counts. */
sl_rc sl_consent_check_undecided(const struct sl_testimony_entries *entries,
                                 const struct sl_testimony_item *testimony, unsigned consent,
                                 struct sl_err *err);
/* Warn if such a withdrawal was rejected: the administrator may have rejected all work of its key
 * without seeing it. */
void sl_consent_warn_if_rejected(struct sl *sl, const struct sl_testimony_entries *entries,
                                 const struct sl_testimony_item *testimony);
