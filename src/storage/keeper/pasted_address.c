/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the notations of SSH commands, Nextcloud and the common S3 providers. See pasted_address.h.
 */
#include "keeper/pasted_address.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keeper/internal.h"

#define BLANKS        " \t\r\n"
/* Formats into an array, and yields false if the text does not fit. */
#define FITS(to, ...) ((size_t)snprintf(to, sizeof(to), __VA_ARGS__) < sizeof(to))

static sl_rc understood(bool yes, struct sl_err *err)
{
    return yes ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("this is not a server's address\n"
                           "  copy the SFTP, WebDAV or S3 address from your provider's page"));
}

static bool begins(const char *text, const char *with)
{
    return strncasecmp(text, with, strlen(with)) == 0;
}

static void set_scheme(struct sl_url *u, const char *scheme)
{
    (void)snprintf(u->scheme, sizeof u->scheme, "%s", scheme);
}

static bool append(char *to, size_t room, const char *separator, const char *text)
{
    size_t used = strlen(to);

    return (size_t)snprintf(to + used, room - used, "%s%s", separator, text) < room - used;
}

static bool add_folder(struct sl_url *u, const char *folder)
{
    for (size_t len = strlen(u->path); len > 0 && u->path[len - 1] == '/'; len--)
        u->path[len - 1] = '\0';
    return append(u->path, sizeof u->path, "/", folder + strspn(folder, "/"));
}

/* A label that the user gave is kept. */
static bool add_label(struct sl_pasted *p, const char *name, const char *value)
{
    char given[2];

    sl_keeper_label(p->labels, name, given, sizeof given);
    return given[0] != '\0' || value[0] == '\0' ||
           (append(p->labels, sizeof p->labels, p->labels[0] != '\0' ? "," : "", name) &&
            append(p->labels, sizeof p->labels, "=", value));
}

/* "[account@]host[:port][/path]". Browsers show a path with its spaces and letters unescaped. */
static sl_rc read_location(const char *text, struct sl_url *u, struct sl_err *err)
{
    char server[SL_PASTED_MAX];
    size_t len = strcspn(text, "/");

    SL_TRY(understood(FITS(server, "sftp://%.*s", (int)len, text), err));
    SL_TRY(sl_url_read(server, u, err));
    return understood(sl_url_unescape(sl_view_of(text + len), u->path, sizeof u->path), err);
}

/* ---- SSH ---- */

static bool read_port(const char *text, struct sl_url *u)
{
    uint64_t port = sl_view_number(sl_view_of(text));

    if (text[strspn(text, "0123456789")] != '\0' || port == 0 || port > UINT16_MAX)
        return false;
    u->port = (unsigned)port;
    return true;
}

/* "[account@]host[:folder]", as scp has it. A number in the folder's place is a port. */
static sl_rc read_scp(char *text, struct sl_url *u, struct sl_err *err)
{
    char *bracket = strchr(text, ']'), *colon = strchr(bracket != NULL ? bracket : text, ':');

    if (colon == NULL || memchr(colon, '@', strcspn(colon, "/")) != NULL) /* refuses a password */
        return read_location(text, u, err);
    *colon = '\0';
    SL_TRY(read_location(text, u, err));
    const char *folder = colon + 1;
    if (read_port(folder, u))
        return SL_OK;
    SL_TRY(understood(FITS(u->path, "%s", folder[0] == '/' ? "" : SL_SFTP_HOME), err));
    return understood(add_folder(u, folder + (folder[0] == '~')), err);
}

/* The arguments of ssh or sftp. An unknown option, such as a jump host, is never skipped. */
static sl_rc read_command(char *text, struct sl_url *u, struct sl_err *err)
{
    const char *port = NULL, *account = NULL;
    char *rest = NULL, *server = NULL;

    for (char *at = strtok_r(text, " ", &rest); at != NULL; at = strtok_r(NULL, " ", &rest)) {
        if (at[0] != '-' || at[1] == '\0') {
            SL_TRY(understood(server == NULL, err));
            server = at;
            continue;
        }
        const char *value = at[2] != '\0' ? at + 2 : strtok_r(NULL, " ", &rest);
        if (value == NULL)
            return understood(false, err);
        if (at[1] == 'p' || at[1] == 'P')
            port = value;
        else if (at[1] == 'o' && begins(value, "Port="))
            port = value + strlen("Port=");
        else if (at[1] == 'l')
            account = value;
        else
            SL_TRY(understood(at[1] == 'i', err)); /* the key is one of the credentials */
    }
    if (server == NULL)
        return understood(false, err);
    const char *url = strstr(server, "://");
    SL_TRY(url != NULL ? read_location(url + 3, u, err) : read_scp(server, u, err));
    return understood((port == NULL || read_port(port, u)) &&
                          (account == NULL || FITS(u->user, "%s", account)),
                      err);
}

