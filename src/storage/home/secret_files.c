/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, reads and lists small secret files in the home, each encrypted with age to the home's
 * owner.
 */
#include "home/secret_files.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/internal.h"

/* The extra bytes are for the age header, the nonce and the tag. */
#define ENCRYPTED_BYTES_MAX (SL_SECRET_FILE_BYTES_MAX + 4096u)
#define SUFFIX              ".age"

static const char *const FOLDERS[] = {
    [SL_SECRET_DIR_LOCKER_KEYS] = "open",
    [SL_SECRET_DIR_REQUESTS] = "asked",
    [SL_SECRET_DIR_PROGRESS] = "begun",
    [SL_SECRET_DIR_LOCKERS] = "lockers",
};

static void build_secret_file_path(const struct sl_vault *v, enum sl_secret_dir dir,
                                   const char *name, char path[SL_HOME_SUBPATH_MAX])
{
    char subpath[SL_SECRET_FILE_NAME_MAX + 16];

    assert(strlen(name) <= SL_SECRET_FILE_NAME_MAX);
    (void)snprintf(subpath, sizeof subpath, "%s/%s%s", FOLDERS[dir], name, SUFFIX);
    sl_home_production_path(v, subpath, path);
}

sl_rc sl_secret_file_derive_name(const struct sl_vault *v, const char *prefix, const char *info,
                                 const uint8_t hash[SL_SHA256_BYTES],
                                 char ret[SL_SECRET_FILE_NAME_MAX + 1], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *person = NULL;
    char hex[SL_ID_TEXT];
    struct sl_id id;

    SL_TRY(sl_age_identity_to_text(v->person, &person, err));
    sl_hkdf_sha256(sl_secret_expose(person), (struct sl_view){ hash, SL_SHA256_BYTES },
                   sl_view_of(info), id.bytes, sizeof id.bytes);
    sl_id_text(&id, hex);
    (void)snprintf(ret, SL_SECRET_FILE_NAME_MAX + 1, "%s%s", prefix, hex);
    return SL_OK;
}

static sl_rc store_secret_file(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                               const char *name, struct sl_view plain,
                               const struct sl_age_identity *next_owner, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(ENCRYPTED_BYTES_MAX);
    struct sl_age_recipient recipients[2];
    char path[SL_HOME_SUBPATH_MAX];

    sl_age_identity_to_recipient(v->person, &recipients[0]);
    if (next_owner != NULL)
        sl_age_identity_to_recipient(next_owner, &recipients[1]);
    SL_TRY(sl_age_encrypt(recipients, next_owner != NULL ? 2 : 1, plain, &encrypted, err));
    struct sl_view bytes = sl_buf_view(&encrypted);
    build_secret_file_path(v, dir, name, path);
    return sl_note(err, sl_filestore_replace(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

sl_rc sl_secret_file_store(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           const char *name, struct sl_view plain, struct sl_err *err)
{
    if (v->person == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot save private data in this key folder: it has no personal key to "
                         "encrypt the data with"));
    return store_secret_file(h, v, dir, name, plain, NULL, err);
}

sl_rc sl_secret_file_load(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                          const char *name, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(ENCRYPTED_BYTES_MAX);
    struct sl_age_identity *const identities[] = { v->person };
    char path[SL_HOME_SUBPATH_MAX];

    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("the key folder does not contain the saved information that this command needs"));
    build_secret_file_path(v, dir, name, path);
    SL_TRY(sl_filestore_read(h->store, path, &encrypted, err));
    return sl_note(err, sl_age_decrypt_to_secret(sl_buf_view(&encrypted), identities, 1, ret, err),
                   _("reading '%s' in the key folder"), path);
}

sl_rc sl_secret_file_add_recipient(struct sl_home *h, const struct sl_vault *v,
                                   enum sl_secret_dir dir, const char *name,
                                   const struct sl_age_identity *next_owner, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_secret_file_load(h, v, dir, name, &plain, err));
    return store_secret_file(h, v, dir, name, sl_secret_expose(plain), next_owner, err);
}

sl_rc sl_secret_file_delete(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                            const char *name, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    build_secret_file_path(v, dir, name, path);
    return sl_filestore_remove(h->store, path, err);
}

struct listing {
    sl_secret_file_fn *callback;
    void *ctx;
};

static sl_rc list_name_without_suffix(void *ctx, const struct sl_os_entry *entry,
                                      struct sl_err *err)
{
    const struct listing *l = ctx;
    size_t len = strlen(entry->name);
    char name[SL_SECRET_FILE_NAME_MAX + 1];

    if (len <= strlen(SUFFIX) || len - strlen(SUFFIX) > SL_SECRET_FILE_NAME_MAX ||
        strcmp(entry->name + len - strlen(SUFFIX), SUFFIX) != 0)
        return SL_OK; /* Safelight did not create a file with such a name, so it is skipped. */
    (void)snprintf(name, sizeof name, "%.*s", (int)(len - strlen(SUFFIX)), entry->name);
    return l->callback(l->ctx, name, err);
}

sl_rc sl_secret_files_list(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           sl_secret_file_fn *callback, void *ctx, struct sl_err *err)
{
    struct listing l = { callback, ctx };
    char path[SL_HOME_SUBPATH_MAX];

    sl_home_production_path(v, FOLDERS[dir], path);
    return sl_filestore_list(h->store, path, list_name_without_suffix, &l, err);
}
