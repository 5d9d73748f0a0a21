/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which reviews of a testimony are current (TELL-8, TELL-9), and which are doubtful
 * (ASK-5). A review replaces only those that its writer saw, so no sequence number (the field
 * "turn") chosen in advance can outrank a later withdrawal of consent.
 */
#pragma once

#include "testimony/internal.h"

/* A review with this value in its field "text" applies to every testimony with its id or prefix. */
#define SL_REVIEW_EVERY_TEXT "all"

struct sl_past_review {
    const struct sl_testimony_entry *item;
    uint64_t sequence;
    /* Its sequence number follows from the earlier reviews; otherwise it replaces nothing. */
    bool in_sequence;
    bool withdraws; /* it refuses consent, or withdraws part of it */
    bool doubtful;  /* its key is blocked or unconfirmed, or it may be a copy of such a review */
};

/* in ascending order of sequence number, including the replaced and the rejected ones */
struct sl_review_history {
    struct sl_past_review *at;
    size_t count, capacity;
};

/* Get the reviews for the id of `submission`. The caller clears *ret, even after a failure. */
sl_rc sl_review_history_read(const struct sl_testimony_entries *entries,
                             const struct sl_testimony_entry *submission,
                             struct sl_review_history *ret, struct sl_err *err);
void sl_review_history_clear(struct sl_review_history *history);

enum sl_review_view {
    /* Decides consent. A doubtful review replaces nothing, and an undecided one counts. */
    SL_REVIEWS_IN_FORCE,
    /* Only the trusted entries, as if no key were in doubt. It gives the details that are shown. */
    SL_REVIEWS_AS_RECORDED,
};
bool sl_review_history_is_replaced(const struct sl_review_history *history,
                                   const struct sl_past_review *review, enum sl_review_view view);
/* Returns whether the review counts in this view, and is not replaced. */
bool sl_review_history_is_current(const struct sl_review_history *history,
                                  const struct sl_past_review *review, enum sl_review_view view);
/* Returns whether the review may replace others, and give consent, in this view. */
bool sl_review_history_can_give_consent(const struct sl_past_review *review,
                                        enum sl_review_view view);

/* A reviewer who could not look up the testimony names it by a prefix of its id. Such a review can
 * only reduce consent (TELL-15). */
bool sl_review_history_is_by_prefix(const struct sl_testimony_entry *review);
/* Returns true for a review that has neither the fingerprint of its testimony nor a list of the
 * reviews that it replaces. */
bool sl_review_history_has_only_number(const struct sl_testimony_entry *review);
/* Returns the sequence number for a review that replaces one with this number. */
uint64_t sl_review_history_next_number(uint64_t sequence);
