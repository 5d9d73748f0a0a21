/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder of a film that is being released or was received: lists its contents and computes each
 * file's SHA-256 in one pass. Symbolic links in the folder are not followed.
 */
#pragma once

#include "base/limits.h"
#include "context/library_state.h"
#include "crypto/derive.h"
#include "publish/release_name_search.h"

#define SL_PACKAGE_LIST "RELEASE.txt"

struct sl_package {
    struct sl *sl;
    int fd;
    bool listed; /* the list was read, so if it vanishes the disk is gone */
    char path[SL_PATH_MAX + 1];
    struct sl_progress progress;
    struct sl_sha256 *hash;
    uint8_t *room; /* read buffer */
};
/* Opens the folder. Returns SL_E_USAGE if it is not a folder. The caller clears *ret, also after a
 * failure. */
sl_rc sl_package_open(struct sl *sl, const char *path, const char *task, struct sl_package *ret,
                      struct sl_err *err);
void sl_package_clear(struct sl_package *p);
/* Builds the path of `name` in the folder. */
sl_rc sl_package_at(const struct sl_package *p, const char *name, char ret[SL_PATH_MAX + 1],
                    struct sl_err *err);

/* These return whether the folder has a regular file of that name (not a link or a pipe), and its
 * size (0 if there is none). */
bool sl_package_has(const struct sl_package *p, const char *name);
uint64_t sl_package_bytes(const struct sl_package *p, const char *path);

/* Calls `each` for everything in the tree except folders. The path is relative to the top folder,
 * and may contain any bytes. */
typedef sl_rc sl_package_each(void *who, const char *path, const struct stat *st,
                              struct sl_err *err);
sl_rc sl_package_walk(struct sl_package *p, sl_package_each *each, void *who, struct sl_err *err);

/* The names to search for while a file is read, and the first match. */
struct sl_package_search {
    const struct sl_tells *tells;
    const struct sl_tell *found; /* NULL if nothing was found */
    uint64_t at;                 /* byte offset in the file */
};
/* Hashes one file. Returns SL_E_MISSING if there is no regular file of that name (for example, it
 * is a folder or a link), SL_E_REFUSED if the file changed meanwhile, and SL_E_RETRY if the disk
 * was disconnected. `search` may be NULL. */
sl_rc sl_package_hash(struct sl_package *p, const char *path, struct sl_package_search *search,
                      uint8_t ret[SL_SHA256_BYTES], struct sl_err *err);

/* RELEASE-2: a file's timestamp must reveal only the day. These check that, and round the timestamp
 * down to midnight. */
bool sl_package_is_dated(const struct sl_package *p, const char *path);
sl_rc sl_package_date(struct sl_package *p, const char *path, struct sl_err *err);
