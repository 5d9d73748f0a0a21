/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bodies of the entries for jointly signed texts (docs/format/signers.md): a trustee's key for
 * signing texts, a text to be signed, a trustee's signature or refusal, and a check-in.
 *
 * After a read, views point into the input.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"
#include "format/entry.h"

#define SL_SIGNATURE_DURESS_BYTES 512u
#define SL_CHECK_IN_DURESS_BYTES  544u

/* journal body of SIGNING_KEY; signed by the trustee, even if another person wrote the entry */
struct sl_signing_key_body {
    uint8_t number; /* of the trustee */
    uint32_t epoch; /* of the quorum */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    uint8_t signature[SL_SIGNATURE_BYTES];
};
/* Fills in the signature, using the trustee's long-term key. */
void sl_signing_key_body_sign(struct sl_signing_key_body *body,
                              const uint8_t production[SL_PRODUCTION_BYTES],
                              const struct sl_sign_key *trustee);
bool sl_signing_key_body_verify(const struct sl_signing_key_body *body,
                                const uint8_t production[SL_PRODUCTION_BYTES],
                                const uint8_t trustee[SL_SIGN_PUBLIC_BYTES]);
sl_rc sl_signing_key_body_write(const struct sl_signing_key_body *body, struct sl_buf *out,
                                struct sl_err *err);
sl_rc sl_signing_key_body_read(struct sl_view in, struct sl_signing_key_body *ret,
                               struct sl_err *err);

enum sl_text_purpose { /* texts with other purposes are kept, but this program never signs them */
                       SL_TEXT_SIGNERS = 1,
                       SL_TEXT_RELEASE = 2,
                       SL_TEXT_WITHDRAWAL = 3, /* or an objection */
                       SL_TEXT_LETTER = 4,
};

struct sl_text_body {   /* body of TEXT, encrypted to all trustees */
    uint16_t purpose;   /* enum sl_text_purpose, or an unknown value */
    uint16_t wait_days; /* days without a check-in to wait for; 0: none */
    struct sl_view text;
};
sl_rc sl_text_body_write(const struct sl_text_body *t, struct sl_buf *out, struct sl_err *err);
sl_rc sl_text_body_read(struct sl_view in, struct sl_text_body *ret, struct sl_err *err);

struct sl_text_journal_body { /* journal body of TEXT */
    uint8_t text_hash[SL_SHA256_BYTES];
    /* the text itself if it is a signers file (VOICE.txt); otherwise empty */
    struct sl_view signers_file;
};
sl_rc sl_text_journal_body_write(const struct sl_text_journal_body *t, struct sl_buf *out,
                                 struct sl_err *err);
sl_rc sl_text_journal_body_read(struct sl_view in, struct sl_text_journal_body *ret,
                                struct sl_err *err);

/* journal body of SIGNATURE; without the text, a signature and a refusal look alike */
struct sl_signature_body {
    uint8_t number; /* of the trustee */
    uint8_t text_hash[SL_SHA256_BYTES];
    /* by the trustee's signing key; in a refusal, by nobody's key */
    uint8_t signature[SL_SIGNATURE_BYTES];
    uint8_t duress_field[SL_SIGNATURE_DURESS_BYTES]; /* reserved for a duress signal; random */
};
sl_rc sl_signature_body_write(const struct sl_signature_body *body, struct sl_buf *out,
                              struct sl_err *err);
sl_rc sl_signature_body_read(struct sl_view in, struct sl_signature_body *ret, struct sl_err *err);

/* journal body of CHECK_IN */
struct sl_check_in_body {
    uint8_t duress_field[SL_CHECK_IN_DURESS_BYTES]; /* reserved for a duress signal; random */
};
sl_rc sl_check_in_body_write(const struct sl_check_in_body *body, struct sl_buf *out,
                             struct sl_err *err);
sl_rc sl_check_in_body_read(struct sl_view in, struct sl_check_in_body *ret, struct sl_err *err);
