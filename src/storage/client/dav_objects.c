/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and reads objects on a WebDAV server. Servers handle PUT inconsistently: some
 * ignore conditions, and some leave partial uploads visible. All of them can MOVE without
 * overwriting, so each upload goes to a random temporary name, is checked, and is then moved.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

/* The pause between two checks of another writer's lock stops growing at this step (8 s). Longer
 * pauses would notice a free lock late, and could outlast the call's deadline. */
#define LOCK_BACK_OFF_STEPS 4u

static struct dav_keeper *as_dav_keeper(struct sl_keeper *k)
{
    return (struct dav_keeper *)k;
}

static sl_rc fail_wrong_length(const struct sl_object *o, uint64_t bytes, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(o, text);
    return sl_fail(err, SL_E_BROKEN,
                   _("the stored file %s has %llu bytes at the keeper instead of %zu"), text,
                   (unsigned long long)bytes, sl_object_bytes(o->kind));
}

/* ---- downloading objects from the WebDAV server ---- */

/* Returns true if a Content-Range header, such as "bytes 5-9/40", has exactly the requested range.
 * *total is the file's size, or UINT64_MAX for "*". */
static bool matches_content_range(const char *header, uint64_t from, size_t count, uint64_t *total)
{
    char expected[64];
    int len = snprintf(expected, sizeof expected, "bytes %llu-%llu/", (unsigned long long)from,
                       (unsigned long long)(from + count - 1));

    if (strncmp(header, expected, (size_t)len) != 0)
        return false;
    header += len;
    *total = sl_view_number(sl_view_of(header));
    return *total != UINT64_MAX || strcmp(header, "*") == 0;
}

static sl_rc fail_missing(const struct sl_object *o, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(o, text);
    return sl_fail(err, SL_E_MISSING, _("the stored file %s is missing at the keeper"), text);
}

/* Checks that the size which the server reports is right for this kind of object. */
static sl_rc check_stored_length(struct dav_keeper *d, const struct sl_object *o,
                                 struct sl_err *err)
{
    struct sl_dav_resource resource;
    char path[SL_DAV_PATH_TEXT];

    sl_dav_object_path(d, o, path);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_READ, path, &resource, err);
    if (rc == SL_E_MISSING)
        return fail_missing(o, err);
    SL_TRY(rc);
    if (resource.is_folder)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("not-a-file"),
                          _("the keeper has a folder where a stored file should be"));
    return resource.bytes == sl_object_bytes(o->kind) ? SL_OK
                                                      : fail_wrong_length(o, resource.bytes, err);
}

/* Data is compared as it arrives, because buffering a whole object would need 4 MiB for each
 * connection. */
struct comparison {
    const struct sl_view *pieces;
    size_t count;
    size_t equal_bytes; /* matching bytes in the latest response */
    unsigned status;    /* HTTP status of the latest response */
};

static void compare_chunk(void *ctx, unsigned status, size_t at, struct sl_view bytes)
{
    struct comparison *c = ctx;

    (void)status;
    if (at == 0)
        c->equal_bytes = 0;
    c->equal_bytes += sl_pieces_match_at(c->pieces, c->count, at, bytes) ? bytes.len : 0;
}

static sl_rc check_complete_response(const struct dav_keeper *d, const struct sl_object *o,
                                     const struct sl_net_response *response, struct sl_err *err)
{
    if (response->status == 404 || response->status == 410)
        return fail_missing(o, err);
    if (response->status != 200)
        return sl_dav_fail_response(d, response, err);
    return response->bytes == sl_object_bytes(o->kind) ? SL_OK
                                                       : fail_wrong_length(o, response->bytes, err);
}

/* Downloads the whole object and compares it with c->pieces. Returns SL_E_BROKEN if the content or
 * length differs. */
static sl_rc compare_by_download(struct dav_keeper *d, const struct sl_object *o,
                                 struct comparison *c, struct sl_err *err)
{
    size_t bytes = sl_object_bytes(o->kind);
    struct sl_net_response response = { 0 };
    char path[SL_DAV_PATH_TEXT];
    const struct dav_request request = { .method = "GET",
                                         .path = path,
                                         .role = SL_ACCESS_WRITE,
                                         .headers = { SL_DAV_NO_CACHE },
                                         .on_data = compare_chunk,
                                         .ctx = c,
                                         .capacity = bytes,
                                         .retry = true };

