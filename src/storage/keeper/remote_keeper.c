/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The kinds of keeper on a server. Each operation is forwarded to the handle's network process.
 */
#include "keeper/remote_keeper.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/credentials.h"
#include "keeper/internal.h"
#include "keeper/login_guard.h"
#include "keeper/refusal.h"
#include "sandbox/untrusted_text.h"

/* These limits on a listing are a little above those in client/, so that an endless listing is
 * reported as the server's fault. */
#define KEEP_NAMES_MAX  ((UINT64_C(1) << 24) + 65536)
#define OTHER_NAMES_MAX ((UINT64_C(1) << 26) + 65536)

/* ---- identifying the server ---- */

/* The IP address comes from the dialler, and the pinned key from the keeper's settings. The
 * untrusted network process can only add a key as a further identifier. That may make two servers
 * count as one, but never one as two. */
static void record_server_identity(struct remote_keeper *k, const struct sl_remote_reply *reply)
{
    const struct sl_remote *r = &k->remote;
    char pin[SL_NET_KEY_TEXT] = "";

    k->keeper.is_remote &= !r->is_this_machine;
    k->keeper.has_responded |= reply->has_responded && r->connected;
    if (!k->keeper.has_responded)
        return;
    memcpy(k->keeper.address, r->address, sizeof r->address);
    /* A hosting provider may use one key at many public addresses (failure_domains.c). */
    const char *scope =
        r->endpoint.pinned == SL_PIN_CERTIFICATE || sl_net_is_private_address(r->address) ? "key"
                                                                                          : "pub";
    if (r->endpoint.pinned != SL_PIN_NONE) {
        sl_net_format_fingerprint(r->endpoint.pin, pin);
        (void)snprintf(k->keeper.pin, sizeof k->keeper.pin, "%s:%s", scope, pin);
    }
    if (k->keeper.key[0] == '\0' && reply->key[0] != '\0' && strcmp(reply->key, pin) != 0)
        (void)snprintf(k->keeper.key, sizeof k->keeper.key, "%s:%s", scope, reply->key);
}

/* ---- forwarding keeper operations to the network process ---- */

static sl_rc call_unless_login_rejected(struct remote_keeper *k,
                                        const struct sl_remote_request *request,
                                        struct sl_remote_result *ret, struct sl_err *cause)
{
    struct sl_login_guard *guard = k->remote.settings->login_guard;
    enum sl_login_use use = SL_LOGIN_QUERY;

    switch (request->call.operation) {
    case SL_OP_OPEN: use = SL_LOGIN_CONNECT; break;
    case SL_OP_PUT: use = SL_LOGIN_WRITE; break;
    case SL_OP_GET: use = SL_LOGIN_READ; break;
    case SL_OP_PING:
    case SL_OP_LIST: use = SL_LOGIN_LIST; break;
    default: break;
    }
    *ret = (struct sl_remote_result){ 0 };
    SL_TRY(sl_login_guard_admit(guard, &k->config, use, cause));
    const sl_rc rc = sl_remote_call(&k->remote, request, ret, cause);
    if (request->call.operation != SL_OP_PING) /* A ping succeeds whatever the server answers. */
        sl_login_guard_record(guard, &k->config, use, rc, cause);
    return rc;
}

static sl_rc call_network_process(struct remote_keeper *k, struct sl_remote_request request,
                                  struct sl_remote_result *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    request.call.may_use_entry_token = k->keeper.may_use_entry_token;
    request.call.etag_is_md5 = k->keeper.etag_is_md5;
    request.repeatable = !k->remote.settings->optional;
    sl_rc rc = call_unless_login_rejected(k, &request, ret, &cause);

    record_server_identity(k, &ret->reply);
    k->remote.is_open |= request.call.operation == SL_OP_OPEN && rc == SL_OK;
    return rc == SL_OK ? SL_OK : sl_refusal_convert_error(&request.call, rc, &cause, err);
}

