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

#define MAGIC      "SLSHARD\n" /* 8 bytes, without the NUL */
#define INFO       "safelight/1 tag"
#define INFO_BYTES (sizeof INFO - 1)

enum { /* SHARD-7: offsets */
       AT_VERSION = 8,
       AT_RESERVED = 12,
       AT_TAG = 16,
       AT_LEAF_TAGS = 32,
       AT_REST = AT_LEAF_TAGS + SL_LEAVES * SL_SHARD_TAG_BYTES,
};
#define HEAD_NONCE UINT32_MAX

_Static_assert((SL_LEAVES - 1) * SL_LEAF_BYTES < SL_SLICE_BYTES, "the last leaf is not empty");
_Static_assert(SL_LEAVES *SL_LEAF_BYTES >= SL_SLICE_BYTES, "the leaves cover the slice");
_Static_assert(SL_SHARD_TAG_BYTES == SL_AEAD_TAG_BYTES, "a tag is the AEAD's");

uint32_t sl_shard_leaf_bytes(unsigned leaf)
{
    assert(leaf < SL_LEAVES);
    return leaf + 1 < SL_LEAVES ? SL_LEAF_BYTES : SL_SLICE_BYTES - (SL_LEAVES - 1) * SL_LEAF_BYTES;
}

uint32_t sl_shard_leaf_at(unsigned leaf)
{
    assert(leaf < SL_LEAVES);
    return SL_SHARD_HEAD_BYTES + leaf * SL_LEAF_BYTES;
}

static void put_le(uint8_t *to, uint64_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * i));
}

/* SHARD-5: a key of its own for every shard of every pack. */
static void derive_key(const struct sl_shard_id *id, uint8_t ret[SL_AEAD_KEY_BYTES])
{
    uint8_t info[INFO_BYTES + 9];

    memcpy(info, INFO, INFO_BYTES);
    put_le(info + INFO_BYTES, id->pack, 8);
    info[INFO_BYTES + 8] = id->number;
    sl_hkdf_sha256(sl_secret_expose(id->key->bytes), (struct sl_view){ NULL, 0 },
                   (struct sl_view){ info, sizeof info }, ret, SL_AEAD_KEY_BYTES);
}

static void key_for(struct sl_aead *a, const struct sl_shard_id *id)
{
    uint8_t key[SL_AEAD_KEY_BYTES];

    derive_key(id, key);
    sl_aead_key(a, key);
    sl_wipe(key, sizeof key);
}

static void nonce_for(uint32_t number, uint8_t ret[SL_AEAD_NONCE_BYTES])
{
    memset(ret, 0, SL_AEAD_NONCE_BYTES);
    put_le(ret, number, 4);
}

static void make_tag(struct sl_aead *a, uint32_t number, struct sl_view over,
                     uint8_t ret[SL_SHARD_TAG_BYTES])
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES], none[1] = { 0 };

    nonce_for(number, nonce);
    sl_aead_seal(a, nonce, over, none, 0, none, ret);
}

static bool tag_fits(struct sl_aead *a, uint32_t number, struct sl_view over,
                     const uint8_t tag[SL_SHARD_TAG_BYTES])
{
    uint8_t nonce[SL_AEAD_NONCE_BYTES], none[1] = { 0 };

    nonce_for(number, nonce);
    return sl_aead_open(a, nonce, over, none, 0, tag, none);
}

static void begin_head(uint8_t head[SL_SHARD_HEAD_BYTES])
{
    memset(head, 0, SL_SHARD_HEAD_BYTES);
    memcpy(head, MAGIC, AT_VERSION);
    put_le(head + AT_VERSION, SL_SHARD_VERSION, 4);
}

