/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder that receives the parcels: whether it is a suitable place, which parcels it has, and
 * how many more fit.
 */
#include <safelight/plugged.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "context/files.h"
#include "packing/run.h"
#include "parcel/writer.h"

#define FOLDER_FLAGS   (O_RDONLY | O_DIRECTORY)
#define NAMES_PER_CALL 16u
#define RESERVED_BYTES (UINT64_C(1) << 20)

/* Folders that cameras create at the top of a card. */
static const char *const CARD_FOLDERS[] = {
    "DCIM",          "XDROOT",         "M4ROOT",         "BPAV",          "AVCHD",
    "XFVC",          "PRIVATE/M4ROOT", "PRIVATE/XDROOT", "PRIVATE/AVCHD", "CONTENTS/CLIPS001",
    "CONTENTS/VIDEO"
};

static void get_parent_path(const char *path, char ret[SL_PATH_MAX + 1])
{
    size_t len = strlen(path);

    while (len > 1 && path[len - 1] == '/')
        len--;
    while (len > 0 && path[len - 1] != '/')
        len--;
    (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s", len > 0 ? (int)len : 1, len > 0 ? path : ".");
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

static sl_rc fail_unsuitable_parcel_folder(const struct sl_packing *run, const char *reason,
                                           struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("parcels-folder", .code = "parcels-folder"),
                      _("parcels cannot go into '%s': %s\n"
                        "  choose an empty folder somewhere else"),
                      sl_printable(run->job->folder).text, reason);
}

/* Examines the folder or one of its ancestors, which was reached from `child`. */
static sl_rc reject_ancestor_if_keeper_or_card(const struct sl_packing *run, int dir,
                                               const struct stat *child, bool may_be_card,
                                               struct sl_err *err)
{
    const struct sl_os *os = run->os;
    char id[SL_ID_TEXT];
    struct stat st;

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++) {
        sl_id_text(&run->prod.vault->keepers[i].id, id);
        if (os->fstatat(os->self, dir, id, &st) != 0)
            continue;
        if (is_same_file(&st, child))
            return fail_unsuitable_parcel_folder(run, _("it is inside a keeper's folder"), err);
        may_be_card = false;
        if (run->job->courier)
            sl_warn(run->sl,
                    SL_TAG("parcels-on-keeper",
                           .keeper = sl_printable(run->prod.vault->keepers[i].alias).text),
                    _("the parcels go onto the disk of keeper '%s', and may leave no space for the "
                      "next card"),
                    sl_printable(run->prod.vault->keepers[i].alias).text);
    }
    for (size_t i = 0; i < sizeof CARD_FOLDERS / sizeof *CARD_FOLDERS; i++)
        if (os->fstatat(os->self, dir, CARD_FOLDERS[i], &st) == 0 &&
            (may_be_card || is_same_file(&st, child)))
            return fail_unsuitable_parcel_folder(run, _("it seems to be on a camera card"), err);
    return SL_OK;
}

/* A stray DCIM in the user's own folder must not rule out everything below that folder. So only the
 * folder, its parent and the top of its disk are taken for a card. */
static sl_rc reject_path_in_keeper_or_card(const struct sl_packing *run, const char *path,
                                           struct sl_err *err)
{
    const struct sl_os *os = run->os;
    SL_AUTO_FD at = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };
    struct stat child = { 0 }, current, above;

    for (unsigned depth = run->folder_exists ? 0 : 1; depth < SL_KEEPER_ANCESTORS_MAX; depth++) {
        if (at.fd < 0 || os->fstat(os->self, at.fd, &current) != 0)
            break;
        SL_AUTO_FD parent = { os, os->open(os->self, at.fd, "..", O_PATH | O_DIRECTORY, 0, 0) };
        const bool is_top = parent.fd < 0 || os->fstat(os->self, parent.fd, &above) != 0 ||
                            above.st_dev != current.st_dev || is_same_file(&above, &current);
        SL_TRY(reject_ancestor_if_keeper_or_card(run, at.fd, &child, depth <= 1 || is_top, err));
        if (is_top)
            break;
        child = current;
        sl_fd_clear(&at);
        at.fd = parent.fd;
        parent.fd = -1;
    }
    return SL_OK;
}

struct clip_search {
    const struct sl_packing *run;
    const char *path;
};

/* Some cameras create no folders. Their cards look like any disk with clips, so this only warns. */
static sl_rc warn_if_disk_has_unencrypted_clips(void *ctx, const struct sl_plugged *disk,
                                                struct sl_err *err)
{
    const struct clip_search *search = ctx;

    (void)err;
    if (disk->card && sl_file_is_within_folder(search->run->os, search->path, disk->folder))
        sl_warn(search->run->sl, SL_TAG("parcels-beside-clips"),
                _("the disk for the parcels also holds clips that are not encrypted\n"
                  "  if it is a camera card, or if somebody will carry it, use another disk"));
    return SL_OK;
}

