/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the entries that this person wrote and that still wait in the spool. They stay there
 * until this home itself hands them to a keeper, so every reply repeats the earlier ones: a reply
 * that is lost, or withheld by its carrier, costs nothing.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "open_production/mail_copy.h"
#include "transfer/spool.h"

#define NAMES_PER_BATCH 64u

struct outbox_entry {
    /* the decrypted bytes that `stored_entry` points into; empty for an entry of a roll */
    struct sl_buf plain;
    struct sl_stored_entry stored_entry;
    struct sl_entry_record record;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_buf copies;
    bool is_own;
};

struct sl_outbox {
    const struct sl_vault *vault;
    struct sl_spool *spool;
    uint8_t *object; /* buffer of SL_SPOOL_BUFFER_BYTES bytes for one object from the spool */
    struct outbox_entry *at;
    size_t count, capacity;
};

static void sl_outbox_clear(struct sl_outbox *outbox)
{
    for (size_t i = 0; i < outbox->count; i++) {
        sl_buf_clear(&outbox->at[i].plain);
        sl_buf_clear(&outbox->at[i].copies);
    }
    free(outbox->at);
    free(outbox->object);
    sl_spool_free(outbox->spool);
}

/* Stores the entry's index in *ret. Takes ownership of *plain, unless the entry is already in the
 * outbox or belongs to a roll. */
static sl_rc find_or_add_entry(struct sl_outbox *outbox, struct sl_buf *plain,
                               const struct sl_stored_entry *stored_entry, size_t *ret,
                               struct sl_err *err)
{
    struct outbox_entry new = { .stored_entry = *stored_entry,
                                .copies =
                                    sl_buf_upto((size_t)SL_KEEPERS_MAX * SL_MAIL_COPY_BYTES) };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_session session;
    void *at = outbox->at;

    sl_entry_record_hash(stored_entry->record_bytes, stored_entry->signature, new.hash);
    for (*ret = 0; *ret < outbox->count; ++*ret)
        if (memcmp(outbox->at[*ret].hash, new.hash, sizeof new.hash) == 0)
            return SL_OK;
    SL_TRY(sl_stored_entry_verify(stored_entry, &new.record, &session, err));
    sl_sign_get_public_key(&outbox->vault->sign_key, own_key);
    new.is_own = sl_constant_time_equal(session.author, own_key, sizeof own_key);
    sl_wipe(&session, sizeof session);
    SL_TRY(sl_array_grow(&at, outbox->count, &outbox->capacity, sizeof new, err));
    if (!sl_mail_is_offload_entry_kind(new.record.kind)) {
        new.plain = *plain;
        *plain = sl_buf_upto(0);
    }
    outbox->at = at;
    outbox->at[outbox->count++] = new;
    return SL_OK;
}

static sl_rc decrypt_spooled_entry_into_outbox(struct sl_outbox *outbox, const struct sl_id *keeper,
                                               const struct sl_object *name, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_view bytes;
    struct sl_stored_entry stored_entry;
    struct sl_id group;
    size_t index = 0;

    sl_rc rc = sl_spool_read_and_verify(outbox->spool, keeper, false, name, outbox->object, &bytes,
                                        &group, err);
    /* If the entry is missing from the spool, another command has just sent it. */
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    SL_TRY(sl_stored_entry_decrypt(bytes, &outbox->vault->journal_identity, 1, &plain,
                                   &stored_entry, err));
    SL_TRY(find_or_add_entry(outbox, &plain, &stored_entry, &index, err));
    struct sl_buf *copies = &outbox->at[index].copies;
    SL_TRY(sl_buf_put(copies, (struct sl_view){ keeper->bytes, SL_ID_BYTES }, err));
    return sl_buf_put(copies, (struct sl_view){ bytes.at, SL_MAIL_ENTRY_PREFIX_BYTES }, err);
}

