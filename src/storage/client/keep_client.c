/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Client for Safelight's own keeper server: keep://HOST:PORT/FINGERPRINT (docs/format/keep.md).
 * Only the certificate with that fingerprint is accepted. The credentials hold tokens to write,
 * read, audit and add entries, and each request uses the least privileged token that is sufficient.
 */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/client.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "net/net.h"

#define BASE_TEXT   300u /* "https://HOST:PORT" */
#define URL_TEXT    (BASE_TEXT + SL_KEEP_TARGET_TEXT)
#define LIST_MAX    (UINT64_C(1) << 24) /* names: 64 TiB of full objects; more is no list */
#define HEADER_TEXT 96u
#define HEADERS_MAX 2u

enum token { TOKEN_WRITE, TOKEN_READ, TOKEN_AUDIT, TOKEN_ENTRY, TOKENS };
static_assert((int)TOKEN_ENTRY == (int)SL_ACCESS_ENTRY); /* the parts of an access, in order */
#define MAY(token) (1u << (token))
#define ANY_MAY    (MAY(TOKEN_WRITE) | MAY(TOKEN_READ) | MAY(TOKEN_AUDIT)) /* of what is footage */
static const char *const WORDS[TOKENS] = { "write", "read", "audit", "entry" };

struct keep_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    struct sl_net *net;
    struct sl_secret *token[TOKENS]; /* NULL: not held */
    struct sl_net_trust trust;
    struct sl_id folder;
    char base[BASE_TEXT];
};

static struct keep_keeper *mine(struct sl_keeper *k)
{
    return (struct keep_keeper *)k;
}

/* ---- one request ---- */

struct asking {
    const char *method;
    struct sl_keep_target target;
    enum token token;
    const struct sl_view *body;
    size_t body_count;
    const char *header; /* one more; NULL: none */
    uint8_t *to;
    size_t room;
    struct sl_buf *grow;
};

static sl_rc ask(struct keep_keeper *k, const struct asking *a, struct sl_net_answer *ret,
                 struct sl_err *err)
{
    char url[URL_TEXT], target[SL_KEEP_TARGET_TEXT], shown[HEADER_TEXT];
    const char *headers[HEADERS_MAX] = { shown, a->header };
    struct sl_view token = sl_secret_expose(k->token[a->token]);

    sl_keep_target_text(&a->target, target);
    (void)snprintf(url, sizeof url, "%s%s", k->base, target);
    (void)snprintf(shown, sizeof shown, "Authorization: Bearer %.*s", (int)token.len,
                   (const char *)token.at);
    struct sl_net_request q = {
        .method = a->method,
        .url = url,
        .headers = headers,
        .header_count = a->header != NULL ? 2 : 1,
        .body = a->body,
        .body_count = a->body_count,
        .to = a->to,
        .room = a->room,
        .grow = a->grow,
        .again = true, /* nothing here is done twice by being asked for twice */
    };
    sl_rc rc = sl_net_ask(k->net, &q, ret, err);
    sl_wipe(shown, sizeof shown);
    return rc;
}

/* What a status means where it is not the one that was hoped for. */
static sl_rc judge(unsigned status, struct sl_err *err)
{
    switch (status) {
    case 401:
        return SL_FAIL_AS("wrong-login", err, SL_E_REFUSED,
                          _("the keeper server does not recognise this access token: did its owner "
                            "revoke the invitation?"));
    case 403:
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper server does not allow this action with this access token"));
    case 404: return sl_fail(err, SL_E_MISSING, _("the keeper does not have the requested file"));
    case 409:
        return sl_fail(
            err, SL_E_REFUSED,
            _("the keeper already has different data under this name and will not replace it"));
    case 410:
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper's copy has the wrong size or is not a regular file"));
    case 413:
    case 507:
        return sl_fail(err, SL_E_SYSTEM,
                       _("the keeper is full: its owner must give it more space"));
    case 429:
    case 503: return sl_fail(err, SL_E_RETRY, _("the keeper is busy"));
    default: break;
    }
    if (status >= 500)
        return sl_fail(err, SL_E_SYSTEM, _("the keeper's disk has a problem: tell its owner"));
    return sl_fail(err, SL_E_BROKEN,
                   _("the server's response is not that of a Safelight keeper (HTTP %u)"), status);
}

