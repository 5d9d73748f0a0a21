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

struct lost { /* a file of a list that is not there; its path stands behind it */
    struct sl_mhl_print print;
    size_t path_bytes;
};

/* Two kinds of keys are sought, which differ in their length. A size has the SL_HASH_BIT of what a
 * file of that size is to be hashed with; a content has this. */
struct there {          /* the first path of the walk with the same bytes, among the keys */
    uint32_t at, bytes; /* 0 bytes: nowhere */
};
#define CONTENT_BYTES (sizeof(uint64_t) + 2 + SL_HASH_BYTES_MAX) /* of its key, at most */

struct tried { /* the one at hand */
    uint64_t size;
    struct sl_view path;
    struct there kept; /* once something lost was found there */
};

struct sl_mhl_moved sl_mhl_moved_new(const struct sl_mhl_reading_of *of)
{
    return (struct sl_mhl_moved){ .met.aside = of->pager->aside,
                                  .lost.pager = of->pager,
                                  .sought = sl_mhl_map_new(of->pager, of->key) };
}

void sl_mhl_moved_clear(struct sl_mhl_moved *m)
{
    sl_sorted_clear(&m->met);
    sl_paged_clear(&m->lost);
    sl_mhl_map_clear(&m->sought);
    *m = (struct sl_mhl_moved){ 0 };
}

/* ---- what is sought ---- */

static struct sl_view size_key(const uint64_t *size)
{
    return (struct sl_view){ (const uint8_t *)size, sizeof *size };
}

static unsigned kinds_for(struct sl_mhl_moved *m, uint64_t size)
{
    unsigned kinds = 0;

    (void)sl_mhl_map_get(&m->sought, size_key(&size), &kinds, sizeof kinds);
    return kinds;
}

/* It points into *room. A digest that may stand either way round is known by the smaller one. */
static struct sl_view content_key(const struct sl_mhl_print *p, uint8_t room[CONTENT_BYTES])
{
    uint8_t *digest = room + sizeof p->size + 2, turned[8];

    memcpy(room, &p->size, sizeof p->size);
    digest[-2] = (uint8_t)p->kind;
    digest[-1] = p->either_way;
    memcpy(digest, p->digest, sl_hash_bytes(p->kind));
    if (p->either_way) {
        sl_hash_turn(digest, turned);
        if (memcmp(turned, digest, sizeof turned) < 0)
            memcpy(digest, turned, sizeof turned);
    }
    return (struct sl_view){ room, (size_t)(digest - room) + sl_hash_bytes(p->kind) };
}

/* ---- what is there, and what is not ---- */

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
    static const struct there nowhere;
    const struct lost one = { *print, path.len };
    uint8_t key[CONTENT_BYTES];

    *ret = m->lost_count < FILES_MOST && path.len <= BYTES_MOST - m->lost_bytes;
    if (!*ret)
        return SL_OK;
    m->lost_count++;
    m->lost_bytes += path.len;
    SL_TRY(sl_paged_put(&m->lost, &one, sizeof one, err));
    SL_TRY(sl_paged_put(&m->lost, path.at, path.len, err));
    const unsigned kinds = kinds_for(m, print->size) | SL_HASH_BIT(print->kind);
    SL_TRY(sl_mhl_map_set(&m->sought, size_key(&print->size), &kinds, sizeof kinds, NULL, err));
    return sl_mhl_map_set(&m->sought, content_key(print, key), &nowhere, sizeof nowhere, NULL, err);
}

/* ---- by hash ---- */

/* All that are lost with this content lie where `at` does. */
static sl_rc settle_print(struct sl_mhl_moved *m, const struct sl_mhl_print *print,
                          struct tried *at, struct sl_err *err)
{
    uint8_t room[CONTENT_BYTES];
    const struct sl_view key = content_key(print, room);
    struct there there;

