/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Roles and names in a loaded journal: the administrator, the trustees, and the members and kits
 * that the administrator added.
 */
#pragma once

#include "journal/load.h"

/* Returns the role of an author's key and stores its alias. Returns 0 for an unauthorised key. A
 * revoked key keeps its role and alias. */
enum sl_role sl_journal_role_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                char alias[SL_ALIAS_MAX + 1]);
/* Returns whether an administrator revoked this key. An administrator's key counts as revoked once
 * sl_journal_is_former_admin() is true; a trustee's key never does. */
bool sl_journal_is_key_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key was an administrator's, and a successor appointed by the trustees revoked
 * it. */
bool sl_journal_is_former_admin(const struct sl_journal *j,
                                const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether a new key with this name and role could be confused with an existing one. */
bool sl_journal_is_alias_taken(const struct sl_journal *j, const char *alias, enum sl_role role);
/* Returns the index of the entry in which the administrator authorised a session's author; without
 * that entry the session is untrusted. Returns entry_count if the author comes from the setup
 * entry. */
size_t sl_journal_authorising_entry(const struct sl_journal *j, size_t session);

/* Finds the name and role that an administrator's AUTHOR entry gives, even if it is untrusted.
 * Returns NULL for any other entry. */
const struct sl_author_body *sl_journal_author_added_by(const struct sl_journal *j,
                                                        const struct sl_journal_entry *e);

/* Returns whether this session contains the production's setup entry. */
bool sl_journal_is_setup_session(const struct sl_journal *j, size_t session);
/* Returns the index of the entry with this session and number, or entry_count if there is none. */
size_t sl_journal_entry_index(const struct sl_journal *j, size_t session, uint64_t number);
/* Computes, for each session index, since when others are known to have seen the session: the
 * earliest time claimed by such an entry from a key other than `suspect` (NULL: other than any
 * administrator's), or INT64_MAX if there is none. An author who backdates an entry cannot backdate
 * those entries. It requires a thorough load. The caller clears *ret, even after a failure. */
sl_rc sl_journal_first_seen_times(const struct sl_journal *j, const uint8_t *suspect,
                                  struct sl_table *ret, struct sl_err *err);
int64_t sl_journal_first_seen_time_of(const struct sl_table *first_seen_times, size_t session);
/* Makes a table of uint32_t: how often trusted lists of heads cite each session. A newer session
 * has fewer citations, whatever time it claims. The requirements are the same as above. */
sl_rc sl_journal_count_citations(const struct sl_journal *j, struct sl_table *ret,
                                 struct sl_err *err);
/* Returns the number of entries that a session has before its first missing one. */
uint64_t sl_journal_count_entries_before_gap(const struct sl_journal *j, size_t session);
