/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches by content for files that a manifest lists but the walk did not find, because they may
 * have been moved or renamed. Candidates are matched by size, then by hash. A file is read again if
 * the required hash was not computed.
 */
#include <assert.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "mhl/internal.h"
#include "mhl/text.h"

#define PIECE_BYTES (256u << 10)
/* The limit on present files, and on missing files. Further ones are left out of the search. */
#define FILES_MAX   ((size_t)1 << 20)
#define BYTES_MAX   ((size_t)128 << 20)

/* Describes a file on the card. Only the used part of `data` is stored. */
struct present_file {
    uint8_t number[sizeof(uint32_t)]; /* big-endian sort key that keeps the files in walk order */
    unsigned hash_mask;
    uint64_t size;
    /* The file's digests of the kinds in `hash_mask`, concatenated, and then its path. */
    uint8_t data[sizeof((struct sl_digests){ 0 }).at + SL_PATH_MAX];
};
static_assert(sizeof(struct present_file) <= SL_EXTERNAL_SORT_ITEM_MAX,
              "an item fits the external sort");

/* Describes a listed file that was not found. Its path is stored after the struct. */
struct missing_file {
    struct sl_mhl_content_id content_id;
    size_t path_bytes;
};

/* The lookup table has two kinds of key, with different lengths. A file size maps to the hashes
 * (SL_HASH_BIT mask) to compute for files of that size. A content id maps to this struct, which
 * locates the path of the first file with that content. */
struct path_ref {
    uint32_t offset, bytes; /* `bytes` is 0 if no such file was found */
};
#define CONTENT_KEY_BYTES (sizeof(uint64_t) + 2 + SL_HASH_BYTES_MAX) /* maximum length */

/* Describes the file on the card that is being compared with the missing files. */
struct candidate {
    uint64_t size;
    struct sl_view path;
    struct path_ref stored_path; /* set at the first match with a missing file */
};

struct sl_mhl_moved sl_mhl_moved_new(const struct sl_mhl_check_env *env)
{
    return (struct sl_mhl_moved){ .present.spill = env->pager->spill,
                                  .missing.pager = env->pager,
                                  .lookup = sl_mhl_hash_table_new(env->pager, env->key) };
}

void sl_mhl_moved_clear(struct sl_mhl_moved *m)
{
    sl_external_sort_clear(&m->present);
    sl_paged_clear(&m->missing);
    sl_mhl_hash_table_clear(&m->lookup);
    *m = (struct sl_mhl_moved){ 0 };
}

/* ---- building the keys that look up missing files by size or content ---- */

static struct sl_view make_size_key(const uint64_t *size)
{
    return (struct sl_view){ (const uint8_t *)size, sizeof *size };
}

static unsigned hashes_needed_for_size(struct sl_mhl_moved *m, uint64_t size)
{
    unsigned kinds = 0;

    (void)sl_mhl_hash_table_get(&m->lookup, make_size_key(&size), &kinds, sizeof kinds);
    return kinds;
}

/* Builds the lookup key in `buffer`. For a digest of unknown byte order, the smaller of its two
 * forms is used, so that both give the same key. */
static struct sl_view make_content_key(const struct sl_mhl_content_id *id,
                                       uint8_t buffer[CONTENT_KEY_BYTES])
{
    uint8_t *digest = buffer + sizeof id->size + 2, reversed[8];

    memcpy(buffer, &id->size, sizeof id->size);
    digest[-2] = (uint8_t)id->kind;
    digest[-1] = id->any_byte_order;
    memcpy(digest, id->digest, sl_digest_kind_bytes(id->kind));
    if (id->any_byte_order) {
        sl_mhl_reverse_xxh64(digest, reversed);
        if (memcmp(reversed, digest, sizeof reversed) < 0)
            memcpy(digest, reversed, sizeof reversed);
    }
    return (struct sl_view){ buffer, (size_t)(digest - buffer) + sl_digest_kind_bytes(id->kind) };
}

/* ---- recording present and missing files ---- */

sl_rc sl_mhl_moved_add_present(struct sl_mhl_moved *m, struct sl_view path, uint64_t size,
                               const struct sl_digests *d, struct sl_err *err)
{
    struct present_file file = { .hash_mask = d->present, .size = size };
    size_t len = 0;

    assert(path.len <= SL_PATH_MAX);
    if (m->present.count == FILES_MAX || path.len + sizeof d->at > BYTES_MAX - m->present_bytes)
        return SL_OK;
    for (size_t i = 0; i < sizeof file.number; i++)
        file.number[i] = (uint8_t)(m->present.count >> 8 * (sizeof file.number - 1 - i));
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        const size_t bytes = sl_digest_kind_bytes((enum sl_digest_kind)k);
        if ((d->present & SL_HASH_BIT(k)) == 0)
            continue;
        memcpy(file.data + len, d->at[k], bytes);
        len += bytes;
    }
    memcpy(file.data + len, path.at, path.len);
    len += path.len;
    m->present_bytes += len;
    const struct sl_view used = { (const uint8_t *)&file,
                                  offsetof(struct present_file, data) + len };
    sl_rc rc = sl_external_sort_add(&m->present, used, err);
    sl_wipe(&file, used.len);
    return rc;
}

