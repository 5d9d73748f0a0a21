/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles a text whose signers are not in the reader's signers file because the trustees were
 * replaced. The new VOICE.txt, signed by the previous trustees, may be in the same folder
 * (docs/format/signers.md, VOICE-15).
 */
#pragma once

#include "context/library_state.h"
#include "signing/verify.h"

/* Searches the folder of `text` for a successor to the signers file `filed`, and updates *w, the
 * result of verifying the text against `filed`. A result that needs no other signers file is left
 * unchanged. */
sl_rc sl_later_voice_look(struct sl *sl, const char *text, const struct sl_voice_file *filed,
                          struct sl_weighed *w, struct sl_err *err);
