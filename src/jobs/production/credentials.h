/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeper credentials and the network proxy: reading them from the user's files, passing them on to
 * kits and other homes, and validating those from the journal.
 */
#pragma once

#include "production/production.h"

/* Sets the vault's network proxy from `given`, or does nothing if that is NULL. `given` is a URL,
 * or "@FILE" if the URL contains a password. Returns SL_E_USAGE with a message that does not repeat
 * the value. */
sl_rc sl_credentials_set_proxy(struct sl *sl, const char *given, struct sl_vault *v,
                               struct sl_err *err);

/* Returns the keep:// invitation in a file or a saved mail, or else all of a small file. The caller
 * owns *ret. */
sl_rc sl_credentials_read_keeper_invitation(struct sl *sl, const char *path, struct sl_secret **ret,
                                            struct sl_err *err);

/* Reads a keeper's credentials from a file ("-": standard input). If `ret_url` (`capacity` bytes)
 * is not NULL, the file must begin with an address, which is stored there. Otherwise the file must
 * have no address. With "literal:" before its name, no value can name another file. A keep://
 * invitation may be inside a saved mail. */
sl_rc sl_credentials_load_file(struct sl *sl, struct sl_vault *v, size_t keeper_index,
                               const char *file, char *ret_url, size_t capacity,
                               struct sl_err *err);

/* Pins the keeper's host key if it uses SSH and has no host-key label. The key is taken from
 * at->known_hosts once, and then applies on every machine. Returns SL_E_REFUSED if the key is
 * unknown. */
sl_rc sl_credentials_pin_host_key(struct sl *sl, const struct sl_key_location *at,
                                  struct sl_vault *v, size_t keeper_index, struct sl_err *err);

/* Returns SL_E_USAGE for a keeper inside the home, because anyone who takes one has both. */
sl_rc sl_credentials_reject_keeper_in_home(struct sl *sl, const struct sl_key_location *at,
                                           const struct sl_keeper_info *k, struct sl_err *err);

/* Warns if this keeper is a folder on an unsuitable file system, such as NTFS. */
void sl_credentials_warn_file_system(struct sl *sl, const struct sl_keeper_info *k);

/* Copies the write credentials and the network proxy from `from` to `to`. `to` must have all or
 * some of the same keepers, in the same order, and no credentials yet. Labels that name a person or
 * place are removed. */
sl_rc sl_credentials_copy_write_only(const struct sl_vault *from, struct sl_vault *to,
                                     struct sl_err *err);

/* For a new kit. An administrator whom the trustees appointed has only a member's credentials. */
void sl_credentials_warn_if_none_for_writing(struct sl *sl, const struct sl_vault *v);

/* Warns about keepers that have only one set of credentials, because anyone who takes a machine on
 * set then has the administrator's access there. */
void sl_credentials_warn_if_same_for_all_roles(struct sl *sl, const struct sl_vault *v);

/* Returns whether these credentials are in canonical form and contain nothing that is only for
 * writers (DEED-14). */
bool sl_credentials_have_only_member_rights(struct sl_view credentials);
