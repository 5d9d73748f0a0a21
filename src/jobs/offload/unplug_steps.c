/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Guides the user through unplugging, and watches what really disappears and returns (PAGE-4 to
 * PAGE-7). Each card goes first, which shows the keepers that are on it, and stays out. The disks
 * follow in any order, because the user may not know which disk is which keeper. The long reading
 * comes last, so that the user is needed for only a few minutes.
 */
#include <stdio.h>
#include <string.h>

#include "audit/disk_watch.h"
#include "base/message.h"
#include "offload/internal.h"
#include "offload/proxies.h"
#include "update/update.h"

/* ---- detecting which disks are connected ---- */

static void pause_between_polls(const struct sl_evening *e)
{
    e->args->os->sleep_ms(e->args->os->self, SL_DISK_POLL_MS);
}

static uint32_t connected_keepers(const struct sl_evening *e, uint32_t among)
{
    return sl_disk_watch_connected(e->args->os, e->args->vault, among);
}

struct device_set {
    uint32_t keepers;
    const struct offload *card; /* or NULL */
};

/* Returns the part of `watched` that is missing now, and stays missing for SL_DISK_GONE_MS. */
static struct device_set confirm_devices_absent(const struct sl_evening *e,
                                                struct device_set watched)
{
    for (unsigned ms = 0;; ms += SL_DISK_POLL_MS) {
        watched.keepers = sl_disk_watch_absent(e->args->os, e->args->vault, watched.keepers);
        if (watched.card != NULL && !sl_unplug_card_is_gone(watched.card))
            watched.card = NULL;
        if (ms >= SL_DISK_GONE_MS || (watched.keepers == 0 && watched.card == NULL))
            return watched;
        pause_between_polls(e);
    }
}

/* ---- tracking the state of each disk ---- */

static uint32_t slots_of_keepers(const struct offload *o, uint32_t keepers)
{
    uint32_t slots = 0;

    for (size_t i = 0; i < o->slot_count; i++)
        slots |= (keepers >> o->slots[i].queue.keeper_index & 1) << i;
    return slots;
}

static void set_pull_state(struct sl_evening *e, uint32_t keepers, enum sl_pull_state pull)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        if ((keepers >> i & 1) != 0)
            e->pull[i] = pull;
}

/* Returns the keepers in the state `pull` that could still count for this card. */
static uint32_t usable_keepers(const struct offload *o, enum sl_pull_state pull)
{
    const struct sl_evening *e = o->unplug->evening;
    uint32_t keepers = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        const struct unplug_slot *s = &o->unplug->slots[i];
        const unsigned keeper = o->slots[i].queue.keeper_index;
        if (e->pull[keeper] == pull && s->pull != SL_PULL_NOT_ASKED &&
            s->overlap != SL_DOMAIN_ON_CARD && !sl_copy_is_lost(o->slots[i].copy_state))
            keepers |= 1u << keeper;
    }
    return keepers & ~e->on_cards;
}

static uint32_t keepers_of_waiting_cards(const struct sl_evening *e, enum sl_pull_state pull)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(e);
    uint32_t keepers = 0;

    for (size_t i = 0; i < waiting.count; i++)
        keepers |= usable_keepers(waiting.at[i], pull);
    return keepers;
}

static uint32_t keepers_expected_connected(const struct sl_evening *e)
{
    return keepers_of_waiting_cards(e, SL_PULL_NONE) |
           keepers_of_waiting_cards(e, SL_PULL_RETURNED);
}

static void mark_keepers_failing_write_test(struct sl_evening *e, uint32_t keepers)
{
    set_pull_state(e, sl_disk_watch_failing_write_test(e->args->os, e->args->vault, keepers),
                   SL_PULL_UNRESPONSIVE);
}

/* ---- asking the user ---- */

