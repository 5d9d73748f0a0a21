/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects the volume that is to be filled. Filling a counterfeit destroys all that it holds.
 */
#include "erase/volume.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "base/mounts.h"
#include "card/camera_index.h"
#include "card/card.h"
#include "context/context.h"
#include "context/library_state.h"
#include "erase/fill.h"

#define THUMBNAILS_BYTES_MIN (64u << 10)

static struct sl_fd open_folder(const struct sl_os *os, const char *path)
{
    return (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0) };
}

/* ---- Its files ---- */

static bool is_work_name(const char *name)
{
    const size_t prefix = strlen(SL_ERASE_FOLDER_PREFIX);

    return strlen(name) == SL_ERASE_FOLDER_TEXT - 1 &&
           strncmp(name, SL_ERASE_FOLDER_PREFIX, prefix) == 0 &&
           strspn(name + prefix, "0123456789abcdef") == strlen(name + prefix);
}

static bool is_own_file(const struct sl_erase_volume *volume, const char *path)
{
    const size_t len = strlen(volume->work_name);

    if (len == 0 || strncmp(path, volume->work_name, len) != 0 || path[len] != '/')
        return false;
    path += len + 1;
    return sl_fill_is_own_path(path) || strcmp(path, SL_ERASE_MARKER) == 0 ||
           fnmatch(SL_ERASE_MARKER ".*crswap", path, FNM_PATHNAME) == 0;
}

/* A folder's name can betray a person too. Cameras use plain letters and digits, and only capitals
 * at the top. */
static bool may_be_cameras_folder(const char *path)
{
    bool is_top = true;

    for (const char *at = path; *at != '\0'; at++) {
        is_top &= *at != '/';
        if (strchr("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./", *at) == NULL &&
            (is_top || *at < 'a' || *at > 'z'))
            return false;
    }
    return true;
}

/* Thumbs.db and THUMB.TDT are this large only if they show pictures. */
static bool has_thumbnails(const struct sl_card_item *item)
{
    const char *slash = strrchr(item->path, '/');

    return item->stamp.size > THUMBNAILS_BYTES_MIN &&
           strncasecmp(slash != NULL ? slash + 1 : item->path, "thumb", strlen("thumb")) == 0;
}

static bool may_stay(const struct sl_erase_volume *volume, const struct sl_card_item *item)
{
    const size_t work_len = strlen(volume->work_name);

    if (strcmp(item->path, "lost+found") == 0 && item->type != SL_CARD_FILE)
        return true;
    if (item->type == SL_CARD_FOLDER)
        return item->is_os_file || may_be_cameras_folder(item->path) ||
               (work_len > 0 && strncmp(item->path, volume->work_name, work_len) == 0);
    return !has_thumbnails(item) &&
           (item->is_os_file ||
            (item->type == SL_CARD_FILE &&
             sl_camera_is_index_file(sl_card_item_path(item), item->stamp.size)));
}

static sl_rc require_no_users_item(struct sl_erase_volume *volume, const struct sl_card_item *item,
                                   struct sl_err *err)
{
    if (item->type == SL_CARD_FOLDER && volume->work_name[0] == '\0' && is_work_name(item->path))
        memcpy(volume->work_name, item->path, sizeof volume->work_name);
    if (item->type == SL_CARD_FILE && is_own_file(volume, item->path))
        volume->filled_bytes += item->stamp.size;
    else if (!may_stay(volume, item))
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("erase-not-empty", .code = "not-empty", .file = item->path),
                          _("'%s' is not empty: it has '%s'\n"
                            "  Safelight deletes nothing; if you no longer need what is there, "
                            "format it first"),
                          sl_printable(volume->root).text, sl_printable(item->path).text);
    return SL_OK;
}

