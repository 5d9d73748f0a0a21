/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder that receives the parcels: whether it is a suitable place, which parcels it has, and
 * how many more fit.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/mounts.h"
#include "base/path_probe.h"
#include "card/camera.h"
#include "card/key_search.h"
#include "packing/run.h"
#include "parcel/writer.h"
#include "user_files/files.h"

#define FOLDER_FLAGS     (O_RDONLY | O_DIRECTORY)
#define NAMES_PER_CALL   16u
#define RESERVED_BYTES   (UINT64_C(1) << 20)
#define NEARBY_NAMES_MAX 2000u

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

static sl_rc fail_cannot_use_parcel_folder(const struct sl_packing *run, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot use the folder '%s' for parcels"),
                         sl_printable(run->job->folder).text);
}

/* Examines the folder or one of its ancestors, which was reached from `child`. */
static sl_rc reject_unsuitable_ancestor(const struct sl_packing *run, int dir,
                                        const struct stat *child, bool may_be_card, bool is_disk,
                                        struct sl_err *err)
{
    const struct sl_os *os = run->os;
    char id[SL_ID_TEXT];
    struct stat st;

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++) {
        sl_id_text(&run->prod.vault->keepers[i].id, id);
        SL_TRY(sl_path_stat(os, dir, id, &st, err));
        if (st.st_mode == 0)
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
    int is_card = may_be_card ? sl_camera_is_card_root(os, dir, is_disk) : 0;
    if (is_card == 0)
        is_card = sl_camera_is_top_folder(os, dir, child);
    if (is_card > 0)
        return fail_unsuitable_parcel_folder(run, _("it seems to be on a camera card"), err);
    return is_card < 0 ? fail_cannot_use_parcel_folder(run, err) : SL_OK;
}

/* Whoever uploads or carries `dir` would take its keys and clips along. */
static sl_rc reject_keys(const struct sl_packing *run, int dir, struct sl_err *err)
{
    struct sl_key_search search = { .os = run->os,
                                    .reporter = sl_context_reporter(run->sl),
                                    .names_left = UINT64_MAX };
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_key_search_run(&search, dir, &cause);
    SL_TRY(sl_check_cancelled(run->sl, err));
    if (search.has_key)
        (void)sl_fail(&cause, SL_E_USAGE, _("'%s' seems to be a key or kit"),
                      sl_printable(search.item.path).text);
    if (search.has_key || rc != SL_OK)
        return sl_fail_as(err, SL_E_USAGE,
                          search.has_key
                              ? SL_TAG("parcels-beside-key", .code = "parcels-folder",
                                       .file = sl_printable(search.item.path).text)
                              : SL_TAG("parcels-place-unreadable", .code = "parcels-folder",
                                       .file = sl_printable(search.item.path).text),
                          _("parcels cannot go into '%s': %s\n"
                            "  a key must never travel with parcels: choose an empty disk, or an "
                            "empty folder on this computer"),
                          sl_printable(run->job->folder).text, cause.text);
    const char *clip = search.clip[0] != '\0' ? search.clip : search.camera_file;
    if (clip[0] != '\0' && run->job->courier)
        return sl_fail_as(err, SL_E_USAGE,
                          SL_TAG("courier-beside-clip", .code = "parcels-folder",
                                 .file = sl_printable(clip).text),
                          _("parcels cannot go into '%s': the courier would also carry '%s', which "
                            "is not encrypted\n"
                            "  choose an empty disk: a deleted clip can often be recovered"),
                          sl_printable(run->job->folder).text, sl_printable(clip).text);
    if (clip[0] != '\0')
        sl_warn(run->sl, SL_TAG("parcels-beside-clips"),
                _("the disk for the parcels also holds clips that are not encrypted\n"
                  "  if it is a camera card, or if somebody will carry it, use another disk"));
    return SL_OK;
}

