/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds, opens and writes the files of a home's journal cache, and starts a merge when there are
 * too many.
 */
#include "journal/cache.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

#define NAME_BATCH 16u
/* The folder is scanned again if another process merges cache files during the scan. */
#define SCANS_MAX  8u

/* ---- opening and reading existing cache files ---- */

static void close_cache_file(struct open_cache_file *file)
{
    sl_cache_file_free(file->reader);
    file->reader = NULL;
    sl_fd_clear(&file->file);
}

void sl_cache_drop_bad_file(struct sl_cache *cache, uint32_t number, const struct sl_err *cause)
{
    struct open_cache_file *file = &cache->files[number];

    sl_reporter_warn(cache->reporter, SL_TAG("key-records-damaged", .cause = cause),
                     _("part of the journal cache in this key folder is unusable, and will be "
                       "fetched again: %s"),
                     cause->text);
    /* Delete only a damaged file. After an I/O error, the file itself may be intact. */
    if (cause->rc == SL_E_BROKEN)
        (void)cache->os->unlinkat(cache->os->self, cache->dir.fd, file->name, 0);
    close_cache_file(file);
}

/* Sets *vanished if the file no longer exists, because another process has merged it into a new
 * one. */
static sl_rc open_cache_file(struct sl_cache *cache, const char *name, bool *vanished,
                             struct sl_err *err)
{
    const struct sl_os *os = cache->os;
    void *at = cache->files;
    struct sl_err cause = { 0 };
    struct stat st;

    if (*vanished) /* A file has vanished, so the whole folder will be scanned again. */
        return SL_OK;
    SL_TRY(sl_array_grow(&at, cache->file_count, &cache->file_capacity, sizeof *cache->files, err));
    cache->files = at;
    struct open_cache_file *file = &cache->files[cache->file_count];
    *file = (struct open_cache_file){ .file = { os, os->open(os->self, cache->dir.fd, name,
                                                             O_RDONLY | O_NOFOLLOW, 0, 0) } };
    (void)snprintf(file->name, sizeof file->name, "%s", name);
    *vanished |= file->file.fd < 0 && errno == ENOENT;
    if (*vanished)
        return SL_OK;
    cache->file_count++;
    if (file->file.fd < 0 || os->fstat(os->self, file->file.fd, &st) != 0)
        (void)sl_fail_errno(&cause, _("cannot read a file in the key folder"));
    else if (sl_cache_file_open(os, file->file.fd, cache->vault, &file->reader, &cause) == SL_OK)
        file->bytes = (uint64_t)st.st_size;
    if (file->reader == NULL)
        sl_cache_drop_bad_file(cache, (uint32_t)cache->file_count - 1, &cause);
    return SL_OK;
}

/* Removes an unfinished cache file that a killed process left behind. A process that is still
 * writing holds the file's lock. */
static void remove_abandoned_file(const struct sl_cache *cache, const char *name)
{
    const struct sl_os *os = cache->os;
    SL_AUTO_FD f = { os, os->open(os->self, cache->dir.fd, name, O_RDONLY | O_NOFOLLOW, 0, 0) };

    if (f.fd >= 0 && os->lock(os->self, f.fd) == 0)
        (void)os->unlinkat(os->self, cache->dir.fd, name, 0);
}

static void close_all_files(struct sl_cache *cache)
{
    while (cache->file_count > 0)
        close_cache_file(&cache->files[--cache->file_count]);
}

