/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pages for browsers, each one file that needs no network. voice.html judges texts by the voice in
 * it; safelight.html is for trustees, who sign such texts and open lockers; by tell.html somebody
 * tells what happened, sealed for one locker; by letter.html people sign a joint letter. page/build
 * makes them out of this project's rooms; a program that was built after it has them inside.
 */
#pragma once

#include "base/bytes.h"

/* Append the page for this VOICE.txt. SL_E_MISSING: this program was built without it. */
sl_rc sl_voice_page_write(struct sl_view voice, struct sl_buf *out, struct sl_err *err);
/* The page for trustees, which stays where it is. SL_E_MISSING likewise. */
sl_rc sl_trustee_page_read(struct sl_view *ret, struct sl_err *err);

/* Append the page that seals for this recipient ("age1..."). SL_E_MISSING likewise. */
sl_rc sl_tell_page_write(struct sl_view recipient, struct sl_buf *out, struct sl_err *err);
/* Append the page of a joint letter, with these lines (LETTER-10). SL_E_MISSING likewise. */
sl_rc sl_letter_page_write(struct sl_view lines, struct sl_buf *out, struct sl_err *err);

/* What stands in a page before what is filled in, and behind; all of safelight.html. Made by
 * tools/make_page.py, and empty in a program without them. */
extern const char sl_voice_page_head[], sl_voice_page_tail[], sl_tell_page_head[],
    sl_tell_page_tail[], sl_letter_page_head[], sl_letter_page_tail[], sl_trustee_page[];
