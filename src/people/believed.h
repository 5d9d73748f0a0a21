/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal's words that are believed, one kind at a time, and what several verbs ask of them.
 * No I/O. The journal may be NULL everywhere: no keeper answered, and nothing is said.
 */
#pragma once

#include "journal/load.h"

/* The next one behind `e` (NULL: the first), or NULL. */
static inline const struct sl_journal_entry *sl_believed(const struct sl_journal *j, uint32_t kind,
                                                         const struct sl_journal_entry *e)
{
    for (size_t i = e != NULL ? (size_t)(e - j->words.at) + 1 : 0; j != NULL && i < j->words.count;
         i++)
        if (j->words.at[i].kind == kind && j->words.at[i].belief == SL_BELIEF_YES)
            return &j->words.at[i];
    return NULL;
}
/* The same of those about the request or text with that hash. */
const struct sl_journal_entry *sl_believed_about(const struct sl_journal *j, uint32_t kind,
                                                 const uint8_t hash[SL_SHA256_BYTES],
                                                 const struct sl_journal_entry *e);

/* Whether that key wrote it, and is believed. */
bool sl_believed_by(const struct sl_journal_entry *e, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether this home has written one about that request or text. */
bool sl_believed_mine(const struct sl_journal *j, const struct sl_vault *v, uint32_t kind,
                      const uint8_t hash[SL_SHA256_BYTES]);

/* Whether a locker was granted to that key. */
bool sl_believed_grant(const struct sl_journal *j, int locker,
                       const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Which lockers were granted to it, and which it asked for: sets these, and clears none. */
void sl_believed_lockers(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         bool granted[SL_LOCKERS_MAX], bool asked[SL_LOCKERS_MAX]);
