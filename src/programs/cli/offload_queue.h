/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Offloads the cards of one `safelight offload`, and prints their results.
 */
#pragma once

#include "cli/cli.h"
#include "cli/find_card.h"

struct sl_cli_offload_queue {
    const char *const *cards, *const *rolls;
    size_t count;
    /* The cards that were found plugged in, or NULL if the command line names the cards. */
    struct sl_cli_found_cards *detected;
    bool more_cards;   /* a guided offload asks for further cards */
    bool update_disks; /* a guided offload ends with an update of the disks */
};

sl_rc sl_cli_offload_queue_run(struct sl_cli *c, const struct sl_offload *job,
                               const struct sl_cli_offload_queue *queue, struct sl_err *err);
