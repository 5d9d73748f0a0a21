/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State of the one trustee who is using safelight.html. Errors are reported as codes, and the page
 * has the sentence for each (problems.ts).
 */
#pragma once

#include "common/page.h"
#include "home/home.h"
#include "quorum/quorum.h"

struct trustee {
    char name[128];                   /* "" if the key came from a recovery phrase */
    struct sl_age_identity *identity; /* NULL until a key is loaded */
    struct sl_buf encrypted_identity; /* encrypted with the passphrase, in armor */
    struct sl_buf invitation; /* encrypted to `identity`, in armor; empty until one is accepted */
    struct sl_vault *vault;   /* the content of that invitation */
    struct sl_quorum quorum;
    struct sl_share share;
};
extern struct trustee current_trustee;

/* Reports an error code to the script. */
void trustee_report_error(const char *code);
/* Returns true if rc is SL_OK. Otherwise reports `code`, or a lack of memory if rc is
 * SL_E_SYSTEM. */
bool trustee_require_ok(sl_rc rc, const char *code);

/* Parses the decimal number in this input slot. */
int64_t trustee_parse_input_number(unsigned slot);

/* Appends the text from input slot 0 in the form that is signed: in UTF-8, and without a mail
 * program's changes. */
sl_rc trustee_read_normalised_input(struct sl_buf *ret);

/* Appends an encrypted file in armor. */
sl_rc trustee_append_armored(struct sl_view encrypted, struct sl_buf *out, struct sl_err *err);
/* Passes the key file to the script: the identity, then the invitation. */
void trustee_pass_key_file_to_script(void);
/* Passes the person's name to the script, which names the key files after it. */
void trustee_report_name(void);
/* Passes a verification code to the script, as six words and as their numbers. */
void trustee_report_verification_code(const char *code);

/* Decrypts and validates an invitation. If it is valid, stores it in current_trustee and returns
 * NULL. Otherwise returns the error code. `verification_code`, if not NULL, receives its
 * verification code. */
const char *trustee_load_invitation(struct sl_view encrypted, char *verification_code);

/* Discards the clip that is being decrypted, and its key. */
void trustee_free_clip_reader(void);
/* These erase the last request and the last text to sign, which contain names. */
void trustee_clear_request(void);
void trustee_clear_text(void);
