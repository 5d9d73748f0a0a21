/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises the paths in checksum manifests. Tools write the same path in different ways: with
 * backslashes on Windows, with a leading "/" or "./", and with composed or decomposed accents. The
 * normalised spelling is used to find a file when no name matches byte for byte.
 */
#pragma once

#include "base/bytes.h"

/* The path of a folder relative to itself. */
#define SL_MHL_PATH_DOT ((struct sl_view){ (const uint8_t *)".", 1 })
bool sl_mhl_path_is_dot(struct sl_view path);
bool sl_mhl_path_equals(struct sl_view a, struct sl_view b);
/* Returns whether `path` is inside `folder`, at any depth. "" is the root, which contains all
 * paths. */
bool sl_mhl_path_is_inside(struct sl_view path, struct sl_view folder);
/* Returns the last component of a path, or the whole path if it has only one. */
struct sl_view sl_mhl_path_basename(struct sl_view path);
/* Appends `more` to a path, with a slash between them unless either is empty. */
sl_rc sl_mhl_path_append(struct sl_buf *path, struct sl_view more, struct sl_err *err);

/* Removes leading, trailing and repeated slashes, and "." components. The result is "" for the
 * folder itself. *ret is emptied first. */
sl_rc sl_mhl_path_simplify(struct sl_view path, struct sl_buf *ret, struct sl_err *err);

/* Returns whether the path is ASCII without backslashes, so that
 * sl_mhl_path_simplify() alone normalises it. */
bool sl_mhl_path_is_plain_ascii(struct sl_view path);

/* Returns the last component of a path, treating both slashes and backslashes as separators. */
struct sl_view sl_mhl_path_basename_any_slash(struct sl_view path);

/* sl_mhl_path_normalize() normalises a path: it tidies it, replaces backslashes with slashes, and
 * composes accents. *ret is emptied first, and must have space for SL_MHL_PATH_GROWTH_MAX times the
 * path's length. */
#define SL_MHL_PATH_GROWTH_MAX 3u
sl_rc sl_mhl_path_normalize(struct sl_view path, struct sl_buf *ret, struct sl_err *err);
