/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the reviews of one testimony, and works out how they follow from each other.
 */
#include "testimony/review_history.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define SEQUENCE_MAX (UINT64_MAX - 1) /* the largest number that sl_view_number() can parse */

void sl_review_history_clear(struct sl_review_history *history)
{
    free(history->at);
    *history = (struct sl_review_history){ 0 };
}

uint64_t sl_review_history_next_number(uint64_t sequence)
{
    return sequence < SEQUENCE_MAX ? sequence + 1 : SEQUENCE_MAX;
}

/* ---- Reading one review ---- */

static struct sl_view get_field(const struct sl_testimony_entry *review, const char *name)
{
    return sl_testimony_get_field(&review->content, name);
}

bool sl_review_history_is_by_prefix(const struct sl_testimony_entry *review)
{
    return get_field(review, "prefix").len > 0;
}

bool sl_review_history_has_only_number(const struct sl_testimony_entry *review)
{
    return get_field(review, "text").len == 0;
}

static bool is_same_id(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && memcmp(a.at, b.at, b.len) == 0;
}

static bool list_has_id(struct sl_view list, struct sl_view id)
{
    return list.len > 0 && memmem(list.at, list.len, id.at, id.len) != NULL;
}

static bool is_rejected(const struct sl_testimony_entry *review)
{
    return review->entry->decision == SL_REJECTED;
}

static bool is_review_of(const struct sl_testimony_entry *item,
                         const struct sl_testimony_entry *submission)
{
    if (!sl_view_is(item->kind, "sorted") || item->entry->fields->author.role == SL_ROLE_CAPTURE ||
        (item->entry->trust != SL_TRUST_YES && item->entry->decision == SL_NOTHING_TO_DECIDE))
        return false;
    if (!sl_review_history_is_by_prefix(item))
        return item->locker == submission->locker && is_same_id(item->about, submission->id);
    const struct sl_view prefix = get_field(item, "prefix");
    return (item->locker == submission->locker || (item->locker < 0 && submission->has_own_key) ||
            sl_view_is(get_field(item, "text"), SL_REVIEW_EVERY_TEXT)) &&
           prefix.len >= SL_ID_DIGITS_MIN && prefix.len <= submission->id.len &&
           memcmp(prefix.at, submission->id.at, prefix.len) == 0;
}

/* ---- Collecting the reviews ---- */

static bool has_review_with_id(const struct sl_review_history *history, struct sl_view id)
{
    for (size_t i = 0; i < history->count; i++)
        if (is_same_id(history->at[i].item->id, id))
            return true;
    return false;
}

/* A rejected review is kept because it may be a withdrawal, or a trusted one may have copied it. It
 * is left out if it reuses an id, or a closed key could go on making other reviews doubtful. */
static sl_rc collect_reviews(const struct sl_testimony_entries *entries,
                             const struct sl_testimony_entry *submission, bool rejected,
                             struct sl_review_history *ret, struct sl_err *err)
{
    const size_t earlier = ret->count;

    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++) {
        void *array = ret->at;
        if (is_rejected(item) != rejected || !is_review_of(item, submission) ||
            has_review_with_id(&(struct sl_review_history){ .at = ret->at, .count = earlier },
                               item->id))
            continue;
        SL_TRY(sl_array_grow(&array, ret->count, &ret->capacity, sizeof *ret->at, err));
        ret->at = array;
        const uint64_t sequence = sl_view_number(get_field(item, "turn"));
        ret->at[ret->count++] =
            (struct sl_past_review){ .item = item,
                                     .sequence = sequence <= SEQUENCE_MAX ? sequence : 0 };
    }
    return SL_OK;
}

static int compare_by_sequence(const void *a, const void *b)
{
    const struct sl_past_review *x = a, *y = b;

    if (x->sequence != y->sequence)
        return x->sequence < y->sequence ? -1 : 1;
    return memcmp(y->item->entry->fields->hash, x->item->entry->fields->hash, SL_SHA256_BYTES);
}

/* ---- How the reviews follow from each other ---- */

/* Returns whether the writer of `review` began with the fields of `old`. */
static bool follows(const struct sl_past_review *review, const struct sl_past_review *old)
{
    if (sl_review_history_has_only_number(review->item))
        return old->sequence > 0 && old->sequence + 1 == review->sequence;
    return old != review && list_has_id(get_field(review->item, "after"), old->item->id);
}

/* An answer to doubtful reviews is always in sequence, because other readers may lack those reviews
 * (TELL-8). */
