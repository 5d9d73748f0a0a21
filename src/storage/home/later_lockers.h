/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a home remembers about lockers that were created after setup: one file for each, in the
 * folder "lockers" (docs/format/later-lockers.md). The vault file never has them.
 * A home remembers only the lockers that it created, was granted or asked
 * for. They are appended to the vault's table of lockers in memory.
 */
#pragma once

#include "home/home.h"

/* Reads the files, and appends their lockers to the vault as far as they fit: first those that
 * were created or asked for here, then those that were granted. Keys are not loaded. After a
 * failure, the vault has the lockers of all undamaged files. */
sl_rc sl_later_locker_load_all(struct sl_home *h, struct sl_vault *v, struct sl_err *err);
/* Appends one remembered locker, and stores its index. */
sl_rc sl_later_locker_load(struct sl_home *h, struct sl_vault *v, const struct sl_id *id, int *ret,
                           struct sl_err *err);

/* Appends a locker in memory only. `encrypted_key` is its key as encrypted to the quorum, or empty.
 * SL_E_REFUSED: the table is full. */
sl_rc sl_later_locker_add_to_vault(struct sl_vault *v, const struct sl_later_locker *l,
                                   struct sl_view encrypted_key, int *ret, struct sl_err *err);
/* Stores later locker number `locker` of the vault in the home `h`. */
sl_rc sl_later_locker_save(struct sl_home *h, struct sl_vault *v, int locker, struct sl_err *err);

/* Returns whether a granted locker may be appended. Part of the table stays free, so that grants
 * of worthless lockers cannot keep out one that the user names. */
bool sl_later_locker_has_slot_for_grant(const struct sl_vault *v);
/* Returns what the home remembers about a locker, even if it is not in the table; or NULL. */
const struct sl_later_locker *sl_later_locker_find_saved(const struct sl_vault *v,
                                                         const struct sl_id *id);
/* Returns the id of the first locker in the chain of replacements of locker number `locker`. */
const struct sl_id *sl_later_locker_original_locker_id(const struct sl_vault *v, int locker);
/* Returns whether locker number `locker` comes after number `old` in one chain. Either may be -1,
 * for a locker that this home cannot read. */
bool sl_later_locker_replaces(const struct sl_vault *v, int locker, int old);

/* Writes NAME~DIGITS, with at least `digits` hex digits of the id. */
void sl_later_locker_name_with_id(const struct sl_locker_name *n, size_t digits,
                                  char ret[SL_ALIAS_MAX + 1]);

/* Convert what is remembered to and from its stored form. *encrypted_key points into `in`. */
sl_rc sl_later_locker_encode_record(const struct sl_later_locker *l, struct sl_view encrypted_key,
                                    struct sl_buf *out, struct sl_err *err);
sl_rc sl_later_locker_parse_record(struct sl_view in, struct sl_later_locker *ret,
                                   struct sl_view *encrypted_key, struct sl_err *err);
