/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and removes the per-locker cache files that hold the decrypted fields of parts.
 */
#include "journal/cache_parts.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "home/locker_keys.h"
#include "journal/cache_internal.h"

#define LOCK_TRIES   500u
#define LOCK_WAIT_MS 10u

/* The maximum size of a part's encoded fields. */
#define FIELDS_BYTES_MAX (SL_SHA256_BYTES + SL_ALIAS_MAX + 64)
#define RECORD_ALIGN     4u

/* The encoded fields of one part. Only the bytes in use are stored, at an offset that is a multiple
 * of RECORD_ALIGN. */
struct part_record {
    uint8_t entry[SL_SHA256_BYTES];
    uint8_t len; /* 0: this locker's key cannot decrypt the part, so there are no fields */
    uint8_t bytes[FIELDS_BYTES_MAX];
};

struct sl_cache_parts {
    const struct sl_os *os;
    const struct sl_vault *vault;
    struct sl_paged records;
    /* for each locker: entry hash to offset in `records`, in units of RECORD_ALIGN */
    struct sl_hash_index lockers[SL_LOCKERS_MAX];
};

static void format_cache_file_name(const struct sl_vault *v, int locker, char ret[CACHE_NAME_BYTES])
{
    char id[SL_ID_TEXT];

    sl_id_text(&v->lockers[locker].id, id);
    (void)snprintf(ret, CACHE_NAME_BYTES, PARTS_PREFIX "%s-%u", id, v->lockers[locker].epoch);
}

/* ---- encoding and decoding a part's fields ---- */

static sl_rc write_part_row(struct sl_cache_file_writer *out, const struct sl_part_fields *part,
                            bool unreadable, struct sl_err *err)
{
    uint8_t buffer[FIELDS_BYTES_MAX];
    struct sl_buf bytes = sl_buf_fixed(buffer, sizeof buffer);
    struct sl_cache_row row = { .kind = SL_CACHE_ROW_PART };
    struct sl_writer writer = sl_writer_to(&bytes, err);
    const struct sl_part_body *b = &part->body;

    memcpy(row.key, part->hash, sizeof row.key);
    if (!unreadable) {
        sl_writer_bytes(&writer, b->roll.bytes, sizeof b->roll.bytes);
        sl_writer_bytes(&writer, b->previous_part, sizeof b->previous_part);
        sl_writer_u8(&writer, b->last ? 1 : 0);
        sl_writer_u64(&writer, b->number);
        sl_writer_u64(&writer, b->files);
        sl_writer_u64(&writer, b->bytes);
        sl_writer_bytes(&writer, (const uint8_t *)b->roll_name, strlen(b->roll_name));
        SL_TRY(sl_writer_finish(&writer));
    }
    row.bytes = sl_buf_view(&bytes);
    return sl_cache_file_add_row(out, &row, (struct sl_view){ 0 }, NULL, err);
}

