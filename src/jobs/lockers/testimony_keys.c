/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and names the testimonies that trustees can unlock, and adds them to an open production as
 * temporary lockers.
 */
#include "lockers/testimony_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/io_error.h"
#include "base/message.h"
#include "format/control_bodies.h"
#include "format/testimony.h"
#include "home/locker_keys.h"

#define NAME_PREFIX         "text-"
/* number of bytes of a statement's id that appear in its short name */
#define SHORT_NAME_ID_BYTES 4u

sl_rc sl_testimony_key_from_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_locker_key *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
    return body.len > 0
               ? sl_locker_key_read(sl_buf_view(&body), ret, err)
               : sl_fail(
                     err, SL_E_MISSING,
                     _("the trustees cannot unlock this testimony: it was not encrypted for them"));
}

bool sl_testimony_key_read_if_statement(struct sl_journal *j, const struct sl_journal_entry *e,
                                        struct sl_locker_key *key)
{
    return e->kind == SL_ENTRY_TESTIMONY && !e->unread &&
           (e->trust == SL_TRUST_YES || e->decision != SL_NOTHING_TO_DECIDE) &&
           sl_testimony_key_from_entry(j, e, key, NULL) == SL_OK;
}

bool sl_testimony_key_is_confirmed(const struct sl_journal_entry *e)
{
    return e->trust == SL_TRUST_YES || e->decision == SL_ACCEPTED;
}

/* A statement's id is derived from its session (TELL-3). If the session has several statements,
 * only the first counts. A confirmed claim to the session is preferred. */
bool sl_testimony_key_find(struct sl_journal *j, const struct sl_id *id, struct sl_locker_key *ret)
{
    struct sl_locker_key key;
    struct sl_journal_entry e;
    struct sl_id key_id;
    bool found = false;

    for (size_t i = 0; i < j->session_count; i++) {
        sl_testimony_key_id(sl_journal_session_at(j, i).summary.session, &key_id);
        if (!sl_id_equal(&key_id, id))
            continue;
        for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, i);
             sl_journal_walk_next(&w, &e);) {
            if (!sl_testimony_key_read_if_statement(j, &e, &key))
                continue;
            *ret = key;
            if (sl_testimony_key_is_confirmed(&e))
                return true;
            found = true;
            break;
        }
    }
    return found;
}

/* ---- Converting between a statement's id and its "text-" name ---- */

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct sl_id));
}

void sl_testimony_key_ids_clear(struct sl_testimony_key_ids *ids)
{
    free(ids->at);
    *ids = (struct sl_testimony_key_ids){ 0 };
}

sl_rc sl_testimony_key_ids_read(struct sl_journal *j, struct sl_testimony_key_ids *ret,
                                struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_locker_key key;
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        void *at = ret->at;
        if (!sl_testimony_key_read_if_statement(j, &e, &key))
            continue;
        SL_TRY(sl_array_grow(&at, ret->count, &ret->capacity, sizeof *ret->at, err));
        ret->at = at;
        ret->at[ret->count++] = key.locker;
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, compare_ids);
    for (size_t i = 0; i < ret->count; i++)
        if (count == 0 || !sl_id_equal(&ret->at[count - 1], &ret->at[i]))
            ret->at[count++] = ret->at[i];
    ret->count = count;
    return sl_journal_io_status(j, err);
}

static void format_statement_name(const struct sl_id *id, size_t bytes,
                                  char ret[SL_TESTIMONY_KEY_NAME_SIZE])
{
    char hex[SL_HEX_LEN(SL_ID_BYTES) + 1] = "";

    sl_hex_encode((struct sl_view){ id->bytes, bytes }, hex);
    (void)snprintf(ret, SL_TESTIMONY_KEY_NAME_SIZE, NAME_PREFIX "%.32s", hex);
}

void sl_testimony_key_full_name(const struct sl_id *id, char ret[SL_TESTIMONY_KEY_NAME_SIZE])
{
    format_statement_name(id, SL_ID_BYTES, ret);
}

void sl_testimony_key_short_name(const struct sl_testimony_key_ids *ids, const struct sl_id *id,
                                 char ret[SL_TESTIMONY_KEY_NAME_SIZE])
{
    size_t same_prefix = 0;

    for (size_t i = 0; i < ids->count; i++)
        same_prefix += memcmp(ids->at[i].bytes, id->bytes, SHORT_NAME_ID_BYTES) == 0 ? 1 : 0;
    format_statement_name(id, same_prefix > 1 ? SL_ID_BYTES : SHORT_NAME_ID_BYTES, ret);
}

