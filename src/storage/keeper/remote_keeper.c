/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The kinds of keeper on a server. Each operation is forwarded to the handle's network process.
 */
#include "keeper/remote_keeper.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/credentials.h"
#include "keeper/internal.h"
#include "sandbox/untrusted_text.h"

/* A little more than the clients accept, so that they report a server's endless list. */
#define KEEP_NAMES_MAX  ((UINT64_C(1) << 24) + 65536)
#define OTHER_NAMES_MAX ((UINT64_C(1) << 26) + 65536)

/* ---- which server it is ---- */

/* The address comes from the dialler and the pin from the keeper's settings. The network process
 * can only add a name, which may make two keepers count as one but never one as two. */
static void identify_server(struct remote_keeper *k, const struct sl_reply *reply)
{
    const struct sl_remote *r = &k->remote;
    char pin[SL_NET_KEY_TEXT] = "";

    k->keeper.far &= !r->self;
    k->keeper.met |= reply->met && r->connected;
    if (!k->keeper.met)
        return;
    memcpy(k->keeper.address, r->address, sizeof r->address);
    /* A hosting provider may use one key at many public addresses (failure_domains.c). */
    const char *scope =
        r->endpoint.pinned == SL_PIN_CERTIFICATE || sl_net_is_private(r->address) ? "key" : "pub";
    if (r->endpoint.pinned != SL_PIN_NONE) {
        sl_net_key_text(r->endpoint.pin, pin);
        (void)snprintf(k->keeper.pin, sizeof k->keeper.pin, "%s:%s", scope, pin);
    }
    if (k->keeper.key[0] == '\0' && reply->key[0] != '\0' && strcmp(reply->key, pin) != 0)
        (void)snprintf(k->keeper.key, sizeof k->keeper.key, "%s:%s", scope, reply->key);
}

/* ---- forwarding ---- */

static sl_rc call(struct remote_keeper *k, struct sl_remote_request q, struct sl_result *ret,
                  struct sl_err *err)
{
    q.call.adds_entries = k->keeper.says;
    q.call.etag_is_md5 = k->keeper.etag_is_md5;
    q.repeatable = !k->remote.rules->optional;
    sl_rc rc = sl_remote_call(&k->remote, &q, ret, err);

    identify_server(k, &ret->reply);
    k->remote.is_open |= q.call.operation == SL_OP_OPEN && rc == SL_OK;
    return rc;
}

/* Any other code would seem to be about the object of the call that follows. */
static sl_rc reopen(struct remote_keeper *k, struct sl_result *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };

    sl_remote_check_idle(&k->remote);
    if (k->remote.is_open)
        return SL_OK;
    sl_rc rc = call(k, sl_remote_request_for(SL_OP_OPEN, &k->at), ret, &why);
    return rc == SL_OK
               ? SL_OK
               : SL_FAIL_AS(why.kind, err, rc == SL_E_CANCELLED ? rc : SL_E_RETRY, "%s", why.text);
}

sl_rc sl_remote_forward(struct sl_keeper *keeper, struct sl_remote_request q, struct sl_result *ret,
                        struct sl_err *err)
{
    struct remote_keeper *k = remote_keeper_of(keeper);
    const struct sl_remote *r = &k->remote;
    /* Callers take SL_E_RETRY to mean that all attempts failed, but a killed process made none. */
    bool may_restart = r->rules->tries != 1;

    for (;;) {
        const uint64_t woke = sl_net_woke_ns(r->os, r->rules);
        sl_rc rc = q.call.operation == SL_OP_OPEN ? SL_OK : reopen(k, ret, err);
        if (rc == SL_OK)
            rc = call(k, q, ret, err);
        const bool slept =
            sl_net_woke_ns(r->os, r->rules) != woke && sl_net_just_woke(r->os, r->rules);
        if (rc != SL_E_RETRY || r->rules->optional || ret->listed > 0)
            return rc;
        if (ret->died && may_restart)
            may_restart = false;
        else if (!slept)
            return rc;
    }
}

struct sl_remote_request sl_remote_request_about(enum sl_operation operation,
                                                 const struct sl_object *name)
{
    struct sl_remote_request q = { .call = { .operation = (uint8_t)operation,
                                             .object_kind = (uint8_t)name->kind } };

    memcpy(q.call.object_name, name->name, sizeof name->name);
    return q;
}

static sl_rc forward_plain(struct sl_keeper *k, enum sl_operation operation, struct sl_result *ret,
                           struct sl_err *err)
{
    return sl_remote_forward(k, (struct sl_remote_request){ .call.operation = (uint8_t)operation },
                             ret, err);
}

/* ---- opening and closing ---- */

