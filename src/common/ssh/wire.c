/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes SFTP packets. Responses are untrusted, so every length is checked against the
 * available bytes.
 */
#include "ssh/wire.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"

#define HAS_BYTES    0x00000001u
#define HAS_OWNER    0x00000002u
#define HAS_MODE     0x00000004u
#define HAS_TIMES    0x00000008u
#define HAS_EXTENDED 0x80000000u

#define EXTENDED_MAX 64u /* attributes of other makers on one name */

/* ---- requests ---- */

static void put(struct sftp_request *q, const void *at, size_t len)
{
    assert(len <= sizeof q->at - q->len);
    if (len > 0)
        memcpy(q->at + q->len, at, len);
    q->len += len;
}

static void big(uint8_t *to, uint32_t n)
{
    for (unsigned i = 0; i < 4; i++)
        to[i] = (uint8_t)(n >> (24 - 8 * i));
}

void sftp_put_u32(struct sftp_request *q, uint32_t n)
{
    uint8_t bytes[4];

    big(bytes, n);
    put(q, bytes, sizeof bytes);
}

void sftp_put_u64(struct sftp_request *q, uint64_t n)
{
    sftp_put_u32(q, (uint32_t)(n >> 32));
    sftp_put_u32(q, (uint32_t)n);
}

void sftp_put_bytes(struct sftp_request *q, struct sl_view in)
{
    sftp_put_u32(q, (uint32_t)in.len);
    put(q, in.at, in.len);
}

void sftp_put_text(struct sftp_request *q, const char *text)
{
    sftp_put_bytes(q, sl_view_of(text));
}

void sftp_start(struct sftp_request *q, enum sftp_type type, uint32_t id)
{
    uint8_t head[5] = { 0, 0, 0, 0, (uint8_t)type };

    q->len = 0;
    put(q, head, sizeof head);
    sftp_put_u32(q, id);
}

void sftp_end(struct sftp_request *q)
{
    big(q->at, (uint32_t)q->len - 4);
}

/* ---- answers ---- */

static uint32_t u32(struct sl_cur *c)
{
    uint8_t b[4] = { 0 };

    sl_cur_copy(c, b, sizeof b);
    return (uint32_t)b[0] << 24 | (uint32_t)b[1] << 16 | (uint32_t)b[2] << 8 | b[3];
}

static uint64_t u64(struct sl_cur *c)
{
    uint64_t high = u32(c);

    return high << 32 | u32(c);
}

struct sl_view sftp_bytes(struct sl_cur *c)
{
    uint32_t len = u32(c);

    return sl_cur_take(c, len);
}

bool sftp_answer_read(struct sl_view packet, struct sftp_answer *ret)
{
    struct sl_cur c = sl_cur_over(packet);
    uint8_t type = sl_cur_u8(&c);
    uint32_t id = u32(&c);

    if (c.spoilt)
        return false;
    *ret = (struct sftp_answer){ (enum sftp_type)type, id, c };
    return true;
}

/* Old servers leave the words out, so only the code has to be there. */
bool sftp_status_read(struct sl_cur body, struct sftp_status *ret)
{
    uint32_t code = u32(&body);

    if (body.spoilt)
        return false;
    struct sl_view words = sftp_bytes(&body);
    ret->code = code;
    (void)sl_plain(body.spoilt ? (struct sl_view){ 0 } : words, ret->words, sizeof ret->words);
    return true;
}

bool sftp_handle_read(struct sl_cur body, struct sftp_handle *ret)
{
    struct sl_view h = sftp_bytes(&body);

    if (!sl_cur_done(&body) || h.len == 0 || h.len > sizeof ret->at)
        return false;
    memcpy(ret->at, h.at, h.len);
    ret->len = h.len;
    return true;
}

bool sftp_data_read(struct sl_cur body, struct sl_view *ret)
{
    struct sl_view data = sftp_bytes(&body);

    if (body.spoilt || data.len == 0)
        return false;
    *ret = data;
    return true;
}

static bool take_attrs(struct sl_cur *c, struct sftp_attrs *ret)
{
    struct sftp_attrs a = { 0 };
    uint32_t flags = u32(c);

    a.has_bytes = (flags & HAS_BYTES) != 0;
    a.has_mode = (flags & HAS_MODE) != 0;
    a.has_times = (flags & HAS_TIMES) != 0;
    if (a.has_bytes)
        a.bytes = u64(c);
    if ((flags & HAS_OWNER) != 0)
        (void)u64(c);
    if (a.has_mode)
        a.mode = u32(c);
    if (a.has_times) {
        (void)u32(c); /* of access */
        a.mtime = u32(c);
    }
    if ((flags & HAS_EXTENDED) != 0) {
        uint32_t pairs = u32(c);
        if (pairs > EXTENDED_MAX)
            return false;
        for (uint32_t i = 0; i < 2 * pairs; i++)
            (void)sftp_bytes(c);
    }
    if (c->spoilt)
        return false;
    *ret = a;
    return true;
}

bool sftp_attrs_read(struct sl_cur body, struct sftp_attrs *ret)
{
    return take_attrs(&body, ret);
}

bool sftp_space_read(struct sl_cur body, uint64_t *free_bytes)
{
    uint64_t total = 0;

    (void)u64(&body); /* block size */
    uint64_t unit = u64(&body);
    (void)u64(&body); /* blocks */
    (void)u64(&body); /* free ones, those kept for root included */
    uint64_t free_blocks = u64(&body);
    if (body.spoilt)
        return false;
    *free_bytes = __builtin_mul_overflow(unit, free_blocks, &total) ? UINT64_MAX : total;
    return true;
}

bool sftp_names_read(struct sl_cur *body, uint32_t *count)
{
    uint32_t n = u32(body);

    if (body->spoilt)
        return false;
    *count = n;
    return true;
}

bool sftp_name_read(struct sl_cur *body, struct sftp_name *ret)
{
    struct sftp_name n = { 0 };

    n.name = sftp_bytes(body);
    (void)sftp_bytes(body); /* as `ls -l` shows it */
    if (!take_attrs(body, &n.attrs))
        return false;
    *ret = n;
    return true;
}

bool sftp_offers(struct sl_cur body, const char *extension)
{
    while (!body.spoilt && body.left > 0) {
        struct sl_view name = sftp_bytes(&body);
        (void)sftp_bytes(&body);
        if (!body.spoilt && name.len == strlen(extension) &&
            memcmp(name.at, extension, name.len) == 0)
            return true;
    }
    return false;
}
