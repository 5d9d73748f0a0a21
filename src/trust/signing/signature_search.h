/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the signatures of one text, whatever their files are called. Browsers, messengers and
 * mail programs rename files, so a signature with the expected file name is tried first, and any
 * other is recognised by its key and by the text that it signs. No I/O: the command and the browser
 * page share this code.
 */
#pragma once

#include "signing/verify.h"

struct sl_signature_search { /* must not be moved or copied */
    const struct sl_signers_file *signers;
    struct sl_view text; /* as received */
    /* signature i at index i - 1, for sl_verify_signed_text() */
    struct sl_view signatures[SL_TRUSTEES_MAX];
    struct sl_verify_result result; /* result of verifying `signatures` */
    uint32_t found_by_content;      /* bit i: signature i was found by its content */
    unsigned for_other_texts;       /* signatures by these signers over other texts */
    char storage[SL_TRUSTEES_MAX][SL_SSH_SIGNATURE_TEXT + 1];
};

/* Starts with the signatures that have the expected file names. `signers`, `text` and
 * `found_by_file_name` are borrowed. */
sl_rc sl_signature_search_init(struct sl_signature_search *search,
                               const struct sl_signers_file *signers, struct sl_view text,
                               const struct sl_view found_by_file_name[SL_TRUSTEES_MAX],
                               struct sl_err *err);
/* Tries a signature from a file of any name. It is used if it is valid for the text and its signer
 * has no valid signature yet. */
sl_rc sl_signature_search_add_if_valid(struct sl_signature_search *search,
                                       const struct sl_ssh_signature *s, struct sl_err *err);
/* Returns true if more signatures would change nothing. */
bool sl_signature_search_has_all_signers(const struct sl_signature_search *search);

/* Returns the number that the signature's key has in this signers file, or 0 if the key is not in
 * the file. */
unsigned sl_signature_signer_number(const struct sl_signers_file *signers,
                                    const struct sl_ssh_signature *s);
