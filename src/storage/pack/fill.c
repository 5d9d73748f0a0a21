/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills a pack in memory and encrypts it in place. Until its chunk is encrypted, plaintext byte p
 * is stored at payload byte p + 16 * (p / 65536).
 */
#include "pack/pack.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"

static uint8_t *plaintext_address(const struct sl_pack *p, uint64_t offset)
{
    return p->payload + offset + offset / SL_AGE_CHUNK_BYTES * SL_AGE_TAG_BYTES;
}

/* Returns how many of `want` bytes fit at plaintext offset `at`, before the next chunk's tag or the
 * end of the pack. */
static size_t bytes_until_chunk_end(const struct sl_pack *p, uint64_t at, uint64_t want)
{
    uint64_t remaining = p->plain_bytes - at, run = SL_AGE_CHUNK_BYTES - at % SL_AGE_CHUNK_BYTES;

    run = run < want ? run : want;
    return (size_t)(run < remaining ? run : remaining);
}

sl_rc sl_pack_new(unsigned need, struct sl_pack **ret, struct sl_err *err)
{
    SL_AUTO_FREE(pack) *p = calloc(1, sizeof *p);

    assert(need >= 1 && need <= SL_NEED_MAX);
    SL_TRY(sl_check_alloc(p, err));
    p->need = need;
    p->payload_bytes = (uint64_t)need * SL_SLICE_BYTES;
    p->plain_bytes = sl_pack_plain_bytes(need);
    p->payload = sl_aligned_alloc(p->payload_bytes);
    if (p->payload == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a pack of %zu bytes"),
                          (size_t)p->payload_bytes);
    *ret = SL_TAKE(p);
    return SL_OK;
}

void sl_pack_free(struct sl_pack *p)
{
    if (p == NULL)
        return;
    sl_pack_wipe_key(p);
    if (p->payload != NULL && !p->encrypted)
        sl_wipe(p->payload, p->payload_bytes); /* The buffer still holds unencrypted footage. */
    free(p->payload);
    free(p);
}

void sl_pack_begin(struct sl_pack *p, const struct sl_pack_header *header)
{
    uint8_t bytes[SL_PACK_HEADER_BYTES];

    sl_pack_wipe_key(p);
    p->header = *header;
    p->filled = 0;
    p->encrypted = false;
    sl_pack_header_write(header, bytes);
    sl_pack_append(p, (struct sl_view){ bytes, sizeof bytes });
}

uint64_t sl_pack_free_bytes(const struct sl_pack *p)
{
    return p->plain_bytes - p->filled;
}

uint64_t sl_pack_used_bytes(const struct sl_pack *p)
{
    return p->filled - SL_PACK_HEADER_BYTES;
}

int sl_pack_get_free_space_iovecs(struct sl_pack *p, uint64_t want,
                                  struct iovec iovecs[SL_PACK_IOVECS_MAX])
{
    uint64_t at = p->filled;
    int count = 0;

    for (size_t len;
         count < (int)SL_PACK_IOVECS_MAX && (len = bytes_until_chunk_end(p, at, want)) > 0;
         at += len) {
        iovecs[count++] = (struct iovec){ .iov_base = plaintext_address(p, at), .iov_len = len };
        want -= len;
    }
    return count;
}

void sl_pack_advance_fill_position(struct sl_pack *p, uint64_t count)
{
    assert(!p->encrypted && count <= sl_pack_free_bytes(p));
    p->filled += count;
}

void sl_pack_append(struct sl_pack *p, struct sl_view in)
{
    assert(!p->encrypted && in.len <= sl_pack_free_bytes(p));
    while (in.len > 0) {
        size_t len = bytes_until_chunk_end(p, p->filled, in.len);
        memcpy(plaintext_address(p, p->filled), in.at, len);
        p->filled += len;
        in.at += len;
        in.len -= len;
    }
}

static void pad_with_zeroes(struct sl_pack *p)
{
    for (size_t len; (len = bytes_until_chunk_end(p, p->filled, UINT64_MAX)) > 0; p->filled += len)
        memset(plaintext_address(p, p->filled), 0, len);
}

sl_rc sl_pack_encrypt(struct sl_pack *p, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *cipher = NULL;

    assert(!p->encrypted && p->key != NULL);
    SL_TRY(sl_age_payload_from_key(sl_secret_expose(p->key).at, &cipher, err));
    pad_with_zeroes(p);
    for (uint64_t at = 0; at < p->plain_bytes; at += SL_AGE_CHUNK_BYTES) {
        uint64_t len = p->plain_bytes - at;
        bool last = len <= SL_AGE_CHUNK_BYTES;
        uint8_t *chunk = plaintext_address(p, at);
        sl_age_chunk_encrypt(cipher, at / SL_AGE_CHUNK_BYTES, last, chunk,
                             last ? (size_t)len : SL_AGE_CHUNK_BYTES, chunk);
    }
    p->encrypted = true;
    return SL_OK;
}

void sl_pack_wipe_key(struct sl_pack *p)
{
    sl_secret_free(SL_TAKE(p->key));
}