/* If the courier's folder is on no plugged-in disk, nothing shows what else will be carried. */
static void warn_of_nearby_key(const struct sl_packing *run, const char *parent)
{
    struct sl_key_search search = { .os = run->os,
                                    .reporter = sl_context_reporter(run->sl),
                                    .names_left = NEARBY_NAMES_MAX };
    SL_AUTO_FD dir = { run->os,
                       run->os->open(run->os->self, SL_OS_CWD, parent, FOLDER_FLAGS, 0, 0) };

    if (dir.fd < 0 || sl_key_search_run(&search, dir.fd, NULL) != SL_OK || search.has_key)
        sl_warn(run->sl, SL_TAG("parcels-near-key"),
                _("there may be a key or kit beside '%s': give the courier only this folder"),
                sl_printable(run->job->folder).text);
}

struct ancestor {
    const struct sl_packing *run;
    const struct sl_mounts *mounts;
    int fd;
    struct stat st;
    bool is_portable; /* it is the top of a plugged-in disk */
};

static sl_rc note_if_portable(void *ctx, const char *mount, struct sl_err *err)
{
    struct ancestor *at = ctx;
    const struct sl_os *os = at->run->os;
    struct stat st;

    /* Another user's disk, or one that was pulled out, is not the one that is open. */
    if (os->fstatat(os->self, SL_OS_CWD, mount, &st) != 0)
        return errno == EIO ? sl_fail_errno(err, _("cannot open '%s'"), sl_printable(mount).text)
                            : SL_OK;
    if (!is_same_file(&st, &at->st))
        return SL_OK;
    /* A courier's disk may seem built in. Searching a cloud drive would download its files. */
    const struct sl_disk_kind kind = sl_disk_kind_of(os, at->fd);
    at->is_portable = sl_mounts_is_folder_or_image(at->mounts, mount) ||
                      !(at->run->job->courier ? kind.system : kind.built_in || kind.no_disk);
    return SL_OK;
}

/* A copied DCIM must not rule out everything below the user's own folder. So only the folder, the
 * top of its disk, and a parent that does not contain the key folder are taken for a card. */
static sl_rc reject_unsuitable_place(const struct sl_packing *run, const char *parent,
                                     struct sl_err *err)
{
    const struct sl_os *os = run->os;
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    SL_AUTO_FD held = { os, -1 };
    struct ancestor at = { .run = run, .mounts = &mounts, .fd = run->folder.fd };
    struct stat child = { 0 }, above;
    bool has_home = false;

    SL_TRY(sl_file_is_within_folder(os, run->job->at.key_folder, parent, &has_home, err));
    const unsigned card_depth = has_home ? 0 : 1;
    SL_TRY(sl_mounts_read(os, &mounts, err));
    for (unsigned depth = run->folder_exists ? 0 : 1; depth < SL_KEEPER_ANCESTORS_MAX; depth++) {
        if (os->fstat(os->self, at.fd, &at.st) != 0)
            return fail_cannot_use_parcel_folder(run, err);
        SL_TRY(sl_mounts_each_removable(&mounts, note_if_portable, &at, err));
        SL_AUTO_FD up = { os, os->open(os->self, at.fd, "..", O_PATH | O_DIRECTORY, 0, 0) };
        /* Looking up "." fails in a parent that this user may not enter. */
        const bool has_parent = up.fd >= 0 && os->fstatat(os->self, up.fd, ".", &above) == 0;
        if (!has_parent && !at.is_portable && errno != EACCES && !sl_errno_means_absent(errno))
            return fail_cannot_use_parcel_folder(run, err);
        const bool is_top = at.is_portable || !has_parent || above.st_dev != at.st.st_dev ||
                            is_same_file(&above, &at.st);
        const bool is_disk = at.is_portable || (is_top && !sl_disk_kind_of(os, at.fd).system);
        SL_TRY(reject_unsuitable_ancestor(run, at.fd, &child, depth <= card_depth || is_top,
                                          is_disk, err));
        if (is_top)
            break;
        child = at.st;
        sl_fd_clear(&held);
        at.fd = held.fd = up.fd;
        up.fd = -1;
    }
    if (at.is_portable && !run->job->disk_stays)
        return reject_keys(run, at.fd, err);
    if (run->folder_exists)
        SL_TRY(reject_keys(run, run->folder.fd, err));
    if (run->job->courier && !run->job->disk_stays)
        warn_of_nearby_key(run, parent);
    return SL_OK;
}

