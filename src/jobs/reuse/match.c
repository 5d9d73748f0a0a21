/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and hashes each file of the card whose size occurs in an earlier roll, both as a whole and
 * for each extent of the old packs. Name, size and time never decide a match, and the recorded hash
 * only selects which old packs to check.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/read_first.h"
#include "reuse/internal.h"

#define PIECE_BYTES (1u << 20)

struct matcher {
    struct reuse_search *search;
    const struct sl_card_item *item;
    uint64_t number; /* the item's index in the walk */
    uint8_t *piece;
    struct sl_sha256 *file_hash, *range_hash;
};

static void report_progress(struct reuse_search *search, uint64_t bytes)
{
    struct sl_progress p = { .task = "compare", .all_bytes = search->all_bytes };

    search->done_bytes += bytes;
    p.done_bytes = search->done_bytes < search->all_bytes ? search->done_bytes : search->all_bytes;
    if (search->args->reporter->progress != NULL)
        search->args->reporter->progress(search->args->reporter->ctx, &p);
}

/* Reads the next `bytes` bytes of the file, and adds them to both the file's hash and a new range
 * hash. */
static sl_rc hash_next_range(struct matcher *m, struct sl_first_read *first_read, uint64_t bytes,
                             struct sl_err *err)
{
    sl_sha256_restart(m->range_hash);
    while (bytes > 0) {
        struct iovec to = { m->piece, bytes < PIECE_BYTES ? (size_t)bytes : PIECE_BYTES };
        size_t got = 0;
        SL_TRY(sl_reporter_check_cancelled(m->search->args->reporter, err));
        SL_TRY(sl_first_read_next(first_read, &to, 1, &got, err));
        if (got == 0) /* This should not happen, because the extents add up to the file's size. */
            return sl_fail_as(err, SL_E_BROKEN, SL_TAG("card-changed"),
                              _("a file on the card is shorter than expected"));
        sl_sha256_update(m->file_hash, (struct sl_view){ m->piece, got });
        sl_sha256_update(m->range_hash, (struct sl_view){ m->piece, got });
        report_progress(m->search, got);
        bytes -= got;
    }
    return SL_OK;
}

/* Hashes the card's file as a whole, and in ranges that match the candidate's extents. The ranges
 * are appended to search->ranges. */
static sl_rc hash_file_by_extents(struct matcher *m, const struct candidate *candidate,
                                  uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *first_read = NULL;
    struct reuse_search *search = m->search;

    SL_TRY(sl_first_read_open(search->args->card, sl_card_item_path(m->item), &m->item->stamp,
                              &first_read, err));
    sl_sha256_restart(m->file_hash);
    for (size_t i = 0; i < candidate->count; i++) {
        void *at = search->ranges;
        SL_TRY(sl_array_grow(&at, search->range_count, &search->range_capacity,
                             sizeof *search->ranges, err));
        search->ranges = at;
        struct expected_range *range = &search->ranges[search->range_count++];
        *range = (struct expected_range){ .extent = search->extents[candidate->first + i] };
        SL_TRY(hash_next_range(m, first_read, range->extent.bytes, err));
        sl_sha256_get_digest(m->range_hash, range->sha256);
    }
    sl_sha256_get_digest(m->file_hash, ret);
    return SL_OK;
}

/* ---- choosing a candidate from earlier rolls ---- */

/* Returns the index of the first candidate that does not sort before (size, path_hash), or the
 * number of candidates if there is none. */
