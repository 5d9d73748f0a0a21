/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locates a folder keeper, and chooses between copies of one. Mount points, user names and machines
 * change, so the folder is identified by its random name. The search covers the configured path,
 * the paths of the production's other keepers, and each suffix of the configured path on every
 * connected disk. A disk may be a stranger's, so no link on it is followed.
 */
#include <errno.h>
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

/* Further copies of a keeper's folder are ignored. Even two are too many for writing. */
#define SEEN_MAX 16u

struct search {
    const struct sl_keeper_config *config;
    char name[SL_ID_TEXT];
    bool wants_received; /* The search reports either only received copies, or none. */
    bool top_only;       /* No folders of the configured path are tried on a disk. */
    dir_copy_fn *each;
    void *ctx;
    /* Each folder is reported once, even if its disk is mounted twice. */
    struct sl_folder_id seen[SEEN_MAX];
    unsigned seen_count;
    char forbidden[SL_KEEPER_DISPLAY_TEXT]; /* has a copy that this user may not open */
};

static struct sl_folder_id folder_id_of_fd(const struct sl_os *os, int fd)
{
    struct stat st = { 0 };

    return os->fstat(os->self, fd, &st) == 0 ? (struct sl_folder_id){ st.st_dev, st.st_ino }
                                             : (struct sl_folder_id){ 0 };
}

static bool mark_folder_visited_if_new(struct search *s, struct sl_folder_id id)
{
    for (unsigned i = 0; i < s->seen_count; i++)
        if (s->seen[i].device == id.device && s->seen[i].inode == id.inode)
            return false;
    if (s->seen_count == SEEN_MAX)
        return false;
    s->seen[s->seen_count++] = id;
    return true;
}

static sl_rc report_copy_if_present(struct search *s, int root, const char *path,
                                    struct sl_folder_id found_in, struct sl_err *err)
{
    const struct sl_os *os = s->config->os;
    SL_AUTO_FD folder = { os, os->open(os->self, root, s->name, DIR_FLAGS | O_NOFOLLOW, 0,
                                       DIR_RESOLVE_FLAGS) };

    /* Another user's disk matters only if it visibly has this keeper's folder. */
    if (folder.fd < 0 && errno == EACCES &&
        os->fstatat(os->self, root, s->name, &(struct stat){ 0 }) == 0)
        (void)sl_message_escape(sl_view_of(path), s->forbidden, sizeof s->forbidden);
    if (folder.fd < 0 || !mark_folder_visited_if_new(s, folder_id_of_fd(os, folder.fd)))
        return SL_OK;
    if (sl_keeper_dir_check_not_received(os, root, folder.fd, s->name, "", NULL) !=
        (s->wants_received ? SL_E_MISSING : SL_OK))
        return SL_OK;
    struct dir_found_copy copy = { .root = root, .folder = folder.fd, .found_in = found_in };
    (void)sl_message_escape(sl_view_of(path), copy.display_name, sizeof copy.display_name);
    sl_rc rc = s->each(s->ctx, &copy, err);
    folder.fd = copy.folder;
    return rc;
}

static sl_rc report_keeper_folder_at_path(struct search *s, const char *path, bool is_own_path,
                                          struct sl_err *err)
{
    const struct sl_os *os = s->config->os;
    SL_AUTO_FD root = { os, os->open(os->self, SL_OS_CWD, path, DIR_FLAGS, 0, 0) };
    struct sl_folder_id none = { 0 };

    return root.fd < 0
               ? SL_OK
               : report_copy_if_present(s, root.fd, path,
                                        is_own_path ? none : folder_id_of_fd(os, root.fd), err);
}

/* It is unknown which part of the configured path was the mount point. So "/media/ana/RED/film" is
 * searched for at the top of the disk, and in "media/ana/RED/film", "ana/RED/film", "RED/film" and
 * "film". */
static sl_rc search_disk_for_keeper(void *ctx, const char *folder, struct sl_err *err)
{
    struct search *s = ctx;
    const struct sl_os *os = s->config->os;
    char path[PATH_MAX + SL_KEEPER_URL_MAX + 2];
    SL_AUTO_FD top = { os, os->open(os->self, SL_OS_CWD, folder, DIR_FLAGS, 0, 0) };

    if (top.fd < 0)
        return SL_OK;
    struct sl_folder_id found_in = folder_id_of_fd(os, top.fd);
    SL_TRY(report_copy_if_present(s, top.fd, folder, found_in, err));
    if (s->top_only)
        return SL_OK;
    for (const char *at = strchr(s->config->url, '/'); at != NULL; at = strchr(at + 1, '/')) {
        SL_AUTO_FD root = { os, -1 };
        if (at[1] == '/' || at[1] == '\0')
            continue;
        root.fd =
            os->open(os->self, top.fd, at + 1, DIR_FLAGS, 0, DIR_RESOLVE_FLAGS | RESOLVE_NO_XDEV);
        (void)snprintf(path, sizeof path, "%s%s", folder, at);
        if (root.fd >= 0)
            SL_TRY(report_copy_if_present(s, root.fd, path, found_in, err));
    }
    return SL_OK;
}

