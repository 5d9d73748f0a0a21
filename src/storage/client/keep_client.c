/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Client for Safelight's own keeper server: keep://HOST:PORT/FINGERPRINT (docs/format/keep.md).
 * Only the certificate with that fingerprint is accepted. The credentials hold tokens to write,
 * read, audit and add entries, and each request uses the least privileged token that is sufficient.
 */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/client.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "net/net.h"

#define BASE_TEXT      300u /* size of "https://HOST:PORT" */
#define URL_TEXT       (BASE_TEXT + SL_KEEP_TARGET_TEXT)
/* This many shards are 64 TiB. A longer listing is treated as a fault of the server. */
#define LIST_NAMES_MAX (UINT64_C(1) << 24)
#define HEADER_TEXT    96u
#define HEADERS_MAX    2u

enum token { TOKEN_WRITE, TOKEN_READ, TOKEN_AUDIT, TOKEN_ENTRY, TOKENS };
/* enum token must have the same order as enum sl_access_role. */
static_assert((int)TOKEN_ENTRY == (int)SL_ACCESS_ENTRY);
#define TOKEN_BIT(token) (1u << (token))
/* The bit set of the write, read and audit tokens: all except the token that only adds journal
 * entries. */
#define FOOTAGE_TOKENS   (TOKEN_BIT(TOKEN_WRITE) | TOKEN_BIT(TOKEN_READ) | TOKEN_BIT(TOKEN_AUDIT))
static const char *const TOKEN_NAMES[TOKENS] = { "write", "read", "audit", "entry" };

struct keep_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    struct sl_net *net;
    struct sl_secret *token[TOKENS]; /* NULL: we do not have this token */
    struct sl_net_trust trust;
    struct sl_id folder;
    char base_url[BASE_TEXT];
};

static struct keep_keeper *as_keep_keeper(struct sl_keeper *k)
{
    return (struct keep_keeper *)k;
}

/* ---- choosing an access token and sending a request to the keeper server ---- */

struct keep_request {
    const char *method;
    struct sl_keep_target target;
    enum token token;
    const struct sl_view *body;
    size_t body_count;
    const char *header; /* an additional HTTP header, or NULL */
    uint8_t *buffer;
    size_t capacity;
    struct sl_buf *append_to;
};

static sl_rc send_request_with_bearer_token(struct keep_keeper *k,
                                            const struct keep_request *request,
                                            struct sl_net_response *ret, struct sl_err *err)
{
    char url[URL_TEXT], target[SL_KEEP_TARGET_TEXT], auth_header[HEADER_TEXT];
    const char *headers[HEADERS_MAX] = { auth_header, request->header };
    struct sl_view token = sl_secret_expose(k->token[request->token]);

    sl_keep_target_text(&request->target, target);
    (void)snprintf(url, sizeof url, "%s%s", k->base_url, target);
    (void)snprintf(auth_header, sizeof auth_header, "Authorization: Bearer %.*s", (int)token.len,
                   (const char *)token.at);
    struct sl_net_request http = {
        .method = request->method,
        .url = url,
        .headers = headers,
        .header_count = request->header != NULL ? 2 : 1,
        .body = request->body,
        .body_count = request->body_count,
        .buffer = request->buffer,
        .capacity = request->capacity,
        .append_to = request->append_to,
        .is_idempotent = true, /* Every request of this protocol is idempotent. */
    };
    sl_rc rc = sl_net_send_http_with_retries(k->net, &http, ret, err);
    sl_wipe(auth_header, sizeof auth_header);
    return rc;
}

