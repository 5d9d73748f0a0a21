/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A set of signed journal entries without their padding (docs/format/bundle.md). It is the content
 * of a bundle, and of the entries that a key folder remembers. No signature is checked here.
 */
#pragma once

#include "format/stored_entry.h"

#define SL_ENTRY_SET_BYTES_MAX   (15u << 20)
#define SL_ENTRY_SET_BUNDLES_MAX 65536u

struct sl_entry_set_item {
    struct sl_stored_entry stored; /* its views point into the set */
    struct sl_entry_record record;
    /* The hashes of the entry and of its session block. Only both together identify an entry. */
    uint8_t hash[SL_SHA256_BYTES], block[SL_SHA256_BYTES];
    unsigned marks; /* for the owner of the set; not stored */
    size_t bytes;   /* approximate size in the encoded set */
};

struct sl_entry_set {                 /* all zeros is the empty set */
    struct sl_entry_set_item **items; /* sorted by block, number and hash */
    size_t count, capacity, bytes;
    struct sl_buf bundle_ids; /* sorted ids of the bundles whose entries were added */
};
void sl_entry_set_clear(struct sl_entry_set *s);

/* Adds a copy of the entry, unless the set has it already. */
sl_rc sl_entry_set_add(struct sl_entry_set *s, const struct sl_stored_entry *stored,
                       struct sl_err *err);
/* Adds the entries and bundle ids of another set. */
sl_rc sl_entry_set_merge(struct sl_entry_set *s, const struct sl_entry_set *from,
                         struct sl_err *err);
/* Returns NULL if the set lacks the entry. */
struct sl_entry_set_item *sl_entry_set_find(const struct sl_entry_set *s,
                                            const uint8_t block[SL_SHA256_BYTES], uint64_t number,
                                            const uint8_t hash[SL_SHA256_BYTES]);

bool sl_entry_set_has_bundle(const struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES]);
/* Does nothing if the set has SL_ENTRY_SET_BUNDLES_MAX ids. */
sl_rc sl_entry_set_add_bundle_id(struct sl_entry_set *s, const uint8_t id[SL_SHA256_BYTES],
                                 struct sl_err *err);

sl_rc sl_entry_set_write(const struct sl_entry_set *s, struct sl_buf *out, struct sl_err *err);
/* Fills an empty set. */
sl_rc sl_entry_set_read(struct sl_view in, struct sl_entry_set *ret, struct sl_err *err);
