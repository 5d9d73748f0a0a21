/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A searchable copy of a keeper's object list. A keeper with 100 TB of footage lists eight million
 * shards, so only some names stay in memory. The rest are spilled to an unnamed file in the home,
 * as hashes under a key that exists only in this process's guarded memory. Neither a kill nor a
 * seizure therefore leaves anything that leads to a keeper. If the home cannot hold such a file,
 * all names stay in memory.
 *
 * One thread fills it. Once it is complete, any number of threads may query it.
 */
#pragma once

#include "base/reporter.h"
#include "home/home.h"
#include "keeper/keeper.h"

#define SL_INVENTORY_NAMES_MIN      (1u << 15) /* names that are always allowed in memory */
#define SL_INVENTORY_BYTES_PER_NAME 24u        /* most bytes per name during sorting */

struct sl_inventory_args { /* home and vault must outlive the inventory */
    struct sl_home *home;  /* NULL: use only memory */
    const struct sl_vault *vault;
    size_t max_names; /* names allowed in memory, if more than SL_INVENTORY_NAMES_MIN */
    const struct sl_reporter *reporter; /* can stop the listing of a disk; NULL: none */
};

enum sl_inventory_presence { SL_INVENTORY_ABSENT, SL_INVENTORY_WRONG_SIZE, SL_INVENTORY_PRESENT };

struct sl_inventory;

/* The caller owns *ret. */
sl_rc sl_inventory_new(const struct sl_inventory_args *args, struct sl_inventory **ret,
                       struct sl_err *err);
void sl_inventory_free(struct sl_inventory *inv);
SL_OWNED(inventory)

/* Fills a new inventory with all of a keeper's objects of one kind. Fails like sl_keeper_list();
 * the names listed before the failure can still be queried. Misplaced objects are left out. */
sl_rc sl_inventory_fill_from_keeper(struct sl_inventory *inv, struct sl_keeper *k,
                                    enum sl_object_kind kind, struct sl_err *err);
/* Fills it from the caller's names instead: add them all, then finish it once. SL_E_SYSTEM: out of
 * memory, or the temporary file cannot be read back. */
sl_rc sl_inventory_add(struct sl_inventory *inv, const struct sl_object *name, bool has_right_size,
                       struct sl_err *err);
sl_rc sl_inventory_sort_for_lookup(struct sl_inventory *inv, struct sl_err *err);

uint64_t sl_inventory_count(const struct sl_inventory *inv);
/* SL_INVENTORY_WRONG_SIZE means that the object has the wrong length for its kind. Fails like
 * sl_inventory_add(). */
sl_rc sl_inventory_find(const struct sl_inventory *inv, const struct sl_object *name,
                        enum sl_inventory_presence *ret, struct sl_err *err);
