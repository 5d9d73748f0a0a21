/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and verifies a shard's header: 4096 bytes of authentication tags before the slice
 * (docs/format/shard.md). Each tag is ChaCha20-Poly1305 over associated data only, under a key
 * specific to one shard of one pack of one session. A shard that was altered, swapped or renamed is
 * therefore identified before it is decoded.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/aead.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "format/field_writer.h"
#include "shard/internal.h"

#define MAGIC      "SLSHARD\n" /* The magic has 8 bytes. Its NUL is not stored. */
#define INFO       "safelight/1 tag"
#define INFO_BYTES (sizeof INFO - 1)

/* These are the offsets of the header's fields, after the magic (SHARD-7). */
enum {
    VERSION_OFFSET = 8,
    RESERVED_OFFSET = 12,
    TAG_OFFSET = 16,
    LEAF_TAGS_OFFSET = 32,
    PADDING_OFFSET = LEAF_TAGS_OFFSET + SL_LEAVES * SL_SHARD_TAG_BYTES,
};
#define HEADER_NONCE UINT32_MAX

_Static_assert((SL_LEAVES - 1) * SL_LEAF_BYTES < SL_SLICE_BYTES, "the last leaf is not empty");
_Static_assert(SL_LEAVES *SL_LEAF_BYTES >= SL_SLICE_BYTES, "the leaves cover the slice");
_Static_assert(SL_SHARD_TAG_BYTES == SL_AEAD_TAG_BYTES, "a tag is the AEAD's");

uint32_t sl_shard_leaf_bytes(unsigned leaf)
{
    assert(leaf < SL_LEAVES);
    return leaf + 1 < SL_LEAVES ? SL_LEAF_BYTES : SL_SLICE_BYTES - (SL_LEAVES - 1) * SL_LEAF_BYTES;
}

uint32_t sl_shard_leaf_offset(unsigned leaf)
{
    assert(leaf < SL_LEAVES);
    return SL_SHARD_HEADER_BYTES + leaf * SL_LEAF_BYTES;
}

static void write_little_endian(uint8_t *to, uint64_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * i));
}

/* Every shard of every pack has its own key for its tags (SHARD-5). */
static void derive_tag_key(const struct sl_shard_id *id, uint8_t ret[SL_AEAD_KEY_BYTES])
{
    uint8_t info[INFO_BYTES + 9];

    memcpy(info, INFO, INFO_BYTES);
    write_little_endian(info + INFO_BYTES, id->pack, 8);
    info[INFO_BYTES + 8] = id->number;
    sl_hkdf_sha256(sl_secret_expose(id->key->bytes), (struct sl_view){ NULL, 0 },
                   (struct sl_view){ info, sizeof info }, ret, SL_AEAD_KEY_BYTES);
}

static void set_tag_key(struct sl_aead *aead, const struct sl_shard_id *id)
{
    uint8_t key[SL_AEAD_KEY_BYTES];

    derive_tag_key(id, key);
    sl_aead_set_key(aead, key);
    sl_wipe(key, sizeof key);
}

static void nonce_from_number(uint32_t number, uint8_t ret[SL_AEAD_NONCE_BYTES])
{
    memset(ret, 0, SL_AEAD_NONCE_BYTES);
    write_little_endian(ret, number, 4);
}

static void compute_tag(struct sl_aead *aead, uint32_t number, struct sl_view data,
                        uint8_t ret[SL_SHARD_TAG_BYTES])
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES], empty[1] = { 0 };

    nonce_from_number(number, nonce);
    sl_aead_seal(aead, nonce, data, empty, 0, empty, ret);
}

static bool is_tag_valid(struct sl_aead *aead, uint32_t number, struct sl_view data,
                         const uint8_t tag[SL_SHARD_TAG_BYTES])
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES], empty[1] = { 0 };

    nonce_from_number(number, nonce);
    return sl_aead_open(aead, nonce, data, empty, 0, tag, empty);
}

static void init_shard_header(uint8_t header[SL_SHARD_HEADER_BYTES])
{
    memset(header, 0, SL_SHARD_HEADER_BYTES);
    memcpy(header, MAGIC, VERSION_OFFSET);
    write_little_endian(header + VERSION_OFFSET, SL_SHARD_VERSION, 4);
}

/* Stores the leaf's tag in the header. After the last leaf, it also computes the tag of the header
 * itself. */