/* Converts an unexpected HTTP status into an error. */
static sl_rc fail_http_status(unsigned status, struct sl_err *err)
{
    switch (status) {
    case 401:
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                          _("the keeper server does not recognise this access token: did its owner "
                            "revoke the invitation?"));
    case 403:
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper server does not allow this action with this access token"));
    case 404: return sl_fail(err, SL_E_MISSING, _("the keeper does not have the requested file"));
    case 409:
        return sl_fail(
            err, SL_E_REFUSED,
            _("the keeper already has different data under this name and will not replace it"));
    case 410:
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper's copy has the wrong size or is not a regular file"));
    case 413:
    case 507:
        return sl_fail(err, SL_E_SYSTEM,
                       _("the keeper is full: its owner must give it more space"));
    case 429:
    case 503: return sl_fail_as(err, SL_E_RETRY, SL_CODE("server-limit"), _("the keeper is busy"));
    default: break;
    }
    if (status >= 500)
        return sl_fail(err, SL_E_SYSTEM, _("the keeper's disk has a problem: tell its owner"));
    return sl_fail(err, status > 400 && status != 416 ? SL_E_REFUSED : SL_E_BROKEN,
                   _("the server's response is not that of a Safelight keeper (HTTP %u)"), status);
}

static sl_rc fail_no_token(const char *action, struct sl_err *err)
{
    return sl_fail(err, SL_E_REFUSED,
                   _("this computer has no access token for this keeper with permission to %s"),
                   action);
}

/* Chooses the least privileged token that we have among those in the bit set `allowed`. */
static sl_rc choose_weakest_allowed_token(const struct keep_keeper *k, unsigned allowed,
                                          const char *action, enum token *ret, struct sl_err *err)
{
    static const enum token preference[TOKENS] = { TOKEN_AUDIT, TOKEN_READ, TOKEN_WRITE,
                                                   TOKEN_ENTRY };

    for (size_t i = 0; i < TOKENS; i++) {
        if ((allowed >> preference[i] & 1) != 0 && k->token[preference[i]] != NULL) {
            *ret = preference[i];
            return SL_OK;
        }
    }
    return fail_no_token(action, err);
}

static struct sl_keep_target target_for_object(const struct keep_keeper *k,
                                               const struct sl_object *name)
{
    return (struct sl_keep_target){ .kind = SL_KEEP_OBJECT, .folder = k->folder, .object = *name };
}

/* ---- opening and closing the connection to a keeper server ---- */

static void keep_free(struct sl_keeper *keeper)
{
    struct keep_keeper *k = as_keep_keeper(keeper);

    sl_net_free(k->net);
    for (size_t i = 0; i < TOKENS; i++)
        sl_secret_free(k->token[i]);
    free(k);
}

static sl_rc set_endpoint(struct keep_keeper *k, const struct sl_keeper_config *config,
                          struct sl_err *err)
{
    char server[SL_ENDPOINT_TEXT];
    struct sl_endpoint e;

    SL_TRY(sl_endpoint_from_config(config, &e, err));
    memcpy(k->trust.pin, e.pin, sizeof e.pin);
    k->trust.has_pin = true;
    (void)snprintf(k->base_url, sizeof k->base_url, "https://%s", sl_endpoint_format(&e, server));
    return SL_OK;
}

static sl_rc load_tokens(struct keep_keeper *k, const struct sl_secret *credentials,
                         struct sl_err *err)
{
    bool found = false;

    for (size_t i = 0; i < TOKENS; i++) {
        struct sl_view text = { 0 };
        uint8_t bytes[SL_KEEP_TOKEN_BYTES];
        if (!sl_credentials_get(credentials, (enum sl_access_role)i, TOKEN_NAMES[i], &text))
            continue;
        bool valid = sl_keep_token_read(text, bytes);
        sl_wipe(bytes, sizeof bytes);
        if (!valid)
            return sl_fail(err, SL_E_USAGE,
                           _("the credential '%s' for keeper '%s' is not a token of 64 hex digits"),
                           TOKEN_NAMES[i], k->keeper.display_name);
        SL_TRY(sl_secret_copy(text, &k->token[i], err));
        found = true;
    }
    return found ? SL_OK
                 : sl_fail(err, SL_E_REFUSED,
                           _("keeper '%s' requires a token, but none was given\n"
                             "  give its invitation file as the location: @FILE"),
                           k->keeper.display_name);
}

