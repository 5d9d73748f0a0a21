/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides where a card begins: whether a folder is a card or a part of one, and what the card holds
 * that the walk did not cover, outside the named folder or in space that belongs to no file.
 *
 * A neighbouring folder may be a mount whose server is unreachable, and accessing it would block
 * the verdict for ever. Names and inode numbers are therefore taken from the listing, and
 * everything is opened with RESOLVE_NO_XDEV, which stops at a mount without accessing it.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "card/camera.h"
#include "card/camera_patterns.h"
#include "card/internal.h"

#define STAY_INSIDE   (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_XDEV)
#define NAMES_AT_ONCE 32u

/* A camera folder is one that cameras create in the root of a card (docs/crew/cards.md). The names
 * are patterns of camera_patterns.h. People also call their own folders VIDEO or PRIVATE, so such a
 * folder counts only if it contains one of `children`. */
static const struct camera_folder {
    const char *name;
    bool names_format; /* it belongs to one recording format */
    const char *children[6];
} CAMERA_FOLDERS[] = {
    { "DCIM", true, { NULL } },
    { "XDROOT", true, { NULL } },
    { "BPAV", true, { NULL } },
    { "M4ROOT", true, { NULL } },
    { "MP_ROOT", true, { NULL } },
    { "PANA_GRP", true, { NULL } },
    { "CANONMXF", true, { NULL } },
    { "AVF_INFO", false, { NULL } },
    { "CLIPS!!!", false, { NULL } },
    { "*.RDM", false, { NULL } },
    { "AVCHD", true, { "BDMV" } },
    { "PRIVATE", false, { "M4ROOT", "XDROOT", "AVCHD", "SONY", "PANA_GRP", "MEIGROUP" } },
    { "CONTENTS", true, { "CLIPS!!!", "VIDEO" } },
    { "VIDEO", false, { "HVR" } },
    { "XFVC", true, { "REEL_*" } },
    { "CRM", true, { "REEL_*" } },
};

/* Other cameras and recorders put their clips into the root, or into such folders. These names
 * alone prove nothing. */
static const char *const CLIP_FOLDERS[] = { "?!!!????", "?_!!!!_????", "CLIP",
                                            "FOLDER!!", "ZOOM!!!!",    "STEREO" };
#define CLIP_DEPTH_MAX 3u

static bool name_matches(const char *pattern, const char *name)
{
    struct sl_camera_match found;

    return sl_camera_match_pattern(pattern, sl_view_of(name), false, &found);
}

bool sl_camera_is_format_folder(struct sl_view name)
{
    struct sl_camera_match found;

    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++)
        if (sl_camera_match_pattern(CAMERA_FOLDERS[i].name, name, false, &found))
            return CAMERA_FOLDERS[i].names_format;
    return false;
}

/* ---- listing a folder ---- */

int sl_card_open_subfolder(const struct sl_os *os, int parent, const char *name)
{
    const int flags = O_RDONLY | O_DIRECTORY;
    const int fd = os->open(os->self, parent, name, flags | O_NOATIME, 0, STAY_INSIDE);

    /* O_NOATIME is refused for another user's folder. */
    return fd < 0 && errno == EPERM ? os->open(os->self, parent, name, flags, 0, STAY_INSIDE) : fd;
}

/* A mount point, a file, or a folder that we may not read (which FAT and exFAT cannot have) is not
 * part of a card. Any other failure to list a folder leaves that open. */
static bool is_read_error(int errnum)
{
    return errnum != EXDEV && errnum != ENOTDIR && errnum != ELOOP && errnum != ENOENT &&
           errnum != EACCES && errnum != EPERM;
}

typedef bool (*entry_callback)(void *ctx, const struct sl_os_entry *name);

/* Calls `callback` for each entry of the folder. Returns 1 as soon as the callback returns true, 0
 * at the end, or -1 with errno. */