    sl_dav_object_path(d, o, path);
    SL_TRY(sl_dav_send_request(d, &request, &response, err));
    c->status = response.status;
    SL_TRY(check_complete_response(d, o, &response, err));
    return c->equal_bytes == bytes
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the keeper's copy differs from the data that was sent"));
}

/* Describes a byte range of an object, and the buffer that receives it. */
struct range_read {
    uint64_t from;
    size_t count;
    uint8_t *to;
};

/* Copies only the requested range, because a server may ignore the Range header and send the whole
 * object. */
static void copy_chunk_in_range(void *ctx, unsigned status, size_t at, struct sl_view bytes)
{
    const struct range_read *part = ctx;
    const uint64_t chunk_start = (status == 206 ? part->from : 0) + at,
                   chunk_end = chunk_start + bytes.len;
    const uint64_t from = chunk_start > part->from ? chunk_start : part->from;
    const uint64_t until =
        chunk_end < part->from + part->count ? chunk_end : part->from + part->count;

    if (from < until)
        memcpy(part->to + (from - part->from), bytes.at + (from - chunk_start),
               (size_t)(until - from));
}

static sl_rc fetch_range(struct dav_keeper *d, const struct sl_object *o, uint64_t from,
                         size_t count, uint8_t *to, struct sl_err *err)
{
    size_t bytes = sl_object_bytes(o->kind);
    struct range_read part = { from, count, to };
    char path[SL_DAV_PATH_TEXT], range[64];
    struct sl_net_response response = { 0 };
    uint64_t total = 0;

    sl_dav_object_path(d, o, path);
    (void)snprintf(range, sizeof range, "Range: bytes=%llu-%llu", (unsigned long long)from,
                   (unsigned long long)(from + count - 1));
    const struct dav_request request = { .method = "GET",
                                         .path = path,
                                         .role = SL_ACCESS_READ,
                                         .headers = { range, "Accept-Encoding: identity" },
                                         .on_data = copy_chunk_in_range,
                                         .ctx = &part,
                                         .capacity = bytes,
                                         .retry = true };
    SL_TRY(sl_dav_send_request(d, &request, &response, err));
    if (response.status == 404 || response.status == 410)
        return fail_missing(o, err);
    if (response.status == 416)
        return sl_fail(err, SL_E_BROKEN, _("the keeper's copy of the stored file is too short"));
    if (response.status == 200)
        return response.bytes == bytes ? SL_OK : fail_wrong_length(o, response.bytes, err);
    if (response.status != 206)
        return sl_dav_fail_response(d, &response, err);
    if (!matches_content_range(response.range, from, count, &total) || response.bytes != count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server returned the wrong part of the stored file"));
    if (total == UINT64_MAX)
        return check_stored_length(d, o, err);
    return total == bytes ? SL_OK : fail_wrong_length(o, total, err);
}

sl_rc sl_dav_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err)
{
    return count == 0 ? check_stored_length(as_dav_keeper(k), name, err)
                      : fetch_range(as_dav_keeper(k), name, from, count, to, err);
}

/* Detects an account that may write but not read. By default, Apache answers such a read with 401
 * instead of 403. */
static bool is_read_forbidden(sl_rc rc, unsigned status)
{
    return rc == SL_E_REFUSED && (status == 401 || status == 403);
}

sl_rc sl_dav_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                       bool *forbidden, struct sl_err *err)
{
    struct sl_net_response response = { 0 };
    char path[SL_DAV_PATH_TEXT];

    sl_dav_object_path(as_dav_keeper(k), name, path);
    SL_TRY(sl_dav_read_file(as_dav_keeper(k), SL_ACCESS_AUDIT, path, to,
                            sl_object_bytes(name->kind), &response, err));
    sl_rc rc = check_complete_response(as_dav_keeper(k), name, &response, err);
    *forbidden = is_read_forbidden(rc, response.status);
    return *forbidden ? SL_OK : rc;
}