/* ---- S3 ---- */

static const struct provider {
    const char *domain;
    bool says_s3;       /* [BUCKET.]s3[.REGION].DOMAIN; otherwise [BUCKET.]REGION.DOMAIN */
    const char *region; /* NULL: it is in the host name */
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
static const char *find_endpoint(const char *host, const struct provider **ret)
{
    for (size_t i = 0; i < sizeof PROVIDERS / sizeof *PROVIDERS; i++) {
        const struct provider *one = &PROVIDERS[i];
        size_t len = strlen(host), tail = strlen(one->domain);
        if (len <= tail || strcmp(host + len - tail, one->domain) != 0)
            continue;
        *ret = one;
        for (size_t at = len - tail; at-- > 0;)
            if ((at == 0 || host[at - 1] == '.') &&
                (!one->says_s3 || begins(host + at, "s3.") || begins(host + at, "s3-")))
                return host + at;
    }
    return NULL;
}

/* Moves the bucket from the host name to the path, and notes the region. */
static bool read_s3(struct sl_pasted *p)
{
    const struct sl_url given = p->url;
    const struct provider *provider = NULL;
    const char *endpoint = find_endpoint(given.host, &provider);
    char head[sizeof given.host];

    set_scheme(&p->url, "s3");
    if (endpoint == NULL) /* "s3://BUCKET" does not say at which provider the bucket is */
        return strpbrk(given.host, ".:") != NULL || given.port != 0 || sl_url_is_loopback(&given);
    if (!FITS(head, "%.*s", (int)(strlen(endpoint) - strlen(provider->domain)), endpoint))
        return false;
    const char *dot = strrchr(head, '.'), *region = dot != NULL ? dot + 1 : head;
    if (dot == NULL && provider->says_s3)
        region += strnlen(head, strlen("s3-"));
    return add_label(p, "region", provider->region != NULL ? provider->region : region) &&
           FITS(p->url.host, "%s", endpoint) &&
           (endpoint == given.host ||
            FITS(p->url.path, "/%.*s%s", (int)(endpoint - given.host - 1), given.host, given.path));
}

/* ---- WebDAV ---- */

/* Returns where one of Nextcloud's own pages begins in the path, or NULL. */
static char *nextcloud_page(char *path)
{
    static const char *const pages[] = { "/index.php/apps/", "/index.php/login", "/apps/files",
                                         "/apps/dashboard" };
    char *found = NULL;

    for (size_t i = 0; i < sizeof pages / sizeof *pages && found == NULL; i++)
        found = strstr(path, pages[i]);
    return found;
}

static bool read_webdav(struct sl_url *u, struct sl_view query)
{
    static const char files[] = "/remote.php/dav/files/";
    const char *account = strstr(u->path, files);
    char *page = nextcloud_page(u->path), folder[sizeof u->path] = "";

    if (account != NULL && u->user[0] == '\0') {
        account += strlen(files);
        return FITS(folder, "%.*s", (int)strcspn(account, "/"), account) &&
               FITS(u->user, "%s", folder);
    }
    if (page == NULL || sl_keeper_leads_to_dav(u->path))
        return true;
    while (query.len > 0) {
        struct sl_view value = sl_view_until(&query, '&');
        if (sl_view_is(sl_view_until(&value, '='), "dir") &&
            !sl_url_unescape(value, folder, sizeof folder))
            return false;
    }
    *page = '\0'; /* this form needs no user id, which may differ from the login name */
    return add_folder(u, "remote.php/webdav") && add_folder(u, folder);
}

/* ---- any address ---- */

static const char *guess_kind(struct sl_url *u, const char *otherwise)
{
    const struct provider *provider = NULL;

    if (find_endpoint(u->host, &provider) != NULL || begins(u->host, "s3."))
        return "s3";
    if (sl_keeper_leads_to_dav(u->path) || nextcloud_page(u->path) != NULL ||
        begins(u->host, "webdav.") || begins(u->host, "dav."))
        return "webdav";
    return begins(u->host, "sftp.") || u->port == 22 ? "sftp" : otherwise;
}

static sl_rc read_url(char *text, const char *kind, struct sl_pasted *p, struct sl_err *err)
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

    while (!begins(text, s->prefix))
        s++;
    SL_TRY(understood(s->prefix[0] != '\0' || strstr(text, "://") == NULL, err));
    text[strcspn(text, "#")] = '\0';
    char *query = strchr(text, '?');
    if (query != NULL)
        *query++ = '\0';
    SL_TRY(read_location(text + strlen(s->prefix), &p->url, err));
    kind = s->kind != NULL ? s->kind : guess_kind(&p->url, kind);
    if (strcmp(kind, "s3") == 0)
        return understood(read_s3(p) && (!begins(text, "https:") || !sl_url_is_loopback(&p->url) ||
                                         add_label(p, "tls", "yes")),
                          err);
    bool webdav = strcmp(kind, "webdav") == 0;
    set_scheme(&p->url, !webdav ? kind : s->tls ? "davs" : "dav");
    return understood(!webdav || read_webdav(&p->url, sl_view_of(query != NULL ? query : "")), err);
}

