/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists, checks and extends the folder TO. Every run lists all of its files, but reads only those
 * whose times differ from the receipt's. No link in it is followed, and no object is overwritten.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "keeper_changes/received.h"
#include "receive/internal.h"
#include "receive/receipt.h"
#include "user_files/files.h"

#define FOLDER_FLAGS (O_RDONLY | O_DIRECTORY)

struct object_path { /* "KEEPER/KIND/HH/NAME" */
    char text[SL_ID_TEXT + SL_OBJECT_TEXT];
};

static struct object_path path_of_object(const struct sl_catalogue_object *o)
{
    struct object_path path;

    sl_id_text(&o->keeper, path.text);
    path.text[SL_ID_TEXT - 1] = '/';
    sl_object_name_text(&o->name, path.text + SL_ID_TEXT);
    return path;
}

static uint64_t nanoseconds(struct timespec t)
{
    return (uint64_t)t.tv_sec * 1000000000u + (uint64_t)t.tv_nsec;
}

/* The time of the last status change reveals a writer that has reset the modification time. */
static uint64_t hash_change_times(const struct stat *st)
{
    return (3 * nanoseconds(st->st_mtim) + nanoseconds(st->st_ctim)) << 1 | 1;
}

static sl_rc mark_verified(struct sl_receive_run *run, struct sl_catalogue_object *o,
                           struct sl_err *err)
{
    const struct object_path path = path_of_object(o);
    struct stat st;

    if (run->os->fstatat(run->os->self, sl_filestore_dir_fd(run->destination), path.text, &st) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), path.text);
    o->state = SL_CATALOGUE_VERIFIED;
    o->stamp = hash_change_times(&st);
    o->unusable = false;
    return SL_OK;
}

static void count_as_lost_if_once_verified(struct sl_receive_run *run,
                                           struct sl_catalogue_object *o)
{
    run->result->lost_objects += o->stamp != 0;
    o->stamp = 0;
}

/* ---- Listing and checking the files ---- */

struct listing {
    struct sl_receive_run *run;
    struct sl_id keeper;
    const char *path; /* "KEEPER/KIND", and later "KEEPER/KIND/HH" */
    int dir;
};

static sl_rc add_existing_file_to_catalogue(void *ctx, const struct sl_os_entry *entry,
                                            struct sl_err *err)
{
    const struct listing *l = ctx;
    struct sl_receive_run *run = l->run;
    char text[SL_OBJECT_TEXT + 1];
    struct sl_object name;
    uint32_t index = 0;
    struct stat st;

    (void)snprintf(text, sizeof text, "%.4s/%.33s", l->path + SL_ID_TEXT, entry->name);
    if (sl_object_name_parse(sl_view_of(text), &name, NULL) != SL_OK)
        return SL_OK;
    SL_TRY(sl_catalogue_find_or_add_object(&run->catalogue, &l->keeper, &name, &index, err));
    struct sl_catalogue_object *o = &run->catalogue.objects[index];
    const bool is_file =
        run->os->fstatat(run->os->self, l->dir, entry->name, &st) == 0 && S_ISREG(st.st_mode);
    const bool unchanged = is_file && hash_change_times(&st) == o->stamp &&
                           (uint64_t)st.st_size == sl_object_bytes(name.kind);
    o->state = unchanged && !run->job->read_all ? SL_CATALOGUE_VERIFIED : SL_CATALOGUE_UNCHECKED;
    /* A closed tab leaves empty shards, which the next put fills. */
    if (is_file && st.st_size == 0 && name.kind == SL_OBJECT_SHARD && o->stamp == 0)
        o->state = SL_CATALOGUE_ABSENT;
    return SL_OK;
}

static sl_rc add_prefix_folder_to_catalogue(void *ctx, const struct sl_os_entry *entry,
                                            struct sl_err *err)
{
    struct listing l = *(const struct listing *)ctx;
    struct object_path path;

    if (strlen(entry->name) != 2 || strspn(entry->name, "0123456789abcdef") != 2)
        return SL_OK;
    SL_TRY(sl_check_cancelled(l.run->sl, err));
    (void)snprintf(path.text, sizeof path.text, "%.34s/%.2s", l.path, entry->name);
    l.path = path.text;
    return sl_filestore_list_with_fd(l.run->destination, l.path, &l.dir,
                                     add_existing_file_to_catalogue, &l, err);
}

