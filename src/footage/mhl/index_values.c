/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and compares the sizes and digests that manifests record for one entry of the MHL path
 * index, as a linked list with the newest first.
 */
#include <stddef.h>
#include <string.h>

#include "mhl/index_internal.h"
#include "mhl/text.h"

/* Kinds of words beside those of hashes; the second is an XXH64, see SL_HASH_EITHER_WAY. */
#define SIZE       SL_HASH_COUNT
#define EITHER_WAY (SL_HASH_COUNT + 1)

/* Of one kind: whatever a file is, it is not both. More would cost time and say no more. */
#define WORDS_MOST 2

struct word { /* in the book its value is no longer than its kind needs */
    uint32_t next, list, kind;
    uint8_t value[SL_HASH_BYTES_MAX];
};
#define WORD_HEAD offsetof(struct word, value)

/* The kind of hash that a word gives; SL_HASH_COUNT for a size. */
static enum sl_trade_hash hash_of(uint32_t kind)
{
    return kind == EITHER_WAY ? SL_HASH_XXH64 : (enum sl_trade_hash)kind;
}

static unsigned bit_of(uint32_t kind)
{
    return kind == SIZE ? 0 : SL_HASH_BIT(hash_of(kind));
}

static size_t value_bytes(uint32_t kind)
{
    return kind == SIZE ? sizeof(uint64_t) : sl_hash_bytes(hash_of(kind));
}

static bool is_same(uint32_t kind, const uint8_t *said, const void *is)
{
    uint8_t turned[8];

    if (memcmp(said, is, value_bytes(kind)) == 0)
        return true;
    if (kind != EITHER_WAY)
        return false;
    sl_hash_turn(said, turned);
    return memcmp(turned, is, sizeof turned) == 0;
}

static void word_at(const struct sl_mhl_book *b, uint32_t at, struct word *ret)
{
    sl_paged_read(&b->paths.bytes, at, ret, WORD_HEAD);
    sl_paged_read(&b->paths.bytes, at + WORD_HEAD, ret->value, value_bytes(ret->kind));
}

/* ---- what is asked ---- */

static void name_list(const struct sl_mhl_book *b, uint32_t list, char ret[SL_NAME_MAX + 1])
{
    const size_t left = list != 0 ? b->paths.bytes.len - list : 0;

    memset(ret, 0, SL_NAME_MAX + 1);
    sl_paged_read(&b->paths.bytes, list, ret, left < SL_NAME_MAX ? left : SL_NAME_MAX);
}

struct sl_mhl_compared sl_mhl_book_compare(const struct sl_mhl_book *b,
                                           const struct sl_mhl_entry *e,
                                           const struct sl_digests *now, const uint64_t *size)
{
    struct sl_mhl_compared ret = { 0 };
    struct word w;

    for (uint32_t next = e->said; next != 0; next = w.next) {
        word_at(b, next, &w);
        const void *is = w.kind == SIZE                      ? (const void *)size
                         : (now->have & bit_of(w.kind)) != 0 ? now->at[hash_of(w.kind)]
                                                             : NULL;
        if (is == NULL)
            continue;
        if (is_same(w.kind, w.value, is)) {
            ret.same |= w.kind != SIZE;
            continue;
        }
        ret.differs = true; /* what is told in the end is what was said first */
        ret.kind = hash_of(w.kind);
        name_list(b, w.list, ret.list);
    }
    return ret;
}

uint64_t sl_mhl_book_size(const struct sl_mhl_book *b, const struct sl_mhl_entry *e)
{
    uint64_t most = 0, size = 0;
    struct word w;

    for (uint32_t next = e->said; next != 0; next = w.next) {
        word_at(b, next, &w);
        if (w.kind == SIZE)
            memcpy(&size, w.value, sizeof size);
        most = size > most ? size : most;
    }
    return most;
}

/* Those first that an offload has anyway. 0: 32 bits are too few to know a file by. */
static unsigned rank_of(enum sl_trade_hash kind)
{
    static const unsigned rank[SL_HASH_COUNT] = {
        [SL_HASH_SHA256] = 7, [SL_HASH_XXH128] = 6, [SL_HASH_C4] = 5,    [SL_HASH_SHA1] = 4,
        [SL_HASH_MD5] = 3,    [SL_HASH_XXH3] = 2,   [SL_HASH_XXH64] = 1,
    };

    return rank[kind];
}

bool sl_mhl_book_print(const struct sl_mhl_book *b, const struct sl_mhl_entry *e,
                       struct sl_mhl_print *ret)
{
    unsigned rank = 0, sizes = 0, met = 0; /* words of a kind: lists may give two */
    struct word w;

