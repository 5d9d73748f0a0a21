/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a list names and the walk did not meet is looked for by its content: files were sorted into
 * other folders, or renamed, since the list was written. First by size, then by hash; a file whose
 * hash the reading did not give is read once more. See inside.h.
 */
#include <assert.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "crypto/secret.h"
#include "mhl/inside.h"
#include "mhl/text.h"

#define PIECE_BYTES (256u << 10)
#define FILES_MOST  ((size_t)1 << 20) /* of each kind; what is beyond them is not looked for */
#define BYTES_MOST  ((size_t)128 << 20)

struct met {                          /* a file on the card; kept as far as it is used */
    uint8_t number[sizeof(uint32_t)]; /* by these bytes they stay in the order of the walk */
    unsigned have;
    uint64_t size;
    /* Its digests of the kinds in `have`, one behind the other; then its path. */
    uint8_t more[sizeof((struct sl_digests){ 0 }).at + SL_PATH_MAX];
};
static_assert(sizeof(struct met) <= SL_SORTED_ITEM_MAX, "it can be put aside");

struct tried { /* the one at hand */
    uint64_t size;
    struct sl_view path;
    size_t kept; /* where its path stands, and 1; once something lost was found there */
};
struct sl_mhl_lost { /* a file of a list that is not there */
    struct sl_mhl_print print;
    size_t path, number; /* number: in the order in which they were missed */
    uint32_t path_bytes;
    uint32_t there_bytes; /* of the path where the same bytes lie; 0: nowhere */
    size_t there;
};
struct sought { /* what a file of this size is to be hashed with */
    uint64_t size;
    unsigned kinds;
};

struct sl_mhl_moved sl_mhl_moved_new(const struct sl_aside *aside)
{
    return (struct sl_mhl_moved){ .bytes = sl_buf_upto(2 * BYTES_MOST), .met.aside = aside };
}

void sl_mhl_moved_clear(struct sl_mhl_moved *m)
{
    sl_buf_clear(&m->bytes);
    sl_sorted_clear(&m->met);
    free(m->lost);
    *m = (struct sl_mhl_moved){ 0 };
}

static struct sl_view text_at(const struct sl_mhl_moved *m, size_t at, size_t len)
{
    return (struct sl_view){ m->bytes.at + at, len };
}

/* ---- what is there, and what is not ---- */

/* One that may stand either way round is compared by the smaller of the two. */
static void turn(struct sl_mhl_print *p)
{
    uint8_t turned[8];

    if (!p->either_way)
        return;
    sl_hash_turn(p->digest, turned);
    if (memcmp(turned, p->digest, sizeof turned) < 0)
        memcpy(p->digest, turned, sizeof turned);
}

sl_rc sl_mhl_moved_meet(struct sl_mhl_moved *m, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, struct sl_err *err)
{
    struct met one = { .have = d->have, .size = size };
    size_t len = 0;

    assert(path.len <= SL_PATH_MAX);
    if (m->met.count == FILES_MOST || path.len + sizeof d->at > BYTES_MOST - m->met_bytes)
        return SL_OK;
    for (size_t i = 0; i < sizeof one.number; i++)
        one.number[i] = (uint8_t)(m->met.count >> 8 * (sizeof one.number - 1 - i));
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        const size_t bytes = sl_hash_bytes((enum sl_trade_hash)k);
        if ((d->have & SL_HASH_BIT(k)) == 0)
            continue;
        memcpy(one.more + len, d->at[k], bytes);
        len += bytes;
    }
    memcpy(one.more + len, path.at, path.len);
    len += path.len;
    m->met_bytes += len;
    const struct sl_view used = { (const uint8_t *)&one, offsetof(struct met, more) + len };
    sl_rc rc = sl_sorted_add(&m->met, used, err);
    sl_wipe(&one, used.len);
    return rc;
}