sl_rc sl_mhl_moved_add_missing(struct sl_mhl_moved *m, struct sl_view path,
                               const struct sl_mhl_content_id *content_id, bool *ret,
                               struct sl_err *err)
{
    static const struct path_ref not_found;
    const struct missing_file file = { *content_id, path.len };
    uint8_t key[CONTENT_KEY_BYTES];

    *ret = m->missing_count < FILES_MAX && path.len <= BYTES_MAX - m->missing_bytes;
    if (!*ret)
        return SL_OK;
    m->missing_count++;
    m->missing_bytes += path.len;
    SL_TRY(sl_paged_append(&m->missing, &file, sizeof file, err));
    SL_TRY(sl_paged_append(&m->missing, path.at, path.len, err));
    const unsigned kinds =
        hashes_needed_for_size(m, content_id->size) | SL_HASH_BIT(content_id->kind);
    SL_TRY(sl_mhl_hash_table_set(&m->lookup, make_size_key(&content_id->size), &kinds, sizeof kinds,
                                 NULL, err));
    return sl_mhl_hash_table_set(&m->lookup, make_content_key(content_id, key), &not_found,
                                 sizeof not_found, NULL, err);
}

/* ---- matching files by hash ---- */

/* Records `file` as the new location of all missing files with this content, unless they already
 * have one. */
static sl_rc record_new_path_of_missing_content(struct sl_mhl_moved *m,
                                                const struct sl_mhl_content_id *content_id,
                                                struct candidate *file, struct sl_err *err)
{
    uint8_t buffer[CONTENT_KEY_BYTES];
    const struct sl_view key = make_content_key(content_id, buffer);
    struct path_ref found_at;

    if (sl_mhl_hash_table_get(&m->lookup, key, &found_at, sizeof found_at) == 0 ||
        found_at.bytes > 0)
        return SL_OK;
    if (file->stored_path.bytes == 0) {
        file->stored_path =
            (struct path_ref){ (uint32_t)m->lookup.bytes.len, (uint32_t)file->path.len };
        SL_TRY(sl_paged_append(&m->lookup.bytes, file->path.at, file->path.len, err));
    }
    return sl_mhl_hash_table_set(&m->lookup, key, &file->stored_path, sizeof file->stored_path,
                                 NULL, err);
}

static sl_rc match_missing_by_digests(struct sl_mhl_moved *m, const struct sl_digests *d,
                                      struct candidate *file, struct sl_err *err)
{
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        struct sl_mhl_content_id content_id = { .size = file->size,
                                                .kind = (enum sl_digest_kind)k };
        if ((d->present & SL_HASH_BIT(k)) == 0)
            continue;
        memcpy(content_id.digest, d->at[k], sizeof content_id.digest);
        SL_TRY(record_new_path_of_missing_content(m, &content_id, file, err));
        content_id.any_byte_order = true;
        if (k == SL_HASH_XXH64)
            SL_TRY(record_new_path_of_missing_content(m, &content_id, file, err));
    }
    return SL_OK;
}

/* Reads a file again to compute the hashes in `kinds`. A file that is unreadable, or whose size has
 * changed, gets no digests. */
static sl_rc rehash_file(const struct sl_mhl_check_env *env, struct sl_view path, uint64_t size,
                         struct sl_digests *d, unsigned kinds, uint8_t *piece, struct sl_err *err)
{
    SL_AUTO_FD file = { .os = env->os,
                        .fd = sl_card_open_path(env->card, path, O_NOFOLLOW | O_NONBLOCK) };
    struct stat st;
    uint64_t at = 0;
    ssize_t got = 0;

    if (file.fd < 0 || env->os->fstat(env->os->self, file.fd, &st) != 0 || !S_ISREG(st.st_mode) ||
        (uint64_t)st.st_size != size)
        return SL_OK;
    SL_TRY(sl_digest_set_start(env->hashes, kinds, err));
    while (at <= size &&
           (got = sl_os_pread_all(env->os, file.fd, piece, PIECE_BYTES, (off_t)at)) > 0) {
        if (env->on_reread != NULL)
            SL_TRY(env->on_reread(env->ctx, path, err));
        sl_digest_set_update(env->hashes, (struct sl_view){ piece, (size_t)got });
        at += (uint64_t)got;
    }
    sl_digest_set_finish(env->hashes, d);
    if (got != 0 || at != size)
        d->present = 0;
    return SL_OK;
}

