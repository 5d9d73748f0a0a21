/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores (without overwriting), verifies and reads one object in an S3 store. Verification uses a
 * checksum that the store computed and that we did not send: the ETag of a single-part upload is
 * its MD5. Where it is not (server-side encryption), the object must be read back.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "client/s3.h"
#include "crypto/md5.h"
#include "net/net.h"

#define SMALL 4096u /* room for a refusal where less than that is asked for */

static void write_key(const struct s3_keeper *k, const struct sl_object *name,
                      char ret[S3_KEY_TEXT])
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(name, text);
    (void)snprintf(ret, S3_KEY_TEXT, "%.*s%s", (int)(S3_KEY_TEXT - SL_OBJECT_TEXT), k->root, text);
}

/* ---- reading ---- */

struct range {
    char header[64], answer[80];
};

static struct range range_of(uint64_t from, size_t count, uint64_t total)
{
    struct range r = { 0 };
    unsigned long long first = from, last = from + count - 1;

    (void)snprintf(r.header, sizeof r.header, "bytes=%llu-%llu", first, last);
    (void)snprintf(r.answer, sizeof r.answer, "bytes %llu-%llu/%llu", first, last,
                   (unsigned long long)total);
    return r;
}

static sl_rc other_length(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(name, text);
    return sl_fail(err, SL_E_BROKEN,
                   _("the stored file %s at the keeper does not have the expected %zu bytes"), text,
                   sl_object_bytes(name->kind));
}

/* To who may read and not list, a store says of what is missing what it says of what is forbidden.
 * Who was shown its neighbour is not forbidden to look. */
static sl_rc hidden(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(name, text);
    return sl_fail(err, SL_E_MISSING,
                   _("the stored file %s is missing, or these S3 keys are denied access to it\n"
                     "  to find out which, use keys that may list the bucket (s3:ListBucket)"),
                   text);
}

static bool gave_what_was_asked(const struct s3_said *said, const struct range *r, uint64_t from,
                                size_t count, uint64_t total)
{
    bool part = said->a.status == 206 && strcmp(said->a.range, r->answer) == 0;
    bool whole = said->a.status == 200 && from == 0 && count == total;

    return (part || whole) && said->a.bytes == count;
}

/* Exactly `count` bytes (not 0). *said is for who wants to know why not. */
static sl_rc read_range(struct s3_keeper *k, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct s3_said *said, struct sl_err *err)
{
    uint8_t small[SMALL];
    char key[S3_KEY_TEXT];
    uint64_t total = sl_object_bytes(name->kind);
    struct range r = range_of(from, count, total);
    struct s3_call call = { .method = "GET",
                            .as = S3_AS_ANY,
                            .key = key,
                            .headers = { { "range", r.header } },
                            .header_count = 1,
                            .to = count < SMALL ? small : to,
                            .room = count < SMALL ? SMALL : count };

    write_key(k, name, key);
    SL_TRY(sl_keeper_s3_ask(k, &call, said, err));
    if (said->a.status == 416)
        return other_length(name, err);
    if (!s3_good(said))
        return sl_keeper_s3_trouble(k, said, _("read an object"), err);
    if (!gave_what_was_asked(said, &r, from, count, total))
        return said->a.status == 206
                   ? other_length(name, err)
                   : sl_fail(err, SL_E_BROKEN,
                             _("the server did not return the requested range of bytes"));
    k->sees = true;
    if (count < SMALL)
        memcpy(to, small, count);
    return SL_OK;
}

/* A store says with each object when a rule of its bucket will delete it, and where it lies. What
 * is gone next week, or wants days to be thawed, is not kept. */
static sl_rc must_stay(const struct s3_said *said, struct sl_err *err)
{
    if (said->a.expires[0] != '\0')
        return sl_fail(err, SL_E_SYSTEM,
                       _("a lifecycle rule of the bucket will delete the stored data: %.60s\n"
                         "  remove that rule, or use another bucket"),
                       said->a.expires);
    if (strcmp(said->a.storage, "GLACIER") == 0 || strcmp(said->a.storage, "DEEP_ARCHIVE") == 0)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the S3 bucket uses archive storage (%s), so its data cannot be read immediately\n"
              "  use another storage class"),
            said->a.storage);
    return SL_OK;
}

/* How long an object is, and its ETag. HEAD has no words for a refusal, so that GET is asked for
 * one byte then: its answer is the one that is judged. */
static sl_rc look(struct s3_keeper *k, const struct sl_object *name, struct s3_said *ret,
                  struct sl_err *err)
{
    char key[S3_KEY_TEXT];
    uint8_t byte = 0;
    struct s3_call call = { .method = "HEAD", .as = S3_AS_ANY, .key = key };

    write_key(k, name, key);
    SL_TRY(sl_keeper_s3_ask(k, &call, ret, err));
    if (s3_good(ret)) {
        k->sees = true;
        if (ret->a.length != sl_object_bytes(name->kind))
            return other_length(name, err);
        return must_stay(ret, err);
    }
    if (sl_keeper_s3_denied(ret) && k->sees)
        return hidden(name, err);
    return read_range(k, name, 0, 1, &byte, ret, err);
}