    if (sl_mhl_map_get(&m->sought, key, &there, sizeof there) == 0 || there.bytes > 0)
        return SL_OK;
    if (at->kept.bytes == 0) {
        at->kept = (struct there){ (uint32_t)m->sought.bytes.len, (uint32_t)at->path.len };
        SL_TRY(sl_paged_put(&m->sought.bytes, at->path.at, at->path.len, err));
    }
    return sl_mhl_map_set(&m->sought, key, &at->kept, sizeof at->kept, NULL, err);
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

/* `met`: a struct met, as far as it is used. */
static sl_rc try_file(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                      struct sl_view met, uint8_t *piece, struct sl_err *err)
{
    const size_t head = offsetof(struct met, more);
    struct sl_cur c = sl_cur_over((struct sl_view){ met.at + head, met.len - head });
    struct sl_digests d = { 0 };
    struct tried one = { 0 };

    memcpy(&one.size, met.at + offsetof(struct met, size), sizeof one.size);
    memcpy(&d.have, met.at + offsetof(struct met, have), sizeof d.have);
    const unsigned kinds = kinds_for(m, one.size), lacking = kinds & ~d.have;
    if (kinds == 0)
        return SL_OK;
    for (int k = 0; k < SL_HASH_COUNT; k++)
        if ((d.have & SL_HASH_BIT(k)) != 0)
            sl_cur_copy(&c, d.at[k], sl_hash_bytes((enum sl_trade_hash)k));
    one.path = sl_cur_take(&c, c.left);
    d.have &= kinds;
    SL_TRY(settle_digests(m, &d, &one, err));
    d.have = 0;
    if (lacking != 0)
        SL_TRY(read_again(of, one.path, one.size, &d, lacking, piece, err));
    return settle_digests(m, &d, &one, err);
}

static sl_rc try_files(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of, uint8_t *piece,
                       struct sl_err *err)
{
    for (size_t left = m->met.count; left > 0; left--) {
        struct sl_view met;
        SL_TRY(sl_sorted_next(&m->met, &met, err));
        SL_TRY(try_file(m, of, met, piece, err));
    }
    return SL_OK;
}

/* ---- what is told ---- */

static sl_rc tell(struct sl_mhl_moved *m, const struct sl_mhl_print *print, struct sl_view path,
                  struct sl_mhl_teller *t, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) other = sl_buf_upto(SL_PATH_MAX);
    char where[SL_PLAIN_BYTES(160)], text[sizeof where + 100];
    uint8_t key[CONTENT_BYTES];
    struct there there = { 0 };

    (void)sl_mhl_map_get(&m->sought, content_key(print, key), &there, sizeof there);
    if (there.bytes == 0)
        return sl_mhl_tell(t, SL_MHL_MISSING, path, "", err);
    SL_TRY(sl_paged_copy(&m->sought.bytes, there.at, there.bytes, &other, err));
    (void)snprintf(text, sizeof text, _("a file with the same content is at '%s'"),
                   sl_plain(sl_buf_view(&other), where, sizeof where));
    return sl_mhl_tell(t, SL_MHL_MOVED, path, text, err);
}

static sl_rc tell_all(struct sl_mhl_moved *m, struct sl_mhl_teller *t, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto(BYTES_MOST);
    struct lost one;

    for (size_t at = 0; at < m->lost.len; at += sizeof one + one.path_bytes) {
        sl_paged_read(&m->lost, at, &one, sizeof one);
        SL_TRY(sl_paged_copy(&m->lost, at + sizeof one, one.path_bytes, &path, err));
        SL_TRY(tell(m, &one.print, sl_buf_view(&path), t, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_moved_tell(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                        struct sl_mhl_teller *t, struct sl_err *err)
{
    if (m->lost_count == 0)
        return SL_OK;
    uint8_t *piece = malloc(PIECE_BYTES);
    SL_TRY(sl_have(piece, err));
    sl_rc rc = try_files(m, of, piece, err);
    sl_wipe(piece, PIECE_BYTES); /* it holds content of the card */
    free(piece);
    return rc == SL_OK ? tell_all(m, t, err) : rc;
}
