/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a keeper lists, kept to be looked in. A keeper of 100 TB of footage lists eight million
 * shards, so only some are held in memory. The others lie in a file of the home that has no name,
 * as hashes under a key that only this process's guarded memory has: neither a kill nor a seizure
 * leaves anything that leads to a keeper. Where the home takes no such file, all stay in memory.
 *
 * Filled by one thread; once it is complete, asked by any number.
 */
#pragma once

#include "home/home.h"
#include "keeper/keeper.h"

#define SL_INVENTORY_LEAST (1u << 15) /* names that are held in any case */
#define SL_INVENTORY_NAME  24u        /* bytes that one takes at most, while they are sorted */

struct sl_inventory_room { /* home and vault outlive the inventory */
    struct sl_home *home;  /* NULL: there is only memory */
    const struct sl_vault *vault;
    size_t names; /* that may be held, if more than SL_INVENTORY_LEAST */
};

enum sl_stock { SL_STOCK_NONE, SL_STOCK_CUT, SL_STOCK_WHOLE };

struct sl_inventory;

/* The caller owns *ret. */
sl_rc sl_inventory_new(const struct sl_inventory_room *room, struct sl_inventory **ret,
                       struct sl_err *err);
void sl_inventory_free(struct sl_inventory *inv);
SL_OWNED(inventory)

/* Fill a new one with a keeper's whole list of a kind. Fails as sl_keeper_list() does; what was
 * listed until then can be asked for. */
sl_rc sl_inventory_read(struct sl_inventory *inv, struct sl_keeper *k, enum sl_object_kind kind,
                        struct sl_err *err);
/* The same from names that the caller has: add them all, then complete it once. SL_E_SYSTEM: no
 * memory, or the home does not give back what it took. */
sl_rc sl_inventory_add(struct sl_inventory *inv, const struct sl_object *name, bool whole,
                       struct sl_err *err);
sl_rc sl_inventory_complete(struct sl_inventory *inv, struct sl_err *err);

uint64_t sl_inventory_count(const struct sl_inventory *inv);
/* SL_STOCK_CUT: it has another length than its kind. Fails as above. */
sl_rc sl_inventory_find(const struct sl_inventory *inv, const struct sl_object *name,
                        enum sl_stock *ret, struct sl_err *err);