static sl_rc add_keeper_folder_to_catalogue(void *ctx, const struct sl_os_entry *entry,
                                            struct sl_err *err)
{
    static const char KINDS[] = { SL_OBJECT_ENTRY, SL_OBJECT_SHARD };
    struct object_path path;
    struct listing l = { .run = ctx, .path = path.text };

    if (sl_id_parse(sl_view_of(entry->name), &l.keeper, NULL) != SL_OK)
        return SL_OK;
    for (size_t i = 0; i < sizeof KINDS; i++) {
        (void)snprintf(path.text, sizeof path.text, "%.32s/%c", entry->name, KINDS[i]);
        SL_TRY(sl_filestore_list(l.run->destination, path.text, add_prefix_folder_to_catalogue, &l,
                                 err));
    }
    return SL_OK;
}

static bool awaits_verification(const struct sl_catalogue_object *o, enum sl_object_kind kind)
{
    return o->name.kind == kind && o->state == SL_CATALOGUE_UNCHECKED &&
           (kind == SL_OBJECT_ENTRY || o->identified);
}

sl_rc sl_receive_verify_existing_objects(struct sl_receive_run *run, enum sl_object_kind kind,
                                         struct sl_err *err)
{
    const struct sl_catalogue *c = &run->catalogue;
    const size_t bytes = sl_object_bytes(kind);
    struct sl_progress progress = { .task = "check" };

    for (size_t i = 0; i < c->object_count; i++)
        progress.all_bytes += awaits_verification(&c->objects[i], kind) ? bytes : 0;
    for (size_t i = 0; i < c->object_count; i++) {
        struct sl_catalogue_object *o = &c->objects[i];
        if (!awaits_verification(o, kind))
            continue;
        SL_TRY(sl_check_cancelled(run->sl, err));
        const struct object_path path = path_of_object(o);
        struct sl_err cause = { 0 };
        const sl_rc rc =
            sl_filestore_read_into(run->destination, path.text, run->buffer, bytes, &cause);
        if (sl_is_io_error(rc))
            sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
        if (rc == SL_OK && sl_receive_verify_object(run, o)) {
            SL_TRY(mark_verified(run, o, err));
        } else {
            o->state = SL_CATALOGUE_DAMAGED;
            count_as_lost_if_once_verified(run, o);
        }
        progress.done_bytes += bytes;
        sl_log_progress(run->sl, &progress);
    }
    return SL_OK;
}

/* ---- Loading and saving the receipt, which lists what earlier runs received ---- */

static void load_receipt(struct sl_receive_run *run)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    const uint8_t *production = run->prod.vault->production;
    char path[SL_RECEIPT_PATH_TEXT];
    struct sl_err cause = { 0 };

    sl_receipt_path(production, path);
    sl_rc rc = sl_filestore_read(run->destination, path, &content, &cause);
    if (rc == SL_OK)
        rc = sl_receipt_decode(sl_buf_view(&content), production, &run->catalogue, &cause);
    if (rc == SL_OK)
        sl_sha256_of(sl_buf_view(&content), run->receipt_hash);
    if (rc == SL_OK || rc == SL_E_MISSING)
        return;
    (void)sl_advise(&cause, rc, SL_TAG("parcels-verified-again"),
                    _("everything in '%s' is verified again, and earlier parcels may be asked for"),
                    sl_printable(run->job->to).text);
    sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    sl_catalogue_clear(&run->catalogue);
    sl_catalogue_init(&run->catalogue);
}

sl_rc sl_receive_save_receipt(struct sl_receive_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    char path[SL_RECEIPT_PATH_TEXT];
    uint8_t hash[SL_SHA256_BYTES];

    if (run->job->dry_run || run->journal == NULL)
        return SL_OK;
    sl_catalogue_sort_parcels(&run->catalogue);
    SL_TRY(sl_receipt_encode(&run->catalogue, run->prod.vault->production, &content, err));
    const struct sl_view view = sl_buf_view(&content);
    sl_sha256_of(view, hash);
    if (memcmp(hash, run->receipt_hash, sizeof hash) == 0)
        return SL_OK;
    sl_receipt_path(run->prod.vault->production, path);
    SL_TRY(sl_filestore_replace(run->destination, path, &view, 1, err));
    memcpy(run->receipt_hash, hash, sizeof hash);
    return SL_OK;
}

