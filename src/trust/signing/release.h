/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Format of RELEASE.txt (docs/format/release.md), which lists every file that the film-makers
 * release. It is also a valid checksum list for `sha256sum -c`. No I/O.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/derive.h"

#define SL_RELEASE_FILES_MAX    400u
#define SL_RELEASE_PATH_MAX     255u
#define SL_RELEASE_VALUE_MAX    200u /* bytes of a title or a similar field */
#define SL_RELEASE_CONTACTS_MAX 3u
#define SL_RELEASE_DATE_TEXT    11u /* "2027-05-14", and NUL */

struct sl_release_file {
    uint8_t sha256[SL_SHA256_BYTES];
    char path[SL_RELEASE_PATH_MAX + 1];
};

struct sl_release {
    char film[SL_RELEASE_VALUE_MAX + 1], cut[SL_RELEASE_VALUE_MAX + 1];
    char not_before[SL_RELEASE_DATE_TEXT]; /* a request, not enforced; "" if none */
    char contacts[SL_RELEASE_CONTACTS_MAX][SL_RELEASE_VALUE_MAX + 1];
    size_t contact_count, file_count;
    struct sl_release_file files[SL_RELEASE_FILES_MAX]; /* sorted by path */
};

/* Allocates an empty release, which is too large for the stack. The caller owns *ret. */
sl_rc sl_release_new(struct sl_release **ret, struct sl_err *err);
void sl_release_free(struct sl_release *r);
SL_OWNED(release)

/* Checks whether a release may contain a file with this path. With SL_E_USAGE, `err` says what is
 * wrong. */
sl_rc sl_release_check_portable_path(struct sl_view path, struct sl_err *err);
/* Returns true if this path, relative to the release folder, is one that the list never names: the
 * list itself, a withdrawal or an objection, or a signature of one of these or of VOICE.txt. */
bool sl_release_is_metadata_path(const char *path);
/* Returns true if checks ignore this path: sl_release_is_metadata_path() is true for it, or an
 * operating system created the file for its own use. */
bool sl_release_is_ignored_path(const char *path);
/* Returns the listed file with this path, or NULL if the release has none. */
const struct sl_release_file *sl_release_find_file(const struct sl_release *r, const char *path);

/* Appends the text. With SL_E_USAGE, `err` says which value is not allowed. */
sl_rc sl_release_write(const struct sl_release *r, struct sl_buf *out, struct sl_err *err);
/* Parses a release, which must be all of `in`. Returns SL_E_USAGE if any byte differs from what
 * Safelight writes. */
sl_rc sl_release_read(struct sl_view in, struct sl_release *ret, struct sl_err *err);
/* Returns true if the text begins with the first line of a release. */
bool sl_release_has_header(struct sl_view text);