static sl_rc no_token(const char *what, struct sl_err *err)
{
    return sl_fail(err, SL_E_REFUSED,
                   _("this computer has no access token for this keeper with permission to %s"),
                   what);
}

/* Of the tokens that may do it the least that is held. */
static sl_rc pick(const struct keep_keeper *k, unsigned may, const char *what, enum token *ret,
                  struct sl_err *err)
{
    static const enum token order[TOKENS] = { TOKEN_AUDIT, TOKEN_READ, TOKEN_WRITE, TOKEN_ENTRY };

    for (size_t i = 0; i < TOKENS; i++) {
        if ((may >> order[i] & 1) != 0 && k->token[order[i]] != NULL) {
            *ret = order[i];
            return SL_OK;
        }
    }
    return no_token(what, err);
}

static struct sl_keep_target object_at(const struct keep_keeper *k, const struct sl_object *name)
{
    return (struct sl_keep_target){ .what = SL_KEEP_OBJECT, .folder = k->folder, .object = *name };
}

/* ---- reaching it ---- */

static void keep_free(struct sl_keeper *keeper)
{
    struct keep_keeper *k = mine(keeper);

    sl_net_free(k->net);
    for (size_t i = 0; i < TOKENS; i++)
        sl_secret_free(k->token[i]);
    free(k);
}

static sl_rc read_url(struct keep_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    char server[SL_ENDPOINT_TEXT];
    struct sl_endpoint e;

    SL_TRY(sl_endpoint_of(at, &e, err));
    memcpy(k->trust.pin, e.pin, sizeof e.pin);
    k->trust.has_pin = true;
    (void)snprintf(k->base, sizeof k->base, "https://%s", sl_endpoint_text(&e, server));
    return SL_OK;
}

static sl_rc take_tokens(struct keep_keeper *k, const struct sl_secret *access, struct sl_err *err)
{
    bool any = false;

    for (size_t i = 0; i < TOKENS; i++) {
        struct sl_view text = { 0 };
        uint8_t bytes[SL_KEEP_TOKEN_BYTES];
        if (!sl_access_word(access, (enum sl_access_part)i, WORDS[i], &text))
            continue;
        bool good = sl_keep_token_read(text, bytes);
        sl_wipe(bytes, sizeof bytes);
        if (!good)
            return sl_fail(err, SL_E_USAGE,
                           _("the credential '%s' for keeper '%s' is not a token of 64 hex digits"),
                           WORDS[i], k->keeper.plain);
        SL_TRY(sl_secret_copy(text, &k->token[i], err));
        any = true;
    }
    return any ? SL_OK
               : sl_fail(err, SL_E_REFUSED,
                         _("keeper '%s' requires a token, but none was given\n"
                           "  give its invitation file as the location: @FILE"),
                         k->keeper.plain);
}

/* What it still takes; and whether a keeper of ours answers there, with our folder. */
static sl_rc ask_space(struct keep_keeper *k, uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct asking a = { .method = "GET", .grow = &text };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, ANY_MAY, _("ask the keeper for its status"), &a.token, err));
    a.target = (struct sl_keep_target){ .what = SL_KEEP_FOLDER, .folder = k->folder };
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status == 404)
        return sl_fail(err, SL_E_MISSING, _("the keeper has no folder for this production"));
    if (answer.status != 200)
        return judge(answer.status, err);
    return sl_keep_space_read(sl_buf_view(&text), ret, err);
}

static sl_rc make_folder(struct keep_keeper *k, struct sl_err *err)
{
    struct asking a = { .method = "PUT" };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, MAY(TOKEN_WRITE), _("write files"), &a.token, err));
    a.target = (struct sl_keep_target){ .what = SL_KEEP_FOLDER, .folder = k->folder };
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status == 409)
        return SL_FAIL_AS(
            "invitation-used", err, SL_E_REFUSED,
            _("another production already uses this invitation: ask the keeper's owner "
              "for a new one"));
    return answer.status == 200 ? SL_OK : judge(answer.status, err);
}

