/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends SFTP requests and receives responses over the session's channel, and converts status codes
 * to errors. Requests can be pipelined; `unanswered` counts the outstanding responses.
 */
#include <assert.h>
#include <string.h>
#include <sys/stat.h>

#include "base/message.h"
#include "ssh/internal.h"

#define STEP     1024u  /* bytes that count as a sign of life */
#define TEXT_MAX 65536u /* bytes that a login prints before SFTP begins */

/* What went or came is paid for, where there is a limit. */
static sl_rc pay(struct sl_ssh *s, bool up, size_t bytes, struct sl_err *err)
{
    uint64_t held_ns = 0;
    sl_rc rc = sl_net_moved(s->dial, up, bytes, &held_ns, err);

    if (rc != SL_OK)
        s->lost = true; /* in the middle of a packet */
    if (held_ns > 0)
        sl_net_watch_begin(s->dial);
    s->moved_ns += held_ns;
    s->until_ns += s->until_ns != 0 ? held_ns : 0;
    return rc;
}

/* Out of libssh too, which would keep as much as the server's window takes. */
static sl_rc flush(struct sl_ssh *s, struct sl_err *err)
{
    int rc = SSH_AGAIN;

    while ((rc = ssh_blocking_flush(s->session, SL_SSH_TICK_MS)) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait(s, err));
    return rc == SSH_OK ? SL_OK : sl_ssh_lose(s, err);
}

static sl_rc push(struct sl_ssh *s, const uint8_t *from, size_t count, struct sl_err *err)
{
    size_t gulp = sl_net_gulp(s->dial, true);

    while (count > 0) {
        int sent = ssh_channel_write(s->channel, from, (uint32_t)(count < gulp ? count : gulp));
        if (sent < 0)
            return sl_ssh_lose(s, err);
        SL_TRY(flush(s, err));
        if (sent == 0) /* the server's window is closed */
            SL_TRY(sl_ssh_wait(s, err));
        else
            sl_ssh_moved(s);
        SL_TRY(pay(s, true, (size_t)sent, err));
        from += sent;
        count -= (size_t)sent;
    }
    return SL_OK;
}

/* Read what is there. libssh lets 1.28 MB be on their way to us, and as much as it is asked for
 * where that is more: so now and then it is asked for SL_SSH_WINDOW. It gives what it has. */
static sl_rc fetch(struct sl_ssh *s, struct sl_err *err)
{
    bool widen = s->since_wide >= SL_SSH_WINDOW / 8;
    size_t most = widen ? SL_SSH_WINDOW : sl_net_gulp(s->dial, false);

    if (s->last > SFTP_ANSWER_MAX) {
        memmove(s->came, s->came + s->first, s->last - s->first);
        s->last -= s->first;
        s->first = 0;
    }
    int got =
        ssh_channel_read_timeout(s->channel, s->came + s->last, (uint32_t)most, 0, SL_SSH_TICK_MS);
    if (got == 0 && ssh_channel_is_eof(s->channel) != 0)
        return sl_ssh_lose(s, err);
    if (got == 0 || got == SSH_AGAIN)
        return sl_ssh_wait(s, err);
    if (got < 0)
        return sl_ssh_lose(s, err);
    s->last += (size_t)got;
    s->since_wide = (widen ? 0 : s->since_wide) + (size_t)got;
    s->step += (size_t)got;
    if (s->step >= STEP)
        sl_ssh_moved(s);
    return pay(s, false, (size_t)got, err);
}

/* The next `count` bytes of the channel; good until the next call. */
static sl_rc pull(struct sl_ssh *s, size_t count, const uint8_t **ret, struct sl_err *err)
{
    assert(count <= SFTP_ANSWER_MAX);
    while (s->last - s->first < count)
        SL_TRY(fetch(s, err));
    *ret = s->came + s->first;
    s->first += count;
    return SL_OK;
}

/* What follows the length of an answer. */
static sl_rc receive_rest(struct sl_ssh *s, const uint8_t head[4], struct sftp_answer *ret,
                          struct sl_err *err)
{
    size_t len = (size_t)head[0] << 24 | (size_t)head[1] << 16 | (size_t)head[2] << 8 | head[3];
    const uint8_t *at = NULL;

    if (len == 0 || len > SFTP_ANSWER_MAX)
        return sl_ssh_nonsense(s, err);
    SL_TRY(pull(s, len, &at, err));
    sl_ssh_moved(s);
    if (!sftp_answer_read((struct sl_view){ at, len }, ret))
        return sl_ssh_nonsense(s, err);
    return SL_OK;
}

/* The first answer. Some accounts print a greeting when somebody logs in, and it comes before it:
 * text has no byte of zero, and an answer begins with one. */
static sl_rc receive_first(struct sl_ssh *s, struct sftp_answer *ret, struct sl_err *err)
{
    char text[160], plain[SL_PLAIN_BYTES(sizeof text)];
    const uint8_t *at = NULL;
    uint8_t head[4] = { 0 };
    size_t len = 0;

    for (;;) {
        sl_rc rc = pull(s, 1, &at, err);
        if (rc == SL_E_RETRY && len > 0 && ssh_channel_is_eof(s->channel) != 0) {
            struct sl_view said = { (const uint8_t *)text, len < sizeof text ? len : sizeof text };
            (void)sl_plain(said, plain, sizeof plain);
            return sl_fail(
                err, SL_E_REFUSED,
                _("the login succeeded, but the server did not start SFTP; its message was: %s"),
                plain);
        }
        SL_TRY(rc);
        if (at[0] == 0)
            break;
        if (len < sizeof text)
            text[len] = (char)at[0];
        if (++len > TEXT_MAX)
            return sl_ssh_nonsense(s, err);
    }
    SL_TRY(pull(s, sizeof head - 1, &at, err));
    memcpy(head + 1, at, sizeof head - 1);
    return receive_rest(s, head, ret, err);
}

