/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight cards`: lists the connected media, and identifies each card's manufacturer from file
 * names alone. A disk with a keeper's folder belongs to a production and is not a card. Nor is the
 * system's disk. On any other disk, only enough names are read to decide whether a camera wrote it.
 */
#include <safelight.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/disk_kind.h"
#include "base/file_system.h"
#include "base/message.h"
#include "base/mounts.h"
#include "card/camera.h"
#include "card/card.h"
#include "card/keeper_folder.h"
#include "card/notices.h"
#include "context/context.h"

#define DISKS_MAX             64u
#define DIR_BATCH_SIZE        64u
/* The scan stops if this many items show no card with clips. A card has its first clip much
 * earlier, and an ordinary disk may have millions of files. */
#define CLIP_SEARCH_ITEMS_MAX UINT64_C(20000)

struct disk_list {
    struct sl *sl;
    sl_plugged_each *callback;
    void *ctx;
    const struct sl_mounts *mounts;
    bool is_one_folder; /* the user has named it, so it is never passed over */
    struct {
        dev_t device;
        ino_t inode;
    } seen[DISKS_MAX]; /* The disks listed so far; one disk may be mounted twice. */
    unsigned seen_count;
    char proposed_rolls[DISKS_MAX][SL_PLUGGED_ROLL];
    unsigned roll_count;
};

static bool remember_disk_if_new(struct disk_list *list, int fd)
{
    const struct sl_os *os = sl_context_os(list->sl);
    struct stat st;

    if (os->fstat(os->self, fd, &st) != 0)
        return true;
    for (unsigned i = 0; i < list->seen_count; i++)
        if (list->seen[i].device == st.st_dev && list->seen[i].inode == st.st_ino)
            return false;
    if (list->seen_count < DISKS_MAX) {
        list->seen[list->seen_count].device = st.st_dev;
        list->seen[list->seen_count++].inode = st.st_ino;
    }
    return true;
}

/* ---- Finding keepers' folders ---- */

/* Counts the keepers' folders in `path`, and optionally one level below it. Sets *unread if a
 * fault of the disk may hide one. */
static unsigned count_keeper_folders(const struct sl_os *os, struct sl_card *card, const char *path,
                                     bool search_subfolders, struct sl_err *unread)
{
    struct sl_os_entry names[DIR_BATCH_SIZE];
    struct sl_view path_view = sl_view_of(path);
    SL_AUTO_FD dir = { os, sl_card_open_path(card, path_view, O_DIRECTORY) };
    unsigned count = 0;
    ssize_t got = 0;

    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, DIR_BATCH_SIZE)) > 0) {
        for (ssize_t i = 0; i < got; i++) {
            char child[2 * sizeof names[i].name];
            if (names[i].type != DT_DIR && names[i].type != DT_UNKNOWN)
                continue;
            if (snprintf(child, sizeof child, "%s/%s", path, names[i].name) < (int)sizeof child &&
                sl_card_is_keeper_folder(os, card, search_subfolders ? names[i].name : child))
                count++;
            else if (search_subfolders)
                count += count_keeper_folders(os, card, names[i].name, false, unread);
        }
    }
    if ((dir.fd < 0 || got < 0) && sl_card_is_media_errno(errno))
        (void)sl_fail_errno(unread, _("cannot read '%s'"), sl_printable(path).text);
    return count;
}

/* ---- Identifying a camera card ---- */

struct card_scan {
    struct sl_camera_scan *camera_scan;
    struct sl_notices *notices;
    struct sl_camera_report report;
    struct sl_card_totals totals;
    /* latest modification time of any file, except system files and checksum manifests */
    int64_t newest_s;
    char common_reel[5]; /* of the files that are named like A003C001 */
    bool has_several_reels;
    bool is_card_root;
};

/* Many cameras begin a clip's name with its reel, also those whose cards are not recognised. */
static void note_reel_in_name(struct card_scan *scan, const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const size_t reel_bytes = sizeof scan->common_reel - 1;

    if (name[0] < 'A' || name[0] > 'Z' || strspn(name + 1, "0123456789") != reel_bytes - 1)
        return;
    const char *clip = name + reel_bytes + (name[reel_bytes] == '_' ? 1 : 0);
    if (clip[0] != 'C' || strspn(clip + 1, "0123456789") < 3)
        return;
    scan->has_several_reels |=
        scan->common_reel[0] != '\0' && memcmp(scan->common_reel, name, reel_bytes) != 0;
    memcpy(scan->common_reel, name, reel_bytes);
}

static sl_rc detect_camera_from_file_names(struct sl *sl, struct sl_card *card,
                                           struct card_scan *scan, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    uint64_t items = 0;
    bool more = false;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    while (more) {
        sl_camera_scan_add_item(scan->camera_scan, &item);
        sl_notices_add_item(scan->notices, card, &item);
        if (item.type == SL_CARD_FILE && !item.is_os_file && !item.is_mhl &&
            item.stamp.mtime_s > scan->newest_s)
            scan->newest_s = item.stamp.mtime_s;
        if (item.type == SL_CARD_FILE && !item.is_os_file)
            note_reel_in_name(scan, item.path);
        if (++items == CLIP_SEARCH_ITEMS_MAX) {
            sl_camera_make_report(scan->camera_scan, &scan->report);
            sl_card_walk_get_summary(walk, NULL, &scan->totals);
            if ((scan->is_card_root ? scan->report.clips : scan->report.known_clips) == 0)
                return SL_OK;
        }
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    }
    sl_camera_make_report(scan->camera_scan, &scan->report);
    sl_card_walk_get_summary(walk, NULL, &scan->totals);
    if (!scan->notices->lost_clips.needs_search || sl_lost_clips_are_measured(card))
        return SL_OK;
    return sl_notices_add_lost_clips(scan->notices, card, "", NULL, 0, err);
}

/* Uses the camera's reel name, or else the time of the newest clip or file. The current time is not
 * used, so that the card gets the same name tomorrow. */
static void propose_roll_name(const struct card_scan *scan, char ret[SL_PLUGGED_ROLL])
{
    time_t t = (time_t)(scan->report.known_clips > 0 ? scan->report.newest_s : scan->newest_s);
    struct tm tm;

    if (scan->report.reel[0] != '\0')
        (void)snprintf(ret, SL_PLUGGED_ROLL, "%s", scan->report.reel);
    else if (scan->common_reel[0] != '\0' && !scan->has_several_reels)
        (void)snprintf(ret, SL_PLUGGED_ROLL, "%s", scan->common_reel);
    else if (scan->totals.files > 0 && localtime_r(&t, &tm) != NULL)
        (void)strftime(ret, SL_PLUGGED_ROLL, "%Y-%m-%d-%H%M", &tm);
}

static bool is_roll_name_proposed(const struct disk_list *list, const char *roll)
{
    unsigned i = 0;

    while (i < list->roll_count && strcmp(list->proposed_rolls[i], roll) != 0)
        i++;
    return i < list->roll_count;
}

/* Appends a number if necessary: two cameras may use the same reel name, or stop recording in the
 * same minute. */
static void make_roll_name_unique(struct disk_list *list, char roll[SL_PLUGGED_ROLL])
{
    char base_name[SL_PLUGGED_ROLL];

    memcpy(base_name, roll, sizeof base_name);
    for (unsigned suffix = 2; is_roll_name_proposed(list, roll); suffix++)
        (void)snprintf(roll, SL_PLUGGED_ROLL, "%.*s-%u", (int)sizeof base_name - 12, base_name,
                       suffix);
    if (roll[0] != '\0' && list->roll_count < DISKS_MAX)
        memcpy(list->proposed_rolls[list->roll_count++], roll, SL_PLUGGED_ROLL);
}

static sl_rc join_notices(const struct sl_notices *notices, struct sl_buf *ret,
                          struct sl_buf *meanings, struct sl_err *err)
{
    struct sl_err line = { 0 };

    for (unsigned kind = 0; kind < SL_NOTICE_KINDS; kind++)
        for (unsigned i = 0; sl_notices_format_line(notices, kind, i, &line); i++) {
            const struct sl_view meaning = { (const uint8_t *)&line.meaning, sizeof line.meaning };
            SL_TRY(sl_buf_put(meanings, meaning, err));
            SL_TRY(sl_buf_put(ret, sl_view_of(line.text), err));
            SL_TRY(sl_buf_put(ret, sl_view_of("\n"), err));
        }
    return sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static sl_rc describe_card(struct sl *sl, struct sl_card *card, struct sl_notices *notices,
                           struct sl_plugged *ret, struct sl_err *err)
{
    SL_AUTO_FREE(camera_scan) *camera_scan = NULL;
    struct card_scan scan = { .notices = notices };

    SL_TRY(sl_camera_scan_new(&camera_scan, err));
    scan.camera_scan = camera_scan;
    const int is_root = sl_camera_is_card_root(sl_context_os(sl), sl_card_fd(card), true);
    const int root_errno = errno;
    scan.is_card_root = is_root > 0;
    SL_TRY(detect_camera_from_file_names(sl, card, &scan, err));
    errno = root_errno;
    if (is_root < 0 && scan.report.known_clips == 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(ret->folder).text);
    ret->card = is_root > 0 || scan.report.known_clips > 0;
    ret->own_folders = ret->card && is_root == 0;
    ret->half_cleared = scan.totals.fillers > 0;
    if (!ret->card && scan.report.clips == 0)
        return SL_OK;
    ret->bytes = scan.totals.bytes;
    propose_roll_name(&scan, ret->roll);
    if (!ret->card) {
        ret->other_clips = scan.report.clips;
        return SL_OK;
    }
    (void)snprintf(ret->card_type, sizeof ret->card_type, "%s", scan.report.id);
    (void)snprintf(ret->vendor, sizeof ret->vendor, "%s", scan.report.display_name);
    ret->clips = scan.report.clips;
    ret->files = scan.totals.files;
    return SL_OK;
}

static sl_rc report_mounted_disk(void *ctx, const char *folder, struct sl_err *err)
{
    struct disk_list *list = ctx;
    const struct sl_os *os = sl_context_os(list->sl);
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_CLEAR(notices) notices = { 0 };
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(SIZE_MAX / 2);
    SL_AUTO_CLEAR(buf) meanings = sl_buf_upto(SIZE_MAX / 2);
    struct sl_plugged disk = { .folder = folder, .warning_kind = "", .warning = "" };
    struct sl_os_space space = { 0 };
    struct sl_disk_kind kind = { 0 };
    struct sl_err cause = { 0 };

    sl_rc rc = sl_card_open(os, folder, &card, &cause);
    if (rc == SL_OK && os->space(os->self, sl_card_fd(card), &space) != 0)
        rc = sl_fail_errno(&cause, _("cannot read '%s'"), sl_printable(folder).text);
    if (rc == SL_E_MISSING) /* The disk was unplugged, or another file system is mounted over it. */
        return list->is_one_folder ? sl_fail_from(err, rc, &cause) : SL_OK;
    if (rc == SL_OK) {
        int root_fd = sl_card_fd(card);
        if (!remember_disk_if_new(list, root_fd))
            return SL_OK;
        /* If the disk's size is unknown, both figures are 0. */
        disk.free_bytes = space.total_bytes > 0 ? space.free_bytes : 0;
        disk.all_bytes = space.total_bytes;
        (void)os->disk_names(os->self, root_fd, disk.disk);
        /* A folder or an image is mounted here only on purpose, to take the place of a disk. */
        if (!sl_mounts_is_folder_or_image(list->mounts, folder))
            kind = sl_disk_kind_of(os, root_fd);
        disk.built_in = kind.built_in;
        disk.system_disk = kind.system;
        disk.needs_unplugging = space.fuse && sl_file_system_needs_unplugging(os, root_fd);
        disk.keepers = count_keeper_folders(os, card, ".", true, &cause);
        if (list->is_one_folder || (disk.keepers == 0 && !kind.system))
            rc = cause.rc != SL_OK ? cause.rc
                                   : describe_card(list->sl, card, &notices, &disk, &cause);
        SL_TRY(sl_check_cancelled(list->sl, err));
        if (rc == SL_OK && space.in_memory && !disk.card && !list->is_one_folder)
            return SL_OK;
    }
    if (rc != SL_OK)
        SL_SET_MESSAGE(disk.trouble, SL_CAUSE(&cause), "%s", cause.text);
    if (rc == SL_OK && !disk.card) {
        struct sl_disk_warning warning = sl_file_system_warning(os, &space);
        if (kind.no_disk && !space.read_only)
            warning = sl_disk_kind_no_disk_warning();
        disk.warning_kind = warning.kind;
        disk.warning = warning.text;
        disk.warning_meaning = warning.text_meaning;
    }
    if (disk.card)
        make_roll_name_unique(list, disk.roll);
    SL_TRY(join_notices(&notices, &lines, &meanings, err));
    disk.notices = (const char *)lines.at;
    disk.notice_meanings = (const struct sl_meaning *)meanings.at;
    return list->callback(list->ctx, &disk, err);
}

sl_rc sl_plugged_folders(struct sl *sl, sl_plugged_folder *callback, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };

    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    return sl_mounts_each_removable(&mounts, callback, ctx, err);
}

sl_rc sl_plugged_list(struct sl *sl, sl_plugged_each *callback, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct disk_list list = { .sl = sl, .callback = callback, .ctx = ctx, .mounts = &mounts };

    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    return sl_mounts_each_removable(&mounts, report_mounted_disk, &list, err);
}

sl_rc sl_plugged_describe(struct sl *sl, const char *folder, sl_plugged_each *callback, void *ctx,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct disk_list list = {
        .sl = sl, .callback = callback, .ctx = ctx, .mounts = &mounts, .is_one_folder = true
    };

    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    return report_mounted_disk(&list, folder, err);
}
