/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Guides the user through unplugging, and watches what really disappears and returns (PAGE-4 to
 * PAGE-7). The card goes first, which shows the keepers that are on it, and stays out. The disks
 * follow in any order, because the user may not know which disk is which keeper. The long reading
 * comes last, so that the user is needed for only a few minutes.
 */
#include <stdio.h>

#include "base/message.h"
#include "offload/internal.h"
#include "offload/proxies.h"
#include "update/update.h"

#define POLL_MS   250u
/* PAGE-4: a disk counts as unplugged only if it stays absent for this long. */
#define GONE_MS   3000u
#define RETURN_MS 5000u /* This is long enough for a desktop to mount a disk that was plugged in. */

/* ---- detecting which disks are connected ---- */

static sl_rc open_keeper(const struct offload *o, size_t slot, struct sl_keeper **ret)
{
    return sl_vault_open_keeper(o->os, o->args->vault, o->slots[slot].queue.keeper_index, false,
                                ret, NULL);
}

/* A keeper does not count as connected while two copies of its folder are present, because we could
 * not tell which one was unplugged. */
static uint32_t connected_slots(const struct offload *o, uint32_t among)
{
    uint32_t slots = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((among >> i & 1) != 0 && open_keeper(o, i, &k) == SL_OK && k->duplicate_path[0] == '\0')
            slots |= 1u << i;
    }
    return slots;
}

/* Only "unreachable" and "not found" count. A keeper that gives any other error is neither
 * connected nor absent. */
static uint32_t absent_slots(const struct offload *o, uint32_t among)
{
    uint32_t slots = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        const sl_rc rc = (among >> i & 1) != 0 ? open_keeper(o, i, &k) : SL_OK;
        slots |= rc == SL_E_RETRY || rc == SL_E_MISSING ? 1u << i : 0;
    }
    return slots;
}

struct device_set {
    uint32_t slots;
    bool card;
};

/* Returns the part of `watched` that is missing now, and stays missing for GONE_MS. */
static struct device_set confirm_devices_absent(const struct offload *o, struct device_set watched)
{
    for (unsigned ms = 0;; ms += POLL_MS) {
        watched.slots = absent_slots(o, watched.slots);
        watched.card = watched.card && sl_unplug_card_is_gone(o);
        if (ms >= GONE_MS || (watched.slots == 0 && !watched.card))
            return watched;
        o->os->sleep_ms(o->os->self, POLL_MS);
    }
}

/* ---- tracking the state of each disk ---- */

static void set_unplug_state_of_slots(struct unplug *u, uint32_t slots, enum sl_pull_state pull)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        if ((slots >> i & 1) != 0)
            u->slots[i].pull = pull;
}

/* Returns the keepers in the state `pull` that could still count for the verdict. */
static uint32_t usable_slots_in_state(const struct offload *o, enum sl_pull_state pull)
{
    uint32_t slots = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        const struct unplug_slot *s = &o->unplug->slots[i];
        const struct keeper_slot *slot = &o->slots[i];
        if (s->pull == pull && s->overlap != SL_DOMAIN_ON_CARD &&
            !sl_copy_is_lost(slot->copy_state))
            slots |= 1u << i;
    }
    return slots;
}

static uint32_t slots_expected_connected(const struct offload *o)
{
    return usable_slots_in_state(o, SL_PULL_NONE) | usable_slots_in_state(o, SL_PULL_RETURNED);
}

/* PAGE-5: a folder can still be listed from memory after its disk has gone. Only a keeper that
 * stores a new file now is known to be on another disk than the one in the user's hand. */
static void mark_keepers_failing_write_test(struct offload *o, uint32_t slots)
{
    for (size_t i = 0; i < o->slot_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((slots >> i & 1) != 0 &&
            (open_keeper(o, i, &k) != SL_OK || sl_keeper_dir_test_round_trip(k, NULL) != SL_OK))
            o->unplug->slots[i].pull = SL_PULL_UNRESPONSIVE;
    }
}

/* ---- guiding the user to unplug and reconnect the card and the disks ---- */