static int for_each_folder_entry(const struct sl_os *os, int parent, const char *path,
                                 entry_callback callback, void *ctx)
{
    struct sl_os_entry names[NAMES_AT_ONCE];
    SL_AUTO_FD dir = { os, sl_card_open_subfolder(os, parent, path) };
    ssize_t count = 0;

    if (dir.fd < 0)
        return -1;
    while ((count = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (callback(ctx, &names[i]))
                return 1;
    return (int)count;
}

static bool is_known_camera_subfolder(void *ctx, const struct sl_os_entry *entry)
{
    const struct camera_folder *folder = ctx;

    for (size_t i = 0;
         i < sizeof folder->children / sizeof *folder->children && folder->children[i] != NULL; i++)
        if (name_matches(folder->children[i], entry->name))
            return true;
    return false;
}

/* If a bad sector prevents listing the folder, its name alone decides. */
static bool is_camera_folder(const struct sl_os *os, int parent, const char *name)
{
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++) {
        struct camera_folder folder = CAMERA_FOLDERS[i];
        if (!name_matches(folder.name, name))
            continue;
        if (folder.children[0] == NULL)
            return true;
        int found = for_each_folder_entry(os, parent, name, is_known_camera_subfolder, &folder);
        return found > 0 || (found < 0 && is_read_error(errno));
    }
    return false;
}

/* ---- finding the unread siblings of one folder on the card's path ---- */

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
                                                 O_PATH | O_DIRECTORY, 0, STAY_INSIDE) };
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
        (!level->parent_is_fs_root && name_matches("*.RDM", entry->name)) ||
        !is_camera_folder(level->os, level->parent, entry->name))
        return false;
    set_unread_sibling(&level->camera_sibling, entry->name);
    return true;
}

enum climb_result { CLIMB_OK, CLIMB_AT_TOP, CLIMB_FAILED, CLIMB_DENIED };

/* Opens the parent folder, unless this is the top of the file system. */
static enum climb_result open_parent(const struct sl_os *os, int fd, struct sl_fd *ret)
{
    SL_AUTO_FD up = { os, -1 };
    struct stat folder_stat, parent_stat;

    if (fd < 0) /* The card's own folder could not be reopened. */
        return CLIMB_FAILED;
    up.fd = os->open(os->self, fd, "..", O_PATH | O_DIRECTORY, 0, 0);
    if (up.fd < 0)
        return errno == EACCES ? CLIMB_DENIED : CLIMB_FAILED;
    if (os->fstat(os->self, fd, &folder_stat) != 0 || os->fstat(os->self, up.fd, &parent_stat) != 0)
        return CLIMB_FAILED;
    if (folder_stat.st_dev != parent_stat.st_dev || folder_stat.st_ino == parent_stat.st_ino)
        return CLIMB_AT_TOP;
    *ret = up;
    up.fd = -1;
    return CLIMB_OK;
}

/* Treats a parent that we may not open as the top: shared disks have such folders, but cards do
 * not. */
static enum climb_result open_parent_if_permitted(const struct sl_os *os, int fd, struct sl_fd *ret)
{
    enum climb_result result = open_parent(os, fd, ret);

    return result == CLIMB_DENIED ? CLIMB_AT_TOP : result;
}

/* Finds the folder's name in its parent, whether it is a camera folder, and its siblings. A parent
 * that we may not list (such as /home on many servers) is assumed to be on an ordinary disk, unless
 * a camera folder is found further up. */
static enum climb_result inspect_parent_folder(struct level *level)
{
    SL_AUTO_FD grandparent = { level->os, -1 };

