/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the plaintext of the record of parcels (record.h).
 */
#include "base/message.h"
#include "format/field_writer.h"
#include "packing/record.h"

#define MAGIC "SLPARCS\n"

static void encode_parcel(struct sl_writer *w, const struct sl_parcel_record *r,
                          const struct sl_recorded_parcel *parcel)
{
    sl_writer_u32(w, parcel->roll);
    sl_writer_u32(w, parcel->first);
    sl_writer_u32(w, parcel->count);
    sl_writer_u32(w, parcel->since);
    sl_writer_u32(w, parcel->twin);
    sl_writer_u8(w, (uint8_t)parcel->state);
    sl_writer_bytes(w, parcel->omitted, sizeof parcel->omitted);
    sl_writer_u32(w, parcel->span_count);
    for (uint32_t i = 0; i < parcel->span_count; i++) {
        sl_writer_u32(w, r->spans[parcel->first_span + i].start);
        sl_writer_u32(w, r->spans[parcel->first_span + i].count);
    }
}

static uint8_t encode_arrival(const struct sl_recorded_roll *roll)
{
    if (!roll->has_arrived)
        return 0;
    return roll->is_reported ? 3 : 1 + roll->is_confirmed;
}

sl_rc sl_parcel_record_encode(const struct sl_parcel_record *r, struct sl_buf *out,
                              struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);

    sl_writer_magic(&w, MAGIC);
    sl_writer_bytes(&w, r->series.bytes, sizeof r->series.bytes);
    sl_writer_u32(&w, r->trip_first);
    sl_writer_u8(&w, r->trip_is_open);
    sl_writer_u32(&w, (uint32_t)r->roll_count);
    for (size_t i = 0; i < r->roll_count; i++) {
        sl_writer_bytes(&w, r->rolls[i].number, SL_ROLL_NUMBER_TEXT - 1);
        sl_writer_u32(&w, r->rolls[i].first_run);
        sl_writer_u8(&w, r->rolls[i].is_packed);
        sl_writer_u8(&w, encode_arrival(&r->rolls[i]));
    }
    sl_writer_u32(&w, (uint32_t)r->entry_count);
    for (size_t i = 0; i < r->entry_count; i++) {
        sl_writer_bytes(&w, r->entries[i].keeper.bytes, SL_ID_BYTES);
        sl_writer_bytes(&w, r->entries[i].name, SL_NAME_BYTES);
        sl_writer_u32(&w, r->entries[i].first_run);
        sl_writer_u8(&w, r->entries[i].owed_routes);
    }
    sl_writer_u32(&w, (uint32_t)r->pack_count);
    for (size_t i = 0; i < r->pack_count; i++)
        sl_writer_bytes(&w, r->packs[i].bytes, SL_ID_BYTES);
    sl_writer_u32(&w, (uint32_t)r->parcel_count);
    for (size_t i = 0; i < r->parcel_count; i++)
        encode_parcel(&w, r, &r->parcels[i]);
    return sl_writer_finish(&w);
}

static sl_rc fail_invalid_parcel_record(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("parcels-record-damaged"),
                      _("the record of parcels is invalid"));
}

static sl_rc decode_roll(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err)
{
    char number[SL_ROLL_NUMBER_TEXT] = "";
    const size_t next = r->roll_count;
    uint32_t index = 0;

    sl_cur_copy(c, (uint8_t *)number, sizeof number - 1);
    SL_TRY(sl_parcel_record_find_or_add_roll(r, number, &index, err));
    r->rolls[index].first_run = sl_cur_u32(c);
    r->rolls[index].is_packed = sl_cur_u8(c) != 0;
    const uint8_t arrived = sl_cur_u8(c);
    r->rolls[index].has_arrived = arrived != 0;
    r->rolls[index].is_confirmed = arrived >= 2;
    r->rolls[index].is_reported = arrived == 3;
    return index == next ? SL_OK : fail_invalid_parcel_record(err);
}

