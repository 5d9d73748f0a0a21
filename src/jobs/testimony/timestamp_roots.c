/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one encrypted file with the root certificate for each timestamp reply that this home has
 * verified.
 */
#include "testimony/timestamp_roots.h"

#include "base/hex.h"
#include "base/message.h"
#include "crypto/timestamp_root.h"
#include "durable/store.h"
#include "format/timestamps.h"

#define FOLDER     "roots"
#define NAME_BYTES 16u
#define NAME_TEXT  (2 * NAME_BYTES + 1)
#define FILE_MAX   (SL_TIMESTAMP_ROOT_MAX + 4096u)

void sl_timestamp_roots_clear(struct sl_timestamp_roots *store)
{
    sl_filestore_free(store->filestore);
    store->filestore = NULL;
}

static sl_rc open_roots_folder(struct sl_timestamp_roots *store, bool create, struct sl_err *err)
{
    struct sl_home *home = store->prod->home;
    struct sl_fd dir = { sl_home_os(home), -1 };

    if (store->filestore != NULL)
        return SL_OK;
    SL_TRY(create ? sl_home_open_or_create_subfolder(home, store->prod->vault, FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(home, store->prod->vault, FOLDER, &dir.fd, err));
    sl_rc rc = sl_filestore_new(sl_home_os(home), dir.fd, &store->filestore, err);
    if (rc != SL_OK)
        sl_fd_clear(&dir);
    return rc;
}

/* The file name is a keyed hash. Otherwise the replies in an export could be matched to a key
 * folder without its passphrase. */
static sl_rc derive_root_file_name(const struct sl_vault *v, struct sl_view reply,
                                   char ret[NAME_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES], keyed[SL_SHA256_BYTES];

    SL_TRY(sl_age_identity_copy_secret(v->journal_identity, &key, err));
    sl_sha256_of(reply, hash);
    sl_timestamp_derive_salt(sl_secret_expose(key), hash, keyed);
    sl_hex_encode((struct sl_view){ keyed, NAME_BYTES }, ret);
    ret[NAME_TEXT - 1] = '\0';
    return SL_OK;
}

sl_rc sl_timestamp_roots_find(struct sl_timestamp_roots *store, struct sl_view reply,
                              struct sl_buf *root, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    const struct sl_vault *v = store->prod->vault;
    char name[NAME_TEXT];

    SL_TRY(open_roots_folder(store, false, err));
    SL_TRY(derive_root_file_name(v, reply, name, err));
    SL_TRY(sl_filestore_read(store->filestore, name, &file, err));
    return sl_age_decrypt(sl_buf_view(&file), &v->journal_identity, 1, root, err);
}

static sl_rc save_encrypted_root_certificate(struct sl_timestamp_roots *store, struct sl_view reply,
                                             struct sl_view root, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    char name[NAME_TEXT];

    SL_TRY(open_roots_folder(store, true, err));
    SL_TRY(derive_root_file_name(store->prod->vault, reply, name, err));
    SL_TRY(sl_age_encrypt(&store->prod->vault->journal_recipient, 1, root, &file, err));
    const struct sl_view bytes = sl_buf_view(&file);
    return sl_filestore_replace(store->filestore, name, &bytes, 1, err);
}

void sl_timestamp_roots_save(struct sl_timestamp_roots *store, struct sl_view reply,
                             struct sl_view root)
{
    struct sl_err cause = { 0 };

    if (save_encrypted_root_certificate(store, reply, root, &cause) == SL_OK || store->warned)
        return;
    store->warned = true;
    sl_warn(store->sl, SL_CAUSE(&cause),
            _("cannot save the root certificate of a timestamp authority in this key folder: %s"),
            cause.text);
}