/* After the last leaf the head gets its own tag. */
static void tag_leaf(struct sl_aead *a, const uint8_t *bytes, unsigned leaf,
                     uint8_t head[SL_SHARD_HEAD_BYTES])
{
    const struct sl_view over = { bytes, sl_shard_leaf_bytes(leaf) };
    uint8_t tag[SL_SHARD_TAG_BYTES];

    make_tag(a, leaf, over, head + AT_LEAF_TAGS + (size_t)leaf * SL_SHARD_TAG_BYTES);
    if (leaf + 1 < SL_LEAVES)
        return;
    make_tag(a, HEAD_NONCE, (struct sl_view){ head, SL_SHARD_HEAD_BYTES }, tag);
    memcpy(head + AT_TAG, tag, sizeof tag);
}

void sl_shard_head_make(struct sl_aead *a, const struct sl_shard_id *id, const uint8_t *slice,
                        uint8_t ret[SL_SHARD_HEAD_BYTES])
{
    key_for(a, id);
    begin_head(ret);
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++)
        tag_leaf(a, slice + (size_t)leaf * SL_LEAF_BYTES, leaf, ret);
}

void sl_shards_make(struct sl_aead *a, const struct sl_code *c, const uint8_t *payload,
                    uint8_t *const *more, const struct sl_shard_new *shards, size_t count)
{
    uint8_t keys[SL_KEEPERS_MAX][SL_AEAD_KEY_BYTES];

    assert(count <= SL_KEEPERS_MAX);
    for (size_t i = 0; i < count; i++) {
        derive_key(&shards[i].id, keys[i]);
        begin_head(shards[i].head);
    }
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        sl_code_run_part(c, payload, more, (size_t)leaf * SL_LEAF_BYTES, sl_shard_leaf_bytes(leaf));
        for (size_t i = 0; i < count; i++) {
            sl_aead_key(a, keys[i]);
            tag_leaf(a, shards[i].slice + (size_t)leaf * SL_LEAF_BYTES, leaf, shards[i].head);
        }
    }
    sl_wipe(keys, sizeof keys);
}

/* ---- without room for further slices ---- */

struct leaves { /* the same leaf of all shards */
    unsigned need;
    const uint8_t *of[SL_KEEPERS_MAX];
    uint8_t *more[SL_KEEPERS_MAX], *back[SL_NEED_MAX];
    struct sl_code *code, *decode;
    uint8_t *memory;
};

static sl_rc memory_fails(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("a shard gave a different result when it was computed again: this computer's "
                     "memory is failing"));
}

static void leaves_clear(struct leaves *l)
{
    sl_code_free(l->code);
    sl_code_free(l->decode);
    free(l->memory);
}

static sl_rc leaves_begin(struct leaves *l, const struct sl_shard_new *shards, size_t count,
                          size_t first, struct sl_err *err)
{
    uint8_t further[SL_KEEPERS_MAX], have[SL_NEED_MAX], data[SL_NEED_MAX];
    size_t more = 0;

    l->memory = malloc((count + l->need) * SL_LEAF_BYTES);
    SL_TRY(sl_have(l->memory, err));
    for (size_t i = 0; i < count; i++) {
        if (shards[i].id.number < l->need)
            continue;
        further[more] = shards[i].id.number;
        l->of[i] = l->more[more++] = l->memory + i * SL_LEAF_BYTES;
    }
    for (unsigned i = 0; i < l->need; i++) {
        have[i] = shards[(first + i) % count].id.number;
        data[i] = (uint8_t)i;
        l->back[i] = l->memory + (count + i) * SL_LEAF_BYTES;
    }
    SL_TRY(sl_code_new(l->need, NULL, further, more, &l->code, err));
    return sl_code_new(l->need, have, data, l->need, &l->decode, err);
}

