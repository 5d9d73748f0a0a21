/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes SFTP packets. Responses are untrusted, so every length is checked against the
 * available bytes.
 */
#include "ssh/sftp_wire.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"

#define HAS_SIZE     0x00000001u
#define HAS_OWNER    0x00000002u
#define HAS_MODE     0x00000004u
#define HAS_TIMES    0x00000008u
#define HAS_EXTENDED 0x80000000u

#define EXTENDED_MAX 64u /* vendor-specific attributes that one file may have */

/* ---- encoding SFTP requests ---- */

static void append_raw_bytes(struct sftp_request *request, const void *at, size_t len)
{
    assert(len <= sizeof request->at - request->len);
    if (len > 0)
        memcpy(request->at + request->len, at, len);
    request->len += len;
}

static void store_be32(uint8_t *to, uint32_t n)
{
    for (unsigned i = 0; i < 4; i++)
        to[i] = (uint8_t)(n >> (24 - 8 * i));
}

void sftp_put_u32(struct sftp_request *request, uint32_t n)
{
    uint8_t bytes[4];

    store_be32(bytes, n);
    append_raw_bytes(request, bytes, sizeof bytes);
}

void sftp_put_u64(struct sftp_request *request, uint64_t n)
{
    sftp_put_u32(request, (uint32_t)(n >> 32));
    sftp_put_u32(request, (uint32_t)n);
}

void sftp_put_string(struct sftp_request *request, struct sl_view in)
{
    sftp_put_u32(request, (uint32_t)in.len);
    append_raw_bytes(request, in.at, in.len);
}

void sftp_put_text(struct sftp_request *request, const char *text)
{
    sftp_put_string(request, sl_view_of(text));
}

void sftp_start_request(struct sftp_request *request, enum sftp_type type, uint32_t id)
{
    uint8_t header[5] = { 0, 0, 0, 0, (uint8_t)type };

    request->len = 0;
    append_raw_bytes(request, header, sizeof header);
    sftp_put_u32(request, id);
}

void sftp_fill_in_request_length(struct sftp_request *request)
{
    store_be32(request->at, (uint32_t)request->len - 4);
}

/* ---- decoding SFTP responses ---- */

static uint32_t read_be32(struct sl_cur *c)
{
    uint8_t b[4] = { 0 };

    sl_cur_copy(c, b, sizeof b);
    return (uint32_t)b[0] << 24 | (uint32_t)b[1] << 16 | (uint32_t)b[2] << 8 | b[3];
}

static uint64_t read_be64(struct sl_cur *c)
{
    uint64_t high = read_be32(c);

    return high << 32 | read_be32(c);
}

struct sl_view sftp_read_string(struct sl_cur *c)
{
    uint32_t len = read_be32(c);

    return sl_cur_take(c, len);
}

bool sftp_parse_response(struct sl_view packet, struct sftp_response *ret)
{
    struct sl_cur c = sl_cur_over(packet);
    uint8_t type = sl_cur_u8(&c);
    uint32_t id = read_be32(&c);

    if (c.failed)
        return false;
    *ret = (struct sftp_response){ (enum sftp_type)type, id, c };
    return true;
}

/* Old servers omit the message, so only the status code is required. */
bool sftp_parse_status(struct sl_cur body, struct sftp_status *ret)
{
    uint32_t code = read_be32(&body);

    if (body.failed)
        return false;
    struct sl_view message = sftp_read_string(&body);
    ret->code = code;
    (void)sl_message_escape(body.failed ? (struct sl_view){ 0 } : message, ret->message,
                            sizeof ret->message);
    return true;
}

bool sftp_parse_handle(struct sl_cur body, struct sftp_handle *ret)
{
    struct sl_view handle = sftp_read_string(&body);

    if (!sl_cur_done(&body) || handle.len == 0 || handle.len > sizeof ret->at)
        return false;
    memcpy(ret->at, handle.at, handle.len);
    ret->len = handle.len;
    return true;
}

bool sftp_parse_data(struct sl_cur body, struct sl_view *ret)
{
    struct sl_view data = sftp_read_string(&body);

    if (body.failed || data.len == 0)
        return false;
    *ret = data;
    return true;
}

static bool read_file_attrs(struct sl_cur *c, struct sftp_attrs *ret)
{
    struct sftp_attrs attrs = { 0 };
    uint32_t flags = read_be32(c);

    attrs.has_size = (flags & HAS_SIZE) != 0;
    attrs.has_mode = (flags & HAS_MODE) != 0;
    attrs.has_times = (flags & HAS_TIMES) != 0;
    if (attrs.has_size)
        attrs.bytes = read_be64(c);
    if ((flags & HAS_OWNER) != 0)
        (void)read_be64(c);
    if (attrs.has_mode)
        attrs.mode = read_be32(c);
    if (attrs.has_times) {
        (void)read_be32(c); /* Skip the access time. */
        attrs.mtime = read_be32(c);
    }
    if ((flags & HAS_EXTENDED) != 0) {
        uint32_t pairs = read_be32(c);
        if (pairs > EXTENDED_MAX)
            return false;
        for (uint32_t i = 0; i < 2 * pairs; i++)
            (void)sftp_read_string(c);
    }
    if (c->failed)
        return false;
    *ret = attrs;
    return true;
}

bool sftp_parse_attrs(struct sl_cur body, struct sftp_attrs *ret)
{
    return read_file_attrs(&body, ret);
}

bool sftp_parse_free_space(struct sl_cur body, uint64_t *free_bytes)
{
    uint64_t total = 0;

    (void)read_be64(&body); /* Skip the preferred block size. */
    uint64_t unit = read_be64(&body);
    (void)read_be64(&body); /* Skip the total number of blocks. */
    /* Skip the count of free blocks that includes those reserved for root. */
    (void)read_be64(&body);
    uint64_t free_blocks = read_be64(&body);
    if (body.failed)
        return false;
    *free_bytes = __builtin_mul_overflow(unit, free_blocks, &total) ? UINT64_MAX : total;
    return true;
}

bool sftp_parse_name_count(struct sl_cur *body, uint32_t *count)
{
    uint32_t n = read_be32(body);

    if (body->failed)
        return false;
    *count = n;
    return true;
}

bool sftp_parse_dir_entry(struct sl_cur *body, struct sftp_name *ret)
{
    struct sftp_name n = { 0 };

    n.name = sftp_read_string(body);
    (void)sftp_read_string(body); /* Skip the long name, which is a line in the style of `ls -l`. */
    if (!read_file_attrs(body, &n.attrs))
        return false;
    *ret = n;
    return true;
}

bool sftp_has_extension(struct sl_cur body, const char *extension)
{
    while (!body.failed && body.left > 0) {
        struct sl_view name = sftp_read_string(&body);
        (void)sftp_read_string(&body);
        if (!body.failed && name.len == strlen(extension) &&
            memcmp(name.at, extension, name.len) == 0)
            return true;
    }
    return false;
}
