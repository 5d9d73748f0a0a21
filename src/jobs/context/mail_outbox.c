/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the entries that this person wrote and that still wait in the spool. They stay there
 * until this home itself hands them to a keeper, so every reply repeats the earlier ones: a reply
 * that is lost, or withheld by its carrier, costs nothing.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/mail_copy.h"
#include "transfer/spool.h"

#define NAMES_ONCE 64u

struct waiting {
    struct sl_buf plain; /* `slip` points into it; empty for an entry of a roll */
    struct sl_slip slip;
    struct sl_entry_record record;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_buf copies;
    bool mine;
};

struct sl_outbox {
    const struct sl_vault *vault;
    struct sl_spool *spool;
    uint8_t *object; /* SL_SPOOL_ROOM */
    struct waiting *at;
    size_t count, room;
};

static void sl_outbox_clear(struct sl_outbox *b)
{
    for (size_t i = 0; i < b->count; i++) {
        sl_buf_clear(&b->at[i].plain);
        sl_buf_clear(&b->at[i].copies);
    }
    free(b->at);
    free(b->object);
    sl_spool_free(b->spool);
}

/* Takes *plain, unless the entry is known or belongs to a roll. */
static sl_rc find_or_add(struct sl_outbox *b, struct sl_buf *plain, const struct sl_slip *slip,
                         size_t *ret, struct sl_err *err)
{
    struct waiting new = { .slip = *slip,
                           .copies = sl_buf_upto((size_t)SL_KEEPERS_MAX * SL_MAIL_COPY_BYTES) };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_session session;
    void *at = b->at;

    sl_entry_record_hash(slip->record_bytes, slip->signature, new.hash);
    for (*ret = 0; *ret < b->count; ++*ret)
        if (memcmp(b->at[*ret].hash, new.hash, sizeof new.hash) == 0)
            return SL_OK;
    SL_TRY(sl_slip_judge(slip, &new.record, &session, err));
    sl_sign_key_public(&b->vault->sign, mine);
    new.mine = sl_same(session.author, mine, sizeof mine);
    sl_wipe(&session, sizeof session);
    SL_TRY(sl_grow(&at, b->count, &b->room, sizeof new, err));
    if (!sl_mail_is_of_roll(new.record.kind)) {
        new.plain = *plain;
        *plain = sl_buf_upto(0);
    }
    b->at = at;
    b->at[b->count++] = new;
    return SL_OK;
}

static sl_rc take_object(struct sl_outbox *b, const struct sl_id *keeper,
                         const struct sl_object *name, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_view bytes;
    struct sl_slip slip;
    struct sl_id group;
    size_t index = 0;

    sl_rc rc = sl_spool_get(b->spool, keeper, false, name, b->object, &bytes, &group, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc; /* another command has just sent it */
    SL_TRY(sl_slip_open(bytes, &b->vault->care_identity, 1, &plain, &slip, err));
    SL_TRY(find_or_add(b, &plain, &slip, &index, err));
    struct sl_buf *copies = &b->at[index].copies;
    SL_TRY(sl_buf_put(copies, (struct sl_view){ keeper->bytes, SL_ID_BYTES }, err));
    return sl_buf_put(copies, (struct sl_view){ bytes.at, SL_MAIL_FRONT_BYTES }, err);
}

static sl_rc take_queue(struct sl_outbox *b, const struct sl_id *keeper, struct sl_err *err)
{
    struct sl_object names[NAMES_ONCE], last;
    size_t count = NAMES_ONCE;

    for (bool first = true; count == NAMES_ONCE; first = false) {
        SL_TRY(sl_spool_names(b->spool, keeper, false, first ? NULL : &last, names, NAMES_ONCE,
                              &count, err));
        for (size_t i = 0; i < count; i++)
            if (names[i].kind == SL_OBJECT_SLIP)
                SL_TRY(take_object(b, keeper, &names[i], err));
        if (count > 0)
            last = names[count - 1];
    }
    return SL_OK;
}

static int by_place(const void *a, const void *b)
{
    const struct sl_entry_record *x = &((const struct waiting *)a)->record;
    const struct sl_entry_record *y = &((const struct waiting *)b)->record;
    const int order = memcmp(x->session, y->session, sizeof x->session);

    return order != 0 ? order : (x->number > y->number) - (x->number < y->number);
}

/* Adds the session whose entries begin at *next, and moves *next past them. */
static sl_rc add_session(const struct sl_outbox *b, size_t *next, struct sl_mail_writer *w,
                         bool *rolls, struct sl_err *err)
{
    const struct waiting *first = &b->at[*next], *end = first;
    bool says = false, of_roll = false;

    for (; end < b->at + b->count &&
           memcmp(end->record.session, first->record.session, SL_SESSION_BYTES) == 0;
         end++) {
        of_roll |= sl_mail_is_of_roll(end->record.kind);
        says |= end->record.kind != SL_ENTRY_OPENED && end->record.kind != SL_ENTRY_CLOSED;
    }
    *next = (size_t)(end - b->at);
    *rolls |= of_roll;
    for (const struct waiting *one = first; one < end && says && !of_roll && first->mine; one++) {
        const struct sl_mail_entry e = { .slip = one->slip, .copies = sl_buf_view(&one->copies) };
        SL_TRY(sl_mail_add(w, &e, err));
    }
    return SL_OK;
}

sl_rc sl_mail_outbox(const struct sl_vault_open *o, int64_t now, struct sl_mail *ret, bool *rolls,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(outbox) b = { .vault = o->vault, .object = calloc(1, SL_SPOOL_ROOM) };
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_head head = { .kind = SL_MAIL_REPLY, .made = now };
    bool any_roll = false;

    SL_TRY(sl_have(b.object, err));
    SL_TRY(sl_spool_open(o->home, o->vault, &b.spool, err));
    SL_TRY(sl_spool_lay_out(b.spool, err));
    for (size_t i = 0; i < o->vault->keeper_count; i++)
        SL_TRY(take_queue(&b, &o->vault->keepers[i].id, err));
    if (b.count > 0)
        qsort(b.at, b.count, sizeof *b.at, by_place);
    memcpy(head.production, o->vault->production, sizeof head.production);
    SL_TRY(sl_mail_begin(&w, &head, err));
    for (size_t next = 0; next < b.count;)
        SL_TRY(add_session(&b, &next, &w, &any_roll, err));
    SL_TRY(sl_mail_read(&w.content, ret, err));
    if (rolls != NULL)
        *rolls = any_roll;
    return SL_OK;
}
