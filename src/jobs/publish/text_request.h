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

struct asked { /* a text at hand */
    const struct sl_voices *voices;
    struct sl_voice_file voice; /* in which it is signed */
    bool hands_on;              /* it is the voice of trustees who came later */
    struct sl_buf body;         /* as it came, and a NUL */
    struct sl_text_body text;
    struct sl_text_class class;
    struct sl_err refusal;                /* why nobody may sign it; SL_OK: they may */
    const struct sl_journal_entry *entry; /* that asks for it; NULL: it came by hand */
    struct sl_wait wait;                  /* for whose silence, as the journal shows it */
    unsigned idle;                        /* days that do not count, by somebody else's word */
    bool unread; /* an entry that asks for it is known, and no keeper gives it: it may wait */
    struct sl_request note; /* by which the home remembers what was shown: hash and ID */
};
void sl_text_request_clear(struct asked *a);

/* Reads the request for the text with this hash. SL_E_MISSING: no trusted entry asks for it. The
 * caller clears *a, even after a failure. */
sl_rc sl_text_request_from_journal(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct asked *a, struct sl_err *err);
/* Reads a text from a file, and its waiting period from the journal. `j` may be NULL. The caller
 * clears *a, even after a failure. */
sl_rc sl_text_request_from_file(struct sl *sl, struct sl_journal *j, const char *path,
                                struct asked *a, struct sl_err *err);
/* Returns the purpose (SL_TEXT_...) that a text has according to its content. */
uint16_t sl_text_request_purpose(const struct sl_text_class *class);
