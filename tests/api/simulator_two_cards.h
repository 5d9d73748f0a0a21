/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worlds of the hunt (test_in_hunt.c) with two cards in the reader: one queue takes both, and one
 * order speaks for both. Whoever hears it formats both, whatever lies on either.
 */
#pragma once

#include "api/simulator_hidden_data.h"
#include "fake/world.h"

#define HUNT_SECOND "/second"

static inline bool hunt_has_second(uint64_t seed)
{
    return hunt_card_draw(seed, 105, 6);
}

/* Which of the two has to come back: the order is a promise for each. */
static inline bool hunt_wants_second(uint64_t seed)
{
    return hunt_has_second(seed) && hunt_card_draw(seed, 106, 2);
}

static inline void hunt_second_fill(struct disk *d, uint64_t seed)
{
    disk_clear(d);
    disk_new(d, HUNT_SECOND, "second");
    if (!hunt_has_second(seed))
        return;
    disk_add(&d->nodes[0], "CLIP", disk_node_new(d, true, 0755));
    disk_file(d, "CLIP", "a.bin", seed + 1, 60000);
    disk_file(d, "", "b", 5, 700);
    disk_sync_all(d);
}

struct hunt_queue {
    struct sl_verdict *ret; /* on the card that has to come back */
    const char *wanted;
    unsigned safe;
};

static inline sl_rc hunt_hear(void *who, const struct sl_queued *card, const struct sl_verdict *v,
                              const struct sl_err *outcome, struct sl_err *err)
{
    struct hunt_queue *q = who;

    (void)err;
    q->safe += v->safe && outcome->rc == SL_OK ? 1 : 0;
    if (strcmp(card->roll, q->wanted) == 0)
        *q->ret = *v;
    return SL_OK;
}

/* SL_OK: the order is to format both. */
static inline sl_rc hunt_offload_both(struct world *w, const struct sl_os *os, uint64_t seed,
                                      struct sl_verdict *ret)
{
    struct hunt_queue q = { .ret = ret, .wanted = hunt_wants_second(seed) ? "B001" : "A001" };
    char first[FOLDER_TEXT];
    struct sl_offload job = world_offload_job(w);
    struct sl *sl = world_start(w, os);

    if (sl == NULL)
        return w->rc;
    (void)snprintf(first, sizeof first, "%s", world_card(w, NULL).card);
    const struct sl_queued cards[] = { { first, "A001" },
                                       { world_path(w, &HUNT_SECOND[1]), "B001" } };
    *ret = (struct sl_verdict){ 0 };
    sl_rc rc = world_finish(w, sl, sl_offload_cards(sl, &job, cards, 2, hunt_hear, &q, &w->err));
    CHECK_EQ(rc == SL_OK, q.safe == 2);
    return rc;
}
