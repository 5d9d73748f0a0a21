/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The WebDAV keeper: opens the connection, authenticates and sends requests. Objects are stored
 * under <path>/<32 hex of the folder's id>/{f,s,t}. The server is untrusted: only verified data
 * counts, and redirects are never followed.
 */
#include "client/dav.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/server_reason.h"
#include "xml/xml.h"

static struct dav_keeper *as_dav_keeper(struct sl_keeper *k)
{
    return (struct dav_keeper *)k;
}

void sl_dav_build_path(const struct dav_keeper *d, const char *relative_path,
                       char ret[SL_DAV_PATH_TEXT])
{
    (void)snprintf(ret, SL_DAV_PATH_TEXT, "/%s/%s", d->folder, relative_path);
}

void sl_dav_object_path(const struct dav_keeper *d, const struct sl_object *o,
                        char ret[SL_DAV_PATH_TEXT])
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(o, text);
    sl_dav_build_path(d, text, ret);
}

/* ---- sending WebDAV requests, and explaining their errors ---- */

sl_rc sl_dav_send_request(struct dav_keeper *d, const struct dav_request *request,
                          struct sl_net_response *ret, struct sl_err *err)
{
    const struct dav_login *login = &d->login[request->role];
    char url[SL_DAV_BASE_MAX + SL_DAV_PATH_TEXT];
    size_t headers = 0;

    while (headers < sizeof request->headers / sizeof *request->headers &&
           request->headers[headers] != NULL)
        headers++;
    (void)snprintf(url, sizeof url, "%s%s", d->base_url, request->path);
    const struct sl_net_request http = { .method = request->method,
                                         .url = url,
                                         .headers = request->headers,
                                         .header_count = headers,
                                         .body = request->pieces,
                                         .body_count = request->count,
                                         .user = login->user,
                                         .password = login->password,
                                         .buffer = request->buffer,
                                         .on_data = request->on_data,
                                         .ctx = request->ctx,
                                         .capacity = request->capacity,
                                         .append_to = request->append_to,
                                         .is_idempotent = request->retry };
    sl_rc rc = sl_net_send_http_with_retries(d->net, &http, ret, err);
    d->unreachable = rc != SL_OK;
    d->last_role = request->role;
    return rc;
}

sl_rc sl_dav_write_file(struct dav_keeper *d, const char *path, const struct sl_view *pieces,
                        size_t count, struct sl_net_response *ret, struct sl_err *err)
{
    const struct dav_request request = { .method = "PUT",
                                         .path = path,
                                         .role = SL_ACCESS_WRITE,
                                         .headers = { "Content-Type: application/octet-stream" },
                                         .pieces = pieces,
                                         .count = count };

    return sl_dav_send_request(d, &request, ret, err);
}

sl_rc sl_dav_read_file(struct dav_keeper *d, enum sl_access_role role, const char *path,
                       uint8_t *to, size_t capacity, struct sl_net_response *ret,
                       struct sl_err *err)
{
    const struct dav_request request = { .method = "GET",
                                         .path = path,
                                         .role = role,
                                         .headers = { SL_DAV_NO_CACHE },
                                         .buffer = to,
                                         .capacity = capacity,
                                         .retry = true };

    return sl_dav_send_request(d, &request, ret, err);
}

/* Reports a redirect. The message shows only the target's host, because the rest of the URL may
 * contain anything. */
static sl_rc fail_redirect(const struct sl_net_response *response, struct sl_err *err)
{
    const char *at = strstr(response->location, "://");
    char host[SL_ESCAPED_BYTES(64u)];

    if (at == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("the server redirects to another of its paths (HTTP %u); Safelight does "
                         "not follow redirects\n"
                         "  check the address"),
                       response->status);
    at += 3;
    size_t len = strcspn(at, "/?#");
    const char *user = memrchr(at, '@', len);
    if (user != NULL) {
        len -= (size_t)(user + 1 - at);
        at = user + 1;
    }
    (void)sl_message_escape((struct sl_view){ (const uint8_t *)at, len < 64 ? len : 64 }, host,
                            sizeof host);
    return sl_fail(err, SL_E_REFUSED,
                   _("the server redirects to '%s' (HTTP %u); Safelight does not follow redirects\n"
                     "  if you trust that host, use its address instead"),
                   host, response->status);
}

