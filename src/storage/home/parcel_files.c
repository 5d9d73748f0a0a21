/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores each file as a salt, the ciphertext and a tag.
 */
#include "home/parcel_files.h"

#include <errno.h>
#include <fcntl.h>

#include "base/message.h"
#include "durable/store.h"
#include "home/state_cipher.h"

#define SALT_BYTES SL_STATE_CIPHER_UNIQUE_BYTES
#define LOCK_FILE  "lock"

void sl_parcel_file_content_clear(struct sl_parcel_file_content *content)
{
    sl_buf_clear(&content->storage);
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

sl_rc sl_parcel_file_load(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_parcel_file_content *ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    const struct sl_state_cipher cipher = { .state_key = v->state_key.bytes,
                                            .label = file->key_label };

    *ret = (struct sl_parcel_file_content){ .storage = sl_buf_upto(SALT_BYTES + file->max_bytes +
                                                                   SL_AEAD_TAG_BYTES) };
    sl_rc rc = open_folder(home, v, false, &store, err);
    if (rc == SL_OK)
        rc = sl_filestore_read(store, file->name, &ret->storage, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    SL_TRY(sl_state_cipher_decrypt_in_place(&cipher, ret->storage.at, ret->storage.len, &ret->plain,
                                            err));
    ret->state = ret->plain.at != NULL ? SL_PARCEL_FILE_READ : SL_PARCEL_FILE_DAMAGED;
    return SL_OK;
}

sl_rc sl_parcel_file_save(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_buf *plain,
                          struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    const struct sl_state_cipher cipher = { .state_key = v->state_key.bytes,
                                            .label = file->key_label };
    uint8_t salt[SALT_BYTES], tag[SL_AEAD_TAG_BYTES];

    SL_TRY(open_folder(home, v, true, &store, err));
    SL_TRY(sl_state_cipher_encrypt(&cipher, sl_buf_view(plain), salt, plain->at, tag, err));
    const struct sl_view pieces[] = { { salt, sizeof salt },
                                      sl_buf_view(plain),
                                      { tag, sizeof tag } };
    return sl_filestore_replace(store, file->name, pieces, 3, err);
}

sl_rc sl_parcel_files_lock(struct sl_home *home, const struct sl_vault *v, struct sl_fd *ret,
                           struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(home);
    SL_AUTO_FD dir = { os, -1 };
    SL_AUTO_FD lock = { os, -1 };

    SL_TRY(sl_home_open_or_create_subfolder(home, v, SL_PARCEL_FILES_FOLDER, &dir.fd, err));
    lock.fd = os->open(os->self, dir.fd, LOCK_FILE, O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);
    if (lock.fd < 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    if (os->lock(os->self, lock.fd) != 0)
        return errno != EWOULDBLOCK
                   ? sl_fail_errno(err, _("cannot lock a file in the key folder"))
                   : sl_fail_as(err, SL_E_RETRY, SL_TAG("busy", .code = "parcels-busy"),
                                _("another command is making parcels on this computer\n"
                                  "  run this one again when it has finished"));
    *ret = lock;
    lock.fd = -1;
    return SL_OK;
}
