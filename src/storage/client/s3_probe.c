/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the permissions and speed of an S3 store with a temporary object under t/, and reads the
 * bucket's lock and versioning settings. The store must return the bytes that were stored, which
 * exposes a server that reports success for everything.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/s3.h"
#include "net/net.h"
#include "xml/xml.h"

#define PROBE_ROOM 4096u

struct probe {
    struct s3_keeper *keeper;
    char key[S3_KEY_TEXT];
    struct sl_view holds; /* what the last put that was taken said */
};

static struct sl_view words_of(const char *text)
{
    return sl_view_of(text);
}

static sl_rc put_probe(struct probe *p, struct sl_view body, enum s3_as as, bool condition,
                       struct s3_said *ret, struct sl_err *err)
{
    struct s3_call call = {
        .method = "PUT", .as = as, .key = p->key, .body = &body, .body_count = 1
    };

    if (condition)
        call.headers[call.header_count++] = (struct sl_s3_pair){ "if-none-match", "*" };
    SL_TRY(sl_keeper_s3_send(p->keeper, &call, ret, err));
    if (condition && ret->a.status == 501) { /* it knows no such condition */
        p->keeper->keeps = S3_OVERWRITES;
        return put_probe(p, body, as, false, ret, err);
    }
    if (s3_good(ret))
        p->holds = body;
    return SL_OK;
}

/* Yes, no, or a failure that is about something else. */
static sl_rc judge_answer(const struct s3_keeper *k, const struct s3_said *said, const char *doing,
                          enum sl_can *ret, struct sl_err *err)
{
    if (s3_good(said))
        *ret = SL_CAN_YES;
    else if (sl_keeper_s3_denied(said))
        *ret = SL_CAN_NO;
    else
        return sl_keeper_s3_trouble(k, said, doing, err);
    return SL_OK;
}

static sl_rc try_write(struct probe *p, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct s3_keeper *k = p->keeper;
    struct s3_said said = { 0 };
    struct sl_s3_key keys;

    ret->write = ret->overwrite = SL_CAN_NO;
    if (!sl_keeper_s3_keys(k, S3_AS_WRITER, &keys))
        return SL_OK;
    SL_TRY(put_probe(p, words_of("one"), S3_AS_WRITER, k->keeps != S3_OVERWRITES, &said, err));
    SL_TRY(judge_answer(k, &said, _("store an object"), &ret->write, err));
    if (ret->write != SL_CAN_YES)
        return SL_OK;
    SL_TRY(put_probe(p, words_of("two"), S3_AS_WRITER, true, &said, err));
    if (said.a.status == 412)
        k->keeps = S3_KEEPS;
    else if (s3_good(&said))
        k->keeps = S3_OVERWRITES;
    SL_TRY(put_probe(p, words_of("three"), S3_AS_WRITER, false, &said, err));
    if (s3_good(&said))
        ret->overwrite = SL_CAN_YES;
    return SL_OK;
}

