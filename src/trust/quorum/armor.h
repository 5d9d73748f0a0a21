/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ASCII armour for requests, answers and contact files, so that they can travel by courier or email
 * (docs/format/quorum.md). A text has at most 3,000 characters, and survives the line wrapping,
 * quoting, CRLF and spaces that mail programs add. A checksum detects any other change before
 * signatures are checked.
 */
#pragma once

#include "base/bytes.h"

#define SL_ARMOR_TEXT_MAX       3000u /* characters per text, including newlines */
/* maximum size of a message that is searched for texts */
#define SL_ARMOR_TEXT_INPUT_MAX (32u << 20)
#define SL_ARMOR_TEXTS_MAX      64u /* texts per message */

enum sl_armor_text_kind {
    SL_ARMOR_TEXT_REQUEST, /* a request */
    SL_ARMOR_TEXT_ANSWER,  /* an answer, encrypted with age to the requester */
    SL_ARMOR_TEXT_CONTACT, /* a contact file (docs/format/people.md) */
    SL_ARMOR_TEXT_LOCKER,  /* the key that a request asks for (locker_text.h) */
    SL_ARMOR_TEXT_KINDS,
};

/* Appends `payload` as armoured text. Returns SL_E_USAGE if the text would exceed SL_ARMOR_TEXT_MAX
 * characters. */
sl_rc sl_armor_text_write(enum sl_armor_text_kind kind, struct sl_view payload, struct sl_buf *out,
                          struct sl_err *err);
/* Decodes text number `index` (from 0) of this kind in a message, ignoring whatever surrounds it,
 * and appends the bytes. Returns SL_E_MISSING if there is no such text, SL_E_USAGE if there is only
 * a text of another kind, and SL_E_BROKEN if the text was truncated or changed in transit. */
sl_rc sl_armor_text_extract(enum sl_armor_text_kind kind, struct sl_view message, size_t index,
                            struct sl_buf *ret, struct sl_err *err);