static struct sl_unplug_answer
ask_unless_given_up(const struct offload *o, struct sl_unplug_request request, uint32_t keepers)
{
    struct sl_evening *e = o->unplug->evening;
    struct sl_unplug_answer answer = { .reply = SL_UNPLUG_STOP };

    if (!e->gave_up)
        answer = sl_unplug_prompt_step(e, o, request, keepers);
    e->gave_up = answer.reply == SL_UNPLUG_STOP;
    return answer;
}

static enum sl_unplug_reply ask_about_disks(const struct offload *o, enum sl_unplug_step step,
                                            uint32_t keepers, bool again)
{
    const struct sl_unplug_request request = { .step = step, .again = again };

    return ask_unless_given_up(o, request, keepers).reply;
}

/* Keepers that the user does not reconnect are marked as gone. Meanwhile, the write test is
 * repeated for `retested`: an ejected disk may be pulled out at any moment (PAGE-15). */
static void ask_to_reconnect_disks(const struct offload *o, uint32_t keepers, uint32_t retested)
{
    struct sl_evening *e = o->unplug->evening;

    for (bool again = false;
         keepers != 0 && ask_about_disks(o, SL_UNPLUG_RETURN_DISK, keepers, again) == SL_UNPLUG_YES;
         again = true)
        for (unsigned ms = 0;
             (keepers &= ~connected_keepers(e, keepers)) != 0 && ms < SL_DISK_RETURN_MS;
             ms += SL_DISK_POLL_MS) {
            if (ms % SL_DISK_RETEST_MS == 0)
                mark_keepers_failing_write_test(e, retested);
            pause_between_polls(e);
        }
    set_pull_state(e, keepers, SL_PULL_GONE);
}

/* A keeper that is already missing before a step would seem to be on the disk that is unplugged in
 * that step. */
static void ask_to_connect_missing(const struct offload *o, uint32_t keepers)
{
    ask_to_reconnect_disks(o, keepers & ~connected_keepers(o->unplug->evening, keepers), 0);
}

/* ---- pulling a card, and then the disks ---- */

static void note_keepers_after_copying(struct offload *o)
{
    for (size_t i = 0; i < o->slot_count; i++) {
        struct unplug_slot *s = &o->unplug->slots[i];
        s->location = o->slots[i].queue.location;
        s->overlap = sl_domain_overlap_with_card(
            &(struct sl_domain_keeper){ o->slots[i].info, &s->location }, &o->card_location);
        if (o->slots[i].queue.waiting > 0)
            s->pull = SL_PULL_NOT_ASKED;
    }
}

/* Returns false if the card is still there. */
static bool confirm_card_pulled(struct offload *o, uint32_t connected_before)
{
    struct unplug *u = o->unplug;
    struct sl_evening *e = u->evening;
    const struct device_set gone =
        confirm_devices_absent(e, (struct device_set){ connected_before, o });
    char copy[SL_PATH_MAX + 1];

    if (gone.card == NULL)
        return false;
    u->card = CARD_PULLED;
    /* If another drive holds a copy of the card, do not search the drives later: the copy could be
     * read instead of the card. */
    u->seeks_card = o->os->cannot_bypass_cache && !sl_unplug_find_card(o, copy);
    e->on_cards |= gone.keepers;
    for (size_t i = 0; i < o->slot_count; i++)
        if (u->slots[i].overlap == SL_DOMAIN_ON_CARD)
            e->on_cards |= 1u << o->slots[i].queue.keeper_index;
    mark_keepers_failing_write_test(e, connected_before & ~gone.keepers);
    return true;
}

void sl_unplug_note_keepers_gone_with_card(struct sl_evening *e)
{
    const uint32_t expected = e->needs_claim ? keepers_expected_connected(e) : 0;

    e->on_cards |= expected & ~connected_keepers(e, expected);
}

