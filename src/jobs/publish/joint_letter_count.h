/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder in which names for a joint letter are collected: the letter, and the encrypted names
 * as received, in files of any kind. Nothing is decrypted here.
 */
#pragma once

#include <safelight.h>

#include "context/library_state.h"
#include "signing/joint_letter.h"

#define SL_JOINT_LETTER_FILE "LETTER.txt"

struct sl_joint_encrypted_name {
    uint8_t ciphertext[SL_JOINT_ENCRYPTED_BYTES];
    char *path; /* the first file in which it was found */
};
struct sl_joint_collection {
    struct sl_joint_encrypted_name *names;
    size_t count, capacity;
};
/* Finds every encrypted name, and sets the four counts in *ret. Warns about anything that is not a
 * name. The caller clears *collected, also after a failure. */
sl_rc sl_joint_collect_encrypted_names(struct sl *sl, const char *folder,
                                       struct sl_joint_collection *collected,
                                       struct sl_joint_counted *ret, struct sl_err *err);
void sl_joint_collection_clear(struct sl_joint_collection *collected);

struct sl_joint_letter_file {
    char path[SL_PATH_MAX + 1];
    struct sl_joint_promise promise;
    uint8_t hash[SL_SHA256_BYTES];
};
/* Reads the letter at `letter_path` or, if that is NULL, the one in the folder. Its signatures are
 * not checked. */
sl_rc sl_joint_letter_file_read(struct sl *sl, const char *folder, const char *letter_path,
                                struct sl_joint_letter_file *ret, struct sl_err *err);
/* Reads the encrypted names for that letter, and fills in *ret. Returns SL_E_RETRY if there are too
 * few to decrypt them. */
sl_rc sl_joint_collect_enough_names(struct sl *sl, const char *folder,
                                    const struct sl_joint_letter_file *letter,
                                    struct sl_joint_collection *collected,
                                    struct sl_joint_counted *ret, struct sl_err *err);
