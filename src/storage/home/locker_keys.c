/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, loads and deletes the keys of lockers that were unlocked in a home or granted to it.
 */
#include "home/locker_keys.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/keys.h"
#include "home/secret_files.h"

#define NAME_ROOM (SL_DRAWER_NAME_MAX + 1)

static const char CLOSED[] = "closed"; /* in the place of an identity */

static void name_by_id(const struct sl_id *locker, uint32_t epoch, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(locker, id);
    (void)snprintf(ret, NAME_ROOM, "%s-%u", id, epoch);
}

static void name_of(const struct sl_vault *v, int locker, char ret[NAME_ROOM])
{
    name_by_id(&v->lockers[locker].id, v->lockers[locker].epoch, ret);
}

static sl_rc judge(const struct sl_vault *v, int locker, const struct sl_age_identity *identity,
                   struct sl_err *err)
{
    const struct sl_locker_info *l = &v->lockers[locker];
    struct sl_age_recipient r;

    sl_age_identity_recipient(identity, &r);
    if (sl_same(r.point, l->recipient.point, sizeof r.point))
        return SL_OK;
    return sl_fail(
        err, SL_E_BROKEN,
        _("this key does not belong to locker '%s', so it cannot decrypt the locker's footage"),
        l->alias);
}

sl_rc sl_opened_keep(struct sl_home *h, const struct sl_vault *v, int locker,
                     const struct sl_age_identity *identity, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(age_identity) *there = NULL;
    char name[NAME_ROOM];

    SL_TRY(judge(v, locker, identity, err));
    sl_rc rc = sl_opened_load(h, v, locker, &there, err);
    if (rc == SL_E_SYSTEM || (rc == SL_OK && there == NULL)) /* it may say, or says: closed */
        return rc;
    SL_TRY(sl_age_identity_text(identity, &text, err));
    struct sl_view bare = { sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
    name_of(v, locker, name);
    return sl_drawer_put(h, v, SL_DRAWER_OPEN, name, bare, err);
}

sl_rc sl_opened_load(struct sl_home *h, const struct sl_vault *v, int locker,
                     struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(age_identity) *identity = NULL;
    char name[NAME_ROOM];

    name_of(v, locker, name);
    SL_TRY(sl_drawer_get(h, v, SL_DRAWER_OPEN, name, &text, err));
    struct sl_view plain = sl_secret_expose(text);
    if (plain.len == strlen(CLOSED) && memcmp(plain.at, CLOSED, plain.len) == 0)
        return SL_OK;
    SL_TRY(sl_age_identity_read(plain, &identity, err));
    SL_TRY(judge(v, locker, identity, err));
    *ret = SL_TAKE(identity);
    return SL_OK;
}

bool sl_opened_has_key(struct sl_home *h, const struct sl_vault *v, const struct sl_id *locker,
                       uint32_t epoch)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];

    name_by_id(locker, epoch, name);
    return sl_drawer_get(h, v, SL_DRAWER_OPEN, name, &text, NULL) == SL_OK &&
           !sl_view_is(sl_secret_expose(text), CLOSED);
}

/* ---- closing ---- */

sl_rc sl_opened_close(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err)
{
    struct sl_view word = sl_view_of(CLOSED);
    char name[NAME_ROOM];

    name_of(v, locker, name);
    sl_rc rc = sl_drawer_put(h, v, SL_DRAWER_OPEN, name, word, err);
    if (rc != SL_OK) /* a full disk has room for less: the key matters more than the word */
        (void)sl_drawer_forget(h, v, SL_DRAWER_OPEN, name, NULL);
    return rc;
}

bool sl_opened_is_closed(struct sl_home *h, const struct sl_vault *v, int locker)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    return sl_opened_load(h, v, locker, &identity, NULL) == SL_OK && identity == NULL;
}

bool sl_opened_id_is_closed(struct sl_home *h, const struct sl_vault *v, const struct sl_id *id)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_ROOM];

    name_by_id(id, 0, name);
    return sl_drawer_get(h, v, SL_DRAWER_OPEN, name, &text, NULL) == SL_OK &&
           sl_view_is(sl_secret_expose(text), CLOSED);
}

bool sl_opened_is_open(struct sl_home *h, const struct sl_vault *v, int locker)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    if (v->person == NULL || sl_vault_holds_lockers(v)) /* its keys stand in the vault itself */
        return v->locker_identities[locker] != NULL;
    return sl_opened_load(h, v, locker, &identity, NULL) == SL_OK && identity != NULL;
}

sl_rc sl_opened_want(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err)
{
    char name[NAME_ROOM];

    if (!sl_opened_is_closed(h, v, locker))
        return SL_OK;
    name_of(v, locker, name);
    return sl_drawer_forget(h, v, SL_DRAWER_OPEN, name, err);
}

/* ---- what earlier versions left ---- */

/* A key that stands in the vault file alone. A home abroad was made with it there, and could not
 * close it; in the home of a person the locker was closed, and the key outlived it. */
static sl_rc settle(struct sl_home *h, const struct sl_vault *v, int locker, bool abroad,
                    struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *kept = NULL;

    sl_rc rc = sl_opened_load(h, v, locker, &kept, err);
    if (rc == SL_OK || rc == SL_E_SYSTEM)
        return rc;
    return !abroad && rc == SL_E_MISSING
               ? sl_opened_close(h, v, locker, err)
               : sl_opened_keep(h, v, locker, v->locker_identities[locker], err);
}

sl_rc sl_opened_tidy(struct sl_home *h, struct sl_vault *v, const struct sl_secret *words,
                     struct sl_err *err)
{
    bool strays = false, abroad = !sl_home_has_person(h);

    if (v->person == NULL || sl_vault_holds_lockers(v))
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++) {
        if (v->locker_identities[i] == NULL)
            continue;
        SL_TRY(settle(h, v, (int)i, abroad, err));
        sl_age_identity_free(SL_TAKE(v->locker_identities[i]));
        strays = true;
    }
    return strays ? sl_home_save(h, v, words, err) : SL_OK;
}