static sl_rc search_all_locations(struct search *s, struct sl_err *err)
{
    const struct sl_keeper_config *config = s->config;
    SL_AUTO_CLEAR(mounts) mounts = { 0 };

    if (config->keeper_count == 0)
        return SL_OK;
    SL_TRY(sl_mounts_read(config->os, &mounts, err));
    if (!sl_keeper_is_server_url(config->url))
        SL_TRY(report_keeper_folder_at_path(s, config->url, true, err));
    /* Other keepers' paths on network or FUSE file systems are skipped, so that one dead server
     * cannot block every keeper. */
    for (size_t i = 0; i < config->keeper_count; i++)
        if (config->keepers[i].url[0] == '/' && strcmp(config->keepers[i].url, config->url) != 0 &&
            !sl_mounts_is_remote_or_fuse(&mounts, config->keepers[i].url))
            SL_TRY(report_keeper_folder_at_path(s, config->keepers[i].url, false, err));
    /* Lookups are slow in the app, which shows nearly every keeper at the top of its disk. */
    s->top_only = sl_mounts_are_in_browser(&mounts);
    SL_TRY(sl_mounts_each_removable(&mounts, search_disk_for_keeper, s, err));
    if (!s->top_only || s->seen_count > 0)
        return SL_OK;
    s->top_only = false;
    return sl_mounts_each_removable(&mounts, search_disk_for_keeper, s, err);
}

sl_rc sl_keeper_dir_find_copies(const struct sl_keeper_config *config, dir_copy_fn *each, void *ctx,
                                struct sl_err *err)
{
    struct search s = { .config = config, .each = each, .ctx = ctx };
    char path[sizeof s.forbidden + sizeof s.name];

    sl_id_text(config->folder, s.name);
    SL_TRY(search_all_locations(&s, err));
    if (s.seen_count > 0 || s.forbidden[0] == '\0')
        return SL_OK;
    (void)snprintf(path, sizeof path, "%s/%s", s.forbidden, s.name);
    return sl_filestore_fail_access_denied(err, path);
}

sl_rc sl_keeper_dir_find_received(const struct sl_keeper_config *config,
                                  const struct sl_received_folders *folders, dir_copy_fn *each,
                                  void *ctx, struct sl_err *err)
{
    struct search s = { .config = config, .wants_received = true, .each = each, .ctx = ctx };

    sl_id_text(config->folder, s.name);
    for (size_t i = 0; i < folders->count; i++)
        SL_TRY(report_keeper_folder_at_path(&s, folders->at[i], true, err));
    return search_all_locations(&s, err);
}

/* ---- keeping one copy of a keeper's folder, and renaming the others ---- */

struct choice {
    const struct sl_os *os;
    const char *name;
    struct sl_folder_id root;
    unsigned chosen, others;
    bool do_rename;
};

static sl_rc visit_unchosen_copy(void *ctx, struct dir_found_copy *copy, struct sl_err *err)
{
    struct choice *c = ctx;
    const struct sl_os *os = c->os;
    struct sl_folder_id root = folder_id_of_fd(os, copy->root);
    char new_name[SL_ID_TEXT + 16];
    struct stat st;

    if (root.device == c->root.device && root.inode == c->root.inode) {
        c->chosen++;
        return SL_OK;
    }
    c->others++;
    if (!c->do_rename)
        return SL_OK;
    int len = snprintf(new_name, sizeof new_name, "%s.copy", c->name);
    for (unsigned n = 2; n < 1000 && os->fstatat(os->self, copy->root, new_name, &st) == 0; n++)
        (void)snprintf(new_name + len, sizeof new_name - (size_t)len, "%u", n);
    (void)os->close(os->self, copy->folder); /* Windows may refuse to rename an open folder. */
    copy->folder = -1;
    if (os->renameat(os->self, copy->root, c->name, copy->root, new_name, true) != 0 ||
        os->fsync(os->self, copy->root) != 0)
        return sl_fail_errno(err, _("cannot rename the duplicate of the keeper's folder in '%s'"),
                             copy->display_name);
    return SL_OK;
}

static sl_rc visit_other_copies(const struct sl_keeper_config *config, const char *root,
                                bool do_rename, unsigned *ret, struct sl_err *err)
{
    const struct sl_os *os = config->os;
    SL_AUTO_FD fd = { os, os->open(os->self, SL_OS_CWD, root, DIR_FLAGS, 0, 0) };
    char name[SL_ID_TEXT], display_name[SL_KEEPER_DISPLAY_TEXT];

    (void)sl_message_escape(sl_view_of(root), display_name, sizeof display_name);
    if (fd.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), display_name);
    sl_id_text(config->folder, name);
    struct choice c = {
        .os = os, .name = name, .root = folder_id_of_fd(os, fd.fd), .do_rename = do_rename
    };
    SL_TRY(sl_keeper_dir_find_copies(config, visit_unchosen_copy, &c, err));
    if (c.chosen == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("'%s' does not contain this keeper's data"), display_name);
    *ret = c.others;
    return SL_OK;
}

sl_rc sl_keeper_count_duplicate_folders(const struct sl_keeper_config *config,
                                        const char *chosen_root, unsigned *ret, struct sl_err *err)
{
    return visit_other_copies(config, chosen_root, false, ret, err);
}

sl_rc sl_keeper_rename_duplicate_folders(const struct sl_keeper_config *config,
                                         const char *chosen_root, unsigned *ret, struct sl_err *err)
{
    /* Check that the chosen copy exists before anything is renamed. */
    SL_TRY(sl_keeper_count_duplicate_folders(config, chosen_root, ret, err));
    return visit_other_copies(config, chosen_root, true, ret, err);
}
