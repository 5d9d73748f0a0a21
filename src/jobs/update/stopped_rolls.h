/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the connected disks that lack what a stopped offload gave to the others (SHOOT-16). The
 * offload may be resumed, or even running, so this compares the disks each time, and records
 * nothing.
 */
#pragma once

#include "home/entry_names.h"
#include "update/spot_check.h"

struct sl_stopped_roll {
    struct sl_roll_parts parts;  /* those whose entry is on a connected disk */
    struct sl_entry_names names; /* of all its entries, whether or not they were stored */
    uint32_t holders;            /* connected disks that have the shards of these parts */
    uint32_t left_out;           /* disks that were absent for some part or session */
    uint32_t away;               /* disks that took part, and are not connected */
    uint32_t pending;            /* connected disks that have supplements */
    uint32_t lacking;            /* connected disks that are behind */
    uint32_t updatable;          /* those of `lacking` to which `send` can give something */
};
void sl_stopped_roll_clear(struct sl_stopped_roll *stopped);

/* Of a roll that counts, this examines only the whole copies that may lack entries after the last
 * part. It leaves the roll's folder selected. The caller clears *ret, even after a failure. */
sl_rc sl_stopped_roll_examine(struct sl_home *h, struct sl_roll_index *index,
                              const struct sl_indexed_roll *roll, const struct sl_open_disks *disks,
                              struct sl_stopped_roll *ret, struct sl_err *err);

/* Returns whether a connected disk has the entry of this name. An entry that reached no keeper must
 * not be copied, because the other disks would then lack it. */
bool sl_stopped_roll_has_stored(const struct sl_stopped_roll *stopped,
                                const struct sl_open_disks *disks,
                                const uint8_t name[SL_NAME_BYTES]);