/* Make that leaf of all. False: those from `first` on do not give the payload's back. */
static bool leaves_make(struct leaves *l, const uint8_t *payload, unsigned leaf,
                        const struct sl_shard_new *shards, size_t count, size_t first)
{
    const uint8_t *data[SL_NEED_MAX], *from[SL_NEED_MAX];
    const size_t bytes = sl_shard_leaf_bytes(leaf);
    bool same = true;

    for (size_t i = 0; i < l->need; i++)
        data[i] = payload + i * SL_SLICE_BYTES + (size_t)leaf * SL_LEAF_BYTES;
    sl_code_run(l->code, data, l->more, bytes);
    for (size_t i = 0; i < count; i++)
        l->of[i] = shards[i].id.number < l->need ? data[shards[i].id.number] : l->of[i];
    for (size_t i = 0; i < l->need; i++)
        from[i] = l->of[(first + i) % count];
    sl_code_run(l->decode, from, l->back, bytes);
    for (size_t i = 0; i < l->need; i++)
        same &= memcmp(l->back[i], data[i], bytes) == 0;
    return same;
}

sl_rc sl_shards_tag(struct sl_aead *a, unsigned need, const uint8_t *payload,
                    const struct sl_shard_new *shards, size_t count, size_t first,
                    struct sl_err *err)
{
    __attribute__((cleanup(leaves_clear))) struct leaves l = { .need = need };

    assert(count > 0 && need <= SL_NEED_MAX && need <= count && count <= SL_KEEPERS_MAX);
    SL_TRY(leaves_begin(&l, shards, count, first, err));
    for (size_t i = 0; i < count; i++)
        begin_head(shards[i].head);
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        if (!leaves_make(&l, payload, leaf, shards, count, first))
            return memory_fails(err);
        for (size_t i = 0; i < count; i++) {
            key_for(a, &shards[i].id);
            tag_leaf(a, l.of[i], leaf, shards[i].head);
        }
    }
    return SL_OK;
}

sl_rc sl_shard_again(unsigned need, const uint8_t *payload, const struct sl_shard_new *shard,
                     uint8_t *to, struct sl_err *err)
{
    SL_AUTO_FREE(code) *code = NULL;
    SL_AUTO_FREE(aead) *a = NULL;
    uint8_t *const slice = to + SL_SHARD_HEAD_BYTES;
    const struct sl_shard_new anew = { shard->id, slice, to };

    SL_TRY(sl_aead_new(&a, err));
    SL_TRY(sl_code_new(need, NULL, &shard->id.number, 1, &code, err));
    sl_shards_make(a, code, payload, &slice, &anew, 1);
    return memcmp(to, shard->head, SL_SHARD_HEAD_BYTES) == 0 ? SL_OK : memory_fails(err);
}

/* ---- checked ---- */

/* SHARD-8: the tag stands over the head as it was before the tag was there. */
static bool head_tag_fits(struct sl_aead *a, struct sl_view in)
{
    uint8_t bare[SL_SHARD_HEAD_BYTES];

    memcpy(bare, in.at, sizeof bare);
    memset(bare + AT_TAG, 0, SL_SHARD_TAG_BYTES);
    return tag_fits(a, HEAD_NONCE, (struct sl_view){ bare, sizeof bare }, in.at + AT_TAG);
}

