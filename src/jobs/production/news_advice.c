/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The advice and the warnings that all users of the count of keepers share.
 */
#include "production/news_advice.h"

#include <stdio.h>

#include "base/message.h"

struct sl_news_advice sl_news_advice_make(const struct sl_vault *v, struct sl_news_count count)
{
    struct sl_news_advice advice = { .names = sl_production_list_keeper_names(v, count.lacking) };

    (void)snprintf(advice.text, sizeof advice.text,
                   count.at_servers ? _("only servers count for this, and these are missing: %s")
                                    : _("connect more of these keepers: %s"),
                   advice.names.text);
    return advice;
}

void sl_news_advice_warn_of_writing(struct sl *sl, const struct sl_vault *v,
                                    struct sl_news_count count, uint32_t holders,
                                    uint32_t answering)
{
    const uint32_t refusing = count.lacking & answering;
    const uint32_t lost = sl_news_count_all_servers(v) & v->lost & ~(v->cancelled | holders);

    if (refusing != 0) {
        const struct sl_keeper_names names = sl_production_list_keeper_names(v, refusing);
        sl_warn(sl, SL_TAG("keepers-did-not-store", .keepers = names.text),
                _("these keepers answer, but have not stored this: %s\n"
                  "  if you may not write there, a colleague who may connects one of your keepers, "
                  "and runs: safelight status"),
                names.text);
    }
    if (lost != 0 && count.enough) {
        const struct sl_keeper_names names = sl_production_list_keeper_names(v, lost);
        sl_warn(sl, SL_TAG("lost-servers-left-out", .keepers = names.text),
                _("these servers are marked as lost, and have not stored this: %s\n"
                  "  people who still use them will not see it, so tell them yourself"),
                names.text);
    }
}