static size_t candidate_lower_bound(const struct reuse_search *search, uint64_t size,
                                    uint64_t path_hash)
{
    size_t from = 0, to = search->candidate_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        const struct candidate *candidate = &search->candidates[middle];
        if (candidate->size < size || (candidate->size == size && candidate->path_hash < path_hash))
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

static bool candidate_has_size(const struct reuse_search *search, size_t at, uint64_t size)
{
    return at < search->candidate_count && search->candidates[at].size == size;
}

/* Returns the newest candidate with the same size and path, or else any with the same size, or
 * NULL. */
static const struct candidate *guess_matching_stored_file(const struct reuse_search *search,
                                                          const struct sl_card_item *item)
{
    uint64_t path_hash = sl_reuse_hash_path(sl_card_item_path(item)), size = item->stamp.size;
    size_t at = candidate_lower_bound(search, size, path_hash),
           first = candidate_lower_bound(search, size, 0);

    if (candidate_has_size(search, at, size) && search->candidates[at].path_hash == path_hash)
        return &search->candidates[at];
    return candidate_has_size(search, first, size) ? &search->candidates[first] : NULL;
}

/* Returns the newest candidate whose manifest records this size and hash, or NULL. */
static const struct candidate *find_candidate_by_hash(const struct reuse_search *search,
                                                      uint64_t size,
                                                      const uint8_t sha256[SL_SHA256_BYTES])
{
    const struct candidate *newest = NULL;

    for (size_t i = candidate_lower_bound(search, size, 0); candidate_has_size(search, i, size);
         i++) {
        const struct candidate *candidate = &search->candidates[i];
        if (memcmp(candidate->sha256, sha256, SL_SHA256_BYTES) == 0 &&
            (newest == NULL || candidate->age < newest->age))
            newest = candidate;
    }
    return newest;
}

/* ---- matching the card's files ---- */

static sl_rc add_matched_file(struct matcher *m, size_t first,
                              const uint8_t sha256[SL_SHA256_BYTES], struct sl_err *err)
{
    struct reuse_search *search = m->search;
    void *at = search->files;

    SL_TRY(
        sl_array_grow(&at, search->file_count, &search->file_capacity, sizeof *search->files, err));
    search->files = at;
    struct sl_reuse_file *file = &search->files[search->file_count++];
    *file = (struct sl_reuse_file){ .item = m->number,
                                    .stamp = m->item->stamp,
                                    .first = first,
                                    .count = search->range_count - first };
    memcpy(file->sha256, sha256, SL_SHA256_BYTES);
    return SL_OK;
}

/* Hashes the file along the extents of the likeliest candidate. If the hash matches another
 * candidate instead, hashes it again along that one's extents. */
static sl_rc match_file_to_stored_copy(struct reuse_search *search, void *ctx, uint64_t number,
                                       const struct sl_card_item *item, struct sl_err *err)
{
    struct matcher *m = ctx;
    const struct candidate *candidate = guess_matching_stored_file(search, item);
    size_t first = search->range_count;
    uint8_t sha256[SL_SHA256_BYTES];

    m->item = item;
    m->number = number;
    for (unsigned tries = 0; tries < 2 && candidate != NULL; tries++) {
        if (search->file_count == search->files_max ||
            first + candidate->count > search->extents_max)
            return SL_OK;
        struct sl_err cause = { 0 };
        if (hash_file_by_extents(m, candidate, sha256, &cause) != SL_OK) {
            if (err != NULL)
                *err = cause;
            search->range_count = first;
            bool can_skip =
                sl_card_is_bad_sector_error(&cause) && !sl_card_is_gone(search->args->card);
            /* An unreadable area is ignored here. The offload handles it when it reads the file. */
            return can_skip ? SL_OK : cause.rc;
        }
        if (memcmp(candidate->sha256, sha256, sizeof sha256) == 0)
            return add_matched_file(m, first, sha256, err);
        search->range_count = first;
        candidate = find_candidate_by_hash(search, candidate->size, sha256);
    }
    return SL_OK;
}

static uint64_t total_bytes_with_candidates(const struct reuse_search *search)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < search->size_count; i++) {
        uint64_t size = search->sizes[i].size;
        if (candidate_has_size(search, candidate_lower_bound(search, size, 0), size))
            bytes += size * search->sizes[i].files;
    }
    return bytes;
}

sl_rc sl_reuse_match_card_files(struct reuse_search *search, struct sl_err *err)
{
    struct matcher m = { .search = search, .piece = sl_aligned_alloc(PIECE_BYTES) };
    sl_rc rc = SL_OK;

    search->all_bytes = total_bytes_with_candidates(search);
    if (m.piece == NULL)
        rc = sl_fail_memory(err);
    if (rc == SL_OK)
        rc = sl_sha256_new(&m.file_hash, err);
    if (rc == SL_OK)
        rc = sl_sha256_new(&m.range_hash, err);
    if (rc == SL_OK)
        rc = sl_reuse_for_each_eligible_card_file(search, match_file_to_stored_copy, &m, err);
    if (m.piece != NULL)
        sl_wipe(m.piece, PIECE_BYTES); /* The buffer contains footage. */
    free(m.piece);
    sl_sha256_free(m.file_hash);
    sl_sha256_free(m.range_hash);
    return rc;
}
