/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SFTP operations on single files: stat, write, sync, rename, read and remove. The protocol
 * guarantees that requests for one file are processed in order, so a file's writes, sync, size
 * check and close are pipelined.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "ssh/internal.h"

#define PENDING_BLOCKS_MAX 256u /* read or write requests that may await a response */
/* A server that returns a block in smaller pieces than this is rejected, because it wastes our
 * time. */
#define SHORT_READ_MIN     1024u

static sl_rc stat_remote_path(struct sl_ssh *ssh, enum sftp_type type, const char *path,
                              struct sl_ssh_stat *ret, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    struct sftp_attrs attrs;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    (void)sl_ssh_build_path_request(ssh, type, path);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_ATTRS, &response, &status, err));
    SL_TRY(sl_ssh_status_to_error(&status, _("examined"), path, err));
    if (!sftp_parse_attrs(response.body, &attrs))
        return sl_ssh_fail_bad_response(ssh, err);
    *ret = sl_ssh_stat_from_attrs(&attrs);
    return SL_OK;
}

sl_rc sl_ssh_stat(struct sl_ssh *ssh, const char *path, struct sl_ssh_stat *ret, struct sl_err *err)
{
    return stat_remote_path(ssh, SFTP_LSTAT, path, ret, err);
}

sl_rc sl_ssh_stat_follow_links(struct sl_ssh *ssh, const char *path, struct sl_ssh_stat *ret,
                               struct sl_err *err)
{
    return stat_remote_path(ssh, SFTP_STAT, path, ret, err);
}

/* If the server cannot examine the path, the path counts as absent, so that the operation itself is
 * tried. */
static sl_rc check_path_exists(struct sl_ssh *ssh, const char *path, bool *ret, struct sl_err *err)
{
    struct sl_ssh_stat st;
    sl_rc rc = sl_ssh_stat(ssh, path, &st, err);

    if (ssh->lost)
        return rc;
    *ret = rc == SL_OK;
    return SL_OK;
}

static sl_rc fail_already_exists(const char *path, struct sl_err *err)
{
    char escaped[256];

    return sl_fail(err, SL_E_REFUSED, _("'%s' already exists"),
                   sl_message_escape(sl_view_of(path), escaped, sizeof escaped));
}

/* ---- opening and closing files on the SFTP server ---- */

static uint32_t build_sftp_open_request(struct sl_ssh *ssh, const char *path, uint32_t flags)
{
    uint32_t id = sl_ssh_build_path_request(ssh, SFTP_OPEN, path);

    sftp_put_u32(&ssh->request, flags);
    /* No attributes are sent, so the account's umask decides the permissions. */
    sftp_put_u32(&ssh->request, 0);
    return id;
}

/* The next sl_ssh_discard_pending_responses() receives and discards the response. */
static void close_without_waiting(struct sl_ssh *ssh, const struct sftp_handle *handle)
{
    if (ssh->lost)
        return;
    (void)sl_ssh_build_handle_request(ssh, SFTP_CLOSE, handle);
    (void)sl_ssh_send_request(ssh, NULL);
}

static sl_rc create_new_file(struct sl_ssh *ssh, const char *path, struct sftp_handle *ret,
                             struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    bool exists = false;

    (void)build_sftp_open_request(ssh, path, SFTP_FOR_WRITING | SFTP_CREATE | SFTP_EXCLUSIVE);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_HANDLE, &response, &status, err));
    if (status.code == SFTP_OK)
        return sftp_parse_handle(response.body, ret) ? SL_OK : sl_ssh_fail_bad_response(ssh, err);
    if (status.code == SFTP_FAILED)
        SL_TRY(check_path_exists(ssh, path, &exists, err));
    return exists ? fail_already_exists(path, err)
                  : sl_ssh_status_to_error(&status, _("created"), path, err);
}

/* ---- writing, renaming and syncing files on the SFTP server ---- */

struct write_state {
    uint32_t stat_id; /* ID of the request for the file's size; 0: not sent yet */
    struct sftp_status first_error;
    struct sftp_attrs attrs;
    bool has_attrs;
};

static sl_rc receive_write_response(struct sl_ssh *ssh, struct write_state *state,
                                    struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };

    SL_TRY(sl_ssh_receive_response(ssh, &response, err));
    if (response.type == SFTP_RESPONSE_ATTRS && response.id == state->stat_id &&
        state->stat_id != 0) {
        state->has_attrs = sftp_parse_attrs(response.body, &state->attrs);
        return state->has_attrs ? SL_OK : sl_ssh_fail_bad_response(ssh, err);
    }
    SL_TRY(sl_ssh_expect_status(ssh, &response, &status, err));
    if (state->first_error.code == SFTP_OK)
        state->first_error = status;
    return SL_OK;
}