sl_rc sl_mhl_moved_miss(struct sl_mhl_moved *m, struct sl_view path,
                        const struct sl_mhl_print *print, bool *ret, struct sl_err *err)
{
    struct sl_mhl_lost one = { .print = *print,
                               .path = m->bytes.len,
                               .number = m->lost_count,
                               .path_bytes = (uint32_t)path.len };
    void *at = m->lost;

    turn(&one.print);
    *ret = false;
    if (m->lost_count == FILES_MOST || path.len > BYTES_MOST - m->bytes.len)
        return SL_OK;
    SL_TRY(sl_grow(&at, m->lost_count, &m->lost_room, sizeof one, err));
    m->lost = at;
    SL_TRY(sl_buf_put(&m->bytes, path, err));
    m->lost[m->lost_count++] = one;
    *ret = true;
    return SL_OK;
}

/* ---- by hash ---- */

static int by_print(const void *a, const void *b)
{
    const struct sl_mhl_print *x = &((const struct sl_mhl_lost *)a)->print;
    const struct sl_mhl_print *y = &((const struct sl_mhl_lost *)b)->print;

    if (x->size != y->size)
        return x->size < y->size ? -1 : 1;
    if (x->kind != y->kind)
        return x->kind < y->kind ? -1 : 1;
    if (x->either_way != y->either_way)
        return x->either_way ? 1 : -1;
    return memcmp(x->digest, y->digest, sl_hash_bytes(x->kind));
}

static int by_number(const void *a, const void *b)
{
    const struct sl_mhl_lost *x = a, *y = b;

    return x->number < y->number ? -1 : x->number > y->number;
}

static int by_size(const void *a, const void *b)
{
    const struct sought *x = a, *y = b;

    return x->size < y->size ? -1 : x->size > y->size;
}

/* All that are lost with this content lie where `at` does. */
static sl_rc settle_print(struct sl_mhl_moved *m, struct sl_mhl_print *print, struct tried *at,
                          struct sl_err *err)
{
    struct sl_mhl_lost like = { .print = *print };

    turn(&like.print);
    struct sl_mhl_lost *one = bsearch(&like, m->lost, m->lost_count, sizeof *m->lost, by_print);
    if (one == NULL || one->there_bytes > 0)
        return SL_OK;
    if (at->kept == 0) {
        at->kept = m->bytes.len + 1;
        SL_TRY(sl_buf_put(&m->bytes, at->path, err));
    }
    while (one > m->lost && by_print(one - 1, &like) == 0)
        one--;
    for (; one < m->lost + m->lost_count && by_print(one, &like) == 0; one++) {
        one->there = at->kept - 1;
        one->there_bytes = (uint32_t)at->path.len;
    }
    return SL_OK;
}

static sl_rc settle_digests(struct sl_mhl_moved *m, const struct sl_digests *d, struct tried *at,
                            struct sl_err *err)
{
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        struct sl_mhl_print print = { .size = at->size, .kind = (enum sl_trade_hash)k };
        if ((d->have & SL_HASH_BIT(k)) == 0)
            continue;
        memcpy(print.digest, d->at[k], sizeof print.digest);
        SL_TRY(settle_print(m, &print, at, err));
        print.either_way = true;
        if (k == SL_HASH_XXH64)
            SL_TRY(settle_print(m, &print, at, err));
    }
    return SL_OK;
}

/* Read a file for the hashes that its size asks for. One that cannot be read, or is another by now,
 * shows nothing. */
static sl_rc read_again(const struct sl_mhl_reading_of *of, struct sl_view path, uint64_t size,
                        struct sl_digests *d, unsigned kinds, uint8_t *piece, struct sl_err *err)
{
    SL_AUTO_FD file = { .os = of->os,
                        .fd = sl_card_reach(of->card, path, O_NOFOLLOW | O_NONBLOCK) };
    struct stat st;
    uint64_t at = 0;
    ssize_t got = 0;

    if (file.fd < 0 || of->os->fstat(of->os->self, file.fd, &st) != 0 || !S_ISREG(st.st_mode) ||
        (uint64_t)st.st_size != size)
        return SL_OK;
    SL_TRY(sl_digest_set_start(of->hashes, kinds, err));
    while (at <= size &&
           (got = sl_os_pread_all(of->os, file.fd, piece, PIECE_BYTES, (off_t)at)) > 0) {
        if (of->again != NULL)
            SL_TRY(of->again(of->who, path, err));
        sl_digest_set_put(of->hashes, (struct sl_view){ piece, (size_t)got });
        at += (uint64_t)got;
    }
    sl_digest_set_end(of->hashes, d);
    if (got != 0 || at != size)
        d->have = 0;
    return SL_OK;
}

