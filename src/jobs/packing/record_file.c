/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the record of parcels in the key folder, encrypted under the state key.
 */
#include <errno.h>
#include <fcntl.h>

#include "base/message.h"
#include "crypto/aead.h"
#include "durable/store.h"
#include "packing/record.h"

#define FOLDER      "parcels"
#define RECORD_FILE "record"
#define LOCK_FILE   "lock"
#define SALT_BYTES  32u

/* A zero nonce is safe, because each salt gives a key that encrypts only one message. */
static const uint8_t NONCE[SL_AEAD_NONCE_BYTES];

static void derive_parcel_record_key(const struct sl_vault *v, const uint8_t salt[SALT_BYTES],
                                     uint8_t ret[SL_AEAD_KEY_BYTES])
{
    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ salt, SALT_BYTES },
                   sl_view_of("safelight/1 parcel record"), ret, SL_AEAD_KEY_BYTES);
}

static sl_rc open_parcel_record_filestore(struct sl_home *home, const struct sl_vault *v,
                                          struct sl_filestore **ret, struct sl_err *err)
{
    SL_AUTO_FD dir = { sl_home_os(home), -1 };

    SL_TRY(sl_home_open_subfolder(home, v, FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(dir.os, dir.fd, ret, err));
    dir.fd = -1; /* The file store now owns the descriptor. */
    return SL_OK;
}

static bool decrypt_in_place(const struct sl_vault *v, struct sl_buf *file, struct sl_view *ret)
{
    uint8_t key[SL_AEAD_KEY_BYTES];

    if (file->len < SALT_BYTES + SL_AEAD_TAG_BYTES)
        return false;
    uint8_t *text = file->at + SALT_BYTES;
    *ret = (struct sl_view){ text, file->len - SALT_BYTES - SL_AEAD_TAG_BYTES };
    derive_parcel_record_key(v, file->at, key);
    const bool is_authentic = sl_aead_open_oneshot(key, NONCE, *ret, text + ret->len, text);
    sl_wipe(key, sizeof key);
    return is_authentic;
}

sl_rc sl_parcel_record_load(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *ret, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    SL_AUTO_CLEAR(buf) file =
        sl_buf_upto(SALT_BYTES + SL_PARCEL_RECORD_BYTES_MAX + SL_AEAD_TAG_BYTES);
    struct sl_view plain;

    sl_rc rc = open_parcel_record_filestore(home, v, &store, err);
    if (rc == SL_OK)
        rc = sl_filestore_read(store, RECORD_FILE, &file, err);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    if (rc == SL_OK && decrypt_in_place(v, &file, &plain))
        return sl_parcel_record_decode(plain, ret, err);
    *ret = (struct sl_parcel_record){ .was_damaged = rc == SL_OK };
    sl_parcel_record_start_new_series(ret);
    return SL_OK;
}

sl_rc sl_parcel_record_lock(struct sl_home *home, const struct sl_vault *v, struct sl_fd *ret,
                            struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(home);
    SL_AUTO_FD dir = { os, -1 };
    SL_AUTO_FD lock = { os, -1 };

    SL_TRY(sl_home_open_or_create_subfolder(home, v, FOLDER, &dir.fd, err));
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

sl_rc sl_parcel_record_save(struct sl_home *home, const struct sl_vault *v,
                            const struct sl_parcel_record *r, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);
    uint8_t salt[SALT_BYTES], key[SL_AEAD_KEY_BYTES], tag[SL_AEAD_TAG_BYTES];

    SL_TRY(open_parcel_record_filestore(home, v, &store, err));
    SL_TRY(sl_parcel_record_encode(r, &text, err));
    sl_random_bytes(salt, sizeof salt);
    derive_parcel_record_key(v, salt, key);
    sl_aead_seal_oneshot(key, NONCE, sl_buf_view(&text), text.at, tag);
    sl_wipe(key, sizeof key);
    const struct sl_view pieces[] = { { salt, sizeof salt },
                                      sl_buf_view(&text),
                                      { tag, sizeof tag } };
    return sl_note(err, sl_filestore_replace(store, RECORD_FILE, pieces, 3, err),
                   _("the record of parcels could not be saved in the key folder"));
}
