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

#define LOOK_MS   250u
#define GONE_MS   3000u /* PAGE-4 */
#define RETURN_MS 5000u /* a desktop has mounted a disk by then */

/* ---- looking ---- */

static sl_rc open_seat(const struct offload *o, size_t seat, struct sl_keeper **ret)
{
    return sl_vault_reach(o->os, o->in->vault, o->seats[seat].lane.place, false, ret, NULL);
}

/* With two copies of a keeper's folder connected, nobody knows which one was unplugged. */
static uint32_t connected(const struct offload *o, uint32_t among)
{
    uint32_t seats = 0;

    for (size_t i = 0; i < o->seat_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((among >> i & 1) != 0 && open_seat(o, i, &k) == SL_OK && k->copy[0] == '\0')
            seats |= 1u << i;
    }
    return seats;
}

/* A keeper that gives any other error is neither connected nor gone. */
static uint32_t not_found(const struct offload *o, uint32_t among)
{
    uint32_t seats = 0;

    for (size_t i = 0; i < o->seat_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        const sl_rc rc = (among >> i & 1) != 0 ? open_seat(o, i, &k) : SL_OK;
        seats |= rc == SL_E_RETRY || rc == SL_E_MISSING ? 1u << i : 0;
    }
    return seats;
}

struct gone {
    uint32_t seats;
    bool card;
};

/* Returns the part of `watched` that is missing now, and stays missing for GONE_MS. */
static struct gone watch(const struct offload *o, struct gone watched)
{
    for (unsigned ms = 0;; ms += LOOK_MS) {
        watched.seats = not_found(o, watched.seats);
        watched.card = watched.card && sl_unplug_card_is_gone(o);
        if (ms >= GONE_MS || (watched.seats == 0 && !watched.card))
            return watched;
        o->os->sleep_ms(o->os->self, LOOK_MS);
    }
}

/* ---- recording ---- */

static void set_pull(struct unplug *u, uint32_t seats, enum sl_pull pull)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        if ((seats >> i & 1) != 0)
            u->seats[i].pull = pull;
}

/* The seats in this state that can still come to count. */
static uint32_t seats_in(const struct offload *o, enum sl_pull pull)
{
    uint32_t seats = 0;

    for (size_t i = 0; i < o->seat_count; i++) {
        const struct unplug_seat *s = &o->unplug->seats[i];
        const struct known *k = &o->seats[i];
        if (s->pull == pull && s->tie != SL_DISK_ON_CARD && k->lane.waiting == 0 &&
            !sl_copy_lost(k->held))
            seats |= 1u << i;
    }
    return seats;
}

static uint32_t candidates(const struct offload *o)
{
    return seats_in(o, SL_PULL_NONE) | seats_in(o, SL_PULL_BACK);
}

/* PAGE-5: a folder can still be listed from memory after its disk has gone. Only a keeper that
 * stores a new file now is known to be on another disk than the one in the user's hand. */
static void probe(struct offload *o, uint32_t seats)
{
    for (size_t i = 0; i < o->seat_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((seats >> i & 1) != 0 &&
            (open_seat(o, i, &k) != SL_OK || sl_keeper_dir_probe(k, NULL) != SL_OK))
            o->unplug->seats[i].pull = SL_PULL_UNRESPONSIVE;
    }
}

/* ---- the steps ---- */

/* Returns true if the user says that the step is done. */
static bool ask(struct offload *o, enum sl_unplug_step step, uint32_t seats, bool again)
{
    struct unplug *u = o->unplug;

    if (u->gave_up)
        return false;
    const struct sl_unplug_answer answer = sl_unplug_show(o, step, seats, again);
    u->gave_up = answer.reply == SL_UNPLUG_STOP;
    if (step == SL_UNPLUG_RETURN_CARD && answer.card[0] != '\0')
        (void)snprintf(u->card_path, sizeof u->card_path, "%s", answer.card);
    return answer.reply == SL_UNPLUG_YES;
}

/* Those that the user does not bring back are marked as gone. */
static void want_back(struct offload *o, uint32_t seats)
{
    for (bool again = false; seats != 0 && ask(o, SL_UNPLUG_RETURN_DISK, seats, again);
         again = true)
        for (unsigned ms = 0; (seats &= ~connected(o, seats)) != 0 && ms < RETURN_MS; ms += LOOK_MS)
            o->os->sleep_ms(o->os->self, LOOK_MS);
    set_pull(o->unplug, seats, SL_PULL_GONE);
}

/* A keeper that is missing before a step would seem to go with whatever is pulled in it. */
static void want_all_connected(struct offload *o)
{
    const uint32_t seats = candidates(o);

    want_back(o, seats & ~connected(o, seats));
}

