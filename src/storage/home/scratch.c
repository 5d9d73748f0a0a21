/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Temporary storage that starts in memory and then encrypts chunk by chunk to an unnamed file. No
 * chunk of a text is encrypted twice under one key: only the part in memory can be overwritten, and
 * the last chunk stays in memory until it is full. Pages can be rewritten, each time with a new
 * nonce.
 */
#include "home/scratch.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "crypto/aead.h"

#define CHUNK_BYTES (64u << 10) /* the largest size of a chunk */
#define NAME        "scratch"
#define OPEN_TRIES  16u

struct sl_scratch {
    const struct sl_os *os;
    struct sl_home *home; /* If this is NULL, the file is in the system's temporary folder. */
    const struct sl_vault *vault;
    struct sl_fd file; /* The file is created when the first chunk is written. */
    struct sl_secret *key;
    /* Both stay in memory: the start of the data, and the end that does not yet fill a chunk. */
    struct sl_buf front, tail;
    size_t first_bytes; /* size of the first piece that was appended */
    bool keeps_front;
    size_t chunk_bytes;
    uint64_t chunk_count; /* number of chunks encrypted so far */
};

static sl_rc create_scratch(const struct sl_scratch_spill *location, size_t chunk_bytes,
                            struct sl_scratch **ret, struct sl_err *err)
{
    SL_AUTO_FREE(scratch) *s = calloc(1, sizeof *s);

    assert(chunk_bytes <= CHUNK_BYTES);
    SL_TRY(sl_check_alloc(s, err));
    *s =
        (struct sl_scratch){ .os = location->os, .home = location->home, .vault = location->vault };
    s->file = (struct sl_fd){ s->os, -1 };
    s->front = sl_buf_upto(SIZE_MAX / 2);
    s->tail = sl_buf_upto(chunk_bytes);
    s->chunk_bytes = chunk_bytes;
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_scratch_new(struct sl_home *home, const struct sl_vault *v, struct sl_scratch **ret,
                     struct sl_err *err)
{
    const struct sl_scratch_spill location = { .os = sl_home_os(home), .home = home, .vault = v };

    SL_TRY(create_scratch(&location, CHUNK_BYTES, ret, err));
    (*ret)->keeps_front = true;
    return SL_OK;
}

void sl_scratch_free(struct sl_scratch *s)
{
    if (s == NULL)
        return;
    sl_fd_clear(&s->file);
    sl_secret_free(s->key);
    sl_buf_clear(&s->front);
    sl_buf_clear(&s->tail);
    free(s);
}

/* ---- creating the unnamed temporary file, and writing and reading its encrypted chunks ---- */

static sl_rc fail_temp_write(struct sl_err *err)
{
    return sl_fail_errno(
        err, _("cannot write temporary data (part of the roll's file list) to the key folder"));
}

/* The file is created and then unlinked at once. A file that already has the name can safely be
 * unlinked first: either a killed run left it empty, or another run has it open and is about to
 * unlink it too. */
sl_rc sl_scratch_create_unnamed_file(struct sl_home *home, const struct sl_vault *v, int *ret,
                                     struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(home);
    SL_AUTO_FD dir = { os, -1 }, file = { os, -1 };
    char name[sizeof NAME + 17] = NAME;
    uint64_t number = 0;

    SL_TRY(sl_home_open_or_create_subfolder(home, v, "state", &dir.fd, err));
    /* The name is random on Windows, where a deleted file may keep its name until it is closed. */
    if (os->cannot_bypass_cache) {
        if (os->random(os->self, &number, sizeof number) != 0)
            return fail_temp_write(err);
        (void)snprintf(name, sizeof name, NAME "-%016jx", (uintmax_t)number);
    }
    for (unsigned i = 0; i < OPEN_TRIES && file.fd < 0; i++) {
        (void)os->unlinkat(os->self, dir.fd, name, 0);
        file.fd = os->open(os->self, dir.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0);
        if (file.fd < 0 && errno != EEXIST)
            break;
    }
    if (file.fd < 0)
        return fail_temp_write(err);
    if (os->unlinkat(os->self, dir.fd, name, 0) != 0 && errno != ENOENT)
        return fail_temp_write(err);
    *ret = file.fd;
    file.fd = -1;
    return SL_OK;
}

static sl_rc create_backing_file(struct sl_scratch *s, struct sl_err *err)
{
    if (s->key == NULL)
        SL_TRY(sl_secret_new_random(SL_AEAD_KEY_BYTES, &s->key, err));
    if (s->home != NULL)
        return sl_scratch_create_unnamed_file(s->home, s->vault, &s->file.fd, err);
    s->file.fd = s->os->open(s->os->self, SL_OS_CWD, sl_user_path_temp_folder(),
                             O_TMPFILE | O_EXCL | O_RDWR, 0600, 0);
    return s->file.fd >= 0 ? SL_OK : fail_temp_write(err);
}

static void nonce_from_counter(uint64_t counter, uint8_t ret[SL_AEAD_NONCE_BYTES])
{
    memset(ret, 0, SL_AEAD_NONCE_BYTES);
    for (unsigned i = 0; i < 8; i++)
        ret[i] = (uint8_t)(counter >> (8 * i));
}

static sl_rc write_encrypted_chunk(struct sl_scratch *s, uint64_t chunk, uint64_t nonce_counter,
                                   const uint8_t *plain, struct sl_err *err)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];
    const size_t len = s->chunk_bytes + SL_AEAD_TAG_BYTES;

    if (s->file.fd < 0)
        SL_TRY(create_backing_file(s, err));
    uint8_t *encrypted = malloc(len);
    SL_TRY(sl_check_alloc(encrypted, err));
    nonce_from_counter(nonce_counter, nonce);
    sl_aead_seal_oneshot(sl_secret_expose(s->key).at, nonce,
                         (struct sl_view){ plain, s->chunk_bytes }, encrypted,
                         encrypted + s->chunk_bytes);
    sl_rc rc = sl_os_pwrite_all(s->os, s->file.fd, encrypted, len, (off_t)(chunk * len)) == 0
                   ? SL_OK
                   : fail_temp_write(err);
    free(encrypted);
    return rc;
}

