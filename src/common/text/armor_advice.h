/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why an encrypted text that was saved from a mail is not a valid age file.
 */
#pragma once

#include "base/bytes.h"

/* `start` is the beginning of a file that could not be decrypted. Returns a translated message with
 * the cause and the remedy, or NULL if the way in which the file was saved is not to blame. */
const char *sl_text_explain_damaged_armor(struct sl_view start);
