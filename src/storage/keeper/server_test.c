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

/* ---- servers whose key is not trusted yet ---- */

static sl_rc fail_untrusted_server(const struct sl_keeper_config *config, const char *label,
                                   const char *reason, char *fingerprint, struct sl_err *err)
{
    SL_TRY(sl_remote_fetch_fingerprint(config, fingerprint, err));
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("server-untrusted", .code = reason),
                      _("this server is unknown, so no credentials were sent\n"
                        "  compare its fingerprint with the one that its operator gives you\n"
                        "  only if they match, add this to the address: ,%s=%s"),
                      label, fingerprint);
}

/* ---- testing a server's credentials, writing and reading ---- */

/* The first write would bind the invitation to our temporary folder for ever. So each token only
 * queries that folder: the server answers "missing" to a valid token (KEEP-7), and rejects any
 * other. */
static sl_rc test_server_accepts_each_token(struct sl_keeper_config config, struct sl_err *err)
{
    const struct sl_secret *all = config.credentials;

    for (enum sl_access_role role = SL_ACCESS_WRITE; role <= SL_ACCESS_AUDIT; role++) {
        SL_AUTO_FREE(secret) *token = NULL;
        SL_AUTO_FREE(keeper) *k = NULL;
        bool has_roles = false;
        SL_TRY(sl_credentials_for_role(all, role, &token, &has_roles, err));
        config.credentials = token;
        sl_rc rc = token != NULL ? sl_keeper_open(&config, &k, err) : SL_OK;
        if (rc != SL_E_MISSING)
            SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc test_round_trip(struct sl_keeper_config config, struct sl_server_test_result *ret,
                             struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_speed speed = { 0 };

    config.create = true;
    SL_TRY(sl_keeper_open(&config, &k, err));
    sl_rc rc = sl_keeper_measure_speed(k, &speed, err);
    sl_remote_keeper_remove_folder(k);
    SL_TRY(rc);
    ret->probe_remains = speed.probe_remains;
    if (speed.write_ns == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&speed.refusal, .code = "cannot-write"),
                          _("the server did not store the test file: %s"), speed.refusal.text);
    if (speed.read_ns == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("cannot-read"),
                          _("the test file was stored, but these credentials cannot read it back"));
    ret->written = true;
    return SL_OK;
}

static sl_rc make_sftp_path_absolute(const struct sl_keeper_config *config,
                                     struct sl_pasted_address *address, struct sl_err *err)
{
    const struct sl_net_url given = address->url;
    const size_t len = strlen(SL_SFTP_HOME);

    if (strcmp(given.scheme, "sftp") != 0 || strncmp(given.path, SL_SFTP_HOME, len) != 0 ||
        (given.path[len] != '/' && given.path[len] != '\0'))
        return SL_OK;
    SL_TRY(sl_remote_find_sftp_home_dir(config, &address->url, err));
    return sl_pasted_address_complete(address, "", given.path + len, err);
}

static sl_rc test_server(struct sl_keeper_config config, struct sl_pasted_address *address,
                         struct sl_server_test_result *ret, struct sl_err *err)
{
    struct sl_keeper_info info = { 0 };
    struct sl_id folder;

    sl_id_generate(&folder);
    config.folder = &folder;
    config.url = info.url;
    config.labels = info.labels;
    SL_TRY(sl_pasted_address_to_keeper(address, &info, err));
    if (strcmp(address->url.scheme, "keep") == 0)
        return test_server_accepts_each_token(config, err);
    if (sl_keeper_is_sftp_without_host_key(&info))
        return fail_untrusted_server(&config, "host-key", "unknown-key", ret->fingerprint, err);
    SL_TRY(make_sftp_path_absolute(&config, address, err));
    SL_TRY(sl_pasted_address_to_keeper(address, &info, err));
    sl_rc rc = test_round_trip(config, ret, err);
    if (rc != SL_OK && strcmp(err->kind, "unknown-cert") == 0)
        return fail_untrusted_server(&config, "pin", "unknown-cert", ret->fingerprint, err);
    return rc;
}

sl_rc sl_server_test_run(const struct sl_keeper_config *config, struct sl_pasted_address *address,
                         struct sl_server_test_result *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    *ret = (struct sl_server_test_result){ 0 };
    sl_rc rc = test_server(*config, address, ret, &cause);
    if (cause.kind[0] == '\0' && rc != SL_E_CANCELLED)
        (void)sl_set_error_kind(&cause, rc, rc == SL_E_RETRY ? "unreachable" : "unusable");
    if (rc != SL_OK && err != NULL)
        *err = cause;
    return rc;
}
