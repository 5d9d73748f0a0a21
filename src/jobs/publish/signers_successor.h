/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles a text whose signers are not in the reader's signers file because the trustees were
 * replaced. The new VOICE.txt, signed by the previous trustees, may be in the same folder
 * (docs/format/signers.md, VOICE-15).
 */
#pragma once

#include "context/library_state.h"
#include "signing/verify.h"

/* Searches the folder of `text_path` for a successor to the signers file `trusted`, and updates
 * *result, which comes from verifying the text against `trusted`. A result that needs no other
 * signers file is left unchanged. */
sl_rc sl_signers_successor_find(struct sl *sl, const char *text_path,
                                const struct sl_signers_file *trusted,
                                struct sl_verify_result *result, struct sl_err *err);