/* Everything about a head but its tag. */
static sl_rc parse_head(const struct sl_shard_id *id, struct sl_view in, struct sl_shard_head *ret,
                        struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    unsigned long long pack = id->pack;
    uint8_t head_tag[SL_SHARD_TAG_BYTES];

    struct sl_view magic = sl_cur_take(&c, AT_VERSION);
    uint32_t version = sl_cur_u32(&c);
    uint32_t reserved = sl_cur_u32(&c);
    sl_cur_copy(&c, head_tag, sizeof head_tag);
    sl_cur_copy(&c, &ret->tags[0][0], sizeof ret->tags);
    struct sl_view rest = sl_cur_take(&c, SL_SHARD_HEAD_BYTES - AT_REST);
    if (!sl_cur_done(&c)) /* SHARD-6 */
        return sl_fail(err, SL_E_BROKEN,
                       _("shard %u of pack %llu is damaged: its header is %zu bytes, not %u"),
                       id->number, pack, in.len, SL_SHARD_HEAD_BYTES);
    if (memcmp(magic.at, MAGIC, AT_VERSION) != 0) /* SHARD-7 */
        return sl_fail(err, SL_E_BROKEN,
                       _("shard %u of pack %llu is damaged: it does not begin with a shard header"),
                       id->number, pack);
    if (version != SL_SHARD_VERSION) /* SHARD-9 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("shard %u of pack %llu has format version %u, but only version %u is supported"),
            id->number, pack, version, SL_SHARD_VERSION);
    if (reserved != 0 || !sl_all_zero(rest)) /* SHARD-10 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("shard %u of pack %llu is invalid: the reserved bytes in its header are not zero"),
            id->number, pack);
    return SL_OK;
}

/* With the key already set. */
static sl_rc read_head(struct sl_aead *a, const struct sl_shard_id *id, struct sl_view in,
                       struct sl_shard_head *ret, struct sl_err *err)
{
    struct sl_shard_head head;

    SL_TRY(parse_head(id, in, &head, err));
    if (!head_tag_fits(a, in)) /* SHARD-8 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the header of shard %u of pack %llu was altered, or belongs to another shard"),
            id->number, (unsigned long long)id->pack);
    *ret = head;
    return SL_OK;
}

sl_rc sl_shard_head_read(struct sl_aead *a, const struct sl_shard_id *id, struct sl_view in,
                         struct sl_shard_head *ret, struct sl_err *err)
{
    key_for(a, id);
    return read_head(a, id, in, ret, err);
}

static sl_rc fail_leaf(const struct sl_shard_id *id, unsigned leaf, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("piece %u of shard %u of pack %llu differs from what was written"), leaf,
                   id->number, (unsigned long long)id->pack);
}

sl_rc sl_shard_leaf_check(struct sl_aead *a, const struct sl_shard_id *id,
                          const struct sl_shard_head *head, unsigned leaf, struct sl_view in,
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
    key_for(a, id);
    return tag_fits(a, leaf, in, head->tags[leaf]) ? SL_OK : fail_leaf(id, leaf, err);
}

/* Which leaves do not fit their tags, one bit each. With the key already set. */
static uint64_t bad_leaves(struct sl_aead *a, const struct sl_shard_head *head,
                           struct sl_view object)
{
    uint64_t bad = 0;

    for (unsigned i = 0; i < SL_LEAVES; i++) {
        struct sl_view leaf = { object.at + sl_shard_leaf_at(i), sl_shard_leaf_bytes(i) };
        if (!tag_fits(a, i, leaf, head->tags[i]))
            bad |= UINT64_C(1) << i;
    }
    return bad;
}

sl_rc sl_shard_check(struct sl_aead *a, const struct sl_shard_id *id, struct sl_view object,
                     uint64_t *bad, struct sl_err *err)
{
    struct sl_shard_head head;
    uint64_t unused;

    bad = bad != NULL ? bad : &unused;
    *bad = UINT64_MAX;               /* until the head is believed */
    if (object.len != SL_FULL_BYTES) /* SHARD-4 */
        return sl_fail(err, SL_E_BROKEN, _("shard %u of pack %llu is %zu bytes, not %u"),
                       id->number, (unsigned long long)id->pack, object.len, SL_FULL_BYTES);
    key_for(a, id);
    SL_TRY(read_head(a, id, (struct sl_view){ object.at, SL_SHARD_HEAD_BYTES }, &head, err));
    *bad = bad_leaves(a, &head, object);
    return *bad == 0 ? SL_OK : fail_leaf(id, (unsigned)__builtin_ctzll(*bad), err);
}

uint64_t sl_shard_valid_leaves(struct sl_aead *a, const struct sl_shard_id *id,
                               const uint8_t *object, uint64_t leaves)
{
    uint64_t valid = 0;

    key_for(a, id);
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        const struct sl_view leaf = { object + sl_shard_leaf_at(i), sl_shard_leaf_bytes(i) };
        const uint8_t *tag = object + AT_LEAF_TAGS + (size_t)i * SL_SHARD_TAG_BYTES;
        if ((leaves >> i & 1) != 0 && tag_fits(a, i, leaf, tag))
            valid |= UINT64_C(1) << i;
    }
    return valid;
}
