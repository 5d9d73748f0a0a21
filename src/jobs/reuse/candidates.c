/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Indexes the complete files in the locker's earlier rolls that have the same size as a file on the
 * card. It reads the rolls' manifests and joins files that are split across parts. Files beyond the
 * memory limits are omitted.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "restore/restore.h"
#include "reuse/internal.h"

/* ---- collecting the sizes of the card's files ---- */

static int compare_by_size(const void *a, const void *b)
{
    const struct card_size *x = a, *y = b;

    return x->size < y->size ? -1 : x->size > y->size ? 1 : 0;
}

static void merge_equal_sizes(struct reuse_search *search)
{
    size_t kept = 0;

    if (search->size_count > 0)
        qsort(search->sizes, search->size_count, sizeof *search->sizes, compare_by_size);
    for (size_t i = 0; i < search->size_count; i++) {
        if (kept > 0 && search->sizes[kept - 1].size == search->sizes[i].size)
            search->sizes[kept - 1].files += search->sizes[i].files;
        else
            search->sizes[kept++] = search->sizes[i];
    }
    search->size_count = kept;
}

/* A card can have very many frames of the same size, so equal sizes are merged when the list is
 * full. */
static sl_rc record_file_size(struct reuse_search *search, void *ctx, uint64_t number,
                              const struct sl_card_item *item, struct sl_err *err)
{
    void *at = search->sizes;

    (void)ctx;
    (void)number;
    if (search->size_count == search->files_max)
        merge_equal_sizes(search);
    if (search->size_count == search->files_max)
        return SL_OK;
    SL_TRY(
        sl_array_grow(&at, search->size_count, &search->size_capacity, sizeof *search->sizes, err));
    search->sizes = at;
    search->sizes[search->size_count++] = (struct card_size){ item->stamp.size, 1 };
    return SL_OK;
}

sl_rc sl_reuse_for_each_eligible_card_file(struct reuse_search *search,
                                           sl_reuse_file_callback *callback, void *ctx,
                                           struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item *item = calloc(1, sizeof *item);
    bool more = true;

    SL_TRY(sl_check_alloc(item, err));
    sl_rc rc = sl_card_walk_new(search->args->card, &walk, err);
    for (uint64_t i = 0; rc == SL_OK && more; i++) {
        rc = sl_reporter_check_cancelled(search->args->reporter, err);
        if (rc == SL_OK)
            rc = sl_card_walk_next(walk, item, &more, err);
        if (rc == SL_OK && more && i >= search->args->first_item && item->type == SL_CARD_FILE &&
            item->stamp.size >= SL_REUSE_FILE_BYTES_MIN)
            rc = callback(search, ctx, i, item, err);
    }
    sl_wipe(item, sizeof *item);
    free(item);
    return rc;
}

sl_rc sl_reuse_collect_file_sizes(struct reuse_search *search, struct sl_err *err)
{
    sl_rc rc = sl_reuse_for_each_eligible_card_file(search, record_file_size, NULL, err);

    merge_equal_sizes(search);
    return rc;
}

/* ---- indexing the files of earlier rolls that have the size of a file on the card ---- */

/* Collects the extents of a file that may be split across several parts. */
struct candidate_builder {
    struct reuse_search *search;
    struct candidate file;
    uint64_t until; /* bytes of the file that are covered so far */
    bool open;
};

uint64_t sl_reuse_hash_path(struct sl_view path)
{
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t path_hash = 0;

    sl_sha256_of(path, hash);
    memcpy(&path_hash, hash, sizeof path_hash);
    return path_hash;
}

/* Searches backwards, because the part is usually the one that was added last. */
static sl_rc find_or_add_part(struct reuse_search *search, const uint8_t entry[SL_SHA256_BYTES],
                              uint32_t *ret, struct sl_err *err)
{
    void *at = search->parts;
    size_t i = search->part_count;

    while (i > 0 && memcmp(search->parts[i - 1], entry, SL_SHA256_BYTES) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_array_grow(&at, search->part_count, &search->part_capacity, sizeof *search->parts,
                             err));
        search->parts = at;
        i = ++search->part_count;
        memcpy(search->parts[i - 1], entry, SL_SHA256_BYTES);
    }
    *ret = (uint32_t)(i - 1);
    return SL_OK;
}

static sl_rc add_extent(struct reuse_search *search, const struct sl_extent *x, struct sl_err *err)
{
    /* An extent ends within its pack (MANIFEST-15), so both values fit in 32 bits. */
    struct sl_reuse_extent extent = { .pack = x->pack,
                                      .offset = (uint32_t)x->offset,
                                      .bytes = (uint32_t)x->bytes };
    void *at = search->extents;

    SL_TRY(find_or_add_part(search, x->entry, &extent.part, err));
    SL_TRY(sl_array_grow(&at, search->extent_count, &search->extent_capacity, sizeof extent, err));
    search->extents = at;
    search->extents[search->extent_count++] = extent;
    return SL_OK;
}

