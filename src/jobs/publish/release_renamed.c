/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds renamed files of a release by hashing the files that the list does not name.
 */
#include "publish/release_renamed.h"

#include <stdlib.h>
#include <string.h>

/* a file that RELEASE.txt does not name */
struct sl_unlisted_file {
    uint8_t sha256[SL_SHA256_BYTES];
    char *path;
    bool matches_listed;
};

void sl_release_renamed_clear(struct sl_release_renamed *renamed)
{
    for (size_t i = 0; i < renamed->count; i++)
        free(renamed->unlisted[i].path);
    free(renamed->unlisted);
    *renamed = (struct sl_release_renamed){ 0 };
}

struct unlisted_scan {
    struct sl_release_renamed *renamed;
    struct sl_release_folder *folder;
    const struct sl_release *list;
};

static sl_rc hash_unlisted_file(void *ctx, const char *path, const struct stat *st,
                                struct sl_err *err)
{
    struct unlisted_scan *scan = ctx;
    struct sl_unlisted_file file = { 0 };
    void *array = scan->renamed->unlisted;

    if (!S_ISREG(st->st_mode) || sl_release_is_ignored_path(path) ||
        sl_release_find_file(scan->list, path) != NULL)
        return SL_OK;
    scan->folder->progress.all_bytes += (uint64_t)st->st_size;
    sl_rc rc = sl_release_folder_scan_file(scan->folder, path, NULL, file.sha256, err);
    /* A file that has vanished, or is still being written, cannot replace a listed file. */
    if (rc == SL_E_MISSING || rc == SL_E_REFUSED)
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(sl_array_grow(&array, scan->renamed->count, &scan->renamed->capacity, sizeof file, err));
    scan->renamed->unlisted = array;
    file.path = strdup(path);
    SL_TRY(sl_check_alloc(file.path, err));
    scan->renamed->unlisted[scan->renamed->count++] = file;
    return SL_OK;
}

sl_rc sl_release_renamed_find(struct sl_release_renamed *renamed, struct sl_release_folder *folder,
                              const struct sl_release *list, const uint8_t sha256[SL_SHA256_BYTES],
                              const char **ret, struct sl_err *err)
{
    struct unlisted_scan scan = { renamed, folder, list };

    *ret = NULL;
    if (!renamed->scanned)
        SL_TRY(sl_release_folder_walk(folder, hash_unlisted_file, &scan, err));
    renamed->scanned = true;
    for (size_t i = 0; i < renamed->count && *ret == NULL; i++) {
        if (!sl_constant_time_equal(renamed->unlisted[i].sha256, sha256, SL_SHA256_BYTES))
            continue;
        renamed->unlisted[i].matches_listed = true;
        *ret = renamed->unlisted[i].path;
    }
    return SL_OK;
}

bool sl_release_renamed_has_path(const struct sl_release_renamed *renamed, const char *path)
{
    for (size_t i = 0; i < renamed->count; i++)
        if (renamed->unlisted[i].matches_listed && strcmp(renamed->unlisted[i].path, path) == 0)
            return true;
    return false;
}