sl_rc sl_ssh_send(struct sl_ssh *s, struct sl_err *err)
{
    sftp_end(&s->q);
    SL_TRY(push(s, s->q.at, s->q.len, err));
    s->unanswered++;
    return SL_OK;
}

sl_rc sl_ssh_next(struct sl_ssh *s, struct sftp_answer *ret, struct sl_err *err)
{
    const uint8_t *head = NULL;

    assert(s->unanswered > 0);
    SL_TRY(pull(s, 4, &head, err));
    SL_TRY(receive_rest(s, head, ret, err));
    s->unanswered--;
    return SL_OK;
}

sl_rc sl_ssh_begin(struct sl_ssh *s, struct sl_err *err)
{
    struct sftp_answer a = { 0 };

    if (s->lost)
        return sl_fail(err, SL_E_RETRY, _("the connection to the SFTP server is no longer open"));
    sl_net_watch_begin(s->dial);
    sl_ssh_moved(s); /* nobody was asked anything while it lay idle */
    while (s->unanswered > 0)
        SL_TRY(sl_ssh_next(s, &a, err));
    s->forbade = false;
    return SL_OK;
}

uint32_t sl_ssh_about_path(struct sl_ssh *s, enum sftp_type type, const char *path)
{
    uint32_t id = s->next_id++;

    assert(strlen(path) <= SL_SSH_PATH_MAX);
    sftp_start(&s->q, type, id);
    sftp_put_text(&s->q, path);
    return id;
}

uint32_t sl_ssh_about(struct sl_ssh *s, enum sftp_type type, const struct sftp_handle *h)
{
    uint32_t id = s->next_id++;

    sftp_start(&s->q, type, id);
    sftp_put_bytes(&s->q, (struct sl_view){ h->at, h->len });
    return id;
}

sl_rc sl_ssh_status(struct sl_ssh *s, const struct sftp_answer *a, struct sftp_status *ret,
                    struct sl_err *err)
{
    if (a->type != SFTP_IS_STATUS || !sftp_status_read(a->body, ret))
        return sl_ssh_nonsense(s, err);
    s->forbade |= ret->code == SFTP_NOT_PERMITTED;
    return SL_OK;
}

sl_rc sl_ssh_ask(struct sl_ssh *s, enum sftp_type want, struct sftp_answer *ret,
                 struct sftp_status *status, struct sl_err *err)
{
    uint32_t id = s->next_id - 1;

    SL_TRY(sl_ssh_send(s, err));
    SL_TRY(sl_ssh_next(s, ret, err));
    if (ret->id != id)
        return sl_ssh_nonsense(s, err);
    *status = (struct sftp_status){ .code = SFTP_DONE };
    if (ret->type == want && want != SFTP_IS_STATUS)
        return SL_OK;
    SL_TRY(sl_ssh_status(s, ret, status, err));
    if (status->code == SFTP_DONE && want != SFTP_IS_STATUS)
        return sl_ssh_nonsense(s, err); /* done, and yet not what was asked for */
    return SL_OK;
}

sl_rc sl_ssh_verdict(const struct sftp_status *status, const char *what, const char *path,
                     struct sl_err *err)
{
    char plain[256];

    (void)sl_plain(sl_view_of(path), plain, sizeof plain);
    switch (status->code) {
    case SFTP_DONE: return SL_OK;
    case SFTP_NO_SUCH_FILE:
        return sl_fail(err, SL_E_MISSING, _("'%s' cannot be %s: it does not exist"), plain, what);
    case SFTP_NOT_PERMITTED:
        return sl_fail(err, SL_E_SYSTEM,
                       _("'%s' cannot be %s: this account does not have permission on the server"),
                       plain, what);
    default:
        return sl_fail(err, SL_E_SYSTEM,
                       _("'%s' cannot be %s: the server reported an error (%u, %s)"), plain, what,
                       (unsigned)status->code,
                       status->words[0] != '\0' ? status->words : _("no reason given"));
    }
}

sl_rc sl_ssh_greet(struct sl_ssh *s, struct sl_err *err)
{
    struct sftp_answer a = { 0 };

    sftp_start(&s->q, SFTP_INIT, SFTP_VERSION);
    SL_TRY(sl_ssh_send(s, err));
    SL_TRY(receive_first(s, &a, err));
    s->unanswered--;
    if (a.type != SFTP_IS_VERSION)
        return sl_ssh_nonsense(s, err);
    if (a.id != SFTP_VERSION) {
        s->lost = true;
        return sl_fail(err, SL_E_REFUSED,
                       _("the server uses SFTP version %u, but only version 3 is supported"),
                       (unsigned)a.id);
    }
    s->syncs = sftp_offers(a.body, "fsync@openssh.com");
    s->tells_space = sftp_offers(a.body, "statvfs@openssh.com");
    return SL_OK;
}

struct sl_ssh_stat sl_ssh_stat_of(const struct sftp_attrs *a)
{
    struct sl_ssh_stat st = { .sort = SL_SSH_OTHER, .bytes = a->bytes, .mtime = a->mtime };

    if (a->has_mode && S_ISDIR(a->mode))
        st.sort = SL_SSH_FOLDER;
    else if (a->has_mode && S_ISREG(a->mode) && a->has_bytes)
        st.sort = SL_SSH_FILE;
    return st;
}
