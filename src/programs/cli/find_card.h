/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the cards, the kit and the roll names for an interactive `offload` that was given no
 * arguments.
 */
#pragma once

#include <safelight.h>

#include "cli/question.h"

#define SL_CLI_CARDS_MAX 16u /* more than anyone has card readers */

struct sl_cli_found_card {
    char folder[SL_PATH_MAX + 1u];
    char vendor[160];
    bool built_in;
    bool is_doubtful; /* it has clips, but may be an ordinary disk */
    uint64_t clips, bytes;
    char roll[SL_CLI_ANSWER_BYTES];
    bool default_name_used; /* the suggested name was accepted with Enter */
};
struct sl_cli_found_cards {
    struct sl_cli_found_card cards[SL_CLI_CARDS_MAX];
    unsigned count;
    char kit[SL_KIT_PATH_BYTES]; /* "": not needed, or given as an option */
    bool has_other_cards;        /* another possible card is plugged in */
    struct sl_buf folders;       /* all folders mounted then, NUL-terminated */
};
/* Finds all connected cards, shows them, and asks for their roll names. `first_roll_name` is the
 * name given on the command line for the first card, or NULL. Returns SL_E_MISSING if no card has
 * clips, or if there is no kit or production to write with. The caller must clear *ret, even after
 * a failure. */
sl_rc sl_cli_choose_cards(struct sl_cli *c, const char *first_roll_name,
                          struct sl_cli_found_cards *ret, struct sl_err *err);
void sl_cli_found_cards_clear(struct sl_cli_found_cards *found);

/* Returns whether a possible card other than these is connected now: one that was skipped, or
 * plugged in later. Does not access any of them. */
bool sl_cli_other_cards_may_be_connected(const struct sl_cli *c,
                                         const struct sl_cli_found_cards *found);
