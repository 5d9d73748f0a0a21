/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a folder is a camera card, or a part of one.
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

#include "base/system_files.h"
#include "card/camera.h"
#include "card/camera_patterns.h"
#include "card/clip_kind.h"
#include "card/internal.h"

#define NAMES_AT_ONCE 32u

/* A camera folder is one that cameras create in the root of a card (docs/reference/cards.md). The
 * names are patterns of camera_patterns.h. People also call their own folders VIDEO or PRIVATE, so
 * such a folder counts only if it contains one of `children`. */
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

bool sl_card_name_matches(const char *pattern, const char *name)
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

int sl_card_open_subfolder(const struct sl_os *os, int parent, const char *name)
{
    const int flags = O_RDONLY | O_DIRECTORY;
    const int fd = os->open(os->self, parent, name, flags | O_NOATIME, 0, STAY_ON_MOUNT);

    /* O_NOATIME is refused for another user's folder. */
    return fd < 0 && errno == EPERM ? os->open(os->self, parent, name, flags, 0, STAY_ON_MOUNT)
                                    : fd;
}

/* A mount point, a file, or a folder that we may not read (which FAT and exFAT cannot have) is not
 * part of a card. Any other failure to list a folder leaves that open. */
static bool is_read_error(int errnum)
{
    return errnum != EXDEV && errnum != ENOTDIR && errnum != ELOOP && errnum != ENOENT &&
           errnum != EACCES && errnum != EPERM;
}

int sl_card_find_entry(const struct sl_os *os, int parent, const char *path,
                       sl_card_entry_fn *callback, void *ctx)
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
        if (sl_card_name_matches(folder->children[i], entry->name))
            return true;
    return false;
}

/* If a bad sector prevents listing the folder, its name alone decides. */
bool sl_card_is_camera_folder(const struct sl_os *os, int parent, const char *name)
{
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++) {
        struct camera_folder folder = CAMERA_FOLDERS[i];
        if (!sl_card_name_matches(folder.name, name))
            continue;
        if (folder.children[0] == NULL)
            return true;
        int found = sl_card_find_entry(os, parent, name, is_known_camera_subfolder, &folder);
        return found > 0 || (found < 0 && is_read_error(errno));
    }
    return false;
}

enum climb_result sl_card_open_parent(const struct sl_os *os, int fd, struct sl_fd *ret)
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

/* A card may have these two folders without any known camera folder inside them. */
bool sl_card_is_generic_folder(const char *name)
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
        if (sl_card_name_matches(deeper[i], name))
            return true;
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++) {
        struct camera_folder folder = CAMERA_FOLDERS[i];
        if (sl_card_name_matches(folder.name, name) &&
            (folder.children[0] == NULL ||
             sl_card_find_entry(card->os, card->root.fd, ".", is_known_camera_subfolder, &folder) !=
                 0))
            return true;
    }
    return sl_card_name_matches("PRIVATE", name) || sl_card_name_matches("CLIP", name);
}

struct folder_ctx {
    const struct sl_os *os;
    int folder;
    ino_t child;
};

static bool entry_indicates_card(void *ctx, const struct sl_os_entry *entry)
{
    const struct folder_ctx *scan = ctx;

    return sl_card_is_generic_folder(entry->name) ||
           (!sl_card_name_matches("*.RDM", entry->name) &&
            sl_card_is_camera_folder(scan->os, scan->folder, entry->name));
}

static bool might_have_subfolder(const struct sl_os *os, int folder, const char *name)
{
    SL_AUTO_FD fd = { os,
                      os->open(os->self, folder, name, O_PATH | O_DIRECTORY, 0, STAY_ON_MOUNT) };

    return fd.fd >= 0 || (errno != ENOENT && errno != ENOTDIR && errno != EXDEV && errno != ELOOP);
}

/* If we may enter a folder but not list it (such as /home on many servers), each camera folder is
 * looked up by name. */
static bool might_be_card_root(const struct sl_os *os, int folder)
{
    struct folder_ctx scan = { os, folder, 0 };
    int found = sl_card_find_entry(os, folder, ".", entry_indicates_card, &scan);

    if (found >= 0 || (errno != EACCES && errno != EPERM))
        return found != 0;
    for (size_t i = 0; i < sizeof CAMERA_FOLDERS / sizeof *CAMERA_FOLDERS; i++)
        if (might_have_subfolder(os, folder, CAMERA_FOLDERS[i].name) &&
            sl_card_is_camera_folder(os, folder, CAMERA_FOLDERS[i].name))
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
        enum climb_result result = sl_card_open_parent(os, dir.fd, &up);
        if (result != CLIMB_OK)
            return result != CLIMB_AT_TOP;
        sl_fd_clear(&dir);
        dir.fd = up.fd;
        up.fd = -1;
    }
    return true;
}