sl_rc sl_keeper_s3_get(struct sl_keeper *keeper, const struct sl_object *name, uint64_t from,
                       size_t count, uint8_t *to, struct sl_err *err)
{
    struct s3_keeper *k = s3_mine(keeper);
    struct s3_said said = { 0 };
    struct sl_err ignored = { 0 };
    sl_rc rc =
        count == 0 ? look(k, name, &said, err) : read_range(k, name, from, count, to, &said, err);

    if (rc == SL_E_REFUSED && sl_keeper_s3_denied(&said) && k->sees &&
        look(k, name, &said, &ignored) == SL_E_MISSING)
        rc = hidden(name, err);
    return rc;
}

/* ---- comparing, when an upload finds its name taken ---- */

/* "<32 hex>" with its quotes: what MD5 looks like; of many parts there is a number behind it. */
static bool is_plain(const char *etag)
{
    return strlen(etag) == 2 * SL_MD5_BYTES + 2 && etag[0] == '"' &&
           strspn(etag + 1, "0123456789abcdef") == (size_t)2 * SL_MD5_BYTES && etag[33] == '"';
}

bool sl_keeper_s3_etag_says(const struct sl_net_answer *a, const struct sl_view *pieces,
                            size_t count)
{
    uint8_t md5[SL_MD5_BYTES];
    char text[2 * SL_MD5_BYTES + 3] = "\"";

    if (a->sent_md5[0] != '\0' || !is_plain(a->etag) || !sl_md5_of_pieces(pieces, count, md5))
        return false;
    sl_hex_write((struct sl_view){ md5, sizeof md5 }, text + 1);
    text[33] = '"';
    text[34] = '\0';
    return strcmp(text, a->etag) == 0;
}

enum same { SAME, OTHER, NOBODY_MAY_LOOK };

/* Read it all back, a scratch at a time. */
static sl_rc read_back(struct s3_keeper *k, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                       enum same *ret, struct sl_err *err)
{
    uint64_t bytes = sl_object_bytes(name->kind);
    struct s3_said said = { 0 };

    for (uint64_t at = 0; at < bytes;) {
        size_t want = bytes - at < scratch.bytes ? (size_t)(bytes - at) : scratch.bytes;
        sl_rc rc = read_range(k, name, at, want, scratch.at, &said, err);
        if (rc == SL_E_REFUSED && sl_keeper_s3_denied(&said)) {
            *ret = NOBODY_MAY_LOOK;
            return SL_OK;
        }
        SL_TRY(rc);
        if (!sl_pieces_have(pieces, count, at, (struct sl_view){ scratch.at, want })) {
            *ret = OTHER;
            return SL_OK;
        }
        at += want;
    }
    *ret = SAME;
    return SL_OK;
}

/* Does the store hold these bytes? Its own checksum says so, or reading. */
static sl_rc compare(struct s3_keeper *k, const struct sl_object *name,
                     const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                     enum same *ret, struct sl_err *err)
{
    struct s3_said said = { 0 };
    sl_rc rc = look(k, name, &said, err);

    if (rc == SL_E_REFUSED && sl_keeper_s3_denied(&said)) {
        *ret = NOBODY_MAY_LOOK;
        return SL_OK;
    }
    SL_TRY(rc);
    if (sl_keeper_s3_etag_says(&said.a, pieces, count)) {
        k->keeper.etag_is_md5 = true;
        *ret = SAME;
        return SL_OK;
    }
    SL_TRY(read_back(k, name, pieces, count, scratch, ret, err));
    /* Where ETags were seen to be MD5, one that differs tells enough to who may not read. */
    if (*ret == NOBODY_MAY_LOOK && k->keeper.etag_is_md5 && is_plain(said.a.etag))
        *ret = OTHER;
    return SL_OK;
}

/* ---- evidence for the main process ---- */

sl_rc sl_keeper_s3_digest(struct sl_keeper *k, const struct sl_object *name,
                          const uint8_t[SL_KEEP_NONCE_BYTES], struct sl_evidence *ret,
                          struct sl_err *err)
{
    struct s3_said said = { 0 };
    sl_rc rc = look(s3_mine(k), name, &said, err);

    ret->forbidden = rc == SL_E_REFUSED && sl_keeper_s3_denied(&said);
    if (rc != SL_OK)
        return ret->forbidden ? SL_OK : rc;
    const struct sl_view hex = { (const uint8_t *)said.a.etag + 1, (size_t)2 * SL_MD5_BYTES };
    ret->has_digest = is_plain(said.a.etag) && sl_hex_read(hex, ret->digest, SL_MD5_BYTES);
    ret->independent = said.a.sent_md5[0] == '\0';
    return SL_OK;
}

