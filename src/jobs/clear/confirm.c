/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the user to confirm clearing a card, with its description and a time estimate, and records
 * why clearing was refused or failed.
 */
#include <stdio.h>

#include "base/message.h"
#include "clear/clear.h"

/* What readers and cards write in a minute: the best and the plain ones. */
#define FAST_MINUTE UINT64_C(5400000000)
#define SLOW_MINUTE UINT64_C(1800000000)

static unsigned minutes(uint64_t bytes, uint64_t each)
{
    uint64_t all = (bytes + each / 2) / each;

    return all == 0 ? 1 : all < UINT32_MAX ? (unsigned)all : UINT32_MAX;
}

sl_rc sl_clear_put(const struct sl_clear_in *in, const struct sl_clear_seen *seen, bool offered,
                   sl_clear_ask *ask, void *who, bool *yes, struct sl_err *err)
{
    const struct sl_clear_about about = { .card = in->card,
                                          .roll = in->roll,
                                          .maker = seen->maker.words,
                                          .clips = seen->maker.clips,
                                          .bytes = seen->bytes,
                                          .least_min = minutes(seen->bytes, FAST_MINUTE),
                                          .most_min = minutes(seen->bytes, SLOW_MINUTE),
                                          .offered = offered };

    *yes = ask == NULL;
    return ask == NULL ? SL_OK : ask(who, &about, yes, err);
}

void sl_clear_refuse(struct sl_cleared *to, enum sl_clear_no no)
{
    to->end = SL_CLEARED_REFUSED;
    (void)snprintf(to->kind, sizeof to->kind, "%s", sl_clear_word(no));
    (void)snprintf(to->text, sizeof to->text, "%s", sl_clear_words(no));
}

void sl_clear_failed(struct sl_cleared *to, bool begun, const struct sl_err *why)
{
    to->end = begun ? SL_CLEARED_HALF : SL_CLEARED_REFUSED;
    (void)snprintf(to->kind, sizeof to->kind, "%s", why->kind[0] != '\0' ? why->kind : "failed");
    (void)snprintf(to->text, sizeof to->text, "%s", why->text);
}
