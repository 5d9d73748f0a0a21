/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the permissions and speed of an S3 store with a temporary object under t/, and reads the
 * bucket's lock and versioning settings. The store must return the bytes that were stored, which
 * exposes a server that reports success for everything.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/s3.h"
#include "net/net.h"
#include "xml/xml.h"

#define PROBE_BUFFER_BYTES 4096u
#define REWRITE_PAUSE_MS   1100u

struct probe {
    struct s3_keeper *keeper;
    char key[S3_KEY_TEXT];
    struct sl_view content; /* body of the last successful PUT */
};

static struct sl_view body_from_text(const char *text)
{
    return sl_view_of(text);
}

static sl_rc upload_test_object(struct probe *p, struct sl_view body, enum s3_role role,
                                bool if_absent, struct s3_response *ret, struct sl_err *err)
{
    struct s3_call call = {
        .method = "PUT", .role = role, .key = p->key, .body = &body, .body_count = 1
    };

    if (if_absent)
        call.headers[call.header_count++] = (struct sl_s3_pair){ "if-none-match", "*" };
    SL_TRY(sl_s3_upload_negotiating_checksum(p->keeper, &call, ret, err));
    if (if_absent && ret->http.status == 501) { /* The store does not implement If-None-Match. */
        p->keeper->if_none_match = S3_CONDITION_IGNORED;
        return upload_test_object(p, body, role, false, ret, err);
    }
    if (s3_is_success(ret))
        p->content = body;
    return SL_OK;
}

/* Sets *ret for a success or for "access denied". Any other response is returned as an error. */
static sl_rc permission_from_response(const struct s3_keeper *k, const struct s3_response *response,
                                      const char *action, enum sl_keeper_permission *ret,
                                      struct sl_err *err)
{
    if (s3_is_success(response))
        *ret = SL_PERMISSION_YES;
    else if (sl_s3_is_denied(response))
        *ret = SL_PERMISSION_NO;
    else
        return sl_s3_fail_response(k, response, action, err);
    return SL_OK;
}

/* A busy server has not refused. Cloudflare R2 answers 429 to a second write within a second. */
static enum sl_keeper_permission permission_unless_busy(const struct s3_response *response)
{
    if (s3_is_success(response))
        return SL_PERMISSION_YES;
    return sl_net_is_retryable_status(response->http.status) || response->reason.is_limit
               ? SL_PERMISSION_UNKNOWN
               : SL_PERMISSION_NO;
}

static sl_rc test_write_permissions(struct probe *p, struct sl_keeper_permissions *ret,
                                    struct sl_err *err)
{
    struct s3_keeper *k = p->keeper;
    struct s3_response response = { 0 };
    struct sl_s3_key keys;

    ret->write = ret->overwrite = SL_PERMISSION_NO;
    if (!sl_s3_find_credentials(k, S3_ROLE_WRITER, &keys))
        return SL_OK;
    SL_TRY(upload_test_object(p, body_from_text("one"), S3_ROLE_WRITER,
                              k->if_none_match != S3_CONDITION_IGNORED, &response, err));
    SL_TRY(permission_from_response(k, &response, _("store an object"), &ret->write, err));
    if (ret->write != SL_PERMISSION_YES)
        return SL_OK;
    SL_TRY(upload_test_object(p, body_from_text("two"), S3_ROLE_WRITER, true, &response, err));
    if (response.http.status == 412)
        k->if_none_match = S3_CONDITION_HONOURED;
    else if (s3_is_success(&response))
        k->if_none_match = S3_CONDITION_IGNORED;
    SL_TRY(upload_test_object(p, body_from_text("three"), S3_ROLE_WRITER, false, &response, err));
    if (permission_unless_busy(&response) == SL_PERMISSION_UNKNOWN) {
        k->os->sleep_ms(k->os->self, REWRITE_PAUSE_MS);
        SL_TRY(
            upload_test_object(p, body_from_text("three"), S3_ROLE_WRITER, false, &response, err));
    }
    ret->overwrite = permission_unless_busy(&response);
    return SL_OK;
}