/* PAGE-16. This cannot wait for the disks, because the user may go on working in the folder. */
static bool reread_local_folder(struct offload *o)
{
    struct unplug *u = o->unplug;

    u->is_local = u->is_folder = true;
    u->card = CARD_PULLED;
    sl_unplug_read_back(o, 0);
    u->evening->wants_more |= u->card == CARD_SAME;
    return u->card == CARD_SAME;
}

static bool ask_to_pull_card(struct offload *o)
{
    struct sl_evening *e = o->unplug->evening;
    struct sl_unplug_request request = { .step = SL_UNPLUG_PULL_CARD,
                                         .roll = o->args->roll,
                                         .more = e->count < e->cards_max };

    for (;; request.again = true) {
        ask_to_connect_missing(o, usable_keepers(o, SL_PULL_NONE));
        /* PAGE-14: a keeper of an earlier card may be on this card. */
        const uint32_t before =
            usable_keepers(o, SL_PULL_NONE) | connected_keepers(e, keepers_expected_connected(e));
        const enum sl_unplug_reply reply = ask_unless_given_up(o, request, 0).reply;
        if (reply == SL_UNPLUG_LOCAL)
            return reread_local_folder(o);
        if (reply != SL_UNPLUG_YES && reply != SL_UNPLUG_MORE && reply != SL_UNPLUG_GONE)
            return false;
        if (confirm_card_pulled(o, before)) {
            e->wants_more = reply != SL_UNPLUG_YES;
            e->needs_claim |= reply == SL_UNPLUG_GONE;
            return true;
        }
    }
}

bool sl_unplug_guide_card_removal(struct offload *o)
{
    struct unplug *u = o->unplug;

    note_keepers_after_copying(o);
    sl_offload_add_card_facts(o, &u->card_facts);
    if (u->card_facts.reasons != 0)
        sl_unplug_reread_card_in_place(o);
    sl_unplug_close_card_for_removal(o);
    return u->card_facts.reasons == 0 &&
           (u->is_local ? reread_local_folder(o) : ask_to_pull_card(o));
}

static void ask_to_unplug_each_disk(struct sl_evening *e, const struct offload *first)
{
    for (bool again = false;;) {
        ask_to_connect_missing(first, keepers_expected_connected(e));
        const uint32_t before = keepers_expected_connected(e),
                       remaining = keepers_of_waiting_cards(e, SL_PULL_NONE);
        if (remaining == 0)
            return;
        const enum sl_unplug_reply reply =
            ask_about_disks(first, SL_UNPLUG_PULL_DISK, remaining, again);
        if (reply != SL_UNPLUG_YES && reply != SL_UNPLUG_GONE)
            return;
        const uint32_t gone =
            confirm_devices_absent(e, (struct device_set){ before, NULL }).keepers;
        again = (gone & remaining) == 0;
        if (gone == 0)
            continue;
        for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
            e->unplugged_with[i] |= (gone >> i & 1) != 0 ? gone : 0;
        mark_keepers_failing_write_test(e, before & ~gone);
        set_pull_state(e, gone, SL_PULL_RETURNED);
        e->needs_claim |= reply == SL_UNPLUG_GONE;
        ask_to_reconnect_disks(first, gone, reply == SL_UNPLUG_GONE ? before & ~gone : 0);
    }
}

static bool are_all_cards_gone(const struct waiting_cards *waiting)
{
    for (size_t i = 0; i < waiting->count; i++)
        if (!waiting->at[i]->unplug->is_local && !sl_unplug_card_is_gone(waiting->at[i]))
            return false;
    return true;
}

/* PAGE-15. Returns false if the user says no. Only now is each card known to be out of its reader,
 * so the write test is repeated, and finds a keeper on another partition of a card. */