static sl_rc require_empty(struct sl_erase_volume *volume, const char *root, bool *has_hidden_data,
                           struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_totals totals;
    struct sl_card_item item;
    bool more = false;

    volume->filled_bytes = 0;
    SL_TRY(sl_card_open(sl_context_os(volume->sl), root, &card, err));
    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    while (more) {
        SL_TRY(require_no_users_item(volume, &item, err));
        SL_TRY(sl_check_cancelled(volume->sl, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    }
    sl_card_walk_get_summary(walk, NULL, &totals);
    if (has_hidden_data != NULL)
        *has_hidden_data = sl_card_find_unread_data(card, &totals).kind != SL_UNREAD_NONE;
    return SL_OK;
}

sl_rc sl_erase_volume_require_empty(struct sl_erase_volume *volume, const char *root,
                                    struct sl_err *err)
{
    return require_empty(volume, root, NULL, err);
}

/* ---- Its mount ---- */

struct top_search {
    const struct sl_os *os;
    struct stat folder;
    bool found;
};

static sl_rc note_if_top(void *ctx, const char *root, struct sl_err *)
{
    struct top_search *search = ctx;
    SL_AUTO_FD dir = open_folder(search->os, root);
    struct stat st;

    search->found |= dir.fd >= 0 && dir.os->fstat(dir.os->self, dir.fd, &st) == 0 &&
                     st.st_dev == search->folder.st_dev && st.st_ino == search->folder.st_ino;
    return SL_OK;
}

static bool has_other_partition(const struct sl_os *os, int fd)
{
    struct sl_os_volume volumes[SL_OS_VOLUMES_MAX];
    const ssize_t count = os->volumes(os->self, fd, volumes, SL_OS_VOLUMES_MAX);

    for (ssize_t i = 0; count > 1 && i < count; i++)
        if (!volumes[i].holds_file && !volumes[i].reserved)
            return true;
    return false;
}

sl_rc sl_erase_fail_locked(const struct sl_erase_volume *volume, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("erase-locked", .code = "write-protected"),
                      _("'%s' can only be read\n"
                        "  check the lock switch on the card and on its adapter"),
                      sl_printable(volume->root).text);
}

/* A page sees nothing above the chosen folder, so only its name can show that it is on a card. */
static bool is_named_like_cameras_folder(const struct sl_erase_volume *volume)
{
    SL_AUTO_FREE(card) *card = NULL;
    const char *slash = strrchr(volume->root, '/');

    return volume->space.in_browser && slash != NULL &&
           sl_card_open(sl_context_os(volume->sl), volume->root, &card, NULL) == SL_OK &&
           sl_card_is_camera_folder_name(card, slash + 1);
}

static sl_rc require_whole_drive(struct sl_erase_volume *volume, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(volume->sl);
    SL_AUTO_FD dir = open_folder(os, volume->root);
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct top_search top = { .os = os };
    struct sl_mounts_summary mount;

    if (dir.fd < 0 || os->fstat(os->self, dir.fd, &top.folder) != 0 ||
        os->space(os->self, dir.fd, &volume->space) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(volume->root).text);
    SL_TRY(sl_mounts_read(os, &mounts, err));
    SL_TRY(sl_mounts_each_removable(&mounts, note_if_top, &top, err));
    sl_mounts_summarise_device(&mounts, top.folder.st_dev, &mount);
    /* A second mount may be that of the computer's own disk. */
    if (!top.found || mount.count > 1 || volume->space.in_memory || volume->space.subfolder_mount ||
        is_named_like_cameras_folder(volume))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("erase-not-top", .code = "not-whole"),
                          _("'%s' is not the top folder of a card or disk\n"
                            "  `safelight cards` lists those that are plugged in"),
                          sl_printable(volume->root).text);
    if (has_other_partition(os, dir.fd))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("erase-partitions", .code = "not-whole"),
                          _("the disk of '%s' has another partition\n"
                            "  if you no longer need what is there, format it with one partition"),
                          sl_printable(volume->root).text);
    return SL_OK;
}

sl_rc sl_erase_volume_inspect(struct sl_erase_volume *volume, bool only_test, struct sl_err *err)
{
    const struct sl_os_space *space = &volume->space;
    bool has_hidden_data = false;

    SL_TRY(require_whole_drive(volume, err));
    SL_TRY(require_empty(volume, volume->root, &has_hidden_data, err));
    if (has_hidden_data)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("erase-hidden-data", .code = "not-empty"),
            _("'%s' has data that belongs to no visible file, such as an unfinished clip\n"
              "  if you no longer need what is there, format it first"),
            sl_printable(volume->root).text);
    if (space->read_only)
        return sl_erase_fail_locked(volume, err);
    /* Linux's own file systems reserve space that no file can take. */
    if (!only_test && space->cluster_bytes == 0 && !space->fuse && !space->ntfs &&
        !space->windows && !space->in_browser)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("erase-file-system", .code = "file-system"),
                          _("the file system of '%s' would keep some of the old data\n"
                            "  format it as exFAT first, or only test it with --test"),
                          sl_printable(volume->root).text);
    return SL_OK;
}

/* ---- Finding it again ---- */

bool sl_erase_volume_has_marker(const struct sl_erase_volume *volume, const char *root)
{
    const struct sl_os *os = sl_context_os(volume->sl);
    char path[SL_PATH_MAX + SL_ERASE_FOLDER_TEXT + sizeof SL_ERASE_MARKER + 2];
    struct stat st;

    (void)snprintf(path, sizeof path, "%s/%s/" SL_ERASE_MARKER, root, volume->work_name);
    return os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
}

struct marker_search {
    const struct sl_erase_volume *volume;
    bool as_list;
    char *found;
};

static sl_rc note_if_marked(void *ctx, const char *root, struct sl_err *)
{
    const struct marker_search *search = ctx;
    const struct sl_os *os = sl_context_os(search->volume->sl);
    struct sl_os_space space = { 0 };

    if (!sl_erase_volume_has_marker(search->volume, root))
        return SL_OK;
    SL_AUTO_FD dir = open_folder(os, root);
    if (dir.fd >= 0 && os->space(os->self, dir.fd, &space) == 0 &&
        (!space.in_browser || space.read_only == search->as_list))
        (void)snprintf(search->found, SL_PATH_MAX + 1, "%s", root);
    return SL_OK;
}

sl_rc sl_erase_volume_find(const struct sl_erase_volume *volume, bool as_list,
                           char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct marker_search search = { volume, as_list, ret };

    ret[0] = '\0';
    SL_TRY(sl_mounts_read(sl_context_os(volume->sl), &mounts, err));
    return sl_mounts_each_removable(&mounts, note_if_marked, &search, err);
}