static void pull_card(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool again = false; u->card == CARD_NOT_PULLED; again = true) {
        want_all_connected(o);
        const uint32_t before = candidates(o);
        if (!ask(o, SL_UNPLUG_PULL_CARD, 0, again))
            return;
        const struct gone gone = watch(o, (struct gone){ before, true });
        if (!gone.card)
            continue;
        u->card = CARD_PULLED;
        char copy[SL_PATH_MAX + 1]; /* a copy of the card must not be read in its place */
        u->seeks_card = o->os->proves_nothing && !sl_unplug_find_card(o, copy);
        for (size_t i = 0; i < o->seat_count; i++)
            if ((gone.seats >> i & 1) != 0)
                u->seats[i].tie = SL_DISK_ON_CARD;
        probe(o, before & ~gone.seats);
    }
}

static void pull_disks(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool again = false;;) {
        want_all_connected(o);
        const uint32_t before = candidates(o), left = seats_in(o, SL_PULL_NONE);
        if (left == 0 || !ask(o, SL_UNPLUG_PULL_DISK, left, again))
            return;
        const uint32_t gone = watch(o, (struct gone){ before, false }).seats;
        again = (gone & left) == 0;
        if (gone == 0)
            continue;
        for (size_t i = 0; i < o->seat_count; i++)
            u->seats[i].went_with |= (gone >> i & 1) != 0 ? gone : 0;
        probe(o, before & ~gone);
        set_pull(u, gone, SL_PULL_BACK);
        want_back(o, gone);
    }
}

static bool want_card_back(struct offload *o)
{
    for (bool again = false; ask(o, SL_UNPLUG_RETURN_CARD, 0, again); again = true) {
        for (unsigned ms = 0; ms < RETURN_MS && sl_unplug_card_is_gone(o); ms += LOOK_MS)
            o->os->sleep_ms(o->os->self, LOOK_MS);
        if (sl_unplug_card_is_back(o) ||
            (o->unplug->seeks_card && sl_unplug_find_card(o, o->unplug->card_path)))
            return true;
    }
    return false;
}

static uint32_t unread(const struct offload *o)
{
    uint32_t seats = seats_in(o, SL_PULL_BACK);

    for (size_t i = 0; i < o->seat_count; i++)
        seats &= o->unplug->seats[i].read != SL_HELD_UNHEARD ? ~(1u << i) : UINT32_MAX;
    return seats;
}

/* A cable that slips during the reading costs only that disk's reading. */
static void read_all(struct offload *o)
{
    struct unplug *u = o->unplug;

    for (bool more = true; more;) {
        if (u->card == CARD_PULLED && !want_card_back(o))
            return;
        want_back(o, unread(o) & ~connected(o, unread(o)));
        if (!u->gave_up)
            sl_read_back(o, unread(o));
        /* SAFE-4: the disks may have taken hours longer than the card. */
        if (u->card == CARD_SAME && !sl_unplug_card_is_back(o))
            u->card = CARD_PULLED;
        more = !u->gave_up && (u->card == CARD_PULLED ||
                               (u->card == CARD_SAME && unread(o) != connected(o, unread(o))));
    }
}

static void note_places(struct offload *o)
{
    for (size_t i = 0; i < o->seat_count; i++) {
        struct unplug_seat *s = &o->unplug->seats[i];
        s->where = o->seats[i].lane.where;
        s->tie = sl_disk_tie_of(&(struct sl_disk_seat){ o->seats[i].info, &s->where }, &o->lies);
    }
}

sl_rc sl_unplug_steps(struct offload *o, struct sl_err *err)
{
    struct unplug *u = o->unplug;

    note_places(o);
    sl_offload_card_facts(o, &u->card_facts);
    sl_unplug_release_card(o);
    if (u->card_facts.known == 0)
        pull_card(o);
    if (u->card == CARD_PULLED) {
        pull_disks(o);
        read_all(o);
    }
    for (size_t i = 0; i < o->seat_count; i++) /* the next run then sends the card again */
        if (sl_copy_lost(u->seats[i].read))
            o->state.kept &= ~(1u << o->seats[i].lane.place);
    u->finished = true;
    return sl_reporter_go_on(o->in->voice, err);
}

void sl_unplug_eject(struct offload *o)
{
    uint32_t seats = 0;

    for (size_t i = 0; i < o->seat_count; i++) /* the others may be built in */
        seats |= o->unplug->seats[i].went_with != 0 ? 1u << i : 0;
    for (bool again = false; (seats = connected(o, seats)) != 0; again = true)
        if (sl_unplug_show(o, SL_UNPLUG_EJECT, seats, again).reply != SL_UNPLUG_YES)
            break;
    o->unplug->not_ejected = seats != 0;
}
