/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What keepers want to be shown, and the proxy, as they come in and are handed on: from files that
 * a person names, to kits and further homes, from the journal.
 */
#pragma once

#include "desk/vault.h"

/* Take `given` (NULL: nothing) as the proxy of this vault: its URL, or "@FILE" where it has a
 * password in it. SL_E_USAGE says what is wrong, and shows nothing of it. */
sl_rc sl_access_proxy(struct sl *sl, const char *given, struct sl_vault *v, struct sl_err *err);

/* Read the words in a file ("-": standard input) for keeper number `place`. Where `url` (of `room`
 * bytes) is not NULL it gets the address that must stand first; else there must be none. */
sl_rc sl_access_take(struct sl *sl, struct sl_vault *v, size_t place, const char *file, char *url,
                     size_t room, struct sl_err *err);

/* Settle whose server keeper number `place` is, where it is reached over SSH and no label says it:
 * by at->known_hosts, once, for every machine. SL_E_REFUSED: nobody knows its key. */
sl_rc sl_access_pin(struct sl *sl, const struct sl_home_at *at, struct sl_vault *v, size_t place,
                    struct sl_err *err);

/* SL_E_USAGE for a keeper in the home itself: whoever takes the one has both. */
sl_rc sl_access_apart(struct sl *sl, const struct sl_home_at *at, const struct sl_keeper_info *k,
                      struct sl_err *err);

/* Warn where this keeper is a folder on an unsuitable file system, such as NTFS. */
void sl_access_warn_of_disk(struct sl *sl, const struct sl_keeper_info *k);

/* Hand the words of `from` on to `to`, as far as they are for who only writes; and the proxy. `to`
 * has the keepers of `from` or some of them, in their order, and no words yet. No label stays that
 * names a person or a place. */
sl_rc sl_access_hand_on(const struct sl_vault *from, struct sl_vault *to, struct sl_err *err);

/* Say which keepers have words that are the same for all, so that whoever takes a machine on set
 * can do there what the maker can. */
void sl_access_warn(struct sl *sl, const struct sl_vault *v);

/* Are these words in their one form, and none of the writing part's own (DEED-14)? */
bool sl_access_is_readers(struct sl_view words);
