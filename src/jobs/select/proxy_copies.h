/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves identical proxy clips once. A phone keeps its earlier clips, and a kit may remember none,
 * so each night's roll has their proxies again.
 */
#pragma once

#include "select/selection.h"

struct sl_proxy_copies { /* must not be moved while a restore uses it */
    const struct sl_selection *selection;
    struct sl_name_index files;  /* of all added rolls, by locker and path */
    struct sl_table states;      /* by journal index */
    struct sl_name_index wanted; /* the files of the roll that was narrowed last */
    struct sl_name_index taken;  /* by proxy roll: the times of its original's own proxy clips */
    /* Renames that rename nothing. With the first, another version of a proxy clip may stay. With
     * the second, a card's own proxy clip replaces a small one that has its path. */
    struct sl_restore_renames for_proxies, for_originals;
};
struct sl_proxy_copies sl_proxy_copies_new(const struct sl_selection *selection);
void sl_proxy_copies_clear(struct sl_proxy_copies *copies);

/* Notes the files that `args` selects. Sets *fits_beside to whether each is sound or in a folder
 * "Proxy". Unconfirmed rolls are ignored. Call sl_proxy_copies_build() after the last roll. */
sl_rc sl_proxy_copies_add(struct sl_proxy_copies *copies, const struct sl_restore_args *args,
                          bool *fits_beside, struct sl_err *err);
/* Leaves out the files of this proxy roll whose places the original's own proxy clips take. */
sl_rc sl_proxy_copies_add_original(struct sl_proxy_copies *copies, const struct sl_roll *proxies,
                                   const struct sl_restore_args *original, struct sl_err *err);
sl_rc sl_proxy_copies_build(struct sl_proxy_copies *copies, struct sl_err *err);
/* Adds every roll of the selection, and builds. */
sl_rc sl_proxy_copies_add_selection(struct sl *sl, const struct sl_production *prod,
                                    struct sl_proxy_copies *copies, struct sl_err *err);

/* Only a saved roll counts, so a late parcel never withholds a clip that another roll has. */
void sl_proxy_copies_mark_saved(struct sl_proxy_copies *copies, size_t roll);
/* Does sl_restore_count_bytes_needed() for the files that sl_proxy_copies_restore() wants. */
sl_rc sl_proxy_copies_count_bytes_needed(struct sl_proxy_copies *copies,
                                         const struct sl_restore_args *args, uint64_t *ret,
                                         struct sl_err *err);
/* Does sl_restore_roll(), without the files that a saved roll has, or a later version replaces. */
sl_rc sl_proxy_copies_restore(struct sl_proxy_copies *copies, const struct sl_restore_args *args,
                              struct sl_restored *ret, struct sl_err *err);
