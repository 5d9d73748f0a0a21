/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists, kept to be looked in: names alone, 16 bytes each, sorted.
 */
#pragma once

#include "keeper/fronts.h"
#include "keeper/keeper.h"

struct sl_names {
    uint8_t (*at)[SL_NAME_BYTES];
    size_t count, room;
    struct sl_fronts fronts;
};

/* Read the whole list of a kind into *ret, which is empty before and the caller's to clear, after a
 * failure too; what has another length than its kind goes into *cut instead (NULL: nowhere). Fails
 * as sl_keeper_list() does. */
sl_rc sl_names_read(struct sl_keeper *k, enum sl_object_kind kind, struct sl_names *ret,
                    struct sl_names *cut, struct sl_err *err);
/* The same from names that the caller has: add them all, then sort once. */
sl_rc sl_names_add(struct sl_names *n, const uint8_t name[SL_NAME_BYTES], struct sl_err *err);
void sl_names_sort(struct sl_names *n);
bool sl_names_have(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES]);
void sl_names_clear(struct sl_names *n);
