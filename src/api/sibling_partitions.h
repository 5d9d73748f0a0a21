/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles cards in one queue that are partitions of the same disk. They are formatted together, so
 * none is safe until all are. This sits between the queue (offload.c) and the offload of each card.
 */
#pragma once

#include "offload/offload.h"

struct sl_card_result { /* one card of a queue, and its result */
    const struct sl_queued *card;
    size_t volume_count;
    struct sl_os_volume *volumes; /* the partitions of its disk */
    struct sl_offload_mate *mates;
    size_t mate_count;
    size_t last; /* index of the last card in the queue on the same disk, which may be this one */
    struct sl_verdict verdict, together;
    struct sl_state_place *left;
    const struct sl_clear_wish *clears; /* owned by the queue; NULL: clearing was not requested */
    struct sl_state_place **kept;       /* receives the saved state of a safe roll; may be NULL */
    struct sl_err outcome;
};

/* Allocate `count` turns in *ret. The caller frees them, even after a failure. */
sl_rc sl_turns_new(const struct sl_os *os, const struct sl_queued *cards, size_t count,
                   struct sl_card_result **ret, struct sl_err *err);
void sl_turns_free(struct sl_card_result *turns, size_t count);

/* Before a card's offload, record in `in` which other partitions of its disk are already safe. */
void sl_turn_begin(struct sl_card_result *turns, size_t count, size_t at, struct sl_offload_in *in);
/* Call this when all cards of the disk have been read. The card becomes safe if it was only waiting
 * for the others, and they are safe. */
void sl_turn_end(struct sl_card_result *turns, size_t count, size_t at);
