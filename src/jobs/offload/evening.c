/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the cards of an evening (evening.h): admits each one, holds its offload open while it waits
 * for the read-back, and concludes that offload when the card has returned.
 */
#include "offload/evening.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/counterfeit.h"
#include "offload/internal.h"
#include "update/kept_entries.h"

sl_rc sl_evening_new(const struct sl_offload_args *args, size_t cards_max, struct sl_evening **ret,
                     struct sl_err *err)
{
    struct sl_evening *e = calloc(1, sizeof *e);

    SL_TRY(sl_check_alloc(e, err));
    e->args = args;
    e->cards_max = cards_max;
    *ret = e;
    return SL_OK;
}

void sl_evening_free(struct sl_evening *e)
{
    if (e == NULL)
        return;
    for (size_t i = 0; i < e->count; i++)
        (void)sl_offload_close(e->cards[i].waiting, SL_OK, NULL);
    sl_wipe(e, sizeof *e); /* The struct contains the cards' identities. */
    free(e);
}

/* ---- finding a card ---- */

const struct evening_card *sl_unplug_card_with_identity(const struct sl_evening *e,
                                                        const struct sl_card_identity *identity)
{
    for (size_t i = 0; i < e->count; i++)
        if (e->cards[i].has_identity &&
            memcmp(e->cards[i].identity, identity->card, sizeof identity->card) == 0)
            return &e->cards[i];
    return NULL;
}

struct waiting_cards sl_unplug_waiting_cards(const struct sl_evening *e)
{
    struct waiting_cards ret = { 0 };

    for (size_t i = 0; i < e->count; i++)
        if (e->cards[i].waiting != NULL)
            ret.at[ret.count++] = e->cards[i].waiting;
    return ret;
}

bool sl_evening_has_waiting_card(const struct sl_evening *e)
{
    return sl_unplug_waiting_cards(e).count > 0;
}

/* Returns e->count for a new name. */
static size_t find_roll(const struct sl_evening *e, const char *roll)
{
    size_t i = 0;

    while (i < e->count && strcmp(e->cards[i].roll, roll) != 0)
        i++;
    return i;
}

/* ---- admitting a card (PAGE-13) ---- */

static sl_rc fail_name_taken(const char *roll, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("roll-name-taken", .roll = roll),
                      _("two cards cannot both become roll '%s'"), roll);
}

sl_rc sl_evening_number_card(const struct sl_evening *e, const char *roll, size_t *ret,
                             struct sl_err *err)
{
    const size_t number = find_roll(e, roll);

    /* A copy that is made after the unplugging could be read back from the cache. */
    if (number == e->cards_max || e->copying_is_over)
        return sl_fail(err, SL_E_USAGE, _("this offload takes no more cards"));
    if (e->cards[number].waiting != NULL)
        return fail_name_taken(roll, err);
    *ret = number;
    return SL_OK;
}

/* Two cards with one identity could not be distinguished when they return. And if another card took
 * the name of a failed one, its verdict would seem to cover that card. */
static sl_rc refuse_duplicate(const struct sl_evening *e, const struct evening_card *card,
                              const struct offload *o, struct sl_err *err)
{
    const struct evening_card *same = sl_unplug_card_with_identity(e, &o->identity);

    if (same != NULL && same != card)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("card-already-copied", .roll = same->roll),
                          _("this card is already part of this offload, as roll '%s'"), same->roll);
    return same == NULL && card->has_identity ? fail_name_taken(card->roll, err) : SL_OK;
}

/* The caller closes *ret, even after a failure. */
static sl_rc open_new_card(const struct sl_evening *e, const struct evening_card *card,
                           const struct sl_offload_args *args, struct offload **ret,
                           struct sl_err *err)
{
    struct sl_offload_args run = *args;

    SL_TRY(sl_counterfeit_leave_out_disks(&run, err));
    SL_TRY(sl_unplug_ask_to_connect_keepers(e, &run, err));
    const uint32_t late =
        run.unread_keepers != 0 ? sl_offload_survey_disks(&run).connected & run.unread_keepers : 0;
    if (late != 0)
        SL_TRY(run.refuse_late_news(&run, late, err));
    SL_TRY(sl_offload_open(&run, ret, err));
    return refuse_duplicate(e, card, *ret, err);
}

/* `identity` is NULL if the card could not be listed. */
static void add_card(struct sl_evening *e, size_t number, const char *roll,
                     const struct sl_card_identity *identity)
{
    struct evening_card *card = &e->cards[number];

    if (number == e->count)
        e->count++;
    (void)snprintf(card->roll, sizeof card->roll, "%s", roll);
    if (identity == NULL)
        return;
    memcpy(card->identity, identity->card, sizeof card->identity);
    card->has_identity = true;
}

/* ---- copying a card ---- */

static sl_rc confirm_and_copy(struct sl_evening *e, struct offload *o, struct sl_err *err)
{
    SL_TRY(sl_offload_choose_keepers(o, err));
    SL_TRY(sl_unplug_new(e, o, err));
    SL_TRY(sl_unplug_confirm_start(o, err));
    SL_TRY(sl_offload_store_card(o, err));
    /* A disk may have filled up with the last packs. The user must know before unplugging. */
    sl_offload_report_progress(o);
    SL_TRY(sl_unplug_fail_if_keeper_gone(o, err));
    /* The upload queues hold the disks open. */
    sl_uploader_free(SL_TAKE(o->uploader));
    return SL_OK;
}