static void tag_leaf(struct sl_aead *aead, const uint8_t *bytes, unsigned leaf,
                     uint8_t header[SL_SHARD_HEADER_BYTES])
{
    const struct sl_view data = { bytes, sl_shard_leaf_bytes(leaf) };
    uint8_t tag[SL_SHARD_TAG_BYTES];

    compute_tag(aead, leaf, data, header + LEAF_TAGS_OFFSET + (size_t)leaf * SL_SHARD_TAG_BYTES);
    if (leaf + 1 < SL_LEAVES)
        return;
    compute_tag(aead, HEADER_NONCE, (struct sl_view){ header, SL_SHARD_HEADER_BYTES }, tag);
    memcpy(header + TAG_OFFSET, tag, sizeof tag);
}

void sl_shard_header_make_here(struct sl_aead *aead, const struct sl_shard_id *id,
                               const uint8_t *slice, uint8_t ret[SL_SHARD_HEADER_BYTES])
{
    set_tag_key(aead, id);
    init_shard_header(ret);
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++)
        tag_leaf(aead, slice + (size_t)leaf * SL_LEAF_BYTES, leaf, ret);
}

void sl_shard_build_all_here(struct sl_aead *aead, const struct sl_shard_coder *c,
                             const uint8_t *payload, uint8_t *const *parity,
                             const struct sl_shard_output *shards, size_t count)
{
    uint8_t keys[SL_KEEPERS_MAX][SL_AEAD_KEY_BYTES];

    assert(count <= SL_KEEPERS_MAX);
    for (size_t i = 0; i < count; i++) {
        derive_tag_key(&shards[i].id, keys[i]);
        init_shard_header(shards[i].header);
    }
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        sl_shard_coder_encode_range(c, payload, parity, (size_t)leaf * SL_LEAF_BYTES,
                                    sl_shard_leaf_bytes(leaf));
        for (size_t i = 0; i < count; i++) {
            sl_aead_set_key(aead, keys[i]);
            tag_leaf(aead, shards[i].slice + (size_t)leaf * SL_LEAF_BYTES, leaf, shards[i].header);
        }
    }
    sl_wipe(keys, sizeof keys);
}

/* ---- computing headers without memory for whole parity slices ---- */

/* A stripe is the leaf at the same position in every shard. */
struct leaf_stripe {
    unsigned need;
    const uint8_t *leaves[SL_KEEPERS_MAX];
    uint8_t *parity[SL_KEEPERS_MAX], *decoded[SL_NEED_MAX];
    struct sl_shard_coder *encoder, *decoder;
    uint8_t *memory;
};

static sl_rc fail_faulty_memory(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("a shard gave a different result when it was computed again: this computer's "
                     "memory is failing"));
}

static void leaf_stripe_clear(struct leaf_stripe *stripe)
{
    sl_shard_coder_free(stripe->encoder);
    sl_shard_coder_free(stripe->decoder);
    free(stripe->memory);
}

static sl_rc leaf_stripe_init(struct leaf_stripe *stripe, const struct sl_shard_output *shards,
                              size_t count, size_t first, struct sl_err *err)
{
    uint8_t parity_numbers[SL_KEEPERS_MAX], have[SL_NEED_MAX], data[SL_NEED_MAX];
    size_t parity_count = 0;

    stripe->memory = malloc((count + stripe->need) * SL_LEAF_BYTES);
    SL_TRY(sl_check_alloc(stripe->memory, err));
    for (size_t i = 0; i < count; i++) {
        if (shards[i].id.number < stripe->need)
            continue;
        parity_numbers[parity_count] = shards[i].id.number;
        stripe->leaves[i] = stripe->parity[parity_count++] = stripe->memory + i * SL_LEAF_BYTES;
    }
    for (unsigned i = 0; i < stripe->need; i++) {
        have[i] = shards[(first + i) % count].id.number;
        data[i] = (uint8_t)i;
        stripe->decoded[i] = stripe->memory + (count + i) * SL_LEAF_BYTES;
    }
    SL_TRY(sl_shard_coder_new(stripe->need, NULL, parity_numbers, parity_count, &stripe->encoder,
                              err));
    return sl_shard_coder_new(stripe->need, have, data, stripe->need, &stripe->decoder, err);
}

/* Computes this leaf of every shard, and decodes the data again from `need` shards, starting at
 * index `first`. Returns false if the result differs from the payload. */
static bool encode_verified_stripe(struct leaf_stripe *stripe, const uint8_t *payload,
                                   unsigned leaf, const struct sl_shard_output *shards,
                                   size_t count, size_t first)
{
    const uint8_t *data[SL_NEED_MAX], *from[SL_NEED_MAX];
    const size_t bytes = sl_shard_leaf_bytes(leaf);
    bool same = true;

    for (size_t i = 0; i < stripe->need; i++)
        data[i] = payload + i * SL_SLICE_BYTES + (size_t)leaf * SL_LEAF_BYTES;
    sl_shard_coder_compute(stripe->encoder, data, stripe->parity, bytes);
    for (size_t i = 0; i < count; i++)
        stripe->leaves[i] =
            shards[i].id.number < stripe->need ? data[shards[i].id.number] : stripe->leaves[i];
    for (size_t i = 0; i < stripe->need; i++)
        from[i] = stripe->leaves[(first + i) % count];
    sl_shard_coder_compute(stripe->decoder, from, stripe->decoded, bytes);
    for (size_t i = 0; i < stripe->need; i++)
        same &= memcmp(stripe->decoded[i], data[i], bytes) == 0;
    return same;
}