/* In ranges, so that a broken connection does not cost the whole object. */
sl_rc sl_keeper_s3_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                             bool *forbidden, struct sl_err *err)
{
    const size_t bytes = sl_object_bytes(name->kind);
    const size_t range = bytes < SL_KEEPER_SCRATCH ? bytes : SL_KEEPER_SCRATCH;
    struct s3_said said = { 0 };
    sl_rc rc = SL_OK;

    for (size_t at = 0; rc == SL_OK && at < bytes; at += range)
        rc = read_range(s3_mine(k), name, at, range, to + at, &said, err);
    *forbidden = rc == SL_E_REFUSED && sl_keeper_s3_denied(&said);
    return *forbidden ? SL_OK : rc;
}

/* ---- putting ---- */

static sl_rc send_object(struct s3_keeper *k, const struct sl_object *name,
                         const struct sl_view *pieces, size_t count, bool condition,
                         struct s3_said *ret, struct sl_err *err)
{
    char key[S3_KEY_TEXT];
    struct s3_call call = {
        .method = "PUT", .as = S3_AS_WRITER, .key = key, .body = pieces, .body_count = count
    };

    write_key(k, name, key);
    if (condition)
        call.headers[call.header_count++] = (struct sl_s3_pair){ "if-none-match", "*" };
    return sl_keeper_s3_send(k, &call, ret, err);
}

/* Something stands there: the same is as good as put. */
static sl_rc judge_what_stands(struct s3_keeper *k, const struct sl_object *name,
                               const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    uint8_t *scratch = malloc(SL_KEEPER_SCRATCH);
    char text[SL_OBJECT_TEXT];
    enum same same = OTHER;

    if (scratch == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for %u bytes"), SL_KEEPER_SCRATCH);
    sl_object_text(name, text);
    sl_rc rc = compare(k, name, pieces, count, (struct sl_pages){ scratch, SL_KEEPER_SCRATCH },
                       &same, err);
    free(scratch);
    if (rc == SL_E_BROKEN) /* another length */
        same = OTHER;
    else if (rc == SL_E_MISSING) /* gone again */
        return sl_fail(
            err, SL_E_RETRY,
            _("the server first reported that the stored file %s exists, then that it is missing"),
            text);
    else if (rc != SL_OK)
        return rc;
    if (same == OTHER)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper already has different data under the name %s"), text);
    return SL_OK; /* who may not look has drawn that name: nobody else knows it. No proof is made */
}

/* Does an object stand there? Only HEAD is asked: who may not look puts. */
static sl_rc stands(struct s3_keeper *k, const struct sl_object *name, bool *ret,
                    struct sl_err *err)
{
    struct s3_said said = { 0 };
    char key[S3_KEY_TEXT];
    struct s3_call call = { .method = "HEAD", .as = S3_AS_ANY, .key = key };

    write_key(k, name, key);
    SL_TRY(sl_keeper_s3_ask(k, &call, &said, err));
    *ret = s3_good(&said);
    return SL_OK;
}

/* Seen best on what was just put: asked once more for the same, a store that heeds the condition
 * says 412, and the other one writes the same bytes over themselves. Not with a handle's first
 * object, because most handles of a person's commands put one only; and with its second alone: a
 * store that answers neither yes nor 412 would get everything twice. */
static void learn(struct s3_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                  size_t count)
{
    struct s3_said said = { 0 };
    struct sl_err ignored = { 0 };

    if (k->keeps != S3_KEEPS_UNSEEN || k->puts++ != 1)
        return;
    if (send_object(k, name, pieces, count, true, &said, &ignored) != SL_OK)
        return;
    if (said.a.status == 412)
        k->keeps = S3_KEEPS;
    else if (s3_good(&said))
        k->keeps = S3_OVERWRITES;
}

sl_rc sl_keeper_s3_put(struct sl_keeper *keeper, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct s3_keeper *k = s3_mine(keeper);
    struct s3_said said = { 0 };
    bool there = false;

    if (k->keeps != S3_KEEPS)
        SL_TRY(stands(k, name, &there, err));
    if (there)
        return judge_what_stands(k, name, pieces, count, err);
    SL_TRY(send_object(k, name, pieces, count, k->keeps != S3_OVERWRITES, &said, err));
    if (said.a.status == 501 && k->keeps == S3_KEEPS_UNSEEN) { /* it knows no such condition */
        k->keeps = S3_OVERWRITES;
        SL_TRY(send_object(k, name, pieces, count, false, &said, err));
    }
    if (said.a.status == 412) {
        k->keeps = S3_KEEPS;
        return judge_what_stands(k, name, pieces, count, err);
    }
    if (!s3_good(&said))
        return sl_keeper_s3_trouble(k, &said, _("store an object"), err);
    SL_TRY(must_stay(&said, err));
    if (said.a.etag[0] == '\0')
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server answered an upload with HTTP %u but no ETag: is this an S3 server?"),
            said.a.status);
    learn(k, name, pieces, count);
    return SL_OK;
}
