/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ASCII armor for age files: strict PEM (RFC 7468, C2SP age.md "ASCII armor") with the label AGE
 * ENCRYPTED FILE and lines of 64 columns. Streams in both directions and does no I/O.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

#define SL_ARMOR_BEGIN "-----BEGIN AGE ENCRYPTED FILE-----"
#define SL_ARMOR_END   "-----END AGE ENCRYPTED FILE-----"

/* sl_armor_detect() returns whether a file with this start looks armored: after white space, which
 * age also skips, it begins with dashes. The reader validates the line later. At most the first
 * SL_ARMOR_PEEK bytes are needed. */
#define SL_ARMOR_PEEK           1200u
/* maximum bytes of white space before the armor, and after it */
#define SL_ARMOR_WHITESPACE_MAX 1024u
bool sl_armor_detect(struct sl_view start);
/* Returns whether `start` is too short to decide: it is only white space, or a prefix of the begin
 * line. */
bool sl_armor_detect_needs_more(struct sl_view start);

/* Armor encoder. Appends to *out the begin line, then Base64 lines as bytes arrive, and the end
 * line on finish. Initialise it to zero; it needs no freeing. */
struct sl_armor_writer {
    uint8_t pending[48];
    size_t pending_len;
    bool started;
};
sl_rc sl_armor_write(struct sl_armor_writer *w, struct sl_view in, struct sl_buf *out,
                     struct sl_err *err);
sl_rc sl_armor_write_finish(struct sl_armor_writer *w, struct sl_buf *out, struct sl_err *err);

/* Armor decoder. Feed it the file in pieces of any size, then finish. Decoded bytes are appended to
 * *out: at most three quarters of the input plus one line. After a failure, *out holds the data
 * that preceded the error. Anything that age's test kit rejects gives SL_E_BROKEN with the line
 * number. Lines end with LF or CRLF. Only entire lines of white space may precede the armor; any
 * white space may follow it. */
struct sl_armor_reader;
sl_rc sl_armor_reader_new(struct sl_armor_reader **ret, struct sl_err *err);
sl_rc sl_armor_read(struct sl_armor_reader *r, struct sl_view in, struct sl_buf *out,
                    struct sl_err *err);
sl_rc sl_armor_read_finish(struct sl_armor_reader *r, struct sl_err *err);
void sl_armor_reader_free(struct sl_armor_reader *r);
SL_OWNED(armor_reader)
