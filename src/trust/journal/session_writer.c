/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates a session's keys, and signs, chains and encrypts its entries for each keeper.
 */
#include "journal/session_writer.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define DAY_S 86400

static sl_rc generate_session_key(struct sl_secret **ret, struct sl_err *err)
{
    return sl_secret_new_random(SL_SESSION_KEY_BYTES, ret, err);
}

/* Signs the session with the author's key, and stores the encoded session block in guarded memory.
 * The name key and the tag key are in unguarded memory only during this call. */
static sl_rc make_session_block(struct sl_session_writer *w, const struct sl_sign_key *author,
                                struct sl_err *err)
{
    uint8_t bytes[SL_SESSION_BLOCK_MAX];
    struct sl_buf block = sl_buf_fixed(bytes, sizeof bytes);
    struct sl_session *s = &w->session;

    memcpy(s->name_key, sl_secret_expose(w->name_key.bytes).at, SL_SESSION_KEY_BYTES);
    memcpy(s->tag_key, sl_secret_expose(w->tag_key.bytes).at, SL_SESSION_KEY_BYTES);
    sl_session_certify(s, author);
    sl_rc rc = sl_session_write(s, &block, err);
    if (rc == SL_OK)
        rc = sl_secret_copy(sl_buf_view(&block), &w->block, err);
    sl_wipe(s->name_key, sizeof s->name_key);
    sl_wipe(s->tag_key, sizeof s->tag_key);
    sl_wipe(bytes, sizeof bytes);
    return rc;
}

sl_rc sl_session_writer_new(const struct sl_os *os, const struct sl_vault *v,
                            struct sl_session_writer **ret, struct sl_err *err)
{
    return sl_session_writer_new_with_name_key(os, v, NULL, ret, err);
}

sl_rc sl_session_writer_new_with_name_key(const struct sl_os *os, const struct sl_vault *v,
                                          const struct sl_name_key *name_key,
                                          struct sl_session_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(session_writer) *w = calloc(1, sizeof *w);

    SL_TRY(sl_check_alloc(w, err));
    w->os = os;
    w->journal_recipient = v->journal_recipient;
    w->heads = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_sign_key_new(&w->sign_key, err));
    SL_TRY(name_key != NULL
               ? sl_secret_copy(sl_secret_expose(name_key->bytes), &w->name_key.bytes, err)
               : generate_session_key(&w->name_key.bytes, err));
    SL_TRY(generate_session_key(&w->tag_key.bytes, err));
    memcpy(w->session.production, v->production, sizeof v->production);
    sl_sign_get_public_key(&w->sign_key, w->session.session);
    w->session.need = v->need;
    w->session.slot_count = (uint8_t)v->keeper_count;
    w->copied_seats = v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        w->session.slots[i] =
            (struct sl_keeper_slot){ .keeper = v->keepers[i].id, .shard = v->keepers[i].shard };
    SL_TRY(make_session_block(w, &v->sign_key, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_session_writer_free(struct sl_session_writer *w)
{
    if (w == NULL)
        return;
    sl_secret_free(w->sign_key.bytes);
    sl_secret_free(w->name_key.bytes);
    sl_secret_free(w->tag_key.bytes);
    sl_secret_free(w->block);
    sl_buf_clear(&w->heads);
    sl_wipe(w, sizeof *w);
    free(w);
}

void sl_session_writer_add_copy(struct sl_session_writer *w, const struct sl_id *keeper)
{
    assert(w->copied_seats + w->extra_count < SL_KEEPERS_MAX);
    w->extra_keepers[w->extra_count++] = *keeper;
}

void sl_encrypted_entry_clear(struct sl_encrypted_entry *entry)
{
    free(entry->copies);
    *entry = (struct sl_encrypted_entry){ 0 };
}

sl_rc sl_session_writer_set_heads(struct sl_session_writer *w, const struct sl_session_head *heads,
                                  size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) seen = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    SL_TRY(sl_session_heads_write(heads, count, &seen, err));
    sl_buf_clear(&w->heads);
    w->heads = seen;
    seen = (struct sl_buf){ 0 };
    return SL_OK;
}

size_t sl_session_writer_body_capacity(const struct sl_session_writer *w)
{
    return sl_stored_entry_body_capacity(sl_secret_expose(w->block).len, w->heads.len);
}

static void build_entry_record(const struct sl_session_writer *w, const struct sl_entry_args *args,
                               struct sl_entry_record *r)
{
    struct timespec now = { 0 };

    *r = (struct sl_entry_record){ .number = w->next_number, .kind = args->kind };
    memcpy(r->production, w->session.production, sizeof r->production);
    memcpy(r->session, w->session.session, sizeof r->session);
    memcpy(r->previous, w->previous, sizeof r->previous);
    if (w->os->clock(w->os->self, &now) == 0)
        r->claimed_time = now.tv_sec - (w->round_to_day ? now.tv_sec % DAY_S : 0);
    if (w->heads.len > 0)
        sl_sha256_of(sl_buf_view(&w->heads), r->heads);
    memcpy(r->body, args->body_hash, sizeof r->body);
    memcpy(r->journal_body, args->journal_body_hash, sizeof r->journal_body);
}

static sl_rc encrypt_for_each_keeper(const struct sl_session_writer *w,
                                     const struct sl_stored_entry *stored,
                                     const struct sl_age_key *file_key,
                                     struct sl_encrypted_entry *out, struct sl_err *err)
{
    const size_t slots = w->copied_seats;

    for (size_t i = 0; i < out->count; i++) {
        out->keepers[i] = i < slots ? w->session.slots[i].keeper : w->extra_keepers[i - slots];
        sl_object_derive_name(&w->name_key, SL_OBJECT_ENTRY, &out->keepers[i], w->next_number, 0, 0,
                              &out->names[i]);
        SL_TRY(sl_stored_entry_encrypt_with_key(stored, &w->journal_recipient, file_key,
                                                out->copies + i * SL_STORED_ENTRY_BYTES, err));
    }
    return SL_OK;
}

sl_rc sl_session_writer_make_entry(struct sl_session_writer *w, const struct sl_entry_args *args,
                                   struct sl_encrypted_entry *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(encrypted_entry) out = { .number = w->next_number };
    struct sl_stored_entry stored = { .session = sl_secret_expose(w->block),
                                      .heads = sl_buf_view(&w->heads),
                                      .body = args->encrypted_body,
                                      .journal_body = args->journal_body };
    struct sl_entry_record record;

    out.count = w->copied_seats + w->extra_count;
    out.copies = calloc(out.count, SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_check_alloc(out.copies, err));
    build_entry_record(w, args, &record);
    sl_entry_record_write(&record, stored.record_bytes);
    sl_entry_record_sign(&w->sign_key, stored.record_bytes, stored.signature);
    SL_TRY(encrypt_for_each_keeper(w, &stored, args->file_key, &out, err));
    sl_entry_record_hash(stored.record_bytes, stored.signature, out.hash);
    memcpy(w->previous, out.hash, sizeof w->previous);
    w->next_number++;
    *ret = out;
    out.copies = NULL;
    return SL_OK;
}