/* Gets the free space. Success also shows that the server is a Safelight keeper and has our
 * folder. */
static sl_rc fetch_free_space(struct keep_keeper *k, uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct keep_request request = { .method = "GET", .append_to = &text };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, FOOTAGE_TOKENS, _("ask the keeper for its status"),
                                        &request.token, err));
    request.target = (struct sl_keep_target){ .kind = SL_KEEP_FOLDER, .folder = k->folder };
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    if (response.status == 404)
        return sl_fail(err, SL_E_MISSING, _("the keeper has no folder for this production"));
    if (response.status != 200)
        return fail_http_status(response.status, err);
    return sl_keep_free_space_read(sl_buf_view(&text), ret, err);
}

static sl_rc create_keeper_folder(struct keep_keeper *k, struct sl_err *err)
{
    struct keep_request request = { .method = "PUT" };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, TOKEN_BIT(TOKEN_WRITE), _("write files"), &request.token,
                                        err));
    request.target = (struct sl_keep_target){ .kind = SL_KEEP_FOLDER, .folder = k->folder };
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    if (response.status == 409)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CODE("invitation-used"),
            _("another production already uses this invitation: ask the keeper's owner "
              "for a new one"));
    return response.status == 200 ? SL_OK : fail_http_status(response.status, err);
}

static sl_rc keep_open(struct sl_keeper *keeper, const struct sl_keeper_config *config,
                       struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    struct sl_net_peer peer;
    uint64_t ignored = 0;

    k->os = config->os;
    k->folder = *config->folder;
    SL_TRY(set_endpoint(k, config, err));
    SL_TRY(load_tokens(k, config->credentials, err));
    SL_TRY(sl_net_new(config->os, config->net, &k->trust, &k->net, err));
    if (config->create)
        SL_TRY(create_keeper_folder(k, err));
    SL_TRY(fetch_free_space(k, &ignored, err));
    sl_net_get_peer_fingerprint(k->net, &peer);
    sl_client_save_responding_server_key(keeper, &peer);
    return SL_OK;
}

/* ---- storing, verifying and reading objects ---- */

static sl_rc keep_put(struct sl_keeper *keeper, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    struct keep_request request = {
        .method = "PUT", .target = target_for_object(k, name), .body = pieces, .body_count = count
    };
    unsigned allowed = TOKEN_BIT(TOKEN_WRITE);
    struct sl_net_response response = { 0 };

    if (keeper->may_use_entry_token && name->kind == SL_OBJECT_ENTRY)
        allowed |= TOKEN_BIT(TOKEN_ENTRY);
    SL_TRY(choose_weakest_allowed_token(k, allowed, _("write files"), &request.token, err));
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    /* A server that is full of footage still accepts the entry token (KEEP-23). */
    if (response.status == 507 && request.token != TOKEN_ENTRY &&
        (allowed & TOKEN_BIT(TOKEN_ENTRY)) != 0 && k->token[TOKEN_ENTRY] != NULL) {
        request.token = TOKEN_ENTRY;
        response = (struct sl_net_response){ 0 };
        SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    }
    if (response.status == 404)
        return sl_fail(err, SL_E_RETRY,
                       _("this production's folder has disappeared from the keeper"));
    return response.status == 200 || response.status == 201
               ? SL_OK
               : fail_http_status(response.status, err);
}

static sl_rc keep_request_proof_of_storage(struct sl_keeper *keeper, const struct sl_object *name,
                                           const uint8_t nonce[SL_KEEP_NONCE_BYTES],
                                           struct sl_remote_evidence *ret, struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct sl_view body = { nonce, SL_KEEP_NONCE_BYTES };
    struct keep_request request = { .method = "POST",
                                    .target = target_for_object(k, name),
                                    .body = &body,
                                    .body_count = 1,
                                    .append_to = &text };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, FOOTAGE_TOKENS, _("verify stored files"), &request.token,
                                        err));
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    ret->forbidden = response.status == 403;
    if (response.status != 200)
        return ret->forbidden ? SL_OK : fail_http_status(response.status, err);
    ret->has_digest = true;
    return sl_keep_proof_read(sl_buf_view(&text), ret->digest, &ret->independent, err);
}

