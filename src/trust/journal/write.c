/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates a session's keys, and signs, chains and encrypts its entries for each keeper.
 */
#include "journal/write.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define DAY_S 86400

static sl_rc draw(struct sl_secret **ret, struct sl_err *err)
{
    return sl_secret_new(SL_SESSION_KEY_BYTES, ret, err);
}

/* Certify the session and keep its block. The keys stand in the struct only meanwhile. */
static sl_rc keep_block(struct sl_writing *w, const struct sl_sign_key *author, struct sl_err *err)
{
    uint8_t bytes[SL_SESSION_BLOCK_MAX];
    struct sl_buf block = sl_buf_fixed(bytes, sizeof bytes);
    struct sl_session *s = &w->session;

    memcpy(s->name_key, sl_secret_expose(w->names.bytes).at, SL_SESSION_KEY_BYTES);
    memcpy(s->tag_key, sl_secret_expose(w->tags.bytes).at, SL_SESSION_KEY_BYTES);
    sl_session_certify(s, author);
    sl_rc rc = sl_session_write(s, &block, err);
    if (rc == SL_OK)
        rc = sl_secret_copy(sl_buf_view(&block), &w->block, err);
    sl_wipe(s->name_key, sizeof s->name_key);
    sl_wipe(s->tag_key, sizeof s->tag_key);
    sl_wipe(bytes, sizeof bytes);
    return rc;
}

sl_rc sl_writing_new(const struct sl_os *os, const struct sl_vault *v, struct sl_writing **ret,
                     struct sl_err *err)
{
    return sl_writing_new_named(os, v, NULL, ret, err);
}

sl_rc sl_writing_new_named(const struct sl_os *os, const struct sl_vault *v,
                           const struct sl_name_key *names, struct sl_writing **ret,
                           struct sl_err *err)
{
    SL_AUTO_FREE(writing) *w = calloc(1, sizeof *w);

    SL_TRY(sl_have(w, err));
    w->os = os;
    w->care = v->care;
    w->heads = sl_buf_upto(SL_SLIP_BYTES);
    SL_TRY(sl_sign_key_new(&w->sign, err));
    SL_TRY(names != NULL ? sl_secret_copy(sl_secret_expose(names->bytes), &w->names.bytes, err)
                         : draw(&w->names.bytes, err));
    SL_TRY(draw(&w->tags.bytes, err));
    memcpy(w->session.production, v->production, sizeof v->production);
    sl_sign_key_public(&w->sign, w->session.session);
    w->session.need = v->need;
    w->session.seat_count = (uint8_t)v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        w->session.seats[i] =
            (struct sl_seat){ .keeper = v->keepers[i].id, .shard = v->keepers[i].shard };
    SL_TRY(keep_block(w, &v->sign, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_writing_free(struct sl_writing *w)
{
    if (w == NULL)
        return;
    sl_secret_free(w->sign.bytes);
    sl_secret_free(w->names.bytes);
    sl_secret_free(w->tags.bytes);
    sl_secret_free(w->block);
    sl_buf_clear(&w->heads);
    sl_wipe(w, sizeof *w);
    free(w);
}

void sl_entry_out_clear(struct sl_entry_out *o)
{
    free(o->slips);
    *o = (struct sl_entry_out){ 0 };
}

sl_rc sl_writing_saw(struct sl_writing *w, const struct sl_head *heads, size_t count,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) seen = sl_buf_upto(SL_SLIP_BYTES);

    SL_TRY(sl_heads_write(heads, count, &seen, err));
    sl_buf_clear(&w->heads);
    w->heads = seen;
    seen = (struct sl_buf){ 0 };
    return SL_OK;
}

size_t sl_writing_room(const struct sl_writing *w)
{
    return sl_slip_room(sl_secret_expose(w->block).len, w->heads.len);
}

static void fill_record(const struct sl_writing *w, const struct sl_entry_in *in,
                        struct sl_entry_record *r)
{
    struct timespec now = { 0 };

    *r = (struct sl_entry_record){ .number = w->number, .kind = in->kind };
    memcpy(r->production, w->session.production, sizeof r->production);
    memcpy(r->session, w->session.session, sizeof r->session);
    memcpy(r->previous, w->previous, sizeof r->previous);
    if (w->os->clock(w->os->self, &now) == 0)
        r->claimed = now.tv_sec - (w->by_day ? now.tv_sec % DAY_S : 0);
    if (w->heads.len > 0)
        sl_sha256_of(sl_buf_view(&w->heads), r->heads);
    memcpy(r->body, in->body_hash, sizeof r->body);
    memcpy(r->care_body, in->care_hash, sizeof r->care_body);
}

static sl_rc seal_all(const struct sl_writing *w, const struct sl_slip *slip,
                      const struct sl_age_key *file_key, struct sl_entry_out *out,
                      struct sl_err *err)
{
    for (size_t i = 0; i < w->session.seat_count; i++) {
        out->keepers[i] = w->session.seats[i].keeper;
        sl_object_of(&w->names, SL_OBJECT_SLIP, &out->keepers[i], w->number, 0, 0, &out->names[i]);
        SL_TRY(sl_slip_seal_with(slip, &w->care, file_key, out->slips + i * SL_SLIP_BYTES, err));
    }
    out->count = w->session.seat_count;
    return SL_OK;
}

sl_rc sl_writing_entry(struct sl_writing *w, const struct sl_entry_in *in, struct sl_entry_out *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_out) out = { .number = w->number };
    struct sl_slip slip = { .session = sl_secret_expose(w->block),
                            .heads = sl_buf_view(&w->heads),
                            .body = in->sealed_body,
                            .care_body = in->care_body };
    struct sl_entry_record record;

    out.slips = calloc(w->session.seat_count, SL_SLIP_BYTES);
    SL_TRY(sl_have(out.slips, err));
    fill_record(w, in, &record);
    sl_entry_record_write(&record, slip.record_bytes);
    sl_entry_record_sign(&w->sign, slip.record_bytes, slip.signature);
    SL_TRY(seal_all(w, &slip, in->file_key, &out, err));
    sl_entry_record_hash(slip.record_bytes, slip.signature, out.hash);
    memcpy(w->previous, out.hash, sizeof w->previous);
    w->number++;
    *ret = out;
    out.slips = NULL;
    return SL_OK;
}
