/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a seizure or a withdrawal of consent may be recorded only at keepers that are
 * gone (ARREST-7). Neither marking them as lost nor adding new disks brings that news back. In each
 * mask, bit i stands for keeper i.
 *
 * The note `asked/heard.age` (ARREST-7, AWAY-6) has 49 bytes for each keeper: its id, 1 if its loss
 * is confirmed, and a byte for each of 32 rows of this file (bit 0: a peer; bit 1: read since).
 */
#pragma once

#include "production/production.h"

struct sl_lost_news { /* the unread keepers that may be the only ones to hold such an entry */
    uint32_t seizure, withdrawal;
    bool must_ask; /* reading every keeper that is not lost would not end the doubt */
};

/* In all these functions, `j` may be NULL. */
struct sl_lost_news sl_lost_news_find(const struct sl_production *prod, const struct sl_journal *j);
/* Returns the groups of more than k keepers, lost or not, that were all unread since one of them
 * last answered. Such a group may hide a card, whatever the user has confirmed (AWAY-6). */
uint32_t sl_lost_news_find_unread_groups(const struct sl_production *prod,
                                         const struct sl_journal *j);
/* Warns, and returns true, if a seizure may be unknown. */
bool sl_lost_news_warn_of_seizure(struct sl *sl, const struct sl_production *prod,
                                  const struct sl_journal *j);
/* Warns of both kinds of news. */
void sl_lost_news_warn(struct sl *sl, const struct sl_production *prod, const struct sl_journal *j);

/* Notes which keepers have answered. Call it once the key folder has recorded their entries as
 * seen. */
void sl_lost_news_note_reading(const struct sl_production *prod, const struct sl_journal *j);
/* Call it before a keeper is marked as lost, because an earlier confirmation does not cover that
 * loss. */
sl_rc sl_lost_news_note_loss(const struct sl_production *prod, size_t keeper_index,
                             struct sl_err *err);
/* Records that the user has asked people for the news that these keepers may hold. */
sl_rc sl_lost_news_confirm(const struct sl_production *prod, uint32_t keepers, struct sl_err *err);

/* Gives a copy of a key folder the doubts and confirmations of the original. */
sl_rc sl_lost_news_copy_to_home(const struct sl_production *from, struct sl_home *to,
                                struct sl_err *err);
/* Makes every loss unconfirmed in a new key folder, whose marks would otherwise raise no doubt. */
sl_rc sl_lost_news_start_unconfirmed(struct sl_home *home, const struct sl_vault *v,
                                     struct sl_err *err);
