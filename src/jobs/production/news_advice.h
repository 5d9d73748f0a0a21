/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names the keepers that a command needs, when the count of AWAY-3 falls short.
 */
#pragma once

#include "journal/news_count.h"
#include "production/production_state.h"

struct sl_news_advice {
    struct sl_keeper_names names; /* of the lacking keepers */
    char text[300];               /* one line of advice with these names */
};
struct sl_news_advice sl_news_advice_make(const struct sl_vault *v, struct sl_news_count count);

/* For a withdrawal of consent or a check-in that only `holders` have stored. Warns of lacking
 * keepers that are `answering`, and of lost servers, which other key folders may still count. */
void sl_news_advice_warn_of_writing(struct sl *sl, const struct sl_vault *v,
                                    struct sl_news_count count, uint32_t holders,
                                    uint32_t answering);
