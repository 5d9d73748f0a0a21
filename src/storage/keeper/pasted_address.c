/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses server addresses in the notations of SSH commands, Nextcloud and the common S3 providers.
 */
#include "keeper/pasted_address.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keeper/internal.h"

#define WHITESPACE          " \t\r\n"
/* Formats into an array, and yields false if the text does not fit. */
#define TRY_FORMAT(to, ...) ((size_t)snprintf(to, sizeof(to), __VA_ARGS__) < sizeof(to))

static sl_rc fail_unless_address_valid(bool valid, struct sl_err *err)
{
    return valid ? SL_OK
                 : sl_fail(err, SL_E_USAGE,
                           _("this is not a server's address\n"
                             "  copy the SFTP, WebDAV or S3 address from your provider's page"));
}

static bool has_prefix_nocase(const char *text, const char *prefix)
{
    return strncasecmp(text, prefix, strlen(prefix)) == 0;
}

static void set_scheme(struct sl_net_url *u, const char *scheme)
{
    (void)snprintf(u->scheme, sizeof u->scheme, "%s", scheme);
}

static bool append_with_separator(char *to, size_t capacity, const char *separator,
                                  const char *text)
{
    size_t used = strlen(to);

    return (size_t)snprintf(to + used, capacity - used, "%s%s", separator, text) < capacity - used;
}

static bool append_to_path(struct sl_net_url *u, const char *folder)
{
    for (size_t len = strlen(u->path); len > 0 && u->path[len - 1] == '/'; len--)
        u->path[len - 1] = '\0';
    return append_with_separator(u->path, sizeof u->path, "/", folder + strspn(folder, "/"));
}

/* A label that the user already gave keeps its value. Returns false if the labels become too
 * long. */
static bool add_label_if_absent(struct sl_pasted_address *p, const char *name, const char *value)
{
    char given[2];

    sl_keeper_get_label(p->labels, name, given, sizeof given);
    return given[0] != '\0' || value[0] == '\0' ||
           (append_with_separator(p->labels, sizeof p->labels, p->labels[0] != '\0' ? "," : "",
                                  name) &&
            append_with_separator(p->labels, sizeof p->labels, "=", value));
}

/* Parses "[account@]host[:port][/path]". The path is decoded separately, because browsers show its
 * spaces and letters unescaped. */
static sl_rc parse_schemeless_url(const char *text, struct sl_net_url *u, struct sl_err *err)
{
    char server[SL_PASTED_ADDRESS_MAX];
    size_t len = strcspn(text, "/");

    SL_TRY(fail_unless_address_valid(TRY_FORMAT(server, "sftp://%.*s", (int)len, text), err));
    SL_TRY(sl_net_url_parse(server, u, err));
    return fail_unless_address_valid(
        sl_net_url_percent_decode(sl_view_of(text + len), u->path, sizeof u->path), err);
}

/* ---- parsing scp addresses, and ssh or sftp commands ---- */

static bool parse_port(const char *text, struct sl_net_url *u)
{
    uint64_t port = sl_view_number(sl_view_of(text));

    if (text[strspn(text, "0123456789")] != '\0' || port == 0 || port > UINT16_MAX)
        return false;
    u->port = (unsigned)port;
    return true;
}

/* Parses scp's notation "[account@]host[:folder]". A number after the colon is a port. */
static sl_rc parse_scp_address(char *text, struct sl_net_url *u, struct sl_err *err)
{
    char *bracket = strchr(text, ']'), *colon = strchr(bracket != NULL ? bracket : text, ':');

    /* "account:password@host" also takes this branch, where the URL parser rejects it. */
    if (colon == NULL || memchr(colon, '@', strcspn(colon, "/")) != NULL)
        return parse_schemeless_url(text, u, err);
    *colon = '\0';
    SL_TRY(parse_schemeless_url(text, u, err));
    const char *folder = colon + 1;
    if (parse_port(folder, u))
        return SL_OK;
    SL_TRY(fail_unless_address_valid(
        TRY_FORMAT(u->path, "%s", folder[0] == '/' ? "" : SL_SFTP_HOME), err));
    return fail_unless_address_valid(append_to_path(u, folder + (folder[0] == '~')), err);
}

/* Parses the arguments of an ssh or sftp command. An unknown option, such as a jump host, is an
 * error. */