static sl_rc fail_http_status(const struct dav_keeper *d, const struct sl_net_response *response,
                              struct sl_err *err)
{
    bool has_login = false;

    for (size_t i = 0; i < SL_DAV_ROLES; i++)
        has_login |= d->login[i].user != NULL;
    if (response->status >= 300 && response->status < 400)
        return fail_redirect(response, err);
    switch (response->status) {
    case 401:
        return has_login ? sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                                      _("wrong account or password\n"
                                        "  if the account uses two-factor authentication, as in "
                                        "Nextcloud, use an app password"))
                         : sl_fail(err, SL_E_REFUSED,
                                   _("the server requires an account and a password\n"
                                     "  put both in a separate file: --access NAME=FILE"));
    case 403:
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("no-permission"),
                          _("the server denies permission to this account"));
    case 404:
    case 410: return sl_fail(err, SL_E_MISSING, _("the server has no such file or folder"));
    case 405:
    case 501:
        return sl_fail(
            err, SL_E_REFUSED,
            _("the server does not support this request (HTTP %u): is it a WebDAV server?"),
            response->status);
    case 413:
        return sl_fail_as(err, SL_E_SYSTEM, SL_CODE("cannot-write"),
                          _("the server rejects files of 4 MiB as too large\n"
                            "  raise its upload size limit; for nginx: client_max_body_size 8m"));
    case 507: return sl_fail_as(err, SL_E_SYSTEM, SL_CODE("cannot-write"), _("the server is full"));
    case 423: return sl_fail(err, SL_E_RETRY, _("the file or folder is locked on the server"));
    default: break;
    }
    if (sl_net_is_retryable_status(response->status))
        return sl_fail(err, SL_E_RETRY, _("the server reports a problem of its own (HTTP %u)"),
                       response->status);
    return sl_fail(err, response->status >= 400 ? SL_E_REFUSED : SL_E_BROKEN,
                   _("the server sent an unexpected response (HTTP %u)"), response->status);
}

sl_rc sl_dav_fail_response(const struct dav_keeper *d, const struct sl_net_response *response,
                           struct sl_err *err)
{
    const struct sl_secret *password = d->login[d->last_role].password;
    const struct sl_server_reason reason = sl_server_reason_from_http(
        d->net, response->status,
        password != NULL ? sl_secret_expose(password) : (struct sl_view){ 0 });
    /* Waiting does not help against a full disk, or a limit on the size of files. */
    const sl_rc rc =
        reason.is_limit && response->status != 413 && response->status != 507
            ? sl_fail_as(err, SL_E_RETRY, SL_CODE("server-limit"), "HTTP %u", response->status)
            : fail_http_status(d, response, err);

    return sl_server_reason_add_to_error(&reason, rc, err);
}

sl_rc sl_dav_propfind(struct dav_keeper *d, enum sl_access_role role, const char *path,
                      bool with_children, sl_dav_resource_fn *each, void *ctx, int64_t *date_s,
                      struct sl_err *err)
{
    static const uint8_t query[] =
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<propfind xmlns=\"DAV:\"><prop>"
        "<resourcetype/><getcontentlength/><getlastmodified/><quota-available-bytes/>"
        "</prop></propfind>\n";
    SL_AUTO_CLEAR(buf) xml = sl_buf_upto(SL_XML_BYTES_MAX);
    struct sl_view body = { query, sizeof query - 1 };
    struct sl_net_response response = { 0 };
    const struct dav_request request = {
        .method = "PROPFIND",
        .path = path,
        .role = role,
        .headers = { with_children ? "Depth: 1" : "Depth: 0",
                     "Content-Type: application/xml; charset=utf-8", SL_DAV_NO_CACHE },
        .pieces = &body,
        .count = 1,
        .append_to = &xml,
        .retry = true
    };