/* ---- Opening the destination folder ---- */

static sl_rc open_destination_folder(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_os *os = run->os;
    const struct sl_printable_name name = sl_printable(run->job->to);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, run->job->to, FOLDER_FLAGS, 0, 0) };
    struct sl_os_space space = { 0 };

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), name.text);
    (void)os->space(os->self, dir.fd, &space);
    if (space.cloud_synced)
        sl_warn(run->sl, SL_TAG("folder-in-cloud"),
                _("a cloud service syncs '%s', so anybody with that account can delete it"),
                name.text);
    SL_TRY(sl_filestore_new(os, dir.fd, &run->destination, err));
    dir.fd = -1;
    return SL_OK;
}

struct parent_path {
    char text[SL_PATH_MAX + 1];
};

static struct parent_path parent_of(const char *path)
{
    struct parent_path parent = { "." };
    size_t len = strlen(path);

    while (len > 1 && path[len - 1] == '/')
        len--;
    while (len > 0 && path[len - 1] != '/')
        len--;
    if (len > 0)
        (void)snprintf(parent.text, sizeof parent.text, "%.*s", (int)len, path);
    return parent;
}

/* A missing parent is not created, because it may be a disk that is not plugged in. */
static sl_rc create_destination(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_os *os = run->os;
    const struct parent_path path = parent_of(run->job->to);
    SL_AUTO_FD parent = { os, os->open(os->self, SL_OS_CWD, path.text, FOLDER_FLAGS, 0, 0) };

    if (parent.fd < 0 ||
        (os->mkdirat(os->self, SL_OS_CWD, run->job->to, 0700) != 0 && errno != EEXIST) ||
        os->fsync(os->self, parent.fd) != 0)
        return sl_fail_errno(err, _("cannot create folder '%s'"), sl_printable(run->job->to).text);
    return open_destination_folder(run, err);
}

/* The sender skips the rolls that have arrived, so they must outlast this computer's next start. */
static sl_rc refuse_ram_disk(const struct sl_receive_run *run, const char *folder,
                             struct sl_err *err)
{
    const struct sl_os *os = run->os;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, FOLDER_FLAGS, 0, 0) };
    struct sl_os_space space = { 0 };

    if (dir.fd < 0 || os->space(os->self, dir.fd, &space) != 0 || !space.in_memory)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("folder-in-memory"),
                      _("'%s' is on a RAM disk, and is lost when this computer is switched off\n"
                        "  choose a folder on a disk, and move any earlier copy there"),
                      sl_printable(run->job->to).text);
}

sl_rc sl_receive_load_destination(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_parcels_receive *job = run->job;
    const struct parent_path parent = parent_of(job->to);
    const struct sl_catalogue *c = &run->catalogue;
    struct stat st;

    const bool exists =
        run->os->fstatat(run->os->self, SL_OS_CWD, job->to, &st) == 0 || errno != ENOENT;
    bool is_within = false;
    if (!run->is_source_gone)
        SL_TRY(sl_file_is_within_folder(run->os, exists ? job->to : parent.text, job->from,
                                        &is_within, err));
    if (is_within)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("inside-parcels"),
                          _("'%s' is inside the folder of the parcels, where others may delete it\n"
                            "  choose a folder that is not shared"),
                          sl_printable(job->to).text);
    SL_TRY(refuse_ram_disk(run, exists ? job->to : parent.text, err));
    SL_TRY(sl_received_reject_keeper_folder(run->sl, &run->prod, job->to, err));
    if (!exists)
        return SL_OK;
    SL_TRY(open_destination_folder(run, err));
    load_receipt(run);
    SL_TRY(sl_filestore_list(run->destination, "", add_keeper_folder_to_catalogue, run, err));
    for (size_t i = 0; i < c->object_count; i++)
        if (c->objects[i].state == SL_CATALOGUE_ABSENT)
            count_as_lost_if_once_verified(run, &c->objects[i]);
    return SL_OK;
}

/* ---- Storing an object ---- */

