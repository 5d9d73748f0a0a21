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

bool sl_setup_files_exist(const struct sl_home *h)
{
    return sl_home_has(h, SL_SETUP_FOLDER "/" SL_SETUP_LIST);
}

sl_rc sl_setup_files_lock(struct sl_home *h, struct sl_fd *ret, struct sl_err *err)
{
    const struct sl_os *os = h->os;

    SL_TRY(sl_shelf_make_folder(h->shelf, SL_SETUP_FOLDER, err));
    *ret = (struct sl_fd){ os, os->open(os->self, sl_shelf_dir(h->shelf), SL_SETUP_FOLDER,
                                        O_RDONLY | O_DIRECTORY, 0, 0) };
    if (ret->fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), h->shown);
    if (os->lock(os->self, ret->fd) == 0 || errno != EWOULDBLOCK)
        return SL_OK;
    (void)sl_fail(err, SL_E_RETRY,
                  _("another command is using the checklist: try again when it has ended"));
    return sl_fail_kind(err, SL_E_RETRY, "busy");
}

sl_rc sl_setup_file_read(struct sl_home *h, const char *name, struct sl_buf *ret,
                         struct sl_err *err)
{
    char path[SL_HOME_INSIDE];

    (void)snprintf(path, sizeof path, SL_SETUP_FOLDER "/%s", name);
    return sl_shelf_read(h->shelf, path, ret, err);
}

sl_rc sl_setup_file_write(struct sl_home *h, const char *name, struct sl_view bytes,
                          struct sl_err *err)
{
    char path[SL_HOME_INSIDE];

    (void)snprintf(path, sizeof path, SL_SETUP_FOLDER "/%s", name);
    return sl_note(err, sl_shelf_replace(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

static sl_rc collect_name(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct sl_view name = { (const uint8_t *)entry->name, strlen(entry->name) + 1 };

    return sl_buf_put(who, name, err);
}

/* The names are collected first, because a listing may skip entries while its folder changes. */
/* NOLINTNEXTLINE(misc-no-recursion): the length of a path limits the depth */
static sl_rc empty_folder(struct sl_home *h, const char *folder, sl_setup_file_wanted *wanted,
                          const void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) names = sl_buf_upto(NAMES_BYTES_MAX);
    const struct sl_os *os = h->os;
    const int top = sl_shelf_dir(h->shelf);

    SL_TRY(sl_shelf_list(h->shelf, folder, collect_name, &names, err));
    for (struct sl_view rest = sl_buf_view(&names); rest.len > 0;) {
        const char *name = (const char *)sl_view_until(&rest, '\0').at;
        char path[4 * SL_HOME_INSIDE];
        struct stat st;
        if (wanted != NULL && wanted(who, name))
            continue;
        errno = ENAMETOOLONG;
        if ((size_t)snprintf(path, sizeof path, "%s/%s", folder, name) >= sizeof path ||
            os->fstatat(os->self, top, path, &st) != 0)
            return sl_fail_errno(err, _("cannot examine '%s'"), h->shown);
        if (!S_ISDIR(st.st_mode)) {
            SL_TRY(sl_shelf_remove(h->shelf, path, err));
            continue;
        }
        SL_TRY(empty_folder(h, path, NULL, NULL, err));
        (void)os->unlinkat(os->self, top, path, AT_REMOVEDIR); /* an empty folder does no harm */
    }
    return SL_OK;
}

sl_rc sl_setup_files_prune(struct sl_home *h, sl_setup_file_wanted *wanted, const void *who,
                           struct sl_err *err)
{
    return empty_folder(h, SL_SETUP_FOLDER, wanted, who, err);
}

static bool is_hold(const void *, const char *name)
{
    return strcmp(name, "hold") == 0;
}

sl_rc sl_setup_discard_production(struct sl_home *h, const char *production, struct sl_err *err)
{
    char path[SL_HOME_INSIDE];

    /* The hold goes last, so that an interruption cannot leave the keys without it. */
    (void)snprintf(path, sizeof path, "productions/%s", production);
    SL_TRY(empty_folder(h, path, is_hold, NULL, err));
    SL_TRY(empty_folder(h, path, NULL, NULL, err));
    (void)h->os->unlinkat(h->os->self, sl_shelf_dir(h->shelf), path, AT_REMOVEDIR);
    return SL_OK;
}
