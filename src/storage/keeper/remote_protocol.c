/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the replies of a network process. Numbers are little-endian.
 */
#include "keeper/remote_protocol.h"

#include <assert.h>
#include <string.h>

/* Other codes would make the main process or the window act as if it had found a fault itself. */
static const char *const REASONS[] = {
    "",          "bad-cert",      "bad-credentials", "cannot-write", "invitation-used",
    "no-folder", "no-permission", "unknown-cert",    "wrong-login",  "wrong-server"
};
#define REASON_COUNT (sizeof REASONS / sizeof *REASONS)
#define KEY_DIGITS   (SL_NET_KEY_TEXT - 1)

/* ---- writing ---- */

static void put(uint8_t **at, uint64_t number, size_t bytes)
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

static size_t reason_number(const char *reason)
{
    for (size_t i = 0; reason != NULL && i < REASON_COUNT; i++)
        if (strcmp(reason, REASONS[i]) == 0)
            return i;
    return 0;
}

static void write_result(const struct sl_reply *r, uint8_t **at)
{
    put(at, r->rc, 1);
    put(at, reason_number(r->reason), 1);
    put(at, r->met, 1);
    put(at, r->yes, 1);
    put_bytes(at, r->key, KEY_DIGITS);
    put(at, r->number, 8);
    put(at, r->read_ns, 8);
    put(at, r->evidence.forbidden, 1);
    put(at, r->evidence.has_digest, 1);
    put(at, r->evidence.independent, 1);
    put_bytes(at, r->evidence.digest, sizeof r->evidence.digest);
    put(at, r->powers.write, 1);
    put(at, r->powers.read, 1);
    put(at, r->powers.list, 1);
    put(at, r->powers.prove, 1);
    put(at, r->powers.overwrite, 1);
    put(at, r->powers.remove, 1);
    put(at, r->follows, 4);
    put_bytes(at, r->text.at, r->text.len);
}

struct sl_view sl_reply_write(const struct sl_reply *r, uint8_t to[2 + SL_REPLY_MAX])
{
    uint8_t *length = to, *at = to + 2;

    assert(r->text.len <= SL_REPLY_TEXT_MAX && r->names.len < SL_REPLY_MAX);
    put(&at, r->type, 1);
    if (r->type == SL_REPLY_NAMES) {
        put_bytes(&at, r->names.at, r->names.len);
    } else if (r->type == SL_REPLY_PAY) {
        put(&at, r->up, 1);
        put(&at, r->pay_bytes, 4);
    } else {
        put(&at, r->moved, 1);
        put(&at, r->acknowledged, 4);
        put(&at, r->stalled_s, 2);
    }
    if (r->type == SL_REPLY_DONE)
        write_result(r, &at);
    put(&length, (uint64_t)(at - to) - 2, 2);
    return (struct sl_view){ to, (size_t)(at - to) };
}

void sl_listed_write(const struct sl_object *name, uint64_t bytes, uint8_t to[SL_LISTED_BYTES])
{
    put_bytes(&to, name->name, sizeof name->name);
    put(&to, bytes, 8);
}

/* ---- reading ---- */

static uint8_t at_most(struct sl_cur *c, unsigned max)
{
    uint8_t value = sl_cur_u8(c);

    c->spoilt |= value > max;
    return value <= max ? value : 0;
}

static void read_result(struct sl_cur *c, struct sl_reply *r)
{
    /* The later codes, "cancelled" and "not safe yet", are for the main process to decide. */
    r->rc = (sl_rc)at_most(c, SL_E_SYSTEM);
    r->reason = REASONS[at_most(c, REASON_COUNT - 1)];
    r->met = at_most(c, 1);
    r->yes = at_most(c, 1);
    sl_cur_copy(c, (uint8_t *)r->key, KEY_DIGITS);
    r->number = sl_cur_u64(c);
    r->read_ns = sl_cur_u64(c);
    r->evidence.forbidden = at_most(c, 1);
    r->evidence.has_digest = at_most(c, 1);
    r->evidence.independent = at_most(c, 1);
    sl_cur_copy(c, r->evidence.digest, sizeof r->evidence.digest);
    r->powers.write = at_most(c, SL_CAN_YES);
    r->powers.read = at_most(c, SL_CAN_YES);
    r->powers.list = at_most(c, SL_CAN_YES);
    r->powers.prove = at_most(c, SL_CAN_YES);
    r->powers.overwrite = at_most(c, SL_CAN_YES);
    r->powers.remove = at_most(c, SL_CAN_YES);
    r->follows = sl_cur_u32(c);
    r->text = sl_cur_take(c, c->left);
    c->spoilt |= r->text.len > SL_REPLY_TEXT_MAX || (r->rc != SL_OK && r->follows > 0) ||
                 (r->key[0] != '\0' && strspn(r->key, "0123456789abcdef") != KEY_DIGITS);
}

bool sl_reply_read(struct sl_view in, struct sl_reply *ret)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_reply r = { .type = at_most(&c, SL_REPLY_DONE) };

    if (r.type == SL_REPLY_NAMES) {
        r.names = sl_cur_take(&c, c.left);
        c.spoilt |= r.names.len == 0 || r.names.len % SL_LISTED_BYTES != 0;
    } else if (r.type == SL_REPLY_PAY) {
        r.up = at_most(&c, 1);
        r.pay_bytes = sl_cur_u32(&c);
    } else {
        r.moved = at_most(&c, SL_MOVED_RESET);
        r.acknowledged = sl_cur_u32(&c);
        r.stalled_s = sl_cur_u16(&c);
    }
    if (r.type == SL_REPLY_DONE)
        read_result(&c, &r);
    if (r.type == 0 || !sl_cur_done(&c))
        return false;
    *ret = r;
    return true;
}
