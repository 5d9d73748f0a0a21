/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out the consent that is in force for a testimony, from its reviews.
 */
#include "testimony/consent.h"

#include <string.h>

#include "base/message.h"
#include "testimony/review_history.h"

unsigned sl_consent_parse(const char *list)
{
    return sl_review_parse_consent(sl_view_of(list));
}

const char *sl_consent_format(unsigned consent)
{
    static const char *const names[] = { "", "court", "fund",       "court,fund",
                                         "", "court", "fund,files", "court,fund,files" };

    return names[consent & SL_CONSENT_ALL];
}

/* ---- What one review says about a testimony ---- */

static bool has_fingerprint(const struct sl_testimony_entry *review,
                            const struct sl_testimony_entry *submission)
{
    return sl_review_field_contains(&review->content, "text", submission->fingerprint);
}

/* Consent confirms an unconfirmed testimony, so an id, which anybody can copy, is not enough for
 * one (TELL-10). */
static bool applies_to(const struct sl_testimony_entry *review,
                       const struct sl_testimony_entry *submission)
{
    if (has_fingerprint(review, submission) || sl_review_history_is_by_prefix(review))
        return true;
    return sl_testimony_entry_is_trusted(submission) &&
           (sl_review_history_has_only_number(review) ||
            sl_review_field_contains(&review->content, "text", SL_REVIEW_EVERY_TEXT));
}

static unsigned get_allowed_consent(const struct sl_testimony_entry *review,
                                    const struct sl_testimony_entry *submission)
{
    return applies_to(review, submission) ? sl_review_allowed_consent(&review->content) : 0;
}

/* ---- The consent that the current reviews give ---- */

struct joint_consent {
    const struct sl_past_review *shown; /* NULL if no review can give consent */
    unsigned consent;
};

/* The consent is only what all current reviews allow. Their writers did not know of each other, and
 * one may have heard the author refuse (TELL-7). */
static struct joint_consent join_reviews(const struct sl_review_history *history,
                                         const struct sl_testimony_entry *submission,
                                         enum sl_review_view view)
{
    const struct sl_past_review *shown = NULL;
    unsigned consent = SL_CONSENT_ALL;

    for (size_t i = 0; i < history->count; i++) {
        const struct sl_past_review *review = &history->at[i];
        if (!sl_review_history_is_current(history, review, view))
            continue;
        consent &= get_allowed_consent(review->item, submission);
        if (applies_to(review->item, submission) &&
            sl_review_history_can_give_consent(review, view) &&
            (shown == NULL || review->in_sequence || !shown->in_sequence))
            shown = review;
    }
    return (struct joint_consent){ shown, shown != NULL ? consent : 0 };
}

static bool is_changed(struct sl_view old, struct sl_view new)
{
    return old.len > 0 && (old.len != new.len || memcmp(old.at, new.at, old.len) != 0);
}

/* The witness may have asked to remove a detail, so the older text must not be exported either. */
static bool corrects_details(const struct sl_testimony_entry *review,
                             const struct sl_testimony_entry *old)
{
    return !sl_review_history_is_by_prefix(review) &&
           (is_changed(old->content.text, review->content.text) ||
            is_changed(sl_testimony_get_field(&old->content, "who"),
                       sl_testimony_get_field(&review->content, "who")));
}

/* Notes what a current, doubtful review takes from the testimony, and what it claims to give. */
static void apply_doubtful_review(const struct sl_testimony_entry *review,
                                  struct sl_testimony_item *testimony)
{
    const unsigned allowed = get_allowed_consent(review, testimony->submission);
    struct sl_testimony_doubt *doubt = &testimony->doubt;

    if (doubt->review == NULL || review->key_in_doubt)
        doubt->review = review;
    if (review->entry->trust != SL_TRUST_YES && !sl_review_history_is_by_prefix(review))
        doubt->lost |= allowed;
    if (review->entry->decision == SL_UNDECIDED && (testimony->recorded_consent & ~allowed) != 0) {
        doubt->withdrawal = review;
        doubt->withdrawn |= testimony->recorded_consent & ~allowed;
    }
    if (testimony->consent_review != NULL && corrects_details(review, testimony->consent_review))
        testimony->consent = 0;
}

