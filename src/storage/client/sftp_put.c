/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores an object at an SFTP keeper: write to a random name in t/, sync, check the length, rename,
 * sync the folder. The server has no locks, so a file in t/ counts as abandoned once it is an hour
 * old by the server's clock. A live writer is disconnected after minutes of silence.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/client.h"
#include "client/sftp.h"
#include "durable/store.h"

#define TEMP_MAX_AGE_S   3600u
/* One cleanup removes at most this many files. A later handle removes the rest. */
#define TEMP_CLEANUP_MAX 256u

void sl_sftp_build_path(const struct sftp_keeper *k, const char *relative_path,
                        char ret[SFTP_PATH_TEXT])
{
    (void)snprintf(ret, SFTP_PATH_TEXT, "%s/%s", k->base, relative_path);
}

/* ---- uploading temporary files, and deleting stale ones ---- */

struct stale_temps {
    uint32_t now;
    size_t count;
    char names[TEMP_CLEANUP_MAX][SL_KEEPER_TEMP_TEXT];
};

static sl_rc collect_stale_temp(void *ctx, const struct sl_ssh_dir_entry *dir_entry,
                                struct sl_err *)
{
    struct stale_temps *stale = ctx;

    if (stale->count < TEMP_CLEANUP_MAX && dir_entry->stat.type == SL_SSH_FILE &&
        strlen(dir_entry->name) == SL_ID_TEXT - 1 &&
        strspn(dir_entry->name, "0123456789abcdef") == SL_ID_TEXT - 1 &&
        stale->now > TEMP_MAX_AGE_S && dir_entry->stat.mtime < stale->now - TEMP_MAX_AGE_S)
        (void)snprintf(stale->names[stale->count++], SL_KEEPER_TEMP_TEXT, "t/%.32s",
                       dir_entry->name);
    return SL_OK;
}

/* Errors are ignored, because a leftover temporary file only wastes space. */
static void remove_stale_temps(struct sftp_keeper *k, uint32_t now)
{
    char folder[SFTP_PATH_TEXT], path[SFTP_PATH_TEXT];
    const char *paths[] = { folder };
    struct stale_temps *stale = calloc(1, sizeof *stale);

    k->temp_cleaned = true;
    if (stale == NULL)
        return;
    stale->now = now;
    sl_sftp_build_path(k, "t", folder);
    if (sl_ssh_list_folders(k->ssh, paths, 1, collect_stale_temp, stale, NULL) == SL_OK) {
        for (size_t i = 0; i < stale->count; i++) {
            sl_sftp_build_path(k, stale->names[i], path);
            (void)sl_ssh_remove(k->ssh, path, NULL);
        }
    }
    free(stale);
}

/* Creates a folder, unless it already exists. */
static sl_rc ensure_remote_folder(struct sftp_keeper *k, const char *relative_path,
                                  struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];

    sl_sftp_build_path(k, relative_path, path);
    sl_rc rc = sl_ssh_mkdir(k->ssh, path, err);
    if (rc == SL_E_MISSING)
        return sl_fail(
            err, SL_E_RETRY,
            _("the keeper's folder has disappeared: is the server's disk still plugged in?"));
    return rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc sl_sftp_write_temp(struct sftp_keeper *k, const char *temp, const struct sl_view *pieces,
                         size_t count, struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];
    uint32_t now = 0;

    sl_sftp_build_path(k, temp, path);
    sl_rc rc = sl_ssh_write_new_file(k->ssh, path, pieces, count, &now, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(ensure_remote_folder(k, "t", err));
        rc = sl_ssh_write_new_file(k->ssh, path, pieces, count, &now, err);
    }
    if (rc == SL_OK && !k->temp_cleaned)
        remove_stale_temps(k, now);
    return rc;
}

/* ---- reading and comparing stored objects, and giving an upload its final name ---- */

/* Returns SL_E_MISSING if the file does not exist, SL_E_BROKEN if its size is not `expected_size`,
 * and SL_E_REFUSED if it is not a regular file. */
static sl_rc read_range_to_sink(struct sftp_keeper *k, const char *relative_path,
                                uint64_t expected_size, uint64_t from, size_t count,
                                struct sl_ssh_sink sink, struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];
    uint64_t bytes = 0;

    sl_sftp_build_path(k, relative_path, path);
    SL_TRY(sl_ssh_read_range_if_size_matches(k->ssh, path, expected_size, from, count, sink, &bytes,
                                             err));
    if (bytes != expected_size)
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s has %llu bytes at the keeper instead of %llu"),
                       relative_path, (unsigned long long)bytes, (unsigned long long)expected_size);
    return SL_OK;
}

static void copy_block(void *to, size_t at, struct sl_view bytes)
{
    memcpy((uint8_t *)to + at, bytes.at, bytes.len);
}

sl_rc sl_sftp_read_range(struct sftp_keeper *k, const char *relative_path, uint64_t expected_size,
                         uint64_t from, size_t count, uint8_t *to, struct sl_err *err)
{
    return read_range_to_sink(k, relative_path, expected_size, from, count,
                              (struct sl_ssh_sink){ copy_block, to }, err);
}

/* Data is compared as it arrives, because buffering a whole object would need 4 MiB for each
 * connection. */
struct comparison {
    const struct sftp_upload *upload;
    size_t equal_bytes;
};