static void begin_candidate_if_size_on_card(struct candidate_builder *b,
                                            const struct sl_manifest_line *line)
{
    struct reuse_search *search = b->search;
    struct card_size key = { .size = line->size };

    if (b->open) /* The previous file was incomplete, so discard its extents. */
        search->extent_count = b->file.first;
    b->open = line->from == 0 && search->candidate_count < search->files_max &&
              search->size_count > 0 &&
              bsearch(&key, search->sizes, search->size_count, sizeof key, compare_by_size) != NULL;
    b->file = (struct candidate){ .size = line->size,
                                  .path_hash = sl_reuse_hash_path(
                                      (struct sl_view){ line->path, line->path_bytes }),
                                  .age = (uint32_t)search->candidate_count,
                                  .first = (uint32_t)search->extent_count };
    b->until = 0;
}

static sl_rc save_reuse_candidate(struct candidate_builder *b, const struct sl_manifest_line *line,
                                  struct sl_err *err)
{
    struct reuse_search *search = b->search;
    void *at = search->candidates;

    SL_TRY(sl_array_grow(&at, search->candidate_count, &search->candidate_capacity,
                         sizeof *search->candidates, err));
    search->candidates = at;
    memcpy(b->file.sha256, line->sha256, sizeof b->file.sha256);
    b->file.count = (uint32_t)(search->extent_count - b->file.first);
    search->candidates[search->candidate_count++] = b->file;
    b->open = false;
    return SL_OK;
}

static sl_rc collect_reuse_candidate(void *ctx, const struct sl_manifest_line *line,
                                     struct sl_err *err)
{
    struct candidate_builder *b = ctx;
    struct reuse_search *search = b->search;

    SL_TRY(sl_reporter_check_cancelled(&search->reporter, err));
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0')
        return SL_OK;
    if (line->from == 0 || !b->open || b->until != line->from || b->file.size != line->size)
        begin_candidate_if_size_on_card(b, line);
    if (!b->open)
        return SL_OK;
    if (search->extent_count + line->extent_count > search->extents_max) {
        search->extent_count = b->file.first;
        b->open = false;
        return SL_OK;
    }
    for (size_t i = 0; i < line->extent_count; i++)
        SL_TRY(add_extent(search, &line->extents[i], err));
    b->until = line->until;
    return b->until == line->size ? save_reuse_candidate(b, line, err) : SL_OK;
}

struct roll_sort_key {
    int64_t claimed_time;
    struct sl_id id;
    size_t index;
};

static int compare_newest_first(const void *a, const void *b, void *ctx)
{
    const struct roll_sort_key *x = a, *y = b;

    (void)ctx;
    if (x->claimed_time != y->claimed_time)
        return x->claimed_time > y->claimed_time ? -1 : 1;
    return memcmp(x->id.bytes, y->id.bytes, sizeof x->id.bytes);
}

static int compare_size_path_then_age(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;

    if (x->size != y->size)
        return x->size < y->size ? -1 : 1;
    if (x->path_hash != y->path_hash)
        return x->path_hash < y->path_hash ? -1 : 1;
    return x->age < y->age ? -1 : x->age > y->age ? 1 : 0;
}

/* A roll that cannot be read is skipped. Its files are then sent again instead of being reused. */
static sl_rc collect_candidates_from_roll(struct reuse_search *search, const struct sl_roll *roll,
                                          struct sl_err *err)
{
    struct candidate_builder b = { .search = search };
    struct sl_restore_args args = { .os = search->args->os,
                                    .reporter = &search->reporter,
                                    .vault = search->args->vault,
                                    .journal = search->journal,
                                    .roll = roll,
                                    .whole_shards_only = true,
                                    .one_thread = search->args->one_thread,
                                    .low_memory = search->args->low_memory };
    struct sl_err cause = { 0 };

    sl_rc rc = sl_restore_list_lines_with_extents(&args, collect_reuse_candidate, &b, &cause);
    if (b.open)
        search->extent_count = b.file.first;
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail_from(err, rc, &cause) : SL_OK;
}

/* Returns whether the whole roll is smaller than the smallest file that is searched for. */
static bool is_roll_below_smallest_card_file(const struct reuse_search *search,
                                             const struct sl_roll *r)
{
    return r->complete && r->bytes < search->sizes[0].size;
}

sl_rc sl_reuse_index_candidates(struct reuse_search *search, struct sl_err *err)
{
    struct sl_journal *j = search->journal;
    SL_AUTO_CLEAR(table) rolls = sl_table_new(j->pager, sizeof(struct roll_sort_key));

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        if (search->args->skips_proxy_rolls && sl_is_proxy_roll_name(r.name))
            continue;
        if (r.locker == search->args->locker && !is_roll_below_smallest_card_file(search, &r) &&
            (search->args->set == 0 || sl_disk_sets_of_roll(j, &r) == search->args->set))
            SL_TRY(sl_table_add(&rolls, &(struct roll_sort_key){ r.claimed_time, r.id, i }, err));
    }
    SL_TRY(sl_table_sort(&rolls, compare_newest_first, NULL, err));
    /* Shrink the journal's cache, because the index of the rolls' files needs the memory. */
    if (rolls.count > 0)
        sl_journal_shrink_memory(j);
    for (size_t i = 0; i < rolls.count && search->candidate_count < search->files_max; i++) {
        struct roll_sort_key next;
        sl_table_get(&rolls, i, &next);
        const struct sl_roll r = sl_journal_roll_at(j, next.index);
        SL_TRY(collect_candidates_from_roll(search, &r, err));
    }
    if (search->candidate_count > 0)
        qsort(search->candidates, search->candidate_count, sizeof *search->candidates,
              compare_size_path_then_age);
    return sl_journal_io_status(j, err);
}
