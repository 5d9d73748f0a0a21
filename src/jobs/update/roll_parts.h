/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the packing lists of one roll, and puts its parts in order. Only a summary of each part
 * stays in memory.
 */
#pragma once

#include "home/packing_list.h"

struct sl_listed_part {
    struct sl_id id, folder;
    uint64_t run, number;
    uint64_t first_pack, pack_count; /* the range of its packs within the roll */
    bool is_last;
    bool is_in_top; /* its list is of version 1, and so is not in the roll's folder */
    bool is_uncommitted;
};

struct sl_roll_parts {
    struct sl_listed_part *at;
    size_t count, capacity;
    uint32_t lists, damaged; /* in the folder that was read */
    uint64_t packs;          /* before the first gap */
    bool has_gaps, is_finished;
    struct sl_err list_error; /* why the last of the `damaged` lists could not be loaded */
};

/* Reads the lists of version 1, which are those of many rolls. The caller clears *ret. */
sl_rc sl_roll_parts_read_top(struct sl_packing_lists *lists, struct sl_roll_parts *ret,
                             struct sl_err *err);
/* Reads a roll's folder, and adds the roll's parts from `top`. The caller clears *ret. */
sl_rc sl_roll_parts_read(struct sl_packing_lists *lists, const struct sl_id *folder,
                         const struct sl_roll_parts *top, struct sl_roll_parts *ret,
                         struct sl_err *err);
/* Appends the parts whose lists are not committed. A killed offload may have stored them. */
sl_rc sl_roll_parts_add_uncommitted(struct sl_packing_lists *lists, const struct sl_id *folder,
                                    struct sl_roll_parts *parts, struct sl_err *err);
void sl_roll_parts_clear(struct sl_roll_parts *parts);

/* Returns the part whose list has this id, or NULL. */
const struct sl_listed_part *sl_roll_parts_find(const struct sl_roll_parts *parts,
                                                const struct sl_id *id);
/* Returns the part that has a pack, which must be below parts->packs. */
const struct sl_listed_part *sl_roll_parts_find_pack(const struct sl_roll_parts *parts,
                                                     uint64_t pack);
/* Like sl_packing_lists_load(). It leaves the roll's folder selected. */
sl_rc sl_roll_parts_load_list(struct sl_packing_lists *lists, const struct sl_listed_part *part,
                              struct sl_packing_list *ret, struct sl_err *err);
/* Finds a keeper's position in a list. */
bool sl_roll_parts_find_column(const struct sl_packing_list *list, const struct sl_id *keeper,
                               size_t *ret);