static sl_rc add_entries_spooled_for(struct sl_outbox *outbox, const struct sl_id *keeper,
                                     struct sl_err *err)
{
    struct sl_object names[NAMES_PER_BATCH], last;
    size_t count = NAMES_PER_BATCH;

    for (bool first = true; count == NAMES_PER_BATCH; first = false) {
        SL_TRY(sl_spool_list_names(outbox->spool, keeper, false, first ? NULL : &last, names,
                                   NAMES_PER_BATCH, &count, err));
        for (size_t i = 0; i < count; i++)
            if (names[i].kind == SL_OBJECT_ENTRY)
                SL_TRY(decrypt_spooled_entry_into_outbox(outbox, keeper, &names[i], err));
        if (count > 0)
            last = names[count - 1];
    }
    return SL_OK;
}

static int compare_outbox_entries(const void *a, const void *b)
{
    const struct sl_entry_record *x = &((const struct outbox_entry *)a)->record;
    const struct sl_entry_record *y = &((const struct outbox_entry *)b)->record;
    const int cmp = memcmp(x->session, y->session, sizeof x->session);

    return cmp != 0 ? cmp : (x->number > y->number) - (x->number < y->number);
}

/* Adds the session whose entries begin at *next, and moves *next past them. */
static sl_rc add_session_to_reply_if_own(const struct sl_outbox *outbox, size_t *next,
                                         struct sl_mail_writer *w, bool *has_rolls,
                                         struct sl_err *err)
{
    const struct outbox_entry *first = &outbox->at[*next], *end = first;
    bool has_content = false, of_roll = false;

    for (; end < outbox->at + outbox->count &&
           memcmp(end->record.session, first->record.session, SL_SESSION_BYTES) == 0;
         end++) {
        of_roll |= sl_mail_is_offload_entry_kind(end->record.kind);
        has_content |= end->record.kind != SL_ENTRY_OPENED && end->record.kind != SL_ENTRY_CLOSED;
    }
    /* The bundle that goes with a vote is a session without other content (ARREST-5). */
    has_content |= first->stored_entry.body.len > 0 && end[-1].record.kind == SL_ENTRY_CLOSED &&
                   end[-1].record.number == 1;
    *next = (size_t)(end - outbox->at);
    *has_rolls |= of_roll;
    for (const struct outbox_entry *entry = first;
         entry < end && has_content && !of_roll && first->is_own; entry++) {
        const struct sl_mail_entry e = { .stored = entry->stored_entry,
                                         .copies = sl_buf_view(&entry->copies) };
        SL_TRY(sl_mail_writer_add(w, &e, err));
    }
    return SL_OK;
}

sl_rc sl_mail_build_reply_from_spool(const struct sl_production *prod, int64_t now,
                                     struct sl_mail *ret, bool *has_rolls, struct sl_err *err)
{
    SL_AUTO_CLEAR(outbox) outbox = { .vault = prod->vault,
                                     .object = calloc(1, SL_SPOOL_BUFFER_BYTES) };
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_header header = { .kind = SL_MAIL_REPLY, .created_at = now };
    bool any_roll = false;

    SL_TRY(sl_check_alloc(outbox.object, err));
    SL_TRY(sl_spool_open(prod->home, prod->vault, &outbox.spool, err));
    SL_TRY(sl_spool_queue_leftover_batches(outbox.spool, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        SL_TRY(add_entries_spooled_for(&outbox, &prod->vault->keepers[i].id, err));
    if (outbox.count > 0)
        qsort(outbox.at, outbox.count, sizeof *outbox.at, compare_outbox_entries);
    memcpy(header.production, prod->vault->production, sizeof header.production);
    SL_TRY(sl_mail_writer_begin(&w, &header, err));
    for (size_t next = 0; next < outbox.count;)
        SL_TRY(add_session_to_reply_if_own(&outbox, &next, &w, &any_roll, err));
    SL_TRY(sl_mail_parse_content(&w.content, ret, err));
    if (has_rolls != NULL)
        *has_rolls = any_roll;
    return SL_OK;
}