static sl_rc parse_ssh_arguments(char *text, struct sl_net_url *u, struct sl_err *err)
{
    const char *port = NULL, *account = NULL;
    char *rest = NULL, *server = NULL;

    for (char *at = strtok_r(text, " ", &rest); at != NULL; at = strtok_r(NULL, " ", &rest)) {
        if (at[0] != '-' || at[1] == '\0') {
            SL_TRY(fail_unless_address_valid(server == NULL, err));
            server = at;
            continue;
        }
        const char *value = at[2] != '\0' ? at + 2 : strtok_r(NULL, " ", &rest);
        if (value == NULL)
            return fail_unless_address_valid(false, err);
        if (at[1] == 'p' || at[1] == 'P')
            port = value;
        else if (at[1] == 'o' && has_prefix_nocase(value, "Port="))
            port = value + strlen("Port=");
        else if (at[1] == 'l')
            account = value;
        else
            /* The option -i is ignored, because the key is given with the credentials. */
            SL_TRY(fail_unless_address_valid(at[1] == 'i', err));
    }
    if (server == NULL)
        return fail_unless_address_valid(false, err);
    const char *url = strstr(server, "://");
    SL_TRY(url != NULL ? parse_schemeless_url(url + 3, u, err) : parse_scp_address(server, u, err));
    return fail_unless_address_valid((port == NULL || parse_port(port, u)) &&
                                         (account == NULL || TRY_FORMAT(u->user, "%s", account)),
                                     err);
}

/* ---- finding the bucket and region in an S3 provider's address ---- */

static const struct provider {
    const char *domain;
    /* If true, the host is [BUCKET.]s3[.REGION].DOMAIN. Otherwise it is [BUCKET.]REGION.DOMAIN. */
    bool has_s3_in_host;
    const char *region; /* NULL: the region is part of the host name */
} PROVIDERS[] = {
    { ".amazonaws.com", true, NULL },
    { ".backblazeb2.com", true, NULL },
    { ".wasabisys.com", true, NULL },
    { ".scw.cloud", true, NULL },
    { ".io.cloud.ovh.net", true, NULL },
    { ".digitaloceanspaces.com", false, NULL },
    { ".your-objectstorage.com", false, NULL },
    { ".linodeobjects.com", false, NULL },
    { ".eu.r2.cloudflarestorage.com", false, "auto" },
    { ".r2.cloudflarestorage.com", false, "auto" },
    { ".googleapis.com", false, "auto" },
};

/* Returns where the endpoint begins in `host`, after any bucket; NULL for an unknown provider. */
static const char *find_s3_endpoint(const char *host, const struct provider **ret)
{
    for (size_t i = 0; i < sizeof PROVIDERS / sizeof *PROVIDERS; i++) {
        const struct provider *provider = &PROVIDERS[i];
        size_t len = strlen(host), domain_len = strlen(provider->domain);
        if (len <= domain_len || strcmp(host + len - domain_len, provider->domain) != 0)
            continue;
        *ret = provider;
        for (size_t at = len - domain_len; at-- > 0;)
            if ((at == 0 || host[at - 1] == '.') &&
                (!provider->has_s3_in_host || has_prefix_nocase(host + at, "s3.") ||
                 has_prefix_nocase(host + at, "s3-")))
                return host + at;
    }
    return NULL;
}

/* Moves the bucket from the host name to the path, and adds the region as a label. */
static bool normalise_s3_address(struct sl_pasted_address *p)
{
    const struct sl_net_url given = p->url;
    const struct provider *provider = NULL;
    const char *endpoint = find_s3_endpoint(given.host, &provider);
    char subdomain[sizeof given.host];

    set_scheme(&p->url, "s3");
    /* A bare "s3://BUCKET" is rejected, because it does not name the provider. */
    if (endpoint == NULL)
        return strpbrk(given.host, ".:") != NULL || given.port != 0 ||
               sl_net_url_is_loopback(&given);
    if (!TRY_FORMAT(subdomain, "%.*s", (int)(strlen(endpoint) - strlen(provider->domain)),
                    endpoint))
        return false;
    const char *dot = strrchr(subdomain, '.'), *region = dot != NULL ? dot + 1 : subdomain;
    if (dot == NULL && provider->has_s3_in_host)
        region += strnlen(subdomain, strlen("s3-"));
    return add_label_if_absent(p, "region", provider->region != NULL ? provider->region : region) &&
           TRY_FORMAT(p->url.host, "%s", endpoint) &&
           (endpoint == given.host ||
            TRY_FORMAT(p->url.path, "/%.*s%s", (int)(endpoint - given.host - 1), given.host,
                       given.path));
}