/* Opens the keeper again if it was closed or its process ended. Errors become SL_E_RETRY, because a
 * code such as SL_E_MISSING would seem to describe the object of the following call. */
static sl_rc reopen_if_needed(struct remote_keeper *k, struct sl_remote_result *ret,
                              struct sl_err *err)
{
    struct sl_err cause = { 0 };

    sl_remote_drop_faulty_process(&k->remote);
    if (k->remote.is_open)
        return SL_OK;
    sl_rc rc =
        call_network_process(k, sl_remote_make_keeper_request(SL_OP_OPEN, &k->config), ret, &cause);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc == SL_E_CANCELLED ? rc : SL_E_RETRY, &cause);
}

sl_rc sl_remote_keeper_call_with_restart(struct sl_keeper *keeper, struct sl_remote_request request,
                                         struct sl_remote_result *ret, struct sl_err *err)
{
    struct remote_keeper *k = as_remote_keeper(keeper);
    const struct sl_remote *r = &k->remote;
    /* A network process that dies is restarted once. Callers take SL_E_RETRY to mean that all
     * retries failed, but a killed process made none. */
    bool may_restart = r->settings->tries != 1;

    for (;;) {
        const uint64_t woke_ns = sl_net_last_wake_ns(r->os, r->settings);
        sl_rc rc = request.call.operation == SL_OP_OPEN ? SL_OK : reopen_if_needed(k, ret, err);
        if (rc == SL_OK)
            rc = call_network_process(k, request, ret, err);
        const bool slept = sl_net_last_wake_ns(r->os, r->settings) != woke_ns &&
                           sl_net_has_just_woken(r->os, r->settings);
        if (rc != SL_E_RETRY || r->settings->optional || ret->listed > 0)
            return rc;
        if (ret->died && may_restart)
            may_restart = false;
        else if (!slept)
            return rc;
    }
}

struct sl_remote_request sl_remote_make_object_request(enum sl_remote_operation operation,
                                                       const struct sl_object *name)
{
    struct sl_remote_request request = { .call = { .operation = (uint8_t)operation,
                                                   .object_kind = (uint8_t)name->kind } };

    memcpy(request.call.object_name, name->name, sizeof name->name);
    return request;
}

static sl_rc call_without_args(struct sl_keeper *k, enum sl_remote_operation operation,
                               struct sl_remote_result *ret, struct sl_err *err)
{
    return sl_remote_keeper_call_with_restart(
        k, (struct sl_remote_request){ .call.operation = (uint8_t)operation }, ret, err);
}

/* ---- opening and closing a remote keeper ---- */

static sl_rc remote_open(struct sl_keeper *keeper, const struct sl_keeper_config *config,
                         struct sl_err *err)
{
    struct remote_keeper *k = as_remote_keeper(keeper);
    const struct sl_endpoint *e = &k->remote.endpoint;
    struct sl_remote_result result;

    SL_TRY(sl_remote_init(config, &k->remote, err));
    (void)snprintf(k->url, sizeof k->url, "%s", config->url);
    (void)snprintf(k->labels, sizeof k->labels, "%s", config->labels);
    k->folder = *config->folder;
    if (config->credentials != NULL)
        SL_TRY(sl_secret_copy(sl_secret_expose(config->credentials), &k->credentials, err));
    k->config = (struct sl_keeper_config){ .net = config->net,
                                           .url = k->url,
                                           .labels = k->labels,
                                           .credentials = k->credentials,
                                           .folder = &k->folder };
    memcpy(keeper->display_name, e->display_name, sizeof e->display_name);
    memcpy(keeper->host, e->url.host, sizeof e->url.host);
    keeper->is_remote = e->is_remote;
    return sl_keeper_add_name_to_error(
        keeper,
        sl_remote_keeper_call_with_restart(
            keeper, sl_remote_make_keeper_request(SL_OP_OPEN, config), &result, err),
        err);
}

