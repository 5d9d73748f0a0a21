/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Letters: free texts that are signed (docs/format/signers.md, "Texts"). Checks their content and
 * undoes the changes that mail programs make to them. No I/O.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"

#define SL_LETTER_MAX                 49152u /* bytes of a text, which must fit a stored entry */
/* bytes of a file that may hold a text */
#define SL_LETTER_FILE_MAX            (2u * SL_LETTER_MAX + 8u)
/* buffer for such a file plus one line */
#define SL_LETTER_BUFFER_SIZE         (SL_LETTER_FILE_MAX + 128u)
/* bytes of the "# original: " line, with newline */
#define SL_LETTER_ORIGINAL_LINE_BYTES (12u + 64u + 1u)

/* Appends a letter in the form in which it is signed: LF at the end of every line, and no byte
 * order mark. Sets *changed if the file had another form, as some mail programs and editors
 * produce. */
sl_rc sl_letter_normalise_line_endings(struct sl_view file, struct sl_buf *ret, bool *changed,
                                       struct sl_err *err);

/* Checks whether a letter may be signed, and shown once it has enough signatures. With SL_E_USAGE,
 * `err` says what is wrong and in which line, but quotes nothing from the letter. */
sl_rc sl_letter_validate(struct sl_view letter, struct sl_err *err);

/* A translation names its source in a separate line: "# original: " and the SHA-256 of the original
 * letter. Returns false if there is no such line, or more than one. */
bool sl_letter_parse_original_hash(struct sl_view letter, uint8_t ret[SL_SHA256_BYTES]);
void sl_letter_format_original_line(const uint8_t hash[SL_SHA256_BYTES],
                                    char ret[SL_LETTER_ORIGINAL_LINE_BYTES + 1]);
