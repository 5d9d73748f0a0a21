/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, loads and deletes the keys of lockers that were unlocked in a home or granted to it.
 */
#include "home/locker_keys.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "home/internal.h"
#include "home/keys.h"
#include "home/secret_files.h"

#define NAME_SIZE (SL_SECRET_FILE_NAME_MAX + 1)

/* The file of a locked locker contains this text instead of a key. */
static const char LOCK_MARK[] = "closed";

static void key_file_name_for_id(const struct sl_id *locker, uint32_t epoch, char ret[NAME_SIZE])
{
    char id[SL_ID_TEXT];

    sl_id_text(locker, id);
    (void)snprintf(ret, NAME_SIZE, "%s-%u", id, epoch);
}

static void key_file_name(const struct sl_vault *v, int locker, char ret[NAME_SIZE])
{
    key_file_name_for_id(&v->lockers[locker].id, v->lockers[locker].epoch, ret);
}

static sl_rc check_key_matches_locker(const struct sl_vault *v, int locker,
                                      const struct sl_age_identity *identity, struct sl_err *err)
{
    const struct sl_locker_info *l = &v->lockers[locker];
    struct sl_age_recipient r;

    sl_age_identity_to_recipient(identity, &r);
    if (sl_constant_time_equal(r.point, l->recipient.point, sizeof r.point))
        return SL_OK;
    return sl_fail(
        err, SL_E_BROKEN,
        _("this key does not belong to locker '%s', so it cannot decrypt the locker's footage"),
        l->alias);
}

sl_rc sl_locker_keys_store_unless_locked(struct sl_home *h, const struct sl_vault *v, int locker,
                                         const struct sl_age_identity *identity, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(age_identity) *existing = NULL;
    char name[NAME_SIZE];

    SL_TRY(check_key_matches_locker(v, locker, identity, err));
    sl_rc rc = sl_locker_keys_load(h, v, locker, &existing, err);
    /* The key file is not overwritten if it holds the lock mark, or if it is unreadable and might
     * hold that mark. */
    if (sl_is_io_error(rc) || (rc == SL_OK && existing == NULL))
        return rc;
    SL_TRY(sl_age_identity_to_text(identity, &text, err));
    struct sl_view key_text = { sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
    key_file_name(v, locker, name);
    return sl_secret_file_store(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, key_text, err);
}

sl_rc sl_locker_keys_load(struct sl_home *h, const struct sl_vault *v, int locker,
                          struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(age_identity) *identity = NULL;
    char name[NAME_SIZE];

    key_file_name(v, locker, name);
    SL_TRY(sl_secret_file_load(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, &text, err));
    struct sl_view plain = sl_secret_expose(text);
    if (plain.len == strlen(LOCK_MARK) && memcmp(plain.at, LOCK_MARK, plain.len) == 0)
        return SL_OK;
    SL_TRY(sl_age_identity_parse(plain, &identity, err));
    SL_TRY(check_key_matches_locker(v, locker, identity, err));
    *ret = SL_TAKE(identity);
    return SL_OK;
}

bool sl_locker_keys_has_key(struct sl_home *h, const struct sl_vault *v, const struct sl_id *locker,
                            uint32_t epoch)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_SIZE];

    key_file_name_for_id(locker, epoch, name);
    const sl_rc rc = sl_secret_file_load(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, &text, NULL);
    /* An unreadable file counts, so that the caller loads it and reports the error. */
    return rc == SL_OK ? !sl_view_is(sl_secret_expose(text), LOCK_MARK) : sl_is_io_error(rc);
}

/* ---- locking a locker ---- */

sl_rc sl_locker_keys_replace_with_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker,
                                            struct sl_err *err)
{
    struct sl_view mark = sl_view_of(LOCK_MARK);
    char name[NAME_SIZE];

    key_file_name(v, locker, name);
    sl_rc rc = sl_secret_file_store(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, mark, err);
    /* If the mark cannot be written, as on a full disk, the file is deleted. Removing the key
     * matters more than leaving the mark. */
    if (rc != SL_OK)
        (void)sl_secret_file_delete(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, NULL);
    return rc;
}

bool sl_locker_keys_has_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    return sl_locker_keys_load(h, v, locker, &identity, NULL) == SL_OK && identity == NULL;
}

bool sl_locker_keys_id_has_lock_mark(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_id *id)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char name[NAME_SIZE];

    key_file_name_for_id(id, 0, name);
    return sl_secret_file_load(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, &text, NULL) == SL_OK &&
           sl_view_is(sl_secret_expose(text), LOCK_MARK);
}

sl_rc sl_locker_keys_remove_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker,
                                      struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    char name[NAME_SIZE];

    const sl_rc rc = sl_locker_keys_load(h, v, locker, &identity, err);
    if (rc != SL_OK || identity != NULL)
        return sl_only_io_error(rc);
    key_file_name(v, locker, name);
    return sl_secret_file_delete(h, v, SL_SECRET_DIR_LOCKER_KEYS, name, err);
}

/* ---- moving locker keys from an older vault file to their own files ---- */

/* Handles a locker key that is only in an older vault file. A key folder for abroad was created
 * with the key there and could not lock the locker, so the key is kept. In a person's own key
 * folder, the missing key file means that the owner locked the locker, so it is marked as
 * locked. */
static sl_rc migrate_legacy_key(struct sl_home *h, const struct sl_vault *v, int locker,
                                struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *existing = NULL;

    sl_rc rc = sl_locker_keys_load(h, v, locker, &existing, err);
    if (rc == SL_OK || sl_is_io_error(rc))
        return rc;
    bool has_identity = false;
    SL_TRY(sl_home_has_file(h, SL_HOME_IDENTITY_PLAIN, &has_identity, err));
    if (!has_identity)
        SL_TRY(sl_home_has_file(h, SL_HOME_IDENTITY_ENCRYPTED, &has_identity, err));
    return has_identity && rc == SL_E_MISSING
               ? sl_locker_keys_replace_with_lock_mark(h, v, locker, err)
               : sl_locker_keys_store_unless_locked(h, v, locker, v->locker_identities[locker],
                                                    err);
}

sl_rc sl_locker_keys_migrate_legacy(struct sl_home *h, struct sl_vault *v,
                                    const struct sl_secret *passphrase, struct sl_err *err)
{
    bool any_migrated = false;

    if (v->person == NULL || sl_vault_is_admin_without_trustees(v))
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++) {
        if (v->locker_identities[i] == NULL)
            continue;
        SL_TRY(migrate_legacy_key(h, v, (int)i, err));
        sl_age_identity_free(SL_TAKE(v->locker_identities[i]));
        any_migrated = true;
    }
    return any_migrated ? sl_home_overwrite_vault(h, v, passphrase, err) : SL_OK;
}
