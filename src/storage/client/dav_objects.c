/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and reads objects on a WebDAV server. Servers handle PUT inconsistently: some
 * ignore conditions, and some leave partial uploads visible. All of them can MOVE without
 * overwriting, so each upload goes to a random temporary name, is checked, and is then moved.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

static struct dav_keeper *mine(struct sl_keeper *k)
{
    return (struct dav_keeper *)k;
}

static sl_rc other_length(const struct sl_object *o, uint64_t bytes, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(o, text);
    return sl_fail(err, SL_E_BROKEN,
                   _("the stored file %s has %llu bytes at the keeper instead of %zu"), text,
                   (unsigned long long)bytes, sl_object_bytes(o->kind));
}

/* ---- reading ---- */

/* "bytes 5-9/40", exactly as wanted; *total is UINT64_MAX for "*". */
static bool is_range(const char *said, uint64_t from, size_t count, uint64_t *total)
{
    char wanted[64];
    int len = snprintf(wanted, sizeof wanted, "bytes %llu-%llu/", (unsigned long long)from,
                       (unsigned long long)(from + count - 1));

    if (strncmp(said, wanted, (size_t)len) != 0)
        return false;
    said += len;
    *total = sl_view_number(sl_view_of(said));
    return *total != UINT64_MAX || strcmp(said, "*") == 0;
}

static sl_rc missing(const struct sl_object *o, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(o, text);
    return sl_fail(err, SL_E_MISSING, _("the stored file %s is missing at the keeper"), text);
}

/* Of the right length, as the server says it? */
static sl_rc check_length(struct dav_keeper *d, const struct sl_object *o, struct sl_err *err)
{
    struct sl_dav_thing thing;
    char path[SL_DAV_TEXT];

    sl_dav_object_path(d, o, path);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_READ, path, &thing, err);
    if (rc == SL_E_MISSING)
        return missing(o, err);
    SL_TRY(rc);
    if (thing.is_folder)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper has a folder where a stored file should be"));
    return thing.bytes == sl_object_bytes(o->kind) ? SL_OK : other_length(o, thing.bytes, err);
}

struct comparing { /* as it comes: a hand that held all of it would take 4 MiB */
    const struct sl_view *pieces;
    size_t count;
    size_t same;     /* bytes of the last answer */
    unsigned status; /* of that */
};

static void compare_piece(void *who, unsigned status, size_t at, struct sl_view bytes)
{
    struct comparing *c = who;

    (void)status;
    if (at == 0)
        c->same = 0;
    c->same += sl_pieces_have(c->pieces, c->count, at, bytes) ? bytes.len : 0;
}

static sl_rc must_be_whole(const struct dav_keeper *d, const struct sl_object *o,
                           const struct sl_net_answer *a, struct sl_err *err)
{
    if (a->status == 404 || a->status == 410)
        return missing(o, err);
    if (a->status != 200)
        return sl_dav_no(d, a, err);
    return a->bytes == sl_object_bytes(o->kind) ? SL_OK : other_length(o, a->bytes, err);
}

/* Get all of it, and see that it is what *c says. SL_E_BROKEN for other bytes or lengths. */
static sl_rc compare_whole(struct dav_keeper *d, const struct sl_object *o, struct comparing *c,
                           struct sl_err *err)
{
    size_t bytes = sl_object_bytes(o->kind);
    struct sl_net_answer a = { 0 };
    char path[SL_DAV_TEXT];
    const struct dav_ask q = { .method = "GET",
                               .path = path,
                               .as = SL_ACCESS_WRITE,
                               .header = { SL_DAV_NO_CACHE },
                               .piece = compare_piece,
                               .who = c,
                               .room = bytes,
                               .again = true };

    sl_dav_object_path(d, o, path);
    SL_TRY(sl_dav_ask(d, &q, &a, err));
    c->status = a.status;
    SL_TRY(must_be_whole(d, o, &a, err));
    return c->same == bytes ? SL_OK
                            : sl_fail(err, SL_E_BROKEN,
                                      _("the keeper's copy differs from the data that was sent"));
}

struct part { /* of an object, and where it goes */
    uint64_t from;
    size_t count;
    uint8_t *to;
};

/* A server may know no ranges, and give all of it. */
static void take_piece(void *who, unsigned status, size_t at, struct sl_view bytes)
{
    const struct part *p = who;
    const uint64_t begins = (status == 206 ? p->from : 0) + at, ends = begins + bytes.len;
    const uint64_t from = begins > p->from ? begins : p->from;
    const uint64_t until = ends < p->from + p->count ? ends : p->from + p->count;

    if (from < until)
        memcpy(p->to + (from - p->from), bytes.at + (from - begins), (size_t)(until - from));
}

