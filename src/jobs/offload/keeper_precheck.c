/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks every keeper before the card is read: whether it responds, on which disk it is, and
 * whether it has enough free space for its shards.
 */
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "keeper/failure_domains.h"
#include "offload/internal.h"

#define RECORD_BYTES 1536u /* of a file in the roll's MHL and its reports, about */

struct looks {
    struct offload *o;
    struct sl_way way;
    uint64_t space[SL_KEEPERS_MAX]; /* by seat */
};

static sl_rc look_at_seat(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct looks *looks = who;
    struct offload *o = looks->o;
    SL_AUTO_FREE(keeper) *k = NULL;
    size_t seat = 0;

    (void)hand;
    while (o->seats[seat].lane.place != place)
        seat++;
    SL_TRY(sl_way_reach(&looks->way, place, &k, err));
    sl_keeper_place_of(k, &o->seats[seat].lane.where);
    if (o->seats[seat].lane.where.silent) /* S3 is opened without a word to it */
        return sl_fail(err, SL_E_RETRY, _("the server does not respond"));
    if (sl_keeper_space(k, &looks->space[seat], NULL) != SL_OK)
        looks->space[seat] = UINT64_MAX;
    return SL_OK;
}

static void note_look(struct offload *o, struct known *k, sl_rc rc, const struct sl_err *why)
{
    struct sl_lane *l = &k->lane;
    char text[300];

    l->state = rc != SL_OK ? SL_LANE_AWAY : SL_LANE_KEEPS_UP; /* its lane looks again, in a while */
    l->refuses = sl_lane_is_refusal(rc);
    if (rc == SL_OK)
        return;
    (void)snprintf(l->trouble, sizeof l->trouble, "%.*s", (int)strcspn(why->text, "\n"), why->text);
    (void)snprintf(text, sizeof text, _("keeper '%s': %s"), k->info->alias, l->trouble);
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    l->said = true;
}

/* Side by side: whoever does not answer delays nobody's card. */
static void look_at_seats(struct looks *looks)
{
    struct offload *o = looks->o;
    struct sl_asking_all all = { .hands = 1,
                                 .at_once = o->in->one_thread ? 1 : SL_KEEPERS_MAX,
                                 .ask = look_at_seat,
                                 .who = looks };
    struct sl_answers answers;

    for (size_t i = 0; i < o->seat_count; i++) {
        all.places |= 1u << o->seats[i].lane.place;
        looks->space[i] = UINT64_MAX;
    }
    sl_way_begin(&looks->way, o->os, o->in->vault, SL_PATIENCE_GLANCE);
    looks->way.voice = o->in->voice;
    sl_way_each(&looks->way, &all, &answers);
    sl_way_clear(&looks->way);
    for (size_t i = 0; i < o->seat_count; i++)
        note_look(o, &o->seats[i], answers.rc[o->seats[i].lane.place],
                  &answers.why[o->seats[i].lane.place]);
}

/* One full object a pack, and some slips. */
uint64_t sl_looks_bytes_each(const struct offload *o)
{
    uint64_t content = sl_pack_content_bytes(o->in->vault->need);
    uint64_t bytes = o->identity.totals.bytes + o->identity.totals.files * RECORD_BYTES;
    if (o->earlier != NULL)
        bytes -= o->earlier->bytes;
    uint64_t packs = bytes / content + 1 + o->identity.totals.files / 20000;

    return packs * SL_FULL_BYTES + (packs / SL_PART_PACKS_MAX + 8) * SL_SLIP_BYTES;
}

/* Bit j of ret[i]: seat j takes its room from where seat i does, by the rule of the verdict. */
static void who_shares(const struct offload *o, uint32_t ret[SL_KEEPERS_MAX])
{
    struct sl_disk_seat seats[SL_KEEPERS_MAX];

    for (size_t i = 0; i < o->seat_count; i++)
        seats[i] = (struct sl_disk_seat){ o->seats[i].info, &o->seats[i].lane.where };
    sl_disk_losses(seats, o->seat_count, ret);
}

static bool is_away(const struct offload *o, size_t seat)
{
    return o->seats[seat].lane.state == SL_LANE_AWAY;
}

/* What would be needed where seat i lies: keepers that share a disk share its room. */
static uint64_t wanted_at(const struct offload *o, const struct looks *looks, size_t i,
                          uint32_t with, uint64_t each)
{
    const uint64_t *space = looks->space;
    uint64_t wanted = 0;

    for (size_t other = 0; other < o->seat_count; other++)
        if (other == i || (!is_away(o, i) && (with >> other & 1) != 0 &&
                           space[i] / 2 <= space[other] && space[other] / 2 <= space[i]))
            wanted += each;
    return wanted;
}

/* Enough others have room, and so has this machine for what the full ones should hold. */
static bool may_wait(const struct offload *o, uint32_t full, uint64_t each)
{
    struct sl_os_space here = { 0 };
    SL_AUTO_FD spool = { o->os, -1 };
    unsigned others = 0;

    for (size_t i = 0; i < o->seat_count; i++)
        others += is_away(o, i) || (full >> i & 1) != 0 ? 0 : 1;
    return others > o->in->vault->need &&
           sl_home_folder(o->in->home, o->in->vault, "spool", &spool.fd, NULL) == SL_OK &&
           o->os->space(o->os->self, spool.fd, &here) == 0 &&
           here.free_bytes / (unsigned)__builtin_popcount(full) >= each;
}

sl_rc sl_looks_at_keepers(struct offload *o, bool goes_on, struct sl_err *err)
{
    struct looks looks = { .o = o };
    uint64_t each = sl_looks_bytes_each(o), wanted[SL_KEEPERS_MAX];
    uint32_t with[SL_KEEPERS_MAX], full = 0;

    look_at_seats(&looks);
    who_shares(o, with);
    for (size_t i = 0; i < o->seat_count && !goes_on; i++) {
        wanted[i] = wanted_at(o, &looks, i, with[i], each);
        full |= looks.space[i] < wanted[i] ? 1u << i : 0;
    }
    bool wait = full != 0 && may_wait(o, full, each);
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct sl_amount room = sl_amount_of(looks.space[i]);
        struct sl_err why = { 0 };
        if ((full >> i & 1) == 0)
            continue;
        if (!wait)
            return sl_fail(err, SL_E_SYSTEM,
                           _("keeper '%s' has %s free, but this card needs %s on its disk\n"
                             "  free some space, or leave the keeper out with --without"),
                           o->seats[i].info->alias, room.text, sl_amount_of(wanted[i]).text);
        (void)sl_fail(&why, SL_E_SYSTEM,
                      _("the keeper has %s free, but this card needs %s on its disk: its data will "
                        "wait in the spool"),
                      room.text, sl_amount_of(wanted[i]).text);
        note_look(o, &o->seats[i], SL_E_SYSTEM, &why);
    }
    return SL_OK;
}