static sl_rc decode_part_fields(struct sl_view bytes, struct sl_part_body *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(bytes);

    *ret = (struct sl_part_body){ 0 };
    sl_cur_copy(&c, ret->roll.bytes, sizeof ret->roll.bytes);
    sl_cur_copy(&c, ret->previous_part, sizeof ret->previous_part);
    ret->last = sl_cur_u8(&c) != 0;
    ret->number = sl_cur_u64(&c);
    ret->files = sl_cur_u64(&c);
    ret->bytes = sl_cur_u64(&c);
    struct sl_view name = sl_cur_take(&c, c.left);
    if (c.failed || name.len == 0 || name.len > SL_ALIAS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: its record of a roll is invalid"));
    memcpy(ret->roll_name, name.at, name.len);
    return SL_OK;
}

/* ---- reading a locker's cache of parts ---- */

static sl_rc index_part_row(struct sl_cache_parts *cache, struct sl_hash_index *index,
                            const struct sl_cache_row *row, struct part_record *record,
                            struct sl_err *err)
{
    const size_t at = cache->records.len,
                 bytes = offsetof(struct part_record, bytes) + row->bytes.len;
    struct sl_part_body body;

    if (row->bytes.len > 0) {
        SL_TRY(decode_part_fields(row->bytes, &body, err));
        if (sl_alias_check(sl_view_of(body.roll_name), "", NULL) != SL_OK)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal's cache file is damaged: its record of a roll is invalid"));
        memcpy(record->bytes, row->bytes.at, row->bytes.len);
    }
    memcpy(record->entry, row->key, sizeof record->entry);
    record->len = (uint8_t)row->bytes.len;
    SL_TRY(sl_paged_append(&cache->records, record,
                           (bytes + RECORD_ALIGN - 1) / RECORD_ALIGN * RECORD_ALIGN, err));
    return sl_hash_index_add(index, sl_hash_index_make_key(record->entry), at / RECORD_ALIGN, err);
}

static sl_rc load_part_rows(struct sl_cache_parts *cache, struct sl_hash_index *index,
                            struct sl_cache_file *reader, struct sl_err *err)
{
    struct part_record record = { 0 };
    struct sl_cache_row row;

    for (;;) {
        SL_TRY(sl_cache_file_next_row(reader, &row, NULL, err));
        if (row.kind == SL_CACHE_ROW_END)
            return SL_OK;
        if (index->count > 0 && memcmp(record.entry, row.key, sizeof row.key) >= 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the journal's cache file is damaged: its records are not sorted"));
        SL_TRY(index_part_row(cache, index, &row, &record, err));
    }
}

static void load_locker_cache(struct sl_cache_parts *cache, int dir, int locker)
{
    const struct sl_os *os = cache->os;
    struct sl_hash_index *index = &cache->lockers[locker];
    SL_AUTO_FREE(cache_file) *reader = NULL;
    char name[CACHE_NAME_BYTES];

    *index = sl_hash_index_new(cache->records.pager);
    format_cache_file_name(cache->vault, locker, name);
    SL_AUTO_FD file = { os, os->open(os->self, dir, name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (file.fd >= 0 &&
        (sl_cache_file_open(os, file.fd, cache->vault, locker, &reader, NULL) != SL_OK ||
         load_part_rows(cache, index, reader, NULL) != SL_OK))
        sl_hash_index_clear(index);
}

sl_rc sl_cache_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_pager *pager,
                          struct sl_cache_parts **ret, struct sl_err *err)
{
    SL_AUTO_FREE(cache_parts) *cache = calloc(1, sizeof *cache);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_check_alloc(cache, err));
    cache->os = sl_home_os(h);
    cache->vault = v;
    cache->records.pager = pager;
    SL_TRY(sl_home_open_or_create_subfolder(h, v, "seen", &dir.fd, err));
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] != NULL)
            load_locker_cache(cache, dir.fd, (int)i);
    *ret = SL_TAKE(cache);
    return SL_OK;
}

void sl_cache_parts_free(struct sl_cache_parts *cache)
{
    if (cache == NULL)
        return;
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++)
        sl_hash_index_clear(&cache->lockers[i]);
    sl_paged_clear(&cache->records);
    free(cache);
}

static bool find_part_record(const struct sl_cache_parts *cache, size_t locker,
                             const uint8_t hash[SL_SHA256_BYTES], struct part_record *ret)
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&cache->lockers[locker], sl_hash_index_make_key(hash));

    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at);) {
        const size_t left = cache->records.len - at * RECORD_ALIGN;
        sl_paged_read(&cache->records, at * RECORD_ALIGN, ret,
                      left < sizeof *ret ? left : sizeof *ret);
        if (memcmp(ret->entry, hash, sizeof ret->entry) == 0)
            return true;
    }
    return false;
}

sl_rc sl_cache_parts_lookup(const struct sl_cache_parts *cache, const uint8_t hash[SL_SHA256_BYTES],
                            struct sl_cached_part *ret, struct sl_err *err)
{
    *ret = (struct sl_cached_part){ .is_cached = cache != NULL, .locker = -1 };
    for (size_t i = 0; cache != NULL && i < cache->vault->locker_count; i++) {
        struct part_record record;
        if (cache->vault->locker_identities[i] == NULL)
            continue;
        if (!find_part_record(cache, i, hash, &record)) {
            ret->is_cached = false;
        } else if (record.len > 0) {
            ret->is_cached = true;
            ret->locker = (int)i;
            return decode_part_fields((struct sl_view){ record.bytes, record.len }, &ret->body,
                                      err);
        }
    }
    return cache != NULL ? sl_pager_status(cache->records.pager, err) : SL_OK;
}

