/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the bodies of LOCKER, GRANT, REQUEST, ANSWER, ACCEPTED, REVOKED, BELIEVED,
 * KEEPER, MOVED and RIGHT entries (docs/format/access-entries.md). The reader and the writer of
 * each body share one validation function.
 */
#include "format/control_bodies.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/keep_protocol.h"

#define LOCKER_MAGIC   "SLLDEED\n"
#define GRANT_MAGIC    "SLGRANT\n"
#define IDENTITY_MAGIC "SLGRKEY\n"
#define REQUEST_MAGIC  "SLREQST\n"
#define ANSWER_MAGIC   "SLREPLY\n"
#define ACCEPTED_MAGIC "SLACCEP\n"
#define REVOKED_MAGIC  "SLREVOK\n"
#define BELIEVED_MAGIC "SLBELIV\n"
#define KEEPER_MAGIC   "SLKDEED\n"
#define MOVED_MAGIC    "SLMOVED\n"
#define RIGHT_MAGIC    "SLRIGHT\n"

/* What another room laid out. */
static sl_rc judge_carried(struct sl_view in, size_t least, const char *what, struct sl_err *err)
{
    if (in.len < least || in.len > SL_CARRIED_MAX) /* DEED-3 */
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: a field has %zu bytes; expected %zu to %u"), what, in.len,
                       least, SL_CARRIED_MAX);
    return SL_OK;
}

/* ---- LOCKER ---- */

static sl_rc judge_locker(const struct sl_locker_deed *d, struct sl_err *err)
{
    const char *what = _("the journal entry that creates a locker");
    bool test = d->purpose == SL_LOCKER_TEST;

    if (!test && d->purpose != SL_LOCKER_REAL) /* DEED-4 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a locker's journal entry is invalid: it has unknown purpose %u"),
                       d->purpose);
    SL_TRY(judge_carried(d->sealed, 1, what, err));
    SL_TRY(judge_carried(d->request, 0, what, err));
    if (test != (d->request.len > 0)) /* DEED-5 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that creates a locker is invalid: it must include a "
                         "request to unlock for a test locker, and for no other locker"));
    return SL_OK;
}

sl_rc sl_locker_deed_write(const struct sl_locker_deed *d, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_locker(d, err));
    sl_pen_stamp(&p, LOCKER_MAGIC);
    sl_pen_u32(&p, d->purpose);
    sl_pen_carried(&p, d->sealed);
    sl_pen_carried(&p, d->request);
    return sl_pen_done(&p);
}

sl_rc sl_locker_deed_read(struct sl_view in, struct sl_locker_deed *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that creates a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_deed d = { 0 };

    SL_TRY(sl_stamp_read(&c, LOCKER_MAGIC, what, err)); /* DEED-1 */
    d.purpose = sl_cur_u32(&c);
    d.sealed = sl_cur_take(&c, sl_cur_u16(&c));
    d.request = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    SL_TRY(judge_locker(&d, err));
    *ret = d;
    return SL_OK;
}

/* ---- GRANT ---- */

sl_rc sl_grant_care_write(const struct sl_grant_care *g, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, GRANT_MAGIC);
    sl_pen_u32(&p, g->epoch);
    sl_pen_bytes(&p, g->locker.bytes, sizeof g->locker.bytes);
    sl_pen_u16(&p, SL_SUITE_ED25519);
    sl_pen_bytes(&p, g->to, sizeof g->to);
    return sl_pen_done(&p);
}

static sl_rc judge_suite(uint16_t suite, const char *what, struct sl_err *err)
{
    if (suite != SL_SUITE_ED25519) /* DEED-6 */
        return sl_fail(err, SL_E_BROKEN,
                       _("%s contains a key for an unknown encryption method (cipher suite %u)"),
                       what, suite);
    return SL_OK;
}

sl_rc sl_grant_care_read(struct sl_view in, struct sl_grant_care *ret, struct sl_err *err)
{
    const char *what = _("a grant of access to a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_grant_care g = { 0 };

    SL_TRY(sl_stamp_read(&c, GRANT_MAGIC, what, err)); /* DEED-1 */
    g.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, g.locker.bytes, sizeof g.locker.bytes);
    uint16_t suite = sl_cur_u16(&c);
    sl_cur_copy(&c, g.to, sizeof g.to);
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    SL_TRY(judge_suite(suite, what, err));
    *ret = g;
    return SL_OK;
}

