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

#define PROGRESS_MIN_BYTES 1024u  /* Fewer received bytes than this do not count as progress. */
#define GREETING_MAX       65536u /* bytes of text that a login may print before SFTP begins */

/* Sleeps as long as the rate limit requires for these bytes, and extends the timeouts by the time
 * slept. */
static sl_rc apply_rate_limit(struct sl_ssh *ssh, bool is_upload, size_t bytes, struct sl_err *err)
{
    uint64_t slept_ns = 0;
    sl_rc rc = sl_net_throttle_transfer(ssh->net, is_upload, bytes, &slept_ns, err);

    /* The connection is unusable, because it stopped in the middle of a packet. */
    if (rc != SL_OK)
        ssh->lost = true;
    if (slept_ns > 0)
        sl_net_restart_suspend_detection(ssh->net);
    ssh->progress_ns += slept_ns;
    ssh->open_deadline_ns += ssh->open_deadline_ns != 0 ? slept_ns : 0;
    return rc;
}

/* Writes libssh's buffered data to the socket. Otherwise libssh would buffer as much as the
 * server's window allows. */
static sl_rc flush_session(struct sl_ssh *ssh, struct sl_err *err)
{
    int rc = SSH_AGAIN;

    while ((rc = ssh_blocking_flush(ssh->session, SL_SSH_TICK_MS)) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    return rc == SSH_OK ? SL_OK : sl_ssh_fail_connection_lost(ssh, err);
}

static sl_rc write_to_channel(struct sl_ssh *ssh, const uint8_t *from, size_t count,
                              struct sl_err *err)
{
    size_t chunk_max = sl_net_max_chunk_bytes(ssh->net, true);

    while (count > 0) {
        int sent = ssh_channel_write(ssh->channel, from,
                                     (uint32_t)(count < chunk_max ? count : chunk_max));
        if (sent < 0)
            return sl_ssh_fail_connection_lost(ssh, err);
        SL_TRY(flush_session(ssh, err));
        if (sent == 0) /* The server's receive window is full. */
            SL_TRY(sl_ssh_wait_for_socket(ssh, err));
        else
            sl_ssh_reset_stall_timer(ssh);
        SL_TRY(apply_rate_limit(ssh, true, (size_t)sent, err));
        from += sent;
        count -= (size_t)sent;
    }
    return SL_OK;
}

/* Reads the data that has arrived. libssh's receive window is 1.28 MB, or the size of a read if
 * that is larger. So some reads ask for SL_SSH_WINDOW bytes to extend the window; libssh still
 * returns only what it has. */
static sl_rc fill_input_buffer(struct sl_ssh *ssh, struct sl_err *err)
{
    bool extend_window = ssh->bytes_since_window >= SL_SSH_WINDOW / 8;
    size_t max_len = extend_window ? SL_SSH_WINDOW : sl_net_max_chunk_bytes(ssh->net, false);

    if (ssh->input_end > SFTP_RESPONSE_MAX) {
        memmove(ssh->input, ssh->input + ssh->input_start, ssh->input_end - ssh->input_start);
        ssh->input_end -= ssh->input_start;
        ssh->input_start = 0;
    }
    int got = ssh_channel_read_timeout(ssh->channel, ssh->input + ssh->input_end, (uint32_t)max_len,
                                       0, SL_SSH_TICK_MS);
    if (got == 0 && ssh_channel_is_eof(ssh->channel) != 0)
        return sl_ssh_fail_connection_lost(ssh, err);
    if (got == 0 || got == SSH_AGAIN)
        return sl_ssh_wait_for_socket(ssh, err);
    if (got < 0)
        return sl_ssh_fail_connection_lost(ssh, err);
    ssh->input_end += (size_t)got;
    ssh->bytes_since_window = (extend_window ? 0 : ssh->bytes_since_window) + (size_t)got;
    ssh->uncounted_bytes += (size_t)got;
    if (ssh->uncounted_bytes >= PROGRESS_MIN_BYTES)
        sl_ssh_reset_stall_timer(ssh);
    return apply_rate_limit(ssh, false, (size_t)got, err);
}

/* Points *ret to the next `count` bytes of the channel. They are valid until the next call. */
static sl_rc read_from_channel(struct sl_ssh *ssh, size_t count, const uint8_t **ret,
                               struct sl_err *err)
{
    assert(count <= SFTP_RESPONSE_MAX);
    while (ssh->input_end - ssh->input_start < count)
        SL_TRY(fill_input_buffer(ssh, err));
    *ret = ssh->input + ssh->input_start;
    ssh->input_start += count;
    return SL_OK;
}

/* Receives the rest of a response, whose four-byte length is in `header`. */
static sl_rc receive_packet_body(struct sl_ssh *ssh, const uint8_t header[4],
                                 struct sftp_response *ret, struct sl_err *err)
{
    size_t len =
        (size_t)header[0] << 24 | (size_t)header[1] << 16 | (size_t)header[2] << 8 | header[3];
    const uint8_t *at = NULL;

    if (len == 0 || len > SFTP_RESPONSE_MAX)
        return sl_ssh_fail_bad_response(ssh, err);
    SL_TRY(read_from_channel(ssh, len, &at, err));
    sl_ssh_reset_stall_timer(ssh);
    if (!sftp_parse_response((struct sl_view){ at, len }, ret))
        return sl_ssh_fail_bad_response(ssh, err);
    return SL_OK;
}

/* Skips the greeting that some accounts print at login, before the first response. Text has no zero
 * byte, and a response begins with one. */
static sl_rc receive_first_response(struct sl_ssh *ssh, struct sftp_response *ret,
                                    struct sl_err *err)
{
    char text[160], escaped[SL_ESCAPED_BYTES(sizeof text)];
    const uint8_t *at = NULL;
    uint8_t header[4] = { 0 };
    size_t len = 0;

    for (;;) {
        sl_rc rc = read_from_channel(ssh, 1, &at, err);
        if (rc == SL_E_RETRY && len > 0 && ssh_channel_is_eof(ssh->channel) != 0) {
            struct sl_view greeting = { (const uint8_t *)text,
                                        len < sizeof text ? len : sizeof text };
            (void)sl_message_escape(greeting, escaped, sizeof escaped);
            return sl_fail(
                err, SL_E_REFUSED,
                _("the login succeeded, but the server did not start SFTP; its message was: %s"),
                escaped);
        }
        SL_TRY(rc);
        if (at[0] == 0)
            break;
        if (len < sizeof text)
            text[len] = (char)at[0];
        if (++len > GREETING_MAX)
            return sl_ssh_fail_bad_response(ssh, err);
    }
    SL_TRY(read_from_channel(ssh, sizeof header - 1, &at, err));
    memcpy(header + 1, at, sizeof header - 1);
    return receive_packet_body(ssh, header, ret, err);
}

sl_rc sl_ssh_send_request(struct sl_ssh *ssh, struct sl_err *err)
{
    sftp_fill_in_request_length(&ssh->request);
    SL_TRY(write_to_channel(ssh, ssh->request.at, ssh->request.len, err));
    ssh->unanswered++;
    return SL_OK;
}

sl_rc sl_ssh_receive_response(struct sl_ssh *ssh, struct sftp_response *ret, struct sl_err *err)
{
    const uint8_t *header = NULL;

    assert(ssh->unanswered > 0);
    SL_TRY(read_from_channel(ssh, 4, &header, err));
    SL_TRY(receive_packet_body(ssh, header, ret, err));
    ssh->unanswered--;
    return SL_OK;
}

sl_rc sl_ssh_discard_pending_responses(struct sl_ssh *ssh, struct sl_err *err)
{
    struct sftp_response response = { 0 };

    if (ssh->lost)
        return sl_fail(err, SL_E_RETRY, _("the connection to the SFTP server is no longer open"));
    sl_net_restart_suspend_detection(ssh->net);
    sl_ssh_reset_stall_timer(ssh); /* The idle time between operations is not a stall. */
    while (ssh->unanswered > 0)
        SL_TRY(sl_ssh_receive_response(ssh, &response, err));
    ssh->was_denied = false;
    ssh->failure = (struct sftp_status){ 0 };
    return SL_OK;
}

uint32_t sl_ssh_build_path_request(struct sl_ssh *ssh, enum sftp_type type, const char *path)
{
    uint32_t id = ssh->next_id++;

    assert(strlen(path) <= SL_SSH_PATH_MAX);
    sftp_start_request(&ssh->request, type, id);
    sftp_put_text(&ssh->request, path);
    return id;
}

uint32_t sl_ssh_build_handle_request(struct sl_ssh *ssh, enum sftp_type type,
                                     const struct sftp_handle *handle)
{
    uint32_t id = ssh->next_id++;

    sftp_start_request(&ssh->request, type, id);
    sftp_put_string(&ssh->request, (struct sl_view){ handle->at, handle->len });
    return id;
}

sl_rc sl_ssh_expect_status(struct sl_ssh *ssh, const struct sftp_response *response,
                           struct sftp_status *ret, struct sl_err *err)
{
    if (response->type != SFTP_RESPONSE_STATUS || !sftp_parse_status(response->body, ret))
        return sl_ssh_fail_bad_response(ssh, err);
    ssh->was_denied |= ret->code == SFTP_NOT_PERMITTED;
    if (ret->code > SFTP_NO_SUCH_FILE)
        ssh->failure = *ret;
    return SL_OK;
}

sl_rc sl_ssh_round_trip(struct sl_ssh *ssh, enum sftp_type expected, struct sftp_response *ret,
                        struct sftp_status *status, struct sl_err *err)
{
    uint32_t id = ssh->next_id - 1;

    SL_TRY(sl_ssh_send_request(ssh, err));
    SL_TRY(sl_ssh_receive_response(ssh, ret, err));
    if (ret->id != id)
        return sl_ssh_fail_bad_response(ssh, err);
    *status = (struct sftp_status){ .code = SFTP_OK };
    if (ret->type == expected && expected != SFTP_RESPONSE_STATUS)
        return SL_OK;
    SL_TRY(sl_ssh_expect_status(ssh, ret, status, err));
    /* The server reported success but did not send the requested data. */
    if (status->code == SFTP_OK && expected != SFTP_RESPONSE_STATUS)
        return sl_ssh_fail_bad_response(ssh, err);
    return SL_OK;
}

sl_rc sl_ssh_status_to_error(const struct sftp_status *status, const char *operation,
                             const char *path, struct sl_err *err)
{
    char escaped[256];

    (void)sl_message_escape(sl_view_of(path), escaped, sizeof escaped);
    switch (status->code) {
    case SFTP_OK: return SL_OK;
    case SFTP_NO_SUCH_FILE:
        return sl_fail(err, SL_E_MISSING, _("'%s' cannot be %s: it does not exist"), escaped,
                       operation);
    case SFTP_NOT_PERMITTED:
        return sl_fail(err, SL_E_SYSTEM,
                       _("'%s' cannot be %s: this account does not have permission on the server"),
                       escaped, operation);
    default:
        return sl_fail(err, SL_E_SYSTEM,
                       _("'%s' cannot be %s: the server reported an error (%u, %s)"), escaped,
                       operation, (unsigned)status->code,
                       status->message[0] != '\0' ? status->message : _("no reason given"));
    }
}

sl_rc sl_ssh_negotiate_sftp(struct sl_ssh *ssh, struct sl_err *err)
{
    struct sftp_response response = { 0 };

    sftp_start_request(&ssh->request, SFTP_INIT, SFTP_VERSION);
    SL_TRY(sl_ssh_send_request(ssh, err));
    SL_TRY(receive_first_response(ssh, &response, err));
    ssh->unanswered--;
    if (response.type != SFTP_RESPONSE_VERSION)
        return sl_ssh_fail_bad_response(ssh, err);
    if (response.id != SFTP_VERSION) {
        ssh->lost = true;
        return sl_fail(err, SL_E_REFUSED,
                       _("the server uses SFTP version %u, but only version 3 is supported"),
                       (unsigned)response.id);
    }
    ssh->has_fsync = sftp_has_extension(response.body, "fsync@openssh.com");
    ssh->has_statvfs = sftp_has_extension(response.body, "statvfs@openssh.com");
    return SL_OK;
}

struct sl_ssh_stat sl_ssh_stat_from_attrs(const struct sftp_attrs *attrs)
{
    struct sl_ssh_stat st = { .type = SL_SSH_OTHER, .bytes = attrs->bytes, .mtime = attrs->mtime };

    if (attrs->has_mode && S_ISDIR(attrs->mode))
        st.type = SL_SSH_FOLDER;
    else if (attrs->has_mode && S_ISREG(attrs->mode) && attrs->has_size)
        st.type = SL_SSH_FILE;
    return st;
}
