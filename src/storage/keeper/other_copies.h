/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A folder keeper may hold an object away from its standard path: in a second copy of the keeper's
 * folder, or under a name that a sync client gave it ("ac (1)/NAME", "NAME (conflicted copy)").
 * Reads and listings include these files. A server has none.
 */
#pragma once

#include "keeper/keeper.h"

/* Call it after an object's content proved wrong. Returns true if there is another file for this
 * object, which the handle then reads. After false, the handle reads the first file again. */
bool sl_keeper_switch_to_next_object_copy(struct sl_keeper *k, const struct sl_object *name);

struct sl_misplaced_count {
    uint64_t count;
    char example[SL_KEEPER_DISPLAY_TEXT]; /* printable; relative to the keeper's location */
};
/* counts only objects that are missing at their standard path */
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