/* Asks whether an object exists (KEEP-19). This also works with a write token, which is refused a
 * proof of storage for an old object (KEEP-16). */
static sl_rc keep_has_object(struct sl_keeper *keeper, const struct sl_object *name, bool *ret,
                             struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct keep_request request = { .method = "POST",
                                    .target = target_for_object(k, name),
                                    .append_to = &text };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, FOOTAGE_TOKENS, _("verify stored files"), &request.token,
                                        err));
    /* The request has no nonce, so the server does not read the object. */
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    *ret = response.status == 200;
    return *ret || response.status == 404 || response.status == 410
               ? SL_OK
               : fail_http_status(response.status, err);
}

static sl_rc fetch_range(struct keep_keeper *k, const struct sl_object *name, uint64_t from,
                         size_t count, uint8_t *to, struct sl_err *err)
{
    size_t size = sl_object_bytes(name->kind);
    char header[HEADER_TEXT], range[HEADER_TEXT];
    struct keep_request request = { .method = "GET",
                                    .target = target_for_object(k, name),
                                    .header = header,
                                    .buffer = to,
                                    .capacity = count };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, TOKEN_BIT(TOKEN_READ), _("read"), &request.token, err));
    (void)snprintf(header, sizeof header, "Range: bytes=%" PRIu64 "-%" PRIu64, from,
                   from + count - 1);
    (void)snprintf(range, sizeof range, "bytes %" PRIu64 "-%" PRIu64 "/%zu", from, from + count - 1,
                   size);
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    if (response.status != 206)
        return fail_http_status(response.status, err);
    if (response.bytes != count || strcmp(response.range, range) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper returned the wrong part of the stored file"));
    return SL_OK;
}

static sl_rc keep_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                      size_t count, uint8_t *to, struct sl_err *err)
{
    uint8_t byte = 0;

    if (count > 0)
        return fetch_range(as_keep_keeper(k), name, from, count, to, err);
    /* A range cannot be empty, so read one byte to check that the object exists. */
    return fetch_range(as_keep_keeper(k), name, 0, 1, &byte, err);
}

/* ---- listing the keeper server's objects, page by page ---- */

/* Returns the name of the object that the tests of permissions and speed use. The server never
 * deletes, so each folder reuses one name for each kind. */
static struct sl_object derive_test_object_name(const struct keep_keeper *k,
                                                enum sl_object_kind kind)
{
    static const char purpose[] = "safelight/1 keep probe";
    struct sl_object probe = { .kind = kind };
    uint8_t mac[SL_SHA256_BYTES];

    sl_hmac_sha256((struct sl_view){ k->folder.bytes, SL_ID_BYTES },
                   (struct sl_view){ (const uint8_t *)purpose, sizeof purpose - 1 }, mac);
    memcpy(probe.name, mac, SL_NAME_BYTES);
    return probe;
}

struct listing {
    struct sl_object probe;
    sl_keeper_object_fn each;
    void *ctx;
    uint64_t count;
};

static sl_rc forward_object_unless_probe(void *ctx, const struct sl_object *name, uint64_t bytes,
                                         struct sl_err *err)
{
    struct listing *l = ctx;

    l->count++;
    if (name->kind == l->probe.kind && memcmp(name->name, l->probe.name, SL_NAME_BYTES) == 0)
        return SL_OK;
    return l->each(l->ctx, name, bytes, err);
}