/* ---- turning the address of a Nextcloud page into a WebDAV address ---- */

/* Returns where one of Nextcloud's own pages begins in the path, or NULL. */
static char *find_nextcloud_web_ui_path(char *path)
{
    static const char *const pages[] = { "/index.php/apps/", "/index.php/login", "/apps/files",
                                         "/apps/dashboard" };
    char *found = NULL;

    for (size_t i = 0; i < sizeof pages / sizeof *pages && found == NULL; i++)
        found = strstr(path, pages[i]);
    return found;
}

static bool normalise_webdav_address(struct sl_net_url *u, struct sl_view query)
{
    static const char files[] = "/remote.php/dav/files/";
    const char *account = strstr(u->path, files);
    char *page = find_nextcloud_web_ui_path(u->path), folder[sizeof u->path] = "";

    if (account != NULL && u->user[0] == '\0') {
        account += strlen(files);
        return TRY_FORMAT(folder, "%.*s", (int)strcspn(account, "/"), account) &&
               TRY_FORMAT(u->user, "%s", folder);
    }
    if (page == NULL || sl_keeper_is_webdav_path(u->path))
        return true;
    while (query.len > 0) {
        struct sl_view value = sl_view_until(&query, '&');
        if (sl_view_is(sl_view_until(&value, '='), "dir") &&
            !sl_net_url_percent_decode(value, folder, sizeof folder))
            return false;
    }
    /* Nextcloud's path remote.php/webdav is used because it needs no user id, which may differ from
     * the login name. */
    *page = '\0';
    return append_to_path(u, "remote.php/webdav") && append_to_path(u, folder);
}

/* ---- parsing a server address of any protocol ---- */

static const char *guess_protocol(struct sl_net_url *u, const char *fallback)
{
    const struct provider *provider = NULL;

    if (find_s3_endpoint(u->host, &provider) != NULL || has_prefix_nocase(u->host, "s3."))
        return "s3";
    if (sl_keeper_is_webdav_path(u->path) || find_nextcloud_web_ui_path(u->path) != NULL ||
        has_prefix_nocase(u->host, "webdav.") || has_prefix_nocase(u->host, "dav."))
        return "webdav";
    return has_prefix_nocase(u->host, "sftp.") || u->port == 22 ? "sftp" : fallback;
}

static sl_rc parse_pasted_url(char *text, const char *kind, struct sl_pasted_address *p,
                              struct sl_err *err)
{
    static const struct scheme {
        const char *prefix, *kind;
        bool tls;
    } schemes[] = {
        { "sftp://", "sftp", false },
        { "ssh://", "sftp", false },
        { "s3://", "s3", true },
        { "davs://", "webdav", true },
        { "dav://", "webdav", false },
        { "keep://", "keep", true },
        { "webdavs://", "webdav", true },
        { "webdav://", "webdav", false },
        { "https://", NULL, true },
        { "http://", NULL, false },
        { "", NULL, true },
    };
    const struct scheme *s = schemes;

    while (!has_prefix_nocase(text, s->prefix))
        s++;
    SL_TRY(fail_unless_address_valid(s->prefix[0] != '\0' || strstr(text, "://") == NULL, err));
    text[strcspn(text, "#")] = '\0';
    char *query = strchr(text, '?');
    if (query != NULL)
        *query++ = '\0';
    SL_TRY(parse_schemeless_url(text + strlen(s->prefix), &p->url, err));
    kind = s->kind != NULL ? s->kind : guess_protocol(&p->url, kind);
    if (strcmp(kind, "s3") == 0)
        return fail_unless_address_valid(normalise_s3_address(p) &&
                                             (!has_prefix_nocase(text, "https:") ||
                                              !sl_net_url_is_loopback(&p->url) ||
                                              add_label_if_absent(p, "tls", "yes")),
                                         err);
    bool webdav = strcmp(kind, "webdav") == 0;
    set_scheme(&p->url, !webdav ? kind : s->tls ? "davs" : "dav");
    return fail_unless_address_valid(
        !webdav || normalise_webdav_address(&p->url, sl_view_of(query != NULL ? query : "")), err);
}

