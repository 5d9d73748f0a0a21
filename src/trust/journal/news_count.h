/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one count of keepers on which withdrawals of consent, exports, check-ins, days of silence and
 * the erasure of a share depend (AWAY-3). More than half and at least half always have a keeper in
 * common. In each mask of keepers, bit i stands for keeper i.
 */
#pragma once

#include "journal/load.h"

enum sl_news_need {
    SL_NEWS_HALF,     /* for an export and a check-in */
    SL_NEWS_MAJORITY, /* for a withdrawal, a day of silence and the erasure of a share */
};

struct sl_news_count {
    bool enough;
    bool at_servers; /* only servers were counted */
    /* If several sets were counted, these are of the set that is furthest from enough. */
    unsigned count, total, needed;
    uint32_t lacking; /* the keepers that would help; 0 if there are enough */
};

/* Returns the servers that belong to every set, including those that are lost or cancelled. */
uint32_t sl_news_count_all_servers(const struct sl_vault *v);
/* Returns those of them that are counted. */
uint32_t sl_news_count_servers(const struct sl_vault *v);
/* Returns the counted servers that refuse this key folder's credentials. Those are changed after a
 * seizure, and the revocation may be only there. */
uint32_t sl_news_count_refusing_servers(const struct sl_journal *j);

/* Counts `keepers` among the servers or, without a server, in each set in use. If `j` is NULL, the
 * key folder's notes say which set that is. */
struct sl_news_count sl_news_count_keepers(const struct sl_vault *v, const struct sl_journal *j,
                                           uint32_t keepers, enum sl_news_need need);
/* Counts as somebody does who has not heard of any server. */
struct sl_news_count sl_news_count_majority_of_disks(const struct sl_journal *j, uint32_t keepers);
/* Returns the keepers that answer, but lack even the setup entry. That they lack another entry
 * proves nothing. */
uint32_t sl_news_count_emptied_keepers(const struct sl_journal *j);
/* Counts whether so many keepers answered that no check-in or vote can be hidden. */
struct sl_news_count sl_news_count_answering_majority(const struct sl_journal *j);
