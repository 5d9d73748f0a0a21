/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clears the card after a "safe to format" verdict, if the user wants that. Asks the keepers again,
 * and combines the result with the facts about the card (clear/inspect.c) for the decision in
 * verdict/clearing.c.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/counterfeit.h"
#include "offload/internal.h"

static struct sl_clear_args make_clear_args(const struct offload *o)
{
    return (struct sl_clear_args){
        .os = o->os, .reporter = o->args->reporter, .card = o->args->card, .roll = o->args->roll
    };
}

/* The card is identified by the medium's number and the walk hash, because two cards from one
 * manufacturer can have the same label and serial number. */
void sl_offload_save_card_id_for_clearing(struct offload *o)
{
    struct sl_os_medium medium = { 0 };

    if ((o->args->clear_request == NULL && o->args->clear_ask == NULL) ||
        o->os->medium(o->os->self, sl_card_fd(o->card), &medium) != 0)
        return;
    o->initial_card.medium = medium.number;
    memcpy(o->initial_card.listing_hash, o->identity.walk_hash,
           sizeof o->initial_card.listing_hash);
}

/* CLEAR-3: the keepers must still have the data that was verified, perhaps hours ago. They are
 * asked as if an earlier run had sent the whole roll, and their answers give the new verdict. */
static sl_rc renew_verdict(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    o->parts_before = o->state.total_parts;
    o->answered_slots = 0;
    if (o->state.reused_bytes > 0)
        o->not_reverified = UINT32_MAX;
    SL_TRY(sl_offload_check_earlier_uploads(o, err));
    SL_TRY(sl_offload_reverify_reused(o, err));
    o->unsampled = sl_counterfeit_reread_samples(o, o->choice.used, SL_SAMPLES_ALL);
    sl_offload_recount_copies(o);
    sl_offload_make_verdict(o, v);
    return SL_OK;
}

/* Combines the verdicts with the card's present state, including whether it is still the card that
 * was read. */
static struct sl_clear_facts collect_clearing_facts(const struct offload *o,
                                                    const struct sl_clear_snapshot *card_now,
                                                    const struct sl_verdict *first_verdict,
                                                    const struct sl_verdict *new_verdict)
{
    const struct sl_clear_consent *request = o->args->clear_request;
    struct sl_clear_facts f = card_now->facts;

    f.verdict = first_verdict;
    f.recheck = new_verdict;
    f.deleted = o->args->deleted_count > 0;
    f.same_card = sl_clear_is_same_card(&o->initial_card, card_now) &&
                  (request == NULL || sl_clear_is_same_card(&request->snapshot, card_now));
    f.confirmed = true;
    return f;
}

struct clear_attempt {
    /* the verdict before the keepers were asked again; too large for the stack */
    struct sl_verdict first_verdict;
    struct sl_clear_snapshot card_now;
    bool started;
};

/* If the user did not request clearing, but the card qualifies, asks whether to clear it. No answer
 * counts as "no", and does not affect the verdict. */
static enum sl_clear_refusal offer_to_overwrite_card(const struct offload *o,
                                                     const struct sl_verdict *v,
                                                     struct clear_attempt *attempt)
{
    const struct sl_clear_args args = make_clear_args(o);
    bool confirmed = false;

    if (o->initial_card.medium == 0 ||
        sl_clear_inspect_card(&args, &attempt->card_now, NULL) != SL_OK)
        return SL_CLEAR_UNCONFIRMED;
    const struct sl_clear_facts f = collect_clearing_facts(o, &attempt->card_now, v, v);
    enum sl_clear_refusal refusal = sl_clear_check_all_conditions(&f);
    if (refusal != SL_CLEAR_ALLOWED)
        return refusal == SL_CLEAR_CHANGED ? refusal : SL_CLEAR_UNCONFIRMED;
    return sl_clear_ask_user(&args, &attempt->card_now, true, o->args->clear_ask,
                             o->args->clear_ctx, &confirmed, NULL) == SL_OK &&
                   confirmed
               ? SL_CLEAR_ALLOWED
               : SL_CLEAR_UNCONFIRMED;
}