/* DEED-7: text of one line, as age writes identities. Nothing of it is repeated: it is secret. */
static sl_rc judge_identity(struct sl_view text, struct sl_err *err)
{
    uint8_t odd = text.len < 1 || text.len > SL_IDENTITY_TEXT_MAX;

    for (size_t i = 0; i < text.len; i++)
        odd |= text.at[i] < '!' || text.at[i] > '~';
    if (odd)
        return sl_fail(err, SL_E_BROKEN,
                       _("a grant of access to a locker is invalid: its key must be 1 to %u "
                         "printable characters without spaces"),
                       SL_IDENTITY_TEXT_MAX);
    return SL_OK;
}

sl_rc sl_grant_body_write(const struct sl_grant_body *g, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_identity(g->identity, err));
    sl_pen_stamp(&p, IDENTITY_MAGIC);
    sl_pen_u32(&p, g->epoch);
    sl_pen_bytes(&p, g->locker.bytes, sizeof g->locker.bytes);
    sl_pen_carried(&p, g->identity);
    return sl_pen_done(&p);
}

sl_rc sl_grant_body_read(struct sl_view in, struct sl_grant_body *ret, struct sl_err *err)
{
    const char *what = _("a locker's key that was granted to a member");
    struct sl_cur c = sl_cur_over(in);
    struct sl_grant_body g = { 0 };

    SL_TRY(sl_stamp_read(&c, IDENTITY_MAGIC, what, err)); /* DEED-1 */
    g.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, g.locker.bytes, sizeof g.locker.bytes);
    g.identity = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    SL_TRY(judge_identity(g.identity, err));
    *ret = g;
    return SL_OK;
}

/* ---- REQUEST, ANSWER, ACCEPTED ---- */

sl_rc sl_request_care_write(const struct sl_request_care *r, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, REQUEST_MAGIC);
    sl_pen_u32(&p, r->epoch);
    sl_pen_bytes(&p, r->locker.bytes, sizeof r->locker.bytes);
    sl_pen_bytes(&p, r->request, sizeof r->request);
    return sl_pen_done(&p);
}

sl_rc sl_request_care_read(struct sl_view in, struct sl_request_care *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with a request to the trustees");
    struct sl_cur c = sl_cur_over(in);
    struct sl_request_care r = { 0 };

    SL_TRY(sl_stamp_read(&c, REQUEST_MAGIC, what, err)); /* DEED-1 */
    r.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, r.locker.bytes, sizeof r.locker.bytes);
    sl_cur_copy(&c, r.request, sizeof r.request);
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    *ret = r;
    return SL_OK;
}

sl_rc sl_answer_care_write(const struct sl_answer_care *a, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, ANSWER_MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_bytes(&p, a->request, sizeof a->request);
    sl_pen_bytes(&p, a->mark, sizeof a->mark);
    return sl_pen_done(&p);
}

sl_rc sl_answer_care_read(struct sl_view in, struct sl_answer_care *ret, struct sl_err *err)
{
    const char *what = _("the journal entry with a trustee's answer to a request");
    struct sl_cur c = sl_cur_over(in);
    struct sl_answer_care a = { 0 };

    SL_TRY(sl_stamp_read(&c, ANSWER_MAGIC, what, err)); /* DEED-1 */
    SL_TRY(sl_zeros_read(&c, 4, what, err));            /* DEED-8 */
    sl_cur_copy(&c, a.request, sizeof a.request);
    sl_cur_copy(&c, a.mark, sizeof a.mark);
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    *ret = a;
    return SL_OK;
}

sl_rc sl_accepted_deed_write(const struct sl_accepted_deed *a, struct sl_buf *out,
                             struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_carried(a->answer, 1, _("a trustee's acceptance of their invitation"), err));
    sl_pen_stamp(&p, ACCEPTED_MAGIC);
    sl_pen_carried(&p, a->answer);
    return sl_pen_done(&p);
}