    SL_TRY(sl_dav_send_request(d, &request, &response, err));
    if (response.status >= 200 && response.status < 300 && response.status != 207)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server's response is not WebDAV (HTTP %u instead of 207): check the "
                         "keeper's address"),
                       response.status);
    if (response.status != 207)
        return sl_dav_fail_response(d, &response, err);
    if (date_s != NULL)
        *date_s = sl_net_parse_date(sl_view_of(response.date));
    return sl_dav_multistatus_parse(sl_buf_view(&xml), each, ctx, err);
}

struct stat_query {
    const struct dav_keeper *dav;
    /* the requested path, ending in '/' */
    char path[SL_DAV_PATH_TEXT + sizeof((struct dav_keeper *)0)->path];
    struct sl_dav_resource resource;
    unsigned matches;
};

static sl_rc copy_resource_to_stat(void *ctx, const struct sl_dav_resource *resource,
                                   struct sl_err *)
{
    struct stat_query *query = ctx;
    char name[2];

    if (!sl_dav_child_name_from_href(resource->href, query->dav->keeper.host, query->path, name,
                                     sizeof name) ||
        name[0] != '\0')
        return SL_OK;
    query->resource = *resource;
    query->matches++;
    return SL_OK;
}

/* Gets a file's size with a HEAD request, because a server may omit the getcontentlength property
 * (RFC 4918, 15.4). */