static sl_rc decode_entry(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err)
{
    struct sl_recorded_entry entry;

    sl_cur_copy(c, entry.keeper.bytes, SL_ID_BYTES);
    sl_cur_copy(c, entry.name, SL_NAME_BYTES);
    entry.first_run = sl_cur_u32(c);
    entry.owed_routes = sl_cur_u8(c);
    return sl_parcel_record_add_entry(r, &entry, err);
}

static sl_rc decode_pack(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err)
{
    struct sl_id id;

    sl_cur_copy(c, id.bytes, SL_ID_BYTES);
    return sl_parcel_record_add_pack(r, &id, err);
}

static sl_rc decode_item_range(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err)
{
    const struct sl_recorded_parcel *parcel = &r->parcels[r->parcel_count - 1];
    const bool has_entries = parcel->roll == SL_PARCEL_RECORD_NO_ROLL;
    const uint64_t start = sl_cur_u32(c);
    const uint64_t count = sl_cur_u32(c);

    if (count == 0 || start + count > (has_entries ? r->entry_count : r->pack_count) ||
        parcel->items + count > (has_entries ? SL_PARCEL_OBJECTS_MAX : SL_PARCEL_RECORD_PACKS_MAX))
        return fail_invalid_parcel_record(err);
    for (uint64_t item = start; item < start + count; item++)
        SL_TRY(sl_parcel_record_add_to_last_parcel(r, (uint32_t)item, err));
    return SL_OK;
}

typedef sl_rc decode_row_fn(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err);

/* Each row consumes input, so a huge count ends with the input. */
static sl_rc decode_rows(struct sl_cur *c, decode_row_fn *decode_row, struct sl_parcel_record *r,
                         struct sl_err *err)
{
    for (uint32_t left = sl_cur_u32(c); left > 0 && !c->failed; left--)
        SL_TRY(decode_row(c, r, err));
    return SL_OK;
}

static sl_rc decode_parcel(struct sl_cur *c, struct sl_parcel_record *r, struct sl_err *err)
{
    const uint32_t roll = sl_cur_u32(c);
    const uint32_t first = sl_cur_u32(c);

    SL_TRY(sl_parcel_record_add_parcel(r, roll, first > SL_PARCEL_COURIER_BASE, err));
    struct sl_recorded_parcel *parcel = &r->parcels[r->parcel_count - 1];
    parcel->first = first;
    parcel->count = sl_cur_u32(c);
    parcel->since = sl_cur_u32(c);
    parcel->twin = sl_cur_u32(c);
    parcel->state = sl_cur_u8(c);
    sl_cur_copy(c, parcel->omitted, sizeof parcel->omitted);
    SL_TRY(decode_rows(c, decode_item_range, r, err));
    const struct sl_parcel_head head =
        sl_parcel_record_get_series_position(r, (uint32_t)r->parcel_count);
    if (!sl_parcel_head_is_valid(&head) || parcel->state > SL_RECORDED_CANCELLED ||
        parcel->items == 0 ||
        (parcel->roll >= r->roll_count && parcel->roll != SL_PARCEL_RECORD_NO_ROLL))
        return fail_invalid_parcel_record(err);
    return SL_OK;
}

sl_rc sl_parcel_record_decode(struct sl_view in, struct sl_parcel_record *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_record) r = { 0 };
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_field_read_magic(&c, MAGIC, _("record of parcels"), err));
    sl_cur_copy(&c, r.series.bytes, sizeof r.series.bytes);
    r.trip_first = sl_cur_u32(&c);
    r.trip_is_open = sl_cur_u8(&c) != 0;
    SL_TRY(decode_rows(&c, decode_roll, &r, err));
    SL_TRY(decode_rows(&c, decode_entry, &r, err));
    SL_TRY(decode_rows(&c, decode_pack, &r, err));
    SL_TRY(decode_rows(&c, decode_parcel, &r, err));
    if (!sl_cur_done(&c) || r.trip_first > r.parcel_count || (r.trip_is_open && r.trip_first == 0))
        return fail_invalid_parcel_record(err);
    *ret = r;
    r = (struct sl_parcel_record){ 0 };
    return SL_OK;
}
