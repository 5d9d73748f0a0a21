/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A request to a trustee to sign a text. trustee_texts.c validates, shows and answers it.
 */
#pragma once

#include "format/signing_bodies.h"
#include "journal/check_in.h"
#include "publish/signers_handover.h"
#include "quorum/request.h"
#include "signing/classify.h"
#include "signing/signers.h"

struct sl_text_request {
    const struct sl_signers_handover *handover;
    /* the signers file against which the signature will be verified */
    struct sl_signers_file signers;
    bool is_successor_file; /* the text is the signers file of later trustees */
    struct sl_buf body;     /* the request's body as received, followed by NUL */
    struct sl_text_body text;
    struct sl_text_class class;
    struct sl_err refusal; /* why nobody may sign the text; SL_OK if it may be signed */
    /* the requesting entry; NULL if the text came as a file */
    const struct sl_journal_entry *entry;
    /* whose check-ins must stop before signing, according to the journal */
    struct sl_check_in_wait wait;
    /* a waiting period that does not count, because of another request for the text */
    unsigned ignored_wait_days;
    /* No keeper returns a known entry that requests the text, and it may set a waiting period. */
    bool has_unread_entry;
    /* hash and ID under which the key folder records that the text was shown */
    struct sl_request history_key;
};
void sl_text_request_clear(struct sl_text_request *request);

/* Reads the request for the text with this hash. SL_E_MISSING: no entry asks for it. The
 * caller clears *request, even after a failure. */
sl_rc sl_text_request_from_journal(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct sl_text_request *request, struct sl_err *err);
/* Reads a text from a file, and its waiting period from the journal. `j` may be NULL. The caller
 * clears *request, even after a failure. */
sl_rc sl_text_request_from_file(struct sl *sl, struct sl_journal *j, const char *path,
                                struct sl_text_request *request, struct sl_err *err);
/* Returns the purpose (SL_TEXT_...) that a text has according to its content. */
uint16_t sl_text_request_purpose(const struct sl_text_class *class);