static sl_rc read_line(char *text, const char *kind, struct sl_pasted *p, struct sl_err *err)
{
    text += strspn(text, BLANKS "$<\"'`");
    for (size_t len = strlen(text); len > 0 && strchr(BLANKS ">\"'`", text[len - 1]) != NULL; len--)
        text[len - 1] = '\0';
    char *tokens = strstr(text, "write=");
    if (begins(text, "keep://") && tokens != NULL) /* an invitation: the rest is credentials */
        text[strcspn(text, BLANKS)] = '\0';
    SL_TRY(understood(text[0] != '\0' && text[0] != '/' && strpbrk(text, "\r\n") == NULL, err));
    char *labels = text + sl_keeper_labels_at(text);
    SL_TRY(understood(FITS(p->labels, "%s", labels + (labels[0] == ',')), err));
    *labels = '\0';
    if (begins(text, "sftp ") || begins(text, "ssh "))
        return read_command(text + strcspn(text, " "), &p->url, err);
    const char *sign = text + strcspn(text, "@:/");
    bool scp = sign[0] == '@' || (sign[0] == ':' && (sign[1] < '0' || sign[1] > '9'));
    return scp && strstr(text, "://") == NULL ? read_scp(text, &p->url, err)
                                              : read_url(text, kind, p, err);
}

sl_rc sl_pasted_read(struct sl_view text, const char *kind, struct sl_pasted *ret,
                     struct sl_err *err)
{
    char line[SL_PASTED_MAX + 1] = "";
    struct sl_pasted p = { 0 };

    if (text.len == 0 || text.len > SL_PASTED_MAX || memchr(text.at, '\0', text.len) != NULL)
        return understood(false, err);
    memcpy(line, text.at, text.len);
    sl_rc rc = read_line(line, kind, &p, err);
    sl_wipe(line, sizeof line);
    SL_TRY(rc);
    if (strcmp(p.url.scheme, "sftp") == 0 && p.url.path[0] == '\0')
        memcpy(p.url.path, SL_SFTP_HOME, sizeof SL_SFTP_HOME);
    *ret = p;
    return SL_OK;
}

sl_rc sl_pasted_complete(struct sl_pasted *p, const char *account, const char *folder,
                         struct sl_err *err)
{
    if (folder[0] == '/' && strcmp(p->url.path, SL_SFTP_HOME) == 0)
        p->url.path[0] = '\0';
    return understood((account[0] == '\0' || FITS(p->url.user, "%s", account)) &&
                          (folder[0] == '\0' || add_folder(&p->url, folder)),
                      err);
}

sl_rc sl_pasted_write(const struct sl_pasted *p, struct sl_keeper_info *ret, struct sl_err *err)
{
    const struct sl_url *u = &p->url;
    char account[3 * sizeof u->user], path[3 * sizeof u->path], port[16] = "";
    struct sl_view folder = sl_view_of(u->path);
    bool six = strchr(u->host, ':') != NULL;

    while (folder.len > 1 && folder.at[folder.len - 1] == '/')
        folder.len--;
    memcpy(ret->labels, p->labels, sizeof p->labels);
    return understood(sl_url_escape(sl_view_of(u->user), false, account, sizeof account) &&
                          sl_url_escape(folder, true, path, sizeof path) &&
                          (u->port == 0 || FITS(port, ":%u", u->port)) &&
                          FITS(ret->url, "%s://%s%s%s%s%s%s%s", u->scheme, account,
                               account[0] != '\0' ? "@" : "", six ? "[" : "", u->host,
                               six ? "]" : "", port, path),
                      err);
}