static sl_rc remote_open(struct sl_keeper *keeper, const struct sl_keeper_at *at,
                         struct sl_err *err)
{
    struct remote_keeper *k = remote_keeper_of(keeper);
    const struct sl_endpoint *e = &k->remote.endpoint;
    struct sl_result result;

    SL_TRY(sl_remote_init(at, &k->remote, err));
    (void)snprintf(k->url, sizeof k->url, "%s", at->url);
    (void)snprintf(k->labels, sizeof k->labels, "%s", at->labels);
    k->folder = *at->folder;
    k->at = (struct sl_keeper_at){ .net = at->net,
                                   .url = k->url,
                                   .labels = k->labels,
                                   .access = at->access,
                                   .folder = &k->folder };
    memcpy(keeper->plain, e->plain, sizeof e->plain);
    memcpy(keeper->host, e->url.host, sizeof e->url.host);
    keeper->far = e->remote;
    return sl_keeper_named(
        keeper, sl_remote_forward(keeper, sl_remote_request_for(SL_OP_OPEN, at), &result, err),
        err);
}

static void remote_disconnect(struct sl_keeper *keeper)
{
    const struct sl_remote_request q = { .call.operation = SL_OP_CLOSE };
    struct sl_remote *r = &remote_keeper_of(keeper)->remote;
    struct sl_result result;

    if (r->is_open && sl_remote_call(r, &q, &result, NULL) != SL_OK)
        sl_remote_clear(r);
    r->is_open = false;
}

static void remote_free(struct sl_keeper *keeper)
{
    struct remote_keeper *k = remote_keeper_of(keeper);

    /* WebDAV removes its temporary folder. With a limit on connections, ours must have ended
     * before the next one begins. */
    if (k->remote.is_open && (k->needs_tidying || k->remote.rules->connections > 0))
        remote_disconnect(keeper);
    sl_remote_clear(&k->remote);
    free(k);
}

/* ---- objects ---- */

static sl_rc remote_put(struct sl_keeper *k, const struct sl_object *name,
                        const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct sl_remote_request q = sl_remote_request_about(SL_OP_PUT, name);
    struct sl_result result;

    q.body = pieces;
    q.body_count = count;
    remote_keeper_of(k)->needs_tidying = k->kind == &sl_keeper_dav || k->kind == &sl_keeper_davs;
    return sl_remote_forward(k, q, &result, err);
}

static sl_rc remote_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct sl_err *err)
{
    struct sl_remote_request q = sl_remote_request_about(SL_OP_GET, name);
    struct sl_result result;

    q.call.from = (uint32_t)from;
    q.call.result_bytes = (uint32_t)count;
    q.to = to;
    return sl_remote_forward(k, q, &result, err);
}

static sl_rc remote_holds(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                          struct sl_err *err)
{
    struct sl_result result;

    SL_TRY(sl_remote_forward(k, sl_remote_request_about(SL_OP_HOLDS, name), &result, err));
    *ret = result.reply.yes;
    return SL_OK;
}

static sl_rc remote_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                         void *who, uint64_t *odd, struct sl_err *err)
{
    const struct sl_remote_request q = {
        .call = { .operation = SL_OP_LIST, .object_kind = (uint8_t)kind },
        .each = each,
        .who = who,
        .names_max = k->kind == &sl_keeper_keep ? KEEP_NAMES_MAX : OTHER_NAMES_MAX,
    };
    struct sl_result result;

    SL_TRY(sl_note(err, sl_remote_forward(k, q, &result, err), _("listing keeper '%s'"), k->plain));
    *odd = result.reply.number < q.names_max ? result.reply.number : q.names_max;
    return SL_OK;
}

/* ---- the server ---- */

static sl_rc remote_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    struct sl_result result;

    SL_TRY(forward_plain(k, SL_OP_SPACE, &result, err));
    *free_bytes = result.reply.number;
    return SL_OK;
}

static void remote_meet(struct sl_keeper *k)
{
    struct sl_result result;

    (void)forward_plain(k, SL_OP_MEET, &result, NULL);
}

static sl_rc remote_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct sl_result result;

    SL_TRY(forward_plain(k, SL_OP_POWERS, &result, err));
    *ret = result.reply.powers;
    if (k->kind == &sl_keeper_s3 && ret->write == SL_CAN_YES)
        k->can_prove = ret->prove == SL_CAN_YES;
    return SL_OK;
}

