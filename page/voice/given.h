/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The inputs that voice.js passes to the C code, and their slots: a signers file, texts with the
 * signatures named after them, and signatures found in files of any name.
 */
#pragma once

#include "base/limits.h"
#include "common/page.h"
#include "signing/signature_search.h"

/* Signature i is i slots after its text. */
enum {
    VOICE,
    LETTER,
    OBJECTION = LETTER + SL_TRUSTEES_MAX + 1,
    UNNAMED = OBJECTION + SL_TRUSTEES_MAX + 1,
    PLACES_USED,
};

_Static_assert(PLACES_USED <= PAGE_PLACES, "places");

/* Finds the signatures of the text in slot `place`, whose content is `file`. The slots after it
 * hold the signatures that have the expected names. *ret borrows from `v` and `file`. */
sl_rc page_signatures(unsigned place, const struct sl_voice_file *v, struct sl_view file,
                      struct sl_found *ret, struct sl_err *err);
/* Returns true if any signature was found, valid or not. */
bool page_signed(const struct sl_found *f);

/* Returns the result for the successor signers files given to page_later(), for
 * sl_weighed_later(). */
const struct sl_weighed *page_later_voice(void);
/* Reports the outcome to the script: a fixed code, and a sentence (may be empty). */
void page_tell_outcome(sl_rc rc, const char *sentence);
