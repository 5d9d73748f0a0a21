/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out the consent that is in force for a testimony, from its reviews.
 */
#include "testimony/consent.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define SEQUENCE_MAX (UINT64_MAX - 1) /* the largest number that sl_view_number() can parse */

void sl_consent_reviews_clear(struct sl_consent_reviews *reviews)
{
    free(reviews->at);
    *reviews = (struct sl_consent_reviews){ 0 };
}

uint64_t sl_consent_next_review_number(uint64_t sequence)
{
    return sequence < SEQUENCE_MAX ? sequence + 1 : SEQUENCE_MAX;
}

/* ---- Reading one review ---- */

unsigned sl_consent_parse(const char *list)
{
    return sl_review_parse_consent(sl_view_of(list));
}

/* A reviewer who could not look up the testimony names it by a prefix of its id. Such a review can
 * only reduce consent (TELL-15). */
static bool is_withdrawal_by_prefix(const struct sl_testimony_entry *review)
{
    return sl_testimony_get_field(&review->content, "prefix").len > 0;
}

/* A review by an untrusted key that the administrator has accepted replaces nothing, and allows
 * nothing new (DEED-32). */
static bool can_only_restrict_consent(const struct sl_testimony_entry *review)
{
    return is_withdrawal_by_prefix(review) || review->entry->decision == SL_ACCEPTED;
}

static unsigned get_allowed_consent(const struct sl_testimony_entry *review)
{
    return sl_review_allowed_consent(&review->content);
}

/* Returns whether `item` is a review of this testimony, even if the review's author is not
 * trusted. */
static bool is_review_of(const struct sl_testimony_entry *item,
                         const struct sl_testimony_entry *submission)
{
    if (!sl_view_is(item->kind, "sorted") || item->entry->fields->author.role == SL_ROLE_CAPTURE)
        return false;
    if (!is_withdrawal_by_prefix(item))
        return item->locker == submission->locker && item->about.len == submission->id.len &&
               memcmp(item->about.at, submission->id.at, submission->id.len) == 0;
    const struct sl_view prefix = sl_testimony_get_field(&item->content, "prefix");
    return (item->locker == submission->locker || (item->locker < 0 && submission->has_own_key)) &&
           prefix.len >= SL_ID_DIGITS_MIN && prefix.len <= submission->id.len &&
           memcmp(prefix.at, submission->id.at, prefix.len) == 0;
}

/* Returns true for a review that has neither the fingerprint of its testimony nor a list of the
 * reviews that it replaces. */
static bool has_only_sequence_number(const struct sl_consent_review *review)
{
    return sl_testimony_get_field(&review->item->content, "text").len == 0;
}

/* ---- Finding the current reviews ---- */

static int compare_by_sequence(const void *a, const void *b)
{
    const struct sl_consent_review *x = a, *y = b;

    if (x->sequence != y->sequence)
        return x->sequence < y->sequence ? -1 : 1;
    return memcmp(y->item->entry->fields->hash, x->item->entry->fields->hash, SL_SHA256_BYTES);
}

static sl_rc collect_reviews(const struct sl_testimony_entries *entries,
                             const struct sl_testimony_entry *submission,
                             struct sl_consent_reviews *ret, struct sl_err *err)
{
    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++) {
        void *array = ret->at;
        if (!sl_testimony_entry_is_trusted(item) || !is_review_of(item, submission))
            continue;
        SL_TRY(sl_array_grow(&array, ret->count, &ret->capacity, sizeof *ret->at, err));
        ret->at = array;
        const uint64_t sequence = sl_view_number(sl_testimony_get_field(&item->content, "turn"));
        ret->at[ret->count++] =
            (struct sl_consent_review){ .item = item,
                                        .sequence = sequence <= SEQUENCE_MAX ? sequence : 0 };
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, compare_by_sequence);
    return SL_OK;
}

static bool id_list_contains_review(struct sl_view after, const struct sl_consent_review *review)
{
    return after.len > 0 &&
           memmem(after.at, after.len, review->item->id.at, review->item->id.len) != NULL;
}

static void mark_replaced(struct sl_consent_review *old, const struct sl_consent_review *by)
{
    if (by->item->key_in_doubt)
        old->replaced_by_doubtful_key = true;
    else
        old->replaced = true;
}

/* A review replaces exactly the reviews that its field "after" lists, and only if its sequence
 * number follows theirs (TELL-8). */
static void mark_listed_reviews_replaced(struct sl_consent_reviews *reviews,
                                         struct sl_consent_review *review)
{
    const struct sl_view after = sl_testimony_get_field(&review->item->content, "after");
    const unsigned consent = get_allowed_consent(review->item);
    uint64_t highest = 0;

    review->withdraws = consent == 0;
    for (const struct sl_consent_review *old = reviews->at; old < reviews->at + reviews->count;
         old++) {
        if (old == review || !id_list_contains_review(after, old))
            continue;
        const unsigned old_consent = get_allowed_consent(old->item);
        review->withdraws |=
            (old_consent & ~consent) != 0 || (old->withdraws && consent == old_consent);
        highest = old->sequence;
    }
    review->in_sequence = review->sequence == sl_consent_next_review_number(highest);
    for (struct sl_consent_review *old = reviews->at;
         review->in_sequence && old < reviews->at + reviews->count; old++)
        if (old != review && id_list_contains_review(after, old))
            mark_replaced(old, review);
}

