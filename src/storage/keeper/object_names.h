/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Object names, 16 bytes each: a sorted set of them in memory, and enumeration of those at a
 * keeper.
 */
#pragma once

#include "keeper/keeper.h"
#include "keeper/prefix_index.h"

struct sl_names {
    uint8_t (*at)[SL_NAME_BYTES];
    size_t count, room;
    struct sl_fronts fronts;
};

/* Add all names first, then sort once. */
sl_rc sl_names_add(struct sl_names *n, const uint8_t name[SL_NAME_BYTES], struct sl_err *err);
void sl_names_sort(struct sl_names *n);
bool sl_names_have(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES]);
/* Returns the index of the name, or n->count if it is absent. */
size_t sl_names_place(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES]);
void sl_names_clear(struct sl_names *n);

/* Calls `each` for every object of a kind. `whole` is false if the object has the wrong length, for
 * example after truncation by a full disk or by a person. Fails like sl_keeper_list(). */
typedef sl_rc sl_names_one(void *who, const struct sl_object *name, bool whole, struct sl_err *err);
sl_rc sl_names_each(struct sl_keeper *k, enum sl_object_kind kind, sl_names_one *each, void *who,
                    struct sl_err *err);