/* Encrypts the full tail buffer, writes it as the next chunk, and empties the buffer. */
static sl_rc flush_tail(struct sl_scratch *s, struct sl_err *err)
{
    SL_TRY(write_encrypted_chunk(s, s->chunk_count, s->chunk_count, s->tail.at, err));
    s->chunk_count++;
    /* The buffer holds file names, and it may be a long time before new data overwrites them. */
    sl_wipe(s->tail.at, s->tail.len);
    s->tail.len = 0;
    return SL_OK;
}

/* `ret` must be large enough for the chunk and its authentication tag. */
static sl_rc read_encrypted_chunk(const struct sl_scratch *s, uint64_t chunk,
                                  uint64_t nonce_counter, uint8_t *ret, struct sl_err *err)
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES];
    const size_t bytes = s->chunk_bytes, len = bytes + SL_AEAD_TAG_BYTES;

    ssize_t got = sl_os_pread_all(s->os, s->file.fd, ret, len, (off_t)(chunk * len));
    if (got < 0)
        return sl_fail_errno(
            err, _("cannot read back a temporary file in the key folder: its disk may be failing"));
    nonce_from_counter(nonce_counter, nonce);
    if (got != (ssize_t)len ||
        !sl_aead_open_oneshot(sl_secret_expose(s->key).at, nonce, (struct sl_view){ ret, bytes },
                              ret + bytes, ret))
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("computer-faulty"),
            _("temporary data in the key folder is damaged: its disk or this computer's "
              "memory is failing"));
    return SL_OK;
}

/* ---- appending to and reading from the temporary storage ---- */

sl_rc sl_scratch_append(struct sl_scratch *s, struct sl_view bytes, struct sl_err *err)
{
    if (s->front.len == 0)
        s->first_bytes = bytes.len;
    size_t front_limit =
        s->first_bytes > SL_SCRATCH_IN_MEMORY_BYTES ? s->first_bytes : SL_SCRATCH_IN_MEMORY_BYTES;
    while (bytes.len > 0) {
        bool into_front = s->keeps_front && s->front.len < front_limit;
        struct sl_buf *to = into_front ? &s->front : &s->tail;
        size_t free_space = into_front ? front_limit - s->front.len : s->chunk_bytes - s->tail.len;
        struct sl_view piece = { bytes.at, bytes.len < free_space ? bytes.len : free_space };
        SL_TRY(sl_buf_put(to, piece, err));
        bytes.at += piece.len;
        bytes.len -= piece.len;
        if (s->tail.len == s->chunk_bytes)
            SL_TRY(flush_tail(s, err));
    }
    return SL_OK;
}

void sl_scratch_overwrite_start(struct sl_scratch *s, struct sl_view first_bytes)
{
    assert(first_bytes.len <= s->first_bytes);
    if (first_bytes.len > 0)
        memcpy(s->front.at, first_bytes.at, first_bytes.len);
}

