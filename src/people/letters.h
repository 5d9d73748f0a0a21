/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Letters as files of people: LETTER.txt, and beside it LETTER.1.sig and its kin.
 */
#pragma once

#include "base/limits.h"
#include "crypto/ssh_sign.h"
#include "desk/sl.h"
#include "voice/classify.h"
#include "voice/letter.h"

/* Read the letter of `job->text` as it is to be signed, and judge it. *path is where it lies while
 * people sign it: `job->out` where that is named, and the caller writes it there. */
sl_rc sl_letter_take(struct sl *sl, const struct sl_say *job, struct sl_buf *letter,
                     char path[SL_PATH_MAX + 1], struct sl_err *err);
/* As sl_text_classify(), and refuses a text that contains a request to open a locker: `approve
 * --in` would take it for that request. */
sl_rc sl_text_may_sign(struct sl_view text, struct sl_text_class *class, struct sl_err *err);
/* The same for `say` and `letter make`, which take no release, withdrawal or signers file. */
sl_rc sl_letter_may(struct sl_view letter, struct sl_err *err);

/* A file that may hold a letter, in UTF-8: some editors save UTF-16. */
sl_rc sl_letter_read(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err);
/* A letter as it was before mail. */
sl_rc sl_letter_file(struct sl *sl, const char *path, struct sl_buf *ret, bool *undone,
                     struct sl_err *err);
/* A voice as it was written, whatever saved or sent it: sl_voice_file_read() judges each byte. */
sl_rc sl_letter_voice(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err);
sl_rc sl_letter_voice_of(struct sl_view file, struct sl_buf *ret, struct sl_err *err);

/* Where signature `number` of a letter lies. */
sl_rc sl_letter_signature_path(const char *text, unsigned number, char ret[SL_PATH_MAX + 1],
                               struct sl_err *err);
/* Whether a small file is there with these bytes. */
bool sl_letter_lies(struct sl *sl, const char *path, struct sl_view bytes);
/* Write a small file; *known: it lay there already. SL_E_USAGE where another does. */
sl_rc sl_letter_keep(struct sl *sl, const char *path, struct sl_view bytes, bool *known,
                     struct sl_err *err);
/* The same of a signature. */
sl_rc sl_letter_sign(struct sl *sl, const char *path, const struct sl_ssh_signature *s, bool *known,
                     struct sl_err *err);
/* As sha256sum prints it. */
void sl_letter_hash(struct sl_view file, char ret[2 * SL_SHA256_BYTES + 1]);
