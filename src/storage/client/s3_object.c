/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores (without overwriting), verifies and reads one object in an S3 store. Verification uses a
 * checksum that the store computed and that we did not send: the ETag of a single-part upload is
 * its MD5. Where it is not (server-side encryption), the object must be read back.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "client/s3.h"
#include "crypto/md5.h"
#include "net/net.h"

/* Even a short read needs a buffer that can hold an error response. */
#define MIN_RESPONSE_BYTES 4096u

static void build_object_key(const struct s3_keeper *k, const struct sl_object *name,
                             char ret[S3_KEY_TEXT])
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(name, text);
    (void)snprintf(ret, S3_KEY_TEXT, "%.*s%s", (int)(S3_KEY_TEXT - SL_OBJECT_TEXT), k->root, text);
}

/* ---- downloading S3 objects, and checking their size ---- */

struct range_headers {
    char request[64], expected[80];
};

static struct range_headers format_range_headers(uint64_t from, size_t count, uint64_t total)
{
    struct range_headers r = { 0 };
    unsigned long long first = from, last = from + count - 1;

    (void)snprintf(r.request, sizeof r.request, "bytes=%llu-%llu", first, last);
    (void)snprintf(r.expected, sizeof r.expected, "bytes %llu-%llu/%llu", first, last,
                   (unsigned long long)total);
    return r;
}

static sl_rc fail_wrong_length(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(name, text);
    return sl_fail(err, SL_E_BROKEN,
                   _("the stored file %s at the keeper does not have the expected %zu bytes"), text,
                   sl_object_bytes(name->kind));
}

/* If the credentials may read but not list, S3 answers "access denied" for a missing object. So
 * does a provider that has just blocked them. The object counts as missing only if an object that
 * they accessed earlier is still accessible, and no listing shows this one. */
static bool does_denial_mean_missing(struct s3_keeper *k, const char *key, enum sl_object_kind kind)
{
    SL_AUTO_CLEAR(buf) xml = sl_buf_upto(S3_PAGE_MAX);
    const struct s3_call head = { .method = "HEAD", .role = S3_ROLE_ANY, .key = k->readable_key };
    const struct s3_call list = {
        .method = "GET",
        .role = S3_ROLE_ANY,
        .query = { { "encoding-type", "url" }, { "list-type", "2" }, { "prefix", key } },
        .query_count = 3,
        .append_to = &xml
    };
    struct s3_response response = { 0 };
    struct s3_page page = { 0 };
    struct sl_err ignored = { 0 };

    if (k->readable_key[0] == '\0' || strcmp(k->readable_key, key) == 0 ||
        sl_s3_send_request(k, &head, &response, &ignored) != SL_OK || !s3_is_success(&response) ||
        sl_s3_send_request(k, &list, &response, &ignored) != SL_OK)
        return false;
    if (!s3_is_success(&response))
        return sl_s3_is_denied(&response);
    const bool unlisted =
        sl_s3_page_parse(sl_buf_view(&xml), k->root, kind, &page, &ignored) == SL_OK &&
        page.count == 0;
    sl_s3_page_clear(&page);
    return unlisted;
}

static sl_rc fail_missing_or_denied(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(name, text);
    return sl_fail(err, SL_E_MISSING,
                   _("the stored file %s is missing, or these S3 keys are denied access to it\n"
                     "  to find out which, use keys that may list the bucket (s3:ListBucket)"),
                   text);
}

static bool has_requested_range(const struct s3_response *response, const struct range_headers *r,
                                uint64_t from, size_t count, uint64_t total)
{
    bool is_partial =
        response->http.status == 206 && strcmp(response->http.range, r->expected) == 0;
    bool is_complete = response->http.status == 200 && from == 0 && count == total;

    return (is_partial || is_complete) && response->http.bytes == count;
}

/* Reads exactly `count` bytes, which must not be 0. After a failure, the caller can examine
 * *response for the cause. */
static sl_rc read_range(struct s3_keeper *k, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct s3_response *response, struct sl_err *err)
{
    uint8_t min_buffer[MIN_RESPONSE_BYTES];
    char key[S3_KEY_TEXT];
    uint64_t total = sl_object_bytes(name->kind);
    struct range_headers r = format_range_headers(from, count, total);
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_ANY,
                            .key = key,
                            .headers = { { "range", r.request } },
                            .header_count = 1,
                            .buffer = count < MIN_RESPONSE_BYTES ? min_buffer : to,
                            .capacity = count < MIN_RESPONSE_BYTES ? MIN_RESPONSE_BYTES : count };

    build_object_key(k, name, key);
    SL_TRY(sl_s3_send_request(k, &call, response, err));
    if (response->http.status == 416)
        return fail_wrong_length(name, err);
    if (!s3_is_success(response))
        return sl_s3_fail_response(k, response, _("read an object"), err);
    if (!has_requested_range(response, &r, from, count, total))
        return response->http.status == 206
                   ? fail_wrong_length(name, err)
                   : sl_fail(err, SL_E_BROKEN,
                             _("the server did not return the requested range of bytes"));
    memcpy(k->readable_key, key, sizeof key);
    if (count < MIN_RESPONSE_BYTES)
        memcpy(to, min_buffer, count);
    return SL_OK;
}

