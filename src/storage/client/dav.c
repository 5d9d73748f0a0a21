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
#include "xml/xml.h"

static struct dav_keeper *mine(struct sl_keeper *k)
{
    return (struct dav_keeper *)k;
}

void sl_dav_path(const struct dav_keeper *d, const char *rest, char ret[SL_DAV_TEXT])
{
    (void)snprintf(ret, SL_DAV_TEXT, "/%s/%s", d->folder, rest);
}

void sl_dav_object_path(const struct dav_keeper *d, const struct sl_object *o,
                        char ret[SL_DAV_TEXT])
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(o, text);
    sl_dav_path(d, text, ret);
}

/* ---- asking ---- */

sl_rc sl_dav_ask(struct dav_keeper *d, const struct dav_ask *q, struct sl_net_answer *ret,
                 struct sl_err *err)
{
    const struct dav_login *login = &d->login[q->as];
    char url[SL_DAV_BASE_MAX + SL_DAV_TEXT];
    size_t headers = 0;

    while (headers < sizeof q->header / sizeof *q->header && q->header[headers] != NULL)
        headers++;
    (void)snprintf(url, sizeof url, "%s%s", d->base, q->path);
    const struct sl_net_request r = { .method = q->method,
                                      .url = url,
                                      .headers = q->header,
                                      .header_count = headers,
                                      .body = q->pieces,
                                      .body_count = q->count,
                                      .user = login->user,
                                      .password = login->password,
                                      .to = q->to,
                                      .piece = q->piece,
                                      .who = q->who,
                                      .room = q->room,
                                      .grow = q->grow,
                                      .again = q->again };
    sl_rc rc = sl_net_ask(d->net, &r, ret, err);
    d->away = rc != SL_OK;
    return rc;
}

sl_rc sl_dav_write(struct dav_keeper *d, const char *path, const struct sl_view *pieces,
                   size_t count, struct sl_net_answer *ret, struct sl_err *err)
{
    const struct dav_ask q = { .method = "PUT",
                               .path = path,
                               .as = SL_ACCESS_WRITE,
                               .header = { "Content-Type: application/octet-stream" },
                               .pieces = pieces,
                               .count = count };

    return sl_dav_ask(d, &q, ret, err);
}

sl_rc sl_dav_read(struct dav_keeper *d, enum sl_access_part as, const char *path, uint8_t *to,
                  size_t room, struct sl_net_answer *ret, struct sl_err *err)
{
    const struct dav_ask q = { .method = "GET",
                               .path = path,
                               .as = as,
                               .header = { SL_DAV_NO_CACHE },
                               .to = to,
                               .room = room,
                               .again = true };

    return sl_dav_ask(d, &q, ret, err);
}

/* Only the host of where it points: the rest may hold anything. */
static sl_rc points_elsewhere(const struct sl_net_answer *a, struct sl_err *err)
{
    const char *at = strstr(a->location, "://");
    char host[SL_PLAIN_BYTES(64u)];

    if (at == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("the server redirects to another of its paths (HTTP %u); Safelight does "
                         "not follow redirects\n"
                         "  check the address"),
                       a->status);
    at += 3;
    size_t len = strcspn(at, "/?#");
    const char *user = memrchr(at, '@', len);
    if (user != NULL) {
        len -= (size_t)(user + 1 - at);
        at = user + 1;
    }
    (void)sl_plain((struct sl_view){ (const uint8_t *)at, len < 64 ? len : 64 }, host, sizeof host);
    return sl_fail(err, SL_E_REFUSED,
                   _("the server redirects to '%s' (HTTP %u); Safelight does not follow redirects\n"
                     "  if you trust that host, use its address instead"),
                   host, a->status);
}