static sl_rc keep_open(struct sl_keeper *keeper, const struct sl_keeper_at *at, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    struct sl_net_peer peer;
    uint64_t ignored = 0;

    k->os = at->os;
    k->folder = *at->folder;
    SL_TRY(read_url(k, at, err));
    SL_TRY(take_tokens(k, at->access, err));
    SL_TRY(sl_net_new(at->os, at->net, &k->trust, &k->net, err));
    if (at->create)
        SL_TRY(make_folder(k, err));
    SL_TRY(ask_space(k, &ignored, err));
    sl_net_peer_of(k->net, &peer);
    sl_client_met(keeper, &peer);
    return SL_OK;
}

/* ---- putting, proving, getting ---- */

static sl_rc keep_put(struct sl_keeper *keeper, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    struct asking a = {
        .method = "PUT", .target = object_at(k, name), .body = pieces, .body_count = count
    };
    unsigned may = MAY(TOKEN_WRITE);
    struct sl_net_answer answer = { 0 };

    if (keeper->says && name->kind == SL_OBJECT_SLIP)
        may |= MAY(TOKEN_ENTRY);
    SL_TRY(pick(k, may, _("write files"), &a.token, err));
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status == 404)
        return sl_fail(err, SL_E_RETRY,
                       _("this production's folder has disappeared from the keeper"));
    return answer.status == 200 || answer.status == 201 ? SL_OK : judge(answer.status, err);
}

static sl_rc keep_digest(struct sl_keeper *keeper, const struct sl_object *name,
                         const uint8_t nonce[SL_KEEP_NONCE_BYTES], struct sl_evidence *ret,
                         struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct sl_view body = { nonce, SL_KEEP_NONCE_BYTES };
    struct asking a = { .method = "POST",
                        .target = object_at(k, name),
                        .body = &body,
                        .body_count = 1,
                        .grow = &text };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, ANY_MAY, _("verify stored files"), &a.token, err));
    SL_TRY(ask(k, &a, &answer, err));
    ret->forbidden = answer.status == 403;
    if (answer.status != 200)
        return ret->forbidden ? SL_OK : judge(answer.status, err);
    ret->has_digest = true;
    return sl_keep_proof_read(sl_buf_view(&text), ret->digest, &ret->independent, err);
}

/* Who may only write asks for a proof: it is refused where the object is an old one, and there is
 * no such object where it is gone (KEEP-16). */
static sl_rc keep_holds(struct sl_keeper *keeper, const struct sl_object *name, bool *ret,
                        struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_ANSWER_MAX);
    struct asking a = { .method = "POST", .target = object_at(k, name), .grow = &text };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, ANY_MAY, _("verify stored files"), &a.token, err));
    SL_TRY(ask(k, &a, &answer, err)); /* without a nonce: it reads nothing for that */
    *ret = answer.status == 200;
    return *ret || answer.status == 404 || answer.status == 410 ? SL_OK : judge(answer.status, err);
}

static sl_rc get(struct keep_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err)
{
    size_t size = sl_object_bytes(name->kind);
    char header[HEADER_TEXT], range[HEADER_TEXT];
    struct asking a = {
        .method = "GET", .target = object_at(k, name), .header = header, .to = to, .room = count
    };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, MAY(TOKEN_READ), _("read"), &a.token, err));
    (void)snprintf(header, sizeof header, "Range: bytes=%" PRIu64 "-%" PRIu64, from,
                   from + count - 1);
    (void)snprintf(range, sizeof range, "bytes %" PRIu64 "-%" PRIu64 "/%zu", from, from + count - 1,
                   size);
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status != 206)
        return judge(answer.status, err);
    if (answer.bytes != count || strcmp(answer.range, range) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper returned the wrong part of the stored file"));
    return SL_OK;
}

static sl_rc keep_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                      size_t count, uint8_t *to, struct sl_err *err)
{
    uint8_t one = 0;

    if (count > 0)
        return get(mine(k), name, from, count, to, err);
    return get(mine(k), name, 0, 1, &one, err); /* is it there at all? */
}

