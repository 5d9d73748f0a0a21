/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which reviews of a testimony are current, and what they allow together (TELL-7 to
 * TELL-9). A review replaces only those that its writer saw, so no sequence number (the field
 * "turn") chosen in advance can outrank a later withdrawal of consent.
 */
#pragma once

#include "testimony/internal.h"

/* A review with this value in its field "text" applies to every testimony with that id. */
#define SL_CONSENT_EVERY_TEXT "all"

struct sl_consent_review {
    const struct sl_testimony_entry *item;
    uint64_t sequence;
    /* Its sequence number follows from the earlier reviews; otherwise it replaces nothing. */
    bool in_sequence;
    bool withdraws; /* it refuses consent, or withdraws part of it */
    bool replaced;
    bool replaced_by_doubtful_key; /* by a revoked or paused key, which lifts no withdrawal */
};

/* in ascending order of sequence number */
struct sl_consent_reviews {
    struct sl_consent_review *at;
    size_t count, capacity;
};

/* Get the current reviews for the id of `submission`, in its locker. The caller clears *ret, even
 * after a failure. */
sl_rc sl_consent_get_current_reviews(const struct sl_testimony_entries *entries,
                                     const struct sl_testimony_entry *submission,
                                     struct sl_consent_reviews *ret, struct sl_err *err);
void sl_consent_reviews_clear(struct sl_consent_reviews *reviews);

/* Returns the sequence number for a review that replaces one with this number. */
uint64_t sl_consent_next_review_number(uint64_t sequence);

/* Fill in the members of `testimony` that come from its reviews. Clear `duplicate_id` if the
 * reviews identify this particular testimony. */
sl_rc sl_consent_apply_reviews(const struct sl_testimony_entries *entries,
                               struct sl_testimony_item *testimony, struct sl_err *err);

/* Convert a list such as "court,fund" to bits such as SL_CONSENT_COURT. */
unsigned sl_consent_parse(const char *list);
/* Whether changing the testimony's consent to `consent` is a withdrawal. */
bool sl_consent_is_withdrawal(const struct sl_testimony_item *testimony, unsigned consent);

/* SL_E_REFUSED, with advice: a revoked or unknown key withdrew some of `consent`, and the
 * administrator has not decided whether that counts. */
sl_rc sl_consent_fail_if_withdrawal_undecided(const struct sl_testimony_entries *entries,
                                              const struct sl_testimony_item *testimony,
                                              unsigned consent, struct sl_err *err);
/* Warn if such a withdrawal was rejected: the administrator may have rejected all work of its key
 * without seeing it. */
void sl_consent_warn_of_rejected_withdrawal(struct sl *sl,
                                            const struct sl_testimony_entries *entries,
                                            const struct sl_testimony_item *testimony);

/* SL_E_REFUSED, with advice: a review gives some of `consent`, which the testimony lacks, but its
 * key is revoked, paused or unknown. */
sl_rc sl_consent_fail_if_reviewer_untrusted(const struct sl_testimony_entries *entries,
                                            const struct sl_testimony_item *testimony,
                                            unsigned consent, struct sl_err *err);
/* Warn if the consent that is in force was recorded with a revoked or paused key. */
void sl_consent_warn_of_doubtful_reviewer(struct sl *sl, const struct sl_testimony_item *testimony);