static sl_rc fetch_content_length(struct dav_keeper *d, enum sl_access_role role, const char *path,
                                  uint64_t *ret, struct sl_err *err)
{
    const struct dav_request request = {
        .method = "HEAD", .path = path, .role = role, .retry = true
    };
    struct sl_net_response response = { 0 };

    SL_TRY(sl_dav_send_request(d, &request, &response, err));
    if (response.status != 200)
        return sl_dav_fail_response(d, &response, err);
    if (response.length == UINT64_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the server does not report the size of a file"));
    *ret = response.length;
    return SL_OK;
}

sl_rc sl_dav_stat(struct dav_keeper *d, enum sl_access_role role, const char *path,
                  struct sl_dav_resource *ret, struct sl_err *err)
{
    struct stat_query query = { .dav = d };
    size_t len = strlen(path);

    (void)snprintf(query.path, sizeof query.path, "%s%s%s", d->path, path,
                   len > 0 && path[len - 1] == '/' ? "" : "/");
    SL_TRY(sl_dav_propfind(d, role, path, false, copy_resource_to_stat, &query, NULL, err));
    if (query.matches != 1)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server's response does not match the file or folder that was requested"));
    if (!query.resource.is_folder && query.resource.bytes == UINT64_MAX)
        SL_TRY(fetch_content_length(d, role, path, &query.resource.bytes, err));
    *ret = query.resource;
    return SL_OK;
}

sl_rc sl_dav_make_folder(struct dav_keeper *d, const char *path, bool *existed, struct sl_err *err)
{
    struct sl_net_response response = { 0 };
    const struct dav_request request = {
        .method = "MKCOL", .path = path, .role = SL_ACCESS_WRITE, .retry = true
    };

    SL_TRY(sl_dav_send_request(d, &request, &response, err));
    if (existed != NULL)
        *existed = response.status != 201;
    if (response.status == 201 || response.status == 405)
        return SL_OK;
    /* Apache answers 403 while another client is creating the same folder, so check whether the
     * folder exists now. */
    struct sl_dav_resource resource;
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_dav_fail_response(d, &response, &cause);
    if (response.status != 401 && response.status / 100 != 3 &&
        sl_dav_stat(d, SL_ACCESS_WRITE, path, &resource, NULL) == SL_OK && resource.is_folder)
        return SL_OK;
    return sl_fail_from(err, rc, &cause);
}

static sl_rc send_move(struct dav_keeper *d, const char *from, const char *to, bool retry,
                       struct sl_net_response *ret, struct sl_err *err)
{
    char destination[sizeof "Destination: " + SL_DAV_BASE_MAX + SL_DAV_PATH_TEXT];
    const struct dav_request request = { .method = "MOVE",
                                         .path = from,
                                         .role = SL_ACCESS_WRITE,
                                         .headers = { destination, "Overwrite: F" },
                                         .retry = retry };

    (void)snprintf(destination, sizeof destination, "Destination: %s%s%s",
                   d->expects_http ? "http" : "",
                   d->base_url + (d->expects_http ? strlen("https") : 0), to);
    return sl_dav_send_request(d, &request, ret, err);
}

/* A server behind a reverse proxy that terminates TLS sees our request as http://, and Apache
 * answers 502 if the Destination header has another scheme. So after a first 502, the other scheme
 * is tried at once. */
sl_rc sl_dav_move_without_overwrite(struct dav_keeper *d, const char *from, const char *to,
                                    bool retry, struct sl_net_response *ret, struct sl_err *err)
{
    bool tls = strncmp(d->base_url, "https:", 6) == 0;
    sl_rc rc = send_move(d, from, to, retry && !tls, ret, err);

    if (!tls)
        return rc;
    if (rc == SL_OK && ret->status == 502) {
        d->expects_http = !d->expects_http;
        rc = send_move(d, from, to, false, ret, err);
        /* Swapping http and https in the Destination header did not help, so swap them back. */
        if (rc != SL_OK || ret->status == 502)
            d->expects_http = !d->expects_http;
    }
    if (retry && (rc == SL_E_RETRY || (rc == SL_OK && sl_net_is_retryable_status(ret->status))))
        rc = send_move(d, from, to, true, ret, err);
    return rc;
}

void sl_dav_delete(struct dav_keeper *d, const char *path)
{
    const struct dav_request request = { .method = "DELETE",
                                         .path = path,
                                         .role = SL_ACCESS_WRITE };
    struct sl_net_response response = { 0 };

    (void)sl_dav_send_request(d, &request, &response, NULL);
}

/* ---- opening and closing a WebDAV keeper ---- */

static void dav_free(struct sl_keeper *k)
{
    struct dav_keeper *d = as_dav_keeper(k);

    sl_dav_delete_released_locks(d);
    sl_net_free(d->net);
    sl_tls_trust_clear(&d->trust);
    for (size_t i = 0; i < SL_DAV_ROLES; i++) {
        sl_secret_free(d->login[i].user);
        sl_secret_free(d->login[i].password);
    }
    free(d);
}

/* Finds a credential for `role`, or else that of any other role. A WebDAV login identifies an
 * account, and is not tied to one kind of operation. */
static bool find_credential_preferring_role(const struct sl_secret *credentials,
                                            enum sl_access_role role, const char *name,
                                            struct sl_view *ret)
{
    static const enum sl_access_role roles[] = { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT };

    if (sl_credentials_get(credentials, role, name, ret))
        return true;
    for (size_t i = 0; i < SL_DAV_ROLES; i++)
        if (sl_credentials_get(credentials, roles[i], name, ret))
            return true;
    return false;
}

static sl_rc read_login(struct dav_login *login, const struct sl_secret *credentials,
                        enum sl_access_role role, const char *user, struct sl_err *err)
{
    struct sl_view name = { 0 }, password = { 0 };
    bool has_password = find_credential_preferring_role(credentials, role, "password", &password) &&
                        password.len > 0;

    if (!find_credential_preferring_role(credentials, role, "user", &name))
        name = sl_view_of(user);
    if (name.len == 0 && has_password)
        return sl_fail(err, SL_E_USAGE,
                       _("a password was given without an account\n"
                         "  write davs://ACCOUNT@HOST/FOLDER"));
    if (name.len > 0 && !has_password)
        return sl_fail(err, SL_E_USAGE,
                       _("an account was given without a password\n"
                         "  put password=... in a file, and name the file with --access"));
    if (name.len == 0)
        return SL_OK;
    SL_TRY(sl_secret_copy(name, &login->user, err));
    return sl_secret_copy(password, &login->password, err);
}

/* Rejects contradictory TLS settings. Plain HTTP is allowed only to this machine, or with the label
 * tls=no. Through a network proxy, 127.0.0.1 is another machine. */
static sl_rc check_tls_settings(const struct sl_keeper_config *config,
                                const struct sl_net_trust *trust, bool tls, bool is_local,
                                struct sl_err *err)
{
    bool tls_off = false;

    SL_TRY(sl_tls_is_disabled(config->labels, &tls_off, err));
    if (tls && tls_off)
        return sl_fail(err, SL_E_USAGE,
                       _("the keeper's address, davs://, asks for an encrypted connection (TLS), "
                         "but its label tls=no turns that off"));
    if (!tls && (trust->has_pin || trust->has_key_pin || trust->ca.len > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("a dav:// address is not encrypted (TLS), so the server's certificate "
                         "cannot be checked\n"
                         "  use davs://"));
    if (!tls && !tls_off && !is_local)
        return sl_fail(err, SL_E_USAGE,
                       _("dav:// does not use TLS: anyone on the network can see and change the "
                         "data in transit\n"
                         "  use davs://, or add the label tls=no if the network is safe"));
    return SL_OK;
}

static bool has_dot_segment(const char *path)
{
    for (const char *at = strchr(path, '/'); at != NULL; at = strchr(at + 1, '/')) {
        size_t len = strcspn(at + 1, "/");
        if ((len == 1 && at[1] == '.') || (len == 2 && at[1] == '.' && at[2] == '.'))
            return true;
    }
    return false;
}

static sl_rc build_base_url(struct dav_keeper *d, const struct sl_net_url *u, bool tls,
                            struct sl_err *err)
{
    char escaped[SL_DAV_BASE_MAX] = "", port[16] = "";
    const char *bracket = strchr(u->host, ':') != NULL ? "[" : "";
    size_t len = strlen(u->path);

    while (len > 0 && u->path[len - 1] == '/')
        len--;
    (void)snprintf(d->path, sizeof d->path, "%.*s", (int)len, u->path);
    if (u->port != 0)
        (void)snprintf(port, sizeof port, ":%u", u->port);
    struct sl_view path = { (const uint8_t *)d->path, len };
    int url_len = -1;
    if (sl_net_url_percent_encode(path, true, escaped, sizeof escaped))
        url_len =
            snprintf(d->base_url, sizeof d->base_url, "%s://%s%s%s%s%s", tls ? "https" : "http",
                     bracket, u->host, bracket[0] != '\0' ? "]" : "", port, escaped);
    if (url_len < 0 || (size_t)url_len >= sizeof d->base_url || has_dot_segment(d->path) ||
        strstr(d->path, "//") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("the path in this address is too long, or contains '.', '..' or '//'"));
    return SL_OK;
}

/* Sets up the handle from the URL, labels and credentials, without using the network. */
static sl_rc configure_dav(struct dav_keeper *d, const struct sl_keeper_config *config,
                           struct sl_err *err)
{
    struct sl_net_url u = { 0 };
    bool proxied = config->net != NULL && config->net->proxy[0] != '\0';

    SL_TRY(sl_net_url_parse(config->url, &u, err));
    bool tls = strcmp(u.scheme, "davs") == 0;
    bool is_local = sl_net_url_is_loopback(&u) && !proxied;
    SL_TRY(build_base_url(d, &u, tls, err));
    SL_TRY(sl_tls_trust_parse(config->labels, config->credentials, &d->trust, err));
    SL_TRY(check_tls_settings(config, &d->trust.net, tls, is_local, err));
    for (size_t i = 0; i < SL_DAV_ROLES; i++)
        SL_TRY(read_login(&d->login[i], config->credentials, (enum sl_access_role)i, u.user, err));
    sl_id_text(config->folder, d->folder);
    return sl_net_new(config->os, config->net, &d->trust.net, &d->net, err);
}

static sl_rc check_root_exists(struct dav_keeper *d, struct sl_err *err)
{
    struct sl_dav_resource root;

    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, "/", &root, err);
    if (rc == SL_E_MISSING)
        return sl_fail_as(
            err, SL_E_RETRY, SL_CODE("no-folder"),
            _("the folder does not exist on the server\n"
              "  check the path in the address, or create the folder: Safelight never creates it"));
    /* A plain web server may answer every request with a page. SL_E_BROKEN would wrongly suggest a
     * keeper that has lost data. */
    if (rc == SL_E_BROKEN)
        return sl_note(err, SL_E_REFUSED, _("checking that the server supports WebDAV"));
    SL_TRY(rc);
    if (!root.is_folder)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("no-folder"),
                          _("the path in the address is a file, not a folder"));
    return SL_OK;
}

