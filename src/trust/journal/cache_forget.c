/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Deletes a home's journal cache (cache.h), for use before the home may fall into someone else's
 * hands.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

#define NAME_BATCH 16u

static sl_rc delete_cache_file(const struct sl_os *os, int dir, const char *name,
                               struct sl_cache_deleted *ret, struct sl_err *err)
{
    struct stat st;
    bool has_size = os->fstatat(os->self, dir, name, &st) == 0;

    if (os->unlinkat(os->self, dir, name, 0) != 0)
        return errno == ENOENT ? SL_OK : /* Another command has already removed the file. */
                   sl_fail_errno(err, _("cannot remove '%s' from the key folder"), name);
    ret->files++;
    ret->bytes += has_size ? (uint64_t)st.st_size : 0;
    return SL_OK;
}

/* Sets *deleted_any if it found a file. The caller then repeats the call, because a listing can
 * miss names while the folder changes. */
static sl_rc delete_listed_cache_files(const struct sl_os *os, int dir,
                                       struct sl_cache_deleted *ret, bool *deleted_any,
                                       struct sl_err *err)
{
    struct sl_os_entry e[NAME_BATCH];
    ssize_t count = 0;
    SL_AUTO_FD names = { os, os->open(os->self, dir, ".", O_RDONLY | O_DIRECTORY, 0, 0) };

    while (names.fd >= 0 && (count = os->list(os->self, names.fd, e, NAME_BATCH)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            if (!name_has_prefix(e[i].name, READ_PREFIX) &&
                !name_has_prefix(e[i].name, NEW_PREFIX) &&
                !name_has_prefix(e[i].name, PARTS_PREFIX))
                continue;
            SL_TRY(delete_cache_file(os, dir, e[i].name, ret, err));
            *deleted_any = true;
        }
    if (names.fd < 0 || count < 0)
        return sl_fail_errno(err, _("cannot read a subfolder of the key folder"));
    return SL_OK;
}

sl_rc sl_cache_delete_all(struct sl_home *h, const struct sl_vault *v, struct sl_cache_deleted *ret,
                          struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD dir = { os, -1 };
    bool deleted_any = true;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_home_open_subfolder(h, v, "seen", &dir.fd, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    while (deleted_any) {
        deleted_any = false;
        SL_TRY(delete_listed_cache_files(os, dir.fd, ret, &deleted_any, err));
    }
    if (os->fsync(os->self, dir.fd) != 0)
        return sl_fail_errno(err, _("cannot flush a subfolder of the key folder to disk"));
    return SL_OK;
}
