/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A folder keeper may hold an object away from its standard path: in a second copy of the keeper's
 * folder, or under a name that a sync client gave it ("ac (1)/NAME", "NAME (conflicted copy)").
 * People delete such files as clutter, so they are sources for restore and repair, and never count
 * as the keeper's copy. sl_keeper_get() and sl_keeper_list() include them. sl_keeper_verify(),
 * sl_keeper_get_uncached_if_possible() and sl_keeper_has_object() do not. A server has none.
 */
#pragma once

#include "keeper/keeper.h"

/* Call it after an object's content proved wrong. Returns true if there is another file for this
 * object, which the handle then reads. After false, the handle reads the first file again. */
bool sl_keeper_switch_to_next_object_copy(struct sl_keeper *k, const struct sl_object *name);

/* Searches for a file of this object besides the one at its standard path. */
bool sl_keeper_has_other_copy(struct sl_keeper *k, const struct sl_object *name);

/* These two search nothing: they describe what this handle has listed or read, and a listing's
 * callback may call them. An object is misplaced if it has a complete file, but not at its standard
 * path. Both are false for a received copy, and while two copies of the keeper are connected,
 * because neither case verifies anything. */
bool sl_keeper_has_seen_other_copies(struct sl_keeper *k, enum sl_object_kind kind);
bool sl_keeper_is_misplaced(struct sl_keeper *k, const struct sl_object *name);

struct sl_misplaced_count {
    uint64_t count;
    char example[SL_KEEPER_DISPLAY_TEXT]; /* printable; relative to the keeper's location */
};
/* counts only objects that are missing or incomplete at their standard path */
struct sl_misplaced_files {
    struct sl_misplaced_count readable;     /* they have the right length */
    struct sl_misplaced_count placeholders; /* the wrong length, or a name such as NAME.part */
    struct sl_misplaced_count unsearched;   /* beyond the limits of the search */
};
/* Searches the whole keeper. */
void sl_keeper_count_misplaced_files(struct sl_keeper *k, struct sl_misplaced_files *ret);

/* Counts the copies that sl_keeper_rename_duplicate_folders() would rename, and fails as it
 * would. */
sl_rc sl_keeper_count_duplicate_folders(const struct sl_keeper_config *config,
                                        const char *chosen_root, unsigned *ret, struct sl_err *err);