static sl_rc test_read_permission(struct probe *p, struct sl_keeper_permissions *ret,
                                  struct sl_err *err)
{
    uint8_t read_buffer[PROBE_BUFFER_BYTES];
    struct s3_response response = { 0 };
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_ANY,
                            .key = p->key,
                            .buffer = read_buffer,
                            .capacity = sizeof read_buffer };

    /* No test object was stored, so the read permission remains unknown. */
    if (ret->write != SL_PERMISSION_YES)
        return SL_OK;
    SL_TRY(sl_s3_send_request(p->keeper, &call, &response, err));
    SL_TRY(permission_from_response(p->keeper, &response, _("read an object"), &ret->read, err));
    if (ret->read == SL_PERMISSION_YES && (response.http.bytes != p->content.len ||
                                           memcmp(read_buffer, p->content.at, p->content.len) != 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server does not return the data that was stored: is this an S3 server?"));
    return SL_OK;
}

static sl_rc test_list_permission(struct s3_keeper *k, struct sl_keeper_permissions *ret,
                                  struct sl_err *err)
{
    struct s3_response response = { 0 };

    SL_TRY(sl_s3_try_listing_one_object(k, &response, err));
    return permission_from_response(k, &response, _("list the bucket"), &ret->list, err);
}

static sl_rc test_verify_permission(struct probe *p, struct sl_keeper_permissions *ret,
                                    struct sl_err *err)
{
    struct s3_response response = { 0 };
    struct s3_call call = { .method = "HEAD", .role = S3_ROLE_ANY, .key = p->key };

    if (ret->write != SL_PERMISSION_YES) {
        ret->verify = ret->read;
        return SL_OK;
    }
    SL_TRY(sl_s3_send_request(p->keeper, &call, &response, err));
    bool by_etag = s3_is_success(&response) && sl_s3_etag_matches(&response.http, &p->content, 1);
    ret->verify = by_etag || ret->read == SL_PERMISSION_YES ? SL_PERMISSION_YES : SL_PERMISSION_NO;
    p->keeper->keeper.etag_is_md5 |= by_etag;
    return SL_OK;
}

/* ---- deleting: a bucket with versioning needs a request for each version ---- */

struct version {
    char id[S3_TOKEN_MAX + 1];
    bool in_version;
};

static sl_rc parse_version_id_element(void *ctx, const char *xmlns, const char *name,
                                      unsigned depth, struct sl_view text, struct sl_err *)
{
    struct version *v = ctx;

    (void)xmlns;
    if (depth == 2)
        v->in_version = text.at == NULL && strcmp(name, "Version") == 0;
    if (depth == 3 && v->in_version && text.at != NULL && strcmp(name, "VersionId") == 0 &&
        text.len <= S3_TOKEN_MAX && v->id[0] == '\0') {
        memcpy(v->id, text.at, text.len);
        v->id[text.len] = '\0';
    }
    return SL_OK;
}

/* Finds a remaining version of the test object. ret->id stays "" if there is none, or if listing
 * versions is forbidden. */
static sl_rc find_probe_version(struct probe *p, struct version *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_ERROR_MAX);
    struct s3_response response = { 0 };
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_ANY,
                            .query = { { "versions", "" }, { "prefix", p->key } },
                            .query_count = 2,
                            .append_to = &body };

    SL_TRY(sl_s3_send_request(p->keeper, &call, &response, err));
    if (!s3_is_success(&response))
        return SL_OK;
    return sl_xml_parse_small_document(sl_buf_view(&body), parse_version_id_element, ret, err);
}

static sl_rc try_delete_as_role(struct probe *p, enum s3_role role, enum sl_keeper_permission *ret,
                                struct sl_err *err)
{
    struct version v = { 0 };
    struct s3_response response = { 0 };
    struct s3_call call = { .method = "DELETE", .role = role, .key = p->key };

    SL_TRY(sl_s3_send_request(p->keeper, &call, &response, err));
    bool deleted = s3_is_success(&response);
    SL_TRY(find_probe_version(p, &v, err));
    if (v.id[0] != '\0' && (deleted || sl_s3_is_denied(&response))) {
        call.query[0] = (struct sl_s3_pair){ "versionId", v.id };
        call.query_count = 1;
        SL_TRY(sl_s3_send_request(p->keeper, &call, &response, err));
    }
    if (permission_unless_busy(&response) != SL_PERMISSION_NO)
        *ret = permission_unless_busy(&response);
    return SL_OK;
}

static sl_rc test_delete_permission(struct probe *p, struct sl_keeper_permissions *ret,
                                    struct sl_err *err)
{
    struct sl_s3_key keys;

    ret->remove = SL_PERMISSION_NO;
    if (ret->write != SL_PERMISSION_YES) {
        ret->remove = SL_PERMISSION_UNKNOWN; /* There is no test object to delete. */
        return SL_OK;
    }
    SL_TRY(try_delete_as_role(p, S3_ROLE_WRITER, &ret->remove, err));
    if (ret->remove != SL_PERMISSION_YES &&
        sl_s3_find_credentials(p->keeper, S3_ROLE_READER, &keys))
        SL_TRY(try_delete_as_role(p, S3_ROLE_READER, &ret->remove, err));
    return SL_OK;
}

static void init_test_object_with_random_key(struct s3_keeper *k, struct probe *p)
{
    char text[SL_KEEPER_TEMP_TEXT];

    *p = (struct probe){ .keeper = k };
    sl_keeper_random_temp_name(text);
    (void)snprintf(p->key, sizeof p->key, "%.*s%s", (int)(sizeof p->key - sizeof text), k->root,
                   text);
}

sl_rc sl_s3_test_permissions(struct sl_keeper *keeper, struct sl_keeper_permissions *ret,
                             struct sl_err *err)
{
    struct probe p;

    init_test_object_with_random_key(as_s3_keeper(keeper), &p);
    SL_TRY(test_write_permissions(&p, ret, err));
    SL_TRY(test_read_permission(&p, ret, err));
    SL_TRY(test_list_permission(p.keeper, ret, err));
    SL_TRY(test_verify_permission(&p, ret, err));
    return test_delete_permission(&p, ret, err);
}

