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

static sl_rc respell(char url[SL_KEEPER_URL_MAX + 1], const char *scheme, const char *rest,
                     struct sl_err *err)
{
    int len = snprintf(url, SL_KEEPER_URL_MAX + 1, "%s%s", scheme, rest);

    if (len < 0 || (size_t)len > SL_KEEPER_URL_MAX)
        return sl_fail(err, SL_E_USAGE, _("a keeper's address is over %u bytes long"),
                       SL_KEEPER_URL_MAX);
    return SL_OK;
}

/* The folders by which Nextcloud, and most others, show that they speak WebDAV. */
bool sl_keeper_leads_to_dav(const char *rest)
{
    static const char *const folders[] = { "/remote.php", "/dav", "/webdav" };

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        const char *at = strstr(rest, folders[i]);
        size_t len = strlen(folders[i]);
        if (at != NULL && (at[len] == '/' || at[len] == '\0'))
            return true;
    }
    return false;
}

/* Both WebDAV and S3 are spoken there. */
static sl_rc from_web(char url[SL_KEEPER_URL_MAX + 1], const char *scheme, const char *rest,
                      struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(SHOWN_MAX)];
    struct sl_url u;

    SL_TRY(respell(url, scheme, rest, err));
    SL_TRY(sl_url_read(url, &u, err)); /* without a password: it can be shown */
    if (sl_keeper_leads_to_dav(rest))
        return SL_OK;
    (void)sl_plain(sl_view_of(url), shown, sizeof shown);
    return sl_fail(err, SL_E_USAGE,
                   _("a keeper's address must name the server's protocol\n"
                     "  for WebDAV, such as Nextcloud: %s\n"
                     "  for S3: s3://%s/BUCKET"),
                   shown, u.host);
}

/* "film@host:/folder", as scp and sshfs have it. */
static sl_rc from_scp(char url[SL_KEEPER_URL_MAX + 1], const char *text, struct sl_err *err)
{
    const char *colon = strstr(text, ":/");
    char rest[SL_KEEPER_URL_MAX + 1], shown[SL_PLAIN_BYTES(SHOWN_MAX)];

    if (colon == NULL || colon == text || colon[2] == '/' || strchr(text, '/') < colon)
        return SL_OK;
    (void)snprintf(rest, sizeof rest, "%.*s%s", (int)(colon - text), text, colon + 1);
    if (memchr(text, '@', (size_t)(colon - text)) != NULL)
        return respell(url, "sftp://", rest, err);
    (void)sl_plain(sl_view_of(rest), shown, sizeof shown);
    return sl_fail(err, SL_E_USAGE,
                   _("the address of a folder on a server needs an account: sftp://ACCOUNT@%s"),
                   shown);
}

sl_rc sl_keeper_spell(char url[SL_KEEPER_URL_MAX + 1], struct sl_err *err)
{
    static const struct {
        const char *theirs, *ours;
        bool web;
    } schemes[] = {
        { "webdavs://", "davs://", false }, { "webdav://", "dav://", false },
        { "ssh://", "sftp://", false },     { "https://", "davs://", true },
        { "http://", "dav://", true },
    };
    char text[SL_KEEPER_URL_MAX + 1];

    memcpy(text, url, sizeof text);
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++) {
        size_t len = strlen(schemes[i].theirs);
        if (strncasecmp(text, schemes[i].theirs, len) != 0)
            continue;
        if (schemes[i].web)
            return from_web(url, schemes[i].ours, text + len, err);
        return respell(url, schemes[i].ours, text + len, err);
    }
    bool named = strncmp(text, "sftp:", 5) == 0 && strncmp(text, "sftp://", 7) != 0;
    return url[0] == '/' || url[0] == '@' ? SL_OK : from_scp(url, text + (named ? 5 : 0), err);
}
