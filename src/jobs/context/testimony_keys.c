/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and names the testimonies that trustees can unlock, and adds them to an open production as
 * temporary lockers.
 */
#include "context/testimony_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "format/control_bodies.h"
#include "format/testimony.h"
#include "home/locker_keys.h"

#define PREFIX     "text-"
#define NAME_BYTES 4u /* of the id, in a short name */

sl_rc sl_texts_key(struct sl_journal *j, const struct sl_journal_entry *e,
                   struct sl_sealed_locker *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);

    SL_TRY(sl_journal_care(j, e, &care, err));
    return care.len > 0
               ? sl_locker_read(sl_buf_view(&care), ret, err)
               : sl_fail(
                     err, SL_E_MISSING,
                     _("the trustees cannot unlock this testimony: it was not encrypted for them"));
}

bool sl_texts_is_statement(struct sl_journal *j, size_t index, struct sl_sealed_locker *key)
{
    const struct sl_journal_entry e = sl_entry_at(j, index);

    return e.kind == SL_ENTRY_TELLING && e.trust == SL_TRUST_YES && !e.unread &&
           sl_texts_key(j, &e, key, NULL) == SL_OK;
}

/* An id belongs to one session (TELL-3); of several keys there, the first counts. */
bool sl_texts_find(struct sl_journal *j, const struct sl_id *id, struct sl_sealed_locker *ret)
{
    struct sl_sealed_locker key;
    struct sl_journal_entry e;
    struct sl_id its;

    for (size_t i = 0; i < j->session_count; i++) {
        sl_telling_key_id(sl_session_at(j, i).explained.session, &its);
        if (!sl_id_same(&its, id))
            continue;
        for (struct sl_session_walk w = sl_session_walk(j, i); sl_session_next(&w, &e);) {
            if (!sl_texts_is_statement(j, e.index, &key))
                continue;
            *ret = key;
            return true;
        }
    }
    return false;
}

/* ---- names ---- */

static int by_id(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct sl_id));
}

void sl_text_ids_clear(struct sl_text_ids *ids)
{
    free(ids->at);
    *ids = (struct sl_text_ids){ 0 };
}

sl_rc sl_text_ids_read(struct sl_journal *j, struct sl_text_ids *ret, struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_sealed_locker key;
        void *at = ret->at;
        if (!sl_texts_is_statement(j, i, &key))
            continue;
        SL_TRY(sl_grow(&at, ret->count, &ret->room, sizeof *ret->at, err));
        ret->at = at;
        ret->at[ret->count++] = key.locker;
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, by_id);
    for (size_t i = 0; i < ret->count; i++)
        if (count == 0 || !sl_id_same(&ret->at[count - 1], &ret->at[i]))
            ret->at[count++] = ret->at[i];
    ret->count = count;
    return sl_journal_sound(j, err);
}

static void write_name(const struct sl_id *id, size_t bytes, char ret[SL_TEXT_NAME])
{
    char hex[SL_HEX_TEXT(SL_ID_BYTES) + 1] = "";

    sl_hex_write((struct sl_view){ id->bytes, bytes }, hex);
    (void)snprintf(ret, SL_TEXT_NAME, PREFIX "%.32s", hex);
}

void sl_texts_whole_name(const struct sl_id *id, char ret[SL_TEXT_NAME])
{
    write_name(id, SL_ID_BYTES, ret);
}

void sl_texts_name(const struct sl_text_ids *all, const struct sl_id *id, char ret[SL_TEXT_NAME])
{
    size_t alike = 0;

    for (size_t i = 0; i < all->count; i++)
        alike += memcmp(all->at[i].bytes, id->bytes, NAME_BYTES) == 0 ? 1 : 0;
    write_name(id, alike > 1 ? SL_ID_BYTES : NAME_BYTES, ret);
}

/* TELL-12: a writer can try session keys until eight digits are those of another's statement. */
static sl_rc find_named(const struct sl_text_ids *all, const char *name, struct sl_id *ret,
                        struct sl_err *err)
{
    const size_t len = strlen(name);
    size_t count = 0;