static void count_block_if_equal_to_upload(void *ctx, size_t at, struct sl_view bytes)
{
    struct comparison *c = ctx;

    c->equal_bytes +=
        sl_pieces_match_at(c->upload->pieces, c->upload->count, at, bytes) ? bytes.len : 0;
}

static sl_rc compare_by_download(struct sftp_keeper *k, struct sftp_upload *upload,
                                 struct sl_err *err)
{
    struct comparison c = { .upload = upload };
    size_t bytes = sl_object_bytes(upload->kind);

    sl_rc rc = read_range_to_sink(k, upload->name, bytes, 0, bytes,
                                  (struct sl_ssh_sink){ count_block_if_equal_to_upload, &c }, err);
    if (rc == SL_OK && c.equal_bytes != bytes)
        rc = sl_fail(err, SL_E_BROKEN,
                     _("the keeper's file %s differs from the data that was sent"), upload->name);
    upload->forbidden = rc == SL_E_SYSTEM && sl_ssh_was_permission_denied(k->ssh);
    return rc;
}

/* A write-only account can check only an object's length. This does not count as a verification. */
static sl_rc check_stored_length(struct sftp_keeper *k, const struct sftp_upload *upload,
                                 struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];
    struct sl_ssh_stat st;

    sl_sftp_build_path(k, upload->name, path);
    SL_TRY(sl_ssh_stat(k->ssh, path, &st, err));
    return st.type == SL_SSH_FILE && st.bytes == sl_object_bytes(upload->kind)
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the keeper's file %s has the wrong size or is not a regular file"),
                         upload->name);
}

/* Handles an upload whose name is already taken. An existing object with the same content counts as
 * success. */
static sl_rc check_stored_object_is_identical(struct sftp_keeper *k, struct sftp_upload *upload,
                                              struct sl_err *err)
{
    sl_rc rc = compare_by_download(k, upload, err);

    if (upload->forbidden)
        rc = check_stored_length(k, upload, err);
    if (rc == SL_E_BROKEN && !sl_ssh_is_connection_lost(k->ssh))
        return sl_fail(err, SL_E_REFUSED,
                       _("the file %s already exists at the keeper with different content"),
                       upload->name);
    return rc;
}

/* Makes the object's name durable by syncing its folder. The folders above are synced too, unless
 * this handle has already done so. */
static sl_rc sync_parent_folders(struct sftp_keeper *k, const struct sftp_upload *upload,
                                 struct sl_err *err)
{
    bool *durable = &k->folder_durable[upload->kind == SL_OBJECT_ENTRY][upload->prefix],
         synced = false;
    char folder[SFTP_PATH_TEXT], top[SFTP_PATH_TEXT], text[8];
    const char *paths[] = { folder, top, k->base };

    (void)snprintf(text, sizeof text, "%.4s", upload->name);
    sl_sftp_build_path(k, text, folder);
    text[1] = '\0';
    sl_sftp_build_path(k, text, top);
    SL_TRY(sl_ssh_sync_folders(k->ssh, paths, *durable ? 1 : 3, &synced, err));
    *durable = *durable || synced;
    k->no_folder_sync = k->no_folder_sync || !synced;
    return SL_OK;
}

static sl_rc rename_to_final_name(struct sftp_keeper *k, const char *temp,
                                  const struct sftp_upload *upload, struct sl_err *err)
{
    char from[SFTP_PATH_TEXT], to[SFTP_PATH_TEXT], folder[8];

    sl_sftp_build_path(k, temp, from);
    sl_sftp_build_path(k, upload->name, to);
    sl_rc rc = sl_ssh_rename_without_overwrite(k->ssh, from, to, err);
    if (rc == SL_E_MISSING) {
        (void)snprintf(folder, sizeof folder, "%.1s", upload->name);
        SL_TRY(ensure_remote_folder(k, folder, err));
        (void)snprintf(folder, sizeof folder, "%.4s", upload->name);
        SL_TRY(ensure_remote_folder(k, folder, err));
        rc = sl_ssh_rename_without_overwrite(k->ssh, from, to, err);
    }
    if (rc == SL_E_MISSING)
        rc = sl_fail(err, SL_E_RETRY,
                     _("an upload disappeared from the server before it could be renamed from its "
                       "temporary name to its final name"));
    if (rc != SL_OK && !sl_ssh_is_connection_lost(k->ssh))
        (void)sl_ssh_remove(k->ssh, from, NULL);
    return rc;
}

sl_rc sl_sftp_put(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct sftp_upload *upload = arg;
    char temp[SL_KEEPER_TEMP_TEXT], path[SFTP_PATH_TEXT];
    struct sl_ssh_stat st;

    sl_sftp_build_path(k, upload->name, path);
    sl_rc rc = sl_ssh_stat(k->ssh, path, &st, err);
    if (rc == SL_E_MISSING) {
        sl_keeper_random_temp_name(temp);
        SL_TRY(sl_sftp_write_temp(k, temp, upload->pieces, upload->count, err));
        rc = rename_to_final_name(k, temp, upload, err);
        /* Another writer created this name first. */
        if (rc == SL_E_REFUSED && !sl_ssh_is_connection_lost(k->ssh))
            rc = check_stored_object_is_identical(k, upload, err);
    } else if (rc == SL_OK) {
        rc = check_stored_object_is_identical(k, upload, err);
    }
    SL_TRY(rc);
    return sync_parent_folders(k, upload, err);
}