/* When all handles are in use, the oldest is closed. */
static sl_rc open_keeper(struct sl_receive_run *run, const struct sl_id *id, struct sl_keeper **ret,
                         struct sl_err *err)
{
    char root[SL_KEEPER_URL_MAX + 1];

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        if (run->keepers[i].handle != NULL && sl_id_equal(&run->keepers[i].id, id)) {
            *ret = run->keepers[i].handle;
            return SL_OK;
        }
    }
    if (run->destination == NULL)
        SL_TRY(create_destination(run, err));
    SL_TRY(sl_file_absolute_path(run->sl, run->job->to, root, sizeof root, err));
    SL_TRY(sl_keeper_open_received(run->os, root, id, true, ret, err));
    struct sl_receive_keeper *slot = &run->keepers[run->keepers_opened++ % SL_KEEPERS_MAX];
    sl_keeper_free(slot->handle);
    *slot = (struct sl_receive_keeper){ *id, *ret };
    return SL_OK;
}

static bool is_name_taken_by_damaged_file(const struct sl_catalogue *c,
                                          const struct sl_catalogue_object *o)
{
    const struct sl_catalogue_object *known = sl_catalogue_find_object(c, &o->keeper, &o->name);

    return known != NULL && known->state == SL_CATALOGUE_DAMAGED;
}

static sl_rc count_as_stored(struct sl_receive_run *run, struct sl_catalogue_object *o,
                             struct sl_err *err)
{
    run->result->stored_objects++;
    run->result->stored_bytes += sl_object_bytes(o->name.kind);
    return mark_verified(run, o, err);
}

sl_rc sl_receive_store_object(struct sl_receive_run *run, struct sl_catalogue_object object,
                              struct sl_err *err)
{
    const struct sl_view content = { run->buffer, sl_object_bytes(object.name.kind) };
    struct sl_catalogue *c = &run->catalogue;
    struct sl_keeper *keeper = NULL;
    uint32_t index = 0;

    /* As at a keeper, a damaged file stays, and the good copy gets another attempt's name. */
    for (uint32_t attempt = 0;
         attempt < SL_ATTEMPTS_MAX && is_name_taken_by_damaged_file(c, &object); attempt++)
        sl_object_derive_name(&run->name_key, object.name.kind, &object.keeper, object.number,
                              object.shard, attempt, &object.name);
    SL_TRY(sl_catalogue_find_or_add_object(c, &object.keeper, &object.name, &index, err));
    if (c->objects[index].state == SL_CATALOGUE_VERIFIED)
        return SL_OK;
    SL_TRY(open_keeper(run, &object.keeper, &keeper, err));
    object.is_closing = object.name.kind == SL_OBJECT_SHARD && sl_keeper_closes_late(keeper);
    SL_TRY(object.is_closing ? sl_keeper_put_new_shard(keeper, &object.name, &content, 1, true, err)
                             : sl_keeper_put(keeper, &object.name, &content, 1, err));
    c->objects[index] = object;
    if (!object.is_closing)
        return count_as_stored(run, &c->objects[index], err);
    c->objects[index].state = SL_CATALOGUE_VERIFIED; /* No other parcel's copy is needed. */
    return SL_OK;
}

sl_rc sl_receive_wait_for_closes(struct sl_receive_run *run, struct sl_err *err)
{
    struct sl_keeper *keeper = run->keepers[0].handle; /* All of them are on one disk. */
    struct sl_err cause = { 0 };

    if (keeper == NULL || !sl_keeper_closes_late(keeper))
        return SL_OK;
    const sl_rc sync_rc = sl_keeper_sync_deferred(keeper, &cause);
    for (size_t i = 0; i < run->catalogue.object_count; i++) {
        struct sl_catalogue_object *o = &run->catalogue.objects[i];
        uint64_t bytes = SL_SHARD_BYTES;
        if (!o->is_closing)
            continue;
        o->is_closing = false;
        o->state = SL_CATALOGUE_ABSENT;
        /* The file of a failed close stays empty. */
        if (sync_rc == SL_OK || (sl_filestore_file_size(run->destination, path_of_object(o).text,
                                                        &bytes, NULL) == SL_OK &&
                                 bytes == SL_SHARD_BYTES))
            (void)count_as_stored(run, o, cause.rc == SL_OK ? &cause : NULL);
    }
    return cause.rc == SL_OK ? SL_OK : sl_fail_from(err, cause.rc, &cause);
}
