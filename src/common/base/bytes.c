/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Byte views, bounded buffers and bounds-checked cursors. All integers on disk and on the wire are
 * little-endian.
 */
#include "base/bytes.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define BUF_FIRST_CAP   256u
#define ARRAY_FIRST_CAP 64u /* in array elements */

struct sl_view sl_view_of(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

bool sl_view_is(struct sl_view in, const char *text)
{
    return in.len == strlen(text) && (in.len == 0 || memcmp(in.at, text, in.len) == 0);
}

uint64_t sl_view_number(struct sl_view in)
{
    uint64_t n = 0;

    for (size_t i = 0; i < in.len; i++)
        if (in.at[i] < '0' || in.at[i] > '9' || __builtin_mul_overflow(n, 10u, &n) ||
            __builtin_add_overflow(n, (uint64_t)(in.at[i] - '0'), &n))
            return UINT64_MAX;
    return in.len > 0 ? n : UINT64_MAX;
}

struct sl_view sl_view_until(struct sl_view *in, uint8_t stop)
{
    const uint8_t *end = in->len > 0 ? memchr(in->at, stop, in->len) : NULL;
    size_t len = end != NULL ? (size_t)(end - in->at) : in->len;
    struct sl_view out = { in->at, len };

    len += end != NULL ? 1 : 0;
    in->at += len;
    in->len -= len;
    return out;
}

/* Returns a cursor at the start of `in`. */
struct sl_cur sl_cur_over(struct sl_view in)
{
    return (struct sl_cur){ .at = in.at, .left = in.len };
}

struct sl_view sl_cur_take(struct sl_cur *c, size_t len)
{
    struct sl_view out = { 0 };

    if (c->failed || len > c->left) {
        c->failed = true;
        return out;
    }
    if (len == 0)
        return out;
    out = (struct sl_view){ .at = c->at, .len = len };
    c->at += len;
    c->left -= len;
    return out;
}

/* Consumes `len` bytes, and returns a separate cursor over them. */
struct sl_cur sl_cur_part(struct sl_cur *c, size_t len)
{
    struct sl_view in = sl_cur_take(c, len);

    return (struct sl_cur){ .at = in.at, .left = in.len, .failed = c->failed };
}

void sl_cur_copy(struct sl_cur *c, uint8_t *out, size_t len)
{
    struct sl_view in = sl_cur_take(c, len);

    memset(out, 0, len);
    if (in.len == len && len > 0)
        memcpy(out, in.at, len);
}

static uint64_t read_little_endian(struct sl_cur *c, size_t width)
{
    struct sl_view in = sl_cur_take(c, width);
    uint64_t value = 0;

    for (size_t i = in.len; i > 0; i--)
        value = value << 8 | in.at[i - 1];
    return value;
}

uint8_t sl_cur_u8(struct sl_cur *c)
{
    return (uint8_t)read_little_endian(c, 1);
}

uint16_t sl_cur_u16(struct sl_cur *c)
{
    return (uint16_t)read_little_endian(c, 2);
}

uint32_t sl_cur_u32(struct sl_cur *c)
{
    return (uint32_t)read_little_endian(c, 4);
}

uint64_t sl_cur_u64(struct sl_cur *c)
{
    return read_little_endian(c, 8);
}

bool sl_cur_done(const struct sl_cur *c)
{
    return !c->failed && c->left == 0;
}

/* Returns an empty buffer that may grow to `limit` bytes. */
struct sl_buf sl_buf_upto(size_t limit)
{
    return (struct sl_buf){ .limit = limit };
}

/* Buffers hold names, entry bodies and manifests, and an attacker who seizes the machine can also
 * read freed memory. The entire capacity is wiped, because `len` may have been reduced. */
static void wipe_buffer(struct sl_buf *b)
{
    if (b->at != NULL)
        explicit_bzero(b->at, b->cap);
}

static sl_rc grow_buffer(struct sl_buf *b, size_t needed, struct sl_err *err)
{
    size_t cap = b->cap > 0 ? b->cap : BUF_FIRST_CAP;

    while (cap < needed) {
        if (__builtin_mul_overflow(cap, 2u, &cap))
            cap = needed;
    }
    if (cap > b->limit)
        cap = b->limit;
    uint8_t *grown = malloc(cap); /* realloc() would free the old content without wiping it. */
    if (grown == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), cap);
    if (b->len > 0)
        memcpy(grown, b->at, b->len);
    wipe_buffer(b);
    free(b->at);
    b->at = grown;
    b->cap = cap;
    return SL_OK;
}

sl_rc sl_buf_put(struct sl_buf *b, struct sl_view in, struct sl_err *err)
{
    size_t needed = 0;

    if (__builtin_add_overflow(b->len, in.len, &needed) || needed > b->limit)
        return sl_fail(err, SL_E_BROKEN,
                       _("the data is too large for Safelight: it exceeds the limit of %zu bytes"),
                       b->limit);
    if (needed > b->cap)
        SL_TRY(grow_buffer(b, needed, err));
    if (in.len > 0)
        memcpy(b->at + b->len, in.at, in.len);
    b->len = needed;
    return SL_OK;
}

struct sl_view sl_buf_view(const struct sl_buf *b)
{
    return (struct sl_view){ .at = b->at, .len = b->len };
}

void sl_buf_clear(struct sl_buf *b)
{
    wipe_buffer(b);
    free(b->at);
    *b = (struct sl_buf){ .limit = b->limit };
}

sl_rc sl_array_grow(void **array, size_t count, size_t *capacity, size_t size, struct sl_err *err)
{
    size_t new_capacity = *capacity > 0 ? *capacity : ARRAY_FIRST_CAP / 2, bytes = 0;

    if (*array != NULL && count < *capacity)
        return SL_OK;
    bool fits = !__builtin_mul_overflow(new_capacity, 2u, &new_capacity) &&
                !__builtin_mul_overflow(new_capacity, size, &bytes);
    void *grown = fits ? realloc(*array, bytes) : NULL;
    if (grown == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu items"), new_capacity);
    *array = grown;
    *capacity = new_capacity;
    return SL_OK;
}