/* A response shows an object's storage class, and whether a lifecycle rule will delete it. An
 * object that will expire, or that takes days to retrieve from archive storage, does not count as
 * stored. */
static sl_rc require_lasting_storage(const struct s3_response *response, struct sl_err *err)
{
    if (response->http.expires[0] != '\0')
        return sl_fail(err, SL_E_SYSTEM,
                       _("a lifecycle rule of the bucket will delete the stored data: %.60s\n"
                         "  remove that rule, or use another bucket"),
                       response->http.expires);
    if (strcmp(response->http.storage_class, "GLACIER") == 0 ||
        strcmp(response->http.storage_class, "DEEP_ARCHIVE") == 0)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the S3 bucket uses archive storage (%s), so its data cannot be read immediately\n"
              "  use another storage class"),
            response->http.storage_class);
    return SL_OK;
}

/* Checks an object's length, and gets its ETag. A failed HEAD has no body that explains the error,
 * so a GET for one byte follows and decides the result. */
static sl_rc stat_complete_object(struct s3_keeper *k, const struct sl_object *name,
                                  struct s3_response *ret, struct sl_err *err)
{
    char key[S3_KEY_TEXT];
    uint8_t byte = 0;
    struct s3_call call = { .method = "HEAD", .role = S3_ROLE_ANY, .key = key };

    build_object_key(k, name, key);
    SL_TRY(sl_s3_send_request(k, &call, ret, err));
    if (s3_is_success(ret)) {
        memcpy(k->readable_key, key, sizeof key);
        if (ret->http.length != sl_object_bytes(name->kind))
            return fail_wrong_length(name, err);
        return require_lasting_storage(ret, err);
    }
    const sl_rc rc = read_range(k, name, 0, 1, &byte, ret, err);
    if (rc == SL_E_REFUSED && sl_s3_is_denied(ret) && does_denial_mean_missing(k, key, name->kind))
        return fail_missing_or_denied(name, err);
    return rc;
}

sl_rc sl_s3_get(struct sl_keeper *keeper, const struct sl_object *name, uint64_t from, size_t count,
                uint8_t *to, struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);
    struct s3_response response = { 0 };
    struct sl_err ignored = { 0 };
    sl_rc rc = count == 0 ? stat_complete_object(k, name, &response, err)
                          : read_range(k, name, from, count, to, &response, err);

    if (rc == SL_E_REFUSED && sl_s3_is_denied(&response) && count > 0 &&
        k->readable_key[0] != '\0' &&
        stat_complete_object(k, name, &response, &ignored) == SL_E_MISSING)
        rc = fail_missing_or_denied(name, err);
    return rc;
}

/* ---- comparing, when an upload finds its name taken ---- */

/* Returns true for 32 hex digits in quotes. The ETag of a multipart upload also has a part count,
 * and is not an MD5 of the object. */
static bool etag_looks_like_md5(const char *etag)
{
    return strlen(etag) == 2 * SL_MD5_BYTES + 2 && etag[0] == '"' &&
           strspn(etag + 1, "0123456789abcdef") == (size_t)2 * SL_MD5_BYTES && etag[33] == '"';
}

bool sl_s3_etag_matches(const struct sl_net_response *http, const struct sl_view *pieces,
                        size_t count)
{
    uint8_t md5[SL_MD5_BYTES];
    char text[2 * SL_MD5_BYTES + 3] = "\"";

    if (http->sent_md5[0] != '\0' || !etag_looks_like_md5(http->etag) ||
        !sl_md5_of_pieces(pieces, count, md5))
        return false;
    sl_hex_encode((struct sl_view){ md5, sizeof md5 }, text + 1);
    text[33] = '"';
    text[34] = '\0';
    return strcmp(text, http->etag) == 0;
}

enum match_result { MATCH_EQUAL, MATCH_DIFFERENT, MATCH_FORBIDDEN };

/* Downloads the object in chunks of the size of `scratch`, and compares it with `pieces`. */
static sl_rc compare_by_download(struct s3_keeper *k, const struct sl_object *name,
                                 const struct sl_view *pieces, size_t count,
                                 struct sl_aligned_memory scratch, enum match_result *ret,
                                 struct sl_err *err)
{
    uint64_t bytes = sl_object_bytes(name->kind);
    struct s3_response response = { 0 };

