/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal functions of the format module, also used by tests and fuzz targets. The field writer
 * that all layouts use is in format/field_writer.h.
 */
#pragma once

#include "base/bytes.h"
#include "format/field_writer.h"

#define SL_ENTRY_PURPOSE "safelight/1 entry" /* of the signature on a record (ENTRY-6) */

/* ---- also used by tests and fuzz targets ---- */

struct sl_age_key;
struct sl_age_recipient;
struct sl_keeper_info;
struct sl_stored_entry;
struct sl_part;
struct sl_manifest_line;

/* Splits the plaintext of a stored entry into its fields, as sl_stored_entry_decrypt() does after
 * decrypting. The views point into `plain`. */
sl_rc sl_stored_entry_parse(struct sl_view plain, struct sl_stored_entry *ret, struct sl_err *err);

/* Encrypts an entry with a given age header, file key and nonce, and writes SL_STORED_ENTRY_BYTES
 * to `ret`. A nonce may be used again only to rebuild the same stored entry (MAIL-9). */
sl_rc sl_stored_entry_encrypt_with_nonce(const struct sl_stored_entry *s, struct sl_view header,
                                         const struct sl_age_key *key, const uint8_t *nonce,
                                         uint8_t *ret, struct sl_err *err);

/* Writes a keeper in the layout shared by setup entries, invitations and KEEPER entries
 * (docs/format/production-entries.md). */
void sl_keeper_info_write(struct sl_writer *writer, const struct sl_keeper_info *k);
/* Checks that a key folder can store the keeper with one line per field (DEED-13, PEOPLE-20). */
sl_rc sl_keeper_info_validate(const struct sl_keeper_info *k, struct sl_err *err);
sl_rc sl_keeper_info_read(struct sl_cur *c, struct sl_keeper_info *k, struct sl_err *err);

/* A recipient in age's text form. It is written with a length prefix, and read from the text alone.
 * Reading returns SL_E_BROKEN for an unrecognised recipient, with `what` ("a contact file") in the
 * message (BODY-5, PEOPLE-6). */
void sl_recipient_write(struct sl_writer *writer, const struct sl_age_recipient *r);
sl_rc sl_recipient_read(struct sl_view text, const char *what, struct sl_age_recipient *ret,
                        struct sl_err *err);

/* Parses one manifest line, given without its newline, and validates it in isolation. After a
 * failure, *ret must not be used. The writer does the reverse, and appends the newline. */
sl_rc sl_manifest_line_read(struct sl_view text, struct sl_manifest_line *ret, struct sl_err *err);
sl_rc sl_manifest_line_write(const struct sl_manifest_line *line, struct sl_buf *out,
                             struct sl_err *err);
