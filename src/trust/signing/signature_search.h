/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the signatures of one text, whatever their files are called. Browsers, messengers and
 * mail programs rename files, so a signature with the expected file name is tried first, and any
 * other is recognised by its key and by the text that it signs. No I/O: the command and the browser
 * page share this code.
 */
#pragma once

#include "signing/verify.h"

struct sl_found { /* must not be moved or copied */
    const struct sl_voice_file *voice;
    struct sl_view text;                  /* as received */
    struct sl_view view[SL_TRUSTEES_MAX]; /* signature i at index i - 1, for sl_text_weigh() */
    struct sl_weighed have;               /* result of verifying `view` */
    uint32_t unnamed;                     /* bit i: signature i was found by its content */
    unsigned others;                      /* signatures by these signers over other texts */
    char file[SL_TRUSTEES_MAX][SL_SSH_SIGNATURE_TEXT + 1];
};

/* Starts with the signatures that have the expected file names. `v`, `text` and `named` are
 * borrowed. */
sl_rc sl_found_begin(struct sl_found *f, const struct sl_voice_file *v, struct sl_view text,
                     const struct sl_view named[SL_TRUSTEES_MAX], struct sl_err *err);
/* Tries a signature from a file of any name. It is used if it is valid for the text and its signer
 * has no valid signature yet. */
sl_rc sl_found_try(struct sl_found *f, const struct sl_ssh_signature *s, struct sl_err *err);
/* Returns true if more signatures would change nothing. */
bool sl_found_all(const struct sl_found *f);

/* Returns the number that the signature's key has in this signers file, or 0 if the key is not in
 * the file. */
unsigned sl_voice_number(const struct sl_voice_file *v, const struct sl_ssh_signature *s);