static sl_rc parse_address_line(char *text, const char *kind, struct sl_pasted_address *p,
                                struct sl_err *err)
{
    text += strspn(text, WHITESPACE "$<\"'`");
    for (size_t len = strlen(text); len > 0 && strchr(WHITESPACE ">\"'`", text[len - 1]) != NULL;
         len--)
        text[len - 1] = '\0';
    char *tokens = strstr(text, "write=");
    /* In an invitation, credentials follow the address. They are cut off here. */
    if (has_prefix_nocase(text, "keep://") && tokens != NULL)
        text[strcspn(text, WHITESPACE)] = '\0';
    SL_TRY(fail_unless_address_valid(
        text[0] != '\0' && text[0] != '/' && strpbrk(text, "\r\n") == NULL, err));
    char *labels = text + sl_keeper_labels_offset(text);
    SL_TRY(
        fail_unless_address_valid(TRY_FORMAT(p->labels, "%s", labels + (labels[0] == ',')), err));
    *labels = '\0';
    if (has_prefix_nocase(text, "sftp ") || has_prefix_nocase(text, "ssh "))
        return parse_ssh_arguments(text + strcspn(text, " "), &p->url, err);
    const char *separator = text + strcspn(text, "@:/");
    bool scp =
        separator[0] == '@' || (separator[0] == ':' && (separator[1] < '0' || separator[1] > '9'));
    return scp && strstr(text, "://") == NULL ? parse_scp_address(text, &p->url, err)
                                              : parse_pasted_url(text, kind, p, err);
}

sl_rc sl_pasted_address_parse(struct sl_view text, const char *default_protocol,
                              struct sl_pasted_address *ret, struct sl_err *err)
{
    char line[SL_PASTED_ADDRESS_MAX + 1] = "";
    struct sl_pasted_address p = { 0 };

    if (text.len == 0 || text.len > SL_PASTED_ADDRESS_MAX ||
        memchr(text.at, '\0', text.len) != NULL)
        return fail_unless_address_valid(false, err);
    memcpy(line, text.at, text.len);
    sl_rc rc = parse_address_line(line, default_protocol, &p, err);
    sl_wipe(line, sizeof line);
    SL_TRY(rc);
    if (strcmp(p.url.scheme, "sftp") == 0 && p.url.path[0] == '\0')
        memcpy(p.url.path, SL_SFTP_HOME, sizeof SL_SFTP_HOME);
    *ret = p;
    return SL_OK;
}

sl_rc sl_pasted_address_complete(struct sl_pasted_address *p, const char *account,
                                 const char *folder, struct sl_err *err)
{
    if (folder[0] == '/' && strcmp(p->url.path, SL_SFTP_HOME) == 0)
        p->url.path[0] = '\0';
    return fail_unless_address_valid(
        (account[0] == '\0' || TRY_FORMAT(p->url.user, "%s", account)) &&
            (folder[0] == '\0' || append_to_path(&p->url, folder)),
        err);
}

sl_rc sl_pasted_address_to_keeper(const struct sl_pasted_address *p, struct sl_keeper_info *ret,
                                  struct sl_err *err)
{
    const struct sl_net_url *u = &p->url;
    char account[3 * sizeof u->user], path[3 * sizeof u->path], port[16] = "";
    struct sl_view folder = sl_view_of(u->path);
    bool is_ipv6 = strchr(u->host, ':') != NULL;

    while (folder.len > 1 && folder.at[folder.len - 1] == '/')
        folder.len--;
    memcpy(ret->labels, p->labels, sizeof p->labels);
    return fail_unless_address_valid(
        sl_net_url_percent_encode(sl_view_of(u->user), false, account, sizeof account) &&
            sl_net_url_percent_encode(folder, true, path, sizeof path) &&
            (u->port == 0 || TRY_FORMAT(port, ":%u", u->port)) &&
            TRY_FORMAT(ret->url, "%s://%s%s%s%s%s%s%s", u->scheme, account,
                       account[0] != '\0' ? "@" : "", is_ipv6 ? "[" : "", u->host,
                       is_ipv6 ? "]" : "", port, path),
        err);
}
