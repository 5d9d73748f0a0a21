/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of the administrator's side share.
 */
#pragma once

#include "entrust/give.h"

/* Opens the film, and sets `is_original` and `is_only_film`. The caller clears *ret. */
sl_rc sl_giving_open_film(const struct sl_giving *g, struct sl_production *ret,
                          struct sl_destroy_key_facts *f, struct sl_err *err);
/* Sets `accepted`. */
sl_rc sl_giving_count_acceptances(const struct sl_giving *g, struct sl_destroy_key_facts *f,
                                  struct sl_err *err);
/* Invites a key to the film, without grants. `name` gets a number if it is taken. */
sl_rc sl_giving_invite(const struct sl_giving *g, const struct sl_contact_info *contact,
                       const char *name, const char *out, struct sl_err *err);

/* The "stick" is the disk of the key folder if that can be unplugged, and else the key folder. */
sl_rc sl_stick_contains(const struct sl_os *os, const char *key_folder, const char *path, bool *ret,
                        struct sl_err *err);
/* Finds a kit or another key folder on it. *ret is its path on the stick, or "". */
sl_rc sl_stick_find_other_key(const struct sl_os *os, const char *key_folder,
                              char ret[SL_PATH_MAX + 1], struct sl_err *err);