static sl_rc send_sftp_write(struct sl_ssh *ssh, const struct sftp_handle *handle, uint64_t offset,
                             struct sl_view block, struct write_state *state, struct sl_err *err)
{
    if (ssh->unanswered >= PENDING_BLOCKS_MAX)
        SL_TRY(receive_write_response(ssh, state, err));
    (void)sl_ssh_build_handle_request(ssh, SFTP_WRITE, handle);
    sftp_put_u64(&ssh->request, offset);
    sftp_put_string(&ssh->request, block);
    return sl_ssh_send_request(ssh, err);
}

/* Sends the requests to write, sync, stat and close the file, and only then waits for the remaining
 * responses. */
static sl_rc write_durable_file(struct sl_ssh *ssh, const struct sftp_handle *handle,
                                const struct sl_view *pieces, size_t count,
                                struct write_state *state, struct sl_err *err)
{
    uint64_t offset = 0;

    for (size_t i = 0; i < count; i++) {
        for (size_t done = 0; done < pieces[i].len;) {
            size_t len = pieces[i].len - done;
            len = len < SFTP_BLOCK ? len : SFTP_BLOCK;
            SL_TRY(send_sftp_write(ssh, handle, offset,
                                   (struct sl_view){ pieces[i].at + done, len }, state, err));
            done += len;
            offset += len;
        }
    }
    if (ssh->has_fsync) {
        (void)sl_ssh_build_path_request(ssh, SFTP_EXTENDED, "fsync@openssh.com");
        sftp_put_string(&ssh->request, (struct sl_view){ handle->at, handle->len });
        SL_TRY(sl_ssh_send_request(ssh, err));
    }
    state->stat_id = sl_ssh_build_handle_request(ssh, SFTP_FSTAT, handle);
    SL_TRY(sl_ssh_send_request(ssh, err));
    (void)sl_ssh_build_handle_request(ssh, SFTP_CLOSE, handle);
    SL_TRY(sl_ssh_send_request(ssh, err));
    while (ssh->unanswered > 0)
        SL_TRY(receive_write_response(ssh, state, err));
    return SL_OK;
}

/* Handles a failed write. SFTP 3 has no status for a full disk, so this asks for the free space to
 * choose the message. */
static sl_rc abandon_failed_write(struct sl_ssh *ssh, const struct sftp_status *status,
                                  const char *path, uint64_t bytes, struct sl_err *err)
{
    uint64_t available = UINT64_MAX;

    (void)sl_ssh_remove(ssh, path, NULL);
    if (status->code == SFTP_FAILED && !ssh->lost &&
        sl_ssh_get_free_space(ssh, path, &available, NULL) != SL_OK)
        available = UINT64_MAX;
    /* The file that was just removed may already count as free space. */
    if (available < bytes + (1u << 20))
        return sl_fail(err, SL_E_SYSTEM, _("the server's disk is full: %llu bytes are free"),
                       (unsigned long long)available);
    return sl_ssh_status_to_error(status, _("written"), path, err);
}

sl_rc sl_ssh_write_new_file(struct sl_ssh *ssh, const char *path, const struct sl_view *pieces,
                            size_t count, uint32_t *mtime, struct sl_err *err)
{
    struct write_state state = { 0 };
    struct sftp_handle handle = { 0 };
    uint64_t bytes = 0;

    for (size_t i = 0; i < count; i++)
        bytes += pieces[i].len;
    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    SL_TRY(create_new_file(ssh, path, &handle, err));
    SL_TRY(write_durable_file(ssh, &handle, pieces, count, &state, err));
    if (state.first_error.code != SFTP_OK)
        return abandon_failed_write(ssh, &state.first_error, path, bytes, err);
    if (!state.has_attrs || !state.attrs.has_size || state.attrs.bytes != bytes) {
        (void)sl_ssh_remove(ssh, path, NULL);
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the upload failed: %llu bytes were sent, but the file on the server has %llu"),
            (unsigned long long)bytes, (unsigned long long)state.attrs.bytes);
    }
    if (mtime != NULL)
        *mtime = state.attrs.mtime;
    return SL_OK;
}