    for (size_t i = 0; i < all->count && len >= strlen(PREFIX) + SL_HEX_TEXT(NAME_BYTES); i++) {
        char whole[SL_TEXT_NAME];
        write_name(&all->at[i], SL_ID_BYTES, whole);
        if (strncmp(whole, name, len) != 0)
            continue;
        *ret = all->at[i];
        count++;
    }
    if (count == 1)
        return SL_OK;
    if (count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("%zu testimonies are called '%s'\n"
                         "  for their authors and full names, see: safelight testimony list"),
                       count, name);
    return sl_fail(err, SL_E_MISSING,
                   _("the trustees have no testimony called '%s' to unlock\n"
                     "  see: safelight testimony list"),
                   sl_show(name).text);
}

/* ---- among the lockers ---- */

/* What was asked for it before the vault knew it. */
static sl_rc know_requests(struct sl_journal *j, const struct sl_locker_info *l, int locker,
                           struct sl_err *err)
{
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_journal_entry *e = &j->words.at[i];
        struct sl_request_care about;
        if (e->kind != SL_ENTRY_REQUEST || e->locker >= 0 || e->unread || e->malformed)
            continue;
        SL_TRY(sl_journal_care(j, e, &care, err));
        if (sl_request_care_read(sl_buf_view(&care), &about, NULL) == SL_OK &&
            sl_id_same(&about.locker, &l->id) && about.epoch == l->epoch)
            e->locker = (int16_t)locker;
    }
    return SL_OK;
}

static sl_rc add(struct sl_vault_open *o, const struct sl_sealed_locker *key, const char *name,
                 struct sl_err *err)
{
    struct sl_vault *v = o->vault;
    int at = (int)v->locker_count;

    if (v->locker_count == SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot use more than %u lockers and testimonies at once"),
                       SL_LOCKERS_MAX);
    struct sl_locker_info *l = &v->lockers[at];
    *l = (struct sl_locker_info){ .id = key->locker, .epoch = key->epoch };
    (void)snprintf(l->alias, sizeof l->alias, "%s", name);
    SL_TRY(sl_age_recipient_read(sl_view_of(key->recipient), &l->recipient, err));
    v->locker_identities[at] = NULL;
    (void)sl_opened_load(o->home, v, at, &v->locker_identities[at], NULL);
    v->locker_count++;
    return SL_OK;
}

/* A statement that was not opened here takes no place, and its key is not even parsed: whatever
 * anybody writes, the record can still be read and sorted. */
static sl_rc take_opened(struct sl_vault_open *o, struct sl_journal *j,
                         const struct sl_text_ids *all, struct sl_err *err)
{
    for (size_t i = 0; i < all->count; i++) {
        struct sl_sealed_locker key;
        char name[SL_TEXT_NAME];
        if (sl_vault_locker_of(o->vault, &all->at[i], 0) >= 0 ||
            !sl_opened_has_key(o->home, o->vault, &all->at[i], 0) ||
            !sl_texts_find(j, &all->at[i], &key))
            continue;
        sl_texts_name(all, &key.locker, name);
        SL_TRY(add(o, &key, name, err));
    }
    return sl_journal_sound(j, err);
}

sl_rc sl_texts_take(struct sl_vault_open *o, struct sl_journal *j, const char *name,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(text_ids) all = { 0 };
    struct sl_sealed_locker key;
    struct sl_id id;

    SL_TRY(sl_text_ids_read(j, &all, err));
    if (name == NULL)
        return take_opened(o, j, &all, err);
    SL_TRY(find_named(&all, name, &id, err));
    if (!sl_texts_find(j, &id, &key))
        return sl_fail(err, SL_E_RETRY,
                       _("no reachable keeper returns '%s', the testimony that you named\n"
                         "  try again when more keepers are reachable"),
                       name);
    SL_TRY(add(o, &key, name, err));
    const int place = (int)o->vault->locker_count - 1;
    return know_requests(j, &o->vault->lockers[place], place, err);
}
