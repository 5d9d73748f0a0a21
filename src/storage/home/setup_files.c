/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and removes the files of `safelight setup` in a home.
 */
#include "home/setup_files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/internal.h"

#define NAMES_BYTES_MAX (16u << 20)

bool sl_setup_checklist_file_exists(const struct sl_home *h)
{
    return sl_home_may_have_file(h, SL_SETUP_FOLDER "/" SL_SETUP_CHECKLIST_FILE);
}

sl_rc sl_setup_files_lock(struct sl_home *h, struct sl_fd *ret, struct sl_err *err)
{
    const struct sl_os *os = h->os;

    SL_TRY(sl_filestore_make_folder(h->store, SL_SETUP_FOLDER, err));
    *ret = (struct sl_fd){ os, os->open(os->self, sl_filestore_dir_fd(h->store), SL_SETUP_FOLDER,
                                        O_RDONLY | O_DIRECTORY, 0, 0) };
    if (ret->fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), h->display_path);
    if (os->lock(os->self, ret->fd) == 0 || errno != EWOULDBLOCK)
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy", .code = "busy"),
                      _("another command is using the checklist: try again when it has ended"));
}

sl_rc sl_setup_file_read(struct sl_home *h, const char *name, struct sl_buf *ret,
                         struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    (void)snprintf(path, sizeof path, SL_SETUP_FOLDER "/%s", name);
    return sl_filestore_read(h->store, path, ret, err);
}

sl_rc sl_setup_file_write(struct sl_home *h, const char *name, struct sl_view bytes,
                          struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    (void)snprintf(path, sizeof path, SL_SETUP_FOLDER "/%s", name);
    return sl_note(err, sl_filestore_replace(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

static sl_rc collect_name(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct sl_view name = { (const uint8_t *)entry->name, strlen(entry->name) + 1 };

    return sl_buf_put(ctx, name, err);
}

/* The names are collected first, because a listing may skip entries while its folder changes. */
/* NOLINTNEXTLINE(misc-no-recursion): the length of a path limits the depth */
static sl_rc delete_folder_contents(struct sl_home *h, const char *folder,
                                    sl_setup_file_keep_fn *should_keep, const void *ctx,
                                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) names = sl_buf_upto(NAMES_BYTES_MAX);
    const struct sl_os *os = h->os;
    const int home_dir = sl_filestore_dir_fd(h->store);

    SL_TRY(sl_filestore_list(h->store, folder, collect_name, &names, err));
    for (struct sl_view rest = sl_buf_view(&names); rest.len > 0;) {
        const char *name = (const char *)sl_view_until(&rest, '\0').at;
        char path[4 * SL_HOME_SUBPATH_MAX];
        struct stat st;
        if (should_keep != NULL && should_keep(ctx, name))
            continue;
        errno = ENAMETOOLONG;
        if ((size_t)snprintf(path, sizeof path, "%s/%s", folder, name) >= sizeof path ||
            os->fstatat(os->self, home_dir, path, &st) != 0)
            return sl_fail_errno(err, _("cannot examine '%s'"), h->display_path);
        if (!S_ISDIR(st.st_mode)) {
            SL_TRY(sl_filestore_remove(h->store, path, err));
            continue;
        }
        SL_TRY(delete_folder_contents(h, path, NULL, NULL, err));
        /* A failure is ignored, because an empty folder does no harm. */
        (void)os->unlinkat(os->self, home_dir, path, AT_REMOVEDIR);
    }
    return SL_OK;
}

sl_rc sl_setup_files_prune(struct sl_home *h, sl_setup_file_keep_fn *should_keep, const void *ctx,
                           struct sl_err *err)
{
    return delete_folder_contents(h, SL_SETUP_FOLDER, should_keep, ctx, err);
}

static bool is_hold_file(const void *, const char *name)
{
    return strcmp(name, "hold") == 0;
}

sl_rc sl_setup_discard_production(struct sl_home *h, const char *production, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    /* The file "hold", which blocks the use of the production, is deleted last. An interruption
     * thus cannot leave the keys unblocked. */
    (void)snprintf(path, sizeof path, "productions/%s", production);
    SL_TRY(delete_folder_contents(h, path, is_hold_file, NULL, err));
    SL_TRY(delete_folder_contents(h, path, NULL, NULL, err));
    (void)h->os->unlinkat(h->os->self, sl_filestore_dir_fd(h->store), path, AT_REMOVEDIR);
    return SL_OK;
}
