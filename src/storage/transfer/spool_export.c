/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies a keeper's waiting objects to a disk that somebody carries to the keeper. The keeper's
 * owner copies one folder from it and needs no credentials. The objects stay in the spool until
 * they are verified at the keeper. They move to the end of the queue, and the keeper is checked for
 * each one before it is sent.
 */
#include <safelight.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define RESERVED_BYTES  (UINT64_C(8) << 20) /* space left free on the disk for its folders */
/* The suffix keeps the exported folder from being taken for the keeper's own folder. */
#define COPY_SUFFIX     ".copy"
/* 2 January 1980, so that the files do not reveal the day of the export */
#define FIXED_FILE_TIME 315619200

struct exporter {
    const struct sl_os *os;
    const struct sl_keeper_info *keeper;
    struct sl_spool *spool;
    struct sl_filestore *store; /* the folder on the disk that the objects are exported to */
    uint8_t *buffer;
    struct sl_aligned_memory scratch; /* for reading exported files back */
    int64_t start_s;
};

static void exporter_clear(struct exporter *exporter)
{
    sl_filestore_free(exporter->store);
    free(exporter->buffer);
    free(exporter->scratch.at);
}
#define AUTO_EXPORTER __attribute__((cleanup(exporter_clear))) struct exporter

/* Anyone who seizes a disk with the shards of several keepers has more of the footage than one
 * keeper holds. */
static void warn_of_other_keepers_data(const struct exporter *exporter,
                                       const struct sl_reporter *reporter, int disk)
{
    const struct sl_vault *v = exporter->spool->vault;
    char id[SL_ID_TEXT], folder[SL_ID_TEXT + sizeof COPY_SUFFIX];
    struct stat st;

    for (size_t i = 0; i < v->keeper_count; i++) {
        sl_id_text(&v->keepers[i].id, id);
        (void)snprintf(folder, sizeof folder, "%s" COPY_SUFFIX, id);
        if (sl_id_equal(&v->keepers[i].id, &exporter->keeper->id) ||
            exporter->os->fstatat(exporter->os->self, disk, folder, &st) != 0)
            continue;
        sl_reporter_warn(reporter, SL_TAG("place-taken"),
                         _("this disk also holds shards for keeper '%s': anyone who takes it gets "
                           "the shards of two keepers; use a separate disk for each"),
                         v->keepers[i].alias);
    }
}

/* The folder is named after the keeper's own folder, so that nobody copies it to the wrong
 * keeper. */
static sl_rc create_export_folder(struct exporter *exporter, const struct sl_reporter *reporter,
                                  const char *to, struct sl_disk_loaded *ret, struct sl_err *err)
{
    char id[SL_ID_TEXT];
    SL_AUTO_FD disk = { exporter->os, -1 };
    SL_AUTO_FD folder = { exporter->os, -1 };

    sl_id_text(&exporter->keeper->id, id);
    /* A keeper that is not a local folder is most likely a `safelight keep` server. */
    bool is_local = exporter->keeper->url[0] == '/';
    (void)snprintf(ret->keepers, sizeof ret->keepers, "%s/%s/",
                   is_local ? exporter->keeper->url : "~/keeper/invited/*", id);
    int len = snprintf(ret->folder, sizeof ret->folder, "%s/%s" COPY_SUFFIX, to, id);
    if (len < 0 || (size_t)len >= sizeof ret->folder)
        return sl_fail(err, SL_E_USAGE, _("the path of the disk is too long"));
    disk.fd = exporter->os->open(exporter->os->self, SL_OS_CWD, to, O_RDONLY | O_DIRECTORY, 0, 0);
    if (disk.fd < 0)
        return sl_fail_errno(err, _("the disk cannot be opened"));
    warn_of_other_keepers_data(exporter, reporter, disk.fd);
    if (exporter->os->mkdirat(exporter->os->self, disk.fd, ret->folder + strlen(to) + 1, 0700) !=
            0 &&
        errno != EEXIST)
        return sl_fail_errno(err, _("the disk cannot be written to"));
    folder.fd = exporter->os->open(exporter->os->self, SL_OS_CWD, ret->folder,
                                   O_RDONLY | O_DIRECTORY, 0, 0);
    if (folder.fd < 0)
        return sl_fail_errno(err, _("the disk cannot be opened"));
    SL_TRY(sl_filestore_new(exporter->os, folder.fd, &exporter->store, err));
    folder.fd = -1; /* The file store now owns the descriptor. */
    return SL_OK;
}

static bool has_free_space(const struct exporter *exporter, const struct sl_object *name)
{
    struct sl_os_space space;

    return exporter->os->space(exporter->os->self, sl_filestore_dir_fd(exporter->store), &space) !=
               0 ||
           space.free_bytes > sl_object_bytes(name->kind) + RESERVED_BYTES;
}

/* Gives the file its fixed time and reads it back, bypassing the page cache if the system allows
 * that. */
