/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what lies beneath the seal of a sheet (journal/cache_file.h). The input is its
 * last chunk (a byte says how long) and the beginning of its first, and is sealed here as the
 * home's key would seal it.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/derive.h"
#include "fuzz/fuzz.h"
#include "journal/cache_file.h"

#define HEAD_BYTES 48u

struct file {
    uint8_t bytes[HEAD_BYTES + 2 * SL_AGE_ENCRYPTED_CHUNK_BYTES];
    size_t count;
};

static ssize_t read_some(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    const struct file *f = self;
    size_t left = (size_t)at < f->count ? f->count - (size_t)at : 0;
    size_t some = to->iov_len < left ? to->iov_len : left;

    (void)fd;
    if (count != 1)
        abort();
    if (some > 0)
        memcpy(to->iov_base, f->bytes + at, some);
    return (ssize_t)some;
}

static int look_at(void *self, int fd, struct stat *ret)
{
    const struct file *f = self;

    (void)fd;
    *ret = (struct stat){ .st_size = (off_t)f->count };
    return 0;
}

/* Key and nonce for 32 random bytes that are zero, and a production of zeroes. */
static struct sl_age_payload *make_seal(const struct sl_vault *v)
{
    static const uint8_t zero[32], info[17 + SL_PRODUCTION_BYTES] = "safelight/1 read";
    struct sl_age_payload *seal = NULL;
    struct sl_age_key key = { 0 };

    if (sl_secret_new_zeroed(SL_AGE_FILE_KEY_BYTES, &key.bytes, NULL) != SL_OK)
        abort();
    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ zero, sizeof zero },
                   (struct sl_view){ info, sizeof info }, sl_secret_fill(key.bytes),
                   SL_AGE_FILE_KEY_BYTES);
    if (sl_age_payload_new(&key, zero, &seal, NULL) != SL_OK)
        abort();
    sl_secret_free(key.bytes);
    return seal;
}

static void write_file(const struct sl_vault *v, struct sl_view in, struct file *f)
{
    SL_AUTO_FREE(age_payload) *seal = make_seal(v);
    static uint8_t chunk[SL_AGE_CHUNK_BYTES];
    size_t last = in.len > 0 ? in.at[0] : 0;

    last = last + 1 < in.len ? last : in.len > 0 ? in.len - 1 : 0;
    struct sl_view rows = { in.at + 1 + last, in.len > 0 ? in.len - 1 - last : 0 };
    memset(chunk, 0, sizeof chunk);
    if (rows.len > 0)
        memcpy(chunk, rows.at, rows.len < sizeof chunk ? rows.len : sizeof chunk);
    memcpy(f->bytes, "SLREAD\n\0\1", 9);
    sl_age_chunk_encrypt(seal, 0, false, chunk, sizeof chunk, f->bytes + HEAD_BYTES);
    chunk[0] = 0;
    if (last > 0)
        memcpy(chunk, in.at + 1, last);
    last = last > 0 ? last : 1;
    sl_age_chunk_encrypt(seal, 1, true, chunk, last,
                         f->bytes + HEAD_BYTES + SL_AGE_ENCRYPTED_CHUNK_BYTES);
    f->count = HEAD_BYTES + SL_AGE_ENCRYPTED_CHUNK_BYTES + last + SL_AGE_TAG_BYTES;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct file f;
    static struct sl_vault v;
    struct sl_os os = { .self = &f, .preadv = read_some, .fstat = look_at };
    struct sl_cache_row row = { .kind = SL_CACHE_ROW_ENTRY };
    struct sl_cache_range at = { 0 };
    SL_AUTO_FREE(cache_file) *s = NULL;

    if (v.state_key.bytes == NULL && (sl_crypto_init(sl_os_real(), NULL) != SL_OK ||
                                      sl_secret_new_zeroed(32, &v.state_key.bytes, NULL) != SL_OK))
        abort();
    write_file(&v, (struct sl_view){ data, size }, &f);
    if (sl_cache_file_open(&os, 0, &v, &s, NULL) != SL_OK)
        return 0;
    while (row.kind != SL_CACHE_ROW_END && sl_cache_file_next_row(s, &row, &at, NULL) == SL_OK) {
        struct sl_view body;
        struct sl_cache_row again;
        if (row.kind == SL_CACHE_ROW_ENTRY) {
            (void)sl_cache_file_read_body(s, &row.body, &body, NULL);
            (void)sl_cache_file_read_unverified_body(s, &row.body, &body, NULL);
        }
        if (row.kind != SL_CACHE_ROW_END &&
            (sl_cache_file_read_row_at(s, &at, &again, NULL) != SL_OK || again.kind != row.kind ||
             again.bytes.len != row.bytes.len))
            abort();
    }
    return 0;
}