    for (uint64_t at = 0; at < bytes;) {
        size_t chunk = bytes - at < scratch.bytes ? (size_t)(bytes - at) : scratch.bytes;
        sl_rc rc = read_range(k, name, at, chunk, scratch.at, &response, err);
        if (rc == SL_E_REFUSED && sl_s3_is_denied(&response)) {
            *ret = MATCH_FORBIDDEN;
            return SL_OK;
        }
        SL_TRY(rc);
        if (!sl_pieces_match_at(pieces, count, at, (struct sl_view){ scratch.at, chunk })) {
            *ret = MATCH_DIFFERENT;
            return SL_OK;
        }
        at += chunk;
    }
    *ret = MATCH_EQUAL;
    return SL_OK;
}

/* Finds out whether the stored object equals `pieces`: by its ETag if possible, otherwise by
 * downloading it. */
static sl_rc compare_stored_object(struct s3_keeper *k, const struct sl_object *name,
                                   const struct sl_view *pieces, size_t count,
                                   struct sl_aligned_memory scratch, enum match_result *ret,
                                   struct sl_err *err)
{
    struct s3_response response = { 0 };
    sl_rc rc = stat_complete_object(k, name, &response, err);

    if (rc == SL_E_REFUSED && sl_s3_is_denied(&response)) {
        *ret = MATCH_FORBIDDEN;
        return SL_OK;
    }
    SL_TRY(rc);
    if (sl_s3_etag_matches(&response.http, pieces, count)) {
        k->keeper.etag_is_md5 = true;
        *ret = MATCH_EQUAL;
        return SL_OK;
    }
    SL_TRY(compare_by_download(k, name, pieces, count, scratch, ret, err));
    /* If this store's ETags are known to be MD5s, a different ETag shows different content even
     * when reading is forbidden. */
    if (*ret == MATCH_FORBIDDEN && k->keeper.etag_is_md5 && etag_looks_like_md5(response.http.etag))
        *ret = MATCH_DIFFERENT;
    return SL_OK;
}

/* ---- fetching an object's MD5 or content, for the main process to verify ---- */

sl_rc sl_s3_get_md5_from_etag(struct sl_keeper *k, const struct sl_object *name,
                              const uint8_t[SL_KEEP_NONCE_BYTES], struct sl_remote_evidence *ret,
                              struct sl_err *err)
{
    struct s3_response response = { 0 };
    sl_rc rc = stat_complete_object(as_s3_keeper(k), name, &response, err);

    ret->forbidden = rc == SL_E_REFUSED && sl_s3_is_denied(&response);
    if (rc != SL_OK)
        return ret->forbidden ? SL_OK : rc;
    const struct sl_view hex = { (const uint8_t *)response.http.etag + 1,
                                 (size_t)2 * SL_MD5_BYTES };
    ret->has_digest =
        etag_looks_like_md5(response.http.etag) && sl_hex_decode(hex, ret->digest, SL_MD5_BYTES);
    ret->independent = response.http.sent_md5[0] == '\0';
    return SL_OK;
}

/* Reads the object in ranges, so that a broken connection repeats only one range. */
sl_rc sl_s3_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                      bool *forbidden, struct sl_err *err)
{
    const size_t bytes = sl_object_bytes(name->kind);
    const size_t range = bytes < SL_KEEPER_SCRATCH_BYTES ? bytes : SL_KEEPER_SCRATCH_BYTES;
    struct s3_response response = { 0 };
    sl_rc rc = SL_OK;

    for (size_t at = 0; rc == SL_OK && at < bytes; at += range)
        rc = read_range(as_s3_keeper(k), name, at, range, to + at, &response, err);
    *forbidden = rc == SL_E_REFUSED && sl_s3_is_denied(&response);
    return *forbidden ? SL_OK : rc;
}

/* ---- uploading an S3 object without overwriting an existing one ---- */

static sl_rc send_object(struct s3_keeper *k, const struct sl_object *name,
                         const struct sl_view *pieces, size_t count, bool if_absent,
                         struct s3_response *ret, struct sl_err *err)
{
    char key[S3_KEY_TEXT];
    struct s3_call call = {
        .method = "PUT", .role = S3_ROLE_WRITER, .key = key, .body = pieces, .body_count = count
    };

    build_object_key(k, name, key);
    if (if_absent)
        call.headers[call.header_count++] = (struct sl_s3_pair){ "if-none-match", "*" };
    return sl_s3_upload_negotiating_checksum(k, &call, ret, err);
}

/* Handles an upload whose name is already taken. An existing object with the same content counts as
 * success. */