/* The card is inspected after the keepers are asked, because they may take hours to answer. */
static sl_rc overwrite_card_if_safe(struct offload *o, struct sl_verdict *v,
                                    struct clear_attempt *attempt, enum sl_clear_refusal *refusal,
                                    struct sl_err *err)
{
    const struct sl_clear_args args = make_clear_args(o);

    attempt->first_verdict = *v;
    SL_TRY(renew_verdict(o, v, err));
    SL_TRY(sl_clear_inspect_card(&args, &attempt->card_now, err));
    const struct sl_clear_facts f =
        collect_clearing_facts(o, &attempt->card_now, &attempt->first_verdict, v);
    *refusal = sl_clear_check_all_conditions(&f);
    if (*refusal != SL_CLEAR_ALLOWED)
        return SL_OK;
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, NULL,
                    _("the footage is safe, and the card is being overwritten with zeros: leave "
                      "it in the reader"));
    /* The resume state cannot be decrypted once the card is cleared. Retire it first, so that a
     * crash does not leave the roll listed as unfinished. */
    (void)sl_state_rename_file_as_retired(o->state_file, NULL);
    sl_offload_close_card(o);
    return sl_clear_erase_card(&args, &attempt->card_now, &attempt->started, err);
}

/* A card that has changed, or is only partly overwritten, is no longer reported as safe to
 * format. */
static void withdraw_verdict_if_needed(bool half_cleared, bool changed, struct sl_verdict *v)
{
    struct sl_err reason = { 0 };

    if (half_cleared) {
        (void)sl_fail_as(&reason, SL_E_UNSAFE, SL_TAG("card-half-cleared"),
                         _("footage can still be recovered from this card, because overwriting "
                           "it did not finish: run the same offload with --clear again"));
        sl_verdict_override_as_unsafe(v, "half-cleared", _("only partly overwritten"), &reason);
    } else if (changed) {
        (void)sl_clear_fail_refused(&reason, SL_E_UNSAFE, SL_CLEAR_CHANGED);
        sl_verdict_override_as_unsafe(v, "card-changed", _("the card changed"), &reason);
    }
}

/* A refusal or error fails the offload only if overwriting had already begun. */
sl_rc sl_offload_overwrite_card_if_wanted(struct offload *o, struct sl_verdict *v,
                                          struct sl_err *err)
{
    const struct sl_clear_consent *request = o->args->clear_request;
    struct sl_err cause = { 0 };
    sl_rc rc = SL_OK;

    if (request != NULL && !v->safe)
        sl_clear_record_refusal(
            &v->cleared, request->refusal != SL_CLEAR_ALLOWED ? request->refusal : SL_CLEAR_UNSAFE);
    if (!v->safe || (request == NULL && o->args->clear_ask == NULL))
        return SL_OK;
    struct clear_attempt *attempt = calloc(1, sizeof *attempt);
    if (attempt == NULL) {
        (void)sl_fail_memory(&cause);
        sl_clear_record_failure(&v->cleared, false, &cause);
        return SL_OK;
    }
    enum sl_clear_refusal refusal =
        request != NULL ? request->refusal : offer_to_overwrite_card(o, v, attempt);
    bool wanted = request != NULL || refusal == SL_CLEAR_ALLOWED;
    if (refusal == SL_CLEAR_ALLOWED)
        rc = overwrite_card_if_safe(o, v, attempt, &refusal, &cause);
    if (rc != SL_OK)
        sl_clear_record_failure(&v->cleared, attempt->started, &cause);
    else if (refusal == SL_CLEAR_ALLOWED)
        v->cleared.end = SL_CLEARED_ALL;
    else if (wanted)
        sl_clear_record_refusal(&v->cleared, refusal);
    bool half_cleared = v->cleared.end == SL_CLEARED_HALF;
    bool changed =
        refusal == SL_CLEAR_CHANGED && !sl_clear_is_same_card(&o->initial_card, &attempt->card_now);
    withdraw_verdict_if_needed(half_cleared, changed || strcmp(cause.kind, "card-changed") == 0, v);
    o->stopped |= half_cleared && rc == SL_E_CANCELLED;
    free(attempt);
    return half_cleared ? sl_fail_from(err, rc, &cause) : SL_OK;
}
