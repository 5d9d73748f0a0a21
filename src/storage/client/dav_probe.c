/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests whether a WebDAV server can be a keeper, what the credentials permit there, and how fast it
 * is. The tests use temporary files of our own, because what servers report about themselves
 * (OPTIONS, privileges) is unreliable.
 */
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

#define PROBE_BYTES 4u

static const struct sl_view CONTENT_ONE = { (const uint8_t *)"one", PROBE_BYTES },
                            CONTENT_TWO = { (const uint8_t *)"two", PROBE_BYTES };

static bool is_temporary_refusal(const struct dav_keeper *d, const struct sl_net_response *response)
{
    return response->status >= 400 && sl_dav_fail_response(d, response, NULL) == SL_E_RETRY;
}

/* Sets *ret to whether a GET of `path` returns exactly these bytes. Network errors, such as
 * SL_E_RETRY, are returned. */
static sl_rc remote_file_equals_bytes(struct dav_keeper *d, const char *path,
                                      const struct sl_view *bytes, bool *ret, struct sl_err *err)
{
    uint8_t got[PROBE_BYTES];
    struct sl_net_response response = { 0 };
    sl_rc rc = sl_dav_read_file(d, SL_ACCESS_READ, path, got, sizeof got, &response, err);

    if (rc != SL_OK && rc != SL_E_BROKEN)
        return rc;
    if (is_temporary_refusal(d, &response))
        return sl_dav_fail_response(d, &response, err);
    *ret = rc == SL_OK && response.status == 200 && response.bytes == sizeof got &&
           memcmp(got, bytes->at, sizeof got) == 0;
    return SL_OK;
}

/* ---- testing that the server does not overwrite ---- */

static sl_rc test_move_does_not_overwrite(struct dav_keeper *d, const char *first,
                                          const char *second, const char *target,
                                          struct sl_err *err)
{
    struct sl_net_response response = { 0 };
    bool kept = false;

    SL_TRY(sl_dav_write_file(d, first, &CONTENT_ONE, 1, &response, err));
    if (response.status / 100 != 2)
        return sl_dav_fail_response(d, &response, err);
    SL_TRY(sl_dav_write_file(d, second, &CONTENT_TWO, 1, &response, err));
    if (response.status / 100 != 2)
        return sl_dav_fail_response(d, &response, err);
    SL_TRY(sl_dav_move_without_overwrite(d, first, target, true, &response, err));
    if (response.status != 201 && response.status != 204)
        return sl_dav_fail_response(d, &response, err);
    SL_TRY(sl_dav_move_without_overwrite(d, second, target, true, &response, err));
    if (is_temporary_refusal(d, &response))
        return sl_dav_fail_response(d, &response, err);
    SL_TRY(remote_file_equals_bytes(d, target, &CONTENT_ONE, &kept, err));
    if (response.status != 412 || !kept)
        return sl_fail(err, SL_E_REFUSED,
                       _("this server overwrites existing files even when asked not to (HTTP %u)\n"
                         "  data stored there could be lost: use another kind of keeper"),
                       response.status);
    return SL_OK;
}

sl_rc sl_dav_test_no_overwrite(struct dav_keeper *d, struct sl_err *err)
{
    char first[SL_DAV_PATH_TEXT], second[SL_DAV_PATH_TEXT], target[SL_DAV_PATH_TEXT];

    SL_TRY(sl_dav_prepare_temp_dir(d, err));
    sl_dav_random_temp_path(d, first);
    sl_dav_random_temp_path(d, second);
    sl_dav_random_temp_path(d, target);
    sl_rc rc = test_move_does_not_overwrite(d, first, second, target, err);
    sl_dav_delete(d, second);
    sl_dav_delete(d, target);
    if (rc != SL_OK)
        sl_dav_delete(d, first);
    return rc;
}

/* ---- testing the account's permissions ---- */

static enum sl_keeper_permission permission_from_bool(bool allowed)
{
    return allowed ? SL_PERMISSION_YES : SL_PERMISSION_NO;
}

static sl_rc count_resource(void *ctx, const struct sl_dav_resource *resource, struct sl_err *)
{
    (void)resource;
    ++*(size_t *)ctx;
    return SL_OK;
}

/* A refusal by the server is a valid test result, whereas an unreachable server is an error. */
static bool is_server_refusal(sl_rc rc)
{
    return rc == SL_E_REFUSED || rc == SL_E_MISSING || rc == SL_E_BROKEN;
}