/* ---- measuring the speed ---- */

sl_rc sl_s3_measure_speed(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *read_buffer,
                          struct sl_keeper_speed *ret, struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);
    struct probe p;
    struct s3_response response = { 0 };
    struct sl_s3_key keys;
    struct sl_keeper_permissions permissions = { 0 };
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_ANY,
                            .key = p.key,
                            .buffer = read_buffer,
                            .capacity = SL_SHARD_BYTES };

    init_test_object_with_random_key(k, &p);
    if (!sl_s3_find_credentials(k, S3_ROLE_WRITER, &keys))
        return SL_OK;
    uint64_t start_ns = k->os->monotonic_ns(k->os->self);
    SL_TRY(upload_test_object(&p, bytes, S3_ROLE_WRITER, k->if_none_match != S3_CONDITION_IGNORED,
                              &response, err));
    SL_TRY(permission_from_response(k, &response, _("store an object"), &permissions.write, err));
    if (permissions.write != SL_PERMISSION_YES) {
        (void)sl_s3_fail_response(k, &response, _("store an object"), &ret->refusal);
        return SL_OK;
    }
    uint64_t written_ns = k->os->monotonic_ns(k->os->self);
    ret->write_ns = written_ns - start_ns;
    ret->probe_remains = true;
    SL_TRY(sl_s3_send_request(k, &call, &response, err));
    if (s3_is_success(&response) && response.http.bytes == SL_SHARD_BYTES)
        ret->read_ns = k->os->monotonic_ns(k->os->self) - written_ns;
    SL_TRY(test_delete_permission(&p, &permissions, err));
    ret->probe_remains = permissions.remove != SL_PERMISSION_YES;
    return response.reason.is_limit ? sl_s3_fail_response(k, &response, _("read an object"), err)
                                    : SL_OK;
}

/* ---- reading the bucket's object lock and versioning settings ---- */

struct bucket_settings {
    bool has_object_lock, has_versioning;
};

static sl_rc parse_bucket_setting_element(void *ctx, const char *xmlns, const char *name,
                                          unsigned depth, struct sl_view text, struct sl_err *)
{
    struct bucket_settings *b = ctx;
    bool enabled = text.len == 7 && memcmp(text.at, "Enabled", 7) == 0;

    (void)xmlns;
    if (depth == 2 && enabled && strcmp(name, "ObjectLockEnabled") == 0)
        b->has_object_lock = true;
    if (depth == 2 && enabled && strcmp(name, "Status") == 0)
        b->has_versioning = true;
    return SL_OK;
}

static sl_rc fetch_bucket_setting(struct s3_keeper *k, const char *setting, bool *known,
                                  struct bucket_settings *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_ERROR_MAX);
    struct s3_response response = { 0 };
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_ANY,
                            .query = { { setting, "" } },
                            .query_count = 1,
                            .append_to = &body };

    SL_TRY(sl_s3_send_request(k, &call, &response, err));
    *known = s3_is_success(&response) ||
             (response.http.status == 404 && strcmp(response.code, "NoSuchBucket") != 0);
    if (!s3_is_success(&response))
        return *known || sl_s3_is_denied(&response) || response.http.status == 501
                   ? SL_OK
                   : sl_s3_fail_response(k, &response, _("read the bucket's settings"), err);
    return sl_xml_parse_small_document(sl_buf_view(&body), parse_bucket_setting_element, ret, err);
}

sl_rc sl_s3_describe_deletion_protection(struct sl_keeper *keeper, struct sl_keeper_note *ret,
                                         struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);
    struct bucket_settings b = { 0 };
    bool lock_known = false, versioning_known = false;

    SL_TRY(fetch_bucket_setting(k, "object-lock", &lock_known, &b, err));
    SL_TRY(fetch_bucket_setting(k, "versioning", &versioning_known, &b, err));
    if (b.has_object_lock && k->lock_days > 0)
        SL_SET_MESSAGE(ret->text, NULL,
                       N_("this keeper's bucket locks objects: nobody can delete one for %u day",
                          "this keeper's bucket locks objects: nobody can delete one for %u days",
                          k->lock_days),
                       k->lock_days);
    else if (b.has_object_lock)
        SL_SET_MESSAGE(ret->text, NULL,
                       _("this keeper's bucket can lock objects against deletion, but the label "
                         "lock-days is not set"));
    else if (b.has_versioning)
        SL_SET_MESSAGE(ret->text, NULL,
                       _("this keeper's S3 bucket keeps old versions, but does not protect files "
                         "against deletion"));
    else if (k->if_none_match == S3_CONDITION_IGNORED)
        SL_SET_MESSAGE(ret->text, NULL,
                       _("this server would overwrite existing files, so Safelight checks before "
                         "each upload"));
    else if (lock_known)
        SL_SET_MESSAGE(ret->text, NULL,
                       _("this keeper's S3 bucket does not protect files against deletion"));
    return SL_OK;
}