static sl_rc try_read(struct probe *p, struct sl_keeper_powers *ret, struct sl_err *err)
{
    uint8_t back[PROBE_ROOM];
    struct s3_said said = { 0 };
    struct s3_call call = {
        .method = "GET", .as = S3_AS_ANY, .key = p->key, .to = back, .room = sizeof back
    };

    if (ret->write != SL_CAN_YES) /* nothing is there to be read; a refusal is one all the same */
        return SL_OK;
    SL_TRY(sl_keeper_s3_ask(p->keeper, &call, &said, err));
    SL_TRY(judge_answer(p->keeper, &said, _("read an object"), &ret->read, err));
    if (ret->read == SL_CAN_YES &&
        (said.a.bytes != p->holds.len || memcmp(back, p->holds.at, p->holds.len) != 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the server does not return the data that was stored: is this an S3 server?"));
    return SL_OK;
}

static sl_rc try_list(struct s3_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct s3_said said = { 0 };

    SL_TRY(sl_keeper_s3_peek(k, &said, err));
    return judge_answer(k, &said, _("list the bucket"), &ret->list, err);
}

static sl_rc try_prove(struct probe *p, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct s3_said said = { 0 };
    struct s3_call call = { .method = "HEAD", .as = S3_AS_ANY, .key = p->key };

    if (ret->write != SL_CAN_YES) {
        ret->prove = ret->read;
        return SL_OK;
    }
    SL_TRY(sl_keeper_s3_ask(p->keeper, &call, &said, err));
    bool by_etag = s3_good(&said) && sl_keeper_s3_etag_says(&said.a, &p->holds, 1);
    ret->prove = by_etag || ret->read == SL_CAN_YES ? SL_CAN_YES : SL_CAN_NO;
    p->keeper->keeper.etag_is_md5 |= by_etag;
    return SL_OK;
}

/* ---- removing: what a bucket keeps in versions has to go version by version ---- */

struct version {
    char id[S3_TOKEN_MAX + 1];
    bool in_version;
};

static sl_rc see_version(void *who, const char *space, const char *name, unsigned depth,
                         struct sl_view text, struct sl_err *err)
{
    struct version *v = who;

    (void)space;
    (void)err;
    if (depth == 2)
        v->in_version = text.at == NULL && strcmp(name, "Version") == 0;
    if (depth == 3 && v->in_version && text.at != NULL && strcmp(name, "VersionId") == 0 &&
        text.len <= S3_TOKEN_MAX && v->id[0] == '\0') {
        memcpy(v->id, text.at, text.len);
        v->id[text.len] = '\0';
    }
    return SL_OK;
}

/* A version of the probe that is still there; "" where none is, or nobody may ask. */
static sl_rc find_version(struct probe *p, struct version *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_ERROR_MAX);
    struct s3_said said = { 0 };
    struct s3_call call = { .method = "GET",
                            .as = S3_AS_ANY,
                            .query = { { "versions", "" }, { "prefix", p->key } },
                            .query_count = 2,
                            .grow = &body };

    SL_TRY(sl_keeper_s3_ask(p->keeper, &call, &said, err));
    if (!s3_good(&said))
        return SL_OK;
    return sl_xml_read(sl_buf_view(&body), see_version, ret, err);
}

static sl_rc try_remove_as(struct probe *p, enum s3_as as, enum sl_can *ret, struct sl_err *err)
{
    struct version v = { 0 };
    struct s3_said said = { 0 };
    struct s3_call call = { .method = "DELETE", .as = as, .key = p->key };

    *ret = SL_CAN_NO;
    SL_TRY(sl_keeper_s3_ask(p->keeper, &call, &said, err));
    bool gone = s3_good(&said);
    SL_TRY(find_version(p, &v, err));
    if (v.id[0] != '\0' && (gone || sl_keeper_s3_denied(&said))) {
        call.query[0] = (struct sl_s3_pair){ "versionId", v.id };
        call.query_count = 1;
        SL_TRY(sl_keeper_s3_ask(p->keeper, &call, &said, err));
        gone = s3_good(&said);
    }
    if (gone)
        *ret = SL_CAN_YES;
    return SL_OK;
}

static sl_rc try_remove(struct probe *p, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct sl_s3_key keys;

    ret->remove = SL_CAN_NO;
    if (ret->write != SL_CAN_YES) {
        ret->remove = SL_CAN_UNKNOWN; /* there is nothing of ours to try it with */
        return SL_OK;
    }
    SL_TRY(try_remove_as(p, S3_AS_WRITER, &ret->remove, err));
    if (ret->remove != SL_CAN_YES && sl_keeper_s3_keys(p->keeper, S3_AS_READER, &keys))
        SL_TRY(try_remove_as(p, S3_AS_READER, &ret->remove, err));
    return SL_OK;
}

static void draw_probe(struct s3_keeper *k, struct probe *p)
{
    char text[SL_KEEPER_TEMP];

    *p = (struct probe){ .keeper = k };
    sl_keeper_draw_temp(text);
    (void)snprintf(p->key, sizeof p->key, "%.*s%s", (int)(sizeof p->key - sizeof text), k->root,
                   text);
}

sl_rc sl_keeper_s3_powers(struct sl_keeper *keeper, struct sl_keeper_powers *ret,
                          struct sl_err *err)
{
    struct probe p;

    draw_probe(s3_mine(keeper), &p);
    SL_TRY(try_write(&p, ret, err));
    SL_TRY(try_read(&p, ret, err));
    SL_TRY(try_list(p.keeper, ret, err));
    SL_TRY(try_prove(&p, ret, err));
    return try_remove(&p, ret, err);
}

/* ---- how fast is it? ---- */

sl_rc sl_keeper_s3_pace(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *back,
                        struct sl_keeper_pace *ret, struct sl_err *err)
{
    struct s3_keeper *k = s3_mine(keeper);
    struct probe p;
    struct s3_said said = { 0 };
    struct sl_s3_key keys;
    struct sl_keeper_powers can = { 0 };
    struct s3_call call = {
        .method = "GET", .as = S3_AS_ANY, .key = p.key, .to = back, .room = SL_FULL_BYTES
    };

    draw_probe(k, &p);
    if (!sl_keeper_s3_keys(k, S3_AS_WRITER, &keys))
        return SL_OK;
    uint64_t began = k->os->monotonic_ns(k->os->self);
    SL_TRY(put_probe(&p, bytes, S3_AS_WRITER, k->keeps != S3_OVERWRITES, &said, err));
    SL_TRY(judge_answer(k, &said, _("store an object"), &can.write, err));
    if (can.write != SL_CAN_YES) {
        (void)sl_keeper_s3_trouble(k, &said, _("store an object"), &ret->no);
        return SL_OK;
    }
    uint64_t written = k->os->monotonic_ns(k->os->self);
    ret->write_ns = written - began;
    ret->left = true;
    SL_TRY(sl_keeper_s3_ask(k, &call, &said, err));
    if (s3_good(&said) && said.a.bytes == SL_FULL_BYTES)
        ret->read_ns = k->os->monotonic_ns(k->os->self) - written;
    SL_TRY(try_remove(&p, &can, err));
    ret->left = can.remove != SL_CAN_YES;
    return SL_OK;
}

/* ---- what the bucket says of itself ---- */

struct bucket {
    bool locks, versions;
};

static sl_rc see_bucket(void *who, const char *space, const char *name, unsigned depth,
                        struct sl_view text, struct sl_err *err)
{
    struct bucket *b = who;
    bool enabled = text.len == 7 && memcmp(text.at, "Enabled", 7) == 0;

    (void)space;
    (void)err;
    if (depth == 2 && enabled && strcmp(name, "ObjectLockEnabled") == 0)
        b->locks = true;
    if (depth == 2 && enabled && strcmp(name, "Status") == 0)
        b->versions = true;
    return SL_OK;
}

static sl_rc ask_bucket(struct s3_keeper *k, const char *about, bool *told, struct bucket *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_ERROR_MAX);
    struct s3_said said = { 0 };
    struct s3_call call = { .method = "GET",
                            .as = S3_AS_ANY,
                            .query = { { about, "" } },
                            .query_count = 1,
                            .grow = &body };

    SL_TRY(sl_keeper_s3_ask(k, &call, &said, err));
    *told = s3_good(&said) || (said.a.status == 404 && strcmp(said.code, "NoSuchBucket") != 0);
    if (!s3_good(&said))
        return *told || sl_keeper_s3_denied(&said) || said.a.status == 501
                   ? SL_OK
                   : sl_keeper_s3_trouble(k, &said, _("read the bucket's settings"), err);
    return sl_xml_read(sl_buf_view(&body), see_bucket, ret, err);
}