/* Whoever uploads or carries the whole folder would take the keys along. */
static bool parcel_folder_contains_home_or_kit(const struct sl_packing *run)
{
    const struct sl_home_at *at = &run->job->at;
    char kit_folder[SL_PATH_MAX + 1];

    if (sl_file_is_within_folder(run->os, at->home, run->job->folder))
        return true;
    if (at->kit == NULL)
        return false;
    get_parent_path(at->kit, kit_folder);
    return sl_file_is_within_folder(run->os, kit_folder, run->job->folder);
}

static sl_rc fail_cannot_use_parcel_folder(const struct sl_packing *run, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot use the folder '%s' for parcels"),
                         sl_printable(run->job->folder).text);
}

sl_rc sl_packing_open_output_folder(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_os *os = run->os;
    const char *path = run->job->folder;
    char parent[SL_PATH_MAX + 1];
    struct sl_os_space space;

    run->folder.fd = os->open(os->self, SL_OS_CWD, path, FOLDER_FLAGS, 0, 0);
    run->folder_exists = run->folder.fd >= 0;
    if (!run->folder_exists && errno == ENOENT) {
        get_parent_path(path, parent);
        path = parent;
        run->folder.fd = os->open(os->self, SL_OS_CWD, path, FOLDER_FLAGS, 0, 0);
    }
    if (run->folder.fd < 0)
        return fail_cannot_use_parcel_folder(run, err);
    if (parcel_folder_contains_home_or_kit(run))
        return fail_unsuitable_parcel_folder(run, _("it contains your key folder or kit"), err);
    SL_TRY(reject_path_in_keeper_or_card(run, path, err));
    if (os->space(os->self, run->folder.fd, &space) == 0 && space.removable)
        (void)sl_plugged_list(run->sl, warn_if_disk_has_unencrypted_clips,
                              &(struct clip_search){ run, path }, NULL);
    return SL_OK;
}

/* Returns the number of the parcel of our series that has exactly this name, or 0. */
static uint32_t parse_parcel_number_in_own_series(const struct sl_packing *run, const char *name)
{
    char expected[SL_PARCEL_NAME_TEXT];
    struct sl_parcel_series series;
    uint32_t number = 0;

    if (!sl_parcel_name_parse(sl_view_of(name), &series, &number))
        return 0;
    sl_parcel_file_name(&run->record.series, number, expected);
    return strcmp(name, expected) == 0 ? number : 0;
}

sl_rc sl_packing_scan_and_tidy_output_folder(struct sl_packing *run, struct sl_err *err)
{
    struct sl_os_entry names[NAMES_PER_CALL];
    bool has_later_number = false;
    ssize_t count = 0;

    run->first = (uint32_t)run->record.parcel_count + 1;
    run->earlier = calloc(run->first, sizeof *run->earlier);
    if (run->earlier == NULL)
        return sl_fail_memory(err);
    if (!run->folder_exists)
        return SL_OK;
    SL_AUTO_FD dir = { run->os, run->os->open(run->os->self, SL_OS_CWD, run->job->folder,
                                              FOLDER_FLAGS, 0, 0) };
    while (dir.fd >= 0 &&
           (count = run->os->list(run->os->self, dir.fd, names, NAMES_PER_CALL)) > 0) {
        for (ssize_t i = 0; i < count; i++) {
            const uint32_t number = parse_parcel_number_in_own_series(run, names[i].name);
            if (number < run->first)
                run->earlier[number].is_in_folder = true;
            else
                has_later_number = true;
        }
    }
    if (dir.fd < 0 || count < 0)
        return fail_cannot_use_parcel_folder(run, err);
    if (!run->job->dry_run)
        sl_parcel_remove_unfinished(run->os, run->folder.fd, &run->record.series);
    if (has_later_number && run->job->again == NULL) {
        sl_warn(run->sl, SL_TAG("parcels-new-series"),
                _("the folder has parcels from another copy of this key folder: a new series "
                  "begins, so that no number is used twice"));
        sl_parcel_record_start_new_series(&run->record);
        run->first = 1;
    }
    return SL_OK;
}

sl_rc sl_packing_create_output_folder(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_os *os = run->os;

    if (run->folder_exists)
        return SL_OK;
    if ((os->mkdirat(os->self, SL_OS_CWD, run->job->folder, 0777) != 0 && errno != EEXIST) ||
        (os->fsync(os->self, run->folder.fd) != 0 && errno != EINVAL))
        return fail_cannot_use_parcel_folder(run, err);
    sl_fd_clear(&run->folder);
    run->folder.fd = os->open(os->self, SL_OS_CWD, run->job->folder, FOLDER_FLAGS, 0, 0);
    run->folder_exists = run->folder.fd >= 0;
    return run->folder_exists ? SL_OK : fail_cannot_use_parcel_folder(run, err);
}

uint64_t sl_packing_free_space(const struct sl_packing *run)
{
    struct sl_os_space space;

    if (run->os->space(run->os->self, run->folder.fd, &space) != 0 || space.total_bytes == 0)
        return UINT64_MAX;
    /* Each file wastes up to one cluster, and the record may have to be saved on the same disk. */
    const uint64_t files = space.free_bytes / run->parcel_bytes + 4;
    const uint64_t reserved =
        RESERVED_BYTES + space.free_bytes / 1000 + files * space.cluster_bytes;
    return space.free_bytes > reserved ? space.free_bytes - reserved : 0;
}