static sl_rc check_folder_exists(struct dav_keeper *d, struct sl_err *err)
{
    struct sl_dav_resource folder;
    char path[SL_DAV_PATH_TEXT];

    sl_dav_build_path(d, "", path);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, path, &folder, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(check_root_exists(d, err));
        return sl_fail(err, SL_E_MISSING, _("the server has no folder %s: is the address correct?"),
                       d->folder);
    }
    if (rc == SL_E_BROKEN)
        return sl_note(err, SL_E_REFUSED, _("checking that the server supports WebDAV"));
    SL_TRY(rc);
    if (!folder.is_folder)
        return sl_fail(err, SL_E_REFUSED, _("%s on the server is a file, not a folder"), d->folder);
    return SL_OK;
}

static sl_rc set_up_folder(struct dav_keeper *d, struct sl_err *err)
{
    char path[SL_DAV_PATH_TEXT];

    SL_TRY(check_root_exists(d, err));
    sl_dav_build_path(d, "", path);
    SL_TRY(sl_dav_make_folder(d, path, NULL, err));
    SL_TRY(check_folder_exists(d, err));
    return sl_dav_test_no_overwrite(d, err);
}

static sl_rc dav_open(struct sl_keeper *k, const struct sl_keeper_config *config,
                      struct sl_err *err)
{
    struct dav_keeper *d = as_dav_keeper(k);
    struct sl_net_peer peer;