sl_rc sl_ssh_rename_without_overwrite(struct sl_ssh *ssh, const char *from, const char *to,
                                      struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    bool exists = false;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    /* Some servers overwrite an existing file when they rename. */
    SL_TRY(check_path_exists(ssh, to, &exists, err));
    if (exists)
        return fail_already_exists(to, err);
    (void)sl_ssh_build_path_request(ssh, SFTP_RENAME, from);
    sftp_put_text(&ssh->request, to);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_STATUS, &response, &status, err));
    if (status.code == SFTP_FAILED)
        SL_TRY(check_path_exists(ssh, to, &exists, err));
    return exists ? fail_already_exists(to, err)
                  : sl_ssh_status_to_error(&status, _("given its final name"), to, err);
}

/* Receives the response to one of `count` open requests, whose IDs start at `first_id`. The handle
 * of a folder that cannot be opened stays empty. */
static sl_rc receive_folder_handle(struct sl_ssh *ssh, uint32_t first_id, size_t count,
                                   struct sftp_handle *handles, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };

    SL_TRY(sl_ssh_receive_response(ssh, &response, err));
    if (response.type != SFTP_RESPONSE_HANDLE)
        return sl_ssh_expect_status(ssh, &response, &status, err);
    if (response.id - first_id >= count ||
        !sftp_parse_handle(response.body, &handles[response.id - first_id]))
        return sl_ssh_fail_bad_response(ssh, err);
    return SL_OK;
}

static sl_rc sync_open_handles(struct sl_ssh *ssh, const struct sftp_handle *handles, size_t count,
                               bool *synced, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    size_t sent = 0;

    for (size_t i = 0; i < count; i++) {
        if (handles[i].len == 0)
            continue;
        (void)sl_ssh_build_path_request(ssh, SFTP_EXTENDED, "fsync@openssh.com");
        sftp_put_string(&ssh->request, (struct sl_view){ handles[i].at, handles[i].len });
        SL_TRY(sl_ssh_send_request(ssh, err));
        sent++;
    }
    *synced = sent == count;
    for (; sent > 0; sent--) {
        SL_TRY(sl_ssh_receive_response(ssh, &response, err));
        SL_TRY(sl_ssh_expect_status(ssh, &response, &status, err));
        *synced = *synced && status.code == SFTP_OK;
    }
    return SL_OK;
}

/* OpenSSH on Linux opens a folder for reading as if it were a file, and syncs it. */
sl_rc sl_ssh_sync_folders(struct sl_ssh *ssh, const char *const *paths, size_t count, bool *synced,
                          struct sl_err *err)
{
    struct sftp_handle handles[SL_SSH_SYNC_MAX] = { 0 };
    uint32_t first_id = 0;

    assert(count > 0 && count <= SL_SSH_SYNC_MAX);
    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    *synced = false;
    if (!ssh->has_fsync)
        return SL_OK;
    for (size_t i = 0; i < count; i++) {
        uint32_t id = build_sftp_open_request(ssh, paths[i], SFTP_FOR_READING);
        first_id = i == 0 ? id : first_id;
        SL_TRY(sl_ssh_send_request(ssh, err));
    }
    while (ssh->unanswered > 0)
        SL_TRY(receive_folder_handle(ssh, first_id, count, handles, err));
    SL_TRY(sync_open_handles(ssh, handles, count, synced, err));
    for (size_t i = 0; i < count; i++) {
        if (handles[i].len > 0)
            close_without_waiting(ssh, &handles[i]);
    }
    return SL_OK;
}

/* ---- reading a range of a file with pipelined SFTP requests ---- */

/* A block that was requested and has not fully arrived. */
struct block_request {
    uint32_t id;
    size_t offset, len; /* position within the range being read; len 0: the slot is unused */
};

struct read_state {
    const struct sftp_handle *handle;
    const char *path;
    uint64_t file_offset;
    struct sl_ssh_sink sink;
    size_t remaining; /* bytes that have not arrived yet */
    struct block_request pending[PENDING_BLOCKS_MAX];
};

static sl_rc send_sftp_read(struct sl_ssh *ssh, const struct read_state *state,
                            struct block_request *block, struct sl_err *err)
{
    block->id = sl_ssh_build_handle_request(ssh, SFTP_READ, state->handle);
    sftp_put_u64(&ssh->request, state->file_offset + block->offset);
    sftp_put_u32(&ssh->request, (uint32_t)block->len);
    return sl_ssh_send_request(ssh, err);
}

/* Receives one response and passes its data to the sink. *ret is the request that it answered,
 * reduced to the bytes that are still missing. */