struct root_counts { /* of what is directly in the root */
    unsigned known_names, other_clips, other_files, folders;
};

struct use_search {
    const struct sl_os *os;
    int root;
    const char *folder; /* relative to the root, as in "./DCIM" */
    unsigned depth;
    bool in_dcim;
    int *errnum;
    struct root_counts *counts;
};

static bool folder_shows_use(struct use_search search);

static void count_root_file(const struct sl_card_item *item, struct root_counts *counts)
{
    if (sl_camera_is_known_name(item))
        counts->known_names++;
    else if (sl_clip_kind_of(item->path) != SL_CLIP_KIND_NONE)
        counts->other_clips++;
    else
        counts->other_files++;
}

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
    if (below.depth == 0 && entry->type == DT_DIR)
        below.counts->folders += sl_system_files_find_folder(entry->name) == NULL;
    if (below.depth == 0 && entry->type == DT_REG)
        count_root_file(&item, below.counts);
    else if (below.in_dcim
                 ? item.type == SL_CARD_FILE || sl_card_name_matches("!!!?????", entry->name)
                 : sl_camera_is_known_name(&item))
        return true;
    below.in_dcim |= below.depth == 0 && sl_card_name_matches("DCIM", entry->name);
    if (below.depth == 0 && !below.in_dcim &&
        sl_card_is_camera_folder(below.os, below.root, entry->name))
        return true;
    bool may_hold_clips = below.in_dcim;
    for (size_t i = 0; i < sizeof CLIP_FOLDERS / sizeof *CLIP_FOLDERS; i++)
        may_hold_clips |= sl_card_name_matches(CLIP_FOLDERS[i], entry->name);
    below.folder = item.path;
    return may_hold_clips && below.depth++ < CLIP_DEPTH_MAX && folder_shows_use(below);
}

static bool folder_shows_use(struct use_search search)
{
    const int found =
        sl_card_find_entry(search.os, search.root, search.folder, entry_shows_use, &search);

    if (found < 0 && errno == EACCES && search.depth == 0)
        return might_be_card_root(search.os, search.root);
    if (found < 0 && (is_read_error(errno) || (search.in_dcim && errno == EACCES)))
        *search.errnum = errno;
    return found > 0;
}

/* Some cameras create no folders, but people also leave clips on their desktop, and among the
 * documents on a disk. */
static bool loose_files_show_use(const struct root_counts *counts, bool is_whole_disk)
{
    const bool has_only_clips = counts->other_files == 0 && counts->folders == 0;

    if (is_whole_disk)
        return counts->known_names > 0 || (counts->other_clips > 0 && has_only_clips);
    return (counts->known_names > 1 && counts->other_clips + counts->other_files == 0) ||
           (counts->known_names + counts->other_clips > 1 && has_only_clips);
}

int sl_camera_is_card_root(const struct sl_os *os, int folder, bool is_whole_disk)
{
    struct root_counts counts = { 0 };
    int errnum = 0;

    if (folder_shows_use((struct use_search){ os, folder, ".", 0, false, &errnum, &counts }) ||
        loose_files_show_use(&counts, is_whole_disk))
        return 1;
    errno = errnum;
    return errnum != 0 ? -1 : 0;
}

int sl_camera_is_surely_card(const struct sl_os *os, int folder, bool is_whole_disk)
{
    struct root_counts counts = { 0 };
    int errnum = 0;

    if (folder_shows_use((struct use_search){ os, folder, ".", 0, false, &errnum, &counts }) ||
        (is_whole_disk && counts.known_names > 0 && counts.folders == 0))
        return 1;
    errno = errnum;
    return errnum != 0 ? -1 : 0;
}

static bool is_this_camera_folder(void *ctx, const struct sl_os_entry *entry)
{
    const struct folder_ctx *scan = ctx;
    struct stat st;

    return sl_card_is_camera_folder(scan->os, scan->folder, entry->name) &&
           (scan->os->fstatat(scan->os->self, scan->folder, entry->name, &st) != 0 ||
            st.st_ino == scan->child);
}

int sl_camera_is_top_folder(const struct sl_os *os, int parent, const struct stat *folder)
{
    struct folder_ctx scan = { os, parent, folder->st_ino };
    const int found = sl_card_find_entry(os, parent, ".", is_this_camera_folder, &scan);

    return found < 0 && !is_read_error(errno) ? 0 : found;
}
