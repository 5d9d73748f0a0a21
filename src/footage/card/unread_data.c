/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds what a card holds beyond the walk: outside the named folder, or in space without a file.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "card/internal.h"

struct level {
    const struct sl_os *os;
    int parent;
    struct stat folder_stat;
    char name[SL_NAME_READ_MAX + 1]; /* the folder's name in its parent */
    /* for save_name_if_same_inode(): ignore the listed inode numbers; a tried entry is a mount
     * point */
    bool try_all_names, found_mount;
    bool is_camera_folder, parent_is_fs_root;
    /* any sibling of the folder, and a sibling that is a camera folder */
    struct sl_card_unread sibling, camera_sibling;
};

/* Returns true, and saves the name, if this entry of the parent is the level's own folder. The
 * inode number in a listing is reliable except in two cases.
 *
 * FUSE may list any number (exfat-fuse lists 0xffffffff, or that of another file). So a match is
 * confirmed by opening the entry, and if nothing matches, every entry is opened. That cannot block,
 * because the same FUSE program also serves the card.
 *
 * For a mount point, the listing has the number of the covered folder; `found_mount` records this
 * case. FAT reassigns inode numbers, but not while a folder is open. */
static bool save_name_if_same_inode(void *ctx, const struct sl_os_entry *entry)
{
    struct level *level = ctx;
    struct stat st;

    if (!level->try_all_names && entry->inode != level->folder_stat.st_ino)
        return false;
    SL_AUTO_FD fd = { level->os, level->os->open(level->os->self, level->parent, entry->name,
                                                 O_PATH | O_DIRECTORY, 0, STAY_ON_MOUNT) };
    level->found_mount |= fd.fd < 0 && errno == EXDEV;
    if (fd.fd < 0 || level->os->fstat(level->os->self, fd.fd, &st) != 0 ||
        st.st_ino != level->folder_stat.st_ino)
        return false;
    (void)snprintf(level->name, sizeof level->name, "%s", entry->name);
    return true;
}

static void set_unread_sibling(struct sl_card_unread *unread, const char *name)
{
    unread->kind = SL_UNREAD_SIBLING;
    (void)snprintf(unread->name, sizeof unread->name, "%s", name);
}

/* Many disks hold copies of several RED magazines (*.RDM) side by side. Such folders count as one
 * card only in the root of a file system. */
static bool note_unread_sibling_folder(void *ctx, const struct sl_os_entry *entry)
{
    struct level *level = ctx;

    if (strcmp(entry->name, level->name) == 0)
        return false;
    if (level->sibling.kind == SL_UNREAD_NONE && entry->name[0] != '.')
        set_unread_sibling(&level->sibling, entry->name);
    if (!level->is_camera_folder ||
        (!level->parent_is_fs_root && sl_card_name_matches("*.RDM", entry->name)) ||
        !sl_card_is_camera_folder(level->os, level->parent, entry->name))
        return false;
    set_unread_sibling(&level->camera_sibling, entry->name);
    return true;
}

/* Treats a parent that we may not open as the top: shared disks have such folders, but cards do
 * not. */
static enum climb_result open_parent_if_permitted(const struct sl_os *os, int fd, struct sl_fd *ret)
{
    enum climb_result result = sl_card_open_parent(os, fd, ret);

    return result == CLIMB_DENIED ? CLIMB_AT_TOP : result;
}

/* Finds the folder's name in its parent, whether it is a camera folder, and its siblings. A parent
 * that we may not list (such as /home on many servers) is assumed to be on an ordinary disk, unless
 * a camera folder is found further up. */
static enum climb_result inspect_parent_folder(struct level *level)
{
    SL_AUTO_FD grandparent = { level->os, -1 };

    int found = sl_card_find_entry(level->os, level->parent, ".", save_name_if_same_inode, level);
    if (found == 0) {
        level->try_all_names = true;
        found = sl_card_find_entry(level->os, level->parent, ".", save_name_if_same_inode, level);
    }
    if (found < 0 && errno == EACCES) {
        level->sibling.kind = SL_UNREAD_UNKNOWN;
        return CLIMB_OK;
    }
    if (found <= 0) /* If a mount covers the folder's entry, this is the top of a bind mount. */
        return found == 0 && level->found_mount ? CLIMB_AT_TOP : CLIMB_FAILED;
    level->is_camera_folder = sl_card_is_camera_folder(level->os, level->parent, level->name);
    level->parent_is_fs_root =
        level->is_camera_folder &&
        open_parent_if_permitted(level->os, level->parent, &grandparent) == CLIMB_AT_TOP;
    return sl_card_find_entry(level->os, level->parent, ".", note_unread_sibling_folder, level) < 0
               ? CLIMB_FAILED
               : CLIMB_OK;
}

/* Examines one level on the way up from the walked folder. A sibling of DCIM/100CANON is saved in
 * *below, and reported only when the camera folder DCIM is reached. A sibling of DCIM is reported
 * if it is a camera folder too. If no level is a camera folder, the walked folder is on an ordinary
 * disk. The highest sibling is reported, because its parent contains all the others. */