static bool ask_for_claim(struct sl_evening *e, const struct waiting_cards *waiting)
{
    for (bool again = false;; again = true) {
        ask_to_connect_missing(waiting->at[0], keepers_expected_connected(e));
        const uint32_t keepers = keepers_expected_connected(e);
        if (ask_about_disks(waiting->at[0], SL_UNPLUG_CLAIM,
                            keepers_of_waiting_cards(e, SL_PULL_RETURNED), again) != SL_UNPLUG_YES)
            return false;
        if (are_all_cards_gone(waiting)) {
            mark_keepers_failing_write_test(e, keepers);
            return true;
        }
    }
}

void sl_unplug_guide_disk_removals(struct sl_evening *e)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(e);

    do {
        ask_to_unplug_each_disk(e, waiting.at[0]);
        if (!e->needs_claim || ask_for_claim(e, &waiting))
            return;
        set_pull_state(e, keepers_of_waiting_cards(e, SL_PULL_RETURNED), SL_PULL_NONE);
    } while (!e->gave_up);
}

/* ---- reading back whichever card returns ---- */

/* Any card may return under the path of any other. *problem is set if a finished card is found. */
static struct offload *find_returned_card(const struct waiting_cards *waiting,
                                          struct sl_err *problem)
{
    for (size_t i = 0; i < waiting->count; i++) {
        const char *path = waiting->at[i]->unplug->card_path;
        if (i > 0 && strcmp(path, waiting->at[i - 1]->unplug->card_path) == 0)
            continue;
        const struct evening_card *card = sl_unplug_recognise_card(waiting->at[i]);
        if (card != NULL && card->waiting != NULL) {
            memmove(card->waiting->unplug->card_path, path, strlen(path) + 1);
            return card->waiting;
        }
        if (card != NULL)
            (void)sl_fail_as(problem, SL_E_USAGE, SL_TAG("card-already-read", .roll = card->roll),
                             _("this is the card of roll '%s', which already has its verdict"),
                             card->roll);
    }
    for (size_t i = 0; i < waiting->count; i++) {
        struct offload *o = waiting->at[i];
        if (o->unplug->seeks_card && sl_unplug_find_card(o, o->unplug->card_path))
            return o;
    }
    return NULL;
}

/* Returns NULL if the user skips the first of these cards, or gives up. */
static struct offload *ask_to_reinsert_card(const struct sl_evening *e,
                                            const struct waiting_cards *waiting)
{
    struct sl_unplug_request request = { .step = SL_UNPLUG_RETURN_CARD,
                                         .roll = waiting->at[0]->args->roll };
    struct sl_err problem;

    for (;; request.again = true) {
        const struct sl_unplug_answer answer = ask_unless_given_up(waiting->at[0], request, 0);
        if (answer.reply != SL_UNPLUG_YES)
            return NULL;
        /* The other cards will probably come through the same reader. */
        for (size_t i = 0; i < waiting->count && answer.card[0] != '\0'; i++) {
            struct unplug *u = waiting->at[i]->unplug;
            (void)snprintf(u->card_path, sizeof u->card_path, "%s", answer.card);
        }
        for (unsigned ms = 0; ms < SL_DISK_RETURN_MS && are_all_cards_gone(waiting);
             ms += SL_DISK_POLL_MS)
            pause_between_polls(e);
        problem = (struct sl_err){ 0 };
        struct offload *o = find_returned_card(waiting, &problem);
        if (o != NULL)
            return o;
        request.problem = problem.rc != SL_OK ? &problem : NULL;
    }
}

static uint32_t keepers_not_read_back(const struct offload *o)
{
    uint32_t keepers = usable_keepers(o, SL_PULL_RETURNED);

    for (size_t i = 0; i < o->slot_count; i++)
        if (o->unplug->slots[i].read_back != SL_COPY_UNREACHABLE)
            keepers &= ~(1u << o->slots[i].queue.keeper_index);
    return keepers;
}

