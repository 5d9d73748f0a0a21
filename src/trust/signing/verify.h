/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies who signed a letter, from the letter as received, its signatures, and the signers file
 * that the reader was given earlier. The letter's content is not examined until enough signatures
 * are valid. No I/O: the command and the browser page share this code.
 */
#pragma once

#include "crypto/ssh_sign.h"
#include "signing/letter.h"
#include "signing/signers.h"

enum sl_signed {
    SL_SIGNED_NOT,     /* no signature with this number */
    SL_SIGNED,         /* by this signer's key, over this text */
    SL_SIGNED_OTHER,   /* by this signer's key, over another text */
    SL_SIGNED_STRANGE, /* by another key */
    SL_SIGNED_DAMAGED, /* the file is not a signature */
};

enum sl_weighed_as {
    SL_WEIGHED_MAKERS, /* enough of the film-makers have signed */
    SL_WEIGHED_PERSON, /* signed with one person's own key */
    SL_WEIGHED_TOO_FEW,
    SL_WEIGHED_ALTERED,   /* they signed a different text */
    SL_WEIGHED_DAMAGED,   /* no signature arrived intact */
    SL_WEIGHED_STRANGERS, /* none of these signers has signed */
    SL_WEIGHED_HEIRS,     /* enough have signed a successor signers file: VOICE-15 */
    SL_WEIGHED_TORN,      /* they signed two different successors */
};

struct sl_weighed {
    enum sl_weighed_as as;
    bool undone; /* mail had changed line endings or added a byte order mark */
    unsigned need, count, signers;
    enum sl_signed by[SL_TRUSTEES_MAX]; /* signature i at index i - 1 */
    char heirs[SL_VOICE_DIGITS_TEXT];   /* fingerprint of the successor signers file */
};

/* Verifies the signatures on any text as received. signatures[i - 1] is the file of signature i, or
 * empty if there is none. Appends the text, in its signed form, to *ret. The content is not
 * validated. */
sl_rc sl_text_weigh(const struct sl_voice_file *v, struct sl_view file,
                    const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *ret,
                    struct sl_weighed *weighed, struct sl_err *err);
/* Does the same for a letter. Returns SL_E_USAGE if the text has enough signatures but is not a
 * letter (for example, it is a special text). */
sl_rc sl_letter_weigh(const struct sl_voice_file *v, struct sl_view file,
                      const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *letter,
                      struct sl_weighed *ret, struct sl_err *err);

/* Merges in the separately verified result for a successor signers file, which came with the text
 * or is the text. A reader who has only the previous signers file can verify nothing else. If there
 * are two successors, nobody can know which is right. */
void sl_weighed_later(struct sl_weighed *w, const struct sl_weighed *voice);

/* sl_weighed_sentence() describes the result in a sentence. sl_weighed_rc() returns SL_OK,
 * SL_E_REFUSED, SL_E_BROKEN, or SL_E_UNSAFE if people must first compare a fingerprint. */
#define SL_WEIGHED_TEXT 512u
void sl_weighed_sentence(const struct sl_weighed *w, char ret[SL_WEIGHED_TEXT]);
sl_rc sl_weighed_rc(const struct sl_weighed *w);
/* Writes the sentence for a signers file that came with the letter, and so proves nothing about the
 * author. */
void sl_weighed_stranger(struct sl_view voice, char ret[SL_WEIGHED_TEXT]);