static sl_rc test_list_permission(struct dav_keeper *d, struct sl_keeper_permissions *p,
                                  struct sl_err *err)
{
    char path[SL_DAV_PATH_TEXT];
    size_t resources = 0;

    sl_dav_build_path(d, "", path);
    sl_rc rc =
        sl_dav_propfind(d, SL_ACCESS_READ, path, true, count_resource, &resources, NULL, err);
    if (rc != SL_OK && !is_server_refusal(rc))
        return rc;
    p->list = permission_from_bool(rc == SL_OK && resources > 0);
    return SL_OK;
}

static sl_rc test_delete_permission(struct dav_keeper *d, const char *probe,
                                    struct sl_keeper_permissions *p, struct sl_err *err)
{
    struct sl_dav_resource resource;

    sl_dav_delete(d, probe);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, probe, &resource, err);
    if (rc != SL_OK && !is_server_refusal(rc))
        return rc;
    p->remove = permission_from_bool(rc == SL_E_MISSING);
    return SL_OK;
}

sl_rc sl_dav_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *p,
                              struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    char probe[SL_DAV_PATH_TEXT];
    struct sl_net_response response = { 0 };
    bool same = false;

    SL_TRY(test_list_permission(d, p, err));
    sl_rc rc = sl_dav_prepare_temp_dir(d, err);
    if (rc != SL_OK && !is_server_refusal(rc))
        return rc;
    sl_dav_random_temp_path(d, probe);
    SL_TRY(sl_dav_write_file(d, probe, &CONTENT_ONE, 1, &response, err));
    p->write = permission_from_bool(response.status / 100 == 2);
    if (p->write == SL_PERMISSION_NO) {
        p->overwrite = p->remove = SL_PERMISSION_NO;
        return SL_OK;
    }
    SL_TRY(remote_file_equals_bytes(d, probe, &CONTENT_ONE, &same, err));
    p->read = p->verify = permission_from_bool(same);
    SL_TRY(sl_dav_write_file(d, probe, &CONTENT_TWO, 1, &response, err));
    if (is_temporary_refusal(d, &response))
        return sl_dav_fail_response(d, &response, err);
    if (same)
        SL_TRY(remote_file_equals_bytes(d, probe, &CONTENT_TWO, &same, err));
    p->overwrite =
        permission_from_bool(p->read == SL_PERMISSION_YES ? same : response.status / 100 == 2);
    return test_delete_permission(d, probe, p, err);
}

/* ---- measuring the speed ---- */

sl_rc sl_dav_measure_speed(struct sl_keeper *k, struct sl_view bytes, uint8_t *read_buffer,
                           struct sl_keeper_speed *ret, struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    struct sl_net_response response = { 0 };
    struct sl_dav_resource resource;
    char probe[SL_DAV_PATH_TEXT];

    sl_rc rc = sl_dav_prepare_temp_dir(d, err);
    if (rc != SL_OK && is_server_refusal(rc) && err != NULL)
        ret->refusal = *err;
    if (rc != SL_OK)
        return is_server_refusal(rc) ? SL_OK : rc;
    sl_dav_random_temp_path(d, probe);
    uint64_t start_ns = d->os->monotonic_ns(d->os->self);
    SL_TRY(sl_dav_write_file(d, probe, &bytes, 1, &response, err));
    if (response.status == 413 || response.status == 507 || is_temporary_refusal(d, &response))
        return sl_dav_fail_response(d, &response, err);
    if (response.status / 100 != 2) {
        (void)sl_dav_fail_response(d, &response, &ret->refusal);
        return SL_OK;
    }
    uint64_t written_ns = d->os->monotonic_ns(d->os->self);
    ret->write_ns = written_ns - start_ns;
    rc = sl_dav_read_file(d, SL_ACCESS_READ, probe, read_buffer, SL_SHARD_BYTES, &response, err);
    if (rc == SL_OK && response.status == 200 && response.bytes == SL_SHARD_BYTES)
        ret->read_ns = d->os->monotonic_ns(d->os->self) - written_ns;
    else if (rc == SL_OK && is_temporary_refusal(d, &response))
        rc = sl_dav_fail_response(d, &response, err);
    sl_dav_delete(d, probe);
    ret->probe_remains = sl_dav_stat(d, SL_ACCESS_WRITE, probe, &resource, NULL) == SL_OK;
    return is_server_refusal(rc) ? SL_OK : rc;
}