static void judge_sequence(const struct sl_review_history *history, struct sl_past_review *review)
{
    const unsigned consent = sl_review_allowed_consent(&review->item->content);
    bool follows_one_in_sequence = false, withdraws = consent == 0;
    uint64_t highest = 0;

    for (const struct sl_past_review *old = history->at; old < history->at + history->count;
         old++) {
        if (!follows(review, old))
            continue;
        const unsigned old_consent = sl_review_allowed_consent(&old->item->content);
        withdraws |= (old_consent & ~consent) != 0 || (old->withdraws && consent == old_consent);
        follows_one_in_sequence |= old->in_sequence;
        highest = old->sequence;
    }
    if (sl_review_history_is_by_prefix(review->item)) {
        review->withdraws = true;
    } else if (sl_review_history_has_only_number(review->item)) {
        review->in_sequence = review->sequence == 1 || follows_one_in_sequence;
    } else {
        review->withdraws = withdraws;
        review->in_sequence = review->sequence == sl_review_history_next_number(highest) ||
                              get_field(review->item, "again").len > 0;
    }
}

/* An untrusted entry is never reported as missing, so an absent predecessor may be a thief's. */
static bool follows_absent_review(const struct sl_review_history *history,
                                  const struct sl_past_review *review)
{
    if (sl_review_history_is_by_prefix(review->item))
        return false;
    if (sl_review_history_has_only_number(review->item))
        return !review->in_sequence;
    for (struct sl_view after = get_field(review->item, "after"); after.len > 0;) {
        const struct sl_view id = sl_view_until(&after, ',');
        if (!has_review_with_id(history, id) && !list_has_id(get_field(review->item, "again"), id))
            return true;
    }
    return false;
}

/* No list can distinguish two reviews with one id, so both are doubtful if either is. */
static bool inherits_doubt(const struct sl_review_history *history,
                           const struct sl_past_review *review)
{
    const struct sl_view answered = get_field(review->item, "again");

    for (const struct sl_past_review *old = history->at; old < history->at + history->count; old++)
        if (old->doubtful && (is_same_id(old->item->id, review->item->id) ||
                              (follows(review, old) && !list_has_id(answered, old->item->id))))
            return true;
    return false;
}

/* A thief chooses sequence numbers, so one pass in their order is not enough. */
static void spread_doubt(struct sl_review_history *history)
{
    for (bool changed = true; changed;) {
        changed = false;
        for (struct sl_past_review *r = history->at; r < history->at + history->count; r++)
            if (!r->doubtful && inherits_doubt(history, r))
                r->doubtful = changed = true;
    }
}

sl_rc sl_review_history_read(const struct sl_testimony_entries *entries,
                             const struct sl_testimony_entry *submission,
                             struct sl_review_history *ret, struct sl_err *err)
{
    SL_TRY(collect_reviews(entries, submission, false, ret, err));
    SL_TRY(collect_reviews(entries, submission, true, ret, err));
    if (ret->count == 0)
        return SL_OK;
    qsort(ret->at, ret->count, sizeof *ret->at, compare_by_sequence);
    for (struct sl_past_review *review = ret->at; review < ret->at + ret->count; review++) {
        judge_sequence(ret, review);
        review->doubtful = review->item->key_in_doubt || follows_absent_review(ret, review);
    }
    spread_doubt(ret);
    return SL_OK;
}

/* ---- Finding the current reviews ---- */

bool sl_review_history_can_give_consent(const struct sl_past_review *review,
                                        enum sl_review_view view)
{
    return (view == SL_REVIEWS_IN_FORCE ? !review->doubtful
                                        : review->item->entry->trust == SL_TRUST_YES) &&
           !sl_review_history_is_by_prefix(review->item);
}

/* Nothing shows which reviews the writer of a review with only a sequence number saw. So it never
 * replaces a withdrawal that lists its own predecessors, or a review that can only limit consent
 * (TELL-9). */
static bool replaces(const struct sl_past_review *review, const struct sl_past_review *old,
                     enum sl_review_view view)
{
    if (!review->in_sequence || !sl_review_history_can_give_consent(review, view))
        return false;
    if (!sl_review_history_has_only_number(review->item))
        return follows(review, old);
    return old->sequence < review->sequence && !old->withdraws &&
           sl_review_history_can_give_consent(old, view);
}

bool sl_review_history_is_replaced(const struct sl_review_history *history,
                                   const struct sl_past_review *review, enum sl_review_view view)
{
    for (size_t i = 0; i < history->count; i++)
        if (replaces(&history->at[i], review, view))
            return true;
    return false;
}

bool sl_review_history_is_current(const struct sl_review_history *history,
                                  const struct sl_past_review *review, enum sl_review_view view)
{
    return (view == SL_REVIEWS_IN_FORCE ? !is_rejected(review->item)
                                        : sl_testimony_entry_is_trusted(review->item)) &&
           !sl_review_history_is_replaced(history, review, view);
}
