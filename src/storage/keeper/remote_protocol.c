/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the replies of a network process. Numbers are little-endian.
 */
#include "keeper/remote_protocol.h"

#include <assert.h>
#include <string.h>

/* These are the only reason codes that a network process may send. Other codes would make the main
 * process or the graphical interface act as if it had found a fault itself. */
static const char *const REASONS[] = { "",
                                       "bad-cert",
                                       "bad-credentials",
                                       "cannot-write",
                                       "invitation-used",
                                       "no-folder",
                                       "no-permission",
                                       "unknown-cert",
                                       "wrong-login",
                                       "wrong-server",
                                       "server-limit",
                                       "not-a-file" };
/* The same holds for the kinds of its messages. None has values, so it cannot put a name into a
 * screen's sentence. */
static const char *const KINDS[] = { "", "clock-wrong", "no-connection", "out-of-memory",
                                     "server-untrusted" };
#define KIND_COUNT   (sizeof KINDS / sizeof *KINDS)
#define REASON_COUNT (sizeof REASONS / sizeof *REASONS)
#define KEY_DIGITS   (SL_NET_KEY_TEXT - 1)

/* ---- encoding a reply in the network process ---- */

static void put_uint_le(uint8_t **at, uint64_t number, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        *(*at)++ = (uint8_t)(number >> (8 * i));
}

static void put_bytes(uint8_t **at, const void *from, size_t count)
{
    if (count > 0)
        memcpy(*at, from, count);
    *at += count;
}

static size_t index_in_list(const char *name, const char *const *list, size_t count)
{
    for (size_t i = 0; name != NULL && i < count; i++)
        if (strcmp(name, list[i]) == 0)
            return i;
    return 0;
}

static void encode_result(const struct sl_remote_reply *r, uint8_t **at)
{
    put_uint_le(at, r->rc, 1);
    put_uint_le(at, index_in_list(r->reason, REASONS, REASON_COUNT), 1);
    put_uint_le(at, index_in_list(r->kind, KINDS, KIND_COUNT), 1);
    put_uint_le(at, r->has_responded, 1);
    put_uint_le(at, r->flag, 1);
    put_bytes(at, r->key, KEY_DIGITS);
    put_uint_le(at, r->number, 8);
    put_uint_le(at, r->read_ns, 8);
    put_uint_le(at, r->evidence.forbidden, 1);
    put_uint_le(at, r->evidence.has_digest, 1);
    put_uint_le(at, r->evidence.independent, 1);
    put_bytes(at, r->evidence.digest, sizeof r->evidence.digest);
    put_uint_le(at, r->permissions.write, 1);
    put_uint_le(at, r->permissions.read, 1);
    put_uint_le(at, r->permissions.list, 1);
    put_uint_le(at, r->permissions.verify, 1);
    put_uint_le(at, r->permissions.overwrite, 1);
    put_uint_le(at, r->permissions.remove, 1);
    put_uint_le(at, r->payload_bytes, 4);
    put_bytes(at, r->text.at, r->text.len);
}

struct sl_view sl_remote_reply_encode(const struct sl_remote_reply *r, uint8_t to[2 + SL_REPLY_MAX])
{
    uint8_t *length = to, *at = to + 2;

    assert(r->text.len <= SL_REPLY_TEXT_MAX && r->names.len < SL_REPLY_MAX);
    put_uint_le(&at, r->type, 1);
    if (r->type == SL_REPLY_NAMES) {
        put_bytes(&at, r->names.at, r->names.len);
    } else if (r->type == SL_REPLY_BANDWIDTH) {
        put_uint_le(&at, r->is_upload, 1);
        put_uint_le(&at, r->requested_bytes, 4);
    } else {
        put_uint_le(&at, r->activity, 1);
        put_uint_le(&at, r->acked_bytes, 4);
        put_uint_le(&at, r->stalled_s, 2);
    }
    if (r->type == SL_REPLY_DONE)
        encode_result(r, &at);
    put_uint_le(&length, (uint64_t)(at - to) - 2, 2);
    return (struct sl_view){ to, (size_t)(at - to) };
}

void sl_remote_encode_list_item(const struct sl_object *name, uint64_t bytes,
                                uint8_t to[SL_LIST_ITEM_BYTES])
{
    put_bytes(&to, name->name, sizeof name->name);
    put_uint_le(&to, bytes, 8);
}

/* ---- decoding and validating a reply in the main process ---- */

static uint8_t read_bounded_u8(struct sl_cur *c, unsigned max)
{
    uint8_t value = sl_cur_u8(c);

    c->failed |= value > max;
    return value <= max ? value : 0;
}

static void decode_result(struct sl_cur *c, struct sl_remote_reply *r)
{
    /* Codes above SL_E_SYSTEM are rejected. Only the main process may decide that a command is
     * cancelled, or that a card is not safe yet. */
    r->rc = (sl_rc)read_bounded_u8(c, SL_E_SYSTEM);
    r->reason = REASONS[read_bounded_u8(c, REASON_COUNT - 1)];
    r->kind = KINDS[read_bounded_u8(c, KIND_COUNT - 1)];
    r->has_responded = read_bounded_u8(c, 1);
    r->flag = read_bounded_u8(c, 1);
    sl_cur_copy(c, (uint8_t *)r->key, KEY_DIGITS);
    r->number = sl_cur_u64(c);
    r->read_ns = sl_cur_u64(c);
    r->evidence.forbidden = read_bounded_u8(c, 1);
    r->evidence.has_digest = read_bounded_u8(c, 1);
    r->evidence.independent = read_bounded_u8(c, 1);
    sl_cur_copy(c, r->evidence.digest, sizeof r->evidence.digest);
    r->permissions.write = read_bounded_u8(c, SL_PERMISSION_YES);
    r->permissions.read = read_bounded_u8(c, SL_PERMISSION_YES);
    r->permissions.list = read_bounded_u8(c, SL_PERMISSION_YES);
    r->permissions.verify = read_bounded_u8(c, SL_PERMISSION_YES);
    r->permissions.overwrite = read_bounded_u8(c, SL_PERMISSION_YES);
    r->permissions.remove = read_bounded_u8(c, SL_PERMISSION_YES);
    r->payload_bytes = sl_cur_u32(c);
    r->text = sl_cur_take(c, c->left);
    c->failed |= r->text.len > SL_REPLY_TEXT_MAX || (r->rc != SL_OK && r->payload_bytes > 0) ||
                 (r->key[0] != '\0' && strspn(r->key, "0123456789abcdef") != KEY_DIGITS);
}

bool sl_remote_reply_decode(struct sl_view in, struct sl_remote_reply *ret)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_remote_reply r = { .type = read_bounded_u8(&c, SL_REPLY_DONE) };

    if (r.type == SL_REPLY_NAMES) {
        r.names = sl_cur_take(&c, c.left);
        c.failed |= r.names.len == 0 || r.names.len % SL_LIST_ITEM_BYTES != 0;
    } else if (r.type == SL_REPLY_BANDWIDTH) {
        r.is_upload = read_bounded_u8(&c, 1);
        r.requested_bytes = sl_cur_u32(&c);
    } else {
        r.activity = read_bounded_u8(&c, SL_ACTIVITY_RESET);
        r.acked_bytes = sl_cur_u32(&c);
        r.stalled_s = sl_cur_u16(&c);
    }
    if (r.type == SL_REPLY_DONE)
        decode_result(&c, &r);
    if (r.type == 0 || !sl_cur_done(&c))
        return false;
    *ret = r;
    return true;
}