sl_rc sl_accepted_deed_read(struct sl_view in, struct sl_accepted_deed *ret, struct sl_err *err)
{
    const char *what = _("a trustee's acceptance of their invitation");
    struct sl_cur c = sl_cur_over(in);
    struct sl_accepted_deed a = { 0 };

    SL_TRY(sl_stamp_read(&c, ACCEPTED_MAGIC, what, err)); /* DEED-1 */
    a.answer = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    SL_TRY(judge_carried(a.answer, 1, what, err));
    *ret = a;
    return SL_OK;
}

/* ---- REVOKED, BELIEVED: sessions of one key, and how far each is believed ---- */

static sl_rc judge_revoked(const struct sl_revoked_deed *r, struct sl_err *err)
{
    if (r->count > SL_REVOKED_SESSIONS_MAX) /* DEED-9 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that revokes a key is invalid: its list of the key's "
                         "earlier work that stays trusted has %zu items; the limit is %u"),
                       r->count, SL_REVOKED_SESSIONS_MAX);
    for (size_t i = 0; i < r->count; i++) {
        if (r->sessions[i].entries == 0) /* DEED-10 */
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entry that revokes a key is invalid: in its list of the key's "
                  "earlier work that stays trusted, an item has no entries to keep trusting"));
        if (i > 0 && memcmp(r->sessions[i - 1].session, r->sessions[i].session, SL_SESSION_BYTES) >=
                         0) /* DEED-9 */
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entry that revokes a key is invalid: its list of the key's earlier "
                  "work that stays trusted has an item twice, or out of order"));
    }
    return SL_OK;
}

static sl_rc judge_believed(const struct sl_revoked_deed *b, struct sl_err *err)
{
    if (b->count == 0) /* DEED-16 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entry that marks a revoked kit's roll as trusted is invalid: "
                         "it does not say which offload to trust"));
    return SL_OK;
}

static sl_rc write_revoked(const struct sl_revoked_deed *r, const char *magic, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_revoked(r, err));
    sl_pen_stamp(&p, magic);
    sl_pen_u16(&p, SL_SUITE_ED25519);
    sl_pen_u16(&p, (uint16_t)r->count);
    sl_pen_bytes(&p, r->key, sizeof r->key);
    for (size_t i = 0; i < r->count; i++) {
        sl_pen_bytes(&p, r->sessions[i].session, sizeof r->sessions[i].session);
        sl_pen_u64(&p, r->sessions[i].entries);
        sl_pen_bytes(&p, r->sessions[i].hash, sizeof r->sessions[i].hash);
    }
    return sl_pen_done(&p);
}

sl_rc sl_revoked_deed_write(const struct sl_revoked_deed *r, struct sl_buf *out, struct sl_err *err)
{
    return write_revoked(r, REVOKED_MAGIC, out, err);
}

sl_rc sl_believed_deed_write(const struct sl_revoked_deed *b, struct sl_buf *out,
                             struct sl_err *err)
{
    SL_TRY(judge_believed(b, err));
    return write_revoked(b, BELIEVED_MAGIC, out, err);
}

/* Into a struct that the caller throws away on failure. */
static sl_rc read_revoked(struct sl_view in, const char *magic, struct sl_revoked_deed *r,
                          struct sl_err *err)
{
    const char *what = _("the journal entry that revokes a key");
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_stamp_read(&c, magic, what, err)); /* DEED-1 */
    uint16_t suite = sl_cur_u16(&c);
    r->count = sl_cur_u16(&c);
    sl_cur_copy(&c, r->key, sizeof r->key);
    if (c.spoilt)
        return sl_cur_end(&c, what, err);
    SL_TRY(judge_suite(suite, what, err));
    for (size_t i = 0; i < r->count && i < SL_REVOKED_SESSIONS_MAX; i++) {
        sl_cur_copy(&c, r->sessions[i].session, sizeof r->sessions[i].session);
        r->sessions[i].entries = sl_cur_u64(&c);
        sl_cur_copy(&c, r->sessions[i].hash, sizeof r->sessions[i].hash);
    }
    if (r->count <= SL_REVOKED_SESSIONS_MAX)
        SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    return judge_revoked(r, err);
}

sl_rc sl_revoked_deed_read(struct sl_view in, struct sl_revoked_deed *ret, struct sl_err *err)
{
    struct sl_revoked_deed r = { 0 }; /* some 56 KiB */

    SL_TRY(read_revoked(in, REVOKED_MAGIC, &r, err));
    *ret = r;
    return SL_OK;
}

