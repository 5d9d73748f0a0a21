/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores each file as a salt, the ciphertext and a tag.
 */
#include "home/parcel_files.h"

#include "crypto/aead.h"
#include "crypto/derive.h"
#include "durable/store.h"

#define SALT_BYTES 32u

/* A zero nonce is safe, because each salt gives a key that encrypts only one message. */
static const uint8_t NONCE[SL_AEAD_NONCE_BYTES];

void sl_parcel_file_content_clear(struct sl_parcel_file_content *content)
{
    sl_buf_clear(&content->storage);
}

static void derive_file_key(const struct sl_vault *v, const struct sl_parcel_file *file,
                            const uint8_t salt[SALT_BYTES], uint8_t ret[SL_AEAD_KEY_BYTES])
{
    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ salt, SALT_BYTES },
                   sl_view_of(file->key_label), ret, SL_AEAD_KEY_BYTES);
}

static sl_rc open_folder(struct sl_home *home, const struct sl_vault *v, bool create,
                         struct sl_filestore **ret, struct sl_err *err)
{
    SL_AUTO_FD dir = { sl_home_os(home), -1 };

    SL_TRY(create ? sl_home_open_or_create_subfolder(home, v, SL_PARCEL_FILES_FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(home, v, SL_PARCEL_FILES_FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(dir.os, dir.fd, ret, err));
    dir.fd = -1; /* The file store now owns the descriptor. */
    return SL_OK;
}

static bool decrypt_in_place(const struct sl_vault *v, const struct sl_parcel_file *file,
                             struct sl_buf *stored, struct sl_view *ret)
{
    uint8_t key[SL_AEAD_KEY_BYTES];

    if (stored->len < SALT_BYTES + SL_AEAD_TAG_BYTES)
        return false;
    uint8_t *text = stored->at + SALT_BYTES;
    *ret = (struct sl_view){ text, stored->len - SALT_BYTES - SL_AEAD_TAG_BYTES };
    derive_file_key(v, file, stored->at, key);
    const bool is_authentic = sl_aead_open_oneshot(key, NONCE, *ret, text + ret->len, text);
    sl_wipe(key, sizeof key);
    return is_authentic;
}

sl_rc sl_parcel_file_load(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_parcel_file_content *ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;

    *ret = (struct sl_parcel_file_content){ .storage = sl_buf_upto(SALT_BYTES + file->max_bytes +
                                                                   SL_AEAD_TAG_BYTES) };
    sl_rc rc = open_folder(home, v, false, &store, err);
    if (rc == SL_OK)
        rc = sl_filestore_read(store, file->name, &ret->storage, err);
    if (rc == SL_OK)
        ret->state = decrypt_in_place(v, file, &ret->storage, &ret->plain) ? SL_PARCEL_FILE_READ
                                                                           : SL_PARCEL_FILE_DAMAGED;
    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_parcel_file_save(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_buf *plain,
                          struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    uint8_t salt[SALT_BYTES], key[SL_AEAD_KEY_BYTES], tag[SL_AEAD_TAG_BYTES];

    SL_TRY(open_folder(home, v, true, &store, err));
    sl_random_bytes(salt, sizeof salt);
    derive_file_key(v, file, salt, key);
    sl_aead_seal_oneshot(key, NONCE, sl_buf_view(plain), plain->at, tag);
    sl_wipe(key, sizeof key);
    const struct sl_view pieces[] = { { salt, sizeof salt },
                                      sl_buf_view(plain),
                                      { tag, sizeof tag } };
    return sl_filestore_replace(store, file->name, pieces, 3, err);
}
