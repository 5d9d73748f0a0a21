/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests a server before it becomes a keeper, and gives each failure a reason code.
 */
#include "keeper/server_test.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keeper/credentials.h"
#include "keeper/dav.h"
#include "keeper/internal.h"
#include "keeper/sftp.h"

/* ---- servers that nobody has identified yet ---- */

static sl_rc ask_to_pin(const char *label, const char *fingerprint, const char *kind,
                        struct sl_err *err)
{
    return SL_FAIL_AS(kind, err, SL_E_REFUSED,
                      _("this server is unknown, so no credentials were sent\n"
                        "  compare its fingerprint with the one that its operator gives you\n"
                        "  only if they match, add this to the address: ,%s=%s"),
                      label, fingerprint);
}

static sl_rc show_host_key(const struct sl_keeper_at *at, const struct sl_url *u,
                           struct sl_server_test *ret, struct sl_err *err)
{
    const struct sl_ssh_at server = { .os = at->os,
                                      .net = at->net,
                                      .host = u->host,
                                      .user = u->user,
                                      .host_key = "",
                                      .port = u->port != 0 ? u->port : SL_SFTP_PORT };

    SL_TRY(sl_ssh_fingerprint(&server, ret->fingerprint, err));
    return ask_to_pin("host-key", ret->fingerprint, "unknown-key", err);
}

static sl_rc show_certificate(const struct sl_keeper_at *at, const struct sl_url *u,
                              struct sl_server_test *ret, struct sl_err *err)
{
    SL_AUTO_FREE(net) *net = NULL;
    uint8_t hash[SL_NET_FINGERPRINT];
    char url[sizeof u->host + 32];
    const struct sl_net_request request = { .method = "HEAD", .url = url };
    struct sl_net_answer answer;

    (void)snprintf(url, sizeof url,
                   strchr(u->host, ':') != NULL ? "https://[%s]:%u/" : "https://%s:%u/", u->host,
                   u->port != 0 ? u->port : 443);
    SL_TRY(sl_net_new(at->os, at->net, NULL, &net, err));
    sl_rc rc = sl_net_ask(net, &request, &answer, err);
    if (!sl_net_certificate(net, hash))
        return rc != SL_OK ? rc : SL_E_REFUSED;
    sl_hex_write((struct sl_view){ hash, sizeof hash }, ret->fingerprint);
    return ask_to_pin("pin", ret->fingerprint, "unknown-cert", err);
}

/* ---- the test ---- */

/* The first write would bind the invitation to our temporary folder. So each token only asks for
 * that folder: a valid token is told that it is missing (KEEP-7), and any other is rejected. */
static sl_rc test_invitation(struct sl_keeper_at at, struct sl_err *err)
{
    const struct sl_secret *all = at.access;

    for (enum sl_access_part part = SL_ACCESS_WRITE; part <= SL_ACCESS_AUDIT; part++) {
        SL_AUTO_FREE(secret) *token = NULL;
        SL_AUTO_FREE(keeper) *k = NULL;
        bool narrower = false;
        SL_TRY(sl_access_narrow(all, part, &token, &narrower, err));
        at.access = token;
        sl_rc rc = token != NULL ? sl_keeper_open(&at, &k, err) : SL_OK;
        if (rc != SL_E_MISSING)
            SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc remove_sftp_folders(struct sftp_keeper *k, void *unused, struct sl_err *err)
{
    char path[SFTP_PATH];

    (void)unused;
    sl_sftp_path(k, "t", path);
    (void)sl_ssh_rmdir(k->ssh, path, NULL);
    return sl_ssh_rmdir(k->ssh, k->base, err);
}

/* An account that may not delete leaves the folder behind. S3 has no folders. */
static void remove_folder(struct sl_keeper *k)
{
    char path[SL_DAV_TEXT];

    if (k->kind == &sl_keeper_sftp)
        (void)sl_sftp_do((struct sftp_keeper *)k, SFTP_WRITER, remove_sftp_folders, NULL, NULL);
    if (k->kind == &sl_keeper_dav || k->kind == &sl_keeper_davs) {
        sl_dav_path((struct dav_keeper *)k, "", path);
        sl_dav_drop((struct dav_keeper *)k, path);
    }
}

static sl_rc write_and_read(struct sl_keeper_at at, struct sl_server_test *ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_pace pace = { 0 };

    at.create = true;
    SL_TRY(sl_keeper_open(&at, &k, err));
    sl_rc rc = sl_keeper_pace(k, &pace, err);
    remove_folder(k);
    SL_TRY(rc);
    ret->left = pace.left;
    if (pace.write_ns == 0)
        return SL_FAIL_AS("cannot-write", err, SL_E_REFUSED,
                          _("the server did not store the test file: %s"), pace.no.text);
    if (pace.read_ns == 0)
        return SL_FAIL_AS("cannot-read", err, SL_E_REFUSED,
                          _("the test file was stored, but these credentials cannot read it back"));
    ret->written = true;
    return SL_OK;
}

static sl_rc make_absolute(const struct sl_keeper_at *at, struct sl_pasted *place,
                           struct sl_err *err)
{
    const struct sl_url given = place->url;
    const size_t len = strlen(SL_SFTP_HOME);

    if (strcmp(given.scheme, "sftp") != 0 || strncmp(given.path, SL_SFTP_HOME, len) != 0 ||
        (given.path[len] != '/' && given.path[len] != '\0'))
        return SL_OK;
    SL_TRY(sl_sftp_home(at, &place->url, err));
    return sl_pasted_complete(place, "", given.path + len, err);
}

static sl_rc test(struct sl_keeper_at at, struct sl_pasted *place, struct sl_server_test *ret,
                  struct sl_err *err)
{
    struct sl_keeper_info info = { 0 };
    struct sl_id folder;

    sl_id_draw(&folder);
    at.folder = &folder;
    at.url = info.url;
    at.labels = info.labels;
    SL_TRY(sl_pasted_write(place, &info, err));
    if (strcmp(place->url.scheme, "keep") == 0)
        return test_invitation(at, err);
    if (sl_keeper_wants_pin(&info))
        return show_host_key(&at, &place->url, ret, err);
    SL_TRY(make_absolute(&at, place, err));
    SL_TRY(sl_pasted_write(place, &info, err));
    sl_rc rc = write_and_read(at, ret, err);
    if (rc != SL_OK && strcmp(err->kind, "unknown-cert") == 0)
        return show_certificate(&at, &place->url, ret, err);
    return rc;
}

sl_rc sl_server_test(const struct sl_keeper_at *with, struct sl_pasted *place,
                     struct sl_server_test *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };

    *ret = (struct sl_server_test){ 0 };
    sl_rc rc = test(*with, place, ret, &why);
    if (why.kind[0] == '\0' && rc != SL_E_CANCELLED)
        (void)sl_fail_kind(&why, rc, rc == SL_E_RETRY ? "unreachable" : "unusable");
    if (rc != SL_OK && err != NULL)
        *err = why;
    return rc;
}