sl_rc sl_believed_deed_read(struct sl_view in, struct sl_revoked_deed *ret, struct sl_err *err)
{
    struct sl_revoked_deed b = { 0 }; /* some 56 KiB */

    SL_TRY(read_revoked(in, BELIEVED_MAGIC, &b, err));
    SL_TRY(judge_believed(&b, err));
    *ret = b;
    return SL_OK;
}

/* ---- KEEPER, MOVED ---- */

static sl_rc judge_keeper(const struct sl_keeper_deed *k, struct sl_err *err)
{
    SL_TRY(sl_keeper_info_judge(&k->keeper, err)); /* DEED-13 */
    if (k->access.len > SL_ACCESS_MAX)             /* DEED-14 */
        return sl_fail(err, SL_E_BROKEN,
                       _("an added keeper's credentials are %zu bytes long; the limit is %u"),
                       k->access.len, SL_ACCESS_MAX);
    return SL_OK;
}

static sl_rc write_keeper(const struct sl_keeper_deed *k, const char *magic, struct sl_buf *out,
                          struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_keeper(k, err));
    sl_pen_stamp(&p, magic);
    sl_keeper_info_write(&p, &k->keeper);
    sl_pen_carried(&p, k->access);
    return sl_pen_done(&p);
}

static sl_rc read_keeper(struct sl_view in, const char *magic, const char *what,
                         struct sl_keeper_deed *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_keeper_deed k = { 0 };

    SL_TRY(sl_stamp_read(&c, magic, what, err)); /* DEED-1 */
    SL_TRY(sl_keeper_info_read(&c, &k.keeper, err));
    k.access = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    SL_TRY(judge_keeper(&k, err));
    *ret = k;
    return SL_OK;
}

sl_rc sl_keeper_deed_write(const struct sl_keeper_deed *k, struct sl_buf *out, struct sl_err *err)
{
    return write_keeper(k, KEEPER_MAGIC, out, err);
}

sl_rc sl_keeper_deed_read(struct sl_view in, struct sl_keeper_deed *ret, struct sl_err *err)
{
    return read_keeper(in, KEEPER_MAGIC, _("the journal entry that adds a keeper"), ret, err);
}

/* DEED-20: another address is no other account. */
static sl_rc judge_moved(const struct sl_keeper_deed *m, struct sl_err *err)
{
    return m->access.len == 0 ? SL_OK
                              : sl_fail(err, SL_E_BROKEN,
                                        _("the journal entry that changes a keeper's address is "
                                          "invalid: it must not contain credentials"));
}

sl_rc sl_moved_deed_write(const struct sl_keeper_deed *m, struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(judge_moved(m, err));
    return write_keeper(m, MOVED_MAGIC, out, err);
}

sl_rc sl_moved_deed_read(struct sl_view in, struct sl_keeper_deed *ret, struct sl_err *err)
{
    struct sl_keeper_deed m = { 0 };

    SL_TRY(read_keeper(in, MOVED_MAGIC, _("the journal entry that changes a keeper's address"), &m,
                       err));
    SL_TRY(judge_moved(&m, err));
    *ret = m;
    return SL_OK;
}

/* ---- RIGHT ---- */

sl_rc sl_right_deed_write(const struct sl_right_deed *r, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    assert(r->token.len == SL_KEEP_TOKEN_BYTES);
    sl_pen_stamp(&p, RIGHT_MAGIC);
    sl_pen_bytes(&p, r->keeper.bytes, sizeof r->keeper.bytes);
    sl_pen_view(&p, r->token);
    return sl_pen_done(&p);
}

sl_rc sl_right_deed_read(struct sl_view in, struct sl_right_deed *ret, struct sl_err *err)
{
    const char *what = _("the access token for writing to a keeper's journal");
    struct sl_cur c = sl_cur_over(in);
    struct sl_right_deed r = { 0 };

    SL_TRY(sl_stamp_read(&c, RIGHT_MAGIC, what, err)); /* DEED-1 */
    sl_cur_copy(&c, r.keeper.bytes, sizeof r.keeper.bytes);
    r.token = sl_cur_take(&c, SL_KEEP_TOKEN_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* DEED-2 */
    *ret = r;
    return SL_OK;
}