static sl_rc list_one_page(struct keep_keeper *k, struct sl_keep_target *target, struct listing *l,
                           bool *more, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    struct keep_request request = { .method = "GET", .target = *target, .append_to = &page };
    struct sl_net_response response = { 0 };

    SL_TRY(choose_weakest_allowed_token(k, TOKEN_BIT(TOKEN_AUDIT) | TOKEN_BIT(TOKEN_READ),
                                        _("list stored files"), &request.token, err));
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    if (response.status != 200)
        return fail_http_status(response.status, err);
    SL_TRY(sl_keep_listing_read_page(sl_buf_view(&page), target, forward_object_unless_probe, l,
                                     target, more, err));
    return l->count <= LIST_NAMES_MAX
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the keeper's list of stored files is impossibly long: "
                           "the server may be faulty"));
}

static sl_rc keep_list(struct sl_keeper *keeper, enum sl_object_kind kind, sl_keeper_object_fn each,
                       void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    struct listing l = { .probe = derive_test_object_name(k, kind), .each = each, .ctx = ctx };
    struct sl_keep_target target = { .kind = SL_KEEP_LIST, .folder = k->folder };
    bool more = true;

    target.object.kind = kind;
    while (more)
        SL_TRY(list_one_page(k, &target, &l, &more, err));
    *foreign_count = 0; /* The server lists only valid object names. */
    return SL_OK;
}

/* ---- querying the keeper server's free space ---- */

static sl_rc keep_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    return fetch_free_space(as_keep_keeper(k), free_bytes, err);
}

/* ---- the token for adding journal entries ---- */

/* Enables the entry token at the server. The request has the write token in its header, and the
 * read token as its body (KEEP-22). */
static sl_rc keep_enable_entry_token(struct sl_keeper *keeper, struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    uint8_t read_token[SL_KEEP_TOKEN_BYTES];
    struct sl_view body = { read_token, sizeof read_token };
    struct keep_request request = { .method = "PUT",
                                    .target = { .kind = SL_KEEP_ENTRY_TOKEN, .folder = k->folder },
                                    .token = TOKEN_WRITE,
                                    .body = &body,
                                    .body_count = 1 };
    struct sl_net_response response = { 0 };

    if (k->token[TOKEN_WRITE] == NULL || k->token[TOKEN_READ] == NULL)
        return fail_no_token(_("write and read stored files"), err);
    (void)sl_keep_token_read(sl_secret_expose(k->token[TOKEN_READ]), read_token);
    sl_rc rc = send_request_with_bearer_token(k, &request, &response, err);
    sl_wipe(read_token, sizeof read_token);
    SL_TRY(rc);
    return response.status == 200 ? SL_OK : fail_http_status(response.status, err);
}

/* ---- testing permissions and speed ---- */

/* Sends the request with each token that we have. The operation is permitted if any token
 * succeeds. */
static enum sl_keeper_permission test_if_any_token_permits(struct keep_keeper *k,
                                                           struct keep_request *request,
                                                           unsigned denied_status)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    enum sl_keeper_permission permission = SL_PERMISSION_UNKNOWN;

    /* The entry token is skipped, because it can only add journal entries. */
    for (size_t i = 0; i < TOKEN_ENTRY; i++) {
        struct sl_net_response response = { 0 };
        sl_buf_clear(&text);
        request->append_to = &text;
        request->token = (enum token)i;
        if (k->token[i] == NULL ||
            send_request_with_bearer_token(k, request, &response, NULL) != SL_OK)
            continue;
        if (response.status >= 200 && response.status < 300)
            permission = SL_PERMISSION_YES;
        else if (permission == SL_PERMISSION_UNKNOWN &&
                 (response.status == 403 || response.status == 401 ||
                  response.status == denied_status))
            permission = SL_PERMISSION_NO;
        if (permission == SL_PERMISSION_YES)
            break;
    }
    request->append_to = NULL; /* The buffer `text` does not outlive this function. */
    return permission;
}

