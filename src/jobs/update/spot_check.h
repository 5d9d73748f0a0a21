/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the index of rolls with the connected disks and the spool. It looks up a few names of
 * each roll, and lists no folder of a keeper (SHOOT-11).
 */
#pragma once

#include "keeper/keeper.h"
#include "update/roll_index.h"

struct sl_open_disks {
    const struct sl_os *os;
    const struct sl_vault *vault;
    uint32_t connected;
    struct sl_keeper *at[SL_KEEPERS_MAX]; /* NULL unless connected */
    struct sl_err *read_errors;           /* NULL, or one for each keeper; set it before opening */
};

/* Opens those of `wanted` that are connected disks. */
void sl_open_disks_open(const struct sl_os *os, const struct sl_vault *v, uint32_t wanted,
                        struct sl_open_disks *ret);
void sl_open_disks_clear(struct sl_open_disks *disks);
/* Returns false if a disk was unplugged after it was opened, so that its errors prove nothing. */
bool sl_open_disks_still_has(const struct sl_open_disks *disks, size_t keeper);

enum sl_presence { SL_PRESENCE_MISSING, SL_PRESENCE_WRONG_SIZE, SL_PRESENCE_WHOLE };
struct sl_object sl_spot_check_name(enum sl_object_kind kind, const uint8_t name[SL_NAME_BYTES]);
/* Unlike sl_keeper_has_object(), this does not search the whole folder for a missing object.
 * An unreadable object is no copy, so it counts as missing, and is noted in disks->read_errors. */
enum sl_presence sl_spot_check_object(const struct sl_open_disks *disks, size_t keeper,
                                      struct sl_object name);
/* Returns whether reading this copy would count as a verification. */
bool sl_spot_check_bypasses_cache(struct sl_keeper *k, const struct sl_indexed_copy *copy);
/* Returns whether a disk has the packs that a roll reuses, as far as this key can know. */
bool sl_spot_check_reused_packs(const struct sl_roll_index *index,
                                const struct sl_indexed_roll *roll,
                                const struct sl_open_disks *disks, size_t keeper);

/* Corrects the state of every copy, in memory. */
void sl_spot_check_rolls(struct sl_home *h, struct sl_roll_index *index,
                         const struct sl_open_disks *disks);
