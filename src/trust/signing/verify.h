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

enum sl_signature_status {
    SL_SIGNATURE_ABSENT,     /* no signature with this number */
    SL_SIGNATURE_VALID,      /* by this signer's key, over this text */
    SL_SIGNATURE_OTHER_TEXT, /* by this signer's key, over another text */
    SL_SIGNATURE_WRONG_KEY,  /* by another key */
    SL_SIGNATURE_DAMAGED,    /* the file is not a signature */
};

enum sl_verify_outcome {
    SL_VERIFY_FILMMAKERS, /* enough of the film-makers have signed */
    SL_VERIFY_PERSON,     /* signed with one person's own key */
    SL_VERIFY_TOO_FEW,
    SL_VERIFY_ALTERED,          /* they signed a different text */
    SL_VERIFY_DAMAGED,          /* no signature arrived intact */
    SL_VERIFY_UNKNOWN_SIGNERS,  /* none of these signers has signed */
    SL_VERIFY_SUCCESSOR,        /* enough have signed a successor signers file: VOICE-15 */
    SL_VERIFY_RIVAL_SUCCESSORS, /* they signed two different successors */
};

struct sl_verify_result {
    enum sl_verify_outcome outcome;
    bool was_normalised; /* mail had changed line endings or added a byte order mark */
    unsigned need, count, valid_count;
    enum sl_signature_status status[SL_TRUSTEES_MAX]; /* signature i at index i - 1 */
    /* fingerprint of the successor signers file */
    char successor_fingerprint[SL_SIGNERS_FINGERPRINT_TEXT];
};

/* Verifies the signatures on any text as received. signatures[i - 1] is the file of signature i, or
 * empty if there is none. Appends the text, in its signed form, to *ret. The content is not
 * validated. */
sl_rc sl_verify_signed_text(const struct sl_signers_file *signers, struct sl_view file,
                            const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *ret,
                            struct sl_verify_result *verification, struct sl_err *err);
/* Does the same for a letter. Returns SL_E_USAGE if the text has enough signatures but is not a
 * letter (for example, it is a special text). */
sl_rc sl_verify_signed_letter(const struct sl_signers_file *signers, struct sl_view file,
                              const struct sl_view signatures[SL_TRUSTEES_MAX],
                              struct sl_buf *letter, struct sl_verify_result *ret,
                              struct sl_err *err);

/* Merges in the separately verified result for a successor signers file, which came with the text
 * or is the text. A reader who has only the previous signers file can verify nothing else. If there
 * are two successors, nobody can know which is right. */
void sl_verify_merge_successor_signers_result(struct sl_verify_result *result,
                                              const struct sl_verify_result *successor);

/* sl_verify_describe_result() describes the result in a sentence. sl_verify_result_to_rc() returns
 * SL_OK, SL_E_REFUSED, SL_E_BROKEN, or SL_E_UNSAFE if people must first compare a fingerprint. */
#define SL_VERIFY_SENTENCE_SIZE 512u
void sl_verify_describe_result(const struct sl_verify_result *result,
                               char ret[SL_VERIFY_SENTENCE_SIZE]);
sl_rc sl_verify_result_to_rc(const struct sl_verify_result *result);
/* Writes the sentence for a signers file that came with the letter, and so proves nothing about the
 * author. */
void sl_verify_advise_fingerprint_check(struct sl_view signers, char ret[SL_VERIFY_SENTENCE_SIZE]);
