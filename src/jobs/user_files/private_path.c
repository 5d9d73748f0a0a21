/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A folder may take the place of a disk, so each folder above a path is judged by what is directly
 * in it. Only a disk that can be unplugged is searched further. The user's home folder stays with
 * the computer, whatever is stored in it.
 */
#include "user_files/private_path.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "base/windows_paths.h"
#include "card/camera.h"
#include "card/keeper_folder.h"
#include "card/key_search.h"
#include "context/context.h"
#include "format/parcel.h"
#include "format/setup.h"
#include "keeper/keeper.h"
#include "user_files/ancestors.h"
#include "user_files/stream.h"

#define NAMES_PER_CALL   16u
#define SUBFOLDER_LEVELS 2u /* as in the app's search for keepers */
/* A search of a disk ends after so many names, because a disk may have millions. */
#define SEARCH_NAMES_MAX 20000u
#define RESTORED_MARK    ".safelight-restored"
#define PLACE_CODE       "place-not-private"

/* ---- Where keys and unencrypted files may go ---- */

/* The names by which sync clients mark the top of a folder that they upload. */
static const char *const CLOUD_MARKS[] = {
    ".dropbox",
    ".dropbox.cache",
    ".849C9593-D756-4E56-8D6E-42412F2A707B", /* OneDrive */
    ".tmp.driveupload",                      /* Google Drive */
    ".tmp.drivedownload",
    ".shortcut-targets-by-id",
    ".nextcloudsync.log",
    ".owncloudsync.log",
    ".megaignore",
    ".stfolder", /* Syncthing */
};

struct place {
    const struct sl_os *os;
    const char *path;
    const struct sl_ancestor *at;
    unsigned names_left; /* in the subfolders of a disk */
    bool is_restored;    /* the ancestor has a trace of a restore, which a camera never leaves */
};

static sl_rc fail_to_list(const struct place *place, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot examine '%s'"), sl_printable(place->path).text);
}

static bool starts_with(const char *name, const char *prefix)
{
    return strncmp(name, prefix, strlen(prefix)) == 0;
}

static bool is_cloud_mark(const char *name)
{
    for (size_t i = 0; i < sizeof CLOUD_MARKS / sizeof *CLOUD_MARKS; i++)
        if (strcmp(name, CLOUD_MARKS[i]) == 0)
            return true;
    /* Nextcloud and ownCloud put a hash into the name of their database. */
    return (starts_with(name, ".sync_") || starts_with(name, "._sync_")) &&
           strstr(name, ".db") != NULL;
}

/* `send --disk` names its folder after the keeper's. */
static bool is_carried_spool(const char *name)
{
    const size_t digits = strspn(name, "0123456789abcdef");

    return digits == SL_ID_TEXT - 1 && strcmp(name + digits, ".copy") == 0;
}

static sl_rc stat_below(const struct place *place, int dir, const char *name, const char *below,
                        struct stat *ret, struct sl_err *err)
{
    char path[SL_NAME_MAX + 32];

    (void)snprintf(path, sizeof path, "%s/%s", name, below);
    if (place->os->fstatat(place->os->self, dir, path, ret) == 0)
        return SL_OK;
    *ret = (struct stat){ 0 };
    return errno == EACCES || sl_errno_means_absent(errno) ? SL_OK : fail_to_list(place, err);
}

/* A copy that was received in parcels is on its reader's own disk, and stays there. */
static sl_rc refuse_keeper(const struct place *place, int dir, const char *name, struct sl_err *err)
{
    struct stat own, entries, shards, received;

    SL_TRY(stat_below(place, dir, name, ".", &own, err));
    SL_TRY(stat_below(place, dir, name, "s", &entries, err));
    SL_TRY(stat_below(place, dir, name, "f", &shards, err));
    SL_TRY(stat_below(place, dir, name, "RECEIVED.txt", &received, err));
    if ((!S_ISDIR(entries.st_mode) && !S_ISDIR(shards.st_mode)) || received.st_mode != 0 ||
        (place->at->has_user && !sl_ancestors_is_same_file(&own, &place->at->child)))
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("place-has-keeper", .code = PLACE_CODE),
                      _("'%s' is on a keeper's disk, which must hold only encrypted data\n"
                        "  choose another disk"),
                      sl_printable(place->path).text);
}

/* `level` is 0 for an entry of the ancestor itself. An upload takes only its parcels' folder,
 * and parcels that were downloaded travel no further. */
static sl_rc refuse_entry(struct place *place, int dir, const char *name, unsigned level,
                          struct sl_err *err)
{
    struct sl_parcel_series series;
    uint32_t number = 0;

