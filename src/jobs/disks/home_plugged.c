/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds key folders (homes) on connected disks, for a user who has only a kit or nothing on this
 * machine. It looks only at names and opens no file. A user is shown the path of the home that is
 * used, because a USB stick may be a stranger's.
 */
#include <safelight.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/mounts.h"
#include "base/path_probe.h"
#include "members/home_copies.h"
#include "production/production.h"

#define DIR_BATCH_SIZE 64u
/* This many key folders are remembered, so that their copies are not listed too. */
#define HOMES_MAX      16u

struct home_search {
    struct sl *sl;
    const struct sl_os *os;
    sl_plugged_key_folder_each *callback;
    void *ctx;
    const char *path;
    struct sl_home *home; /* the key folder that is being inspected */
    struct {
        char path[SL_PATH_MAX + 1u], production[SL_ALIAS_MAX + 1u];
    } reported[HOMES_MAX];
    size_t count;
};

static bool is_already_reported(const struct home_search *search, const char *production)
{
    for (size_t i = 0; i < search->count; i++)
        if (strcmp(search->reported[i].production, production) == 0 &&
            (strcmp(search->reported[i].path, search->path) == 0 ||
             sl_copies_have_same_origin(search->os, search->reported[i].path, search->path,
                                        production)))
            return true;
    return false;
}

static sl_rc report_production_once(void *ctx, const char *alias, struct sl_err *err)
{
    struct home_search *search = ctx;

    if (is_already_reported(search, alias))
        return SL_OK;
    if (search->count < HOMES_MAX) {
        (void)snprintf(search->reported[search->count].path, sizeof search->reported[0].path, "%s",
                       search->path);
        (void)snprintf(search->reported[search->count++].production,
                       sizeof search->reported[0].production, "%s", alias);
    }
    struct sl_plugged_key_folder found = { .path = search->path, .production = alias };
    (void)sl_home_is_vault_encrypted(search->home, alias, &found.has_passphrase, NULL);
    return search->callback(search->ctx, &found, err);
}

/* One faulty disk must not hide the keys on the others, so this only warns. */
static void warn_if_read_error(const struct home_search *search, const char *path, int errnum)
{
    if (errnum != 0 && errnum != EACCES && errnum != EPERM && !sl_errno_means_absent(errnum))
        sl_warn(search->sl, SL_TAG("file-unreadable", .file = sl_printable(path).text),
                _("cannot read '%s', which may hold a key"), sl_printable(path).text);
}

static sl_rc report_home_productions(struct home_search *search, const char *path,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    struct sl_err cause = { 0 };

    if (sl_home_open(search->os, path, false, &home, &cause) != SL_OK) {
        warn_if_read_error(search, path, cause.system_error);
        return SL_OK;
    }
    search->path = path;
    search->home = home;
    return sl_home_list_productions(home, report_production_once, search, err);
}

/* Searches the disk's root folder and the folders directly below it. */
static sl_rc search_disk_for_homes(void *ctx, const char *folder, struct sl_err *err)
{
    struct home_search *search = ctx;
    const struct sl_os *os = search->os;
    struct sl_os_entry names[DIR_BATCH_SIZE];
    char path[SL_PATH_MAX + 1u];
    struct stat st;
    ssize_t got = 0;

    SL_TRY(report_home_productions(search, folder, err));
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, DIR_BATCH_SIZE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            int len = snprintf(path, sizeof path, "%s/%s/productions", folder, names[i].name);
            if ((names[i].type != DT_DIR && names[i].type != DT_UNKNOWN) || len < 0 ||
                (size_t)len >= sizeof path ||
                (os->fstatat(os->self, SL_OS_CWD, path, &st) != 0 && errno != EIO))
                continue;
            *strrchr(path, '/') = '\0';
            SL_TRY(report_home_productions(search, path, err));
        }
    if (dir.fd < 0 || got < 0)
        warn_if_read_error(search, folder, errno);
    return SL_OK;
}

sl_rc sl_plugged_key_folders(struct sl *sl, sl_plugged_key_folder_each *callback, void *ctx,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct home_search search = {
        .sl = sl, .os = sl_context_os(sl), .callback = callback, .ctx = ctx
    };

    SL_TRY(sl_mounts_read(search.os, &mounts, err));
    return sl_mounts_each_removable(&mounts, search_disk_for_homes, &search, err);
}