/* An ambiguous name is refused, because an attacker can try session keys until the eight digits of
 * a short name match somebody else's statement (TELL-12). */
static sl_rc find_statement_id_by_name(const struct sl_testimony_key_ids *ids, const char *name,
                                       struct sl_id *ret, struct sl_err *err)
{
    const size_t len = strlen(name);
    size_t count = 0;

    for (size_t i = 0;
         i < ids->count && len >= strlen(NAME_PREFIX) + SL_HEX_LEN(SHORT_NAME_ID_BYTES); i++) {
        char full_name[SL_TESTIMONY_KEY_NAME_SIZE];
        format_statement_name(&ids->at[i], SL_ID_BYTES, full_name);
        if (strncmp(full_name, name, len) != 0)
            continue;
        *ret = ids->at[i];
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
                   sl_printable(name).text);
}

/* ---- Adding statements to the vault's lockers ---- */

/* Sets the locker index in the requests for this statement, which were parsed before the vault had
 * it. */
static sl_rc link_requests_to_locker(struct sl_journal *j, const struct sl_locker_info *l,
                                     int locker, struct sl_err *err)
{
    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_journal_entry *e = &j->control.at[i];
        struct sl_request_journal_body request;
        if (e->kind != SL_ENTRY_REQUEST || e->locker >= 0 || e->unread || e->malformed)
            continue;
        SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
        if (sl_request_journal_body_read(sl_buf_view(&body), &request, NULL) == SL_OK &&
            sl_id_equal(&request.locker, &l->id) && request.epoch == l->epoch)
            e->locker = (int16_t)locker;
    }
    return SL_OK;
}

static sl_rc add_statement_as_locker(struct sl_production *prod, const struct sl_locker_key *key,
                                     const char *name, struct sl_err *err)
{
    struct sl_vault *v = prod->vault;
    int locker = (int)v->locker_count;

    if (v->locker_count == SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot use more than %u lockers and testimonies at once"),
                       SL_LOCKERS_MAX);
    struct sl_locker_info *l = &v->lockers[locker];
    *l = (struct sl_locker_info){ .id = key->locker, .epoch = key->epoch };
    (void)snprintf(l->alias, sizeof l->alias, "%s", name);
    SL_TRY(sl_age_recipient_parse(sl_view_of(key->recipient), &l->recipient, err));
    v->locker_identities[locker] = NULL;
    SL_TRY(sl_only_io_error(
        sl_locker_keys_load(prod->home, v, locker, &v->locker_identities[locker], err)));
    v->locker_count++;
    return SL_OK;
}

/* A statement that was not unlocked here gets no locker slot, and its key is not even parsed. So no
 * entry that anybody writes can prevent reading and reviewing the testimony record. */
static sl_rc add_unlocked_statements(struct sl_production *prod, struct sl_journal *j,
                                     const struct sl_testimony_key_ids *ids, struct sl_err *err)
{
    for (size_t i = 0; i < ids->count; i++) {
        struct sl_locker_key key;
        char name[SL_TESTIMONY_KEY_NAME_SIZE];
        if (sl_vault_find_locker_by_id(prod->vault, &ids->at[i], 0) >= 0 ||
            !sl_locker_keys_has_key(prod->home, prod->vault, &ids->at[i], 0) ||
            !sl_testimony_key_find(j, &ids->at[i], &key))
            continue;
        sl_testimony_key_short_name(ids, &key.locker, name);
        SL_TRY(add_statement_as_locker(prod, &key, name, err));
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_testimony_keys_add_as_lockers(struct sl_production *prod, struct sl_journal *j,
                                       const char *name, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_key_ids) ids = { 0 };
    struct sl_locker_key key;
    struct sl_id id;

    SL_TRY(sl_testimony_key_ids_read(j, &ids, err));
    if (name == NULL)
        return add_unlocked_statements(prod, j, &ids, err);
    SL_TRY(find_statement_id_by_name(&ids, name, &id, err));
    if (!sl_testimony_key_find(j, &id, &key))
        return sl_fail(err, SL_E_RETRY,
                       _("no reachable keeper returns '%s', the testimony that you named\n"
                         "  try again when more keepers are reachable"),
                       name);
    SL_TRY(add_statement_as_locker(prod, &key, name, err));
    const int locker = (int)prod->vault->locker_count - 1;
    return link_requests_to_locker(j, &prod->vault->lockers[locker], locker, err);
}