static sl_rc check_stored_object_is_identical(struct s3_keeper *k, const struct sl_object *name,
                                              const struct sl_view *pieces, size_t count,
                                              struct sl_err *err)
{
    uint8_t *scratch = malloc(SL_KEEPER_SCRATCH_BYTES);
    char text[SL_OBJECT_TEXT];
    enum match_result match = MATCH_DIFFERENT;

    if (scratch == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for %u bytes"), SL_KEEPER_SCRATCH_BYTES);
    sl_object_name_text(name, text);
    sl_rc rc = compare_stored_object(k, name, pieces, count,
                                     (struct sl_aligned_memory){ scratch, SL_KEEPER_SCRATCH_BYTES },
                                     &match, err);
    free(scratch);
    if (rc == SL_E_BROKEN) /* The existing object has a different length. */
        match = MATCH_DIFFERENT;
    else if (rc == SL_E_MISSING) /* The object has disappeared in the meantime. */
        return sl_fail(
            err, SL_E_RETRY,
            _("the server first reported that the stored file %s exists, then that it is missing"),
            text);
    else if (rc != SL_OK)
        return rc;
    if (match == MATCH_DIFFERENT)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper already has different data under the name %s"), text);
    /* If reading is forbidden, the object is assumed to be ours: we generated its name, and nobody
     * else knows it. This does not count as a verification. */
    return SL_OK;
}

/* If the query is forbidden, *ret is false, so the caller goes on to upload. A provider's limit on
 * reads stops a shard: it could not be verified, and each retry would store one more version. */
static sl_rc query_object_exists(struct s3_keeper *k, const struct sl_object *name, bool *ret,
                                 struct sl_err *err)
{
    struct s3_response response = { 0 };
    char key[S3_KEY_TEXT];
    struct s3_call call = { .method = "HEAD", .role = S3_ROLE_ANY, .key = key };

    build_object_key(k, name, key);
    SL_TRY(sl_s3_send_request(k, &call, &response, err));
    *ret = s3_is_success(&response);
    if (name->kind != SL_OBJECT_SHARD || !sl_s3_is_denied(&response))
        return SL_OK;
    uint8_t byte = 0;
    *ret = read_range(k, name, 0, 1, &byte, &response, NULL) == SL_OK;
    return response.reason.is_limit ? sl_s3_fail_response(k, &response, _("read an object"), err)
                                    : SL_OK;
}

/* Finds out whether the store honours If-None-Match, by repeating the upload that just succeeded.
 * The store either answers 412, or overwrites the object with the same bytes. This is done only for
 * a handle's second object: most handles store just one, and a store that gives neither answer must
 * not receive everything twice. */
static void reupload_to_test_if_none_match(struct s3_keeper *k, const struct sl_object *name,
                                           const struct sl_view *pieces, size_t count)
{
    struct s3_response response = { 0 };
    struct sl_err ignored = { 0 };

    if (k->if_none_match != S3_CONDITION_UNKNOWN || k->put_count++ != 1)
        return;
    if (send_object(k, name, pieces, count, true, &response, &ignored) != SL_OK)
        return;
    if (response.http.status == 412)
        k->if_none_match = S3_CONDITION_HONOURED;
    else if (s3_is_success(&response))
        k->if_none_match = S3_CONDITION_IGNORED;
}

sl_rc sl_s3_put(struct sl_keeper *keeper, const struct sl_object *name,
                const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);
    struct s3_response response = { 0 };
    bool exists = false;

    if (k->if_none_match != S3_CONDITION_HONOURED)
        SL_TRY(query_object_exists(k, name, &exists, err));
    if (exists)
        return check_stored_object_is_identical(k, name, pieces, count, err);
    SL_TRY(send_object(k, name, pieces, count, k->if_none_match != S3_CONDITION_IGNORED, &response,
                       err));
    /* The store does not implement If-None-Match. */
    if (response.http.status == 501 && k->if_none_match == S3_CONDITION_UNKNOWN) {
        k->if_none_match = S3_CONDITION_IGNORED;
        SL_TRY(send_object(k, name, pieces, count, false, &response, err));
    }
    if (response.http.status == 412) {
        k->if_none_match = S3_CONDITION_HONOURED;
        return check_stored_object_is_identical(k, name, pieces, count, err);
    }
    if (!s3_is_success(&response))
        return sl_s3_fail_response(k, &response, _("store an object"), err);
    SL_TRY(require_lasting_storage(&response, err));
    if (response.http.etag[0] == '\0')
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server answered an upload with HTTP %u but no ETag: is this an S3 server?"),
            response.http.status);
    reupload_to_test_if_none_match(k, name, pieces, count);
    return SL_OK;
}
