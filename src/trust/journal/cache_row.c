/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the rows of the journal cache: sessions, lists of heads and entries.
 */
#include "journal/cache_row.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

static void encode_entry_row(const struct sl_cache_row *r, struct sl_writer *writer)
{
    sl_writer_u32(writer, r->session);
    sl_writer_u32(writer, r->heads);
    sl_writer_u64(writer, r->record.number);
    sl_writer_bytes(writer, r->record.previous, sizeof r->record.previous);
    sl_writer_u64(writer, (uint64_t)r->record.claimed_time);
    sl_writer_u32(writer, r->record.kind);
    sl_writer_bytes(writer, r->key, sizeof r->key);
    sl_writer_bytes(writer, r->record.body, sizeof r->record.body);
    sl_writer_u32(writer, r->body.chunk);
    sl_writer_u32(writer, r->body.offset);
    sl_writer_u32(writer, r->body.bytes);
    sl_writer_u32(writer, (uint32_t)r->bytes.len);
    sl_writer_view(writer, r->bytes);
}

sl_rc sl_cache_row_encode(const struct sl_cache_row *r, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_u8(&writer, (uint8_t)r->kind);
    if (r->kind == SL_CACHE_ROW_ENTRY) {
        encode_entry_row(r, &writer);
    } else if (r->kind != SL_CACHE_ROW_END) {
        sl_writer_bytes(&writer, r->key, sizeof r->key);
        sl_writer_u16(&writer, (uint16_t)r->bytes.len);
        sl_writer_view(&writer, r->bytes);
    }
    return sl_writer_finish(&writer);
}

static void decode_entry_row(struct sl_cur *c, struct sl_cache_row *r)
{
    r->session = sl_cur_u32(c);
    r->heads = sl_cur_u32(c);
    r->record.number = sl_cur_u64(c);
    sl_cur_copy(c, r->record.previous, sizeof r->record.previous);
    r->record.claimed_time = (int64_t)sl_cur_u64(c);
    r->record.kind = sl_cur_u32(c);
    sl_cur_copy(c, r->key, sizeof r->key);
    sl_cur_copy(c, r->record.body, sizeof r->record.body);
    r->body.chunk = sl_cur_u32(c);
    r->body.offset = sl_cur_u32(c);
    r->body.bytes = sl_cur_u32(c);
    r->bytes = sl_cur_take(c, sl_cur_u32(c));
}

sl_rc sl_cache_row_decode(struct sl_cur *c, struct sl_cache_row *ret, struct sl_err *err)
{
    struct sl_cache_row r = { .kind = SL_CACHE_ROW_END };
    uint8_t kind = c->left > 0 ? sl_cur_u8(c) : SL_CACHE_ROW_END;

    if (kind > SL_CACHE_ROW_ENTRY)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file has a record of unknown kind %u"), kind);
    r.kind = (enum sl_cache_row_kind)kind;
    if (r.kind == SL_CACHE_ROW_ENTRY) {
        decode_entry_row(c, &r);
    } else if (r.kind != SL_CACHE_ROW_END) {
        sl_cur_copy(c, r.key, sizeof r.key);
        r.bytes = sl_cur_take(c, sl_cur_u16(c));
    }
    if (c->failed)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: a record is incomplete"));
    *ret = r;
    return SL_OK;
}