sl_rc sl_keeper_s3_says(struct sl_keeper *keeper, char ret[SL_KEEPER_NOTE], struct sl_err *err)
{
    struct s3_keeper *k = s3_mine(keeper);
    struct bucket b = { 0 };
    bool lock_told = false, versions_told = false;

    SL_TRY(ask_bucket(k, "object-lock", &lock_told, &b, err));
    SL_TRY(ask_bucket(k, "versioning", &versions_told, &b, err));
    if (b.locks && k->lock_days > 0)
        (void)snprintf(ret, SL_KEEPER_NOTE,
                       N_("this keeper's bucket locks objects: nobody can delete one for %u day",
                          "this keeper's bucket locks objects: nobody can delete one for %u days",
                          k->lock_days),
                       k->lock_days);
    else if (b.locks)
        (void)snprintf(ret, SL_KEEPER_NOTE, "%s",
                       _("this keeper's bucket can lock objects against deletion, but the label "
                         "lock-days is not set"));
    else if (b.versions)
        (void)snprintf(ret, SL_KEEPER_NOTE, "%s",
                       _("this keeper's S3 bucket keeps old versions, but does not protect files "
                         "against deletion"));
    else if (k->keeps == S3_OVERWRITES)
        (void)snprintf(ret, SL_KEEPER_NOTE, "%s",
                       _("this server would overwrite existing files, so Safelight checks before "
                         "each upload"));
    else if (lock_told)
        (void)snprintf(ret, SL_KEEPER_NOTE, "%s",
                       _("this keeper's S3 bucket does not protect files against deletion"));
    return SL_OK;
}
