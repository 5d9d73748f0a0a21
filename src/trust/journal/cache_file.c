/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads one encrypted file of the journal cache, which holds rows and the entry bodies
 * that they refer to.
 */
#include "journal/cache_file.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/age_range.h"
#include "crypto/derive.h"
#include "format/field_writer.h"

#define MAGIC          "SLREAD\n\0"
#define SALT_BYTES     32u
#define HEADER_BYTES   (16u + SALT_BYTES)
/* The last chunk of the file lists the chunks that hold rows, and has space for this many. */
#define ROW_CHUNKS_MAX ((SL_AGE_CHUNK_BYTES - 4u) / 4u)
/* Caching an entry adds up to three rows: its session, its heads and the entry itself. Each may
 * start a new chunk. */
#define ROWS_PER_ENTRY 3u

static sl_rc fail_cannot_read_cache_file(struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot read a file in the key folder"));
}

/* ---- encryption of a cache file ---- */

static sl_rc derive_file_cipher(const struct sl_vault *v, const uint8_t salt[SALT_BYTES],
                                struct sl_age_payload **ret, struct sl_err *err)
{
    static const char label[] = "safelight/1 read";
    uint8_t info[sizeof label + SL_PRODUCTION_BYTES];
    struct sl_age_key key = { 0 };

    memcpy(info, label, sizeof label);
    memcpy(info + sizeof label, v->production, SL_PRODUCTION_BYTES);
    SL_TRY(sl_secret_new_zeroed(SL_AGE_FILE_KEY_BYTES, &key.bytes, err));
    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ salt, SALT_BYTES },
                   (struct sl_view){ info, sizeof info }, sl_secret_fill(key.bytes),
                   SL_AGE_FILE_KEY_BYTES);
    sl_rc rc = sl_age_payload_new(&key, salt + SALT_BYTES - SL_AGE_NONCE_BYTES, ret, err);
    sl_secret_free(key.bytes);
    return rc;
}

static off_t chunk_offset(uint32_t chunk)
{
    return (off_t)HEADER_BYTES + (off_t)chunk * (off_t)SL_AGE_ENCRYPTED_CHUNK_BYTES;
}

/* ---- writing a cache file ---- */

/* A chunk that is being filled with rows or with bodies. It gets its number in the file when its
 * first byte is added. */
struct pending_chunk {
    struct sl_secret *buffer; /* guarded memory, because rows contain session keys */
    struct sl_buf bytes;
    uint32_t chunk;
};

struct sl_cache_file_writer {
    const struct sl_os *os;
    int fd;
    struct sl_age_payload *cipher;
    struct pending_chunk rows, bodies;
    uint32_t chunk_count, row_counts[SL_CACHE_ROW_ENTRY + 1];
    uint8_t ciphertext[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    uint32_t row_chunk_count, row_chunks[ROW_CHUNKS_MAX];
};

static sl_rc allocate_pending_chunk(struct pending_chunk *pending, struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(SL_AGE_CHUNK_BYTES, &pending->buffer, err));
    pending->bytes = sl_buf_fixed(sl_secret_fill(pending->buffer), SL_AGE_CHUNK_BYTES);
    return SL_OK;
}

static sl_rc begin_encrypted_file(struct sl_cache_file_writer *file, const struct sl_vault *v,
                                  struct sl_err *err)
{
    uint8_t header[HEADER_BYTES];
    struct sl_buf out = sl_buf_fixed(header, sizeof header);
    struct sl_writer writer = sl_writer_to(&out, err);
    uint8_t salt[SALT_BYTES];

