/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a large file under its final name, in a browser. Chromium hashes a whole file when it is
 * closed, and again when it is renamed, so a temporary name would double that work. The write is
 * still atomic: NAME stays empty until the browser's swap file, NAME.crswap, replaces it.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include "base/message.h"
#include "durable/internal.h"

void sl_durable_remove_swap_file(const struct sl_durable_parent *parent)
{
    const struct sl_os *os = parent->store->os;
    char name[SL_NAME_MAX + sizeof BROWSER_SUFFIX];

    (void)snprintf(name, sizeof name, "%s" BROWSER_SUFFIX, parent->name);
    /* A swap file that remains only wastes space. */
    (void)os->unlinkat(os->self, sl_durable_parent_fd(parent), name, 0);
}

sl_rc sl_filestore_put_in_place(struct sl_filestore *store, const char *path,
                                const struct sl_view *pieces, size_t count, bool defer_sync,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };
    const struct sl_os *os = store->os;

    SL_TRY(sl_durable_parent_open(store, path, true, &parent, err));
    SL_AUTO_FD file = { os, os->open(os->self, sl_durable_parent_fd(&parent), parent.name,
                                     O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600,
                                     FILESTORE_RESOLVE_FLAGS) };
    if (file.fd < 0 && errno == EEXIST)
        return sl_filestore_put_with_flags(store, path, pieces, count, SL_FILESTORE_FILL_EMPTY,
                                           err);
    if (file.fd < 0)
        return sl_fail_errno(err, _("cannot write '%s'"), path);
    if (sl_durable_write_pieces(os, file.fd, pieces, count) == 0) {
        if (defer_sync)
            os->write_back(os->self, file.fd, 0, 0);
        if (defer_sync || os->fsync(os->self, file.fd) == 0)
            return SL_OK;
    }
    const sl_rc rc = sl_fail_errno(err, _("cannot write '%s'"), path);
    /* If the empty file remains, the next writer of this name fills it. */
    (void)os->unlinkat(os->self, sl_durable_parent_fd(&parent), parent.name, 0);
    return rc;
}

bool sl_filestore_remove_if_unfinished(struct sl_filestore *store, const char *path)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };
    const struct sl_os *os = store->os;
    struct stat st;

    if (sl_durable_parent_open(store, path, false, &parent, NULL) != SL_OK ||
        os->fstatat(os->self, sl_durable_parent_fd(&parent), parent.name, &st) != 0)
        return false;
    if (S_ISREG(st.st_mode) && st.st_size == 0) {
        sl_durable_remove_swap_file(&parent);
        (void)os->unlinkat(os->self, sl_durable_parent_fd(&parent), parent.name, 0);
    }
    return true;
}