sl_rc sl_shard_make_verified_headers(struct sl_aead *aead, unsigned need, const uint8_t *payload,
                                     const struct sl_shard_output *shards, size_t count,
                                     size_t first, struct sl_err *err)
{
    __attribute__((cleanup(leaf_stripe_clear))) struct leaf_stripe stripe = { .need = need };

    assert(count > 0 && need <= SL_NEED_MAX && need <= count && count <= SL_KEEPERS_MAX);
    SL_TRY(leaf_stripe_init(&stripe, shards, count, first, err));
    for (size_t i = 0; i < count; i++)
        init_shard_header(shards[i].header);
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        if (!encode_verified_stripe(&stripe, payload, leaf, shards, count, first))
            return fail_faulty_memory(err);
        for (size_t i = 0; i < count; i++) {
            set_tag_key(aead, &shards[i].id);
            tag_leaf(aead, stripe.leaves[i], leaf, shards[i].header);
        }
    }
    return SL_OK;
}

sl_rc sl_shard_recompute(unsigned need, const uint8_t *payload, const struct sl_shard_output *shard,
                         uint8_t *to, struct sl_err *err)
{
    SL_AUTO_FREE(shard_coder) *coder = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;
    uint8_t *const slice = to + SL_SHARD_HEADER_BYTES;
    const struct sl_shard_output recomputed = { shard->id, slice, to };

    SL_TRY(sl_aead_new(&aead, err));
    SL_TRY(sl_shard_coder_new(need, NULL, &shard->id.number, 1, &coder, err));
    sl_shard_build_all_here(aead, coder, payload, &slice, &recomputed, 1);
    return memcmp(to, shard->header, SL_SHARD_HEADER_BYTES) == 0 ? SL_OK : fail_faulty_memory(err);
}

/* ---- verifying a shard's header and leaves against their tags ---- */

/* The header's tag is computed with the tag's own bytes set to zero (SHARD-8). */
static bool is_header_tag_valid(struct sl_aead *aead, struct sl_view in)
{
    uint8_t untagged[SL_SHARD_HEADER_BYTES];

    memcpy(untagged, in.at, sizeof untagged);
    memset(untagged + TAG_OFFSET, 0, SL_SHARD_TAG_BYTES);
    return is_tag_valid(aead, HEADER_NONCE, (struct sl_view){ untagged, sizeof untagged },
                        in.at + TAG_OFFSET);
}

/* Parses and validates a header, but does not verify its tag. */
static sl_rc parse_header(const struct sl_shard_id *id, struct sl_view in,
                          struct sl_shard_header *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    unsigned long long pack = id->pack;
    uint8_t header_tag[SL_SHARD_TAG_BYTES];

    struct sl_view magic = sl_cur_take(&c, VERSION_OFFSET);
    uint32_t version = sl_cur_u32(&c);
    uint32_t reserved = sl_cur_u32(&c);
    sl_cur_copy(&c, header_tag, sizeof header_tag);
    sl_cur_copy(&c, &ret->tags[0][0], sizeof ret->tags);
    struct sl_view padding = sl_cur_take(&c, SL_SHARD_HEADER_BYTES - PADDING_OFFSET);
    if (!sl_cur_done(&c)) /* The header has exactly 4096 bytes (SHARD-6). */
        return sl_fail(err, SL_E_BROKEN,
                       _("shard %u of pack %llu is damaged: its header is %zu bytes, not %u"),
                       id->number, pack, in.len, SL_SHARD_HEADER_BYTES);
    /* The header must begin with its magic (SHARD-7). */
    if (memcmp(magic.at, MAGIC, VERSION_OFFSET) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("shard %u of pack %llu is damaged: it does not begin with a shard header"),
                       id->number, pack);
    /* An unknown version is refused, and the message names it (SHARD-9). */
    if (version != SL_SHARD_VERSION)
        return sl_fail(
            err, SL_E_BROKEN,
            _("shard %u of pack %llu has format version %u, but only version %u is supported"),
            id->number, pack, version, SL_SHARD_VERSION);
    /* The reserved bytes and the padding must be zero (SHARD-10). */
    if (reserved != 0 || !sl_view_is_all_zero(padding))
        return sl_fail(
            err, SL_E_BROKEN,
            _("shard %u of pack %llu is invalid: the reserved bytes in its header are not zero"),
            id->number, pack);
    return SL_OK;
}