/* Returns true if the user says that the step is done. */
static bool ask_user_to_do_step(struct offload *o, enum sl_unplug_step step, uint32_t slots,
                                bool again)
{
    struct unplug *u = o->unplug;

    if (u->gave_up)
        return false;
    const struct sl_unplug_answer answer = sl_unplug_prompt_step(o, step, slots, again);
    u->gave_up = answer.reply == SL_UNPLUG_STOP;
    if (step == SL_UNPLUG_RETURN_CARD && answer.card[0] != '\0')
        (void)snprintf(u->card_path, sizeof u->card_path, "%s", answer.card);
    return answer.reply == SL_UNPLUG_YES;
}

/* Keepers that the user does not reconnect are marked as gone. */
static void ask_to_reconnect_disks(struct offload *o, uint32_t slots)
{
    for (bool again = false;
         slots != 0 && ask_user_to_do_step(o, SL_UNPLUG_RETURN_DISK, slots, again); again = true)
        for (unsigned ms = 0; (slots &= ~connected_slots(o, slots)) != 0 && ms < RETURN_MS;
             ms += POLL_MS)
            o->os->sleep_ms(o->os->self, POLL_MS);
    set_unplug_state_of_slots(o->unplug, slots, SL_PULL_GONE);
}

/* A keeper that is already missing before a step would seem to be on the disk that is unplugged in
 * that step. */
static void ask_to_connect_missing(struct offload *o)
{
    const uint32_t slots = slots_expected_connected(o);

    ask_to_reconnect_disks(o, slots & ~connected_slots(o, slots));
}

static void guide_card_removal(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool again = false; u->card == CARD_NOT_PULLED; again = true) {
        ask_to_connect_missing(o);
        const uint32_t before = slots_expected_connected(o);
        if (!ask_user_to_do_step(o, SL_UNPLUG_PULL_CARD, 0, again))
            return;
        const struct device_set gone =
            confirm_devices_absent(o, (struct device_set){ before, true });
        if (!gone.card)
            continue;
        u->card = CARD_PULLED;
        /* If another drive holds a copy of the card, do not search the drives later: the copy could
         * be read instead of the card. */
        char copy[SL_PATH_MAX + 1];
        u->seeks_card = o->os->cannot_bypass_cache && !sl_unplug_find_card(o, copy);
        for (size_t i = 0; i < o->slot_count; i++)
            if ((gone.slots >> i & 1) != 0)
                u->slots[i].overlap = SL_DOMAIN_ON_CARD;
        mark_keepers_failing_write_test(o, before & ~gone.slots);
    }
}

static void guide_disk_removals(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool again = false;;) {
        ask_to_connect_missing(o);
        const uint32_t before = slots_expected_connected(o),
                       remaining = usable_slots_in_state(o, SL_PULL_NONE);
        if (remaining == 0 || !ask_user_to_do_step(o, SL_UNPLUG_PULL_DISK, remaining, again))
            return;
        const uint32_t gone = confirm_devices_absent(o, (struct device_set){ before, false }).slots;
        again = (gone & remaining) == 0;
        if (gone == 0)
            continue;
        for (size_t i = 0; i < o->slot_count; i++)
            u->slots[i].unplugged_with |= (gone >> i & 1) != 0 ? gone : 0;
        mark_keepers_failing_write_test(o, before & ~gone);
        set_unplug_state_of_slots(u, gone, SL_PULL_RETURNED);
        ask_to_reconnect_disks(o, gone);
    }
}

static bool ask_to_reinsert_card(struct offload *o)
{
    for (bool again = false; ask_user_to_do_step(o, SL_UNPLUG_RETURN_CARD, 0, again);
         again = true) {
        for (unsigned ms = 0; ms < RETURN_MS && sl_unplug_card_is_gone(o); ms += POLL_MS)
            o->os->sleep_ms(o->os->self, POLL_MS);
        if (sl_unplug_card_is_back(o) ||
            (o->unplug->seeks_card && sl_unplug_find_card(o, o->unplug->card_path)))
            return true;
    }
    return false;
}