    d->os = config->os;
    d->settings = config->net;
    SL_TRY(configure_dav(d, config, err));
    SL_TRY(config->create ? set_up_folder(d, err) : check_folder_exists(d, err));
    sl_net_get_peer_fingerprint(d->net, &peer);
    sl_client_save_responding_server_key(k, &peer);
    return SL_OK;
}

/* ---- querying free space, and deleting the production's folder on the server ---- */

static sl_rc dav_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    struct dav_keeper *d = as_dav_keeper(k);
    struct sl_dav_resource folder;
    char path[SL_DAV_PATH_TEXT];

    sl_dav_build_path(d, "", path);
    SL_TRY(sl_dav_stat(d, SL_ACCESS_WRITE, path, &folder, err));
    *free_bytes = folder.free_bytes;
    return SL_OK;
}

static void dav_remove_folder(struct sl_keeper *k)
{
    char path[SL_DAV_PATH_TEXT];

    sl_dav_build_path(as_dav_keeper(k), "", path);
    sl_dav_delete(as_dav_keeper(k), path);
}

const struct sl_client sl_dav_client = {
    .kind.handle_size = sizeof(struct dav_keeper),
    .kind.open = dav_open,
    .kind.free = dav_free,
    .kind.put = sl_dav_put,
    .kind.get = sl_dav_get,
    .kind.list = sl_dav_list,
    .kind.get_free_space = dav_get_free_space,
    .kind.test_permissions = sl_dav_test_permissions,
    .kind.measure_speed = sl_dav_measure_speed,
    .read_back = sl_dav_read_back,
    .remove_folder = dav_remove_folder,
};