sl_rc sl_packing_open_output_folder(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_os *os = run->os;
    const char *path = run->job->folder;
    char parent[SL_PATH_MAX + 1];

    (void)snprintf(parent, sizeof parent, "%s/..", path);
    run->folder.fd = os->open(os->self, SL_OS_CWD, path, FOLDER_FLAGS, 0, 0);
    run->folder_exists = run->folder.fd >= 0;
    if (!run->folder_exists && errno == ENOENT) {
        get_parent_path(path, parent);
        run->folder.fd = os->open(os->self, SL_OS_CWD, parent, FOLDER_FLAGS, 0, 0);
    }
    if (run->folder.fd < 0)
        return fail_cannot_use_parcel_folder(run, err);
    bool is_within = false;
    SL_TRY(sl_file_is_within_folder(os, run->job->at.key_folder, path, &is_within, err));
    if (is_within)
        return fail_unsuitable_parcel_folder(run, _("it contains your key folder or kit"), err);
    return reject_unsuitable_place(run, parent, err);
}

/* Returns the label of the parcel of our series that has this name, with any mark; or 0. */
static uint32_t parse_parcel_number_in_own_series(const struct sl_packing *run, const char *name)
{
    char expected[SL_PARCEL_NAME_TEXT];
    struct sl_parcel_series series;
    uint32_t number = 0;

    if (!sl_parcel_name_parse(sl_view_of(name), &series, &number))
        return 0;
    series = sl_parcel_record_get_series(&run->record, number > SL_PARCEL_COURIER_BASE);
    sl_parcel_file_name(&series, number, expected);
    const size_t stem = strcspn(expected, ".");
    if (strncmp(name, expected, stem) != 0)
        return 0;
    const size_t mark = name[stem] == '-' ? 1 + strspn(name + stem + 1, "0123456789abcdef") : 0;
    return strcmp(name + stem + mark, expected + stem) == 0 ? number : 0;
}

sl_rc sl_packing_prepare_output_folder(struct sl_packing *run, struct sl_err *err)
{
    struct sl_os_entry names[NAMES_PER_CALL];
    ssize_t count = 0;

    run->first = (uint32_t)run->record.parcel_count + 1;
    run->earlier = calloc(run->first, sizeof *run->earlier);
    if (run->earlier == NULL)
        return sl_fail_memory(err);
    for (uint32_t number = 1; number < run->first; number++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
        run->earlier[number].is_cancelled = parcel->state == SL_RECORDED_CANCELLED;
        SL_TRY(sl_number_list_add(&run->labelled[sl_parcel_record_is_for_courier(parcel)], number,
                                  err));
    }
    if (!run->folder_exists)
        return SL_OK;
    SL_AUTO_FD dir = { run->os, run->os->open(run->os->self, SL_OS_CWD, run->job->folder,
                                              FOLDER_FLAGS, 0, 0) };
    while (dir.fd >= 0 &&
           (count = run->os->list(run->os->self, dir.fd, names, NAMES_PER_CALL)) > 0) {
        for (ssize_t i = 0; i < count; i++) {
            const uint32_t label = parse_parcel_number_in_own_series(run, names[i].name);
            const uint32_t number = sl_packing_find_label(run, label);
            run->earlier[number].is_in_folder = true;
            run->has_later_label |= label != 0 && number == 0;
        }
    }
    if (dir.fd < 0 || count < 0)
        return fail_cannot_use_parcel_folder(run, err);
    for (int courier = 0; courier <= 1 && !run->job->dry_run; courier++) {
        const struct sl_parcel_series series = sl_parcel_record_get_series(&run->record, courier);
        sl_parcel_remove_unfinished(run->os, run->folder.fd, &series);
    }
    if (run->has_later_label && run->job->again == NULL) {
        sl_warn(run->sl, SL_TAG("parcels-new-series"),
                _("the folder has parcels from another copy of this key folder: a new series "
                  "begins, so that no number is used twice"));
        sl_parcel_record_start_new_series(&run->record);
        run->first = 1;
        run->labelled[0].count = run->labelled[1].count = 0;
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