static uint32_t slots_not_read_back(const struct offload *o)
{
    uint32_t slots = usable_slots_in_state(o, SL_PULL_RETURNED);

    for (size_t i = 0; i < o->slot_count; i++)
        slots &= o->unplug->slots[i].read_back != SL_COPY_UNREACHABLE ? ~(1u << i) : UINT32_MAX;
    return slots;
}

/* If a disk is disconnected during the read-back, only that disk is read again. */
static void guide_read_back(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool more = true; more;) {
        if (u->card == CARD_PULLED && !ask_to_reinsert_card(o))
            return;
        ask_to_reconnect_disks(o, slots_not_read_back(o) &
                                      ~connected_slots(o, slots_not_read_back(o)));
        if (!u->gave_up)
            sl_unplug_read_back(o, slots_not_read_back(o));
        /* SAFE-4: check that the card is still present and unchanged, because reading the disks may
         * have taken hours longer. */
        if (u->card == CARD_SAME && !sl_unplug_card_is_back(o))
            u->card = CARD_PULLED;
        more =
            !u->gave_up && (u->card == CARD_PULLED ||
                            (u->card == CARD_SAME &&
                             slots_not_read_back(o) != connected_slots(o, slots_not_read_back(o))));
    }
}

static void save_keeper_locations(struct offload *o)
{
    for (size_t i = 0; i < o->slot_count; i++) {
        struct unplug_slot *s = &o->unplug->slots[i];
        s->location = o->slots[i].queue.location;
        s->overlap = sl_domain_overlap_with_card(
            &(struct sl_domain_keeper){ o->slots[i].info, &s->location }, &o->card_location);
    }
}

sl_rc sl_unplug_run_steps(struct offload *o, struct sl_err *err)
{
    struct unplug *u = o->unplug;

    save_keeper_locations(o);
    for (size_t i = 0; i < o->slot_count; i++)
        if (o->slots[i].queue.waiting > 0)
            u->slots[i].pull = SL_PULL_NOT_ASKED;
    sl_offload_add_card_facts(o, &u->card_facts);
    if (u->card_facts.reasons != 0)
        sl_unplug_reread_card_in_place(o);
    sl_unplug_close_card_for_removal(o);
    if (u->card_facts.reasons == 0)
        guide_card_removal(o);
    if (u->card == CARD_PULLED) {
        guide_disk_removals(o);
        guide_read_back(o);
    }
    /* Record which keepers lost data, so that the next run sends the card again. */
    for (size_t i = 0; i < o->slot_count; i++)
        if (sl_copy_is_lost(u->slots[i].read_back))
            o->state.held_or_spooled &= ~(1u << o->slots[i].queue.keeper_index);
    u->finished = true;
    return sl_reporter_check_cancelled(o->args->reporter, err);
}

void sl_unplug_read_back_updates(const struct offload *o)
{
    const struct sl_update_args args = { .os = o->os,
                                         .reporter = o->args->reporter,
                                         .home = o->args->home,
                                         .vault = o->args->vault,
                                         .one_thread = o->args->one_thread,
                                         .low_memory = o->args->low_memory };
    const uint32_t slots = usable_slots_in_state(o, SL_PULL_RETURNED);
    struct sl_err cause = { 0 };
    uint32_t keepers = 0;

    for (size_t i = 0; i < o->slot_count; i++)
        keepers |= (slots >> i & 1) << o->slots[i].queue.keeper_index;
    if (keepers == 0 || o->unplug->gave_up)
        return;
    const sl_rc rc = sl_update_read_back(&args, keepers, &cause);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

void sl_unplug_prompt_to_eject(struct offload *o)
{
    uint32_t slots = 0;

    /* Ask only about disks that were unplugged before. The others may be internal disks. */
    for (size_t i = 0; i < o->slot_count; i++)
        slots |= o->unplug->slots[i].unplugged_with != 0 ? 1u << i : 0;
    for (bool again = false; (slots = connected_slots(o, slots)) != 0; again = true)
        if (sl_proxy_roll_will_shrink(o->args->proxies) ||
            sl_unplug_prompt_step(o, SL_UNPLUG_EJECT, slots, again).reply != SL_UNPLUG_YES)
            break;
    o->unplug->not_ejected = slots != 0;
}
