/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Any part of any file, from keepers, without a destination. Nothing is fetched but the leaves in
 * which the bytes lie, and a little ahead where somebody reads in order:
 *
 *   names     look_names.c   manifests as folders of files, each with the packs that it lies in
 *   packs     look_packs.c   which part names a pack, and its open payload
 *   leaves    look_leaves.c  a cache of leaves, sealed as keepers gave them, and those on their way
 *   asking    look_asking.c  who is asked for them: the keeper of the slice, else any k others
 *
 * Memory does not grow with what is read. What is open is used by many threads; it is one table of
 * packs, leaves and lanes behind one gate.
 */
#pragma once

#include <safelight.h>

#include "base/aside.h"
#include "home/home.h"
#include "journal/load.h"

struct sl_looking;
struct sl_looking_in { /* all outlive it */
    const struct sl_os *os;
    const struct sl_voice *voice;
    const struct sl_vault *vault;
    struct sl_journal *journal;   /* nobody else uses it meanwhile */
    const struct sl_aside *aside; /* for the names of large rolls; may be NULL */
    uint64_t cache_bytes;
    bool low_memory;
};

/* As in safelight/look.h. */
sl_rc sl_looking_new(const struct sl_looking_in *in, struct sl_looking **ret, struct sl_err *err);
void sl_looking_free(struct sl_looking *l);
SL_OWNED(looking)

sl_rc sl_looking_at(struct sl_looking *l, uint64_t id, struct sl_look_thing *ret,
                    struct sl_err *err);
sl_rc sl_looking_find(struct sl_looking *l, uint64_t folder, struct sl_view name,
                      struct sl_look_thing *ret, struct sl_err *err);
sl_rc sl_looking_names(struct sl_looking *l, uint64_t folder, uint64_t from, sl_look_each *each,
                       void *who, struct sl_err *err);
sl_rc sl_looking_read(struct sl_looking *l, uint64_t file, struct sl_look_pace *pace, uint64_t from,
                      size_t count, uint8_t *to, size_t *got, struct sl_err *err);