static void remote_disconnect(struct sl_keeper *keeper)
{
    const struct sl_remote_request request = { .call.operation = SL_OP_CLOSE };
    struct sl_remote *r = &as_remote_keeper(keeper)->remote;
    struct sl_remote_result result;

    if (r->is_open && sl_remote_call(r, &request, &result, NULL) != SL_OK)
        sl_remote_clear(r);
    r->is_open = false;
}

static void remote_free(struct sl_keeper *keeper)
{
    struct remote_keeper *k = as_remote_keeper(keeper);

    /* Close properly in two cases: WebDAV must remove its temporary folder; and with a limit on
     * connections, ours must end before the next one begins. */
    if (k->remote.is_open && (k->needs_cleanup || k->remote.settings->connections > 0))
        remote_disconnect(keeper);
    sl_remote_clear(&k->remote);
    sl_secret_free(k->credentials);
    free(k);
}

/* ---- storing, reading and listing objects through the network process ---- */

static sl_rc remote_put(struct sl_keeper *k, const struct sl_object *name,
                        const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct sl_remote_request request = sl_remote_make_object_request(SL_OP_PUT, name);
    struct sl_remote_result result;

    request.body = pieces;
    request.body_count = count;
    as_remote_keeper(k)->needs_cleanup = k->kind == &sl_keeper_dav || k->kind == &sl_keeper_davs;
    return sl_remote_keeper_call_with_restart(k, request, &result, err);
}

static sl_rc read_range(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct sl_err *err)
{
    struct sl_remote_request request = sl_remote_make_object_request(SL_OP_GET, name);
    struct sl_remote_result result;

    request.call.from = (uint32_t)from;
    request.call.result_bytes = (uint32_t)count;
    request.to = to;
    return sl_remote_keeper_call_with_restart(k, request, &result, err);
}

#define OTHER_OBJECTS_MAX 4u

struct other_objects {
    const struct sl_object *except;
    struct sl_object names[OTHER_OBJECTS_MAX];
    size_t count;
};

static sl_rc collect_other_object(void *ctx, const struct sl_object *name, uint64_t,
                                  struct sl_err *)
{
    struct other_objects *others = ctx;

    if (memcmp(name->name, others->except->name, sizeof name->name) != 0)
        others->names[others->count++] = *name;
    return others->count < OTHER_OBJECTS_MAX ? SL_OK : SL_E_CANCELLED;
}

static bool can_read_other_object(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                                  size_t count, uint8_t *to)
{
    struct other_objects others = { .except = name };
    struct sl_err ignored = { 0 };
    uint64_t foreign_count = 0;

    (void)k->kind->list(k, name->kind, collect_other_object, &others, &foreign_count, &ignored);
    for (size_t i = 0; i < others.count; i++)
        if (read_range(k, &others.names[i], from, count, to, &ignored) == SL_OK)
            return true;
    return false;
}

static bool is_forbidden(sl_rc rc, const struct sl_err *cause)
{
    return rc == SL_E_RETRY && strcmp(cause->kind, "no-permission") == 0;
}

/* On a file server, one file can have wrong permissions. It counts as unreadable, like a bad
 * sector, if it is forbidden both before and after an equal read of another file succeeds. A cap or
 * a blocked account would stop that read too. */
