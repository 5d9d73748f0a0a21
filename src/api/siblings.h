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
    struct sl_offload_partition *siblings;
    size_t sibling_count;
    /* index of the last card in the queue on the same disk, which may be this one */
    size_t last_sibling;
    struct sl_verdict verdict, combined_verdict;
    struct sl_state_slot *pending_state;
    /* owned by the queue; NULL: clearing was not requested */
    const struct sl_clear_consent *clear_request;
    struct sl_state_slot **safe_state; /* receives the saved state of a safe roll; may be NULL */
    struct sl_slow_devices slow;
    struct sl_err outcome;
};

/* Allocate `count` results in *ret. The caller frees them, even after a failure. */
sl_rc sl_siblings_new_card_results(const struct sl_os *os, const struct sl_queued *cards,
                                   size_t count, struct sl_card_result **ret, struct sl_err *err);
void sl_siblings_free_results(struct sl_card_result *results, size_t count);

/* Before a card's offload, record in `args` which other partitions of its disk are already safe. */
void sl_siblings_set_partition_args(struct sl_card_result *results, size_t count, size_t card_index,
                                    struct sl_offload_args *args);
/* Call this when all cards of the disk have been read. The card becomes safe if it was only waiting
 * for the others, and they are safe. */
void sl_siblings_mark_safe_if_all_safe(struct sl_card_result *results, size_t count,
                                       size_t card_index);