    int found =
        for_each_folder_entry(level->os, level->parent, ".", save_name_if_same_inode, level);
    if (found == 0) {
        level->try_all_names = true;
        found =
            for_each_folder_entry(level->os, level->parent, ".", save_name_if_same_inode, level);
    }
    if (found < 0 && errno == EACCES) {
        level->sibling.kind = SL_UNREAD_UNKNOWN;
        return CLIMB_OK;
    }
    if (found <= 0) /* If a mount covers the folder's entry, this is the top of a bind mount. */
        return found == 0 && level->found_mount ? CLIMB_AT_TOP : CLIMB_FAILED;
    level->is_camera_folder = is_camera_folder(level->os, level->parent, level->name);
    level->parent_is_fs_root =
        level->is_camera_folder &&
        open_parent_if_permitted(level->os, level->parent, &grandparent) == CLIMB_AT_TOP;
    return for_each_folder_entry(level->os, level->parent, ".", note_unread_sibling_folder, level) <
                   0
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

/* ---- climbing to the root of the file system ---- */

static struct sl_fd reopen_root(const struct sl_card *card)
{
    const struct sl_os *os = card->os;

    return (struct sl_fd){ os, os->open(os->self, card->root.fd, ".", O_PATH | O_DIRECTORY, 0, 0) };
}

/* A card may have these two folders without any known camera folder inside them. */
static bool is_generic_card_folder(const char *name)
{
    return strcmp(name, "PRIVATE") == 0 || strcmp(name, "CLIP") == 0;
}

bool sl_card_is_camera_folder_name(const struct sl_card *card, const char *name)
{
    static const char *const deeper[] = { "*.RDC", "BDMV", "STREAM", "CLPR" };

    /* This matches names like 100CANON. */
    if (strlen(name) == 8 && strspn(name, "0123456789") == 3 && name[0] != '0')
        return true;
    for (size_t i = 0; i < sizeof deeper / sizeof *deeper; i++)
        if (name_matches(deeper[i], name))
            return true;
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++) {
        struct camera_folder folder = CAMERA_FOLDERS[i];
        if (name_matches(folder.name, name) &&
            (folder.children[0] == NULL ||
             for_each_folder_entry(card->os, card->root.fd, ".", is_known_camera_subfolder,
                                   &folder) != 0))
            return true;
    }
    return name_matches("PRIVATE", name) || name_matches("CLIP", name);
}

/* A RED magazine (*.RDM) indicates a card only in the root of a file system, because disks often
 * hold copies of several. */
static bool parent_is_card_root(const struct level *level)
{
    return is_generic_card_folder(level->name) ||
           (level->is_camera_folder &&
            (level->parent_is_fs_root || !name_matches("*.RDM", level->name)));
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

struct folder_ctx {
    const struct sl_os *os;
    int folder;
};

static bool entry_indicates_card(void *ctx, const struct sl_os_entry *entry)
{
    const struct folder_ctx *scan = ctx;

    return is_generic_card_folder(entry->name) ||
           (!name_matches("*.RDM", entry->name) &&
            is_camera_folder(scan->os, scan->folder, entry->name));
}

static bool might_have_subfolder(const struct sl_os *os, int folder, const char *name)
{
    SL_AUTO_FD fd = { os, os->open(os->self, folder, name, O_PATH | O_DIRECTORY, 0, STAY_INSIDE) };

    return fd.fd >= 0 || (errno != ENOENT && errno != ENOTDIR && errno != EXDEV && errno != ELOOP);
}

/* If we may enter a folder but not list it (such as /home on many servers), each camera folder is
 * looked up by name. */
static bool might_be_card_root(const struct sl_os *os, int folder)
{
    struct folder_ctx scan = { os, folder };
    int found = for_each_folder_entry(os, folder, ".", entry_indicates_card, &scan);

    if (found >= 0 || (errno != EACCES && errno != EPERM))
        return found != 0;
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++)
        if (might_have_subfolder(os, folder, CAMERA_FOLDERS[i].name) &&
            is_camera_folder(os, folder, CAMERA_FOLDERS[i].name))
            return true;
    return might_have_subfolder(os, folder, "PRIVATE") || might_have_subfolder(os, folder, "CLIP");
}

