/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes letters as files: LETTER.txt, and its signatures LETTER.1.sig, LETTER.2.sig and
 * so on in the same folder.
 */
#pragma once

#include "base/limits.h"
#include "context/library_state.h"
#include "crypto/ssh_sign.h"
#include "signing/classify.h"
#include "signing/letter.h"

/* Reads the letter `job->text` in the form in which it will be signed, and validates it. `path`
 * receives the letter's location during signing. That is `job->out` if given, and the caller then
 * writes the letter there. */
sl_rc sl_letter_read_for_signing(struct sl *sl, const struct sl_sign_letter *job,
                                 struct sl_buf *letter, char path[SL_PATH_MAX + 1],
                                 struct sl_err *err);
/* Works like sl_classify_text(), but also refuses a text that contains a request to unlock a
 * locker, because `approve --in` would treat it as that request. */
sl_rc sl_letter_classify_for_signing(struct sl_view text, struct sl_text_class *class,
                                     struct sl_err *err);
/* Does the same for `sign` and `letter make`, which accept no release, withdrawal or signers
 * file. */
sl_rc sl_letter_check_signable(struct sl_view letter, struct sl_err *err);

/* Reads a file that may hold a letter and converts it to UTF-8, because some editors save
 * UTF-16. */
sl_rc sl_letter_read_as_utf8(struct sl *sl, const char *path, struct sl_buf *ret,
                             struct sl_err *err);
/* Reads a letter and undoes the changes that mail programs make. */
sl_rc sl_letter_read_normalised(struct sl *sl, const char *path, struct sl_buf *ret,
                                bool *normalised, struct sl_err *err);
/* Reads a signers file and undoes the changes made by programs that saved or sent it, because
 * sl_signers_file_read() checks every byte. */
sl_rc sl_letter_read_signers_file(struct sl *sl, const char *path, struct sl_buf *ret,
                                  struct sl_err *err);
sl_rc sl_letter_normalise_signers_file(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* Builds the path of a letter's signature `number`. */
sl_rc sl_letter_signature_path(const char *text_path, unsigned number, char ret[SL_PATH_MAX + 1],
                               struct sl_err *err);
/* Sets *ret if a small file with exactly these bytes exists at `path`. */
sl_rc sl_letter_file_equals(struct sl *sl, const char *path, struct sl_view bytes, bool *ret,
                            struct sl_err *err);
/* Writes a small file. Sets *existed if it already existed with these bytes. Returns SL_E_USAGE if
 * a different file is there. */
sl_rc sl_letter_create_file_unless_identical(struct sl *sl, const char *path, struct sl_view bytes,
                                             bool *existed, struct sl_err *err);
/* Does the same for a signature. */
sl_rc sl_letter_write_signature(struct sl *sl, const char *path,
                                const struct sl_ssh_signature *signature, bool *existed,
                                struct sl_err *err);
/* Writes the SHA-256 in hex, as sha256sum prints it. */
void sl_letter_sha256_hex(struct sl_view file, char ret[2 * SL_SHA256_BYTES + 1]);