static enum sl_keeper_permission test_put_permission(struct keep_keeper *k,
                                                     const struct sl_object *probe, uint8_t fill,
                                                     uint8_t *bytes)
{
    struct sl_view body = { bytes, SL_STORED_ENTRY_BYTES };
    struct keep_request request = {
        .method = "PUT", .target = target_for_object(k, probe), .body = &body, .body_count = 1
    };

    memset(bytes, fill, SL_STORED_ENTRY_BYTES);
    return test_if_any_token_permits(k, &request, 409);
}

static sl_rc keep_test_permissions(struct sl_keeper *keeper, struct sl_keeper_permissions *ret,
                                   struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    struct sl_object probe = derive_test_object_name(k, SL_OBJECT_ENTRY);
    uint8_t nonce[SL_KEEP_NONCE_BYTES], *bytes = malloc(SL_STORED_ENTRY_BYTES);
    struct sl_view body = { nonce, sizeof nonce };
    struct keep_request request = { .method = "GET", .target = target_for_object(k, &probe) };

    SL_TRY(sl_check_alloc(bytes, err));
    ret->write = test_put_permission(k, &probe, 0, bytes);
    ret->overwrite = test_put_permission(k, &probe, 1, bytes);
    free(bytes);
    request.header = "Range: bytes=0-0";
    ret->read = test_if_any_token_permits(k, &request, 403);
    request.header = NULL;
    request.method = "DELETE";
    ret->remove = test_if_any_token_permits(k, &request, 405);
    sl_random_bytes(nonce, sizeof nonce);
    request.method = "POST";
    request.body = &body;
    request.body_count = 1;
    ret->verify = test_if_any_token_permits(k, &request, 403);
    request = (struct keep_request){ .method = "GET" };
    request.target = (struct sl_keep_target){ .kind = SL_KEEP_LIST, .folder = k->folder };
    request.target.object.kind = SL_OBJECT_ENTRY;
    ret->list = test_if_any_token_permits(k, &request, 403);
    return SL_OK;
}

static sl_rc keep_measure_speed(struct sl_keeper *keeper, struct sl_view bytes,
                                uint8_t *read_buffer, struct sl_keeper_speed *ret,
                                struct sl_err *err)
{
    struct keep_keeper *k = as_keep_keeper(keeper);
    struct sl_object probe = derive_test_object_name(k, SL_OBJECT_SHARD);
    struct keep_request request = { .method = "GET",
                                    .target = target_for_object(k, &probe),
                                    .buffer = read_buffer,
                                    .capacity = SL_SHARD_BYTES };
    struct sl_net_response response = { 0 };
    uint64_t start_ns = k->os->monotonic_ns(k->os->self);

    if (k->token[TOKEN_WRITE] != NULL) {
        SL_TRY(keep_put(keeper, &probe, &bytes, 1, err));
        ret->write_ns = k->os->monotonic_ns(k->os->self) - start_ns;
        ret->probe_remains = true;
    }
    if (k->token[TOKEN_READ] == NULL)
        return SL_OK;
    request.token = TOKEN_READ;
    start_ns = k->os->monotonic_ns(k->os->self);
    SL_TRY(send_request_with_bearer_token(k, &request, &response, err));
    if (response.status == 200 && response.bytes == SL_SHARD_BYTES)
        ret->read_ns = k->os->monotonic_ns(k->os->self) - start_ns;
    return SL_OK;
}

const struct sl_client sl_keep_client = {
    .kind.handle_size = sizeof(struct keep_keeper),
    .kind.open = keep_open,
    .kind.free = keep_free,
    .kind.put = keep_put,
    .kind.has_object = keep_has_object,
    .kind.get = keep_get,
    .kind.list = keep_list,
    .kind.get_free_space = keep_get_free_space,
    .kind.test_permissions = keep_test_permissions,
    .kind.measure_speed = keep_measure_speed,
    .get_digest = keep_request_proof_of_storage,
    .enable_entry_token = keep_enable_entry_token,
};
