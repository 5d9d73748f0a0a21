/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper try`: explains a server's address, and tests the server if credentials are
 * given. It needs no production, and changes none.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "keeper/cloud_link.h"
#include "keeper/keeper.h"
#include "keeper/server_test.h"
#include "open_production/open.h"
#include "production/credentials.h"
#include "production/production.h"
#include "text/text.h"
#include "transfer/connector.h"

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

static sl_rc parse_server_address(struct sl *sl, const struct sl_keeper_trial *job,
                                  struct sl_pasted_address *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_view text = sl_view_of(job->address);
    const char *kind = or_empty(job->kind);

    if (kind[0] != '\0' && strcmp(kind, "sftp") != 0 && strcmp(kind, "webdav") != 0 &&
        strcmp(kind, "s3") != 0)
        return sl_fail(err, SL_E_USAGE, _("--kind must be sftp, webdav or s3"));
    if (job->address[0] == '@') {
        SL_TRY(sl_credentials_read_keeper_invitation(sl, job->address + 1, &file, err));
        text = sl_secret_expose(file);
    }
    SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(text.len) + 1, &buffer, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(buffer), SL_TEXT_OUTPUT_MAX(text.len));
    SL_TRY(sl_text_normalise(text, &plain, err));
    SL_TRY(sl_pasted_address_parse(sl_buf_view(&plain), kind, ret, err));
    return sl_pasted_address_complete(ret, or_empty(job->account), or_empty(job->folder), err);
}

static bool has_credential(const struct sl_secret *credentials, const char *name)
{
    struct sl_view value;

    return sl_credentials_get(credentials, SL_ACCESS_WRITE, name, &value) ||
           sl_credentials_get(credentials, SL_ACCESS_READ, name, &value);
}

static void note_missing_field(struct sl_keeper_tried *result, const char *field, bool missing)
{
    if (missing)
        result->missing[result->missing_count++] = field;
}

static sl_rc describe_pasted_address(const struct sl_pasted_address *address,
                                     const struct sl_secret *credentials,
                                     struct sl_keeper_tried *result, struct sl_err *err)
{
    const struct sl_net_url *u = &address->url;
    struct sl_keeper_info info = { 0 };

    SL_TRY(sl_pasted_address_to_keeper(address, &info, err));
    *result = (struct sl_keeper_tried){ .kind = "" };
    if (strcmp(u->scheme, "keep") == 0) {
        result->kind = "keep";
        note_missing_field(result, "invitation",
                           !has_credential(credentials, "write") ||
                               !has_credential(credentials, "read"));
    } else if (strcmp(u->scheme, "s3") == 0) {
        result->kind = "s3";
        note_missing_field(result, "bucket", strlen(u->path) <= 1);
        note_missing_field(result, "access-key", !has_credential(credentials, "access-key"));
        note_missing_field(result, "secret-key", !has_credential(credentials, "secret-key"));
    } else if (strcmp(u->scheme, "sftp") == 0) {
        result->kind = "sftp";
        note_missing_field(result, "account", u->user[0] == '\0');
        note_missing_field(result, "password-or-key",
                           !has_credential(credentials, "password") &&
                               !has_credential(credentials, "key"));
    } else if (u->scheme[0] != '\0') {
        result->kind = "webdav";
        note_missing_field(result, "account",
                           u->user[0] == '\0' && !has_credential(credentials, "user"));
        note_missing_field(result, "password", !has_credential(credentials, "password"));
    } else {
        note_missing_field(result, "kind", true);
    }
    (void)snprintf(result->host, sizeof result->host, "%s", u->host);
    (void)snprintf(result->account, sizeof result->account, "%s", u->user);
    if (result->kind[0] != '\0')
        (void)snprintf(result->address, sizeof result->address, "%s%s%s", info.url,
                       info.labels[0] != '\0' ? "," : "", info.labels);
    return SL_OK;
}

/* A production that hides behind a network proxy must not be revealed by a test. */
static sl_rc configure_network(struct sl *sl, const struct sl_keeper_trial *job, struct sl_vault *v,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    sl_production_set_net_options(sl, &job->at, v);
    /* A stalled connection is not reported separately: it ends the test, and is the result. */
    v->net.on_stall = NULL;
    if (job->at.production != NULL && job->access != NULL) {
        SL_TRY(sl_production_open(sl, &job->at, &prod, err));
        memcpy(v->net.proxy, prod.vault->net.proxy, sizeof v->net.proxy);
    }
    return sl_credentials_set_proxy(sl, job->proxy, v, err);
}

static sl_rc test_server(struct sl *sl, const struct sl_keeper_trial *job, struct sl_vault *v,
                         struct sl_pasted_address *address, struct sl_keeper_tried *ret,
                         struct sl_err *err)
{
    struct sl_server_test_result test = { 0 };
    struct sl_connector connector;

    sl_rc rc = sl_credentials_pin_host_key(sl, &job->at, v, 0, err);
    /* For an unknown host key the test continues, but only fetches the fingerprint. */
    if (rc != SL_E_REFUSED)
        SL_TRY(rc);
    memcpy(address->labels, v->keepers[0].labels, sizeof address->labels);
    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    const struct sl_keeper_config config = { .os = connector.os,
                                             .net = &connector.net,
                                             .credentials = v->credentials[0] };
    rc = sl_server_test_run(&config, address, &test, err);
    sl_connector_clear(&connector);
    SL_TRY(describe_pasted_address(address, v->credentials[0], ret, err));
    ret->tested = rc == SL_OK;
    ret->written = test.written;
    ret->left = test.probe_remains;
    memcpy(ret->fingerprint, test.fingerprint, sizeof ret->fingerprint);
    return rc;
}

sl_rc sl_keeper_try_address(struct sl *sl, const struct sl_keeper_trial *job,
                            struct sl_keeper_tried *ret, struct sl_err *err)
{
    /* This vault is never saved. It only holds the one keeper and its credentials. */
    SL_AUTO_FREE(vault) *v = NULL;
    struct sl_pasted_address address = { 0 };

    *ret = (struct sl_keeper_tried){ .kind = "" };
    SL_TRY(sl_vault_new(&v, err));
    SL_TRY(configure_network(sl, job, v, err));
    SL_TRY(sl_set_error_kind(err, parse_server_address(sl, job, &address, err), "bad-address"));
    /* The message does not repeat the link, because a link gives access. */
    if (address.url.scheme[0] == '\0' && sl_cloud_link_is_file_sharing_url(&address.url))
        return sl_fail_as(err, SL_E_USAGE, SL_CODE("cloud-link"),
                          _("a link to a cloud drive cannot be a keeper, but it can carry parcels\n"
                            "  offload to disks, run '%s', and upload the files of that folder"),
                          "safelight send --parcels DIR");
    SL_TRY(
        sl_set_error_kind(err, describe_pasted_address(&address, NULL, ret, err), "bad-address"));
    if (job->access == NULL)
        return SL_OK;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    (void)snprintf(k->alias, sizeof k->alias, "%.*s", (int)SL_ALIAS_MAX, address.url.host);
    SL_TRY(sl_pasted_address_to_keeper(&address, k, err));
    SL_TRY(sl_set_error_kind(err, sl_credentials_load_file(sl, v, 0, job->access, NULL, 0, err),
                             "bad-credentials"));
    SL_TRY(describe_pasted_address(&address, v->credentials[0], ret, err));
    if (ret->missing_count > 0)
        return sl_fail_as(err, SL_E_USAGE, SL_CODE("incomplete"),
                          _("the server was not tested, because this is missing: %s"),
                          ret->missing[0]);
    return test_server(sl, job, v, &address, ret, err);
}