static enum climb_result find_unread_siblings(const struct sl_os *os, int dir, int parent,
                                              struct sl_card_unread *below,
                                              struct sl_card_unread *ret)
{
    struct level level = { .os = os, .parent = parent };

    if (os->fstat(os->self, dir, &level.folder_stat) != 0)
        return CLIMB_FAILED;
    enum climb_result result = inspect_parent_folder(&level);
    if (level.is_camera_folder && below->kind != SL_UNREAD_NONE)
        *ret = *below;
    if (level.camera_sibling.kind != SL_UNREAD_NONE)
        *ret = level.camera_sibling;
    if (level.sibling.kind != SL_UNREAD_NONE)
        *below = level.sibling;
    return result;
}

static struct sl_fd reopen_root(const struct sl_card *card)
{
    const struct sl_os *os = card->os;

    return (struct sl_fd){ os, os->open(os->self, card->root.fd, ".", O_PATH | O_DIRECTORY, 0, 0) };
}

/* A RED magazine (*.RDM) indicates a card only in the root of a file system, because disks often
 * hold copies of several. */
static bool parent_is_card_root(const struct level *level)
{
    return sl_card_is_generic_folder(level->name) ||
           (level->is_camera_folder &&
            (level->parent_is_fs_root || !sl_card_name_matches("*.RDM", level->name)));
}

int sl_card_stat_top_folder(const struct sl_card *card, struct stat *ret)
{
    const struct sl_os *os = card->os;
    SL_AUTO_FD dir = reopen_root(card), up = { os, -1 };
    struct stat top;

    if (os->fstat(os->self, card->root.fd, &top) != 0)
        return -1;
    while (open_parent_if_permitted(os, dir.fd, &up) == CLIMB_OK) {
        struct level level = { .os = os, .parent = up.fd };
        if (os->fstat(os->self, dir.fd, &level.folder_stat) != 0 ||
            inspect_parent_folder(&level) != CLIMB_OK)
            break;
        if (parent_is_card_root(&level) && os->fstat(os->self, up.fd, &top) != 0)
            return -1;
        sl_fd_clear(&dir);
        dir.fd = up.fd;
        up.fd = -1;
    }
    *ret = top;
    return 0;
}

/* Compares the file system's usage counters with the totals of the walk, which started `depth`
 * folders below its root. Its file count is exact unless the card was removed during a write. In
 * that case, only mounting it with hidden files visible shows whether any are missing. */
static void find_unread_data_from_fs_usage(const struct sl_card *card,
                                           const struct sl_card_totals *walked, unsigned depth,
                                           struct sl_card_unread *ret)
{
    struct sl_os_space space = { 0 };
    uint64_t names = walked->names + depth;

    if (card->os->space(card->os->self, card->root.fd, &space) != 0) {
        ret->kind = SL_UNREAD_UNKNOWN;
        return;
    }
    memcpy(ret->device, space.device, sizeof ret->device);
    if (space.subfolder_mount) {
        ret->kind = SL_UNREAD_BIND_MOUNT;
    } else if (depth > 0 && space.file_count > names) {
        ret->kind = SL_UNREAD_FILES_OUTSIDE;
        ret->names = space.file_count - names;
    } else if (space.unhide_option != NULL && space.file_count != names) {
        ret->kind = SL_UNREAD_HIDDEN_FILES;
        ret->unhide_option = space.unhide_option;
    } else if (space.used_bytes >= walked->allocated_bytes + SL_CARD_CLIP_BYTES_MIN) {
        ret->kind = depth > 0 ? SL_UNREAD_BYTES_OUTSIDE : SL_UNREAD_ORPHAN_BYTES;
        ret->bytes = space.used_bytes - walked->allocated_bytes;
    }
}

/* Sound recorders name their folders after a day or a reel, so their cards cannot be recognised by
 * name. On FAT and exFAT, the number of used bytes reveals data outside the walked folder. That
 * data may be copies of other cards on an ordinary disk, but formatting would destroy those too, so
 * "safe to format" would be just as wrong. */
struct sl_card_unread sl_card_find_unread_data(const struct sl_card *card,
                                               const struct sl_card_totals *walked)
{
    SL_AUTO_FD dir = reopen_root(card), up = { card->os, -1 };
    struct sl_card_unread ret = { .kind = SL_UNREAD_NONE }, below = { .kind = SL_UNREAD_NONE };
    unsigned depth = 0;
    enum climb_result result = CLIMB_FAILED;

    while ((result = open_parent_if_permitted(card->os, dir.fd, &up)) == CLIMB_OK) {
        depth++;
        result = find_unread_siblings(card->os, dir.fd, up.fd, &below, &ret);
        sl_fd_clear(&dir);
        dir.fd = up.fd;
        up.fd = -1;
        if (result != CLIMB_OK)
            break;
    }
    if (ret.kind == SL_UNREAD_NONE && result == CLIMB_FAILED)
        ret.kind = SL_UNREAD_UNKNOWN;
    if (ret.kind == SL_UNREAD_NONE)
        find_unread_data_from_fs_usage(card, walked, depth, &ret);
    return ret;
}