    sl_random_bytes(salt, sizeof salt);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_bytes(&writer, salt, sizeof salt);
    SL_TRY(sl_writer_finish(&writer));
    SL_TRY(derive_file_cipher(v, salt, &file->cipher, err));
    if (sl_os_pwrite_all(file->os, file->fd, header, sizeof header, 0) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return SL_OK;
}

sl_rc sl_cache_file_begin(const struct sl_os *os, int fd, const struct sl_vault *v,
                          struct sl_cache_file_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(cache_file_writer) *file = calloc(1, sizeof *file);

    SL_TRY(sl_check_alloc(file, err));
    file->os = os;
    file->fd = fd;
    SL_TRY(allocate_pending_chunk(&file->rows, err));
    SL_TRY(allocate_pending_chunk(&file->bodies, err));
    SL_TRY(begin_encrypted_file(file, v, err));
    *ret = SL_TAKE(file);
    return SL_OK;
}

void sl_cache_file_writer_free(struct sl_cache_file_writer *file)
{
    if (file == NULL)
        return;
    sl_age_payload_free(file->cipher);
    sl_secret_free(file->rows.buffer);
    sl_secret_free(file->bodies.buffer);
    free(file);
}

static sl_rc write_encrypted_chunk(struct sl_cache_file_writer *file, uint32_t chunk, bool last,
                                   struct sl_view plain, struct sl_err *err)
{
    sl_age_chunk_encrypt(file->cipher, chunk, last, plain.at, plain.len, file->ciphertext);
    if (sl_os_pwrite_all(file->os, file->fd, file->ciphertext, plain.len + SL_AGE_TAG_BYTES,
                         chunk_offset(chunk)) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return SL_OK;
}

/* Pads the pending chunk with zeros, writes it to the file, and empties it. */
static sl_rc flush_chunk(struct sl_cache_file_writer *file, struct pending_chunk *pending,
                         struct sl_err *err)
{
    if (pending->bytes.len == 0)
        return SL_OK;
    memset(pending->bytes.at + pending->bytes.len, 0, SL_AGE_CHUNK_BYTES - pending->bytes.len);
    pending->bytes.len = 0;
    return write_encrypted_chunk(file, pending->chunk, false,
                                 (struct sl_view){ pending->bytes.at, SL_AGE_CHUNK_BYTES }, err);
}

/* Ensures that the pending chunk has `bytes` free bytes, starting a new chunk if necessary. `bytes`
 * must not exceed the chunk size. */
static sl_rc reserve_chunk_space(struct sl_cache_file_writer *file, struct pending_chunk *pending,
                                 size_t bytes, struct sl_err *err)
{
    if (bytes > SL_AGE_CHUNK_BYTES - pending->bytes.len)
        SL_TRY(flush_chunk(file, pending, err));
    if (pending->bytes.len > 0)
        return SL_OK;
    if (pending == &file->rows)
        file->row_chunks[file->row_chunk_count++] = file->chunk_count;
    pending->chunk = file->chunk_count++;
    return SL_OK;
}

bool sl_cache_file_is_full(const struct sl_cache_file_writer *file)
{
    return file->row_chunk_count + ROWS_PER_ENTRY > ROW_CHUNKS_MAX;
}

static sl_rc append_entry_body_to_chunk(struct sl_cache_file_writer *file, struct sl_view body,
                                        struct sl_cache_range *ret, struct sl_err *err)
{
    *ret = (struct sl_cache_range){ 0 };
    if (body.len == 0)
        return SL_OK;
    SL_TRY(reserve_chunk_space(file, &file->bodies, body.len, err));
    *ret = (struct sl_cache_range){ file->bodies.chunk, (uint32_t)file->bodies.bytes.len,
                                    (uint32_t)body.len };
    return sl_buf_put(&file->bodies.bytes, body, err);
}

/* An upper bound on the size of a row without its variable-length data. */
#define ROW_FIXED_BYTES 160u

sl_rc sl_cache_file_add_row(struct sl_cache_file_writer *file, struct sl_cache_row *row,
                            struct sl_view body, uint32_t *number, struct sl_err *err)
{
    if (row->bytes.len + ROW_FIXED_BYTES > SL_AGE_CHUNK_BYTES || body.len > SL_AGE_CHUNK_BYTES)
        return sl_fail(err, SL_E_USAGE,
                       _("a journal entry is too long to be cached in the key folder"));
    if (row->kind == SL_CACHE_ROW_ENTRY)
        SL_TRY(append_entry_body_to_chunk(file, body, &row->body, err));
    SL_TRY(reserve_chunk_space(file, &file->rows, row->bytes.len + ROW_FIXED_BYTES, err));
    SL_TRY(sl_cache_row_encode(row, &file->rows.bytes, err));
    if (number != NULL)
        *number = file->row_counts[row->kind];
    file->row_counts[row->kind]++;
    return SL_OK;
}

sl_rc sl_cache_file_finish(struct sl_cache_file_writer *file, struct sl_err *err)
{
    /* The buffer for rows is reused for the index, after the rows are flushed. */
    uint8_t *table = file->rows.bytes.at;

    SL_TRY(flush_chunk(file, &file->rows, err));
    SL_TRY(flush_chunk(file, &file->bodies, err));
    struct sl_buf out = sl_buf_fixed(table, SL_AGE_CHUNK_BYTES);
    struct sl_writer writer = sl_writer_to(&out, err);
    sl_writer_u32(&writer, file->row_chunk_count);
    for (uint32_t i = 0; i < file->row_chunk_count; i++)
        sl_writer_u32(&writer, file->row_chunks[i]);
    SL_TRY(sl_writer_finish(&writer));
    return write_encrypted_chunk(file, file->chunk_count, true, sl_buf_view(&out), err);
}

/* ---- reading a cache file ---- */

/* The chunk that was decrypted for the most recent random access. */
struct cached_chunk {
    struct sl_secret *buffer; /* the decrypted chunk; allocated on first use */
    uint32_t chunk; /* the cached chunk's number, or the file's chunk count if no chunk is cached */
};

struct sl_cache_file {
    const struct sl_os *os;
    int fd;
    struct sl_age_payload *cipher;
    struct sl_secret *rows; /* the chunk that is being read sequentially; allocated on first use */
    /* Two chunks are cached, because callers alternate between a row and its body. */
    struct cached_chunk cached_rows, cached_body;
    /* the number of chunks in the file, without the last, which is the index */
    uint32_t chunk_count;
    /* length of `row_chunks`, and the reading position in it */
    uint32_t row_chunk_count, next_row_chunk;
    struct sl_cur cursor; /* the unread rows of the current chunk */
    uint32_t row_chunks[ROW_CHUNKS_MAX];
};

/* Reads a chunk into `at` and decrypts it in place. `bytes` includes the authentication tag. */
static sl_rc read_encrypted_chunk(const struct sl_cache_file *file, uint8_t *at, uint32_t chunk,
                                  bool last, size_t bytes, struct sl_err *err)
{
    ssize_t got = sl_os_pread_all(file->os, file->fd, at, bytes, chunk_offset(chunk));

    if (got < 0)
        return fail_cannot_read_cache_file(err);
    return sl_age_chunk_decrypt(file->cipher, chunk, last, (struct sl_view){ at, (size_t)got }, at,
                                err);
}

/* Reads a chunk into guarded memory, because rows contain session keys. Allocates *buffer on first
 * use. */
static sl_rc decrypt_chunk_into_secret(const struct sl_cache_file *file, struct sl_secret **buffer,
                                       uint32_t chunk, struct sl_err *err)
{
    if (*buffer == NULL)
        SL_TRY(sl_secret_new_zeroed(SL_AGE_ENCRYPTED_CHUNK_BYTES, buffer, err));
    return read_encrypted_chunk(file, sl_secret_fill(*buffer), chunk, false,
                                SL_AGE_ENCRYPTED_CHUNK_BYTES, err);
}

static sl_rc load_file_header(struct sl_cache_file *file, const struct sl_vault *v,
                              struct sl_err *err)
{
    uint8_t header[HEADER_BYTES], salt[SALT_BYTES];
    const char *what = _("the journal cache");
    ssize_t got = sl_os_pread_all(file->os, file->fd, header, sizeof header, 0);