/* A review with only a sequence number replaces those with lower numbers (TELL-9). Nothing shows
 * which of them its writer saw, so it never replaces a withdrawal that lists its own
 * predecessors. */
static void mark_earlier_reviews_replaced(struct sl_consent_reviews *reviews,
                                          struct sl_consent_review *review)
{
    review->in_sequence = review->sequence == 1;
    for (const struct sl_consent_review *old = reviews->at; old < review; old++)
        review->in_sequence |= old->in_sequence && old->sequence + 1 == review->sequence;
    for (struct sl_consent_review *old = reviews->at;
         review->in_sequence && old->sequence < review->sequence; old++)
        if (!old->withdraws)
            mark_replaced(old, review);
}

/* Unlike `withdraws`, this also judges a review whose predecessors are unknown or untrusted. */
static bool may_be_withdrawal(const struct sl_consent_reviews *reviews,
                              const struct sl_consent_review *review)
{
    const unsigned consent = get_allowed_consent(review->item);
    bool ret = review->withdraws || consent == 0 || !review->in_sequence;

    for (const struct sl_consent_review *old = reviews->at;
         old < review && has_only_sequence_number(review); old++)
        ret |= (get_allowed_consent(old->item) & ~consent) != 0;
    return ret;
}

sl_rc sl_consent_get_current_reviews(const struct sl_testimony_entries *entries,
                                     const struct sl_testimony_entry *submission,
                                     struct sl_consent_reviews *ret, struct sl_err *err)
{
    size_t current = 0;

    SL_TRY(collect_reviews(entries, submission, ret, err));
    for (struct sl_consent_review *review = ret->at; review < ret->at + ret->count; review++) {
        if (can_only_restrict_consent(review->item))
            review->withdraws = true;
        else
            (has_only_sequence_number(review) ? mark_earlier_reviews_replaced
                                              : mark_listed_reviews_replaced)(ret, review);
    }
    /* Such a withdrawal stays current until a review by another key lists it, so no chain of
     * reviews lifts it (ARREST-6). */
    for (struct sl_consent_review *review = ret->at; review < ret->at + ret->count; review++)
        review->replaced |= review->replaced_by_doubtful_key && !may_be_withdrawal(ret, review);
    for (size_t i = 0; i < ret->count; i++)
        if (!ret->at[i].replaced)
            ret->at[current++] = ret->at[i];
    ret->count = current;
    return SL_OK;
}

/* ---- The consent that the current reviews give ---- */

/* The consent is only what all current reviews allow. Their writers did not know of each other, and
 * one may have heard the author refuse (TELL-7). */
sl_rc sl_consent_apply_reviews(const struct sl_testimony_entries *entries,
                               struct sl_testimony_item *testimony, struct sl_err *err)
{
    SL_AUTO_CLEAR(consent_reviews) current = { 0 };
    const struct sl_consent_review *displayed = NULL;
    unsigned consent = SL_CONSENT_ALL;
    bool all_have_fingerprint = true;

    SL_TRY(sl_consent_get_current_reviews(entries, testimony->submission, &current, err));
    testimony->review_count = current.count;
    for (size_t i = 0; i < current.count; i++) {
        const struct sl_consent_review *review = &current.at[i];
        const bool has_fingerprint = sl_review_field_contains(&review->item->content, "text",
                                                              testimony->submission->fingerprint);
        const bool applies =
            has_fingerprint || has_only_sequence_number(review) ||
            sl_review_field_contains(&review->item->content, "text", SL_CONSENT_EVERY_TEXT);
        all_have_fingerprint &= has_fingerprint;
        /* A review with another testimony's fingerprint allows nothing (TELL-10). */
        consent &= applies ? get_allowed_consent(review->item) : 0;
        testimony->withdrawn |= review->withdraws;
        if (applies && !can_only_restrict_consent(review->item) &&
            (displayed == NULL || review->in_sequence || !displayed->in_sequence))
            displayed = review;
    }
    if (displayed == NULL)
        return SL_OK;
    testimony->review = displayed->item;
    testimony->consent = consent;
    testimony->reviews_conflict = consent != get_allowed_consent(displayed->item);
    testimony->duplicate_id &= !all_have_fingerprint;
    return SL_OK;
}

/* Repeating a withdrawal also counts as a withdrawal, because the first may not have reached enough
 * keepers. */
bool sl_consent_is_withdrawal(const struct sl_testimony_item *testimony, unsigned consent)
{
    return consent == 0 || (testimony->consent & ~consent) != 0 ||
           (testimony->withdrawn && consent == testimony->consent);
}

/* ---- Withdrawals of consent by revoked and unknown keys (DEED-32) ---- */

