/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts server addresses from the notations of providers and other programs (https://, ssh://,
 * user@host:/path) to a keeper's URL. An address is converted only if it is unambiguous.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keeper/internal.h"
#include "net/net.h"

#define SHOWN_MAX 200u

static sl_rc format_url(char url[SL_KEEPER_URL_MAX + 1], const char *scheme, const char *rest,
                        struct sl_err *err)
{
    int len = snprintf(url, SL_KEEPER_URL_MAX + 1, "%s%s", scheme, rest);

    if (len < 0 || (size_t)len > SL_KEEPER_URL_MAX)
        return sl_fail(err, SL_E_USAGE, _("a keeper's address is over %u bytes long"),
                       SL_KEEPER_URL_MAX);
    return SL_OK;
}

/* Looks for the path components that Nextcloud and most other servers use for WebDAV. */
bool sl_keeper_is_webdav_path(const char *path)
{
    static const char *const folders[] = { "/remote.php", "/dav", "/webdav" };

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        const char *at = strstr(path, folders[i]);
        size_t len = strlen(folders[i]);
        if (at != NULL && (at[len] == '/' || at[len] == '\0'))
            return true;
    }
    return false;
}

/* An http:// or https:// URL can mean WebDAV or S3, so it is accepted only if its path indicates
 * WebDAV. */
static sl_rc convert_http_url_to_webdav(char url[SL_KEEPER_URL_MAX + 1], const char *scheme,
                                        const char *rest, struct sl_err *err)
{
    char printable[SL_ESCAPED_BYTES(SHOWN_MAX)];
    struct sl_net_url u;

    SL_TRY(format_url(url, scheme, rest, err));
    /* The parser rejects a URL with a password, so the message below can show the URL. */
    SL_TRY(sl_net_url_parse(url, &u, err));
    if (sl_keeper_is_webdav_path(rest))
        return SL_OK;
    (void)sl_message_escape(sl_view_of(url), printable, sizeof printable);
    return sl_fail(err, SL_E_USAGE,
                   _("a keeper's address must name the server's protocol\n"
                     "  for WebDAV, such as Nextcloud: %s\n"
                     "  for S3: s3://%s/BUCKET"),
                   printable, u.host);
}

/* Converts "user@host:/folder", the notation of scp and sshfs, to an sftp:// URL. */
static sl_rc convert_scp_address(char url[SL_KEEPER_URL_MAX + 1], const char *text,
                                 struct sl_err *err)
{
    const char *colon = strstr(text, ":/");
    char rest[SL_KEEPER_URL_MAX + 1], printable[SL_ESCAPED_BYTES(SHOWN_MAX)];

    if (colon == NULL || colon == text || colon[2] == '/' || strchr(text, '/') < colon)
        return SL_OK;
    (void)snprintf(rest, sizeof rest, "%.*s%s", (int)(colon - text), text, colon + 1);
    if (memchr(text, '@', (size_t)(colon - text)) != NULL)
        return format_url(url, "sftp://", rest, err);
    (void)sl_message_escape(sl_view_of(rest), printable, sizeof printable);
    return sl_fail(err, SL_E_USAGE,
                   _("the address of a folder on a server needs an account: sftp://ACCOUNT@%s"),
                   printable);
}

sl_rc sl_keeper_normalise_url(char url[SL_KEEPER_URL_MAX + 1], struct sl_err *err)
{
    static const struct {
        const char *alias, *canonical;
        bool is_http;
    } schemes[] = {
        { "webdavs://", "davs://", false }, { "webdav://", "dav://", false },
        { "ssh://", "sftp://", false },     { "https://", "davs://", true },
        { "http://", "dav://", true },
    };
    char text[SL_KEEPER_URL_MAX + 1];

    memcpy(text, url, sizeof text);
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++) {
        size_t len = strlen(schemes[i].alias);
        if (strncasecmp(text, schemes[i].alias, len) != 0)
            continue;
        if (schemes[i].is_http)
            return convert_http_url_to_webdav(url, schemes[i].canonical, text + len, err);
        return format_url(url, schemes[i].canonical, text + len, err);
    }
    bool has_sftp_prefix = strncmp(text, "sftp:", 5) == 0 && strncmp(text, "sftp://", 7) != 0;
    return url[0] == '/' || url[0] == '@'
               ? SL_OK
               : convert_scp_address(url, text + (has_sftp_prefix ? 5 : 0), err);
}
