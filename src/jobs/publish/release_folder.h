/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder of a film that is being released or was received: lists its contents and computes each
 * file's SHA-256 in one pass. Symbolic links in the folder are not followed.
 */
#pragma once

#include "base/limits.h"
#include "context/library_state.h"
#include "crypto/derive.h"
#include "publish/release_location_search.h"
#include "publish/release_name_search.h"

#define SL_RELEASE_LIST_FILE "RELEASE.txt"

struct sl_release_folder {
    struct sl *sl;
    int fd;
    bool list_was_read; /* If RELEASE.txt vanishes after it was read, the disk is gone. */
    char path[SL_PATH_MAX + 1];
    struct sl_progress progress;
    struct sl_sha256 *hash;
    uint8_t *buffer;
};
/* Opens the folder. Returns SL_E_USAGE if it is not a folder. The caller clears *ret, also after a
 * failure. */
sl_rc sl_release_folder_open(struct sl *sl, const char *path, const char *task,
                             struct sl_release_folder *ret, struct sl_err *err);
void sl_release_folder_clear(struct sl_release_folder *folder);
/* Builds the path of `name` in the folder. */
sl_rc sl_release_folder_path(const struct sl_release_folder *folder, const char *name,
                             char ret[SL_PATH_MAX + 1], struct sl_err *err);

/* Only a regular file counts, not a link or a pipe. */
sl_rc sl_release_folder_has_file(const struct sl_release_folder *folder, const char *name,
                                 bool *ret, struct sl_err *err);
/* For progress reports: returns 0 if the size is unknown. */
uint64_t sl_release_folder_file_size(const struct sl_release_folder *folder, const char *path);

/* Calls `each` for everything in the tree except folders. The path is relative to the top folder,
 * and may contain any bytes. */
typedef sl_rc sl_release_folder_each(void *ctx, const char *path, const struct stat *st,
                                     struct sl_err *err);
sl_rc sl_release_folder_walk(struct sl_release_folder *folder, sl_release_folder_each *each,
                             void *ctx, struct sl_err *err);

/* The names to search for while a file is read, and the first match. */
struct sl_release_folder_search {
    const struct sl_name_search *private_names;
    const struct sl_name_search_term *found; /* NULL if nothing was found */
    uint64_t offset;                         /* byte offset in the file */
    struct sl_location_search *location; /* receives the first location tag; NULL: no such search */
};
/* Hashes one file. Returns SL_E_MISSING if there is no regular file of that name (for example, it
 * is a folder or a link), SL_E_REFUSED if the file changed meanwhile, and SL_E_RETRY if the disk
 * was disconnected. `search` may be NULL. */
sl_rc sl_release_folder_scan_file(struct sl_release_folder *folder, const char *path,
                                  struct sl_release_folder_search *search,
                                  uint8_t ret[SL_SHA256_BYTES], struct sl_err *err);

/* Judges by the file's time, which is still rounded, or is older than RELEASE.txt. */
bool sl_release_folder_file_seems_unchanged(const struct sl_release_folder *folder,
                                            const char *path);
/* RELEASE-2: a file's timestamp must reveal only the day. */
sl_rc sl_release_folder_round_mtime_to_day(struct sl_release_folder *folder, const char *path,
                                           struct sl_err *err);
