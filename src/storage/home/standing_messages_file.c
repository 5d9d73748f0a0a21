/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the receiver's standing messages in the key folder (standing_messages.h).
 */
#include "base/message.h"
#include "base/reporter.h"
#include "format/field_writer.h"
#include "home/parcel_files.h"
#include "home/standing_messages.h"

#define MAGIC                "SLSTAND\n"
#define SINGLE_MESSAGE_BYTES 33u

static const struct sl_parcel_file FILE_OF_MESSAGES = { "message", "safelight/1 latest message",
                                                        256u << 20 };

static sl_rc encode_message(const struct sl_standing_message *m, struct sl_writer *w)
{
    SL_AUTO_CLEAR(buf) fields = sl_buf_upto(SL_CLOSING_TEXT);

    SL_TRY(sl_closing_encode(&m->closing, m->codes.len / SL_ARRIVAL_CODE_TEXT, &fields, w->err));
    sl_writer_u32(w, m->slots);
    sl_writer_u8(w, m->lacks_codes);
    sl_writer_u64(w, (uint64_t)m->made_by_ms);
    sl_writer_u16(w, (uint16_t)fields.len);
    sl_writer_view(w, sl_buf_view(&fields));
    sl_writer_view(w, sl_buf_view(&m->codes));
    return SL_OK;
}

sl_rc sl_standing_encode(const struct sl_standing *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);

    sl_writer_magic(&w, MAGIC);
    sl_writer_bytes(&w, s->series.bytes, sizeof s->series.bytes);
    sl_writer_u32(&w, s->last_come[0]);
    sl_writer_u32(&w, s->last_come[1]);
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++)
        sl_writer_u64(&w, (uint64_t)s->doubted_ms[slot]);
    sl_writer_u8(&w, (uint8_t)s->count);
    for (size_t i = 0; i < s->count; i++)
        SL_TRY(encode_message(&s->at[i], &w));
    return sl_writer_finish(&w);
}

static sl_rc fail_invalid(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("parcels-record-damaged"),
                      _("the record of parcels is invalid"));
}

static int64_t read_time(struct sl_cur *c)
{
    return (int64_t)(sl_cur_u64(c) & INT64_MAX);
}

static void read_last_parcels(struct sl_cur *c, struct sl_standing *ret)
{
    sl_cur_copy(c, ret->series.bytes, sizeof ret->series.bytes);
    ret->last_come[0] = sl_cur_u32(c);
    ret->last_come[1] = sl_cur_u32(c);
}

static void decode_single_message(struct sl_cur *c, const struct sl_vault *v,
                                  struct sl_standing *ret)
{
    struct sl_standing_message *m = &ret->at[0];

    m->made_by_ms = m->closing.time_ms = read_time(c);
    const int64_t refused_ms = read_time(c);
    m->closing.spare = sl_cur_u8(c);
    const uint32_t keepers = sl_cur_u32(c);
    read_last_parcels(c, ret);
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            (void)sl_closing_add_tag(&m->closing,
                                     sl_closing_tag_keeper(v->production, &v->keepers[i].id));
    m->closing.is_of_parcels = keepers == 0 && m->closing.spare == 0;
    m->slots = sl_standing_slots_of(v, &m->closing);
    m->lacks_codes = true;
    ret->count = m->closing.time_ms != 0;
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++)
        ret->doubted_ms[slot] = refused_ms;
}

static sl_rc decode_message(struct sl_cur *c, uint32_t *free_slots, struct sl_standing *ret,
                            struct sl_err *err)
{
    const uint32_t slots = sl_cur_u32(c);
    size_t code_count = 0;

    if (slots == 0 || (slots & ~*free_slots) != 0)
        return fail_invalid(err);
    *free_slots &= ~slots;
    struct sl_standing_message *m = &ret->at[ret->count++];
    m->slots = slots;
    m->lacks_codes = sl_cur_u8(c) != 0;
    m->made_by_ms = read_time(c);
    if (!sl_closing_decode(sl_cur_take(c, sl_cur_u16(c)), &m->closing, &code_count) ||
        code_count > FILE_OF_MESSAGES.max_bytes / SL_ARRIVAL_CODE_TEXT)
        return fail_invalid(err);
    m->codes = sl_buf_upto(code_count * SL_ARRIVAL_CODE_TEXT);
    return sl_buf_put(&m->codes, sl_cur_take(c, code_count * SL_ARRIVAL_CODE_TEXT), err);
}

sl_rc sl_standing_decode(struct sl_view in, const struct sl_vault *v, struct sl_standing *ret,
                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint32_t free_slots = SL_STANDING_ALL_SLOTS;

    *ret = (struct sl_standing){ 0 };
    if (in.len == SINGLE_MESSAGE_BYTES) {
        decode_single_message(&c, v, ret);
        return SL_OK;
    }
    SL_TRY(sl_field_read_magic(&c, MAGIC, _("record of parcels"), err));
    read_last_parcels(&c, ret);
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++)
        ret->doubted_ms[slot] = read_time(&c);
    for (unsigned left = sl_cur_u8(&c); left > 0; left--)
        SL_TRY(decode_message(&c, &free_slots, ret, err));
    return sl_cur_done(&c) ? SL_OK : fail_invalid(err);
}

sl_rc sl_standing_load(struct sl_home *h, const struct sl_vault *v, struct sl_standing *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    *ret = (struct sl_standing){ 0 };
    SL_TRY(sl_parcel_file_load(h, v, &FILE_OF_MESSAGES, &file, err));
    ret->was_damaged = file.state == SL_PARCEL_FILE_DAMAGED;
    if (file.state != SL_PARCEL_FILE_READ)
        return SL_OK;
    SL_TRY(sl_standing_decode(file.plain, v, ret, err));
    sl_standing_cancel_disproved(ret, h, v);
    return SL_OK;
}

sl_rc sl_standing_save(struct sl_home *h, const struct sl_vault *v, struct sl_standing *s,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(FILE_OF_MESSAGES.max_bytes);

    if (!s->is_changed && !s->was_damaged)
        return SL_OK;
    SL_TRY(sl_standing_encode(s, &text, err));
    SL_TRY(sl_parcel_file_save(h, v, &FILE_OF_MESSAGES, &text, err));
    s->is_changed = s->was_damaged = false;
    return SL_OK;
}

static sl_rc save_cancellations(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_CLEAR(standing) s = { 0 };
    SL_AUTO_FD lock = { sl_home_os(h), -1 };

    SL_TRY(sl_standing_load(h, v, &s, err));
    if (!s.is_changed)
        return SL_OK;
    SL_TRY(sl_parcel_files_lock(h, v, &lock, err));
    sl_standing_clear(&s); /* Another command may have entered a message before the lock. */
    SL_TRY(sl_standing_load(h, v, &s, err));
    return sl_standing_save(h, v, &s, err);
}

void sl_standing_save_cancellations(struct sl_home *h, const struct sl_vault *v,
                                    const struct sl_reporter *reporter)
{
    struct sl_err cause = { 0 };

    if (save_cancellations(h, v, &cause) != SL_OK)
        sl_reporter_warn(reporter, SL_TAG("key-not-updated", .cause = &cause),
                         _("cannot update what this key knows about the disks abroad: %s"),
                         cause.text);
}