    if (sl_card_is_keeper_name(name) || is_carried_spool(name))
        return refuse_keeper(place, dir, name, err);
    if (!place->at->has_user && !place->at->is_downloads &&
        sl_parcel_name_parse(sl_view_of(name), &series, &number) && strstr(name, ".bin") != NULL &&
        (level == 0 || number > SL_PARCEL_COURIER_BASE))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("place-has-parcels", .code = PLACE_CODE),
                          _("'%s' would travel with parcels, which other people carry or upload\n"
                            "  choose another disk, or delete the parcels if they have arrived"),
                          sl_printable(place->path).text);
    if (level > 0)
        return SL_OK;
    place->is_restored |= strcmp(name, "ascmhl") == 0 || starts_with(name, ".safelight-restore");
    /* In the user's home folder, such a name holds a client's settings. */
    if (!place->at->has_user && is_cloud_mark(name))
        return sl_windows_fail_cloud_synced(place->path, err);
    return SL_OK;
}

/* With `levels`, it examines only the entries that are so many subfolders down. */
static sl_rc refuse_content(struct place *place, int parent, const char *name, unsigned level,
                            unsigned levels, struct sl_err *err)
{
    const struct sl_os *os = place->os;
    SL_AUTO_FD dir = { os, os->open(os->self, parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0,
                                    0) };
    struct sl_os_entry names[NAMES_PER_CALL];
    ssize_t count = -1;

    while (dir.fd >= 0 && (count = os->list(os->self, dir.fd, names, NAMES_PER_CALL)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            const struct sl_os_entry *entry = &names[i];
            if (level > 0 && place->names_left == 0)
                return SL_OK;
            place->names_left -= level > 0;
            if (level == levels)
                SL_TRY(refuse_entry(place, dir.fd, entry->name, level, err));
            else if ((entry->type == DT_DIR || entry->type == DT_UNKNOWN) &&
                     strchr(".$", entry->name[0]) == NULL)
                SL_TRY(refuse_content(place, dir.fd, entry->name, level + 1, levels, err));
        }
    /* Systems and browsers refuse their own folders on a disk with various errors. */
    return count == 0 || level > 0 || errno == EACCES || errno == EPERM ? SL_OK
                                                                        : fail_to_list(place, err);
}

/* A browser does not show whether a chosen folder is a whole disk. */
static bool is_whole_disk(const struct sl_os *os, const struct sl_ancestor *at)
{
    struct sl_os_space space = { 0 };

    return at->is_portable && os->space(os->self, at->fd, &space) == 0 && !space.in_browser;
}

/* A restore continues in a folder that looks like a card by then, and a copied DCIM must not rule
 * out everything near it. So an ordinary folder counts only directly above the path, or if the path
 * is in its camera's folder. */
static sl_rc refuse_card(const struct place *place, struct sl_err *err)
{
    const struct sl_os *os = place->os;
    const struct sl_ancestor *at = place->at;
    int is_card = 0;

    if (at->has_user || place->is_restored)
        return SL_OK;
    if (at->is_portable || at->depth == 1 ||
        (at->depth > 1 && sl_camera_is_top_folder(os, at->fd, &at->child) > 0))
        is_card = sl_camera_is_surely_card(os, at->fd, is_whole_disk(os, at));
    if (is_card <= 0)
        return is_card == 0 || errno == EACCES ? SL_OK : fail_to_list(place, err);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("place-is-card", .code = PLACE_CODE),
                      _("'%s' seems to be on a camera card\n"
                        "  choose another disk; if it is no card, move the camera's files and "
                        "folders into a new folder"),
                      sl_printable(place->path).text);
}

static sl_rc refuse_ancestor(void *ctx, const struct sl_ancestor *at, struct sl_err *err)
{
    struct place *place = ctx;

    place->at = at;
    place->is_restored = false;
    for (unsigned levels = 0; levels <= (at->is_portable ? SUBFOLDER_LEVELS : 0); levels++)
        SL_TRY(refuse_content(place, at->fd, ".", 0, levels, err));
    return refuse_card(place, err);
}

/* A cloud drive such as Google Drive's G: has no physical disk. Nor has an encrypted container,
 * which is a good place for keys and footage, so such a drive gets only a warning. */
sl_rc sl_private_path_check(const struct sl *sl, const char *path, struct sl_err *err)
{
    struct place place = { sl_context_os(sl), path, .names_left = SEARCH_NAMES_MAX };

    if (sl_stream_is_stdio_path(path))
        return SL_OK;
    SL_TRY(sl_windows_check_not_cloud_synced(place.os, path, err));
    SL_TRY(sl_ancestors_each(place.os, path, refuse_ancestor, &place, err));
    if (sl_windows_has_no_disk(place.os, path)) {
        const struct sl_disk_warning why = sl_disk_kind_no_disk_warning();
        sl_warn(sl, SL_CAUSE(SL_MESSAGE_AS_ERROR(why.text)), "'%s': %s", sl_printable(path).text,
                why.text);
    }
    return SL_OK;
}

