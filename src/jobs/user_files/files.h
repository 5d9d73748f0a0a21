/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes the small files that people exchange: contact files, invitations, requests,
 * answers and kits. Reads have a size limit. A file is never overwritten, and gets its name only
 * when it is complete (stream.h).
 */
#pragma once

#include "base/bytes.h"
#include "context/library_state.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "format/contact.h"
#include "quorum/armor.h"
#include "user_files/incoming.h"

/* Appends a whole file ("-": standard input) to *ret, up to the buffer's limit. `file_description`
 * names the kind of file in the error if it is too large ("message"). */
sl_rc sl_file_read(struct sl *sl, const char *path, const char *file_description,
                   struct sl_buf *ret, struct sl_err *err);
/* Reads a file of 1 to `max` bytes into guarded memory. The caller owns *ret. */
sl_rc sl_file_read_secret(struct sl *sl, const char *path, size_t max, struct sl_secret **ret,
                          struct sl_err *err);
/* Durably writes a new file ("-": standard output). Returns SL_E_USAGE if the file exists. */
sl_rc sl_file_write_new(struct sl *sl, const char *path, struct sl_view bytes, struct sl_err *err);
/* Does the same for a file that only its owner may read (mode 0600). */
sl_rc sl_file_write_private(struct sl *sl, const char *path, struct sl_view bytes,
                            struct sl_err *err);
/* Returns SL_E_USAGE if the file exists. Call it before starting work whose result goes to that
 * file. */
sl_rc sl_file_must_be_new(struct sl *sl, const char *path, struct sl_err *err);

/* Reads the first armoured text of this kind from a message in a file, and ignores any others. */
sl_rc sl_file_read_armored(struct sl *sl, const char *path, enum sl_armor_text_kind kind,
                           struct sl_buf *ret, struct sl_err *err);
/* Decodes text number `index` from a message that was already read. Returns SL_E_MISSING after the
 * last one. If there is no text at all, or it is damaged, the result is SL_E_USAGE, because the
 * user must obtain it again. */
sl_rc sl_file_decode_nth_armored_text(const char *path, struct sl_view message,
                                      enum sl_armor_text_kind kind, size_t index,
                                      struct sl_buf *ret, struct sl_err *err);
/* Writes one armoured text to a new file. */
sl_rc sl_file_write_armored(struct sl *sl, const char *path, enum sl_armor_text_kind kind,
                            struct sl_view bytes, struct sl_err *err);

/* A contact file, as the user specifies it: "[ALIAS=]FILE". */
struct sl_contact_file {
    char alias[SL_ALIAS_MAX + 1]; /* as given, or the file's name, or the name in the file */
    /* the file's name says nothing about the person, so the alias names the invitation */
    bool ignore_file_name;
    char path[SL_PATH_MAX + 1];
    struct sl_contact_info contact;
    char code[SL_CODE_TEXT];
};
sl_rc sl_file_read_contact(struct sl *sl, const char *spec, struct sl_contact_file *ret,
                           struct sl_err *err);
/* Builds the contact file's path with another extension, so that "x/ana.card" becomes
 * "x/ana.invite". If `folder` is given, the result is in that folder. */
sl_rc sl_file_path_from_contact(struct sl *sl, const struct sl_contact_file *c, const char *folder,
                                const char *extension, char *ret, size_t capacity,
                                struct sl_err *err);

/* Encrypts a secret to one recipient, as an armoured age file. This function initialises *ret, and
 * the caller clears it. */
sl_rc sl_file_encrypt_armored(struct sl_view secret, const struct sl_age_recipient *to,
                              struct sl_buf *ret, struct sl_err *err);
/* Decrypts an age file, armoured or not. If the file contains several, it uses the first that
 * `identity` can decrypt. `path` is read into *file, unless *file has content already. */
sl_rc sl_file_read_encrypted(struct sl *sl, const char *path, struct sl_incoming *file,
                             struct sl_age_identity *identity, size_t max, struct sl_secret **ret,
                             struct sl_err *err);
/* Copies the passphrase-encrypted identity with which the key file of a web page begins
 * (docs/format/people.md). For any other file, *ret stays empty. The caller clears it. */
sl_rc sl_file_extract_encrypted_identity(struct sl_view file, struct sl_buf *ret,
                                         struct sl_err *err);

/* Makes `path` absolute, because a relative path would change its meaning in another working
 * folder. Returns SL_E_USAGE if it cannot be resolved or is too long. */
sl_rc sl_file_absolute_path(struct sl *sl, const char *path, char *ret, size_t capacity,
                            struct sl_err *err);

/* Copies the last name of a path; for "." and "..", that of the folder that they mean. */
sl_rc sl_file_last_name(struct sl *sl, const char *path, char *ret, size_t capacity,
                        struct sl_err *err);
/* Copies a path without its last name; "." if it has only one. */
void sl_file_parent_folder(const char *path, char ret[SL_PATH_MAX + 1]);
/* Returns SL_E_SYSTEM if the disk of `folder` is known to have less than `bytes` free. */
sl_rc sl_file_require_free_space(const struct sl *sl, const char *folder, uint64_t bytes,
                                 struct sl_err *err);

/* Finds whether `folder` is `outer` or is inside it, comparing inodes instead of paths. The answer
 * is no if either does not exist, or if this user may not reach one from the other. */
sl_rc sl_file_is_within_folder(const struct sl_os *os, const char *folder, const char *outer,
                               bool *ret, struct sl_err *err);