/* ---- uploading an object under a temporary name, and moving it into place ---- */

static sl_rc attempt_upload(struct dav_keeper *d, const char *temp_path,
                            const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    size_t bytes = sl_pieces_total_bytes(pieces, count);
    struct sl_dav_resource resource;
    struct sl_net_response response = { 0 };

    SL_TRY(sl_dav_write_file(d, temp_path, pieces, count, &response, err));
    if (response.status == 404 || response.status == 409)
        return sl_fail(err, SL_E_RETRY, _("the keeper's folder has disappeared from the server"));
    if (response.status / 100 != 2)
        return sl_dav_fail_response(d, &response, err);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, temp_path, &resource, err);
    if (rc == SL_E_MISSING)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server accepted an upload but does not have the file"));
    SL_TRY(rc);
    if (resource.is_folder || resource.bytes != bytes)
        return sl_fail(err, SL_E_RETRY, _("the server stored only %llu of %zu bytes"),
                       (unsigned long long)resource.bytes, bytes);
    return SL_OK;
}

/* Each attempt uses a new temporary name, because the server may still be receiving an earlier
 * attempt. */
static sl_rc upload_temp_file_with_retries(struct dav_keeper *d, const struct sl_view *pieces,
                                           size_t count, char temp_path[SL_DAV_PATH_TEXT],
                                           struct sl_err *err)
{
    uint64_t timeout_ns = sl_net_stall_timeout_ms(d->net) * UINT64_C(1000000);
    unsigned timeouts = 0;

    for (unsigned attempt = 1;; attempt++) {
        uint64_t start_ns = d->os->monotonic_ns(d->os->self);
        sl_dav_random_temp_path(d, temp_path);
        sl_rc rc = attempt_upload(d, temp_path, pieces, count, err);
        if (rc == SL_OK)
            return rc;
        timeouts += d->os->monotonic_ns(d->os->self) - start_ns >= timeout_ns;
        if (rc != SL_E_CANCELLED)
            sl_dav_delete(d, temp_path);
        if (rc != SL_E_RETRY || !sl_net_should_retry(d->os, d->settings, attempt, timeouts))
            return rc;
        SL_TRY(sl_net_back_off(d->os, d->settings, attempt, err));
    }
}

/* Creates the object's parent folders, such as f/ and f/ab/, if they are missing. */
static sl_rc make_parent_folders(struct dav_keeper *d, const struct sl_object *o,
                                 struct sl_err *err)
{
    char text[SL_OBJECT_TEXT], path[SL_DAV_PATH_TEXT];

    sl_object_name_text(o, text);
    text[2] = '\0'; /* Cut the name down to "f/". */
    sl_dav_build_path(d, text, path);
    SL_TRY(sl_dav_make_folder(d, path, NULL, err));
    sl_object_name_text(o, text);
    text[5] = '\0'; /* Cut the name down to "f/ab/". */
    sl_dav_build_path(d, text, path);
    return sl_dav_make_folder(d, path, NULL, err);
}

/* Succeeds if the object already exists with the same content. This is used when its name is taken,
 * or when the outcome of a MOVE is unknown. */
static sl_rc check_stored_object_is_identical(struct dav_keeper *d, const struct sl_object *o,
                                              const struct sl_view *pieces, size_t count,
                                              struct sl_err *err)
{
    struct comparison c = { .pieces = pieces, .count = count };
    sl_rc rc = compare_by_download(d, o, &c, err);

    /* A write-only account can check only the length. This does not count as a verification. */
    if (is_read_forbidden(rc, c.status))
        rc = check_stored_length(d, o, err);
    if (rc == SL_E_BROKEN) {
        char text[SL_OBJECT_TEXT];
        sl_object_name_text(o, text);
        return sl_fail(err, SL_E_REFUSED,
                       _("the file %s already exists on the server with different content"), text);
    }
    return rc == SL_E_MISSING
               ? sl_fail(err, SL_E_RETRY, _("an uploaded file has disappeared from the server"))
               : rc;
}

/* Sends the MOVE while holding the name's lock. *locked is false if another writer has the lock.
 * The request is not retried, so that the lock is held only briefly. */
