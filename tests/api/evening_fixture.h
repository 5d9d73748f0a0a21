/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds several cards to the simulated desk. They go through its one reader, and have the same path,
 * file names, sizes and times, so only their content distinguishes them.
 */
#pragma once

#include "api/guided_offload_fixture.h"

#define CARDS      4u
#define CARD_BYTES 70000u

static const char *const ROLLS[CARDS] = { "A001", "A002", "A003", "A004" };

static struct evening {
    struct evening_card {
        struct disk disk; /* while it is not in the reader */
        unsigned device;
        struct sl_verdict verdict;
        sl_rc rc;
    } cards[CARDS];
    unsigned inserted;
    /* Bit i stands for card i. */
    uint32_t to_copy, added, reported, safe;
    unsigned names_asked;
    /* Returns the card that the user really takes, instead of the right one. May be NULL. */
    unsigned (*takes)(const struct sl_unplug_request *r, unsigned right);
    struct sl_offload_update *update; /* NULL: no update follows */
    void (*after_verdict)(void);      /* may be NULL */
} evening;

static inline unsigned evening_card_of(const char *roll)
{
    return (unsigned)(roll[3] - '1');
}

static inline void evening_insert(unsigned card)
{
    struct disk *reader = &desk.m.disks[CARD];
    const struct disk was = *reader;

    desk_pull(CARD);
    disk_copy(&evening.cards[evening.inserted].disk, reader);
    disk_copy(reader, &evening.cards[card].disk);
    memcpy(reader->device, was.device, sizeof was.device);
    reader->sticky = was.sticky;
    reader->hollow = was.hollow;
    reader->away = true;
    evening.inserted = card;
    desk.user.device[CARD] = evening.cards[card].device;
    desk_plug(CARD);
}

static inline unsigned evening_take_next(void)
{
    const unsigned card = (unsigned)__builtin_ctz(evening.to_copy);

    evening.to_copy &= ~(1u << card);
    return card;
}

static inline void evening_insert_for(const struct sl_unplug_request *r, unsigned right)
{
    evening_insert(evening.takes != NULL ? evening.takes(r, right) : right);
}

/* The cards return in reverse order. */
static inline sl_rc evening_answer(void *who, const struct sl_unplug_request *r,
                                   struct sl_unplug_answer *ret, struct sl_err *err)
{
    if (r->step == SL_UNPLUG_NEXT_CARD) {
        evening.names_asked++;
        *ret = (struct sl_unplug_answer){ .reply = SL_UNPLUG_NO };
        if (desk.m.dead || evening.to_copy == 0)
            return SL_OK;
        const unsigned card = evening_take_next();
        evening_insert_for(r, card);
        (void)snprintf(ret->roll, sizeof ret->roll, "%s", ROLLS[card]);
        ret->reply = SL_UNPLUG_YES;
        return SL_OK;
    }
    if (r->step == SL_UNPLUG_RETURN_CARD && !desk.m.dead)
        evening_insert_for(r, evening_card_of(r->waiting[r->waiting_count - 1]));
    SL_TRY(desk_answer(who, r, ret, err));
    if (r->more && ret->reply == SL_UNPLUG_YES && evening.to_copy != 0)
        ret->reply = SL_UNPLUG_MORE;
    return SL_OK;
}

static inline void evening_on_event(void *, enum sl_card_event, size_t,
                                    const struct sl_queued *card)
{
    evening.added |= 1u << evening_card_of(card->roll);
}

static inline sl_rc evening_on_verdict(void *, const struct sl_queued *queued,
                                       const struct sl_verdict *v, const struct sl_err *outcome,
                                       struct sl_err *)
{
    const unsigned card = evening_card_of(queued->roll);

    evening.cards[card].verdict = *v;
    evening.cards[card].rc = outcome->rc;
    evening.reported |= 1u << card;
    CHECK_EQ(v->safe, outcome->rc == SL_OK);
    if (!v->safe || desk.m.dead)
        return SL_OK;
    evening.safe |= 1u << card;
    CHECK(desk.unplugged.card && v->declared_disks > 0);                   /* PAGE-1 */
    CHECK(evening.inserted == card && desk.read_back[CARD] >= CARD_BYTES); /* PAGE-7 */
    if (evening.after_verdict != NULL)
        evening.after_verdict();
    return SL_OK;
}

static inline sl_rc evening_offload(uint32_t cards)
{
    struct sl_offload job = world_offload_job(&desk.w);

    job.unplug = evening_answer;
    job.unplugged = &desk.unplugged;
    job.more_cards = evening_on_event;
    job.remember = true;
    job.update = evening.update;
    desk.asked = desk.asked_again = evening.names_asked = 0;
    memset(desk.asked_for, 0, sizeof desk.asked_for);
    evening.to_copy = cards;
    evening.added = evening.reported = evening.safe = 0;
    evening_insert(evening_take_next());
    const struct sl_queued first = { PATHS[CARD], ROLLS[evening.inserted] };
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    if (sl == NULL)
        return desk.w.rc;
    const sl_rc rc = sl_offload_cards(sl, &job, &first, 1, evening_on_verdict, NULL, &desk.w.err);
    sl_offload_done(sl);
    CHECK_EQ(evening.reported, evening.added);
    CHECK(rc != SL_OK || desk.m.dead || evening.safe == evening.added);
    return world_finish(&desk.w, sl, rc);
}

/* Makes desk_restores() and desk_has_reason() refer to this card. */
static inline void evening_select(unsigned card)
{
    desk_plug_all();
    evening_insert(card);
    desk_plug_all();
    desk.v = evening.cards[card].verdict;
}

/* Returns one of the shards that have reached a disk, counting from the oldest; or NULL. */
static inline struct disk_node *evening_shard(unsigned keeper, unsigned number)
{
    struct disk *d = &desk.m.disks[keeper];

    for (unsigned i = desk.founded[keeper].count; i < d->count; i++)
        if (d->nodes[i].kept != NULL && d->nodes[i].kept->len == SL_SHARD_BYTES && number-- == 0)
            return &d->nodes[i];
    return NULL;
}

static inline void evening_reset(void)
{
    desk_reset();
    for (unsigned i = 0; i < CARDS; i++) {
        desk_card(10 + i, CARD_BYTES);
        disk_copy(&evening.cards[i].disk, &desk.m.disks[CARD]);
        evening.cards[i].device = CARD + i;
    }
    evening.inserted = CARDS - 1;
    evening.takes = NULL;
    evening.update = NULL;
    evening.after_verdict = NULL;
}

static inline void evening_end(void)
{
    for (unsigned i = 0; i < CARDS; i++)
        disk_clear(&evening.cards[i].disk);
    desk_end();
}
