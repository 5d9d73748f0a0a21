/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Overwrites a card whose footage is safe.
 */
#ifndef SAFELIGHT_CLEAR_H
#define SAFELIGHT_CLEAR_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>

/* Clearing overwrites a whole card with zeros once its footage is safe, so that nothing can be
 * recovered from it (docs/reference/clearing.md). This struct has the details that the user is
 * asked to confirm. */
struct sl_clear_about {
    const char *card;
    const char *roll; /* NULL: no clips remain; an interrupted clearing only needs to be finished */
    const char *vendor; /* the card's manufacturer, for display */
    uint64_t clips;
    uint64_t bytes;                    /* the card's capacity: this many bytes are written */
    unsigned min_minutes, max_minutes; /* estimated duration in minutes */
    bool offered; /* the user has not asked for clearing, and the card is safe to format */
};
typedef sl_rc sl_clear_ask(void *ctx, const struct sl_clear_about *about, bool *yes,
                           struct sl_err *err);

enum sl_clear_end {
    SL_CLEARED_NOT,     /* not requested */
    SL_CLEARED_REFUSED, /* requested, but nothing was written: the card is unchanged */
    SL_CLEARED_HALF,    /* interrupted: footage can still be recovered */
    SL_CLEARED_ALL,
};
struct sl_cleared { /* result of clearing */
    enum sl_clear_end end;
    char kind[24];  /* stable reason code if it was not cleared (docs/reference/clearing.md) */
    char text[480]; /* the reason as a sentence */
    struct sl_meaning text_meaning;
};

/* Finish an interrupted clearing of a card that has no clips left. This needs no key folder and no
 * keeper. `ask` asks for confirmation; NULL means yes. SL_E_USAGE: the card has files, which must
 * be offloaded first. SL_E_REFUSED: ret->text gives the reason. *ret is always filled. */
sl_rc sl_clear_resume(struct sl *sl, const char *card, sl_clear_ask *ask, void *ctx,
                      struct sl_cleared *ret, struct sl_err *err);

#endif
