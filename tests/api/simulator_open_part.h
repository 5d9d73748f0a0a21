/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interrupts a simulated offload inside an open part. Part 0 ends at 64 packs, so the clock jumps
 * once at the first pack, and ends it early. A card of 80 packs then has a part of more than 65.
 */
#pragma once

#include "fake/key_watch.h"
#include "fake/machine.h"
#include "fake/world.h"
#include "format/pack_header.h"
#include "format/part.h"

#define OPEN_PART_FEW_PACKS  7u
#define OPEN_PART_MANY_PACKS 80u
#define OPEN_PART_OLD_MAX    65u /* packs in a part of version 1 */

enum ending {
    ENDS_WELL,
    ENDS_STOPPED,
    ENDS_CARD_PULLED,
    ENDS_MEMORY_FAULT, /* a bit of the pack changes just before it is encrypted */
    ENDS_KILLED,
    /* The test itself causes the others, once `struck` is set. */
    ENDS_READS_DIFFER,
    ENDS_FULL,
};

static struct open_part {
    struct machine *m;
    struct world *w;
    struct disk *card;
    bool shortens_first_part;
    enum ending ending;
    unsigned at_pack; /* counted from 0 in this run */
    unsigned delay;   /* calls of the machine between that pack's encryption and the ending */
    unsigned packs;   /* that this run has encrypted */
    bool struck;
} open_part;
static size_t open_part_longest; /* packs of the longest part that was read from a journal */
static bool open_part_read_version_1;

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker chooses these names */
__typeof__(sl_part_read) __real_sl_part_read, __wrap_sl_part_read;

sl_rc __wrap_sl_part_read(struct sl_view in, unsigned need, struct sl_part *ret, struct sl_err *err)
{
    SL_TRY(__real_sl_part_read(in, need, ret, err));
    (void)pthread_mutex_lock(&key_watch_mutex);
    open_part_longest = ret->pack_count > open_part_longest ? ret->pack_count : open_part_longest;
    open_part_read_version_1 |= !ret->is_long;
    (void)pthread_mutex_unlock(&key_watch_mutex);
    return SL_OK;
}

/* NOLINTEND(bugprone-reserved-identifier) */

static inline void open_part_count_pack(uint8_t *plain)
{
    struct open_part *p = &open_part;

    MACHINE_ENTER(p->m);
    if (p->packs == 0 && p->shortens_first_part)
        m->now_ns += WORLD_PART_NS;
    if (p->packs++ == p->at_pack && p->ending == ENDS_MEMORY_FAULT) {
        plain[SL_PACK_HEADER_BYTES] ^= 1;
        p->struck = true;
    }
}

/* The machine's `trouble` must call this. */
static inline void open_part_step(void)
{
    struct open_part *p = &open_part;

    if (p->ending == ENDS_WELL || p->struck || p->packs <= p->at_pack || p->delay-- > 0)
        return;
    p->struck = true;
    if (p->ending == ENDS_STOPPED)
        sl_stop(p->w->running);
    p->card->away |= p->ending == ENDS_CARD_PULLED;
    p->m->dead |= p->ending == ENDS_KILLED;
}

/* Applies to the next run. A plan without a machine changes nothing. */
static inline void open_part_plan(struct open_part plan)
{
    open_part = plan;
    key_watch.on_pack = plan.m != NULL ? open_part_count_pack : NULL;
}

/* ---- for the verdict simulators ---- */

/* The size of a clip that ends inside its last pack. */
static inline size_t open_part_clip_bytes(unsigned packs, unsigned need)
{
    return (size_t)(packs * sl_pack_content_bytes(need) - 1000000) / 8 * 8;
}

/* The first two runs of a world end early. Successive seeds take turns with Stop and a pulled card,
 * near the card's end or near its start: the closed part has many packs, or the resumed one. */
static inline void open_part_draw(struct open_part plan, uint64_t seed, unsigned life,
                                  unsigned packs)
{
    const uint64_t dice = fault_mix(fault_mix(seed) + life);
    const bool late = life == 0 && packs == OPEN_PART_MANY_PACKS && seed / 2 % 3 != 2;

    plan.shortens_first_part = life == 0 || dice % 2 == 0;
    if (life == 0)
        plan.ending = seed % 2 == 0 ? ENDS_STOPPED : ENDS_CARD_PULLED;
    else if (life == 1)
        plan.ending = (enum ending)((dice >> 8) % (ENDS_KILLED + 1));
    plan.at_pack = (late ? packs - 8 : life == 0 ? 3 : 0) + (unsigned)((dice >> 16) % 3);
    plan.delay = (unsigned)((dice >> 24) % 60);
    open_part_plan(plan);
}
