/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who is who in a journal that was loaded: the maker, the trustees of the founding, and whom the
 * maker named since.
 */
#pragma once

#include "journal/load.h"

/* The role of an author's key, and its alias; 0 for a key that nobody named. A key that was taken
 * back keeps both. */
enum sl_role sl_journal_role_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                char alias[SL_ALIAS_MAX + 1]);
/* Whether a maker revoked that key. A maker's is revoked once it has ended, a trustee's never. */
bool sl_journal_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether it was a maker's, and one who was ordered instead took it back. */
bool sl_journal_has_ended(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether somebody who is to be named in that role would be taken for another by this name. */
bool sl_journal_alias_taken(const struct sl_journal *j, const char *alias, enum sl_role role);
/* The index of the entry by which the maker named a session's author: without it nobody believes
 * the session. entry_count where the founding did. */
size_t sl_journal_named_by(const struct sl_journal *j, size_t session);

/* Whether the production was founded in that session. */
bool sl_journal_is_founding(const struct sl_journal *j, size_t session);
/* The index of the entry of that session and number; entry_count: there is none. */
size_t sl_journal_entry(const struct sl_journal *j, size_t session, uint64_t number);
/* Since when it is known that others had seen each session, by its index: the earliest time that an
 * entry of theirs claims, who are no makers. INT64_MAX: nobody has. Whoever dates an entry back
 * cannot date back who saw it. Only of a thorough load. The caller clears *ret, after a failure
 * too. */
sl_rc sl_journal_seen_since(const struct sl_journal *j, struct sl_table *ret, struct sl_err *err);
int64_t sl_seen_since(const struct sl_table *since, size_t session);
/* How many entries a session has before the first that is missing. */
uint64_t sl_journal_unbroken(const struct sl_journal *j, size_t session);
