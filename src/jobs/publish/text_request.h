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

struct sl_text_request { /* a text at hand */
    const struct sl_signers_handover *handover;
    struct sl_signers_file signers; /* in which it is signed */
    bool is_successor_file;         /* it is the voice of trustees who came later */
    struct sl_buf body;             /* as it came, and a NUL */
    struct sl_text_body text;
    struct sl_text_class class;
    struct sl_err refusal;                /* why nobody may sign it; SL_OK: they may */
    const struct sl_journal_entry *entry; /* that asks for it; NULL: it came by hand */
    struct sl_check_in_wait wait;         /* for whose silence, as the journal shows it */
    unsigned ignored_wait_days;           /* days that do not count, by somebody else's word */
    /* an entry that asks for it is known, and no keeper gives it: it may wait */
    bool has_unread_entry;
    struct sl_request history_key; /* by which the home remembers what was shown: hash and ID */
};
void sl_text_request_clear(struct sl_text_request *request);

/* Reads the request for the text with this hash. SL_E_MISSING: no trusted entry asks for it. The
 * caller clears *request, even after a failure. */
sl_rc sl_text_request_from_journal(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct sl_text_request *request, struct sl_err *err);
/* Reads a text from a file, and its waiting period from the journal. `j` may be NULL. The caller
 * clears *request, even after a failure. */
sl_rc sl_text_request_from_file(struct sl *sl, struct sl_journal *j, const char *path,
                                struct sl_text_request *request, struct sl_err *err);
/* Returns the purpose (SL_TEXT_...) that a text has according to its content. */
uint16_t sl_text_request_purpose(const struct sl_text_class *class);