static sl_rc move_under_lock(struct dav_keeper *d, const struct sl_object *o, const char *temp_path,
                             struct sl_dav_lock_wait *lock_wait, bool *locked,
                             struct sl_net_response *response, struct sl_err *err)
{
    char path[SL_DAV_PATH_TEXT];

    sl_dav_object_path(d, o, path);
    SL_TRY(sl_dav_try_lock_object_name(d, o, lock_wait, locked, err));
    if (!*locked)
        return SL_OK;
    sl_rc rc = sl_dav_move_without_overwrite(d, temp_path, path, false, response, err);
    sl_dav_unlock_object_name(d, o);
    return rc;
}

/* Another writer holds the lock, and may already have stored the object. *finished is false if the
 * caller should wait and try again. */
static sl_rc check_if_lock_holder_stored_it(struct dav_keeper *d, const struct sl_object *o,
                                            const struct sl_view *pieces, size_t count,
                                            bool *finished, struct sl_err *err)
{
    sl_rc rc = check_stored_object_is_identical(d, o, pieces, count, err);

    *finished = rc != SL_E_RETRY;
    return *finished
               ? rc
               : sl_fail(err, SL_E_RETRY,
                         _("another command is uploading the same file to this keeper, or was "
                           "interrupted while doing so"));
}

/* Renames the temporary file to the object's name, without overwriting. *moved is set if the
 * temporary file no longer exists. */
static sl_rc move_to_final_name(struct dav_keeper *d, const struct sl_object *o,
                                const char *temp_path, const struct sl_view *pieces, size_t count,
                                bool *moved, struct sl_err *err)
{
    struct sl_dav_lock_wait lock_wait = { 0 };
    unsigned waits = 0;
    bool made_parents = false;

    for (unsigned attempt = 1;; attempt++) {
        struct sl_net_response response = { 0 };
        bool locked = false, finished = false;
        sl_rc rc = move_under_lock(d, o, temp_path, &lock_wait, &locked, &response, err);
        if (rc != SL_OK && rc != SL_E_RETRY)
            return rc;
        *moved = response.status == 201 || response.status == 204;
        if (*moved)
            return SL_OK;
        if (rc == SL_OK && !locked) {
            rc = check_if_lock_holder_stored_it(d, o, pieces, count, &finished, err);
            if (finished || lock_wait.holders_seen > SL_DAV_LOCK_HOLDERS_MAX)
                return rc;
            waits += waits < LOCK_BACK_OFF_STEPS;
            SL_TRY(sl_net_back_off(d->os, d->settings, waits, err));
            attempt--; /* Waiting for the lock does not count as a failed attempt. */
            continue;
        }
        if (response.status == 412 || (response.status == 404 && made_parents)) {
            /* A 404 can mean that an earlier MOVE succeeded and its response was lost. */
            return check_stored_object_is_identical(d, o, pieces, count, err);
        }
        if (!made_parents &&
            (rc != SL_OK || response.status == 403 || response.status == 404 ||
             response.status == 409 || sl_net_is_retryable_status(response.status))) {
            /* The parent folder may be missing. Servers report that as 409, 403, 404 or 500. */
            SL_TRY(make_parent_folders(d, o, err));
            made_parents = true;
            attempt--;
            continue;
        }
        if (rc == SL_OK)
            rc = sl_dav_fail_response(d, &response, err);
        if (rc != SL_E_RETRY || !sl_net_should_retry(d->os, d->settings, attempt, 0))
            return rc;
        SL_TRY(sl_net_back_off(d->os, d->settings, attempt, err));
    }
}

sl_rc sl_dav_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err)
{
    struct dav_keeper *d = as_dav_keeper(k);
    char temp_path[SL_DAV_PATH_TEXT];
    bool moved = false;

    SL_TRY(sl_dav_prepare_temp_dir(d, err));
    SL_TRY(upload_temp_file_with_retries(d, pieces, count, temp_path, err));
    sl_rc rc = move_to_final_name(d, name, temp_path, pieces, count, &moved, err);
    if (!moved && rc != SL_E_CANCELLED)
        sl_dav_delete(d, temp_path);
    return rc;
}
