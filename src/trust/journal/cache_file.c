/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads one encrypted file of the journal cache, which holds rows and the entry bodies
 * that they refer to.
 */
#include "journal/cache_file.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/age.h"
#include "crypto/derive.h"
#include "format/field_writer.h"

#define MAGIC        "SLREAD\n\0"
#define RANDOM_BYTES 32u
#define HEAD_BYTES   (16u + RANDOM_BYTES)
#define CHUNKS_MAX   ((SL_AGE_CHUNK_BYTES - 4u) / 4u) /* with rows: the last chunk names them */
#define ROWS_ONCE    3u /* a session's, its heads' and an entry's: a chunk each at most */

static sl_rc cannot_read(struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot read a file in the key folder"));
}

/* ---- the seal ---- */

static sl_rc make_seal(const struct sl_vault *v, int locker, const uint8_t random[RANDOM_BYTES],
                       struct sl_age_payload **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL;
    static const char what[] = "safelight/1 read";
    uint8_t info[sizeof what + SL_PRODUCTION_BYTES];
    struct sl_age_key key = { 0 };

    memcpy(info, what, sizeof what);
    memcpy(info + sizeof what, v->production, SL_PRODUCTION_BYTES);
    if (locker != SL_SHEET_OF_HOME)
        SL_TRY(sl_age_identity_secret(v->locker_identities[locker], &identity, err));
    SL_TRY(sl_secret_blank(SL_AGE_FILE_KEY_BYTES, &key.bytes, err));
    sl_hkdf_sha256(sl_secret_expose(identity != NULL ? identity : v->state.bytes),
                   (struct sl_view){ random, RANDOM_BYTES }, (struct sl_view){ info, sizeof info },
                   sl_secret_fill(key.bytes), SL_AGE_FILE_KEY_BYTES);
    sl_rc rc = sl_age_payload_new(&key, random + RANDOM_BYTES - SL_AGE_NONCE_BYTES, ret, err);
    sl_secret_free(key.bytes);
    return rc;
}

static off_t place_of(uint32_t chunk)
{
    return (off_t)HEAD_BYTES + (off_t)chunk * (off_t)SL_AGE_SEALED_CHUNK;
}

/* ---- writing ---- */

struct side { /* rows or bodies: the chunk under way, whose number is its own from its first byte */
    struct sl_secret *room; /* rows explain sessions */
    struct sl_buf bytes;
    uint32_t chunk;
};

struct sl_sheet_out {
    const struct sl_os *os;
    int fd;
    struct sl_age_payload *seal;
    struct side rows, bodies;
    uint32_t chunks, numbers[SL_ROW_ENTRY + 1];
    uint8_t sealed[SL_AGE_SEALED_CHUNK];
    uint32_t table_count, table[CHUNKS_MAX];
};

static sl_rc make_side(struct side *s, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(SL_AGE_CHUNK_BYTES, &s->room, err));
    s->bytes = sl_buf_fixed(sl_secret_fill(s->room), SL_AGE_CHUNK_BYTES);
    return SL_OK;
}

static sl_rc write_head(struct sl_sheet_out *s, const struct sl_vault *v, int locker,
                        struct sl_err *err)
{
    uint8_t head[HEAD_BYTES];
    struct sl_buf out = sl_buf_fixed(head, sizeof head);
    struct sl_pen p = sl_pen_to(&out, err);
    uint8_t random[RANDOM_BYTES];