sl_rc sl_dav_no(const struct dav_keeper *d, const struct sl_net_answer *a, struct sl_err *err)
{
    bool shown = false;

    for (size_t i = 0; i < SL_DAV_PARTS; i++)
        shown |= d->login[i].user != NULL;
    if (a->status >= 300 && a->status < 400)
        return points_elsewhere(a, err);
    switch (a->status) {
    case 401:
        return shown ? SL_FAIL_AS("wrong-login", err, SL_E_REFUSED,
                                  _("wrong account or password\n"
                                    "  if the account uses two-factor authentication, as in "
                                    "Nextcloud, use an app password"))
                     : sl_fail(err, SL_E_REFUSED,
                               _("the server requires an account and a password\n"
                                 "  put both in a separate file: --access NAME=FILE"));
    case 403:
        return SL_FAIL_AS("no-permission", err, SL_E_REFUSED,
                          _("the server denies permission to this account"));
    case 404:
    case 410: return sl_fail(err, SL_E_MISSING, _("the server has no such file or folder"));
    case 405:
    case 501:
        return sl_fail(
            err, SL_E_REFUSED,
            _("the server does not support this request (HTTP %u): is it a WebDAV server?"),
            a->status);
    case 413:
        return SL_FAIL_AS("cannot-write", err, SL_E_SYSTEM,
                          _("the server rejects files of 4 MiB as too large\n"
                            "  raise its upload size limit; for nginx: client_max_body_size 8m"));
    case 507: return SL_FAIL_AS("cannot-write", err, SL_E_SYSTEM, _("the server is full"));
    case 423: return sl_fail(err, SL_E_RETRY, _("the file or folder is locked on the server"));
    default: break;
    }
    if (sl_net_may_pass(a->status))
        return sl_fail(err, SL_E_RETRY, _("the server reports a problem of its own (HTTP %u)"),
                       a->status);
    return sl_fail(err, SL_E_BROKEN, _("the server sent an unexpected response (HTTP %u)"),
                   a->status);
}

sl_rc sl_dav_find(struct dav_keeper *d, enum sl_access_part as, const char *path, bool deep,
                  sl_dav_each *each, void *who, int64_t *date_s, struct sl_err *err)
{
    static const uint8_t wanted[] =
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<propfind xmlns=\"DAV:\"><prop>"
        "<resourcetype/><getcontentlength/><getlastmodified/><quota-available-bytes/>"
        "</prop></propfind>\n";
    SL_AUTO_CLEAR(buf) answer = sl_buf_upto(SL_XML_BYTES_MAX);
    struct sl_view body = { wanted, sizeof wanted - 1 };
    struct sl_net_answer a = { 0 };
    const struct dav_ask q = { .method = "PROPFIND",
                               .path = path,
                               .as = as,
                               .header = { deep ? "Depth: 1" : "Depth: 0",
                                           "Content-Type: application/xml; charset=utf-8",
                                           SL_DAV_NO_CACHE },
                               .pieces = &body,
                               .count = 1,
                               .grow = &answer,
                               .again = true };

    SL_TRY(sl_dav_ask(d, &q, &a, err));
    if (a.status >= 200 && a.status < 300 && a.status != 207)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server's response is not WebDAV (HTTP %u instead of 207): check the "
                         "keeper's address"),
                       a.status);
    if (a.status != 207)
        return sl_dav_no(d, &a, err);
    if (date_s != NULL)
        *date_s = sl_dav_date(sl_view_of(a.date));
    return sl_dav_multistatus_read(sl_buf_view(&answer), each, who, err);
}

struct one {
    const struct dav_keeper *d;
    char path[SL_DAV_TEXT + sizeof((struct dav_keeper *)0)->path]; /* with '/' at its end */
    struct sl_dav_thing thing;
    unsigned seen;
};

static sl_rc see_one(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    struct one *o = who;
    char name[2];

    (void)err;
    if (!sl_dav_name(thing->href, o->d->keeper.host, o->path, name, sizeof name) || name[0] != '\0')
        return SL_OK;
    o->thing = *thing;
    o->seen++;
    return SL_OK;
}