/* If a disk is disconnected during the read-back, only that disk is read again. */
static void read_back_card_and_roll(struct offload *o)
{
    struct unplug *u = o->unplug;
    const struct sl_evening *e = u->evening;

    do {
        ask_to_connect_missing(o, keepers_not_read_back(o));
        if (!e->gave_up)
            sl_unplug_read_back(o, slots_of_keepers(o, keepers_not_read_back(o)));
        /* SAFE-4: check that the card is still present and unchanged, because reading the disks may
         * have taken hours longer. */
        if (u->card == CARD_SAME && !u->is_local && !sl_unplug_card_is_back(o))
            u->card = CARD_PULLED;
    } while (!e->gave_up && u->card == CARD_SAME &&
             keepers_not_read_back(o) != connected_keepers(e, keepers_not_read_back(o)));
}

struct offload *sl_unplug_guide_read_back(struct sl_evening *e)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(e);

    for (size_t i = 0; i < waiting.count; i++)
        if (waiting.at[i]->unplug->is_local) {
            read_back_card_and_roll(waiting.at[i]);
            return waiting.at[i];
        }
    for (;;) {
        struct offload *o = ask_to_reinsert_card(e, &waiting);
        if (o == NULL)
            return waiting.at[0];
        read_back_card_and_roll(o);
        if (o->unplug->card != CARD_PULLED)
            return o;
    }
}

/* ---- after the read-back ---- */

void sl_unplug_end_steps(struct offload *o)
{
    const struct sl_evening *e = o->unplug->evening;

    for (size_t i = 0; i < o->slot_count; i++) {
        struct unplug_slot *s = &o->unplug->slots[i];
        const unsigned keeper = o->slots[i].queue.keeper_index;
        if (s->pull != SL_PULL_NOT_ASKED && !sl_copy_is_lost(o->slots[i].copy_state))
            s->pull = e->pull[keeper];
        s->unplugged_with = slots_of_keepers(o, e->unplugged_with[keeper]);
        if ((e->on_cards >> keeper & 1) != 0)
            s->overlap = SL_DOMAIN_ON_CARD;
        /* Record which keepers lost data, so that the next run sends the card again. */
        if (sl_copy_is_lost(s->read_back))
            o->state.held_or_spooled &= ~(1u << keeper);
    }
    o->unplug->finished = true;
}

/* This happens only after the first card, because small proxies that are written later would be
 * read from the cache. */
static void read_back_updates(const struct offload *o)
{
    struct sl_evening *e = o->unplug->evening;
    const struct sl_update_args args = { .os = o->os,
                                         .reporter = o->args->reporter,
                                         .home = o->args->home,
                                         .vault = o->args->vault,
                                         .one_thread = o->args->one_thread,
                                         .low_memory = o->args->low_memory };
    const uint32_t keepers =
        usable_keepers(o, SL_PULL_RETURNED) | keepers_of_waiting_cards(e, SL_PULL_RETURNED);
    struct sl_err cause = { 0 };

    if (keepers == 0 || e->gave_up || e->updates_are_read)
        return;
    e->updates_are_read = true;
    const sl_rc rc = sl_update_read_back(&args, keepers, &cause);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

bool sl_unplug_guide_ejection(const struct sl_evening *e, const struct offload *o)
{
    const bool proxies_follow = o != NULL && sl_proxy_roll_will_shrink(o->args->proxies);
    struct sl_unplug_request request = { .step = SL_UNPLUG_EJECT };
    uint32_t keepers = 0;

    /* Ask only about disks that were unplugged before. The others may be internal disks. */
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        keepers |= e->unplugged_with[i];
    for (; (keepers = connected_keepers(e, keepers)) != 0; request.again = true)
        if (proxies_follow || sl_unplug_prompt_step(e, o, request, keepers).reply != SL_UNPLUG_YES)
            return false;
    return true;
}

void sl_unplug_finish_with_disks(struct offload *o)
{
    read_back_updates(o);
    if (sl_evening_ejects_before_verdict(o->unplug->evening))
        o->unplug->not_ejected = !sl_unplug_guide_ejection(o->unplug->evening, o);
}
