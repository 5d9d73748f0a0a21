/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts digests, dates and paths to and from their text forms in ASC MHL v2.0 and classic MHL
 * 1.x. It follows ascmitc/mhl-specification, and the schema where that differs from the text.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "card/digests.h"

#define SL_MHL_C4_TEXT_BYTES    90u /* "c4" and 88 base-58 digits */
#define SL_MHL_DIGEST_TEXT_SIZE 96u
#define SL_MHL_DATE_TEXT_SIZE   32u

/* Returns the element name: "c4", "md5", "sha1", "xxh128", "xxh3", "xxh64", or "xxhash" for
 * XXH32. */
const char *sl_mhl_hash_name(enum sl_digest_kind kind);

/* Formats a digest as ASC MHL writes it: lower-case hex, or a C4 ID. The text is NUL-terminated. */
void sl_mhl_format_digest(enum sl_digest_kind kind, const uint8_t *digest,
                          char ret[SL_MHL_DIGEST_TEXT_SIZE]);

/* Parses the digest in a manifest element. `element` is one of the names above, or classic MHL's
 * xxhash64be, xxhash64 (see SL_MHL_XXH64_ANY_ORDER) or xxhash (decimal). Returns false for any
 * other element. Otherwise it sets *kind, and sets *valid if the text is a valid digest, which is
 * stored in `ret`. Hex may be in either case, and leading zeros may be omitted. */
bool sl_mhl_parse_digest(const char *element, struct sl_view text, enum sl_digest_kind *kind,
                         bool *valid, uint8_t ret[SL_HASH_BYTES_MAX]);

/* The classic MHL schema stores this XXH64 with its bytes reversed, but many tools write what
 * xxhsum prints. A manifest does not show which order it uses, and a different file will not match
 * either order by chance. The digest is therefore returned as written, and a file may match it in
 * either order. */
#define SL_MHL_XXH64_ANY_ORDER "xxhash64"
void sl_mhl_reverse_xxh64(const uint8_t *digest, uint8_t ret[8]);

/* Formats a time as "2026-11-28T08:09:01+00:00": UTC, in whole seconds. Returns false for years
 * before 1 or after 9999, which the schema's dateTime cannot represent portably. */
bool sl_mhl_format_date(int64_t seconds, char ret[SL_MHL_DATE_TEXT_SIZE]);
/* Formats a time as "2026-11-28_080901Z", for a manifest's file name. Returns false for the same
 * years. */
bool sl_mhl_format_file_name_date(int64_t seconds, char ret[SL_MHL_DATE_TEXT_SIZE]);

/* Parses a number of 1 to `digits_max` decimal digits; the maximum is 19. */
bool sl_mhl_parse_number(struct sl_view text, size_t digits_max, uint64_t *ret);

/* Returns whether a manifest's path is safe to open inside its folder: not empty, at most
 * SL_PATH_MAX bytes, not absolute, and without NUL or an empty, "." or ".." component. */
bool sl_mhl_path_is_safe(struct sl_view path);

/* Returns whether XML 1.0 can represent these bytes: valid UTF-8, without U+FFFE, U+FFFF or control
 * characters other than tab, line feed and carriage return. */
bool sl_mhl_is_valid_xml_text(struct sl_view text);
/* Appends text, escaped so that every XML parser returns the same bytes. The text must be
 * representable in XML. */
sl_rc sl_mhl_put_escaped(struct sl_buf *out, struct sl_view text, struct sl_err *err);
/* Appends text without escaping it. */
sl_rc sl_mhl_put_text(struct sl_buf *out, const char *text, struct sl_err *err);