/* ---- listing ---- */

/* What sl_keeper_try() and sl_keeper_pace() play with: one object of each kind for each folder,
 * because it stays. */
static struct sl_object probe_of(const struct keep_keeper *k, enum sl_object_kind kind)
{
    static const char purpose[] = "safelight/1 keep probe";
    struct sl_object probe = { .kind = kind };
    uint8_t mac[SL_SHA256_BYTES];

    sl_hmac_sha256((struct sl_view){ k->folder.bytes, SL_ID_BYTES },
                   (struct sl_view){ (const uint8_t *)purpose, sizeof purpose - 1 }, mac);
    memcpy(probe.name, mac, SL_NAME_BYTES);
    return probe;
}

struct listing {
    struct sl_object probe;
    sl_keeper_each each;
    void *who;
    uint64_t count;
};

static sl_rc see(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct listing *l = who;

    l->count++;
    if (name->kind == l->probe.kind && memcmp(name->name, l->probe.name, SL_NAME_BYTES) == 0)
        return SL_OK;
    return l->each(l->who, name, bytes, err);
}

static sl_rc list(struct keep_keeper *k, struct sl_keep_target *at, struct listing *l, bool *more,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    struct asking a = { .method = "GET", .target = *at, .grow = &page };
    struct sl_net_answer answer = { 0 };

    SL_TRY(pick(k, MAY(TOKEN_AUDIT) | MAY(TOKEN_READ), _("list stored files"), &a.token, err));
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status != 200)
        return judge(answer.status, err);
    SL_TRY(sl_keep_page_read(sl_buf_view(&page), at, see, l, at, more, err));
    return l->count <= LIST_MAX ? SL_OK
                                : sl_fail(err, SL_E_BROKEN,
                                          _("the keeper's list of stored files is impossibly long: "
                                            "the server may be faulty"));
}

static sl_rc keep_list(struct sl_keeper *keeper, enum sl_object_kind kind, sl_keeper_each each,
                       void *who, uint64_t *odd, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    struct listing l = { .probe = probe_of(k, kind), .each = each, .who = who };
    struct sl_keep_target at = { .what = SL_KEEP_LIST, .folder = k->folder };
    bool more = true;

    at.object.kind = kind;
    while (more)
        SL_TRY(list(k, &at, &l, &more, err));
    *odd = 0; /* the daemon shows what is an object's name, and nothing else */
    return SL_OK;
}

/* ---- what it says of itself ---- */

static sl_rc keep_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    return ask_space(mine(k), free_bytes, err);
}

/* ---- the right to add entries ---- */

/* KEEP-22: the token that writes stands in the head, the one that reads in the body. */
static sl_rc keep_allow_entries(struct sl_keeper *keeper, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    uint8_t read[SL_KEEP_TOKEN_BYTES];
    struct sl_view body = { read, sizeof read };
    struct asking a = { .method = "PUT",
                        .target = { .what = SL_KEEP_ENTRY, .folder = k->folder },
                        .token = TOKEN_WRITE,
                        .body = &body,
                        .body_count = 1 };
    struct sl_net_answer answer = { 0 };

    if (k->token[TOKEN_WRITE] == NULL || k->token[TOKEN_READ] == NULL)
        return no_token(_("write and read stored files"), err);
    (void)sl_keep_token_read(sl_secret_expose(k->token[TOKEN_READ]), read);
    sl_rc rc = ask(k, &a, &answer, err);
    sl_wipe(read, sizeof read);
    SL_TRY(rc);
    if (answer.status == 404 || answer.status == 405)
        return sl_fail(err, SL_E_MISSING,
                       _("the keeper server runs an older version of Safelight, which cannot allow "
                         "adding journal entries without also allowing footage to be written"));
    return answer.status == 200 ? SL_OK : judge(answer.status, err);
}

/* ---- what the tokens can do ---- */