/* A waiting card keeps only what its read-back and its verdict need. */
static void free_memory_of_copying(struct offload *o)
{
    sl_hashing_stop_worker(o);
    sl_offload_free_pack_buffers(o);
    sl_manifest_writer_free(SL_TAKE(o->reader.manifest));
    sl_offload_mhl_free_memory(o);
    sl_reports_free_unless_wanted(o);
}

/* Elsewhere than in a browser, a file also seems to be deleted when its disk is unplugged. */
static bool has_folder_changed(const struct unplug *u, const struct sl_err *err)
{
    const struct sl_err *cause = u->card == CARD_DIFFERS ? &u->card_error : err;

    return u->is_folder && u->in_browser && cause != NULL &&
           strcmp(cause->meaning.kinds[0], "card-file-changed") == 0;
}

/* PAGE-19. A changed folder has another identity, so no run could finish this roll. Its saved state
 * would warn for ever of a card that does not exist, and its name would stay taken. */
static sl_rc close_card(struct offload *o, sl_rc rc, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (rc == SL_OK || o == NULL || o->unplug == NULL || !has_folder_changed(o->unplug, err))
        return sl_offload_close(o, rc, err);
    struct sl_evening *e = o->unplug->evening;
    e->cards[find_roll(e, o->args->roll)].has_identity = false;
    if (sl_kept_entries_request_verification(o->args->home, o->args->vault, &cause) != SL_OK)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
    if (o->state_file != NULL)
        sl_offload_delete_resume_state(o);
    return sl_offload_close(o, rc, err);
}

static sl_rc conclude_card(struct offload *o, struct sl_verdict *verdict, struct sl_err *err)
{
    sl_unplug_end_steps(o);
    return close_card(o, sl_offload_conclude(o, verdict, err), err);
}

sl_rc sl_evening_copy_card(struct sl_evening *e, const struct sl_offload_args *args,
                           enum sl_evening_card_state *state, struct sl_verdict *verdict,
                           struct sl_err *err)
{
    struct offload *o = NULL;
    size_t number = 0;

    *state = SL_EVENING_REFUSED;
    SL_TRY(sl_evening_number_card(e, args->roll, &number, err));
    sl_rc rc = open_new_card(e, &e->cards[number], args, &o, err);
    if (e->count > 0 && (rc == SL_E_USAGE || rc == SL_E_MISSING))
        return sl_offload_close(o, rc, err);
    const struct sl_card_identity *identity = rc == SL_OK ? &o->identity : NULL;
    if (rc == SL_OK)
        rc = confirm_and_copy(e, o, err);
    if (e->count > 0 && rc == SL_E_CANCELLED && strcmp(err->kind, "not-started") == 0) {
        *state = SL_EVENING_DROPPED;
        return sl_offload_close(o, rc, err);
    }
    *state = SL_EVENING_FINISHED;
    add_card(e, number, args->roll, identity);
    if (rc != SL_OK)
        return close_card(o, rc, err);
    if (!sl_unplug_guide_card_removal(o))
        return conclude_card(o, verdict, err);
    free_memory_of_copying(o);
    e->cards[number].waiting = o;
    *state = SL_EVENING_WAITING;
    return SL_OK;
}

bool sl_evening_ask_for_card(struct sl_evening *e, const struct sl_err *problem,
                             struct sl_unplug_answer *ret)
{
    const struct sl_unplug_request request = { .step = SL_UNPLUG_NEXT_CARD,
                                               .again = problem != NULL,
                                               .problem = problem };

    if (!e->wants_more || e->gave_up || e->count == e->cards_max)
        return false;
    *ret = sl_unplug_prompt_step(e, NULL, request, 0);
    e->gave_up = ret->reply == SL_UNPLUG_STOP;
    if (ret->reply == SL_UNPLUG_YES)
        sl_unplug_note_keepers_gone_with_card(e);
    return ret->reply == SL_UNPLUG_YES;
}

/* ---- proving the copies ---- */

sl_rc sl_evening_finish_next_card(struct sl_evening *e, size_t *number, struct sl_verdict *verdict,
                                  struct sl_err *err)
{
    if (!e->copying_is_over)
        sl_unplug_guide_disk_removals(e);
    e->copying_is_over = true;
    struct offload *o = sl_unplug_guide_read_back(e);
    *number = find_roll(e, o->args->roll);
    e->cards[*number].waiting = NULL;
    *verdict = (struct sl_verdict){ 0 };
    return conclude_card(o, verdict, err);
}

bool sl_evening_was_given_up(const struct sl_evening *e)
{
    return e->gave_up;
}

bool sl_evening_ejects_before_verdict(const struct sl_evening *e)
{
    return e->count == 1 && !e->args->update_follows;
}

void sl_evening_ask_to_eject(struct sl_evening *e)
{
    if (!sl_evening_ejects_before_verdict(e) && !sl_unplug_guide_ejection(e, NULL))
        sl_reporter_warn(e->args->reporter, SL_TAG("eject-disks"),
                         _("the disks were written to after they were read back: eject each one "
                           "before you unplug it, or it may be damaged"));
}

sl_rc sl_evening_run_one_card(const struct sl_offload_args *args, struct sl_verdict *verdict,
                              struct sl_err *err)
{
    SL_AUTO_FREE(evening) *e = NULL;
    enum sl_evening_card_state state = SL_EVENING_REFUSED;
    size_t number = 0;

    SL_TRY(sl_evening_new(args, 1, &e, err));
    const sl_rc rc = sl_evening_copy_card(e, args, &state, verdict, err);
    return state == SL_EVENING_WAITING ? sl_evening_finish_next_card(e, &number, verdict, err) : rc;
}