uint64_t sl_scratch_bytes(const struct sl_scratch *s)
{
    return s->front.len + s->chunk_count * s->chunk_bytes + s->tail.len;
}

/* Reads from offset `at`, but only to the end of the front buffer, chunk or tail buffer that
 * contains this offset. *got receives the number of bytes. */
static sl_rc read_contiguous_piece(const struct sl_scratch *s, uint64_t at, uint8_t *to,
                                   size_t count, size_t *got, struct sl_err *err)
{
    uint64_t past_front = at < s->front.len ? 0 : at - s->front.len,
             chunk = past_front / s->chunk_bytes;
    struct sl_view from = sl_buf_view(&s->front);
    size_t skip = at < s->front.len ? (size_t)at : (size_t)(past_front % s->chunk_bytes);
    uint8_t *decrypted = NULL;
    sl_rc rc = SL_OK;

    if (at >= s->front.len && chunk < s->chunk_count) {
        decrypted = malloc(s->chunk_bytes + SL_AEAD_TAG_BYTES);
        SL_TRY(sl_check_alloc(decrypted, err));
        rc = read_encrypted_chunk(s, chunk, chunk, decrypted, err);
        from = (struct sl_view){ decrypted, s->chunk_bytes };
    } else if (at >= s->front.len) {
        from = sl_buf_view(&s->tail);
    }
    *got = from.len - skip < count ? from.len - skip : count;
    if (rc == SL_OK)
        memcpy(to, from.at + skip, *got);
    if (decrypted != NULL)
        sl_wipe(decrypted, s->chunk_bytes);
    free(decrypted);
    return rc;
}

sl_rc sl_scratch_read(const struct sl_scratch *s, uint64_t at, uint8_t *to, size_t count,
                      struct sl_err *err)
{
    assert(count <= sl_scratch_bytes(s) && at <= sl_scratch_bytes(s) - count);
    while (count > 0) {
        size_t got = 0;
        SL_TRY(read_contiguous_piece(s, at, to, count, &got, err));
        at += got;
        to += got;
        count -= got;
    }
    return SL_OK;
}

/* ---- callbacks with which other modules spill data to a temporary file ---- */

static sl_rc create_spill_file(void *ctx, void **file, struct sl_err *err)
{
    struct sl_scratch *s = NULL;

    SL_TRY(create_scratch(ctx, SL_SPILL_PAGE_BYTES, &s, err));
    *file = s;
    return SL_OK;
}

static sl_rc append_to_spill_file(void *file, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_append(file, bytes, err);
}

static sl_rc read_spill_file(void *file, uint64_t at, uint8_t *to, size_t count, struct sl_err *err)
{
    return sl_scratch_read(file, at, to, count, err);
}

/* The counter advances before the write, so that the nonce of a failed write is never reused. */
static sl_rc spill_page(void *file, uint32_t number, const uint8_t *page, uint64_t *stamp,
                        struct sl_err *err)
{
    struct sl_scratch *s = file;

    *stamp = ++s->chunk_count;
    return write_encrypted_chunk(s, number, *stamp, page, err);
}

static sl_rc read_spilled_page(void *file, uint32_t number, uint64_t stamp, uint8_t *page,
                               struct sl_err *err)
{
    uint8_t decrypted[SL_SPILL_PAGE_BYTES + SL_AEAD_TAG_BYTES];

    sl_rc rc = read_encrypted_chunk(file, number, stamp, decrypted, err);
    if (rc == SL_OK)
        memcpy(page, decrypted, SL_SPILL_PAGE_BYTES);
    sl_wipe(decrypted, sizeof decrypted);
    return rc;
}

static void close_spill_file(void *file)
{
    sl_scratch_free(file);
}

const struct sl_spill *sl_scratch_spill_in_temp_dir(struct sl_scratch_spill *scratch,
                                                    const struct sl_os *os)
{
    *scratch = (struct sl_scratch_spill){ .spill = { .ctx = scratch,
                                                     .open = create_spill_file,
                                                     .close = close_spill_file,
                                                     .append = append_to_spill_file,
                                                     .read = read_spill_file,
                                                     .write_page = spill_page,
                                                     .read_page = read_spilled_page },
                                          .os = os };
    return &scratch->spill;
}

const struct sl_spill *sl_scratch_spill_in_home(struct sl_scratch_spill *scratch,
                                                struct sl_home *home, const struct sl_vault *v)
{
    if (home == NULL)
        return NULL;
    const struct sl_spill *spill = sl_scratch_spill_in_temp_dir(scratch, sl_home_os(home));
    scratch->home = home;
    scratch->vault = v;
    return spill;
}