/* `more`: as in struct met. */
static sl_rc try_file(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                      const struct sought *sought, unsigned have, struct sl_view more,
                      uint8_t *piece, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(more);
    struct sl_digests d = { .have = have };

    for (int k = 0; k < SL_HASH_COUNT; k++)
        if ((have & SL_HASH_BIT(k)) != 0)
            sl_cur_copy(&c, d.at[k], sl_hash_bytes((enum sl_trade_hash)k));
    struct tried one = { .size = sought->size, .path = sl_cur_take(&c, c.left) };
    SL_TRY(settle_digests(m, &d, &one, err));
    d.have = 0;
    if ((sought->kinds & ~have) != 0)
        SL_TRY(read_again(of, one.path, one.size, &d, sought->kinds & ~have, piece, err));
    return settle_digests(m, &d, &one, err);
}

/* The sizes of what is lost, each once, in their order: `lost` is in that order, too. */
static size_t sizes_of(const struct sl_mhl_moved *m, struct sought *ret)
{
    size_t count = 0;

    for (size_t i = 0; i < m->lost_count; i++) {
        const struct sl_mhl_print *p = &m->lost[i].print;
        if (count == 0 || ret[count - 1].size != p->size)
            ret[count++] = (struct sought){ .size = p->size };
        ret[count - 1].kinds |= SL_HASH_BIT(p->kind);
    }
    return count;
}

static sl_rc try_files(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                       struct sought *sizes, uint8_t *piece, struct sl_err *err)
{
    const size_t count = sizes_of(m, sizes), head = offsetof(struct met, more);

    for (size_t left = m->met.count; left > 0; left--) {
        struct sl_view met;
        struct sought like = { 0 };
        unsigned have = 0;
        SL_TRY(sl_sorted_next(&m->met, &met, err));
        memcpy(&like.size, met.at + offsetof(struct met, size), sizeof like.size);
        memcpy(&have, met.at + offsetof(struct met, have), sizeof have);
        const struct sought *one = bsearch(&like, sizes, count, sizeof *sizes, by_size);
        if (one != NULL)
            SL_TRY(try_file(m, of, one, have, (struct sl_view){ met.at + head, met.len - head },
                            piece, err));
    }
    return SL_OK;
}

/* ---- what is told ---- */

static sl_rc tell(const struct sl_mhl_moved *m, const struct sl_mhl_lost *one,
                  struct sl_mhl_teller *t, struct sl_err *err)
{
    const struct sl_view path = text_at(m, one->path, one->path_bytes);
    char where[SL_PLAIN_BYTES(160)], text[sizeof where + 100];

    if (one->there_bytes == 0)
        return sl_mhl_tell(t, SL_MHL_MISSING, path, "", err);
    (void)snprintf(text, sizeof text, _("the same bytes lie in '%s'"),
                   sl_plain(text_at(m, one->there, one->there_bytes), where, sizeof where));
    return sl_mhl_tell(t, SL_MHL_MOVED, path, text, err);
}

sl_rc sl_mhl_moved_tell(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                        struct sl_mhl_teller *t, struct sl_err *err)
{
    if (m->lost_count == 0)
        return SL_OK;
    struct sought *sizes = calloc(m->lost_count, sizeof *sizes);
    uint8_t *piece = malloc(PIECE_BYTES);
    sl_rc rc = sizes == NULL || piece == NULL ? sl_fail_memory(err) : SL_OK;
    qsort(m->lost, m->lost_count, sizeof *m->lost, by_print);
    if (rc == SL_OK)
        rc = try_files(m, of, sizes, piece, err);
    free(sizes);
    if (piece != NULL)
        sl_wipe(piece, PIECE_BYTES); /* it holds content of the card */
    free(piece);
    qsort(m->lost, m->lost_count, sizeof *m->lost, by_number);
    for (size_t i = 0; i < m->lost_count && rc == SL_OK; i++)
        rc = tell(m, &m->lost[i], t, err);
    return rc;
}
