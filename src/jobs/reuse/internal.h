/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State shared by the steps of the search for files that earlier rolls already hold (reuse.h
 * lists the steps).
 */
#pragma once

#include "journal/load.h"
#include "journal/rollback_check.h"
#include "reuse/reuse.h"

struct card_size { /* a file size that occurs on the card */
    uint64_t size, files;
};

struct candidate { /* a complete file in an earlier roll */
    uint64_t size;
    uint64_t path_hash;              /* hash of its path; only selects the first candidate */
    uint8_t sha256[SL_SHA256_BYTES]; /* as recorded; only selects candidates */
    uint32_t age;                    /* the newest is 0 */
    uint32_t first, count;           /* its range in the `extents` of struct reuse_search */
};

struct expected_range { /* a range of a card file that an old pack is expected to hold */
    struct sl_reuse_extent extent;
    uint8_t sha256[SL_SHA256_BYTES]; /* hash of that range on the card */
    uint32_t verified; /* keepers at which the pack is verified; 0 until its content matched */
};

struct reuse_search {
    const struct sl_reuse_args *args;
    struct sl_reporter reporter; /* reporter for reads from keepers; stops them at the deadline */
    uint64_t deadline_ns;
    struct sl_journal *journal;
    size_t files_max, extents_max;
    struct card_size *sizes;
    size_t size_count, size_capacity;
    struct candidate *candidates; /* sorted by size, then by path hash, then newest first */
    size_t candidate_count, candidate_capacity;
    struct sl_reuse_extent *extents; /* extents of the candidates */
    size_t extent_count, extent_capacity;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* hashes of the parts' entries */
    size_t part_count, part_capacity;
    struct sl_reuse_file *files; /* matched files of the card; their extents are in `ranges` */
    size_t file_count, file_capacity;
    struct expected_range *ranges;
    size_t range_count, range_capacity;
    uint64_t done_bytes, all_bytes; /* progress, in bytes */
};

/* candidates.c */
/* Called for each file of the card that could be in an earlier roll, with its index in the walk. */
typedef sl_rc sl_reuse_file_callback(struct reuse_search *search, void *ctx, uint64_t number,
                                     const struct sl_card_item *item, struct sl_err *err);
sl_rc sl_reuse_for_each_eligible_card_file(struct reuse_search *search,
                                           sl_reuse_file_callback *callback, void *ctx,
                                           struct sl_err *err);
sl_rc sl_reuse_collect_file_sizes(struct reuse_search *search, struct sl_err *err);
sl_rc sl_reuse_index_candidates(struct reuse_search *search, struct sl_err *err);
uint64_t sl_reuse_hash_path(struct sl_view path);

/* match.c */
sl_rc sl_reuse_match_card_files(struct reuse_search *search, struct sl_err *err);

/* check_old_packs.c: fills `verified_keepers` in each element of `ranges`, removes from `files`
 * those that too few keepers hold, and sets *verified_keepers to the keepers that hold all
 * remaining files. */
sl_rc sl_reuse_select_verified_files(struct reuse_search *search, uint32_t *verified_keepers,
                                     struct sl_err *err);
