/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a pack's content chunk by chunk, from any source of payload: shards in memory (when an
 * offload is verified) or shards that were just fetched (in a restore).
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "pack/pack.h"

#define NONE           UINT64_MAX
#define SLICE_CHUNKS   (SL_FULL_BYTES / SL_AGE_CHUNK_BYTES) /* nearly */
/* So the last piece of a slice reaches into the next, further with each: into so many chunks. */
#define REACHED_CHUNKS 2u
static_assert(SL_NEED_MAX * (SLICE_CHUNKS * SL_AGE_SEALED_CHUNK - SL_SLICE_BYTES) <=
                  REACHED_CHUNKS * SL_AGE_CHUNK_BYTES,
              "a slice would be spent too early");

struct sl_pack_opener {
    struct sl_age_payload *payload;
    sl_pack_payload_fn *fetch;
    void *who;
    uint64_t plain_bytes;
    uint64_t opened; /* index of the chunk in `plain`, or NONE: many small files share one chunk */
    uint8_t sealed[SL_AGE_SEALED_CHUNK];
    uint8_t plain[SL_AGE_CHUNK_BYTES];
};

/* Plaintext bytes of a chunk, and whether it is the last. */
static size_t chunk_bytes(const struct sl_pack_opener *o, uint64_t index, bool *last)
{
    uint64_t left = o->plain_bytes - index * SL_AGE_CHUNK_BYTES;

    *last = left <= SL_AGE_CHUNK_BYTES;
    return *last ? (size_t)left : SL_AGE_CHUNK_BYTES;
}

static sl_rc open_to(struct sl_pack_opener *o, uint64_t index, uint8_t *to, struct sl_err *err)
{
    struct sl_view sealed = { 0 };
    bool last = false;
    size_t len = chunk_bytes(o, index, &last);

    SL_TRY(o->fetch(o->who, index * SL_AGE_SEALED_CHUNK, len + SL_AGE_TAG_BYTES, o->sealed, &sealed,
                    err));
    return sl_age_chunk_open(o->payload, index, last, sealed, to, err);
}

static sl_rc open_chunk(struct sl_pack_opener *o, uint64_t index, struct sl_view *ret,
                        struct sl_err *err)
{
    bool last = false;

    *ret = (struct sl_view){ o->plain, chunk_bytes(o, index, &last) };
    if (o->opened == index)
        return SL_OK;
    o->opened = NONE;
    SL_TRY(open_to(o, index, o->plain, err));
    o->opened = index;
    return SL_OK;
}

static sl_rc check_head(struct sl_pack_opener *o, const struct sl_pack_head *want,
                        struct sl_err *err)
{
    struct sl_pack_head is = { 0 };
    struct sl_view plain = { 0 };

    SL_TRY(open_chunk(o, 0, &plain, err));
    plain.len = SL_PACK_HEAD_BYTES;
    SL_TRY(sl_pack_head_read(plain, &is, err));
    if (memcmp(is.production, want->production, sizeof is.production) != 0 ||
        memcmp(is.session, want->session, sizeof is.session) != 0 ||
        !sl_id_same(&is.locker, &want->locker) || is.epoch != want->epoch ||
        is.number != want->number)
        return sl_fail(err, SL_E_BROKEN,
                       _("pack %ju of the footage is wrong: its header says that it is pack %ju"),
                       (uintmax_t)want->number, (uintmax_t)is.number);
    return SL_OK;
}

sl_rc sl_pack_opener_new(unsigned need, const struct sl_age_key *key,
                         const uint8_t nonce[SL_AGE_NONCE_BYTES], const struct sl_pack_head *head,
                         sl_pack_payload_fn *payload, void *who, struct sl_pack_opener **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(pack_opener) *o = calloc(1, sizeof *o);

    SL_TRY(sl_have(o, err));
    o->opened = NONE;
    o->fetch = payload;
    o->who = who;
    o->plain_bytes = sl_pack_plain_bytes(need);
    SL_TRY(sl_age_payload_new(key, nonce, &o->payload, err));
    SL_TRY(check_head(o, head, err));
    *ret = SL_TAKE(o);
    return SL_OK;
}

void sl_pack_opener_free(struct sl_pack_opener *o)
{
    if (o == NULL)
        return;
    sl_age_payload_free(o->payload);
    sl_wipe(o->plain, sizeof o->plain);
    free(o);
}

static sl_rc check_range(const struct sl_pack_opener *o, uint64_t offset, uint64_t bytes,
                         struct sl_err *err)
{
    uint64_t content = o->plain_bytes - SL_PACK_HEAD_BYTES;