static sl_rc finish_exported_file(const struct exporter *exporter, const char *path,
                                  const struct sl_view *bytes, struct sl_err *err)
{
    const struct timespec times[2] = { { .tv_sec = FIXED_FILE_TIME },
                                       { .tv_sec = FIXED_FILE_TIME } };
    SL_AUTO_FD file = { exporter->os, -1 };
    uint64_t len = 0;

    SL_TRY(sl_filestore_open_file(exporter->store, path, 0, &len, &file.fd, err));
    (void)exporter->os->futimens(exporter->os->self, file.fd, times);
    (void)sl_os_drop_file_cache(exporter->os, file.fd, (size_t)len);
    if (len == bytes->len &&
        sl_pieces_match_file(exporter->os, file.fd, bytes, 1, exporter->scratch) == 1)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("copy-differs"),
        _("this disk does not return the data that was written to it: use another disk"));
}

static sl_rc copy_spooled_object_to_disk(struct exporter *exporter, const struct sl_object *name,
                                         struct sl_disk_loaded *ret, struct sl_err *err)
{
    char path[SL_OBJECT_TEXT];
    struct sl_view bytes;
    struct sl_id group;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_spool_read_and_verify(exporter->spool, &exporter->keeper->id, false, name,
                                        exporter->buffer, &bytes, &group, &cause);
    if (rc == SL_E_MISSING) /* Another run has already sent the object. */
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    sl_object_name_text(name, path);
    rc = sl_filestore_put_if_absent(exporter->store, path, &bytes, 1, &cause);
    /* The disk was nearly full, or another program is writing to it. */
    if (rc == SL_E_SYSTEM && !has_free_space(exporter, name)) {
        ret->full = true;
        return SL_OK;
    }
    if (rc == SL_OK)
        rc = finish_exported_file(exporter, path, &bytes, &cause);
    if (rc != SL_OK)
        return sl_fail_as(
            err, rc, SL_CAUSE(&cause),
            _("%s\n"
              "  nothing is lost: all data still waits on this computer; plug in this "
              "disk or another one, and run the same command again"),
            cause.text);
    /* Move the object to the end of the queue, or it would still be uploaded first. */
    (void)sl_spool_set_queue_time(exporter->spool, &exporter->keeper->id, name, exporter->start_s,
                                  NULL);
    ret->objects++;
    ret->bytes += bytes.len;
    return SL_OK;
}

static sl_rc copy_waiting_objects_to_disk(struct exporter *exporter,
                                          const struct sl_reporter *reporter,
                                          struct sl_disk_loaded *ret, struct sl_err *err)
{
    struct sl_progress progress = { .task = "send" };
    struct sl_spool_iter iter = { 0 };
    struct sl_object name;
    sl_rc rc = SL_OK;

    SL_TRY(
        sl_spool_waiting_bytes(exporter->spool, &exporter->keeper->id, &progress.all_bytes, err));
    progress.all_files = ret->waiting;
    /* Exported objects move to the end of the queue, so the loop is limited to the original
     * count. */
    for (uint64_t i = 0; i < ret->waiting && rc == SL_OK; i++) {
        rc = sl_spool_iter_next(exporter->spool, &exporter->keeper->id, &iter, &name, err);
        ret->full = rc == SL_OK && !has_free_space(exporter, &name);
        if (rc == SL_OK && !ret->full)
            rc = copy_spooled_object_to_disk(exporter, &name, ret, err);
        if (ret->full)
            break;
        if (rc == SL_OK)
            rc = sl_reporter_check_cancelled(reporter, err);
        progress.done_bytes = ret->bytes;
        progress.done_files = ret->objects;
        if (rc == SL_OK && reporter->progress != NULL)
            reporter->progress(reporter->ctx, &progress);
    }
    sl_spool_iter_clear(&iter);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* The operator of an S3 service will not copy a folder from a disk into a bucket. */
static sl_rc reject_s3_keeper(const struct sl_keeper_info *keeper, struct sl_err *err)
{
    return strncmp(keeper->url, "s3:", 3) != 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("keeper '%s' is an S3 bucket, so its data cannot be carried there on a "
                           "disk: it must be sent over the network"),
                         keeper->alias);
}

sl_rc sl_spool_export_to_disk(struct sl_spool *spool, const struct sl_reporter *reporter,
                              const struct sl_keeper_info *keeper, const char *disk,
                              struct sl_disk_loaded *ret, struct sl_err *err)
{
    AUTO_EXPORTER exporter = {
        .os = spool->os, .keeper = keeper, .spool = spool, .scratch.bytes = SL_STORED_ENTRY_BYTES
    };

    struct timespec now = { 0 };

    (void)spool->os->clock(spool->os->self, &now);
    exporter.start_s = now.tv_sec;
    exporter.buffer = malloc(SL_SPOOL_BUFFER_BYTES);
    exporter.scratch.at = sl_aligned_alloc(exporter.scratch.bytes);
    SL_TRY(sl_check_alloc(exporter.buffer, err));
    SL_TRY(sl_check_alloc(exporter.scratch.at, err));
    SL_TRY(sl_spool_count_waiting(spool, &keeper->id, &ret->waiting, err));
    if (ret->waiting == 0)
        return SL_OK;
    SL_TRY(reject_s3_keeper(keeper, err));
    SL_TRY(create_export_folder(&exporter, reporter, disk, ret, err));
    SL_TRY(sl_spool_set_exported(spool, &keeper->id, true, err));
    return copy_waiting_objects_to_disk(&exporter, reporter, ret, err);
}
