/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises a link to a cloud drive by its provider's domain, or by the path of a Nextcloud share.
 */
#include "keeper/cloud_link.h"

#include <string.h>
#include <strings.h>

#define SHARE_TOKEN_MIN 15u

static const char *const DOMAINS[] = {
    "1drv.ms",
    "app.box.com",
    "cloud.mail.ru",
    "db.tt",
    "disk.yandex.com",
    "disk.yandex.ru",
    "docs.google.com",
    "drive.google.com",
    "drive.proton.me",
    "dropbox.com",
    "dropboxusercontent.com",
    "filemail.com",
    "frame.io",
    "icloud.com",
    "mediafire.com",
    "mega.co.nz",
    "mega.io",
    "mega.nz",
    "onedrive.com",
    "onedrive.live.com",
    "pan.baidu.com",
    "pcloud.com",
    "pcloud.link",
    "sharepoint.com",
    "swisstransfer.com",
    "sync.com",
    "terabox.com",
    "tresorit.com",
    "we.tl",
    "wetransfer.com",
    "yadi.sk",
};

static bool is_in_domain(const char *host, const char *domain)
{
    if (strlen(host) < strlen(domain))
        return false;
    const char *end = host + strlen(host) - strlen(domain);
    return strcasecmp(end, domain) == 0 && (end == host || end[-1] == '.');
}

/* Nextcloud and ownCloud run on any host, and their shared links contain "/s/TOKEN". */
static bool is_nextcloud_shared_link_path(const char *path)
{
    const char *share = strstr(path, "/s/");

    return share != NULL && strcspn(share + strlen("/s/"), "/") >= SHARE_TOKEN_MIN;
}

bool sl_cloud_link_is_file_sharing_url(const struct sl_net_url *url)
{
    /* Some of these providers also have a server that can be a keeper: ewebdav.pcloud.com. */
    if (strstr(url->host, "webdav.") != NULL || strstr(url->host, ".s4.") != NULL)
        return false;
    for (size_t i = 0; i < sizeof DOMAINS / sizeof *DOMAINS; i++)
        if (is_in_domain(url->host, DOMAINS[i]))
            return true;
    return is_nextcloud_shared_link_path(url->path);
}