static sl_rc remote_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct sl_err *err)
{
    const bool is_file_server = k->kind != &sl_keeper_s3 && k->kind != &sl_keeper_keep;
    struct sl_err cause = { 0 };
    sl_rc rc = read_range(k, name, from, count, to, &cause);

    if (is_file_server && is_forbidden(rc, &cause) &&
        can_read_other_object(k, name, from, count, to)) {
        rc = read_range(k, name, from, count, to, &cause);
        if (is_forbidden(rc, &cause))
            return sl_fail(err, SL_E_SYSTEM, _("this account may not read a stored file"));
    }
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

static sl_rc remote_has_object(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                               struct sl_err *err)
{
    struct sl_remote_result result;

    SL_TRY(sl_remote_keeper_call_with_restart(
        k, sl_remote_make_object_request(SL_OP_HAS_OBJECT, name), &result, err));
    *ret = result.reply.flag;
    return SL_OK;
}

static sl_rc remote_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                         void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    const struct sl_remote_request request = {
        .call = { .operation = SL_OP_LIST, .object_kind = (uint8_t)kind },
        .each = each,
        .ctx = ctx,
        .names_max = k->kind == &sl_keeper_keep ? KEEP_NAMES_MAX : OTHER_NAMES_MAX,
    };
    struct sl_remote_result result;

    SL_TRY(sl_note(err, sl_remote_keeper_call_with_restart(k, request, &result, err),
                   _("listing keeper '%s'"), k->display_name));
    *foreign_count =
        result.reply.number < request.names_max ? result.reply.number : request.names_max;
    return SL_OK;
}

/* ---- free space, permissions and speed ---- */

static sl_rc remote_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    struct sl_remote_result result;

    SL_TRY(call_without_args(k, SL_OP_FREE_SPACE, &result, err));
    *free_bytes = result.reply.number;
    return SL_OK;
}

static void remote_ping(struct sl_keeper *k)
{
    struct sl_remote_result result;

    (void)call_without_args(k, SL_OP_PING, &result, NULL);
}

static sl_rc remote_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                                     struct sl_err *err)
{
    struct sl_remote_result result;

    SL_TRY(call_without_args(k, SL_OP_TEST_PERMISSIONS, &result, err));
    *ret = result.reply.permissions;
    if (k->kind == &sl_keeper_s3 && ret->write == SL_PERMISSION_YES)
        k->can_verify = ret->verify == SL_PERMISSION_YES;
    return SL_OK;
}

static sl_rc remote_measure_speed(struct sl_keeper *k, struct sl_view bytes, uint8_t *read_buffer,
                                  struct sl_keeper_speed *ret, struct sl_err *err)
{
    const struct sl_remote_request request = {
        .call = { .operation = SL_OP_MEASURE_SPEED, .result_bytes = (uint32_t)bytes.len },
        .body = &bytes,
        .body_count = 1,
        .to = read_buffer,
    };
    struct sl_remote_result result;

    SL_TRY(sl_remote_keeper_call_with_restart(k, request, &result, err));
    *ret = (struct sl_keeper_speed){ .write_ns = result.reply.number,
                                     .read_ns = result.reply.read_ns,
                                     .probe_remains = result.reply.flag };
    if (result.text[0] != '\0')
        (void)sl_remote_fail_with_reply(&as_remote_keeper(k)->remote, &result, SL_E_REFUSED,
                                        &ret->refusal);
    return SL_OK;
}

static sl_rc remote_get_status_note(struct sl_keeper *k, struct sl_keeper_note *ret,
                                    struct sl_err *err)
{
    struct sl_remote_result result;

    SL_TRY(call_without_args(k, SL_OP_STATUS_NOTE, &result, err));
    struct sl_view text = sl_view_of(result.text);
    return sl_untrusted_text_sanitise(sl_view_until(&text, '\n'), ret->text, sizeof ret->text)
               ? SL_OK
               : sl_remote_fail_bad_reply(err);
}

void sl_remote_keeper_remove_folder(struct sl_keeper *k)
{
    struct sl_remote_result result;

    (void)call_without_args(k, SL_OP_REMOVE_FOLDER, &result, NULL);
}

/* ---- operations specific to Safelight's own server (keep://) ---- */

static struct sl_view token_for_role(const struct sl_keeper_config *config,
                                     enum sl_access_role role)
{
    static const char *const names[] = { "write", "read", "audit" };
    struct sl_view text = { 0 };

    (void)sl_credentials_get(config->credentials, role, names[role], &text);
    return text;
}

