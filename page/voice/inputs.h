/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The inputs that voice.ts passes to the C code, and their slots: a signers file, texts with the
 * signatures named after them, and signatures found in files of any name.
 */
#pragma once

#include "base/limits.h"
#include "common/page.h"
#include "signing/signature_search.h"

/* Signature i is i slots after its text. */
enum {
    SLOT_SIGNERS,
    SLOT_LETTER,
    SLOT_OBJECTION = SLOT_LETTER + SL_TRUSTEES_MAX + 1,
    SLOT_OTHER_SIGNATURES = SLOT_OBJECTION + SL_TRUSTEES_MAX + 1,
    SLOTS_USED,
};

_Static_assert(SLOTS_USED <= PAGE_INPUT_SLOTS, "every input has a slot");

/* Finds the signatures of the text in `slot`, whose content is `file`. The slots after it hold the
 * signatures that have the expected names. *ret borrows from `signers` and `file`. */
sl_rc page_collect_signatures(unsigned slot, const struct sl_signers_file *signers,
                              struct sl_view file, struct sl_signature_search *ret,
                              struct sl_err *err);
/* Returns true if any signature was found, valid or not. */
bool page_has_signature(const struct sl_signature_search *found);

/* Returns the result for the successor signers files given to page_read_successor(), for
 * sl_verify_merge_successor_signers_result(). */
const struct sl_verify_result *page_get_successor_signers_result(void);
/* Reports the outcome to the script: a fixed code, and a sentence (may be empty). */
void page_report_outcome(sl_rc rc, const char *sentence);