static sl_rc fetch_part(struct dav_keeper *d, const struct sl_object *o, uint64_t from,
                        size_t count, uint8_t *to, struct sl_err *err)
{
    size_t bytes = sl_object_bytes(o->kind);
    struct part part = { from, count, to };
    char path[SL_DAV_TEXT], range[64];
    struct sl_net_answer a = { 0 };
    uint64_t total = 0;

    sl_dav_object_path(d, o, path);
    (void)snprintf(range, sizeof range, "Range: bytes=%llu-%llu", (unsigned long long)from,
                   (unsigned long long)(from + count - 1));
    const struct dav_ask q = { .method = "GET",
                               .path = path,
                               .as = SL_ACCESS_READ,
                               .header = { range, "Accept-Encoding: identity" },
                               .piece = take_piece,
                               .who = &part,
                               .room = bytes,
                               .again = true };
    SL_TRY(sl_dav_ask(d, &q, &a, err));
    if (a.status == 404 || a.status == 410)
        return missing(o, err);
    if (a.status == 416)
        return sl_fail(err, SL_E_BROKEN, _("the keeper's copy of the stored file is too short"));
    if (a.status == 200)
        return a.bytes == bytes ? SL_OK : other_length(o, a.bytes, err);
    if (a.status != 206)
        return sl_dav_no(d, &a, err);
    if (!is_range(a.range, from, count, &total) || a.bytes != count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server returned the wrong part of the stored file"));
    if (total == UINT64_MAX)
        return check_length(d, o, err);
    return total == bytes ? SL_OK : other_length(o, total, err);
}

sl_rc sl_dav_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err)
{
    return count == 0 ? check_length(mine(k), name, err)
                      : fetch_part(mine(k), name, from, count, to, err);
}

/* It may write, and not read: Apache says 401 to that where nobody told it otherwise. */
static bool may_not_read(sl_rc rc, unsigned status)
{
    return rc == SL_E_REFUSED && (status == 401 || status == 403);
}

sl_rc sl_dav_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                       bool *forbidden, struct sl_err *err)
{
    struct sl_net_answer a = { 0 };
    char path[SL_DAV_TEXT];

    sl_dav_object_path(mine(k), name, path);
    SL_TRY(sl_dav_read(mine(k), SL_ACCESS_AUDIT, path, to, sl_object_bytes(name->kind), &a, err));
    sl_rc rc = must_be_whole(mine(k), name, &a, err);
    *forbidden = may_not_read(rc, a.status);
    return *forbidden ? SL_OK : rc;
}

/* ---- writing ---- */

static sl_rc upload_once(struct dav_keeper *d, const char *draft, const struct sl_view *pieces,
                         size_t count, struct sl_err *err)
{
    size_t bytes = sl_pieces_bytes(pieces, count);
    struct sl_dav_thing thing;
    struct sl_net_answer a = { 0 };

    SL_TRY(sl_dav_write(d, draft, pieces, count, &a, err));
    if (a.status == 404 || a.status == 409)
        return sl_fail(err, SL_E_RETRY, _("the keeper's folder has disappeared from the server"));
    if (a.status == 507 || a.status == 501 || (!sl_net_may_pass(a.status) && a.status / 100 != 2))
        return sl_dav_no(d, &a, err);
    if (sl_net_may_pass(a.status))
        return sl_fail(err, SL_E_RETRY, _("the server reports a problem of its own (HTTP %u)"),
                       a.status);
    sl_rc rc = sl_dav_stat(d, SL_ACCESS_WRITE, draft, &thing, err);
    if (rc == SL_E_MISSING)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server accepted an upload but does not have the file"));
    SL_TRY(rc);
    if (thing.is_folder || thing.bytes != bytes)
        return sl_fail(err, SL_E_RETRY, _("the server stored only %llu of %zu bytes"),
                       (unsigned long long)thing.bytes, bytes);
    return SL_OK;
}

/* Each try has a name of its own: an earlier one may still be on its way into its own. */
static sl_rc upload(struct dav_keeper *d, const struct sl_view *pieces, size_t count,
                    char draft[SL_DAV_TEXT], struct sl_err *err)
{
    uint64_t silence_ns = sl_net_silence_ms(d->net) * UINT64_C(1000000);
    unsigned silences = 0;

    for (unsigned tried = 1;; tried++) {
        uint64_t began = d->os->monotonic_ns(d->os->self);
        sl_dav_draft_path(d, draft);
        sl_rc rc = upload_once(d, draft, pieces, count, err);
        if (rc == SL_OK)
            return rc;
        silences += d->os->monotonic_ns(d->os->self) - began >= silence_ns;
        if (rc != SL_E_CANCELLED)
            sl_dav_drop(d, draft);
        if (rc != SL_E_RETRY || !sl_net_tries_again(d->os, d->rules, tried, silences))
            return rc;
        SL_TRY(sl_net_back_off(d->os, d->rules, tried, err));
    }
}

