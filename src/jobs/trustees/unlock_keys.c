/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores in the home the key that decrypts the answers to each unlock request, finds it by file
 * name, and deletes the keys, requests and answers when the locker is locked.
 */
#include <stdio.h>
#include <string.h>

#include "home/secret_files.h"
#include "trustees/unlock_answers.h"

#define NAME_ROOM (SL_DRAWER_NAME_MAX + 1)

/* "k-LOCKER-EPOCH-": what the keys of one locker's requests have in common. */
static size_t keys_of(const struct sl_id *locker, uint32_t epoch, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(locker, id);
    return (size_t)snprintf(ret, NAME_ROOM, "k-%s-%u-", id, epoch);
}

static void key_name(const struct sl_request *r, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];
    size_t used = keys_of(&r->locker, r->locker_epoch, ret);

    sl_id_text(&r->id, id);
    (void)snprintf(ret + used, NAME_ROOM - used, "%s", id);
}

/* ---- keys ---- */

static void name_recipient(const struct sl_age_identity *identity, char ret[SL_AGE_RECIPIENT_TEXT])
{
    struct sl_age_recipient r;

    sl_age_identity_recipient(identity, &r);
    sl_age_recipient_text(&r, ret);
}

sl_rc sl_asked_draw_key(struct sl_vault_open *o, struct sl_request *r, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *key = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];

    SL_TRY(sl_age_identity_new(&key, err));
    SL_TRY(sl_age_identity_text(key, &text, err));
    key_name(r, name);
    struct sl_view bare = { sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
    SL_TRY(sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name, bare, err));
    name_recipient(key, r->recipient);
    return SL_OK;
}

sl_rc sl_asked_find_key(struct sl_vault_open *o, struct asked_request *r, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *key = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM], recipient[SL_AGE_RECIPIENT_TEXT];

    name_recipient(o->vault->person, recipient);
    if (strcmp(recipient, r->request.recipient) == 0) {
        r->opens = o->vault->person;
        return SL_OK;
    }
    key_name(&r->request, name);
    sl_rc rc = sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &text, err);
    if (rc == SL_E_SYSTEM)
        return rc;
    if (rc != SL_OK || sl_age_identity_read(sl_secret_expose(text), &key, NULL) != SL_OK)
        return SL_OK;
    name_recipient(key, recipient);
    r->drawn = strcmp(recipient, r->request.recipient) == 0;
    r->opens = r->drawn ? SL_TAKE(key) : NULL;
    return SL_OK;
}

/* ---- forgetting ---- */

struct forgetting {
    struct sl_vault_open *open;
    const struct sl_locker_info *locker;
    char keys[NAME_ROOM];
    size_t keys_len;
    unsigned found, key_count;
};

/* Whether this is a request, or an answer, that was kept as it went or came. One that is damaged
 * is about nothing: nobody reads it. */
static sl_rc is_about(const struct forgetting *f, const char *name, bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_request r;
    struct sl_answer a;

    sl_rc rc = sl_drawer_get(f->open->home, f->open->vault, SL_DRAWER_ASKED, name, &bytes, err);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    if (strncmp(name, "r-", 2) == 0)
        *ret = sl_request_read(sl_secret_expose(bytes), &r, NULL) == SL_OK &&
               sl_id_same(&r.locker, &f->locker->id) && r.locker_epoch == f->locker->epoch;
    if (strncmp(name, "a-", 2) == 0)
        *ret = sl_answer_read(sl_secret_expose(bytes), &a, NULL) == SL_OK &&
               sl_id_same(&a.locker, &f->locker->id) && a.locker_epoch == f->locker->epoch;
    return SL_OK;
}

static sl_rc forget_one(void *who, const char *name, struct sl_err *err)
{
    struct forgetting *f = who;
    bool key = strncmp(name, f->keys, f->keys_len) == 0, about = key;

    if (!key)
        SL_TRY(is_about(f, name, &about, err));
    if (!about)
        return SL_OK;
    SL_TRY(sl_drawer_forget(f->open->home, f->open->vault, SL_DRAWER_ASKED, name, err));
    f->found++;
    f->key_count += key ? 1 : 0;
    return SL_OK;
}

sl_rc sl_asked_forget(struct sl_vault_open *o, int locker, unsigned *keys, struct sl_err *err)
{
    struct forgetting f = { .open = o, .locker = &o->vault->lockers[locker] };

    f.keys_len = keys_of(&f.locker->id, f.locker->epoch, f.keys);
    do { /* a folder that is changed while it is listed may pass over a name */
        f.found = 0;
        SL_TRY(sl_drawer_list(o->home, o->vault, SL_DRAWER_ASKED, forget_one, &f, err));
    } while (f.found > 0);
    *keys = f.key_count;
    return SL_OK;
}
