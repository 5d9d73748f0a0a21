/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds key folders (homes) on connected disks, for a user who has only a kit or nothing on this
 * machine. It looks only at names and opens no file. A user is shown the path of the home that is
 * used, because a USB stick may be a stranger's.
 */
#include <safelight/plugged.h>

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/mounts.h"
#include "context/production.h"
#include "members/home_copies.h"

#define NAMES_AT_ONCE 64u
#define HOMES_MAX     16u /* that are told from their copies */

struct search {
    const struct sl_os *os;
    sl_plugged_home_each *each;
    void *who;
    const char *path; /* of the home that is being looked at */
    struct {
        char path[SL_PATH_MAX + 1u], production[SL_ALIAS_MAX + 1u];
    } shown[HOMES_MAX];
    size_t count;
};

static bool was_shown(const struct search *s, const char *production)
{
    for (size_t i = 0; i < s->count; i++)
        if (strcmp(s->shown[i].production, production) == 0 &&
            (strcmp(s->shown[i].path, s->path) == 0 ||
             sl_copies_are_one(s->os, s->shown[i].path, s->path, production)))
            return true;
    return false;
}

static sl_rc show(void *who, const char *alias, struct sl_err *err)
{
    struct search *s = who;

    if (was_shown(s, alias))
        return SL_OK;
    if (s->count < HOMES_MAX) {
        (void)snprintf(s->shown[s->count].path, sizeof s->shown[0].path, "%s", s->path);
        (void)snprintf(s->shown[s->count++].production, sizeof s->shown[0].production, "%s", alias);
    }
    return s->each(s->who, &(struct sl_plugged_home){ s->path, alias }, err);
}

/* One that cannot be looked into is none. */
static sl_rc look_at(struct search *s, const char *path, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;

    if (sl_home_open(s->os, path, false, &home, NULL) != SL_OK)
        return SL_OK;
    s->path = path;
    return sl_home_productions(home, show, s, err);
}

/* The top of a disk, and each folder there. */
static sl_rc look_in(void *who, const char *folder, struct sl_err *err)
{
    struct search *s = who;
    const struct sl_os *os = s->os;
    struct sl_os_entry names[NAMES_AT_ONCE];
    char path[SL_PATH_MAX + 1u];
    struct stat st;
    ssize_t got = 0;

    SL_TRY(look_at(s, folder, err));
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            int len = snprintf(path, sizeof path, "%s/%s/productions", folder, names[i].name);
            if ((names[i].type != DT_DIR && names[i].type != DT_UNKNOWN) || len < 0 ||
                (size_t)len >= sizeof path || os->fstatat(os->self, SL_OS_CWD, path, &st) != 0)
                continue;
            *strrchr(path, '/') = '\0';
            SL_TRY(look_at(s, path, err));
        }
    return SL_OK;
}

sl_rc sl_plugged_homes(struct sl *sl, sl_plugged_home_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct search s = { .os = sl_os_of(sl), .each = each, .who = who };

    SL_TRY(sl_mounts_read(s.os, &mounts, err));
    return sl_mounts_plugged(&mounts, look_in, &s, err);
}
