/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packing lists (docs/format/packing-list.md) let a write-only machine find and verify its own
 * shards after the offload, to put them into parcels. Each part of a roll has one list, encrypted
 * under the state key. A list has checksums instead of the session's keys, with which a thief could
 * forge tags, or occupy the names that a repair needs.
 */
#pragma once

#include "format/session.h"
#include "home/home.h"

#define SL_PACKING_LIST_PACKS_MAX      (SL_PART_PACKS_MAX + 1u) /* the manifest may add a pack */
#define SL_PACKING_LIST_CHECKSUM_BYTES 16u

struct sl_listed_shard {
    uint8_t name[SL_NAME_BYTES];                    /* at its keeper, or in the spool */
    uint8_t xxh128[SL_PACKING_LIST_CHECKSUM_BYTES]; /* of the whole object */
};

struct sl_packing_list {
    struct sl_id roll;
    char number[SL_ROLL_NUMBER_TEXT]; /* of the roll; the list of its first part decides */
    uint64_t run;                     /* orders the offloads without recording their times */
    uint64_t part;
    bool is_last, is_proxy, manifest_in_pack;
    uint8_t keeper_count, pack_count;
    struct sl_id keepers[SL_KEEPERS_MAX];
    /* Borrowed. The shard of pack p at keeper i is at index p * keeper_count + i. */
    const struct sl_listed_shard *shards;
};

/* Parses a decrypted list. ret->shards points into `plain`. SL_E_BROKEN: it is not a list. */
sl_rc sl_packing_list_parse(struct sl_view plain, struct sl_packing_list *ret, struct sl_err *err);

struct sl_packing_lists; /* the folder of one kit's or production's lists; serves one thread */

/* Opens the folder. Without `create` it writes nothing, and may return SL_E_MISSING. The caller
 * owns *ret, which the vault must outlive. */
sl_rc sl_packing_lists_open(struct sl_home *h, const struct sl_vault *v, bool create,
                            struct sl_packing_lists **ret, struct sl_err *err);
void sl_packing_lists_free(struct sl_packing_lists *lists);
SL_OWNED(packing_lists)

/* Durably stores the list of the part whose entry has this hash. Readers do not see it yet. */
sl_rc sl_packing_lists_store_uncommitted(struct sl_packing_lists *lists,
                                         const uint8_t entry_hash[SL_SHA256_BYTES],
                                         const struct sl_packing_list *list, struct sl_err *err);
/* Durably makes that list visible, unless it already is. SL_E_MISSING: it was not prepared. */
sl_rc sl_packing_lists_commit(struct sl_packing_lists *lists,
                              const uint8_t entry_hash[SL_SHA256_BYTES], struct sl_err *err);

/* Calls `each` with the id of every committed list, in no particular order. */
typedef sl_rc sl_packing_list_fn(void *ctx, const struct sl_id *id, struct sl_err *err);
sl_rc sl_packing_lists_each_committed_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                         void *ctx, struct sl_err *err);
/* Reads one list. ret->shards is valid until the next call. SL_E_BROKEN: it is damaged. */
sl_rc sl_packing_lists_load(struct sl_packing_lists *lists, const struct sl_id *id,
                            struct sl_packing_list *ret, struct sl_err *err);