static sl_rc remote_pace(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                         struct sl_keeper_pace *ret, struct sl_err *err)
{
    const struct sl_remote_request q = {
        .call = { .operation = SL_OP_PACE, .result_bytes = (uint32_t)bytes.len },
        .body = &bytes,
        .body_count = 1,
        .to = back,
    };
    struct sl_result result;

    SL_TRY(sl_remote_forward(k, q, &result, err));
    *ret = (struct sl_keeper_pace){ .write_ns = result.reply.number,
                                    .read_ns = result.reply.read_ns,
                                    .left = result.reply.yes };
    if (result.text[0] != '\0')
        (void)sl_remote_fail(&remote_keeper_of(k)->remote, &result, SL_E_REFUSED, &ret->no);
    return SL_OK;
}

static sl_rc remote_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err)
{
    struct sl_result result;

    SL_TRY(forward_plain(k, SL_OP_NOTE, &result, err));
    struct sl_view text = sl_view_of(result.text);
    return sl_untrusted_text(sl_view_until(&text, '\n'), ret, SL_KEEPER_NOTE)
               ? SL_OK
               : sl_remote_bad_reply(err);
}

void sl_remote_remove_folder(struct sl_keeper *k)
{
    struct sl_result result;

    (void)forward_plain(k, SL_OP_REMOVE_FOLDER, &result, NULL);
}

/* ---- keep:// ---- */

static struct sl_view token_of(const struct sl_keeper_at *at, enum sl_access_part role)
{
    static const char *const names[] = { "write", "read", "audit" };
    struct sl_view text = { 0 };

    (void)sl_access_word(at->access, role, names[role], &text);
    return text;
}

static sl_rc keep_open(struct sl_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    k->reads_only = token_of(at, SL_ACCESS_WRITE).len == 0;
    remote_keeper_of(k)->write_only =
        token_of(at, SL_ACCESS_READ).len == 0 && token_of(at, SL_ACCESS_AUDIT).len == 0;
    return remote_open(k, at, err);
}

static sl_rc keep_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *)
{
    if (remote_keeper_of(k)->proved_from_memory && !k->uncached)
        (void)snprintf(
            ret, SL_KEEPER_NOTE, "%s",
            _("this keeper's copies cannot be verified on disk: its cache cannot be bypassed"));
    return SL_OK;
}

/* Every member gets this token, so it is derived here: a reply could hold the write token. */
static sl_rc keep_entry(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err)
{
    const struct sl_keeper_at *at = &remote_keeper_of(k)->at;
    uint8_t tokens[2][SL_KEEP_TOKEN_BYTES];
    SL_AUTO_FREE(secret) *entry = NULL;
    struct sl_result result;

    SL_TRY(forward_plain(k, SL_OP_ALLOW_ENTRIES, &result, err));
    SL_TRY(sl_secret_blank(SL_KEEP_TOKEN_BYTES, &entry, err));
    const bool has_both = sl_keep_token_read(token_of(at, SL_ACCESS_WRITE), tokens[0]) &&
                          sl_keep_token_read(token_of(at, SL_ACCESS_READ), tokens[1]);
    if (has_both) {
        sl_keep_entry_token(tokens[0], tokens[1], sl_secret_fill(entry));
        *ret = SL_TAKE(entry);
    }
    sl_wipe(tokens, sizeof tokens);
    return has_both ? SL_OK : sl_remote_bad_reply(err);
}

/* ---- the kinds ---- */

#define FORWARDED                                                                                  \
    .bytes = sizeof(struct remote_keeper), .free = remote_free, .disconnect = remote_disconnect,   \
    .put = remote_put, .get = remote_get, .list = remote_list, .powers = remote_powers,            \
    .pace = remote_pace
#define WEBDAV                                                                                     \
    FORWARDED, .account_empties = true, .has_authorities = true, .open = remote_open,              \
               .prove = sl_prove_by_reading, .space = remote_space

const struct sl_keeper_kind sl_keeper_dav = { .scheme = "dav", WEBDAV };
const struct sl_keeper_kind sl_keeper_davs = { .scheme = "davs", WEBDAV };

const struct sl_keeper_kind sl_keeper_keep = {
    .scheme = "keep",
    FORWARDED,
    .open = keep_open,
    .prove = sl_prove_by_mac,
    .holds = remote_holds,
    .space = remote_space,
    .note = keep_note,
    .entry = keep_entry,
};

const struct sl_keeper_kind sl_keeper_s3 = {
    .scheme = "s3",
    FORWARDED,
    .account_empties = true,
    .has_authorities = true,
    .open = remote_open,
    .prove = sl_prove_by_etag,
    .meet = remote_meet,
    .note = remote_note,
};

const struct sl_keeper_kind sl_keeper_sftp = {
    .scheme = "sftp",
    FORWARDED,
    .account_empties = true,
    .open = remote_open,
    .prove = sl_prove_by_reading,
    .space = remote_space,
    .note = remote_note,
};