/* Only the root of the file system ends the search. The folder was opened by its full path, so a
 * parent that cannot be opened now indicates a fault, and may belong to a card. */
bool sl_card_folder_might_be_on_card(const struct sl_os *os, int folder)
{
    SL_AUTO_FD dir = { os, os->open(os->self, folder, ".", O_PATH | O_DIRECTORY, 0, 0) };
    SL_AUTO_FD up = { os, -1 };

    while (dir.fd >= 0) {
        if (might_be_card_root(os, dir.fd))
            return true;
        enum climb_result result = open_parent(os, dir.fd, &up);
        if (result != CLIMB_OK)
            return result != CLIMB_AT_TOP;
        sl_fd_clear(&dir);
        dir.fd = up.fd;
        up.fd = -1;
    }
    return true;
}

struct use_search {
    const struct sl_os *os;
    int root;
    const char *folder; /* relative to the root, as in "./DCIM" */
    unsigned depth;
    bool in_dcim;
    int *errnum;
};

static bool folder_shows_use(struct use_search search);

/* A phone creates DCIM on any disk, with empty or hidden folders in it. So DCIM counts only with a
 * file, or with a folder like 100CANON. */
static bool entry_shows_use(void *ctx, const struct sl_os_entry *entry)
{
    struct use_search below = *(struct use_search *)ctx;
    struct sl_card_item item = { .type = entry->type == DT_DIR ? SL_CARD_FOLDER : SL_CARD_FILE };

    if (entry->name[0] == '.' || sl_card_is_os_file(entry->name, 0))
        return false;
    (void)snprintf(item.path, sizeof item.path, "%s/%s", below.folder, entry->name);
    item.path_bytes = strlen(item.path);
    if (below.in_dcim ? item.type == SL_CARD_FILE || name_matches("!!!?????", entry->name)
                      : sl_camera_is_known_name(&item))
        return true;
    below.in_dcim |= below.depth == 0 && name_matches("DCIM", entry->name);
    if (below.depth == 0 && !below.in_dcim && is_camera_folder(below.os, below.root, entry->name))
        return true;
    bool may_hold_clips = below.in_dcim;
    for (size_t i = 0; i < sizeof CLIP_FOLDERS / sizeof *CLIP_FOLDERS; i++)
        may_hold_clips |= name_matches(CLIP_FOLDERS[i], entry->name);
    below.folder = item.path;
    return may_hold_clips && below.depth++ < CLIP_DEPTH_MAX && folder_shows_use(below);
}

static bool folder_shows_use(struct use_search search)
{
    const int found =
        for_each_folder_entry(search.os, search.root, search.folder, entry_shows_use, &search);

    if (found < 0 && errno == EACCES && search.depth == 0)
        return might_be_card_root(search.os, search.root);
    if (found < 0 && (is_read_error(errno) || (search.in_dcim && errno == EACCES)))
        *search.errnum = errno;
    return found > 0;
}

int sl_camera_is_card_root(const struct sl_os *os, int folder)
{
    int errnum = 0;

    if (folder_shows_use((struct use_search){ os, folder, ".", 0, false, &errnum }))
        return 1;
    errno = errnum;
    return errnum != 0 ? -1 : 0;
}

static bool is_this_camera_folder(void *ctx, const struct sl_os_entry *entry)
{
    const struct level *level = ctx;
    struct stat st;

    return is_camera_folder(level->os, level->parent, entry->name) &&
           (level->os->fstatat(level->os->self, level->parent, entry->name, &st) != 0 ||
            st.st_ino == level->folder_stat.st_ino);
}

int sl_camera_is_top_folder(const struct sl_os *os, int parent, const struct stat *folder)
{
    struct level level = { .os = os, .parent = parent, .folder_stat = *folder };
    const int found = for_each_folder_entry(os, parent, ".", is_this_camera_folder, &level);

    return found < 0 && !is_read_error(errno) ? 0 : found;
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