static sl_rc adopt_cache_folder(struct sl_cache *cache, bool *vanished, struct sl_err *err)
{
    const struct sl_os *os = cache->os;
    struct sl_os_entry e[NAME_BATCH];
    ssize_t count = 0;
    SL_AUTO_FD dir = { os, os->open(os->self, cache->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };

    while (dir.fd >= 0 && (count = os->list(os->self, dir.fd, e, NAME_BATCH)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            if (name_has_prefix(e[i].name, READ_PREFIX))
                SL_TRY(open_cache_file(cache, e[i].name, vanished, err));
            else if (name_has_prefix(e[i].name, NEW_PREFIX))
                remove_abandoned_file(cache, e[i].name);
            else if (name_has_prefix(e[i].name, PARTS_PREFIX))
                (void)os->unlinkat(os->self, cache->dir.fd, e[i].name, 0);
        }
    if (dir.fd < 0 || count < 0)
        return sl_fail_errno(err, _("cannot read a subfolder of the key folder"));
    return SL_OK;
}

sl_rc sl_cache_open_files(struct sl_cache *cache, struct sl_err *err)
{
    bool vanished = true;

    for (unsigned scans = 0; vanished && scans < SCANS_MAX; scans++) {
        vanished = false;
        close_all_files(cache);
        SL_TRY(adopt_cache_folder(cache, &vanished, err));
    }
    return SL_OK;
}

sl_rc sl_cache_open(struct sl_home *h, const struct sl_vault *v, const struct sl_reporter *reporter,
                    struct sl_cache **ret, struct sl_err *err)
{
    SL_AUTO_FREE(cache) *cache = calloc(1, sizeof *cache);

    SL_TRY(sl_check_alloc(cache, err));
    cache->os = sl_home_os(h);
    cache->vault = v;
    cache->reporter = reporter;
    cache->dir = cache->file = (struct sl_fd){ cache->os, -1 };
    SL_TRY(sl_home_open_or_create_subfolder(h, v, "seen", &cache->dir.fd, err));
    SL_TRY(sl_cache_open_files(cache, err));
    *ret = SL_TAKE(cache);
    return SL_OK;
}

void sl_cache_delete_unfinished_file(struct sl_cache *cache)
{
    char name[CACHE_NAME_BYTES];

    if (cache->file.fd < 0)
        return;
    (void)snprintf(name, sizeof name, NEW_PREFIX "%s", cache->name);
    (void)cache->os->unlinkat(cache->os->self, cache->dir.fd, name, 0);
    sl_cache_file_writer_free(SL_TAKE(cache->writer));
    sl_fd_clear(&cache->file);
}

void sl_cache_free(struct sl_cache *cache)
{
    if (cache == NULL)
        return;
    sl_cache_delete_unfinished_file(cache);
    close_all_files(cache);
    sl_fd_clear(&cache->dir);
    free(cache->files);
    sl_table_clear(&cache->cached_hashes);
    sl_table_clear(&cache->written);
    free(cache);
}

struct sl_cache_file *sl_cache_next_file(struct sl_cache *cache, uint32_t *number)
{
    while (*number < cache->file_count && cache->files[*number].reader == NULL)
        ++*number;
    return *number < cache->file_count ? cache->files[*number].reader : NULL;
}

sl_rc sl_cache_get_row(struct sl_cache *cache, const struct sl_cache_position *position,
                       struct sl_cache_row *ret, struct sl_err *err)
{
    struct sl_cache_file *reader =
        position->file > 0 ? cache->files[position->file - 1].reader : NULL;
    const struct sl_cache_range at = { .chunk = position->chunk, .offset = position->offset };

    if (reader == NULL)
        return sl_fail(err, SL_E_MISSING, _("this journal entry is not in the key folder's cache"));
    return sl_cache_file_read_row_at(reader, &at, ret, err);
}

sl_rc sl_cache_get_body(struct sl_cache *cache, const struct sl_cache_position *position,
                        const struct sl_cache_range *body, struct sl_view *ret, struct sl_err *err)
{
    if (body->bytes == 0)
        return sl_fail(err, SL_E_MISSING, _("this journal entry is not in the key folder's cache"));
    return sl_cache_file_read_body(cache->files[position->file - 1].reader, body, ret, err);
}

sl_rc sl_cache_get_unverified_body(struct sl_cache *cache, const struct sl_cache_position *position,
                                   const struct sl_cache_range *body, struct sl_view *ret,
                                   struct sl_err *err)
{
    struct sl_cache_file *reader = body->bytes > 0 ? cache->files[position->file - 1].reader : NULL;

    if (reader == NULL)
        return sl_fail(err, SL_E_MISSING, _("this journal entry is not in the key folder's cache"));
    return sl_cache_file_read_unverified_body(reader, body, ret, err);
}

/* ---- tracking which entries are already cached ---- */

static uint64_t hash_prefix(const uint8_t hash[SL_SHA256_BYTES])
{
    uint64_t prefix;

    memcpy(&prefix, hash, sizeof prefix);
    return prefix;
}

static int compare_u64(const void *a, const void *b, void *unused)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    (void)unused;

    return x < y ? -1 : x > y ? 1 : 0;
}

void sl_cache_set_pager(struct sl_cache *cache, struct sl_pager *pager)
{
    cache->cached_hashes = sl_table_new(pager, sizeof(uint64_t));
    cache->written = sl_table_new(pager, sizeof(struct written_rows));
}

sl_rc sl_cache_mark_entry_already_cached(struct sl_cache *cache,
                                         const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    cache->hashes_sorted = false;
    return sl_table_add(&cache->cached_hashes, &(uint64_t){ hash_prefix(hash) }, err);
}

/* If the table cannot be sorted or read, this may return false. The entry is then only cached
 * twice. */
static bool is_entry_cached(struct sl_cache *cache, const uint8_t hash[SL_SHA256_BYTES])
{
    const uint64_t prefix = hash_prefix(hash);
    uint64_t found = ~prefix;

    cache->hashes_sorted = cache->hashes_sorted ||
                           sl_table_sort(&cache->cached_hashes, compare_u64, NULL, NULL) == SL_OK;
    const size_t at = sl_table_lower_bound(&cache->cached_hashes, &prefix, compare_u64, NULL);
    if (at < cache->cached_hashes.count)
        sl_table_get(&cache->cached_hashes, at, &found);
    return found == prefix;
}

/* ---- writing a new cache file ---- */

static sl_rc begin_cache_file(struct sl_cache *cache, struct sl_err *err)
{
    const struct sl_os *os = cache->os;
    char name[CACHE_NAME_BYTES];
    struct sl_id id;

    sl_id_generate(&id);
    sl_id_text(&id, cache->name);
    (void)snprintf(name, sizeof name, NEW_PREFIX "%s", cache->name);
    cache->file.fd =
        os->open(os->self, cache->dir.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0);
    if (cache->file.fd < 0 || os->lock(os->self, cache->file.fd) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return sl_cache_file_begin(os, cache->file.fd, cache->vault, &cache->writer, err);
}

/* A new cache file may use at most half of the space that was free, because other programs need the
 * disk too. */
static sl_rc check_free_space(const struct sl_cache *cache, struct sl_err *err)
{
    struct sl_os_space space;
    struct stat st;

    if (cache->os->fstat(cache->os->self, cache->file.fd, &st) != 0 ||
        cache->os->space(cache->os->self, cache->file.fd, &space) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    if (space.free_bytes < (uint64_t)st.st_size)
        return sl_fail(err, SL_E_SYSTEM, _("the key folder's disk is nearly full"));
    return SL_OK;
}

/* ENOENT is not an error: another process mistook the file for an abandoned one and removed it. The
 * entries are then fetched and cached again next time. */
sl_rc sl_cache_commit_file(struct sl_cache *cache, struct sl_err *err)
{
    const struct sl_os *os = cache->os;
    char from[CACHE_NAME_BYTES], to[CACHE_NAME_BYTES];

    (void)snprintf(from, sizeof from, NEW_PREFIX "%s", cache->name);
    (void)snprintf(to, sizeof to, READ_PREFIX "%s", cache->name);
    SL_TRY(sl_cache_file_finish(cache->writer, err));
    SL_TRY(check_free_space(cache, err));
    if (os->renameat(os->self, cache->dir.fd, from, cache->dir.fd, to, true) != 0 &&
        errno != ENOENT)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    sl_cache_file_writer_free(SL_TAKE(cache->writer));
    sl_fd_clear(&cache->file);
    return SL_OK;
}

sl_rc sl_cache_ensure_writer(struct sl_cache *cache, bool *started, struct sl_err *err)
{
    if (cache->writer != NULL && sl_cache_file_is_full(cache->writer))
        SL_TRY(sl_cache_commit_file(cache, err));
    *started = cache->writer == NULL;
    return *started ? begin_cache_file(cache, err) : check_free_space(cache, err);
}

/* ---- adding entries to the cache ---- */

static struct written_rows get_rows_already_cached_for_session(const struct sl_cache *cache,
                                                               size_t session)
{
    struct written_rows w;

    sl_table_get(&cache->written, session, &w);
    return w;
}

/* Adds a row that many entries refer to: a session or a list of heads. *ret is its number + 1. */
static sl_rc write_shared_row(struct sl_cache *cache, enum sl_cache_row_kind kind,
                              const uint8_t key[SL_SHA256_BYTES], struct sl_view bytes,
                              uint32_t *ret, struct sl_err *err)
{
    struct sl_cache_row row = { .kind = kind, .bytes = bytes };

    memcpy(row.key, key, sizeof row.key);
    SL_TRY(sl_cache_file_add_row(cache->writer, &row, (struct sl_view){ 0 }, ret, err));
    ++*ret;
    return SL_OK;
}

static sl_rc write_entry_rows(struct sl_cache *cache, size_t session,
                              const struct decrypted_entry *decrypted, struct sl_err *err)
{
    struct sl_cache_row row = { .kind = SL_CACHE_ROW_ENTRY,
                                .record = decrypted->record,
                                .bytes = decrypted->stored.journal_body };
    /* Only these bodies are cached, because a key folder with an unlocked locker reads them
     * often. */
    bool cache_body =
        decrypted->record.kind == SL_ENTRY_PART || decrypted->record.kind == SL_ENTRY_TESTIMONY;
    struct written_rows w;
    bool started = false;

    SL_TRY(sl_cache_ensure_writer(cache, &started, err));
    if (started)
        sl_table_clear(&cache->written);
    SL_TRY(sl_table_grow_to_row_count(&cache->written, session + 1, err));
    w = get_rows_already_cached_for_session(cache, session);
    SL_TRY(sl_pager_status(cache->written.bytes.pager, err));
    if (w.session == 0)
        SL_TRY(write_shared_row(cache, SL_CACHE_ROW_SESSION, decrypted->record.session,
                                decrypted->stored.session, &w.session, err));
    if (decrypted->stored.heads.len > 0 &&
        (w.heads == 0 || memcmp(w.heads_hash, decrypted->record.heads, sizeof w.heads_hash) != 0)) {
        SL_TRY(write_shared_row(cache, SL_CACHE_ROW_HEADS, decrypted->record.heads,
                                decrypted->stored.heads, &w.heads, err));
        memcpy(w.heads_hash, decrypted->record.heads, sizeof w.heads_hash);
    }
    sl_table_set(&cache->written, session, &w);
    row.session = w.session - 1;
    row.heads = decrypted->stored.heads.len > 0 ? w.heads : 0;
    memcpy(row.key, decrypted->hash, sizeof row.key);
    return sl_cache_file_add_row(cache->writer, &row,
                                 cache_body ? decrypted->stored.body : (struct sl_view){ 0 }, NULL,
                                 err);
}

void sl_cache_add_entry(struct sl_cache *cache, size_t session,
                        const struct decrypted_entry *decrypted)
{
    if (cache->error.rc != SL_OK || is_entry_cached(cache, decrypted->hash))
        return;
    if (write_entry_rows(cache, session, decrypted, &cache->error) != SL_OK)
        sl_cache_delete_unfinished_file(cache);
}

/* Returns whether the new cache file has a session that the journal dropped because its author
 * wrote too many (flood_limit.c). */
static bool has_cached_dropped_session(const struct sl_cache *cache, const struct sl_journal *j)
{
    for (size_t i = 0; i < j->session_count && i < cache->written.count; i++)
        if (get_rows_already_cached_for_session(cache, i).session > 0 &&
            sl_journal_session_at(j, i).dropped)
            return true;
    return false;
}

void sl_cache_save_after_cancel(struct sl_cache *cache, const struct sl_journal *j)
{
    /* Only a finished load records a keeper's bad copies. Without that record, a good copy in the
     * cache would hide them. */
    for (const struct sl_journal_keeper *k = j->keepers; k < j->keepers + j->keeper_count; k++)
        if (k->listing != NULL && k->first_error.rc != SL_OK && k->first_error.rc != SL_E_CANCELLED)
            return;
    if (cache->writer != NULL) /* After a failure, the entries are only fetched again. */
        (void)sl_cache_commit_file(cache, NULL);
}

void sl_cache_save(struct sl_cache *cache, const struct sl_journal *j)
{
    bool has_new_entries = cache->writer != NULL;

    if (has_new_entries && sl_cache_commit_file(cache, &cache->error) != SL_OK)
        sl_cache_delete_unfinished_file(cache);
    if (cache->error.rc != SL_OK)
        sl_reporter_warn(
            cache->reporter, SL_TAG("key-not-updated", .cause = &cache->error),
            _("cannot save the journal cache, so the entries will be fetched again: %s"),
            cache->error.text);
    else if (has_new_entries &&
             (cache->file_count >= SL_CACHE_FILES_MAX || has_cached_dropped_session(cache, j)))
        sl_cache_merge_files(cache, j);
    cache->reporter = NULL;
    sl_table_clear(&cache->cached_hashes); /* No entries are added to the cache after this. */
    sl_table_clear(&cache->written);
}
