/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests a server before it becomes a keeper, and gives each failure a reason code.
 */
#include "keeper/server_test.h"

#include <string.h>

#include "base/message.h"
#include "keeper/credentials.h"
#include "keeper/internal.h"
#include "keeper/remote_keeper.h"
#include "keeper/remote_requests.h"

/* ---- servers that nobody has identified yet ---- */

static sl_rc ask_to_pin(const struct sl_keeper_at *at, const char *label, const char *kind,
                        char *fingerprint, struct sl_err *err)
{
    SL_TRY(sl_remote_fingerprint(at, fingerprint, err));
    return SL_FAIL_AS(kind, err, SL_E_REFUSED,
                      _("this server is unknown, so no credentials were sent\n"
                        "  compare its fingerprint with the one that its operator gives you\n"
                        "  only if they match, add this to the address: ,%s=%s"),
                      label, fingerprint);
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

static sl_rc write_and_read(struct sl_keeper_at at, struct sl_server_test *ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_pace pace = { 0 };

    at.create = true;
    SL_TRY(sl_keeper_open(&at, &k, err));
    sl_rc rc = sl_keeper_pace(k, &pace, err);
    sl_remote_remove_folder(k);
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
    SL_TRY(sl_remote_sftp_home(at, &place->url, err));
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
        return ask_to_pin(&at, "host-key", "unknown-key", ret->fingerprint, err);
    SL_TRY(make_absolute(&at, place, err));
    SL_TRY(sl_pasted_write(place, &info, err));
    sl_rc rc = write_and_read(at, ret, err);
    if (rc != SL_OK && strcmp(err->kind, "unknown-cert") == 0)
        return ask_to_pin(&at, "pin", "unknown-cert", ret->fingerprint, err);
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