static sl_rc receive_sftp_read(struct sl_ssh *ssh, struct read_state *state,
                               struct block_request **ret, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    struct sl_view data = { 0 };
    struct block_request *block = NULL;

    SL_TRY(sl_ssh_receive_response(ssh, &response, err));
    for (size_t i = 0; i < PENDING_BLOCKS_MAX && block == NULL; i++)
        block = state->pending[i].len > 0 && state->pending[i].id == response.id
                    ? &state->pending[i]
                    : NULL;
    if (block == NULL)
        return sl_ssh_fail_bad_response(ssh, err);
    if (response.type != SFTP_RESPONSE_DATA) {
        SL_TRY(sl_ssh_expect_status(ssh, &response, &status, err));
        if (status.code == SFTP_EOF)
            return sl_fail(err, SL_E_BROKEN, _("'%s' became shorter while it was read"),
                           state->path);
        SL_TRY(sl_ssh_status_to_error(&status, _("read"), state->path, err));
        return sl_ssh_fail_bad_response(ssh, err);
    }
    if (!sftp_parse_data(response.body, &data) || data.len > block->len ||
        (data.len < block->len && data.len < SHORT_READ_MIN))
        return sl_ssh_fail_bad_response(ssh, err);
    state->sink.on_data(state->sink.ctx, block->offset, data);
    state->remaining -= data.len;
    block->offset += data.len;
    block->len -= data.len;
    *ret = block;
    return SL_OK;
}

static sl_rc read_blocks_pipelined(struct sl_ssh *ssh, struct read_state *state, struct sl_err *err)
{
    size_t requested = 0, count = state->remaining;
    struct block_request *free_slot = NULL;

    for (size_t i = 0; i < PENDING_BLOCKS_MAX && requested < count; i++) {
        size_t len = count - requested < SFTP_BLOCK ? count - requested : SFTP_BLOCK;
        state->pending[i] = (struct block_request){ .offset = requested, .len = len };
        SL_TRY(send_sftp_read(ssh, state, &state->pending[i], err));
        requested += len;
    }
    while (state->remaining > 0) {
        SL_TRY(receive_sftp_read(ssh, state, &free_slot, err));
        assert(free_slot != NULL);
        if (free_slot->len == 0 && requested < count) {
            size_t len = count - requested < SFTP_BLOCK ? count - requested : SFTP_BLOCK;
            *free_slot = (struct block_request){ .offset = requested, .len = len };
            requested += len;
        }
        if (free_slot->len > 0)
            SL_TRY(send_sftp_read(ssh, state, free_slot, err));
    }
    return SL_OK;
}

/* Sends both requests in one round trip. Opening a special file, such as a pipe, may block the
 * server for ever, so in that case the connection is abandoned. */
static sl_rc open_regular_file(struct sl_ssh *ssh, const char *path, struct sl_ssh_stat *st,
                               struct sftp_handle *handle, bool *opened, struct sl_err *err)
{
    struct sftp_status status = { 0 };
    struct sftp_response response = { 0 };
    struct sftp_attrs attrs;
    uint32_t stat_id = sl_ssh_build_path_request(ssh, SFTP_LSTAT, path);

    SL_TRY(sl_ssh_send_request(ssh, err));
    uint32_t open_id = build_sftp_open_request(ssh, path, SFTP_FOR_READING);
    SL_TRY(sl_ssh_send_request(ssh, err));
    *opened = false;
    for (unsigned i = 0; i < 2; i++) {
        SL_TRY(sl_ssh_receive_response(ssh, &response, err));
        if (response.id == stat_id && response.type == SFTP_RESPONSE_ATTRS &&
            sftp_parse_attrs(response.body, &attrs)) {
            *st = sl_ssh_stat_from_attrs(&attrs);
            if (st->type == SL_SSH_OTHER) {
                ssh->lost = true;
                return sl_fail_as(err, SL_E_REFUSED, SL_CODE("not-a-file"),
                                  _("'%s' on the server is not a regular file"), path);
            }
        } else if (response.id == open_id && response.type == SFTP_RESPONSE_HANDLE &&
                   sftp_parse_handle(response.body, handle)) {
            *opened = true;
        } else {
            SL_TRY(sl_ssh_expect_status(ssh, &response, &status, err));
        }
    }
    /* Success without a handle would look like a read that delivered all its bytes. */
    if (status.code == SFTP_OK && !*opened)
        return sl_ssh_fail_bad_response(ssh, err);
    return sl_ssh_status_to_error(&status, _("read"), path, err);
}