/* getcontentlength is a property that a server may leave out (RFC 4918, 15.4). */
static sl_rc ask_length(struct dav_keeper *d, enum sl_access_part as, const char *path,
                        uint64_t *ret, struct sl_err *err)
{
    const struct dav_ask q = { .method = "HEAD", .path = path, .as = as, .again = true };
    struct sl_net_answer a = { 0 };

    SL_TRY(sl_dav_ask(d, &q, &a, err));
    if (a.status != 200)
        return sl_dav_no(d, &a, err);
    if (a.length == UINT64_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the server does not report the size of a file"));
    *ret = a.length;
    return SL_OK;
}

sl_rc sl_dav_stat(struct dav_keeper *d, enum sl_access_part as, const char *path,
                  struct sl_dav_thing *ret, struct sl_err *err)
{
    struct one o = { .d = d };
    size_t len = strlen(path);

    (void)snprintf(o.path, sizeof o.path, "%s%s%s", d->path, path,
                   len > 0 && path[len - 1] == '/' ? "" : "/");
    SL_TRY(sl_dav_find(d, as, path, false, see_one, &o, NULL, err));
    if (o.seen != 1)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server's response does not match the file or folder that was requested"));
    if (!o.thing.is_folder && o.thing.bytes == UINT64_MAX)
        SL_TRY(ask_length(d, as, path, &o.thing.bytes, err));
    *ret = o.thing;
    return SL_OK;
}

sl_rc sl_dav_make(struct dav_keeper *d, const char *path, bool *was_there, struct sl_err *err)
{
    struct sl_net_answer a = { 0 };
    const struct dav_ask q = {
        .method = "MKCOL", .path = path, .as = SL_ACCESS_WRITE, .again = true
    };

    SL_TRY(sl_dav_ask(d, &q, &a, err));
    if (was_there != NULL)
        *was_there = a.status != 201;
    if (a.status == 201 || a.status == 405)
        return SL_OK;
    /* Who comes second while the first is still making it is told 403 by Apache. */
    struct sl_dav_thing thing;
    if (a.status != 401 && a.status / 100 != 3 &&
        sl_dav_stat(d, SL_ACCESS_WRITE, path, &thing, NULL) == SL_OK && thing.is_folder)
        return SL_OK;
    return sl_dav_no(d, &a, err);
}

static sl_rc move_once(struct dav_keeper *d, const char *from, const char *to, bool again,
                       struct sl_net_answer *ret, struct sl_err *err)
{
    char there[sizeof "Destination: " + SL_DAV_BASE_MAX + SL_DAV_TEXT];
    const struct dav_ask q = { .method = "MOVE",
                               .path = from,
                               .as = SL_ACCESS_WRITE,
                               .header = { there, "Overwrite: F" },
                               .again = again };

    (void)snprintf(there, sizeof there, "Destination: %s%s%s", d->seen_as_http ? "http" : "",
                   d->base + (d->seen_as_http ? strlen("https") : 0), to);
    return sl_dav_ask(d, &q, ret, err);
}

/* A server behind a proxy that ends TLS was asked by http://, and Apache answers 502 to a
 * Destination with another scheme than that. So a first 502 is no reason to wait. */
sl_rc sl_dav_move(struct dav_keeper *d, const char *from, const char *to, bool again,
                  struct sl_net_answer *ret, struct sl_err *err)
{
    bool tls = strncmp(d->base, "https:", 6) == 0;
    sl_rc rc = move_once(d, from, to, again && !tls, ret, err);

    if (!tls)
        return rc;
    if (rc == SL_OK && ret->status == 502) {
        d->seen_as_http = !d->seen_as_http;
        rc = move_once(d, from, to, false, ret, err);
        if (rc != SL_OK || ret->status == 502) /* it was not about the scheme */
            d->seen_as_http = !d->seen_as_http;
    }
    if (again && (rc == SL_E_RETRY || (rc == SL_OK && sl_net_may_pass(ret->status))))
        rc = move_once(d, from, to, true, ret, err);
    return rc;
}

void sl_dav_drop(struct dav_keeper *d, const char *path)
{
    const struct dav_ask q = { .method = "DELETE", .path = path, .as = SL_ACCESS_WRITE };
    struct sl_net_answer a = { 0 };

    (void)sl_dav_ask(d, &q, &a, NULL);
}

/* ---- reaching it ---- */

static void dav_free(struct sl_keeper *k)
{
    struct dav_keeper *d = mine(k);

    sl_dav_empty_bin(d);
    sl_net_free(d->net);
    sl_keeper_trust_clear(&d->trust);
    for (size_t i = 0; i < SL_DAV_PARTS; i++) {
        sl_secret_free(d->login[i].user);
        sl_secret_free(d->login[i].password);
    }
    free(d);
}

/* The word for a part; where it has none, any other's: a server asks who, not what for. */
static bool word(const struct sl_secret *access, enum sl_access_part as, const char *name,
                 struct sl_view *ret)
{
    static const enum sl_access_part any[] = { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT };

    if (sl_access_word(access, as, name, ret))
        return true;
    for (size_t i = 0; i < SL_DAV_PARTS; i++)
        if (sl_access_word(access, any[i], name, ret))
            return true;
    return false;
}

static sl_rc read_login(struct dav_login *l, const struct sl_secret *access, enum sl_access_part as,
                        const char *user, struct sl_err *err)
{
    struct sl_view name = { 0 }, password = { 0 };
    bool has_password = word(access, as, "password", &password) && password.len > 0;

    if (!word(access, as, "user", &name))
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
    SL_TRY(sl_secret_copy(name, &l->user, err));
    return sl_secret_copy(password, &l->password, err);
}

/* May it be spoken to without TLS? A proxy makes 127.0.0.1 another machine. */
static sl_rc judge_plain(const struct sl_keeper_at *at, const struct sl_net_trust *trust, bool tls,
                         bool here, struct sl_err *err)
{
    bool off = false;

    SL_TRY(sl_keeper_tls_off(at->labels, &off, err));
    if (tls && off)
        return sl_fail(err, SL_E_USAGE,
                       _("the keeper's address, davs://, asks for an encrypted connection (TLS), "
                         "but its label tls=no turns that off"));
    if (!tls && (trust->has_pin || trust->has_key_pin || trust->ca.len > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("a dav:// address is not encrypted (TLS), so the server's certificate "
                         "cannot be checked\n"
                         "  use davs://"));
    if (!tls && !off && !here)
        return sl_fail(err, SL_E_USAGE,
                       _("dav:// does not use TLS: anyone on the network can see and change the "
                         "data in transit\n"
                         "  use davs://, or add the label tls=no if the network is safe"));
    return SL_OK;
}

static bool has_dots(const char *path)
{
    for (const char *at = strchr(path, '/'); at != NULL; at = strchr(at + 1, '/')) {
        size_t len = strcspn(at + 1, "/");
        if ((len == 1 && at[1] == '.') || (len == 2 && at[1] == '.' && at[2] == '.'))
            return true;
    }
    return false;
}

static sl_rc write_base(struct dav_keeper *d, const struct sl_url *u, bool tls, struct sl_err *err)
{
    char escaped[SL_DAV_BASE_MAX] = "", port[16] = "";
    const char *open = strchr(u->host, ':') != NULL ? "[" : "";
    size_t len = strlen(u->path);

    while (len > 0 && u->path[len - 1] == '/')
        len--;
    (void)snprintf(d->path, sizeof d->path, "%.*s", (int)len, u->path);
    if (u->port != 0)
        (void)snprintf(port, sizeof port, ":%u", u->port);
    struct sl_view path = { (const uint8_t *)d->path, len };
    int made = -1;
    if (sl_url_escape(path, true, escaped, sizeof escaped))
        made = snprintf(d->base, sizeof d->base, "%s://%s%s%s%s%s", tls ? "https" : "http", open,
                        u->host, open[0] != '\0' ? "]" : "", port, escaped);
    if (made < 0 || (size_t)made >= sizeof d->base || has_dots(d->path) ||
        strstr(d->path, "//") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("the path in this address is too long, or contains '.', '..' or '//'"));
    return SL_OK;
}

/* Everything but the network. */
static sl_rc prepare(struct dav_keeper *d, const struct sl_keeper_at *at, struct sl_err *err)
{
    struct sl_url u = { 0 };
    bool proxied = at->net != NULL && at->net->proxy[0] != '\0';

    SL_TRY(sl_url_read(at->url, &u, err));
    bool tls = strcmp(u.scheme, "davs") == 0;
    bool here = sl_url_is_loopback(&u) && !proxied;
    SL_TRY(write_base(d, &u, tls, err));
    SL_TRY(sl_keeper_trust_read(at->labels, at->access, &d->trust, err));
    SL_TRY(judge_plain(at, &d->trust.net, tls, here, err));
    for (size_t i = 0; i < SL_DAV_PARTS; i++)
        SL_TRY(read_login(&d->login[i], at->access, (enum sl_access_part)i, u.user, err));
    sl_id_text(at->folder, d->folder);
    return sl_net_new(at->os, at->net, &d->trust.net, &d->net, err);
}

static sl_rc find_root(struct dav_keeper *d, struct sl_err *err)
{
    struct sl_dav_thing root;

    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, "/", &root, err);
    if (rc == SL_E_MISSING)
        return SL_FAIL_AS(
            "no-folder", err, SL_E_RETRY,
            _("the folder does not exist on the server\n"
              "  check the path in the address, or create the folder: Safelight never creates it"));
    if (rc == SL_E_BROKEN) /* a page for everything is no keeper that lost something */
        return sl_note(err, SL_E_REFUSED, _("checking that the server supports WebDAV"));
    SL_TRY(rc);
    if (!root.is_folder)
        return SL_FAIL_AS("no-folder", err, SL_E_REFUSED,
                          _("the path in the address is a file, not a folder"));
    return SL_OK;
}

static sl_rc find_folder(struct dav_keeper *d, struct sl_err *err)
{
    struct sl_dav_thing folder;
    char path[SL_DAV_TEXT];

    sl_dav_path(d, "", path);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, path, &folder, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(find_root(d, err));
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

static sl_rc make_folder(struct dav_keeper *d, struct sl_err *err)
{
    char path[SL_DAV_TEXT];

    SL_TRY(find_root(d, err));
    sl_dav_path(d, "", path);
    SL_TRY(sl_dav_make(d, path, NULL, err));
    SL_TRY(find_folder(d, err));
    return sl_dav_judge(d, err);
}

static sl_rc dav_open(struct sl_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    struct dav_keeper *d = mine(k);
    struct sl_net_peer peer;

    d->os = at->os;
    d->rules = at->net;
    SL_TRY(prepare(d, at, err));
    SL_TRY(at->create ? make_folder(d, err) : find_folder(d, err));
    sl_net_peer_of(d->net, &peer);
    sl_client_met(k, &peer);
    return SL_OK;
}

/* ---- what it says of itself ---- */

static sl_rc dav_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    struct dav_keeper *d = mine(k);
    struct sl_dav_thing folder;
    char path[SL_DAV_TEXT];

    sl_dav_path(d, "", path);
    SL_TRY(sl_dav_stat(d, SL_ACCESS_WRITE, path, &folder, err));
    *free_bytes = folder.free;
    return SL_OK;
}

static void dav_remove_folder(struct sl_keeper *k)
{
    char path[SL_DAV_TEXT];

    sl_dav_path(mine(k), "", path);
    sl_dav_drop(mine(k), path);
}

const struct sl_client sl_dav_client = {
    .kind.bytes = sizeof(struct dav_keeper),
    .kind.open = dav_open,
    .kind.free = dav_free,
    .kind.put = sl_dav_put,
    .kind.get = sl_dav_get,
    .kind.list = sl_dav_list,
    .kind.space = dav_space,
    .kind.powers = sl_dav_powers,
    .kind.pace = sl_dav_pace,
    .read_back = sl_dav_read_back,
    .remove_folder = dav_remove_folder,
};
