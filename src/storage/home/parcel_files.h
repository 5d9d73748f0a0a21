/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The files in a key folder's `parcels/`, each encrypted under the state key (state_cipher.h).
 *
 * packing/record.h has the layout of `record`, standing_messages.h that of `message`, PSEND-6 that
 * of `origin`, and docs/format/cut-request.md those of `request` and `awaited`.
 */
#pragma once

#include "home/home.h"

#define SL_PARCEL_FILES_FOLDER "parcels"

struct sl_parcel_file {
    const char *name;
    const char *key_label; /* keeps one file from passing for another */
    size_t max_bytes;      /* of the plaintext */
};

enum sl_parcel_file_state { SL_PARCEL_FILE_ABSENT, SL_PARCEL_FILE_DAMAGED, SL_PARCEL_FILE_READ };

struct sl_parcel_file_content {
    enum sl_parcel_file_state state;
    struct sl_view plain;
    struct sl_buf storage;
};
void sl_parcel_file_content_clear(struct sl_parcel_file_content *content);

/* It writes nothing. The caller clears *ret, even after a failure. */
sl_rc sl_parcel_file_load(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_parcel_file_content *ret,
                          struct sl_err *err);
/* Durably replaces the file. It encrypts `plain` in place. */
sl_rc sl_parcel_file_save(struct sl_home *home, const struct sl_vault *v,
                          const struct sl_parcel_file *file, struct sl_buf *plain,
                          struct sl_err *err);
/* Takes the lock that a writer of `record` or `message` must hold from loading to saving.
 * SL_E_RETRY: another command has it. */
sl_rc sl_parcel_files_lock(struct sl_home *home, const struct sl_vault *v, struct sl_fd *ret,
                           struct sl_err *err);
