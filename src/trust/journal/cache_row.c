/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the rows of the journal cache: sessions, lists of heads, entries and parts.
 */
#include "journal/cache_row.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

static void write_entry(const struct sl_row *r, struct sl_pen *p)
{
    sl_pen_u32(p, r->session);
    sl_pen_u32(p, r->heads);
    sl_pen_u64(p, r->record.number);
    sl_pen_bytes(p, r->record.previous, sizeof r->record.previous);
    sl_pen_u64(p, (uint64_t)r->record.claimed);
    sl_pen_u32(p, r->record.kind);
    sl_pen_bytes(p, r->key, sizeof r->key);
    sl_pen_bytes(p, r->record.body, sizeof r->record.body);
    sl_pen_u32(p, r->body.chunk);
    sl_pen_u32(p, r->body.at);
    sl_pen_u32(p, r->body.bytes);
    sl_pen_u32(p, (uint32_t)r->bytes.len);
    sl_pen_view(p, r->bytes);
}

sl_rc sl_row_write(const struct sl_row *r, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_u8(&p, (uint8_t)r->kind);
    if (r->kind == SL_ROW_ENTRY) {
        write_entry(r, &p);
    } else if (r->kind != SL_ROW_END) {
        sl_pen_bytes(&p, r->key, sizeof r->key);
        sl_pen_u16(&p, (uint16_t)r->bytes.len);
        sl_pen_view(&p, r->bytes);
    }
    return sl_pen_done(&p);
}

static void read_entry(struct sl_cur *c, struct sl_row *r)
{
    r->session = sl_cur_u32(c);
    r->heads = sl_cur_u32(c);
    r->record.number = sl_cur_u64(c);
    sl_cur_copy(c, r->record.previous, sizeof r->record.previous);
    r->record.claimed = (int64_t)sl_cur_u64(c);
    r->record.kind = sl_cur_u32(c);
    sl_cur_copy(c, r->key, sizeof r->key);
    sl_cur_copy(c, r->record.body, sizeof r->record.body);
    r->body.chunk = sl_cur_u32(c);
    r->body.at = sl_cur_u32(c);
    r->body.bytes = sl_cur_u32(c);
    r->bytes = sl_cur_take(c, sl_cur_u32(c));
}

sl_rc sl_row_read(struct sl_cur *c, struct sl_row *ret, struct sl_err *err)
{
    struct sl_row r = { .kind = SL_ROW_END };
    uint8_t kind = c->left > 0 ? sl_cur_u8(c) : SL_ROW_END;

    if (kind > SL_ROW_PART)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file has a record of unknown kind %u"), kind);
    r.kind = (enum sl_row_kind)kind;
    if (r.kind == SL_ROW_ENTRY) {
        read_entry(c, &r);
    } else if (r.kind != SL_ROW_END) {
        sl_cur_copy(c, r.key, sizeof r.key);
        r.bytes = sl_cur_take(c, sl_cur_u16(c));
    }
    if (c->spoilt)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: a record is incomplete"));
    *ret = r;
    return SL_OK;
}