/* Try one request with every token at hand: the best answer counts. */
static enum sl_can try_all(struct keep_keeper *k, struct asking *a, unsigned no)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    enum sl_can can = SL_CAN_UNKNOWN;

    for (size_t i = 0; i < TOKEN_ENTRY; i++) { /* which has no power but one */
        struct sl_net_answer answer = { 0 };
        sl_buf_clear(&text);
        a->grow = &text;
        a->token = (enum token)i;
        if (k->token[i] == NULL || ask(k, a, &answer, NULL) != SL_OK)
            continue;
        if (answer.status >= 200 && answer.status < 300)
            can = SL_CAN_YES;
        else if (can == SL_CAN_UNKNOWN &&
                 (answer.status == 403 || answer.status == 401 || answer.status == no))
            can = SL_CAN_NO;
        if (can == SL_CAN_YES)
            break;
    }
    a->grow = NULL; /* it does not outlive this function */
    return can;
}

static enum sl_can try_put(struct keep_keeper *k, const struct sl_object *probe, uint8_t fill,
                           uint8_t *bytes)
{
    struct sl_view body = { bytes, SL_SLIP_BYTES };
    struct asking a = {
        .method = "PUT", .target = object_at(k, probe), .body = &body, .body_count = 1
    };

    memset(bytes, fill, SL_SLIP_BYTES);
    return try_all(k, &a, 409);
}

static sl_rc keep_powers(struct sl_keeper *keeper, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    struct sl_object probe = probe_of(k, SL_OBJECT_SLIP);
    uint8_t nonce[SL_KEEP_NONCE_BYTES], *bytes = malloc(SL_SLIP_BYTES);
    struct sl_view body = { nonce, sizeof nonce };
    struct asking a = { .method = "GET", .target = object_at(k, &probe) };

    SL_TRY(sl_have(bytes, err));
    ret->write = try_put(k, &probe, 0, bytes);
    ret->overwrite = try_put(k, &probe, 1, bytes);
    free(bytes);
    a.header = "Range: bytes=0-0";
    ret->read = try_all(k, &a, 403);
    a.header = NULL;
    a.method = "DELETE";
    ret->remove = try_all(k, &a, 405);
    sl_random(nonce, sizeof nonce);
    a.method = "POST";
    a.body = &body;
    a.body_count = 1;
    ret->prove = try_all(k, &a, 403);
    a = (struct asking){ .method = "GET" };
    a.target = (struct sl_keep_target){ .what = SL_KEEP_LIST, .folder = k->folder };
    a.target.object.kind = SL_OBJECT_SLIP;
    ret->list = try_all(k, &a, 403);
    return SL_OK;
}

static sl_rc keep_pace(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *back,
                       struct sl_keeper_pace *ret, struct sl_err *err)
{
    struct keep_keeper *k = mine(keeper);
    struct sl_object probe = probe_of(k, SL_OBJECT_FULL);
    struct asking a = {
        .method = "GET", .target = object_at(k, &probe), .to = back, .room = SL_FULL_BYTES
    };
    struct sl_net_answer answer = { 0 };
    uint64_t began = k->os->monotonic_ns(k->os->self);

    if (k->token[TOKEN_WRITE] != NULL) {
        SL_TRY(keep_put(keeper, &probe, &bytes, 1, err));
        ret->write_ns = k->os->monotonic_ns(k->os->self) - began;
        ret->left = true;
    }
    if (k->token[TOKEN_READ] == NULL)
        return SL_OK;
    a.token = TOKEN_READ;
    began = k->os->monotonic_ns(k->os->self);
    SL_TRY(ask(k, &a, &answer, err));
    if (answer.status == 200 && answer.bytes == SL_FULL_BYTES)
        ret->read_ns = k->os->monotonic_ns(k->os->self) - began;
    return SL_OK;
}

const struct sl_client sl_keep_client = {
    .kind.bytes = sizeof(struct keep_keeper),
    .kind.open = keep_open,
    .kind.free = keep_free,
    .kind.put = keep_put,
    .kind.holds = keep_holds,
    .kind.get = keep_get,
    .kind.list = keep_list,
    .kind.space = keep_space,
    .kind.powers = keep_powers,
    .kind.pace = keep_pace,
    .digest = keep_digest,
    .allow_entries = keep_allow_entries,
};