/* ---- writing a locker's cache of parts ---- */

/* A locker's cache file has the parts that its key decrypts, and the parts that no unlocked locker
 * can decrypt. */
static bool belongs_in_locker_cache(const struct sl_journal_entry *e, int locker)
{
    return e->kind == SL_ENTRY_PART && !e->malformed && (!e->readable || e->locker == locker);
}

/* Returns whether a part that belongs in this locker's cache file did not come from the cache, so
 * that the file must be rewritten. */
static bool has_uncached_part(const struct sl_journal *j, int locker)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (belongs_in_locker_cache(&e, locker) && !e.from_part_cache)
            return true;
    }
    return false;
}

struct hashed_entry {
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t entry;
};

static int compare_by_hash(const void *a, const void *b, void *unused)
{
    (void)unused;
    return memcmp(a, b, SL_SHA256_BYTES);
}

static sl_rc write_part_rows(struct sl_cache *cache, const struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) parts = sl_table_new(j->pager, sizeof(struct hashed_entry));
    struct hashed_entry item;
    bool started = false;

    for (item.entry = 0; item.entry < j->entry_count; item.entry++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, item.entry);
        if (!belongs_in_locker_cache(&e, cache->locker))
            continue;
        SL_TRY(sl_journal_entry_hash(j, &e, item.hash, err));
        SL_TRY(sl_table_add(&parts, &item, err));
    }
    SL_TRY(sl_table_sort(&parts, compare_by_hash, NULL, err));
    SL_TRY(sl_cache_ensure_writer(cache, &started, err));
    for (size_t i = 0; i < parts.count; i++) {
        struct sl_part_fields part;
        sl_table_get(&parts, i, &item);
        const struct sl_journal_entry e = sl_journal_entry_at(j, item.entry);
        SL_TRY(sl_journal_part_fields(j, &e, &part, err));
        SL_TRY(write_part_row(cache->writer, &part, !e.readable, err));
    }
    return sl_journal_io_status(j, err);
}

static sl_rc save_locker_cache(struct sl_home *h, struct sl_cache *cache,
                               const struct sl_journal *j, struct sl_err *err)
{
    const struct sl_os *os = cache->os;

    SL_TRY(sl_home_open_or_create_subfolder(h, j->vault, "seen", &cache->dir.fd, err));
    SL_TRY(write_part_rows(cache, j, err));
    if (os->lock(os->self, cache->dir.fd) != 0 ||
        !sl_locker_keys_is_unlocked(h, j->vault, cache->locker))
        return SL_OK;
    return sl_cache_commit_file(cache, err);
}

sl_rc sl_cache_parts_save(struct sl_home *h, const struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->vault->locker_count; i++) {
        struct sl_cache cache = { .os = sl_home_os(h), .vault = j->vault, .locker = (int)i };
        if (j->vault->locker_identities[i] == NULL || !has_uncached_part(j, (int)i))
            continue;
        cache.dir = cache.file = (struct sl_fd){ cache.os, -1 };
        format_cache_file_name(j->vault, (int)i, cache.target_name);
        sl_rc rc = save_locker_cache(h, &cache, j, err);
        sl_cache_delete_unfinished_file(&cache);
        sl_fd_clear(&cache.dir);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_cache_parts_delete(struct sl_home *h, const struct sl_vault *v, int locker,
                            struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD dir = { os, -1 };
    struct sl_err cause = { 0 };
    char name[CACHE_NAME_BYTES];

    sl_rc rc = sl_home_open_subfolder(h, v, "seen", &dir.fd, &cause);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
    for (unsigned i = 0; i < LOCK_TRIES && os->lock(os->self, dir.fd) != 0 && errno == EWOULDBLOCK;
         i++)
        os->sleep_ms(os->self, LOCK_WAIT_MS);
    format_cache_file_name(v, locker, name);
    if (os->unlinkat(os->self, dir.fd, name, 0) != 0 && errno != ENOENT)
        return sl_fail_errno(err, _("cannot remove '%s' from the key folder"), name);
    return SL_OK;
}