/* The caller must have called set_tag_key() for this shard. */
static sl_rc read_verified_header(struct sl_aead *aead, const struct sl_shard_id *id,
                                  struct sl_view in, struct sl_shard_header *ret,
                                  struct sl_err *err)
{
    struct sl_shard_header header;

    SL_TRY(parse_header(id, in, &header, err));
    /* The header's own tag authenticates all its bytes, including the leaves' tags (SHARD-8). */
    if (!is_header_tag_valid(aead, in))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the header of shard %u of pack %llu was altered, or belongs to another shard"),
            id->number, (unsigned long long)id->pack);
    *ret = header;
    return SL_OK;
}

sl_rc sl_shard_header_verify(struct sl_aead *aead, const struct sl_shard_id *id, struct sl_view in,
                             struct sl_shard_header *ret, struct sl_err *err)
{
    set_tag_key(aead, id);
    return read_verified_header(aead, id, in, ret, err);
}

static sl_rc fail_altered_leaf(const struct sl_shard_id *id, unsigned leaf, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("piece %u of shard %u of pack %llu differs from what was written"), leaf,
                   id->number, (unsigned long long)id->pack);
}

sl_rc sl_shard_verify_leaf(struct sl_aead *aead, const struct sl_shard_id *id,
                           const struct sl_shard_header *header, unsigned leaf, struct sl_view in,
                           struct sl_err *err)
{
    if (leaf >= SL_LEAVES)
        return sl_fail(err, SL_E_USAGE,
                       _("internal error: a shard has pieces 0 to %u, but piece %u was requested"),
                       SL_LEAVES - 1, leaf);
    if (in.len != sl_shard_leaf_bytes(leaf))
        return sl_fail(err, SL_E_BROKEN,
                       _("piece %u of shard %u of pack %llu is %zu bytes, not %u"), leaf,
                       id->number, (unsigned long long)id->pack, in.len, sl_shard_leaf_bytes(leaf));
    set_tag_key(aead, id);
    return is_tag_valid(aead, leaf, in, header->tags[leaf]) ? SL_OK
                                                            : fail_altered_leaf(id, leaf, err);
}

/* Returns a mask with one bit for each leaf that does not match its tag. The caller must have
 * called set_tag_key() for this shard. */
static uint64_t find_altered_leaves(struct sl_aead *aead, const struct sl_shard_header *header,
                                    struct sl_view object)
{
    uint64_t altered_leaves = 0;

    for (unsigned i = 0; i < SL_LEAVES; i++) {
        struct sl_view leaf = { object.at + sl_shard_leaf_offset(i), sl_shard_leaf_bytes(i) };
        if (!is_tag_valid(aead, i, leaf, header->tags[i]))
            altered_leaves |= UINT64_C(1) << i;
    }
    return altered_leaves;
}

sl_rc sl_shard_verify(struct sl_aead *aead, const struct sl_shard_id *id, struct sl_view object,
                      uint64_t *altered_leaves, struct sl_err *err)
{
    struct sl_shard_header header;
    uint64_t unused;

    altered_leaves = altered_leaves != NULL ? altered_leaves : &unused;
    *altered_leaves = UINT64_MAX; /* All leaves count as altered until the header is verified. */
    if (object.len != SL_SHARD_BYTES) /* A stored shard has exactly 4 MiB (SHARD-4). */
        return sl_fail(err, SL_E_BROKEN, _("shard %u of pack %llu is %zu bytes, not %u"),
                       id->number, (unsigned long long)id->pack, object.len, SL_SHARD_BYTES);
    set_tag_key(aead, id);
    SL_TRY(read_verified_header(aead, id, (struct sl_view){ object.at, SL_SHARD_HEADER_BYTES },
                                &header, err));
    *altered_leaves = find_altered_leaves(aead, &header, object);
    return *altered_leaves == 0
               ? SL_OK
               : fail_altered_leaf(id, (unsigned)__builtin_ctzll(*altered_leaves), err);
}

uint64_t sl_shard_find_valid_leaves_mask(struct sl_aead *aead, const struct sl_shard_id *id,
                                         const uint8_t *object, uint64_t leaves)
{
    uint64_t valid = 0;

    set_tag_key(aead, id);
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        const struct sl_view leaf = { object + sl_shard_leaf_offset(i), sl_shard_leaf_bytes(i) };
        const uint8_t *tag = object + LEAF_TAGS_OFFSET + (size_t)i * SL_SHARD_TAG_BYTES;
        if ((leaves >> i & 1) != 0 && is_tag_valid(aead, i, leaf, tag))
            valid |= UINT64_C(1) << i;
    }
    return valid;
}