    if (got < 0)
        return fail_cannot_read_cache_file(err);
    struct sl_cur c = sl_cur_over((struct sl_view){ header, (size_t)got });
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint32_t reserved = sl_cur_u32(&c);
    sl_cur_copy(&c, salt, sizeof salt);
    SL_TRY(sl_cur_end(&c, what, err));
    if (reserved != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: its reserved bytes are not zero"));
    return derive_file_cipher(v, salt, &file->cipher, err);
}

/* Reads the last chunk, which lists the chunks that hold rows. Their numbers must be within the
 * file and in ascending order. */
static sl_rc read_chunk_index(struct sl_cache_file *file, struct sl_err *err)
{
    uint8_t end[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    bool valid = true;
    struct stat st;

    if (file->os->fstat(file->os->self, file->fd, &st) != 0)
        return fail_cannot_read_cache_file(err);
    /* Subtracting the header's size from the file's cannot underflow, because the header was
     * already read. */
    uint64_t bytes = (uint64_t)st.st_size - HEADER_BYTES;
    uint64_t chunk_count = bytes > 0 ? (bytes - 1) / SL_AGE_ENCRYPTED_CHUNK_BYTES : 0;
    if (chunk_count >= UINT32_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the journal's cache file is too large"));
    file->chunk_count = file->cached_rows.chunk = file->cached_body.chunk = (uint32_t)chunk_count;
    size_t last = (size_t)(bytes - chunk_count * SL_AGE_ENCRYPTED_CHUNK_BYTES);
    SL_TRY(read_encrypted_chunk(file, end, file->chunk_count, true, last, err));

    struct sl_cur c = sl_cur_over((struct sl_view){ end, last - SL_AGE_TAG_BYTES });
    file->row_chunk_count = sl_cur_u32(&c);
    for (uint32_t i = 0; i < file->row_chunk_count && i < ROW_CHUNKS_MAX; i++) {
        file->row_chunks[i] = sl_cur_u32(&c);
        valid = valid && file->row_chunks[i] < file->chunk_count &&
                (i == 0 || file->row_chunks[i] > file->row_chunks[i - 1]);
    }
    return valid && sl_cur_done(&c)
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the journal's cache file is damaged: its index is invalid"));
}

sl_rc sl_cache_file_open(const struct sl_os *os, int fd, const struct sl_vault *v,
                         struct sl_cache_file **ret, struct sl_err *err)
{
    SL_AUTO_FREE(cache_file) *file = calloc(1, sizeof *file);

    SL_TRY(sl_check_alloc(file, err));
    file->os = os;
    file->fd = fd;
    SL_TRY(load_file_header(file, v, err));
    SL_TRY(read_chunk_index(file, err));
    *ret = SL_TAKE(file);
    return SL_OK;
}

/* The buffers are freed as soon as a file has been read, because guarded memory is scarce and many
 * cache files are open at once. */
static void reset_reader(struct sl_cache_file *file)
{
    sl_secret_free(SL_TAKE(file->rows));
    sl_secret_free(SL_TAKE(file->cached_rows.buffer));
    sl_secret_free(SL_TAKE(file->cached_body.buffer));
    file->cursor = (struct sl_cur){ 0 };
    file->next_row_chunk = 0;
    file->cached_rows.chunk = file->cached_body.chunk = file->chunk_count;
}

void sl_cache_file_free(struct sl_cache_file *file)
{
    if (file == NULL)
        return;
    reset_reader(file);
    sl_age_payload_free(file->cipher);
    free(file);
}

sl_rc sl_cache_file_next_row(struct sl_cache_file *file, struct sl_cache_row *ret,
                             struct sl_cache_range *at, struct sl_err *err)
{
    for (;;) {
        uint32_t from = (uint32_t)(SL_AGE_CHUNK_BYTES - file->cursor.left);
        SL_TRY(sl_cache_row_decode(&file->cursor, ret, err));
        if (ret->kind != SL_CACHE_ROW_END) {
            if (at != NULL)
                *at =
                    (struct sl_cache_range){ file->row_chunks[file->next_row_chunk - 1], from, 0 };
            return SL_OK;
        }
        if (file->next_row_chunk == file->row_chunk_count) {
            reset_reader(file);
            return SL_OK;
        }
        SL_TRY(decrypt_chunk_into_secret(file, &file->rows, file->row_chunks[file->next_row_chunk],
                                         err));
        file->cursor =
            sl_cur_over((struct sl_view){ sl_secret_expose(file->rows).at, SL_AGE_CHUNK_BYTES });
        file->next_row_chunk++;
    }
}

static sl_rc check_range(const struct sl_cache_file *file, const struct sl_cache_range *at,
                         struct sl_err *err)
{
    if (at->chunk >= file->chunk_count || at->offset > SL_AGE_CHUNK_BYTES ||
        at->bytes > SL_AGE_CHUNK_BYTES - at->offset)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the journal's cache file is damaged: it refers to a position outside the file"));
    return SL_OK;
}

/* Sets *ret to the decrypted bytes from position `at` to the end of its chunk. */
static sl_rc get_decrypted_bytes_at(const struct sl_cache_file *file, struct cached_chunk *cached,
                                    const struct sl_cache_range *at, struct sl_view *ret,
                                    struct sl_err *err)
{
    SL_TRY(check_range(file, at, err));
    if (cached->chunk != at->chunk) {
        cached->chunk = file->chunk_count;
        SL_TRY(decrypt_chunk_into_secret(file, &cached->buffer, at->chunk, err));
        cached->chunk = at->chunk;
    }
    *ret = (struct sl_view){ sl_secret_expose(cached->buffer).at + at->offset,
                             SL_AGE_CHUNK_BYTES - at->offset };
    return SL_OK;
}

sl_rc sl_cache_file_read_row_at(struct sl_cache_file *file, const struct sl_cache_range *at,
                                struct sl_cache_row *ret, struct sl_err *err)
{
    struct sl_view rest;

    SL_TRY(get_decrypted_bytes_at(file, &file->cached_rows, at, &rest, err));
    struct sl_cur c = sl_cur_over(rest);
    return sl_cache_row_decode(&c, ret, err);
}

sl_rc sl_cache_file_read_body(struct sl_cache_file *file, const struct sl_cache_range *body,
                              struct sl_view *ret, struct sl_err *err)
{
    SL_TRY(get_decrypted_bytes_at(file, &file->cached_body, body, ret, err));
    ret->len = body->bytes;
    return SL_OK;
}

sl_rc sl_cache_file_read_unverified_body(struct sl_cache_file *file,
                                         const struct sl_cache_range *body, struct sl_view *ret,
                                         struct sl_err *err)
{
    struct cached_chunk *cached = &file->cached_body;

    SL_TRY(check_range(file, body, err));
    if (cached->buffer == NULL)
        SL_TRY(sl_secret_new_zeroed(SL_AGE_ENCRYPTED_CHUNK_BYTES, &cached->buffer, err));
    cached->chunk = file->chunk_count;
    uint8_t *chunk = sl_secret_fill(cached->buffer);
    const ssize_t got = sl_os_pread_all(file->os, file->fd, chunk + body->offset, body->bytes,
                                        chunk_offset(body->chunk) + body->offset);
    if (got < 0)
        return fail_cannot_read_cache_file(err);
    sl_age_range_decrypt_unverified(file->cipher, body->chunk, chunk, body->offset, (size_t)got);
    *ret = (struct sl_view){ chunk + body->offset, (size_t)got };
    return SL_OK;
}