    if (offset > content || bytes > content - offset)
        return sl_fail(err, SL_E_BROKEN,
                       _("cannot read %ju bytes at offset %ju: that is beyond the end of the pack"),
                       (uintmax_t)bytes, (uintmax_t)offset);
    return SL_OK;
}

sl_rc sl_pack_read(struct sl_pack_opener *o, uint64_t offset, uint64_t bytes, sl_pack_each *each,
                   void *who, struct sl_err *err)
{
    SL_TRY(check_range(o, offset, bytes, err));
    while (bytes > 0) {
        struct sl_view plain = { 0 };
        uint64_t at = offset + SL_PACK_HEAD_BYTES;
        size_t skip = (size_t)(at % SL_AGE_CHUNK_BYTES);
        SL_TRY(open_chunk(o, at / SL_AGE_CHUNK_BYTES, &plain, err));
        plain.at += skip;
        plain.len -= skip;
        if (plain.len > bytes)
            plain.len = (size_t)bytes;
        SL_TRY(each(who, offset, plain, err));
        offset += plain.len;
        bytes -= plain.len;
    }
    return SL_OK;
}

/* What one chunk has of the plaintext from `from` to `end`, which begins at `to`. */
static sl_rc chunk_into(struct sl_pack_opener *o, uint64_t index, uint64_t from, uint64_t end,
                        uint8_t *to, struct sl_err *err)
{
    struct sl_view plain = { 0 };
    bool last = false;
    const uint64_t begin = index * SL_AGE_CHUNK_BYTES, until = begin + chunk_bytes(o, index, &last);

    if (begin >= from && until <= end)
        return open_to(o, index, to + (begin - from), err);
    SL_TRY(open_chunk(o, index, &plain, err));
    const uint64_t at = begin > from ? begin : from;
    memcpy(to + (at - from), plain.at + (at - begin), (size_t)((until < end ? until : end) - at));
    return SL_OK;
}

/* Across the slices, and not along them: a piece of one that is rebuilt is made of the same piece
 * of the others, which are still in the cache then.
 * This order saves a fourteenth of a restore's user CPU time on a Xeon with AVX-512. */
static sl_rc piece_into(struct sl_pack_opener *o, uint64_t piece, uint64_t from, uint64_t end,
                        uint8_t *to, struct sl_err *err)
{
    for (uint64_t index = from / SL_AGE_CHUNK_BYTES + piece; index * SL_AGE_CHUNK_BYTES < end;
         index += SLICE_CHUNKS)
        SL_TRY(chunk_into(o, index, from, end, to, err));
    return SL_OK;
}

sl_rc sl_pack_read_into(struct sl_pack_opener *o, uint64_t offset, uint64_t bytes, uint8_t *to,
                        struct sl_err *err)
{
    const uint64_t from = offset + SL_PACK_HEAD_BYTES;

    SL_TRY(check_range(o, offset, bytes, err));
    for (uint64_t piece = 0; bytes > 0 && piece < SLICE_CHUNKS; piece++)
        SL_TRY(piece_into(o, piece, from, from + bytes, to, err));
    return SL_OK;
}

sl_rc sl_pack_read_spending(struct sl_pack_opener *o, uint8_t *to, sl_pack_spent_fn *spent,
                            void *who, struct sl_err *err)
{
    for (size_t piece = 0; piece < SLICE_CHUNKS; piece++) {
        if (piece > REACHED_CHUNKS)
            spent(who, (piece - 1) * SL_AGE_CHUNK_BYTES, SL_AGE_CHUNK_BYTES);
        SL_TRY(piece_into(o, piece, SL_PACK_HEAD_BYTES, o->plain_bytes, to, err));
    }
    return SL_OK;
}

static sl_rc must_be_zero(void *who, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    (void)who;
    /* Each byte like the one before it, and the first one 0: as quick as memory can be read. */
    if (plain.len > 0 && (plain.at[0] != 0 || memcmp(plain.at, plain.at + 1, plain.len - 1) != 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("a pack of footage is invalid: unexpected data follows its content, near offset %ju"),
            (uintmax_t)offset);
    return SL_OK;
}

sl_rc sl_pack_read_rest(struct sl_pack_opener *o, uint64_t content, struct sl_err *err)
{
    uint64_t all = o->plain_bytes - SL_PACK_HEAD_BYTES;

    if (content > all)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a pack of footage is too small for the %ju bytes that it is said to contain"),
            (uintmax_t)content);
    return sl_pack_read(o, content, all - content, must_be_zero, NULL, err);
}
