/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Merges journal cache files into one. Large files are left alone, so each entry is rewritten only
 * a few times. Entries dropped by the flood limit are removed; entries that no keeper currently
 * lists are kept.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

/* Up to this many large files are left out of a merge. */
#define UNMERGED_FILES_MAX (SL_CACHE_FILES_MAX / 2u)

/* A row that entries share (a session or a list of heads) in the input file. */
struct source_row {
    struct sl_cache_range at;
    size_t session; /* the session's index in the journal */
    /* the shared row's number in the merged cache file + 1; 0: not copied yet */
    uint32_t new_number;
};

struct merger {
    struct sl_cache *cache; /* the cache, opened again under the folder's lock */
    const struct sl_journal *j;
    /* for each entry of the journal: whether it is already in the merged cache file */
    struct sl_table is_copied;
    struct sl_cache_file *from;
    /* tables of `struct source_row`, for the sessions and the lists of heads in the input file */
    struct sl_table sessions, heads;
};

static struct source_row source_row_at(const struct sl_table *t, size_t row)
{
    struct source_row source;

    sl_table_get(t, row, &source);
    return source;
}

static void reset_new_row_numbers(struct sl_table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        struct source_row source = source_row_at(t, i);
        source.new_number = 0;
        sl_table_set(t, i, &source);
    }
}

static sl_rc ensure_output_file(struct merger *merger, struct sl_err *err)
{
    bool started = false;

    SL_TRY(sl_cache_ensure_writer(merger->cache, &started, err));
    if (started) {
        reset_new_row_numbers(&merger->sessions);
        reset_new_row_numbers(&merger->heads);
    }
    return SL_OK;
}

/* Copies a row to the merged file, unless it is already there. *ret is its number in that file +
 * 1. */
static sl_rc copy_shared_row_once(struct merger *merger, struct sl_table *t, size_t index,
                                  uint32_t *ret, struct sl_err *err)
{
    struct source_row source = source_row_at(t, index);
    struct sl_cache_row row;

    SL_TRY(sl_journal_io_status(merger->j, err));
    if (source.new_number == 0) {
        SL_TRY(sl_cache_file_read_row_at(merger->from, &source.at, &row, err));
        SL_TRY(sl_cache_file_add_row(merger->cache->writer, &row, (struct sl_view){ 0 },
                                     &source.new_number, err));
        source.new_number++;
        sl_table_set(t, index, &source);
    }
    *ret = source.new_number;
    return SL_OK;
}

/* An entry is skipped if the flood limit dropped its session, or if it was already copied.
 * Duplicates occur because two commands that run at the same time cache the same entries. */
static sl_rc claim_entry_for_copy(struct merger *merger, const struct sl_cache_row *row,
                                  size_t session, bool *ret, struct sl_err *err)
{
    bool same = false;

    if (session == merger->j->session_count)
        return SL_OK;
    size_t at = sl_journal_find_entry(merger->j, session, row->record.number);
    SL_TRY(sl_journal_entry_has_hash(merger->j, at, row->key, &same, err));
    if (same) {
        sl_table_get(&merger->is_copied, at, ret);
        sl_table_set(&merger->is_copied, at, &same);
    } else {
        *ret = sl_journal_session_at(merger->j, session).dropped;
    }
    return SL_OK;
}

static sl_rc copy_entry_to_merged_file(struct merger *merger, struct sl_cache_row *row,
                                       struct sl_err *err)
{
    struct sl_view body = { 0 };
    bool skip = false;

    if (row->session >= merger->sessions.count || row->heads > merger->heads.count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: an entry in it refers to data that "
                         "is missing from the file"));
    SL_TRY(claim_entry_for_copy(merger, row, source_row_at(&merger->sessions, row->session).session,
                                &skip, err));
    if (skip)
        return SL_OK;
    SL_TRY(ensure_output_file(merger, err));
    SL_TRY(copy_shared_row_once(merger, &merger->sessions, row->session, &row->session, err));
    row->session--;
    if (row->heads > 0)
        SL_TRY(copy_shared_row_once(merger, &merger->heads, row->heads - 1, &row->heads, err));
    if (row->body.bytes > 0)
        SL_TRY(sl_cache_file_read_body(merger->from, &row->body, &body, err));
    return sl_cache_file_add_row(merger->cache->writer, row, body, NULL, err);
}