static bool can_lift_withdrawal(const struct sl_testimony_entry *review)
{
    return review->entry->trust == SL_TRUST_YES && !review->key_in_doubt;
}

/* A colleague may have reviewed the testimony again while this review was still trusted. */
static bool is_superseded(const struct sl_testimony_entries *entries,
                          const struct sl_testimony_entry *submission,
                          const struct sl_testimony_entry *review, bool by_any_key)
{
    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++)
        if ((by_any_key || can_lift_withdrawal(item)) && is_review_of(item, submission) &&
            id_list_contains_review(sl_testimony_get_field(&item->content, "after"),
                                    &(struct sl_consent_review){ .item = review }))
            return true;
    return false;
}

static const struct sl_testimony_entry *
find_untrusted_withdrawal(const struct sl_testimony_entries *entries,
                          const struct sl_testimony_item *testimony, unsigned consent,
                          enum sl_decision_outcome decision)
{
    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++)
        if (item->entry->decision == decision && is_review_of(item, testimony->submission) &&
            (testimony->consent & consent & ~get_allowed_consent(item)) != 0 &&
            !is_superseded(entries, testimony->submission, item, false))
            return item;
    return NULL;
}

sl_rc sl_consent_fail_if_withdrawal_undecided(const struct sl_testimony_entries *entries,
                                              const struct sl_testimony_item *testimony,
                                              unsigned consent, struct sl_err *err)
{
    const struct sl_testimony_entry *item =
        find_untrusted_withdrawal(entries, testimony, consent, SL_UNDECIDED);
    char id[SL_DECISION_ID_DIGITS + 1];

    if (item == NULL)
        return SL_OK;
    sl_decision_format_id(item->entry->fields->hash, id);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_CODE("undecided"),
        _("testimony %.12s is held back: '%s' withdrew consent, with a key that is "
          "no longer trusted\n"
          "  ask the witness; if the withdrawal is true, the administrator runs: safelight "
          "kit believe %s\n"
          "  if a thief wrote it, add --reject, or --reject-all for all work of that key"),
        (const char *)testimony->submission->id.at,
        sl_printable(sl_testimony_entry_author(item)).text, id);
}

void sl_consent_warn_of_rejected_withdrawal(struct sl *sl,
                                            const struct sl_testimony_entries *entries,
                                            const struct sl_testimony_item *testimony)
{
    const struct sl_testimony_entry *item =
        find_untrusted_withdrawal(entries, testimony, SL_CONSENT_ALL, SL_REJECTED);

    if (item != NULL)
        sl_warn(sl, NULL,
                _("'%s' withdrew consent for testimony %.12s, but this does not count because "
                  "their key is revoked\n"
                  "  ask the author before you pass this testimony on"),
                sl_printable(sl_testimony_entry_author(item)).text,
                (const char *)testimony->submission->id.at);
}

/* ---- Consent that was recorded with a revoked, paused or unknown key (ARREST-6) ---- */

/* Returns whether a review that nobody has replaced gives some of `consent`. */
static bool has_latest_review_allowing(const struct sl_testimony_entries *entries,
                                       const struct sl_testimony_entry *submission,
                                       unsigned consent)
{
    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++)
        if (is_review_of(item, submission) && (get_allowed_consent(item) & consent) != 0 &&
            !is_superseded(entries, submission, item, true))
            return true;
    return false;
}

sl_rc sl_consent_fail_if_reviewer_untrusted(const struct sl_testimony_entries *entries,
                                            const struct sl_testimony_item *testimony,
                                            unsigned consent, struct sl_err *err)
{
    const struct sl_testimony_entry *text = testimony->submission, *doubtful = NULL;

    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++)
        if (!can_lift_withdrawal(item) && is_review_of(item, text) &&
            !is_withdrawal_by_prefix(item) && (get_allowed_consent(item) & consent) != 0)
            doubtful = item;
    if (doubtful == NULL || !has_latest_review_allowing(entries, text, consent))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_CODE("consent-lost"),
        testimony->withdrawn && testimony->review != NULL
            ? _("testimony %.12s is held back: a review refuses consent, and '%s' gave it with a "
                "key that may be stolen\n"
                "  only if the witness agrees now, record consent again: safelight testimony sort "
                "%.12s")
            : _("testimony %.12s is held back: '%s' recorded consent, with a key that is no longer "
                "trusted\n"
                "  ask the witness, then record the answer again: safelight testimony sort %.12s"),
        (const char *)text->id.at, sl_printable(sl_testimony_entry_author(doubtful)).text,
        (const char *)text->id.at);
}

void sl_consent_warn_of_doubtful_reviewer(struct sl *sl, const struct sl_testimony_item *testimony)
{
    const char *id = (const char *)testimony->submission->id.at;

    if (testimony->review != NULL && testimony->review->key_in_doubt)
        sl_warn(sl, NULL,
                _("the consent for testimony %.12s was recorded by '%s', whose key may be stolen\n"
                  "  ask the witness before you pass it on, and record the answer: safelight "
                  "testimony sort %.12s"),
                id, sl_printable(sl_testimony_entry_author(testimony->review)).text, id);
}
