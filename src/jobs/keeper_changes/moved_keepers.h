/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers whose address has changed: a server moved, a disk is mounted at another path, or an onion
 * address changed. The administrator writes a MOVED entry, and every home learns of it from the
 * journal. A wrong address cannot cut off access: the new address is adopted only when the keeper
 * is unreachable at the old one and has answered at the new one.
 */
#pragma once

#include "production/production.h"

/* Returns the administrator's latest MOVED entry for this keeper and stores its content in *to, or
 * returns NULL if there is none. */
const struct sl_journal_entry *sl_moved_keeper_latest_entry(struct sl_journal *j,
                                                            const struct sl_id *keeper,
                                                            struct sl_keeper_info *to);

/* Like sl_moved_keeper_latest_entry(), but returns false also for a server that the user has not
 * been shown. */
bool sl_moved_keeper_usable_address(const struct sl_production *prod, struct sl_journal *j,
                                    const struct sl_id *keeper, struct sl_keeper_info *to);

/* Checks that the folder `folder_id` (a keeper's id) exists at the keeper's address and contains
 * entries. A disk is not searched for at other paths. Returns SL_E_MISSING if the folder is absent
 * or empty. */
sl_rc sl_moved_keeper_probe_address(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                    const struct sl_id *folder_id, struct sl_err *err);

/* Returns whether the keeper lists an entry, wherever its disk is mounted. */
bool sl_moved_keeper_is_reachable_with_entries(struct sl *sl, const struct sl_vault *v,
                                               size_t keeper_index);

/* Returns SL_E_USAGE if another keeper is also at this keeper's address. They would count as two,
 * but be lost together. */
sl_rc sl_moved_keeper_reject_shared_folder(struct sl *sl, const struct sl_vault *v,
                                           size_t keeper_index, struct sl_err *err);

/* Saves only the keeper's address and labels in the home, because other commands may have changed
 * the home since it was read. */
sl_rc sl_moved_keeper_save_address(struct sl_production *prod, size_t keeper_index,
                                   struct sl_err *err);

/* Returns whether the move `a` replaces the move `b` (DEED-21). */
bool sl_moved_keeper_is_later_entry(const struct sl_journal_entry *a,
                                    const struct sl_journal_entry *b);
/* Compares the addresses, and all labels except the country and the set. */
bool sl_moved_keeper_has_same_address(struct sl_keeper_info a, struct sl_keeper_info b);

/* Removes the label `name` from a keeper's labels, if they have it. */
void sl_moved_keeper_remove_label(char *labels, const char *name);

/* Tries the new address of each moved keeper that is unreachable at its old one, or reports the
 * move. A server is tried only if an earlier command reported it, and is ignored without
 * `include_servers`. If the keeper answers there, the address is adopted and saved in the home, and
 * *changed is set; this affects only handles opened afterwards. */
void sl_moved_keepers_follow(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                             bool include_servers, bool *changed);

/* A kit cannot follow a move later. So before one is made, this gives each unreachable folder
 * keeper its latest recorded path. Do not save the vault afterwards (DEED-22). `j` may be NULL. */
void sl_moved_keepers_set_untested_paths(struct sl_vault *v, struct sl_journal *j);

/* Returns whether opening this address may contact a host that it names (DEED-26). On Windows, the
 * folder "//host/share" does. The result is the same on every system, because kits travel. */
bool sl_moved_keeper_is_network_address(const char *url);
