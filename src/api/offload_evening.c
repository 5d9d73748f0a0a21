/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight offload --unplug --more-cards`: takes cards for as long as the user brings them, and
 * reports each verdict as soon as it is known. offload/evening.h does the copying and the proof.
 * This file adds what surrounds each card: its locker, its local report and its proxy clips. With
 * --update-disks, it updates the disks after the last verdict.
 */
#include <safelight.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/offload.h"
#include "base/message.h"
#include "offload/evening.h"
#include "offload/proxies.h"
#include "reporting/report.h"
#include "transfer/samples.h"
#include "update/update.h"

/* A card's offload points into this struct while it waits. */
struct card {
    char path[SL_PATH_MAX + 1], roll[SL_ALIAS_MAX + 1];
    struct sl_queued queued;
    struct sl_offload job;
    struct sl_offload_args args;
    struct sl_err locker_problem;
    struct sl_domain_card location;
    struct sl_report_local *report;
};

struct run {
    const struct sl_offload_evening *setup;
    struct sl_evening *evening;
    /* The settings of the next card, which are at first those of the card before it. */
    struct {
        char path[SL_PATH_MAX + 1], locker[SL_ALIAS_MAX + 1];
        struct sl_offload_args args;
        bool shrink;
    } next;
    struct card cards[SL_UNPLUG_CARDS_MAX];
    struct sl_card_result results[SL_UNPLUG_CARDS_MAX];
    size_t count;
    struct sl_verdict verdict; /* the latest, before it is known to which card it belongs */
    size_t last_reported;
    uint32_t named_slow_keepers, known_counterfeits;
    bool any_safe, has_unsampled_writes;
};

/* ---- a card's result ---- */

static void notify(const struct run *r, enum sl_card_event event, size_t number)
{
    if (r->setup->job->more_cards != NULL)
        r->setup->job->more_cards(r->setup->ctx, event, number, &r->cards[number].queued);
}

/* The user may format a safe card long before sl_offload_done(). If the run is killed meanwhile,
 * that card's roll must not be listed as unfinished. */
static void retire_state_early(struct sl_state_slot *state, struct sl_proxy_roll *proxies)
{
    if (proxies != NULL)
        sl_proxy_roll_drop_progress_if_complete(proxies, true);
    /* After a failure, sl_offload_done() tries again. */
    if (sl_proxy_roll_is_paused(proxies))
        (void)sl_state_pause(state, NULL);
    else
        (void)sl_state_rename_file_as_retired(state, NULL);
}

static sl_rc report_card(struct run *r, size_t number, const struct sl_err *outcome,
                         struct sl_err *err)
{
    const struct sl_offload_evening *s = r->setup;
    struct card *card = &r->cards[number];
    struct sl_card_result *result = &r->results[number];
    struct sl_proxy_roll **proxies = &s->pending->proxy_rolls[number];
    const bool has_verdict = r->verdict.sentence[0] != '\0';

    sl_report_local_free(SL_TAKE(card->report));
    result->verdict = r->verdict;
    result->outcome = *outcome;
    r->last_reported = number;
    if (has_verdict) /* A verdict has allowed for them. */
        r->known_counterfeits = sl_samples_counterfeit_disks(s->args->vault);
    else
        (void)sl_note(&result->outcome, outcome->rc, _("offloading '%s'"),
                      sl_printable(card->path).text);
    const bool shrinks = sl_proxy_roll_will_shrink(*proxies) && sl_offload_was_card_copied(result);
    if (shrinks)
        s->job->shrunk[number].card_in_use = true;
    r->any_safe |= result->verdict.safe;
    r->has_unsampled_writes |= shrinks || (r->any_safe && !result->verdict.safe);
    sl_offload_report_rotation(s->sl, s->job, &s->pending->prod, &result->verdict, outcome);
    if (s->job->slow != NULL)
        *s->job->slow = result->slow;
    SL_TRY(s->callback(s->ctx, &card->queued, &result->verdict, &result->outcome, err));
    if (s->job->unplugged != NULL) /* The next card may end without a verdict. */
        *s->job->unplugged = (struct sl_unplugged){ 0 };

    /* The card is still in the reader, so its small proxies cost no further plug movement. */
    sl_offload_complete_proxy_rolls(&card->job, proxies, result, 1);
    if (*proxies != NULL && card->job.shrink)
        notify(r, SL_CARD_RELEASED, number);
    if (*proxies != NULL && !s->job->remember)
        sl_proxy_roll_drop_progress_if_complete(*proxies, false);
    if (s->pending->states[number] != NULL && !sl_evening_ejects_before_verdict(r->evening))
        retire_state_early(s->pending->states[number], *proxies);
    return SL_OK;
}

/* ---- copying the cards ---- */

static sl_rc prepare_card(struct run *r, const char *roll, size_t *number, struct sl_err *err)
{
    const struct sl_offload_evening *s = r->setup;

    SL_TRY(sl_alias_check(sl_view_of(roll), _("roll"), err));
    SL_TRY(sl_evening_number_card(r->evening, roll, number, err));
    struct card *card = &r->cards[*number];
    struct sl_offload_args *args = &card->args;
    struct sl_proxy_roll **proxies = &s->pending->proxy_rolls[*number];

    /* A refused card, or a failed attempt, may have had this number. */
    sl_report_local_free(card->report);
    sl_proxy_roll_free(SL_TAKE(*proxies));
    if (s->job->shrunk != NULL)
        sl_shrink_clear(&s->job->shrunk[*number]);
    *card = (struct card){ .queued = { card->path, card->roll },
                           .job = *s->job,
                           .args = r->next.args,
                           .locker_problem = *r->next.args.locker_problem };
    memcpy(card->path, r->next.path, sizeof card->path);
    (void)snprintf(card->roll, sizeof card->roll, "%s", roll);
    card->job.shrink = r->next.shrink;
    args->locker_problem = &card->locker_problem;
    args->in_user_dir = sl_offload_is_in_user_directory(s->sl, s->job, card->path);
    args->cards = &card->location;
    args->card_count = sl_offload_identify_card_disk(args->os, card->path, &card->location) ? 1 : 0;
    args->slow = &r->results[*number].slow;
    args->named_slow_keepers = &r->named_slow_keepers;
    args->finished_state = s->job->remember ? &s->pending->states[*number] : NULL;
    SL_TRY(sl_offload_start_proxy_roll(&card->job, args, &card->queued, *number, proxies, err));
    return sl_report_local_new_if_wanted(s->sl, args, &card->report, err);
}

/* A card's own failure is reported as its result. If it is not admitted, *refusal says why. */
static sl_rc copy_card(struct run *r, const char *roll, struct sl_err *refusal, struct sl_err *err)
{
    enum sl_evening_card_state state = SL_EVENING_REFUSED;
    struct sl_err outcome = { 0 };
    size_t number = 0;

    r->verdict = (struct sl_verdict){ 0 };
    outcome.rc = prepare_card(r, roll, &number, &outcome);
    if (outcome.rc == SL_OK)
        outcome.rc =
            sl_evening_copy_card(r->evening, &r->cards[number].args, &state, &r->verdict, &outcome);
    *refusal = state == SL_EVENING_REFUSED ? outcome : (struct sl_err){ 0 };
    if (state == SL_EVENING_REFUSED || state == SL_EVENING_DROPPED)
        return SL_OK;
    if (number == r->count)
        r->count++;
    notify(r, SL_CARD_ADDED, number);
    return state == SL_EVENING_FINISHED ? report_card(r, number, &outcome, err) : SL_OK;
}

static sl_rc take_settings_from_answer(struct run *r, const struct sl_unplug_answer *answer,
                                       struct sl_err *err)
{
    static const char *const whole_card[] = { "." };
    const struct sl_offload_evening *s = r->setup;
    struct sl_offload_args args = r->next.args;

    if (answer->shrink == SL_UNPLUG_SHRINK_YES && s->job->shrunk == NULL)
        return sl_fail(err, SL_E_USAGE, _("sl_offload_cards(): `shrink` needs `shrunk`"));
    if (answer->locker[0] != '\0' && strcmp(answer->locker, r->next.locker) != 0) {
        sl_journal_free(SL_TAKE(s->pending->prod.journal));
        SL_TRY(sl_offload_choose_locker(s->sl, &s->pending->prod, answer->locker, &args, err));
        (void)snprintf(r->next.locker, sizeof r->next.locker, "%.*s", (int)SL_ALIAS_MAX,
                       answer->locker);
    }
    /* These paths are on the first card. */
    args.leave_out_count = args.deleted_count = 0;
    args.not_needed = whole_card;
    args.not_needed_count = answer->clips_not_needed ? 1 : 0;
    r->next.args = args;
    if (answer->card[0] != '\0')
        (void)snprintf(r->next.path, sizeof r->next.path, "%s", answer->card);
    if (answer->shrink != SL_UNPLUG_SHRINK_SAME)
        r->next.shrink = answer->shrink == SL_UNPLUG_SHRINK_YES;
    return SL_OK;
}

static sl_rc copy_all_cards(struct run *r, const struct sl_queued *first, struct sl_err *err)
{
    const struct sl_offload *job = r->setup->job;
    struct sl_unplug_answer answer;
    struct sl_err refusal = { 0 };

    (void)snprintf(r->next.path, sizeof r->next.path, "%s", first->card);
    (void)snprintf(r->next.locker, sizeof r->next.locker, "%s",
                   job->locker != NULL ? job->locker : "");
    r->next.args = *r->setup->args;
    r->next.shrink = job->shrink;
    SL_TRY(copy_card(r, first->roll, &refusal, err));
    if (refusal.rc != SL_OK)
        return sl_fail_from(err, refusal.rc, &refusal);
    while (sl_evening_ask_for_card(r->evening, refusal.rc != SL_OK ? &refusal : NULL, &answer))
        if (take_settings_from_answer(r, &answer, &refusal) == SL_OK)
            SL_TRY(copy_card(r, answer.roll, &refusal, err));
    return SL_OK;
}

/* ---- updating the disks ---- */

/* Returns any card's verdict, or NULL if no update should follow. Without a verdict, the user needs
 * the error at once, and not after an hour of copying. */
static const struct sl_verdict *find_verdict_before_update(const struct run *r)
{
    const struct sl_verdict *verdict = NULL;

    if (sl_evening_was_given_up(r->evening) || sl_check_cancelled(r->setup->sl, NULL) != SL_OK)
        return NULL;
    for (size_t i = 0; i < r->count; i++) {
        if (r->results[i].outcome.rc == SL_E_CANCELLED)
            return NULL;
        if (r->results[i].verdict.sentence[0] != '\0')
            verdict = &r->results[i].verdict;
    }
    return verdict;
}

static void update_disks(const struct run *r, struct sl_offload_update *ret)
{
    const struct sl_offload_args *from = r->setup->args;
    const struct sl_update_args args = { .os = from->os,
                                         .reporter = from->reporter,
                                         .home = from->home,
                                         .vault = from->vault,
                                         .one_thread = from->one_thread,
                                         .low_memory = from->low_memory,
                                         .without = from->without };

    ret->attempted = true;
    if (sl_update_disks(&args, &ret->updated, &ret->outcome) == SL_OK)
        ret->outcome = (struct sl_err){ 0 };
}

static void list_unfinished_offloads(const struct sl_offload_evening *s)
{
    struct sl_offload_update *update = s->job->update;
    struct sl_err cause = { 0 };

    update->has_unfinished_times =
        sl_state_list_times(s->args->home, s->args->vault, &update->unfinished_times,
                            &update->unfinished, &cause) == SL_OK;
    if (!update->has_unfinished_times)
        sl_warn(s->sl, SL_CAUSE(&cause), "%s", cause.text);
}

/* ---- the whole evening ---- */

static sl_rc finish_with_disks(struct run *r, struct sl_err *err)
{
    const struct sl_offload_evening *s = r->setup;
    const struct sl_vault *vault = s->args->vault;
    const struct sl_verdict *verdict =
        s->job->update != NULL ? find_verdict_before_update(r) : NULL;

    if (verdict != NULL) {
        update_disks(r, s->job->update);
        r->has_unsampled_writes |= s->job->update->outcome.rc == SL_E_CANCELLED;
    }
    /* SAFE-34: small proxies, the last entries of a card that was not read back, or an update may
     * have overwritten a safe card. An update that is not stopped reads the samples itself. */
    if (r->has_unsampled_writes)
        (void)sl_samples_reread(vault, UINT32_MAX, SL_SAMPLES_ALL, true, s->args->reporter);
    if (verdict != NULL)
        sl_offload_report_rotation(s->sl, s->job, &s->pending->prod, verdict,
                                   &r->results[r->last_reported].outcome);
    if (r->has_unsampled_writes || verdict != NULL)
        SL_TRY(sl_samples_refuse_counterfeit(vault, ~r->known_counterfeits, err));
    sl_evening_ask_to_eject(r->evening);
    return SL_OK;
}

static sl_rc copy_and_prove(struct run *r, const struct sl_queued *first, struct sl_err *err)
{
    const struct sl_offload_args *args = r->setup->args;
    const bool takes_more = r->setup->job->more_cards != NULL && !r->setup->job->one_card;

    r->known_counterfeits = sl_samples_counterfeit_disks(args->vault);
    SL_TRY(sl_evening_new(args, takes_more ? SL_UNPLUG_CARDS_MAX : 1, &r->evening, err));
    SL_TRY(copy_all_cards(r, first, err));
    while (sl_evening_has_waiting_card(r->evening)) {
        struct sl_err outcome = { 0 };
        size_t number = 0;
        outcome.rc = sl_evening_finish_next_card(r->evening, &number, &r->verdict, &outcome);
        if (outcome.rc == SL_OK) /* Discard any error from which the offload recovered. */
            outcome = (struct sl_err){ 0 };
        SL_TRY(report_card(r, number, &outcome, err));
    }
    return finish_with_disks(r, err);
}

sl_rc sl_offload_run_evening(const struct sl_offload_evening *setup, const struct sl_queued *first,
                             struct sl_err *worst, struct sl_err *err)
{
    struct run *r = calloc(1, sizeof *r);

    SL_TRY(sl_check_alloc(r, err));
    r->setup = setup;
    /* An offload that became guided only by the user's answer still has its locker's key. */
    sl_production_wipe_reading_keys(&setup->pending->prod, -1);
    const sl_rc rc = copy_and_prove(r, first, err);
    if (rc == SL_OK)
        (void)sl_offload_fail_with_worst_result(r->results, r->count, worst);
    sl_evening_free(r->evening);
    if (setup->job->update != NULL)
        list_unfinished_offloads(setup);
    for (size_t i = 0; i < SL_UNPLUG_CARDS_MAX; i++)
        sl_report_local_free(r->cards[i].report);
    free(r);
    return rc;
}