sl_rc sl_ssh_read_range_if_size_matches(struct sl_ssh *ssh, const char *path,
                                        uint64_t expected_size, uint64_t offset, size_t count,
                                        struct sl_ssh_sink sink, uint64_t *actual_size,
                                        struct sl_err *err)
{
    struct read_state state = {
        .path = path, .file_offset = offset, .sink = sink, .remaining = count
    };
    struct sl_ssh_stat st = { 0 };
    struct sftp_handle handle = { 0 };
    bool opened = false;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    sl_rc rc = open_regular_file(ssh, path, &st, &handle, &opened, err);
    state.handle = &handle;
    if (rc == SL_OK && st.type != SL_SSH_FILE)
        rc = sl_fail_as(err, SL_E_REFUSED, SL_CODE("not-a-file"),
                        _("'%s' on the server is not a regular file"), path);
    if (rc == SL_OK && st.bytes == expected_size)
        rc = read_blocks_pipelined(ssh, &state, err);
    if (opened)
        close_without_waiting(ssh, &handle);
    if (rc == SL_OK)
        *actual_size = st.bytes;
    return rc;
}

/* ---- creating folders, removing paths and querying free space over SFTP ---- */

sl_rc sl_ssh_mkdir(struct sl_ssh *ssh, const char *path, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    bool exists = false;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    (void)sl_ssh_build_path_request(ssh, SFTP_MKDIR, path);
    /* This flag says that the permissions are the only attribute. */
    sftp_put_u32(&ssh->request, 0x4);
    sftp_put_u32(&ssh->request, 0700);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_STATUS, &response, &status, err));
    if (status.code == SFTP_FAILED)
        SL_TRY(check_path_exists(ssh, path, &exists, err));
    return exists ? fail_already_exists(path, err)
                  : sl_ssh_status_to_error(&status, _("created"), path, err);
}

static sl_rc remove_path(struct sl_ssh *ssh, enum sftp_type type, const char *path,
                         struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    (void)sl_ssh_build_path_request(ssh, type, path);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_STATUS, &response, &status, err));
    return sl_ssh_status_to_error(&status, _("removed"), path, err);
}

sl_rc sl_ssh_remove(struct sl_ssh *ssh, const char *path, struct sl_err *err)
{
    return remove_path(ssh, SFTP_REMOVE, path, err);
}

sl_rc sl_ssh_rmdir(struct sl_ssh *ssh, const char *path, struct sl_err *err)
{
    return remove_path(ssh, SFTP_RMDIR, path, err);
}

sl_rc sl_ssh_get_login_folder(struct sl_ssh *ssh, char *ret, size_t capacity, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    struct sftp_name home = { 0 };
    uint32_t count = 0;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    (void)sl_ssh_build_path_request(ssh, SFTP_REALPATH, ".");
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_NAME, &response, &status, err));
    SL_TRY(sl_ssh_status_to_error(&status, _("examined"), ".", err));
    if (!sftp_parse_name_count(&response.body, &count) || count != 1 ||
        !sftp_parse_dir_entry(&response.body, &home) || home.name.len == 0 ||
        home.name.len >= capacity || home.name.at[0] != '/')
        return sl_ssh_fail_bad_response(ssh, err);
    memcpy(ret, home.name.at, home.name.len);
    ret[home.name.len] = '\0';
    return SL_OK;
}

sl_rc sl_ssh_get_free_space(struct sl_ssh *ssh, const char *path, uint64_t *free_bytes,
                            struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_response response = { 0 };
    char folder[SL_SSH_PATH_MAX + 1];
    const char *slash = strrchr(path, '/');
    uint64_t available = UINT64_MAX;

    SL_TRY(sl_ssh_discard_pending_responses(ssh, err));
    if (!ssh->has_statvfs) {
        *free_bytes = UINT64_MAX;
        return SL_OK;
    }
    /* Ask about the parent folder, which exists even if the file does not. */
    size_t len = slash != NULL && slash > path ? (size_t)(slash - path) : 1;
    memcpy(folder, slash != NULL ? path : ".", len);
    folder[len] = '\0';
    (void)sl_ssh_build_path_request(ssh, SFTP_EXTENDED, "statvfs@openssh.com");
    sftp_put_text(&ssh->request, folder);
    SL_TRY(sl_ssh_round_trip(ssh, SFTP_RESPONSE_EXTENDED, &response, &status, err));
    /* rclone announces this extension even where it does not support it. */
    if (status.code == SFTP_UNSUPPORTED) {
        *free_bytes = UINT64_MAX;
        return SL_OK;
    }
    SL_TRY(sl_ssh_status_to_error(&status, _("checked for free space"), folder, err));
    if (!sftp_parse_free_space(response.body, &available))
        return sl_ssh_fail_bad_response(ssh, err);
    *free_bytes = available;
    return SL_OK;
}
