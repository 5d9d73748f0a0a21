/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the content of an age file that somebody has sent, by its first bytes
 * (docs/format/people.md).
 */
#pragma once

#include "base/bytes.h"

/* The name of the sender's contact file in an archive begins with this. */
#define SL_SENDER_CONTACT_PREFIX "safelight-contact-sender-"

/* Invitations and other secrets are encrypted to the same key as files. They must never be saved
 * decrypted. */
bool sl_plaintext_is_safelight_format(struct sl_view start);
bool sl_plaintext_is_tar(struct sl_view start);

/* A single clip is sent without its name. Returns what `name` lacks for other programs to
 * recognise the file, such as ".mov"; or "". */
const char *sl_plaintext_missing_extension(const char *name, struct sl_view start);