/* Compares one file on the card with the missing files. `item` is the stored part of a struct
 * present_file. */
static sl_rc match_card_file_to_missing_files(struct sl_mhl_moved *m,
                                              const struct sl_mhl_check_env *env,
                                              struct sl_view item, uint8_t *piece,
                                              struct sl_err *err)
{
    const size_t header_bytes = offsetof(struct present_file, data);
    struct sl_cur c =
        sl_cur_over((struct sl_view){ item.at + header_bytes, item.len - header_bytes });
    struct sl_digests d = { 0 };
    struct candidate file = { 0 };

    memcpy(&file.size, item.at + offsetof(struct present_file, size), sizeof file.size);
    memcpy(&d.present, item.at + offsetof(struct present_file, hash_mask), sizeof d.present);
    const unsigned kinds = hashes_needed_for_size(m, file.size), uncomputed = kinds & ~d.present;
    if (kinds == 0)
        return SL_OK;
    for (int k = 0; k < SL_HASH_COUNT; k++)
        if ((d.present & SL_HASH_BIT(k)) != 0)
            sl_cur_copy(&c, d.at[k], sl_digest_kind_bytes((enum sl_digest_kind)k));
    file.path = sl_cur_take(&c, c.left);
    d.present &= kinds;
    SL_TRY(match_missing_by_digests(m, &d, &file, err));
    d.present = 0;
    if (uncomputed != 0)
        SL_TRY(rehash_file(env, file.path, file.size, &d, uncomputed, piece, err));
    return match_missing_by_digests(m, &d, &file, err);
}

static sl_rc search_card_for_missing_files(struct sl_mhl_moved *m,
                                           const struct sl_mhl_check_env *env, uint8_t *piece,
                                           struct sl_err *err)
{
    for (size_t left = m->present.count; left > 0; left--) {
        struct sl_view item;
        SL_TRY(sl_external_sort_next(&m->present, &item, err));
        SL_TRY(match_card_file_to_missing_files(m, env, item, piece, err));
    }
    return SL_OK;
}

/* ---- reporting moved and missing files ---- */

static sl_rc report_missing_file(struct sl_mhl_moved *m, const struct sl_mhl_content_id *content_id,
                                 struct sl_view path, struct sl_mhl_finding_sink *findings,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) new_path = sl_buf_upto(SL_PATH_MAX);
    char printable[SL_ESCAPED_BYTES(160)], text[sizeof printable + 100];
    uint8_t key[CONTENT_KEY_BYTES];
    struct path_ref found_at = { 0 };

    (void)sl_mhl_hash_table_get(&m->lookup, make_content_key(content_id, key), &found_at,
                                sizeof found_at);
    if (found_at.bytes == 0)
        return sl_mhl_report_finding(findings, SL_MHL_MISSING, path, "", err);
    SL_TRY(sl_paged_copy_to_buf(&m->lookup.bytes, found_at.offset, found_at.bytes, &new_path, err));
    (void)snprintf(text, sizeof text, _("a file with the same content is at '%s'"),
                   sl_message_escape(sl_buf_view(&new_path), printable, sizeof printable));
    return sl_mhl_report_finding(findings, SL_MHL_MOVED, path, text, err);
}

static sl_rc report_all_missing_files(struct sl_mhl_moved *m, struct sl_mhl_finding_sink *findings,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto(BYTES_MAX);
    struct missing_file file;

    for (size_t at = 0; at < m->missing.len; at += sizeof file + file.path_bytes) {
        sl_paged_read(&m->missing, at, &file, sizeof file);
        SL_TRY(sl_paged_copy_to_buf(&m->missing, at + sizeof file, file.path_bytes, &path, err));
        SL_TRY(report_missing_file(m, &file.content_id, sl_buf_view(&path), findings, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_moved_resolve(struct sl_mhl_moved *m, const struct sl_mhl_check_env *env,
                           struct sl_mhl_finding_sink *findings, struct sl_err *err)
{
    if (m->missing_count == 0)
        return SL_OK;
    uint8_t *piece = calloc(1, PIECE_BYTES);
    SL_TRY(sl_check_alloc(piece, err));
    sl_rc rc = search_card_for_missing_files(m, env, piece, err);
    sl_wipe(piece, PIECE_BYTES); /* The buffer holds plaintext from the card. */
    free(piece);
    return rc == SL_OK ? report_all_missing_files(m, findings, err) : rc;
}
