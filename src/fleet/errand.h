/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How a pack is gathered: one errand to one keeper, and who does them.
 */
#pragma once

#include "crypto/aead.h"
#include "fleet/gather.h"
#include "flow/crew.h"

struct errand { /* a shard of a pack: to be fetched, or to be proved */
    struct sl_pack_at pack;
    unsigned place; /* keeper, in the vault */
    uint8_t number;
    bool added;            /* the keeper, after the session: care may have filled it */
    unsigned standing;     /* the lower, the sooner it is asked */
    const uint8_t *proves; /* whole; NULL: it is fetched */
    uint64_t leaves;       /* bit i: leaf i is fetched, and no other; 0: all of it */
};

struct hand { /* one handle to one keeper */
    struct sl_keeper *keeper;
    struct sl_aead *tags;
    struct sl_tag_key key; /* of the errand at hand */
};

struct wish;
struct lane {
    const struct sl_gather *gather;
    struct wish *head;
    unsigned waiting, at_work;
    unsigned stuck;   /* under way, and nobody waits for them any more */
    uint64_t took_ns; /* an answer, on the average of late */
};

struct sl_gather {
    struct sl_gather_in in;
    const struct sl_os *os;
    const struct sl_vault *vault;
    uint8_t *memory; /* of all rooms: large pages cost some slack for each piece of them */
    uint8_t **rooms; /* free ones; lent, with lanes, at the gate */
    size_t room_count;
    size_t turn;
    bool down[SL_KEEPERS_MAX], doubted[SL_KEEPERS_MAX]; /* atomic */
    /* Atomic: when it was given up after a silence, else 0, and for how long; the last answer. */
    uint64_t silent_ns[SL_KEEPERS_MAX], silence_ns[SL_KEEPERS_MAX], heard_ns;
    struct sl_gate *gate; /* NULL with one_thread */
    struct sl_crew *crew;
    struct lane lanes[SL_KEEPERS_MAX];
    unsigned at_work;
    bool quit;
};

/* gather.c: any thread. `room` is SL_FULL_BYTES: the shard, or scratch for its proof. */
void sl_errand_do(struct sl_gather *g, struct hand *h, const struct errand *e, uint8_t *room,
                  struct sl_said *ret);
void sl_hand_clear(struct sl_gather *g, struct hand *h, unsigned place);
sl_rc sl_hand_reach(struct sl_gather *g, struct hand *h, unsigned place, struct sl_err *err);
void sl_gathered_add(struct sl_gathered *g, const struct errand *e, uint8_t *object);

/* gather_lanes.c */
sl_rc sl_gather_start(struct sl_gather *g, struct sl_err *err);
void sl_gather_end(struct sl_gather *g);
/* `need` of them, from whoever answers. */
sl_rc sl_gather_any(struct sl_gather *g, const struct errand *from, unsigned count, unsigned need,
                    struct sl_gathered *ret, struct sl_err *err);
sl_rc sl_gather_each(struct sl_gather *g, const struct errand *from, unsigned count,
                     struct sl_said *said, struct sl_err *err);