    *ret = (struct sl_mhl_print){ 0 };
    for (uint32_t next = e->said; next != 0; next = w.next) {
        word_at(b, next, &w);
        if (w.kind == SIZE) {
            memcpy(&ret->size, w.value, sizeof ret->size);
            sizes++;
            continue;
        }
        const unsigned now = rank_of(hash_of(w.kind));
        met = now > rank ? 1 : met + (now == rank);
        if (now <= rank)
            continue;
        rank = now;
        ret->kind = hash_of(w.kind);
        ret->either_way = w.kind == EITHER_WAY;
        memcpy(ret->digest, w.value, value_bytes(w.kind));
    }
    return sizes == 1 && rank > 0 && met == 1;
}

/* ---- what is said ---- */

static sl_rc say(struct sl_mhl_book *b, struct sl_mhl_entry *e, uint32_t kind, uint32_t list,
                 const void *value, struct sl_err *err)
{
    const size_t bytes = value_bytes(kind);
    unsigned met = 0;
    struct word w;

    for (uint32_t next = e->said; next != 0; next = w.next) {
        word_at(b, next, &w);
        if (w.kind == kind && (++met == WORDS_MOST || memcmp(w.value, value, bytes) == 0))
            return SL_OK;
    }
    w = (struct word){ .next = e->said, .list = list, .kind = kind };
    memcpy(w.value, value, bytes);
    /* A path stands before it, so it is never at 0. */
    SL_TRY(sl_mhl_book_put(b, (struct sl_view){ (const uint8_t *)&w, WORD_HEAD + bytes }, &e->said,
                           err));
    e->have |= bit_of(kind);
    b->have |= bit_of(kind);
    return SL_OK;
}

static bool has_failed(const struct sl_mhl_record *r)
{
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        if ((r->digests.have & SL_HASH_BIT(k)) != 0 && r->action[k] == SL_MHL_FAILED)
            return true;
    }
    return false;
}

/* Where one digest failed, all of the record is of bytes that were wrong. */
sl_rc sl_mhl_words_merge(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                         const struct sl_mhl_record *r, struct sl_err *err)
{
    bool failed = has_failed(r);

    for (int k = 0; k < SL_HASH_COUNT && !failed; k++) {
        if ((r->digests.have & SL_HASH_BIT(k)) != 0)
            SL_TRY(say(b, e, k == SL_HASH_XXH64 && r->either_way ? EITHER_WAY : (uint32_t)k,
                       b->list, r->digests.at[k], err));
    }
    if (r->has_size && !failed)
        SL_TRY(say(b, e, SIZE, b->list, &r->size, err));
    if (e->list == 0 || b->generation < e->first)
        e->first = b->generation;
    e->failed |= failed;
    e->unread |= r->unread != 0;
    e->exists |= r->exists;
    e->list = b->list;
    if (r->digests.have != 0 && !failed)
        e->hashed = b->list;
    if (b->generation > e->generation)
        e->generation = b->generation;
    return SL_OK;
}

sl_rc sl_mhl_words_take_over(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                             const struct sl_mhl_entry *from, struct sl_err *err)
{
    struct word w;

    for (uint32_t next = from->said; next != 0; next = w.next) {
        word_at(b, next, &w);
        SL_TRY(say(b, e, w.kind, w.list, w.value, err));
    }
    e->failed |= from->failed;
    e->unread |= from->unread;
    e->exists |= from->exists;
    return SL_OK;
}

/* This list says nothing new of a name that a file has left. With a digest the one that came there
 * is a copy. With a size alone, which two clips may share, nothing but that is known of it. */
static sl_rc keep_size(struct sl_mhl_book *b, struct sl_mhl_entry *e, struct sl_err *err)
{
    struct word w;

    if (e->gone || e->hashed == b->list)
        return SL_OK;
    uint32_t next = e->said;
    e->said = 0;
    e->have = 0;
    e->exists = false;
    for (; next != 0; next = w.next) {
        word_at(b, next, &w);
        if (w.kind == SIZE)
            SL_TRY(say(b, e, SIZE, b->list, w.value, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_words_leave(struct sl_mhl_book *b, struct sl_mhl_entry *e, struct sl_mhl_entry *leaves,
                         struct sl_err *err)
{
    static const uint32_t none = 0;
    unsigned have = 0;
    uint32_t last = 0;
    struct word w;

    *leaves = *e;
    e->gone = e->list != b->list;
    for (; leaves->said != 0; leaves->said = w.next) {
        word_at(b, leaves->said, &w);
        if (w.list != b->list)
            break;
        have |= bit_of(w.kind);
        last = leaves->said;
    }
    if (last == 0)
        return keep_size(b, e, err);
    e->have = have;
    sl_paged_write(&b->paths.bytes, last + offsetof(struct word, next), &none, sizeof none);
    return SL_OK;
}