/* The administrator may have rejected all work of a key without seeing it, so its withdrawals still
 * count. Its consent is reported only while there is no other review, so that a closed key cannot
 * repeat this. */
static void apply_rejected_reviews(const struct sl_review_history *history,
                                   struct sl_testimony_item *testimony)
{
    struct sl_testimony_doubt *doubt = &testimony->doubt;

    for (size_t i = 0; i < history->count; i++) {
        const struct sl_testimony_entry *review = history->at[i].item;
        const unsigned allowed = get_allowed_consent(review, testimony->submission);
        if (review->entry->decision != SL_REJECTED ||
            sl_review_history_is_replaced(history, &history->at[i], SL_REVIEWS_IN_FORCE))
            continue;
        if ((testimony->consent & ~allowed) != 0) {
            doubt->review = doubt->withdrawal = review;
            doubt->withdrawn |= testimony->consent & ~allowed;
            doubt->lost |= testimony->consent & ~allowed;
            testimony->consent &= allowed;
        }
        if (testimony->review_count == 0 && allowed != 0 &&
            !sl_review_history_is_by_prefix(review)) {
            doubt->review = review;
            doubt->lost |= allowed;
        }
    }
}

/* A thief can add a file to his session after the reviewer has looked. The entries of a session
 * form a hash chain, so the last file's fingerprint covers the earlier files. */
static const struct sl_testimony_entry *
find_unconfirmed_file(const struct sl_review_history *history,
                      const struct sl_testimony_item *testimony)
{
    const struct sl_testimony_entry *last = NULL;

    for (size_t i = 0; i < testimony->file_count; i++)
        if (!sl_testimony_entry_is_trusted(testimony->files[i]) &&
            (last == NULL || testimony->files[i]->entry->number > last->entry->number))
            last = testimony->files[i];
    for (size_t i = 0; last != NULL && i < history->count; i++)
        if (!history->at[i].doubtful &&
            sl_review_field_contains(&history->at[i].item->content, "again", last->fingerprint))
            return NULL;
    return last;
}

sl_rc sl_consent_apply_reviews(const struct sl_testimony_entries *entries,
                               struct sl_testimony_item *testimony, struct sl_err *err)
{
    SL_AUTO_CLEAR(review_history) history = { 0 };
    const struct sl_testimony_entry *text = testimony->submission;
    bool all_have_fingerprint = true;

    SL_TRY(sl_review_history_read(entries, text, &history, err));
    const struct joint_consent recorded = join_reviews(&history, text, SL_REVIEWS_AS_RECORDED);
    const struct joint_consent in_force = join_reviews(&history, text, SL_REVIEWS_IN_FORCE);
    testimony->review = recorded.shown != NULL ? recorded.shown->item : NULL;
    testimony->consent_review = in_force.shown != NULL ? in_force.shown->item : NULL;
    testimony->consent = in_force.consent;
    testimony->recorded_consent = recorded.consent;
    for (size_t i = 0; i < history.count; i++) {
        const struct sl_past_review *review = &history.at[i];
        if (!sl_review_history_is_current(&history, review, SL_REVIEWS_IN_FORCE))
            continue;
        testimony->review_count++;
        testimony->withdrawn |= review->withdraws;
        all_have_fingerprint &= has_fingerprint(review->item, text);
        if (review->doubtful)
            apply_doubtful_review(review->item, testimony);
    }
    apply_rejected_reviews(&history, testimony);
    if (testimony->doubt.review != NULL)
        testimony->doubt.lost = (testimony->doubt.lost | recorded.consent) & ~testimony->consent;
    testimony->doubt.file = find_unconfirmed_file(&history, testimony);
    testimony->duplicate_id &= testimony->review == NULL || !all_have_fingerprint;
    return SL_OK;
}

/* Repeating a withdrawal also counts as a withdrawal, because the first may not have reached enough
 * keepers. Lost consent counts too: a colleague may not know that its key is blocked. */
bool sl_consent_is_withdrawal(const struct sl_testimony_item *testimony, unsigned consent)
{
    return consent == 0 || ((testimony->consent | testimony->doubt.lost) & ~consent) != 0 ||
           (testimony->withdrawn && consent == testimony->consent);
}

bool sl_consent_must_ask_again(const struct sl_testimony_item *testimony)
{
    return testimony->doubt.review != NULL || testimony->doubt.file != NULL;
}
