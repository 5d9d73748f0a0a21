/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An evening is one guided offload of one or more cards, which may share one card reader:
 *
 *   1. each card is copied, pulled out, and waits      sl_evening_copy_card()
 *   2. each disk is unplugged once                     sl_evening_finish_next_card(), first call
 *   3. each card returns, is read back with its roll,  sl_evening_finish_next_card()
 *      and gets its own verdict
 *
 * The observations are only in memory, so an interrupted evening proves nothing about a card that
 * was still waiting (PAGE-11).
 */
#pragma once

#include "offload/offload.h"

struct sl_evening;

/* `args` gives the production and the user's callback, and must outlive *ret. */
sl_rc sl_evening_new(const struct sl_offload_args *args, size_t cards_max, struct sl_evening **ret,
                     struct sl_err *err);
void sl_evening_free(struct sl_evening *e);
SL_OWNED(evening)

/* Returns the number that a card of this name gets: the next one, or that of its failed attempt.
 * Fails if a waiting card has the name. */
sl_rc sl_evening_number_card(const struct sl_evening *e, const char *roll, size_t *ret,
                             struct sl_err *err);

enum sl_evening_card_state {
    SL_EVENING_REFUSED,  /* a further card was named by mistake; the error says how */
    SL_EVENING_DROPPED,  /* the user chose not to start a further card */
    SL_EVENING_WAITING,  /* it is copied and pulled out; the result is SL_OK, without a verdict */
    SL_EVENING_FINISHED, /* it cannot become safe; the result is that of sl_offload_run() */
};
/* Whatever `args` points to must remain valid while the card waits. */
sl_rc sl_evening_copy_card(struct sl_evening *e, const struct sl_offload_args *args,
                           enum sl_evening_card_state *state, struct sl_verdict *verdict,
                           struct sl_err *err);
/* Returns false if no card follows. `problem` is why the last answer was refused, or NULL. */
bool sl_evening_ask_for_card(struct sl_evening *e, const struct sl_err *problem,
                             struct sl_unplug_answer *ret);

bool sl_evening_has_waiting_card(const struct sl_evening *e);
/* Finishes the waiting card that the user puts in or skips, and returns its result like
 * sl_offload_run(). *number is always set. No card can be copied afterwards. */
sl_rc sl_evening_finish_next_card(struct sl_evening *e, size_t *number, struct sl_verdict *verdict,
                                  struct sl_err *err);
bool sl_evening_was_given_up(const struct sl_evening *e);
/* Returns true if there is only one card, and no update follows. */
bool sl_evening_ejects_before_verdict(const struct sl_evening *e);
/* Call this after the last write. It asks nothing if the evening asked before its verdict. */
void sl_evening_ask_to_eject(struct sl_evening *e);

/* All of the above, for sl_offload_run(). */
sl_rc sl_evening_run_one_card(const struct sl_offload_args *args, struct sl_verdict *verdict,
                              struct sl_err *err);