    sl_random(random, sizeof random);
    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_bytes(&p, random, sizeof random);
    SL_TRY(sl_pen_done(&p));
    SL_TRY(make_seal(v, locker, random, &s->seal, err));
    if (sl_os_pwrite_all(s->os, s->fd, head, sizeof head, 0) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return SL_OK;
}

sl_rc sl_sheet_begin(const struct sl_os *os, int fd, const struct sl_vault *v, int locker,
                     struct sl_sheet_out **ret, struct sl_err *err)
{
    SL_AUTO_FREE(sheet_out) *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    s->os = os;
    s->fd = fd;
    SL_TRY(make_side(&s->rows, err));
    SL_TRY(make_side(&s->bodies, err));
    SL_TRY(write_head(s, v, locker, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_sheet_out_free(struct sl_sheet_out *s)
{
    if (s == NULL)
        return;
    sl_age_payload_free(s->seal);
    sl_secret_free(s->rows.room);
    sl_secret_free(s->bodies.room);
    free(s);
}

static sl_rc write_chunk(struct sl_sheet_out *s, uint32_t chunk, bool last, struct sl_view plain,
                         struct sl_err *err)
{
    sl_age_chunk_seal(s->seal, chunk, last, plain.at, plain.len, s->sealed);
    if (sl_os_pwrite_all(s->os, s->fd, s->sealed, plain.len + SL_AGE_TAG_BYTES, place_of(chunk)) !=
        0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return SL_OK;
}

/* Write the chunk under way, padded; nothing is under way then. */
static sl_rc flush(struct sl_sheet_out *s, struct side *side, struct sl_err *err)
{
    if (side->bytes.len == 0)
        return SL_OK;
    memset(side->bytes.at + side->bytes.len, 0, SL_AGE_CHUNK_BYTES - side->bytes.len);
    side->bytes.len = 0;
    return write_chunk(s, side->chunk, false,
                       (struct sl_view){ side->bytes.at, SL_AGE_CHUNK_BYTES }, err);
}

/* Room for so many bytes, which fit a chunk. */
static sl_rc make_room(struct sl_sheet_out *s, struct side *side, size_t bytes, struct sl_err *err)
{
    if (bytes > SL_AGE_CHUNK_BYTES - side->bytes.len)
        SL_TRY(flush(s, side, err));
    if (side->bytes.len > 0)
        return SL_OK;
    if (side == &s->rows)
        s->table[s->table_count++] = s->chunks;
    side->chunk = s->chunks++;
    return SL_OK;
}

bool sl_sheet_is_full(const struct sl_sheet_out *s)
{
    return s->table_count + ROWS_ONCE > CHUNKS_MAX;
}

static sl_rc add_body(struct sl_sheet_out *s, struct sl_view body, struct sl_row_place *ret,
                      struct sl_err *err)
{
    *ret = (struct sl_row_place){ 0 };
    if (body.len == 0)
        return SL_OK;
    SL_TRY(make_room(s, &s->bodies, body.len, err));
    *ret =
        (struct sl_row_place){ s->bodies.chunk, (uint32_t)s->bodies.bytes.len, (uint32_t)body.len };
    return sl_buf_put(&s->bodies.bytes, body, err);
}

#define ROW_FIXED_BYTES 160u /* more than any row has besides its bytes */

sl_rc sl_sheet_add(struct sl_sheet_out *s, struct sl_row *row, struct sl_view body,
                   uint32_t *number, struct sl_err *err)
{
    if (row->bytes.len + ROW_FIXED_BYTES > SL_AGE_CHUNK_BYTES || body.len > SL_AGE_CHUNK_BYTES)
        return sl_fail(err, SL_E_USAGE,
                       _("a journal entry is too long to be cached in the key folder"));
    if (row->kind == SL_ROW_ENTRY)
        SL_TRY(add_body(s, body, &row->body, err));
    SL_TRY(make_room(s, &s->rows, row->bytes.len + ROW_FIXED_BYTES, err));
    SL_TRY(sl_row_write(row, &s->rows.bytes, err));
    if (number != NULL)
        *number = s->numbers[row->kind];
    s->numbers[row->kind]++;
    return SL_OK;
}

sl_rc sl_sheet_end(struct sl_sheet_out *s, struct sl_err *err)
{
    uint8_t *table = s->rows.bytes.at; /* once the rows are away */

    SL_TRY(flush(s, &s->rows, err));
    SL_TRY(flush(s, &s->bodies, err));
    struct sl_buf out = sl_buf_fixed(table, SL_AGE_CHUNK_BYTES);
    struct sl_pen p = sl_pen_to(&out, err);
    sl_pen_u32(&p, s->table_count);
    for (uint32_t i = 0; i < s->table_count; i++)
        sl_pen_u32(&p, s->table[i]);
    SL_TRY(sl_pen_done(&p));
    return write_chunk(s, s->chunks, true, sl_buf_view(&out), err);
}

/* ---- reading ---- */

struct asked {              /* the chunk that was asked for last */
    struct sl_secret *room; /* NULL until it is needed */
    uint32_t chunk;         /* as many as there are: none */
};

struct sl_sheet {
    const struct sl_os *os;
    int fd, locker;
    struct sl_age_payload *seal;
    struct sl_secret *rows;              /* the chunk under way. NULL until it is needed */
    struct asked asked_rows, asked_body; /* a body is asked for after its row */
    uint32_t chunks;                     /* without the last */
    uint32_t table_count, turn;          /* of the table */
    struct sl_cur left;                  /* of the rows under way */
    uint32_t table[CHUNKS_MAX];
};

/* In place; `bytes` with the tag. */
static sl_rc read_chunk(const struct sl_sheet *s, uint8_t *at, uint32_t chunk, bool last,
                        size_t bytes, struct sl_err *err)
{
    ssize_t got = sl_os_pread_all(s->os, s->fd, at, bytes, place_of(chunk));

    if (got < 0)
        return cannot_read(err);
    return sl_age_chunk_open(s->seal, chunk, last, (struct sl_view){ at, (size_t)got }, at, err);
}

/* Guarded memory: rows explain sessions. */
static sl_rc read_into(const struct sl_sheet *s, struct sl_secret **room, uint32_t chunk,
                       struct sl_err *err)
{
    if (*room == NULL)
        SL_TRY(sl_secret_blank(SL_AGE_SEALED_CHUNK, room, err));
    return read_chunk(s, sl_secret_fill(*room), chunk, false, SL_AGE_SEALED_CHUNK, err);
}

static sl_rc read_head(struct sl_sheet *s, const struct sl_vault *v, int locker, struct sl_err *err)
{
    uint8_t head[HEAD_BYTES], random[RANDOM_BYTES];
    const char *what = _("the journal cache");
    ssize_t got = sl_os_pread_all(s->os, s->fd, head, sizeof head, 0);

    if (got < 0)
        return cannot_read(err);
    struct sl_cur c = sl_cur_over((struct sl_view){ head, (size_t)got });
    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    uint32_t reserved = sl_cur_u32(&c);
    sl_cur_copy(&c, random, sizeof random);
    SL_TRY(sl_cur_end(&c, what, err));
    if (reserved != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: its reserved bytes are not zero"));
    return make_seal(v, locker, random, &s->seal, err);
}

/* The last chunk lists those that have rows: each within the sheet, and rising. */
static sl_rc read_end(struct sl_sheet *s, struct sl_err *err)
{
    uint8_t end[SL_AGE_SEALED_CHUNK];
    bool right = true;
    struct stat st;

    if (s->os->fstat(s->os->self, s->fd, &st) != 0)
        return cannot_read(err);
    uint64_t bytes = (uint64_t)st.st_size - HEAD_BYTES; /* the head was read */
    uint64_t chunks = bytes > 0 ? (bytes - 1) / SL_AGE_SEALED_CHUNK : 0;
    if (chunks >= UINT32_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the journal's cache file is too large"));
    s->chunks = s->asked_rows.chunk = s->asked_body.chunk = (uint32_t)chunks;
    size_t last = (size_t)(bytes - chunks * SL_AGE_SEALED_CHUNK);
    SL_TRY(read_chunk(s, end, s->chunks, true, last, err));

    struct sl_cur c = sl_cur_over((struct sl_view){ end, last - SL_AGE_TAG_BYTES });
    s->table_count = sl_cur_u32(&c);
    for (uint32_t i = 0; i < s->table_count && i < CHUNKS_MAX; i++) {
        s->table[i] = sl_cur_u32(&c);
        right = right && s->table[i] < s->chunks && (i == 0 || s->table[i] > s->table[i - 1]);
    }
    return right && sl_cur_done(&c)
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the journal's cache file is damaged: its index is invalid"));
}

sl_rc sl_sheet_open(const struct sl_os *os, int fd, const struct sl_vault *v, int locker,
                    struct sl_sheet **ret, struct sl_err *err)
{
    SL_AUTO_FREE(sheet) *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    s->os = os;
    s->fd = fd;
    s->locker = locker;
    SL_TRY(read_head(s, v, locker, err));
    SL_TRY(read_end(s, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

/* Guarded memory is scarce, and there are many sheets. */
static void rest(struct sl_sheet *s)
{
    sl_secret_free(SL_TAKE(s->rows));
    sl_secret_free(SL_TAKE(s->asked_rows.room));
    sl_secret_free(SL_TAKE(s->asked_body.room));
    s->left = (struct sl_cur){ 0 };
    s->turn = 0;
    s->asked_rows.chunk = s->asked_body.chunk = s->chunks;
}

void sl_sheet_free(struct sl_sheet *s)
{
    if (s == NULL)
        return;
    rest(s);
    sl_age_payload_free(s->seal);
    free(s);
}

sl_rc sl_sheet_next(struct sl_sheet *s, struct sl_row *ret, struct sl_row_place *at,
                    struct sl_err *err)
{
    for (;;) {
        uint32_t from = (uint32_t)(SL_AGE_CHUNK_BYTES - s->left.left);
        SL_TRY(sl_row_read(&s->left, ret, err));
        if (ret->kind != SL_ROW_END) {
            if ((ret->kind == SL_ROW_PART) != (s->locker != SL_SHEET_OF_HOME))
                return sl_fail(err, SL_E_BROKEN,
                               _("the journal's cache file is damaged: it has a record that "
                                 "belongs in another file"));
            if (at != NULL)
                *at = (struct sl_row_place){ s->table[s->turn - 1], from, 0 };
            return SL_OK;
        }
        if (s->turn == s->table_count) {
            rest(s);
            return SL_OK;
        }
        SL_TRY(read_into(s, &s->rows, s->table[s->turn], err));
        s->left = sl_cur_over((struct sl_view){ sl_secret_expose(s->rows).at, SL_AGE_CHUNK_BYTES });
        s->turn++;
    }
}

/* The bytes of a chunk from there on. */
static sl_rc look_at(const struct sl_sheet *s, struct asked *a, const struct sl_row_place *at,
                     struct sl_view *ret, struct sl_err *err)
{
    if (at->chunk >= s->chunks || at->at > SL_AGE_CHUNK_BYTES ||
        at->bytes > SL_AGE_CHUNK_BYTES - at->at)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the journal's cache file is damaged: it refers to a position outside the file"));
    if (a->chunk != at->chunk) {
        a->chunk = s->chunks;
        SL_TRY(read_into(s, &a->room, at->chunk, err));
        a->chunk = at->chunk;
    }
    *ret = (struct sl_view){ sl_secret_expose(a->room).at + at->at, SL_AGE_CHUNK_BYTES - at->at };
    return SL_OK;
}

sl_rc sl_sheet_again(struct sl_sheet *s, const struct sl_row_place *at, struct sl_row *ret,
                     struct sl_err *err)
{
    struct sl_view rest;

    SL_TRY(look_at(s, &s->asked_rows, at, &rest, err));
    struct sl_cur c = sl_cur_over(rest);
    return sl_row_read(&c, ret, err);
}

sl_rc sl_sheet_body(struct sl_sheet *s, const struct sl_row_place *body, struct sl_view *ret,
                    struct sl_err *err)
{
    SL_TRY(look_at(s, &s->asked_body, body, ret, err));
    ret->len = body->bytes;
    return SL_OK;
}
