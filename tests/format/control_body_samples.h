/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One deed of each kind, made from fixed bytes: what the tests damage and
 * docs/format/access-entries.md shows.
 */
#pragma once

#include "fixed_keys.h"
#include "format/control_bodies.h"
#include "format/keep_protocol.h"

enum {
    BODY_LOCKER,
    BODY_TEST_LOCKER,
    BODY_GRANT,
    BODY_GRANT_BODY,
    BODY_REQUEST,
    BODY_ANSWER,
    BODY_ACCEPTED,
    BODY_REVOKED,
    BODY_KEEPER,
    BODY_BELIEVED,
    BODY_RIGHT,
    BODY_MOVED,
    BODY_KINDS,
};

static const char *const body_names[BODY_KINDS] = {
    "locker",  "test locker", "grant, for care", "grant, sealed to the person",
    "request", "answer",      "accepted",        "revoked",
    "keeper",  "believed",    "right",           "moved",
};

/* The author's key, with two sessions: this one, and one of 32 times 09. */
static inline void body_revoked(struct sl_revocation_body *r)
{
    memset(r, 0, sizeof *r);
    fixed_public(FIXED_AUTHOR, r->key);
    r->count = 2;
    memset(r->sessions[0].session, 9, SL_SESSION_BYTES);
    r->sessions[0].entries = 3;
    memset(r->sessions[0].hash, 0xa1, SL_SHA256_BYTES);
    fixed_public(FIXED_SESSION, r->sessions[1].session);
    r->sessions[1].entries = 6;
    memset(r->sessions[1].hash, 0xa2, SL_SHA256_BYTES);
}

static inline sl_rc body_write_locker(bool test, struct sl_buf *out)
{
    struct sl_locker_body d = { .purpose = SL_LOCKER_REAL,
                                .encrypted_key = view_text("a sealed locker") };

    if (test)
        d = (struct sl_locker_body){ .purpose = SL_LOCKER_TEST,
                                     .encrypted_key = view_text("a sealed test locker"),
                                     .request = view_text("a request") };
    return sl_locker_body_write(&d, out, NULL);
}

static inline sl_rc body_write_grant(bool care, struct sl_buf *out)
{
    struct sl_grant_journal_body g = { .locker = fixed_id(FIXED_LOCKER_ID), .epoch = 2 };
    struct sl_grant_body b = { .locker = g.locker, .epoch = 2 };

    fixed_public(FIXED_AUTHOR, g.grantee);
    b.identity = view_text("AGE-SECRET-KEY-1EXAMPLE");
    return care ? sl_grant_journal_body_write(&g, out, NULL) : sl_grant_body_write(&b, out, NULL);
}

static inline sl_rc body_write_answer(struct sl_buf *out)
{
    struct sl_answer_journal_body a;

    memset(a.request, 0xee, sizeof a.request);
    memset(a.duress_field, 0xdd, sizeof a.duress_field);
    return sl_answer_journal_body_write(&a, out, NULL);
}

static inline sl_rc body_write_keeper(struct sl_buf *out)
{
    struct sl_keeper_body k = { .keeper = { .id = fixed_id(FIXED_LOCKER_ID),
                                            .shard = 5,
                                            .alias = "barn",
                                            .url = "keep://barn.example:7000/film",
                                            .labels = "country=IS" },
                                .credentials = view_text("audit=AAAA\nread=RRRR\n") };

    return sl_keeper_body_write(&k, out, NULL);
}

static inline sl_rc body_write_moved(struct sl_buf *out)
{
    struct sl_keeper_body k = { .keeper = { .id = fixed_id(FIXED_LOCKER_ID),
                                            .shard = 5,
                                            .alias = "barn",
                                            .url = "keep://shed.example:7000/film" } };

    return sl_keeper_moved_body_write(&k, out, NULL);
}

static inline sl_rc body_write_right(struct sl_buf *out)
{
    uint8_t token[SL_KEEP_TOKEN_BYTES];
    struct sl_entry_token_body r = { fixed_id(FIXED_LOCKER_ID), { token, sizeof token } };

    memset(token, 0xcc, sizeof token);
    return sl_entry_token_body_write(&r, out, NULL);
}

static inline sl_rc body_write(size_t kind, struct sl_buf *out)
{
    struct sl_request_journal_body request = { .locker = fixed_id(FIXED_LOCKER_ID), .epoch = 2 };
    struct sl_acceptance_body accepted = { view_text("an answer") };
    static struct sl_revocation_body revoked;

    switch (kind) {
    case BODY_LOCKER:
    case BODY_TEST_LOCKER: return body_write_locker(kind == BODY_TEST_LOCKER, out);
    case BODY_GRANT:
    case BODY_GRANT_BODY: return body_write_grant(kind == BODY_GRANT, out);
    case BODY_REQUEST:
        memset(request.request, 0xee, sizeof request.request);
        return sl_request_journal_body_write(&request, out, NULL);
    case BODY_ANSWER: return body_write_answer(out);
    case BODY_ACCEPTED: return sl_acceptance_body_write(&accepted, out, NULL);
    case BODY_KEEPER: return body_write_keeper(out);
    case BODY_RIGHT: return body_write_right(out);
    case BODY_MOVED: return body_write_moved(out);
    case BODY_BELIEVED:
        body_revoked(&revoked);
        revoked.sessions[0] = revoked.sessions[--revoked.count];
        return sl_trusted_body_write(&revoked, out, NULL);
    default: body_revoked(&revoked); return sl_revocation_body_write(&revoked, out, NULL);
    }
}

/* Read as a deed of that kind; whatever comes out is thrown away. */
static inline sl_rc body_read(size_t kind, struct sl_view in, struct sl_err *err)
{
    static struct sl_revocation_body revoked;
    struct sl_locker_body locker;
    struct sl_grant_journal_body grant;
    struct sl_grant_body body;
    struct sl_request_journal_body request;
    struct sl_answer_journal_body answer;
    struct sl_acceptance_body accepted;
    struct sl_keeper_body keeper;
    struct sl_entry_token_body right;

    switch (kind) {
    case BODY_LOCKER:
    case BODY_TEST_LOCKER: return sl_locker_body_read(in, &locker, err);
    case BODY_GRANT: return sl_grant_journal_body_read(in, &grant, err);
    case BODY_GRANT_BODY: return sl_grant_body_read(in, &body, err);
    case BODY_REQUEST: return sl_request_journal_body_read(in, &request, err);
    case BODY_ANSWER: return sl_answer_journal_body_read(in, &answer, err);
    case BODY_ACCEPTED: return sl_acceptance_body_read(in, &accepted, err);
    case BODY_KEEPER: return sl_keeper_body_read(in, &keeper, err);
    case BODY_RIGHT: return sl_entry_token_body_read(in, &right, err);
    case BODY_MOVED: return sl_keeper_moved_body_read(in, &keeper, err);
    case BODY_BELIEVED: return sl_trusted_body_read(in, &revoked, err);
    default: return sl_revocation_body_read(in, &revoked, err);
    }
}
