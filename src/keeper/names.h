/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names of objects, 16 bytes each: as a keeper lists them, and sorted in memory to be looked in.
 */
#pragma once

#include "keeper/fronts.h"
#include "keeper/keeper.h"

struct sl_names {
    uint8_t (*at)[SL_NAME_BYTES];
    size_t count, room;
    struct sl_fronts fronts;
};

/* Add them all, then sort once. */
sl_rc sl_names_add(struct sl_names *n, const uint8_t name[SL_NAME_BYTES], struct sl_err *err);
void sl_names_sort(struct sl_names *n);
bool sl_names_have(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES]);
/* Where it stands among them; n->count: nowhere. */
size_t sl_names_place(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES]);
void sl_names_clear(struct sl_names *n);

/* Show the whole list of a kind. Not `whole`: it has another length than its kind; cut by a full
 * disk, or by somebody. Fails as sl_keeper_list() does. */
typedef sl_rc sl_names_one(void *who, const struct sl_object *name, bool whole, struct sl_err *err);
sl_rc sl_names_each(struct sl_keeper *k, enum sl_object_kind kind, sl_names_one *each, void *who,
                    struct sl_err *err);
