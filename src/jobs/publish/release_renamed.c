/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds renamed files of a release by hashing the files that the list does not name.
 */
#include "publish/release_renamed.h"

#include <stdlib.h>
#include <string.h>

struct sl_stray { /* a file that the list does not name */
    uint8_t sha256[SL_SHA256_BYTES];
    char *path;
    bool theirs;
};

void sl_elsewhere_clear(struct sl_elsewhere *e)
{
    for (size_t i = 0; i < e->count; i++)
        free(e->strays[i].path);
    free(e->strays);
    *e = (struct sl_elsewhere){ 0 };
}

struct looking {
    struct sl_elsewhere *e;
    struct sl_package *package;
    const struct sl_release *list;
};

static sl_rc read_stray(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct looking *l = who;
    struct sl_stray one = { 0 };
    void *at = l->e->strays;

    if (!S_ISREG(st->st_mode) || sl_release_passes_over(path) ||
        sl_release_find(l->list, path) != NULL)
        return SL_OK;
    l->package->progress.all_bytes += (uint64_t)st->st_size;
    sl_rc rc = sl_package_hash(l->package, path, NULL, one.sha256, err);
    if (rc == SL_E_MISSING ||
        rc == SL_E_REFUSED) /* gone, or being written: it stands for nothing */
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(sl_grow(&at, l->e->count, &l->e->room, sizeof one, err));
    l->e->strays = at;
    one.path = strdup(path);
    SL_TRY(sl_have(one.path, err));
    l->e->strays[l->e->count++] = one;
    return SL_OK;
}

sl_rc sl_elsewhere_find(struct sl_elsewhere *e, struct sl_package *p, const struct sl_release *list,
                        const uint8_t sha256[SL_SHA256_BYTES], const char **ret, struct sl_err *err)
{
    struct looking l = { e, p, list };

    *ret = NULL;
    if (!e->looked)
        SL_TRY(sl_package_walk(p, read_stray, &l, err));
    e->looked = true;
    for (size_t i = 0; i < e->count && *ret == NULL; i++) {
        if (!sl_same(e->strays[i].sha256, sha256, SL_SHA256_BYTES))
            continue;
        e->strays[i].theirs = true;
        *ret = e->strays[i].path;
    }
    return SL_OK;
}

bool sl_elsewhere_is_theirs(const struct sl_elsewhere *e, const char *path)
{
    for (size_t i = 0; i < e->count; i++)
        if (e->strays[i].theirs && strcmp(e->strays[i].path, path) == 0)
            return true;
    return false;
}