static sl_rc keep_open(struct sl_keeper *k, const struct sl_keeper_config *config,
                       struct sl_err *err)
{
    k->read_only = token_for_role(config, SL_ACCESS_WRITE).len == 0;
    as_remote_keeper(k)->write_only = token_for_role(config, SL_ACCESS_READ).len == 0 &&
                                      token_for_role(config, SL_ACCESS_AUDIT).len == 0;
    return remote_open(k, config, err);
}

static sl_rc keep_get_cache_not_bypassed_warning(struct sl_keeper *k, struct sl_keeper_note *ret,
                                                 struct sl_err *)
{
    if (as_remote_keeper(k)->verified_from_cache && !k->declared_uncached)
        SL_SET_MESSAGE(
            ret->text, SL_TAG("copy-cached"),
            _("this keeper's copies cannot be verified on disk: its cache cannot be bypassed"));
    return SL_OK;
}

/* Every member receives the entry token, so the main process derives it itself. A hostile network
 * process could return the write token instead. */
static sl_rc keep_obtain_entry_token(struct sl_keeper *k, struct sl_secret **ret,
                                     struct sl_err *err)
{
    const struct sl_keeper_config *config = &as_remote_keeper(k)->config;
    uint8_t tokens[2][SL_KEEP_TOKEN_BYTES];
    SL_AUTO_FREE(secret) *entry = NULL;
    struct sl_remote_result result;

    SL_TRY(call_without_args(k, SL_OP_ENABLE_ENTRY_TOKEN, &result, err));
    SL_TRY(sl_secret_new_zeroed(SL_KEEP_TOKEN_BYTES, &entry, err));
    const bool has_both = sl_keep_token_read(token_for_role(config, SL_ACCESS_WRITE), tokens[0]) &&
                          sl_keep_token_read(token_for_role(config, SL_ACCESS_READ), tokens[1]);
    if (has_both) {
        sl_keep_derive_entry_token(tokens[0], tokens[1], sl_secret_fill(entry));
        *ret = SL_TAKE(entry);
    }
    sl_wipe(tokens, sizeof tokens);
    return has_both ? SL_OK : sl_remote_fail_bad_reply(err);
}

/* ---- the function table of each kind of remote keeper ---- */

#define FORWARDED                                                                                  \
    .handle_size = sizeof(struct remote_keeper), .free = remote_free,                              \
    .disconnect = remote_disconnect, .put = remote_put, .get = remote_get, .list = remote_list,    \
    .test_permissions = remote_test_permissions, .measure_speed = remote_measure_speed
#define WEBDAV                                                                                     \
    FORWARDED, .account_can_erase = true, .loads_system_cas = true, .open = remote_open,           \
               .verify = sl_remote_verify_by_reading, .get_free_space = remote_get_free_space

const struct sl_keeper_kind sl_keeper_dav = { .scheme = "dav", WEBDAV };
const struct sl_keeper_kind sl_keeper_davs = { .scheme = "davs", WEBDAV };

const struct sl_keeper_kind sl_keeper_keep = {
    .scheme = "keep",
    FORWARDED,
    .open = keep_open,
    .verify = sl_remote_verify_by_mac,
    .has_object = remote_has_object,
    .get_free_space = remote_get_free_space,
    .get_status_note = keep_get_cache_not_bypassed_warning,
    .enable_entry_token = keep_obtain_entry_token,
};

const struct sl_keeper_kind sl_keeper_s3 = {
    .scheme = "s3",
    FORWARDED,
    .account_can_erase = true,
    .loads_system_cas = true,
    .open = remote_open,
    .verify = sl_remote_verify_by_etag_or_reading,
    .ping = remote_ping,
    .get_status_note = remote_get_status_note,
};

const struct sl_keeper_kind sl_keeper_sftp = {
    .scheme = "sftp",
    FORWARDED,
    .account_can_erase = true,
    .open = remote_open,
    .verify = sl_remote_verify_by_reading,
    .get_free_space = remote_get_free_space,
    .get_status_note = remote_get_status_note,
};
