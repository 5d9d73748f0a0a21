/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, loads and deletes a trustee's share: one file, protected by the home's passphrase.
 */
#include "base/message.h"
#include "home/internal.h"
#include "home/keys.h"

#define ENCRYPTED_SHARE_MAX 4096u

/* A trustee's share is written only to the first of these files. The older format has both: one is
 * the share, and nobody can decrypt the other. */
static const char *const FILE_NAMES[] = { "share-1.age", "share-2.age" };
#define SHARE_FILES (sizeof FILE_NAMES / sizeof *FILE_NAMES)

/* Encrypts with the new passphrase or, if there is none, to the person's key. */
static sl_rc encrypt_share(struct sl_home *h, const struct sl_vault *v, struct sl_view share,
                           const struct sl_home_passphrase_change *c, struct sl_buf *ret,
                           struct sl_err *err)
{
    struct sl_age_recipient recipient;

    if (c->new != NULL) {
        unsigned work_factor = 0;
        SL_TRY(sl_home_choose_work_factor(h, c->low_memory, &work_factor, err));
        return sl_home_passphrase_encrypt(share, c->new, work_factor, ret, err);
    }
    sl_age_identity_to_recipient(v->person, &recipient);
    *ret = sl_buf_upto(ENCRYPTED_SHARE_MAX);
    return sl_age_encrypt(&recipient, 1, share, ret, err);
}

sl_rc sl_home_share_store_with_new_passphrase(struct sl_home *h, const struct sl_vault *v,
                                              const struct sl_secret *share,
                                              const struct sl_home_passphrase_change *c,
                                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = { 0 };
    char path[SL_HOME_SUBPATH_MAX];

    SL_TRY(encrypt_share(h, v, sl_secret_expose(share), c, &encrypted, err));
    const struct sl_view bytes = sl_buf_view(&encrypted);
    sl_home_production_path(v, FILE_NAMES[0], path);
    SL_TRY(sl_note(err, sl_filestore_replace(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path));
    /* The second file is removed only now, because it may have held the only copy of the share. */
    sl_home_production_path(v, FILE_NAMES[1], path);
    sl_rc rc = sl_filestore_remove(h->store, path, err);
    return rc == SL_E_MISSING
               ? SL_OK
               : sl_note(err, rc, _("writing to the key folder '%s'"), h->display_path);
}

sl_rc sl_home_share_store(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_secret *share, const struct sl_secret *passphrase,
                          bool low_memory, struct sl_err *err)
{
    return sl_home_share_store_with_new_passphrase(
        h, v, share, &(struct sl_home_passphrase_change){ NULL, passphrase, low_memory }, err);
}

static sl_rc decrypt_share_file(struct sl_home *h, const struct sl_vault *v, const char *path,
                                const struct sl_secret *passphrase, struct sl_secret **ret,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(ENCRYPTED_SHARE_MAX);
    struct sl_age_identity *const identities[] = { v->person };

    if (passphrase != NULL)
        return sl_home_read_encrypted_file(h, path, passphrase, ret, err);
    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("cannot decrypt the trustee's share: this key folder has no personal key"));
    SL_TRY(sl_filestore_read(h->store, path, &file, err));
    return sl_age_decrypt_to_secret(sl_buf_view(&file), identities, 1, ret, err);
}

sl_rc sl_home_share_load(struct sl_home *h, const struct sl_vault *v,
                         const struct sl_secret *passphrase, struct sl_secret **ret,
                         struct sl_err *err)
{
    unsigned missing = 0;

    for (unsigned i = 0; i < SHARE_FILES; i++) {
        char path[SL_HOME_SUBPATH_MAX];
        sl_home_production_path(v, FILE_NAMES[i], path);
        sl_rc rc = decrypt_share_file(h, v, path, passphrase, ret, err);
        if (rc == SL_OK || rc == SL_E_SYSTEM)
            return rc;
        missing += rc == SL_E_MISSING ? 1 : 0;
    }
    if (missing == SHARE_FILES)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("trustee-needed"),
                          _("this key folder holds no share: it does not belong to a trustee"));
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("key-damaged"),
        _("the share in this key folder cannot be decrypted\n"
          "  use a copy of the key folder, or accept the invitation again in another key folder"));
}

sl_rc sl_home_share_delete(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    unsigned missing = 0;

    for (unsigned i = 0; i < SHARE_FILES; i++) {
        char path[SL_HOME_SUBPATH_MAX];
        sl_home_production_path(v, FILE_NAMES[i], path);
        sl_rc rc = sl_filestore_remove(h->store, path, err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_note(err, rc, _("deleting the share in the key folder '%s'"),
                           h->display_path);
        missing += rc == SL_E_MISSING ? 1 : 0;
    }
    return missing < SHARE_FILES ? SL_OK : SL_E_MISSING;
}
