/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper try`: explains a server's address, and tests the server if credentials are
 * given. It needs no production, and changes none.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/credentials.h"
#include "context/production.h"
#include "format/field_writer.h"
#include "keeper/keeper.h"
#include "keeper/server_test.h"
#include "text/text.h"
#include "transfer/timeouts.h"

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

static sl_rc read_address(struct sl *sl, const struct sl_keeper_trial *job, struct sl_pasted *ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_view text = sl_view_of(job->address);
    const char *kind = or_empty(job->kind);

    if (kind[0] != '\0' && strcmp(kind, "sftp") != 0 && strcmp(kind, "webdav") != 0 &&
        strcmp(kind, "s3") != 0)
        return sl_fail(err, SL_E_USAGE, _("--kind must be sftp, webdav or s3"));
    if (job->address[0] == '@') {
        SL_TRY(sl_access_received(sl, job->address + 1, &file, err));
        text = sl_secret_expose(file);
    }
    SL_TRY(sl_secret_blank(SL_TEXT_ROOM(text.len) + 1, &room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_TEXT_ROOM(text.len));
    SL_TRY(sl_text_saved(text, &plain, err));
    SL_TRY(sl_pasted_read(sl_buf_view(&plain), kind, ret, err));
    return sl_pasted_complete(ret, or_empty(job->account), or_empty(job->folder), err);
}

static bool has(const struct sl_secret *access, const char *name)
{
    struct sl_view value;

    return sl_access_word(access, SL_ACCESS_WRITE, name, &value) ||
           sl_access_word(access, SL_ACCESS_READ, name, &value);
}

static void note_missing(struct sl_keeper_tried *t, const char *field, bool missing)
{
    if (missing)
        t->missing[t->missing_count++] = field;
}

static sl_rc describe(const struct sl_pasted *p, const struct sl_secret *access,
                      struct sl_keeper_tried *t, struct sl_err *err)
{
    const struct sl_url *u = &p->url;
    struct sl_keeper_info info = { 0 };

    SL_TRY(sl_pasted_write(p, &info, err));
    *t = (struct sl_keeper_tried){ .kind = "" };
    if (strcmp(u->scheme, "keep") == 0) {
        t->kind = "keep";
        note_missing(t, "invitation", !has(access, "write") || !has(access, "read"));
    } else if (strcmp(u->scheme, "s3") == 0) {
        t->kind = "s3";
        note_missing(t, "bucket", strlen(u->path) <= 1);
        note_missing(t, "access-key", !has(access, "access-key"));
        note_missing(t, "secret-key", !has(access, "secret-key"));
    } else if (strcmp(u->scheme, "sftp") == 0) {
        t->kind = "sftp";
        note_missing(t, "account", u->user[0] == '\0');
        note_missing(t, "password-or-key", !has(access, "password") && !has(access, "key"));
    } else if (u->scheme[0] != '\0') {
        t->kind = "webdav";
        note_missing(t, "account", u->user[0] == '\0' && !has(access, "user"));
        note_missing(t, "password", !has(access, "password"));
    } else {
        note_missing(t, "kind", true);
    }
    (void)snprintf(t->host, sizeof t->host, "%s", u->host);
    (void)snprintf(t->account, sizeof t->account, "%s", u->user);
    if (t->kind[0] != '\0')
        (void)snprintf(t->place, sizeof t->place, "%s%s%s", info.url,
                       info.labels[0] != '\0' ? "," : "", info.labels);
    return SL_OK;
}

/* A production that hides behind a network proxy must not be revealed by a test. */
static sl_rc choose_network(struct sl *sl, const struct sl_keeper_trial *job, struct sl_vault *v,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    sl_vault_net(sl, &job->at, v);
    v->net.quiet = NULL; /* a stall ends the test, and is its result */
    if (job->at.production != NULL && job->access != NULL) {
        SL_TRY(sl_vault_open(sl, &job->at, &open, err));
        memcpy(v->net.proxy, open.vault->net.proxy, sizeof v->net.proxy);
    }
    return sl_access_proxy(sl, job->proxy, v, err);
}

static sl_rc test_server(struct sl *sl, const struct sl_keeper_trial *job, struct sl_vault *v,
                         struct sl_pasted *place, struct sl_keeper_tried *ret, struct sl_err *err)
{
    struct sl_server_test test = { 0 };
    struct sl_way way;

    sl_rc rc = sl_access_pin(sl, &job->at, v, 0, err);
    if (rc != SL_E_REFUSED) /* for an unknown host key, the test only fetches the fingerprint */
        SL_TRY(rc);
    memcpy(place->labels, v->keepers[0].labels, sizeof place->labels);
    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    const struct sl_keeper_at with = { .os = way.os, .net = &way.net, .access = v->access[0] };
    rc = sl_server_test(&with, place, &test, err);
    sl_way_clear(&way);
    SL_TRY(describe(place, v->access[0], ret, err));
    ret->tested = rc == SL_OK;
    ret->written = test.written;
    ret->left = test.left;
    memcpy(ret->fingerprint, test.fingerprint, sizeof ret->fingerprint);
    return rc;
}

sl_rc sl_keeper_try_address(struct sl *sl, const struct sl_keeper_trial *job,
                            struct sl_keeper_tried *ret, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL; /* never saved: it holds the one keeper and its credentials */
    struct sl_pasted place = { 0 };

    *ret = (struct sl_keeper_tried){ .kind = "" };
    SL_TRY(sl_vault_new(&v, err));
    SL_TRY(choose_network(sl, job, v, err));
    SL_TRY(sl_fail_kind(err, read_address(sl, job, &place, err), "bad-address"));
    SL_TRY(sl_fail_kind(err, describe(&place, NULL, ret, err), "bad-address"));
    if (job->access == NULL)
        return SL_OK;
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    (void)snprintf(k->alias, sizeof k->alias, "%.*s", (int)SL_ALIAS_MAX, place.url.host);
    SL_TRY(sl_pasted_write(&place, k, err));
    SL_TRY(
        sl_fail_kind(err, sl_access_take(sl, v, 0, job->access, NULL, 0, err), "bad-credentials"));
    SL_TRY(describe(&place, v->access[0], ret, err));
    if (ret->missing_count > 0)
        return SL_FAIL_AS("incomplete", err, SL_E_USAGE,
                          _("the server was not tested, because this is missing: %s"),
                          ret->missing[0]);
    return test_server(sl, job, v, &place, ret, err);
}