static size_t find_session_of_row(const struct sl_journal *j, const struct sl_cache_row *row)
{
    uint8_t block[SL_SHA256_BYTES];

    sl_sha256_of(row->bytes, block);
    return sl_journal_session_by_block(j, row->key, block);
}

static sl_rc append_to_merged_cache_file(struct merger *merger, struct sl_cache_file *from,
                                         struct sl_err *err)
{
    struct sl_cache_row row = { .kind = SL_CACHE_ROW_SESSION };

    merger->from = from;
    sl_table_clear(&merger->sessions);
    sl_table_clear(&merger->heads);
    while (row.kind != SL_CACHE_ROW_END) {
        struct source_row source = { 0 };
        SL_TRY(sl_cache_file_next_row(from, &row, &source.at, err));
        source.session =
            row.kind == SL_CACHE_ROW_SESSION ? find_session_of_row(merger->j, &row) : 0;
        if (row.kind == SL_CACHE_ROW_ENTRY)
            SL_TRY(copy_entry_to_merged_file(merger, &row, err));
        else if (row.kind != SL_CACHE_ROW_END)
            SL_TRY(
                sl_table_add(row.kind == SL_CACHE_ROW_SESSION ? &merger->sessions : &merger->heads,
                             &source, err));
    }
    return SL_OK;
}

static int compare_by_size(const void *a, const void *b)
{
    const struct open_cache_file *x = a, *y = b;

    return x->bytes < y->bytes ? -1 : x->bytes > y->bytes ? 1 : 0;
}

/* Returns how many files to merge; they must be sorted with the smallest first. It stops at a file
 * that is larger than all previous ones together, provided that only a few files remain. */
static size_t count_files_to_merge(const struct sl_cache *cache)
{
    uint64_t sum = 0;
    size_t count = 0;

    while (count < cache->file_count &&
           (cache->files[count].bytes <= sum || cache->file_count - count > UNMERGED_FILES_MAX ||
            count < 2))
        sum += cache->files[count++].bytes;
    return count;
}

static void merge_smallest_files(struct merger *merger)
{
    struct sl_cache *cache = merger->cache;
    struct sl_err cause = { 0 };

    if (cache->file_count > 0)
        qsort(cache->files, cache->file_count, sizeof *cache->files, compare_by_size);
    size_t count = count_files_to_merge(cache);
    for (uint32_t i = 0; i < count; i++) {
        if (cache->files[i].reader == NULL ||
            append_to_merged_cache_file(merger, cache->files[i].reader, &cause) == SL_OK)
            continue;
        if (cause.rc == SL_E_BROKEN)
            sl_cache_drop_bad_file(cache, i, &cause);
        return;
    }
    if (cache->writer != NULL && sl_cache_commit_file(cache, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < count; i++)
        (void)cache->os->unlinkat(cache->os->self, cache->dir.fd, cache->files[i].name, 0);
}

void sl_cache_merge_files(const struct sl_cache *cache, const struct sl_journal *j)
{
    const struct sl_os *os = cache->os;
    SL_AUTO_FREE(cache) *reopened = calloc(1, sizeof *reopened);
    struct merger merger = { .cache = reopened,
                             .j = j,
                             .is_copied = sl_table_new(j->pager, sizeof(bool)),
                             .sessions = sl_table_new(j->pager, sizeof(struct source_row)),
                             .heads = sl_table_new(j->pager, sizeof(struct source_row)) };

    if (reopened != NULL) {
        *reopened =
            (struct sl_cache){ .os = os, .vault = cache->vault, .reporter = cache->reporter };
        reopened->file = (struct sl_fd){ os, -1 };
        reopened->dir = (struct sl_fd){ os, os->open(os->self, cache->dir.fd, ".",
                                                     O_RDONLY | O_DIRECTORY, 0, 0) };
    }
    if (reopened != NULL &&
        sl_table_grow_to_row_count(&merger.is_copied, j->entry_count, NULL) == SL_OK &&
        reopened->dir.fd >= 0 && os->lock(os->self, reopened->dir.fd) == 0 &&
        sl_cache_open_files(reopened, NULL) == SL_OK)
        merge_smallest_files(&merger);
    sl_table_clear(&merger.is_copied);
    sl_table_clear(&merger.sessions);
    sl_table_clear(&merger.heads);
}