static sl_rc mark_if_like_card(void *ctx, const struct sl_ancestor *at, struct sl_err *err)
{
    const struct sl_os *os = ((const struct place *)ctx)->os;
    struct stat st;

    (void)err;
    if (at->depth > 0 || !is_whole_disk(os, at) ||
        os->fstatat(os->self, at->fd, "ascmhl", &st) == 0 ||
        sl_camera_is_surely_card(os, at->fd, true) <= 0)
        return SL_OK;
    struct sl_fd mark = { os,
                          os->open(os->self, at->fd, RESTORED_MARK, O_WRONLY | O_CREAT, 0600, 0) };
    sl_fd_clear(&mark);
    return SL_OK;
}

void sl_private_path_mark_restored(const struct sl *sl, const char *folder)
{
    struct place place = { .os = sl_context_os(sl) };

    /* Without the mark, the next restore is refused, and says what to do. */
    (void)sl_ancestors_each(place.os, folder, mark_if_like_card, &place, NULL);
}

/* ---- Where a new keeper may go ---- */

struct new_keeper {
    struct sl *sl;
    const char *folder, *home;
    struct stat searched;
};

static sl_rc fail_keeper_beside(const struct new_keeper *keeper, const char *file,
                                struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_REFUSED,
        SL_TAG("keeper-beside-private", .code = PLACE_CODE, .file = sl_printable(file).text),
        _("'%s' cannot be a keeper: a key or unencrypted clip would travel with it: "
          "'%s'\n"
          "  keep that somewhere else, or choose an empty disk"),
        sl_printable(keeper->folder).text, sl_printable(file).text);
}

static sl_rc refuse_home_inside(void *ctx, const struct sl_ancestor *at, struct sl_err *err)
{
    const struct new_keeper *keeper = ctx;

    return sl_ancestors_is_same_file(&at->st, &keeper->searched)
               ? fail_keeper_beside(keeper, keeper->home, err)
               : SL_OK;
}

/* The keeper's folder may be shared with other people, whose files cannot be read. So a search that
 * cannot finish refuses nothing. */
static sl_rc refuse_private_files(void *ctx, const struct sl_ancestor *at, struct sl_err *err)
{
    struct new_keeper *keeper = ctx;
    struct sl_key_search search = { .os = sl_context_os(keeper->sl),
                                    .reporter = sl_context_reporter(keeper->sl),
                                    .names_left = SEARCH_NAMES_MAX,
                                    .skips_unreadable = true };

    if (at->has_user || (at->depth > 0 && !at->is_portable))
        return SL_OK;
    /* A second built-in disk does not travel, and searching a cloud drive would download it. */
    const struct sl_disk_kind kind = sl_disk_kind_of(search.os, at->fd);
    if (!at->is_portable && (kind.no_disk || (kind.built_in && !kind.system)))
        return SL_OK;
    keeper->searched = at->st;
    if (keeper->home != NULL)
        SL_TRY(sl_ancestors_each(search.os, keeper->home, refuse_home_inside, keeper, err));
    (void)sl_key_search_run(&search, at->fd, NULL);
    SL_TRY(sl_check_cancelled(keeper->sl, err));
    if (search.has_key || search.clip[0] != '\0')
        return fail_keeper_beside(keeper, search.has_key ? search.item.path : search.clip, err);
    return SL_OK;
}

sl_rc sl_private_path_check_new_keeper(struct sl *sl, const char *folder, const char *home,
                                       struct sl_err *err)
{
    struct new_keeper keeper = { .sl = sl, .folder = folder, .home = home };

    return sl_ancestors_each(sl_context_os(sl), folder, refuse_private_files, &keeper, err);
}

/* A prepared disk may be unplugged, and another disk may have its drive letter by now. */
sl_rc sl_private_path_check_keeper_info(struct sl *sl, const struct sl_keeper_info *keeper,
                                        const char *home, struct sl_err *err)
{
    struct sl_keeper_info copy = *keeper;
    bool is_prepared = false;

    SL_TRY(sl_keeper_take_prepared_label(&copy, &is_prepared, err));
    if (is_prepared || copy.url[0] == '@' || sl_keeper_is_server_url(copy.url))
        return SL_OK;
    return sl_private_path_check_new_keeper(sl, copy.url, home, err);
}