/* f/ and f/ab/, where they are missing. */
static sl_rc make_way(struct dav_keeper *d, const struct sl_object *o, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT], path[SL_DAV_TEXT];

    sl_object_text(o, text);
    text[2] = '\0'; /* "f/" */
    sl_dav_path(d, text, path);
    SL_TRY(sl_dav_make(d, path, NULL, err));
    sl_object_text(o, text);
    text[5] = '\0'; /* "f/ab/" */
    sl_dav_path(d, text, path);
    return sl_dav_make(d, path, NULL, err);
}

/* Something stands there, or nothing can be said: look what it is. */
static sl_rc same_stands_there(struct dav_keeper *d, const struct sl_object *o,
                               const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct comparing c = { .pieces = pieces, .count = count };
    sl_rc rc = compare_whole(d, o, &c, err);

    if (may_not_read(rc, c.status)) /* its length must do: no proof is made of it */
        rc = check_length(d, o, err);
    if (rc == SL_E_BROKEN) {
        char text[SL_OBJECT_TEXT];
        sl_object_text(o, text);
        return sl_fail(err, SL_E_REFUSED,
                       _("the file %s already exists on the server with different content"), text);
    }
    return rc == SL_E_MISSING
               ? sl_fail(err, SL_E_RETRY, _("an uploaded file has disappeared from the server"))
               : rc;
}

/* MOVE while nobody else may: *held says whether it was our turn at all. Asked once, so that a
 * claim need not last long. */
static sl_rc move_claimed(struct dav_keeper *d, const struct sl_object *o, const char *draft,
                          struct sl_dav_turn *turn, bool *held, struct sl_net_answer *a,
                          struct sl_err *err)
{
    char path[SL_DAV_TEXT];

    sl_dav_object_path(d, o, path);
    SL_TRY(sl_dav_claim(d, o, turn, held, err));
    if (!*held)
        return SL_OK;
    sl_rc rc = sl_dav_move(d, draft, path, false, a, err);
    sl_dav_unclaim(d, o);
    return rc;
}

static sl_rc not_our_turn(struct dav_keeper *d, const struct sl_object *o,
                          const struct sl_view *pieces, size_t count, bool *there,
                          struct sl_err *err)
{
    sl_rc rc = same_stands_there(d, o, pieces, count, err);

    *there = rc != SL_E_RETRY;
    return *there ? rc
                  : sl_fail(err, SL_E_RETRY,
                            _("another command is uploading the same file to this keeper, or was "
                              "interrupted while doing so"));
}

/* From the draft to its name, where nothing may stand. *moved: the draft is no more. */
static sl_rc place(struct dav_keeper *d, const struct sl_object *o, const char *draft,
                   const struct sl_view *pieces, size_t count, bool *moved, struct sl_err *err)
{
    struct sl_dav_turn turn = { 0 };
    unsigned waits = 0;
    bool made = false;

    for (unsigned tried = 1;; tried++) {
        struct sl_net_answer a = { 0 };
        bool held = false, there = false;
        sl_rc rc = move_claimed(d, o, draft, &turn, &held, &a, err);
        if (rc != SL_OK && rc != SL_E_RETRY)
            return rc;
        *moved = a.status == 201 || a.status == 204;
        if (*moved)
            return SL_OK;
        if (rc == SL_OK && !held) {
            rc = not_our_turn(d, o, pieces, count, &there, err);
            if (there || turn.others > SL_DAV_OTHERS_MAX)
                return rc;
            waits++; /* waiting is no try */
        } else if (a.status == 412 || (a.status == 404 && made)) {
            /* 404: an earlier asking, whose answer was lost, may have moved it. */
            return same_stands_there(d, o, pieces, count, err);
        } else if (!made && (rc != SL_OK || a.status == 403 || a.status == 404 || a.status == 409 ||
                             sl_net_may_pass(a.status))) {
            /* A folder that is missing is a 409 at some, 403, 404 or 500 at others. */
            SL_TRY(make_way(d, o, err));
            made = true;
            tried--;
            continue;
        } else if (rc == SL_OK) {
            rc = sl_dav_no(d, &a, err);
        }
        if (rc != SL_E_RETRY || !sl_net_tries_again(d->os, d->rules, tried - waits, 0))
            return rc;
        SL_TRY(sl_net_back_off(d->os, d->rules, tried, err));
    }
}

sl_rc sl_dav_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err)
{
    struct dav_keeper *d = mine(k);
    char draft[SL_DAV_TEXT];
    bool moved = false;

    SL_TRY(sl_dav_drafts(d, err));
    SL_TRY(upload(d, pieces, count, draft, err));
    sl_rc rc = place(d, name, draft, pieces, count, &moved, err);
    if (!moved && rc != SL_E_CANCELLED)
        sl_dav_drop(d, draft);
    return rc;
}
