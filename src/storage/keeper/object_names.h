/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Object names, 16 bytes each: a sorted set of them in memory, and enumeration of those at a
 * keeper.
 */
#pragma once

#include "keeper/keeper.h"
#include "keeper/prefix_index.h"

struct sl_object_names {
    uint8_t (*at)[SL_NAME_BYTES];
    size_t count, capacity;
    struct sl_prefix_index prefix_index;
};

/* Add all names first, then sort once. */
sl_rc sl_object_names_add(struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES],
                          struct sl_err *err);
void sl_object_names_sort(struct sl_object_names *n);
bool sl_object_names_contain(const struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES]);
/* Returns the index of the name, or n->count if it is absent. */
size_t sl_object_names_index_of(const struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES]);
void sl_object_names_clear(struct sl_object_names *n);

/* Calls `each` for every object of a kind. `complete` is false if the object has the wrong length,
 * for example after truncation by a full disk or by a person. Fails like sl_keeper_list(). */
typedef sl_rc sl_object_names_fn(void *ctx, const struct sl_object *name, bool complete,
                                 struct sl_err *err);
sl_rc sl_object_names_list_checked(struct sl_keeper *k, enum sl_object_kind kind,
                                   sl_object_names_fn *each, void *ctx, struct sl_err *err);
