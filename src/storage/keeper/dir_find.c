/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locates a folder keeper, and chooses between copies of one. Mount points, user names and machines
 * change, so the folder is identified by its random name. The search covers the configured path,
 * the paths of the production's other keepers, and each suffix of the configured path on every
 * connected disk. A disk may be a stranger's, so no link on it is followed.
 */
#include <fcntl.h>
#include <limits.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "format/setup.h"
#include "keeper/internal.h"
#include "keeper/other_copies.h"

#define SEEN_MAX 16u /* more copies are not told apart, and there are too many anyway */

struct search {
    const struct sl_keeper_at *at;
    char name[SL_FOLDER_TEXT];
    dir_copy_each *each;
    void *who;
    struct sl_folder_id seen[SEEN_MAX]; /* one disk may be mounted twice */
    unsigned seen_count;
};

static struct sl_folder_id id_of(const struct sl_os *os, int fd)
{
    struct stat st = { 0 };

    return os->fstat(os->self, fd, &st) == 0 ? (struct sl_folder_id){ st.st_dev, st.st_ino }
                                             : (struct sl_folder_id){ 0 };
}

static bool is_new(struct search *s, struct sl_folder_id id)
{
    for (unsigned i = 0; i < s->seen_count; i++)
        if (s->seen[i].device == id.device && s->seen[i].number == id.number)
            return false;
    if (s->seen_count == SEEN_MAX)
        return false;
    s->seen[s->seen_count++] = id;
    return true;
}

static sl_rc look_in(struct search *s, int root, const char *path, struct sl_folder_id within,
                     struct sl_err *err)
{
    const struct sl_os *os = s->at->os;
    SL_AUTO_FD folder = { os, os->open(os->self, root, s->name, DIR_FLAGS | O_NOFOLLOW, 0,
                                       DIR_INSIDE) };

    if (folder.fd < 0 || !is_new(s, id_of(os, folder.fd)))
        return SL_OK;
    struct dir_copy copy = { .root = root, .folder = folder.fd, .within = within };
    (void)sl_plain(sl_view_of(path), copy.plain, sizeof copy.plain);
    sl_rc rc = s->each(s->who, &copy, err);
    folder.fd = copy.folder;
    return rc;
}

static sl_rc look_where_said(struct search *s, const char *path, bool own, struct sl_err *err)
{
    const struct sl_os *os = s->at->os;
    SL_AUTO_FD root = { os, os->open(os->self, SL_OS_CWD, path, DIR_FLAGS, 0, 0) };
    struct sl_folder_id none = { 0 };

    return root.fd < 0 ? SL_OK : look_in(s, root.fd, path, own ? none : id_of(os, root.fd), err);
}

/* Nobody knows which part of the path was the disk's own: "/media/ana/RED/film" is looked for as
 * "media/ana/RED/film", "ana/RED/film", "RED/film", "film", and on top. */
static sl_rc look_on_disk(void *who, const char *folder, struct sl_err *err)
{
    struct search *s = who;
    const struct sl_os *os = s->at->os;
    char path[PATH_MAX + SL_KEEPER_URL_MAX + 2];
    SL_AUTO_FD top = { os, os->open(os->self, SL_OS_CWD, folder, DIR_FLAGS, 0, 0) };

    if (top.fd < 0)
        return SL_OK;
    struct sl_folder_id within = id_of(os, top.fd);
    SL_TRY(look_in(s, top.fd, folder, within, err));
    for (const char *at = strchr(s->at->url, '/'); at != NULL; at = strchr(at + 1, '/')) {
        SL_AUTO_FD root = { os, -1 };
        if (at[1] == '/' || at[1] == '\0')
            continue;
        root.fd = os->open(os->self, top.fd, at + 1, DIR_FLAGS, 0, DIR_INSIDE | RESOLVE_NO_XDEV);
        (void)snprintf(path, sizeof path, "%s%s", folder, at);
        if (root.fd >= 0)
            SL_TRY(look_in(s, root.fd, path, within, err));
    }
    return SL_OK;
}

sl_rc sl_keeper_dir_find(const struct sl_keeper_at *at, dir_copy_each *each, void *who,
                         struct sl_err *err)
{
    struct search s = { .at = at, .each = each, .who = who };
    SL_AUTO_CLEAR(mounts) mounts = { 0 };

    if (at->count == 0)
        return SL_OK;
    sl_id_text(at->folder, s.name);
    SL_TRY(sl_mounts_read(at->os, &mounts, err));
    SL_TRY(look_where_said(&s, at->url, true, err));
    for (size_t i = 0; i < at->count; i++) /* one dead server must not hold up the other keepers */
        if (at->all[i].url[0] == '/' && !sl_mounts_is_served(&mounts, at->all[i].url))
            SL_TRY(look_where_said(&s, at->all[i].url, false, err));
    return sl_mounts_plugged(&mounts, look_on_disk, &s, err);
}

/* ---- choosing between copies ---- */

struct choice {
    const struct sl_os *os;
    const char *name;
    struct sl_folder_id root;
    unsigned chosen, others;
    bool renames;
};

static sl_rc choose_one(void *who, struct dir_copy *copy, struct sl_err *err)
{
    struct choice *c = who;
    const struct sl_os *os = c->os;
    struct sl_folder_id root = id_of(os, copy->root);
    char aside[SL_FOLDER_TEXT + 16];
    struct stat st;

    if (root.device == c->root.device && root.number == c->root.number) {
        c->chosen++;
        return SL_OK;
    }
    c->others++;
    if (!c->renames)
        return SL_OK;
    int len = snprintf(aside, sizeof aside, "%s.copy", c->name);
    for (unsigned n = 2; n < 1000 && os->fstatat(os->self, copy->root, aside, &st) == 0; n++)
        (void)snprintf(aside + len, sizeof aside - (size_t)len, "%u", n);
    (void)os->close(os->self, copy->folder); /* Windows may not rename an open folder */
    copy->folder = -1;
    if (os->renameat(os->self, copy->root, c->name, copy->root, aside, true) != 0 ||
        os->fsync(os->self, copy->root) != 0)
        return sl_fail_errno(err, _("cannot rename the duplicate of the keeper's folder in '%s'"),
                             copy->plain);
    return SL_OK;
}

static sl_rc visit_copies(const struct sl_keeper_at *at, const char *root, bool renames,
                          unsigned *ret, struct sl_err *err)
{
    const struct sl_os *os = at->os;
    SL_AUTO_FD fd = { os, os->open(os->self, SL_OS_CWD, root, DIR_FLAGS, 0, 0) };
    char name[SL_FOLDER_TEXT], plain[SL_KEEPER_PLAIN];

    (void)sl_plain(sl_view_of(root), plain, sizeof plain);
    if (fd.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), plain);
    sl_id_text(at->folder, name);
    struct choice c = { .os = os, .name = name, .root = id_of(os, fd.fd), .renames = renames };
    SL_TRY(sl_keeper_dir_find(at, choose_one, &c, err));
    if (c.chosen == 0)
        return sl_fail(err, SL_E_MISSING, _("'%s' does not contain this keeper's data"), plain);
    *ret = c.others;
    return SL_OK;
}

sl_rc sl_keeper_count_others(const struct sl_keeper_at *at, const char *root, unsigned *ret,
                             struct sl_err *err)
{
    return visit_copies(at, root, false, ret, err);
}

sl_rc sl_keeper_choose(const struct sl_keeper_at *at, const char *root, unsigned *ret,
                       struct sl_err *err)
{
    SL_TRY(sl_keeper_count_others(at, root, ret, err)); /* before anything changes */
    return visit_copies(at, root, true, ret, err);
}
