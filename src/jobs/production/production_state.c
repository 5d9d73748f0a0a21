/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which keepers did not answer, and warns if they may hide a seizure.
 */
#include "production/production_state.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "journal/remembered.h"
#include "production/lost_news.h"
#include "production/set_state.h"

struct sl_production_state sl_production_state_of(struct sl_production *prod, struct sl_journal *j)
{
    struct sl_production_state s = { .prod = prod, .known = j };
    bool lied = false;

    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        if (j == NULL || (sl_disk_sets_answering_keepers(j) >> i & 1) == 0)
            s.unreachable |= 1u << i;
        else
            lied |= j->keepers[i].lied > 0;
    }
    s.unreachable &= j != NULL ? ~sl_disk_sets_uncounted(j) : UINT32_MAX;
    s.complete = j != NULL && s.unreachable == 0 && !lied && !j->home_partly_read &&
                 j->missing == 0 && sl_remembered_count_held_by_no_keeper(j) == 0 &&
                 !prod->has_deferred_keepers;
    return s;
}

void sl_production_state_clear(struct sl_production_state *s)
{
    sl_journal_free(s->journal);
    sl_journal_free(s->remembered);
    *s = (struct sl_production_state){ 0 };
}

/* ---- Reporting unreachable keepers ---- */

struct sl_keeper_names sl_production_list_keeper_names(const struct sl_vault *v, uint32_t keepers)
{
    struct sl_keeper_names names = { "" };
    size_t used = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if ((keepers >> i & 1) == 0)
            continue;
        if (used + strlen(v->keepers[i].alias) + sizeof ", '', ..." > sizeof names.text) {
            memcpy(names.text + used, ", ...", sizeof ", ...");
            break;
        }
        used += (size_t)snprintf(names.text + used, sizeof names.text - used, "%s'%s'",
                                 used > 0 ? ", " : "", v->keepers[i].alias);
    }
    return names;
}

/* Whoever runs `safelight seized` is told to take the news to most of the counted keepers (ASK-4).
 * Without a server, that may take days, so more than k silent disks are a doubt too. */
void sl_production_warn_unreachable(struct sl *sl, const struct sl_production_state *s)
{
    const struct sl_vault *v = s->prod->vault;
    const uint32_t unreachable = s->unreachable & ~(v->lost | sl_set_state_resting_disks(v));

    if (sl_lost_news_warn_of_seizure(sl, s->prod, s->known))
        return;
    const struct sl_news_count read =
        sl_news_count_keepers(v, s->known, ~s->unreachable, SL_NEWS_HALF);
    const uint32_t silent = read.at_servers ? unreachable & sl_news_count_servers(v) : unreachable;
    if (read.enough ? !read.at_servers && (unsigned)__builtin_popcount(silent) > v->need
                    : silent != 0)
        sl_warn(sl, SL_TAG("news-may-be-missing"),
                _("this key folder may not know of a recent seizure, because these keepers did "
                  "not answer: %s"),
                sl_production_list_keeper_names(v, silent).text);
}
