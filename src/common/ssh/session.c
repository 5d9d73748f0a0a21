/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens an SSH session, from the TCP connection to a working SFTP channel. libssh never blocks for
 * longer than one tick; all longer waits happen here, with timeouts.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "ssh/internal.h"

#define NS_PER_MS           UINT64_C(1000000)
/* A server that sends this many bytes without a response is flooding us. */
#define FLOOD_BYTES         (64u << 20)
/* The limit on unrequested bytes from the server is lower until the SSH session is open. */
#define FLOOD_BYTES_OPENING (256u << 10)
#define INPUT_BYTES         ((size_t)SFTP_RESPONSE_MAX + SL_SSH_WINDOW)

#define CIPHERS                                                                                    \
    "aes256-gcm@openssh.com,aes128-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr,"      \
    "aes192-ctr,aes128-ctr"
#define MACS                                                                                       \
    "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512,"     \
    "hmac-sha1"

/* The algorithms that we offer: fast and secure ones first, then those that older servers need.
 * libssh ignores names that it does not know; only recent versions have the first three key
 * exchanges. */
static const struct {
    enum ssh_options_e option;
    const char *names;
} ALGORITHMS[] = {
    { SSH_OPTIONS_KEY_EXCHANGE,
      "mlkem768x25519-sha256,sntrup761x25519-sha512,sntrup761x25519-sha512@openssh.com,"
      "curve25519-sha256,curve25519-sha256@libssh.org,ecdh-sha2-nistp256,ecdh-sha2-nistp384,"
      "ecdh-sha2-nistp521,diffie-hellman-group16-sha512,diffie-hellman-group18-sha512,"
      "diffie-hellman-group-exchange-sha256,diffie-hellman-group14-sha256,"
      "diffie-hellman-group14-sha1" },
    { SSH_OPTIONS_CIPHERS_C_S, CIPHERS },
    { SSH_OPTIONS_CIPHERS_S_C, CIPHERS },
    { SSH_OPTIONS_HMAC_C_S, MACS },
    { SSH_OPTIONS_HMAC_S_C, MACS },
    { SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES,
      "ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,"
      "sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256,"
      "ssh-rsa" },
};

/* ---- waiting and timeouts ---- */

void sl_ssh_reset_stall_timer(struct sl_ssh *ssh)
{
    (void)sl_net_refresh_last_wake_ns(ssh->net);
    ssh->progress_ns = ssh->os->monotonic_ns(ssh->os->self);
    ssh->bytes_at_progress = ssh->traffic.in_bytes;
    ssh->uncounted_bytes = 0;
}

static bool is_past_open_deadline(const struct sl_ssh *ssh)
{
    return ssh->open_deadline_ns != 0 &&
           ssh->os->monotonic_ns(ssh->os->self) > ssh->open_deadline_ns;
}

static bool is_server_flooding(const struct sl_ssh *ssh)
{
    return ssh->traffic.in_bytes - ssh->bytes_at_progress >
           (ssh->open_deadline_ns != 0 ? FLOOD_BYTES_OPENING : FLOOD_BYTES);
}

sl_rc sl_ssh_wait_for_socket(struct sl_ssh *ssh, struct sl_err *err)
{
    bool to_write = (ssh_get_status(ssh->session) & SSH_WRITE_PENDING) != 0;
    unsigned stall_ms = sl_net_stall_timeout_ms(ssh->net);
    /* The descriptor is negative if libssh has closed it after an error. */
    int fd = ssh_get_fd(ssh->session);
    uint64_t acked = ssh->acked_bytes, woke_ns = sl_net_refresh_last_wake_ns(ssh->net);

    /* The time that this computer was asleep is not the server's fault. */
    if (woke_ns > ssh->progress_ns)
        ssh->progress_ns = woke_ns;
    if (sl_net_is_stale_after_sleep(ssh->net) && stall_ms > SL_NET_STALE_MS)
        stall_ms = SL_NET_STALE_MS;
    if (sl_net_poll_acked_bytes(ssh->net, fd, &acked) && acked > ssh->acked_bytes)
        ssh->progress_ns = ssh->os->monotonic_ns(ssh->os->self);
    ssh->acked_bytes = acked;
    uint64_t stalled_ns = ssh->os->monotonic_ns(ssh->os->self) - ssh->progress_ns;

    if (sl_net_is_cancelled(ssh->settings)) {
        ssh->lost = true;
        return sl_fail(err, SL_E_CANCELLED, _("stopped"));
    }
    if (fd < 0 || is_server_flooding(ssh) || is_past_open_deadline(ssh))
        return sl_ssh_fail_connection_lost(ssh, err);
    if (stalled_ns > stall_ms * NS_PER_MS) {
        ssh->lost = true;
        return sl_fail(err, SL_E_RETRY, _("the server has not responded for %u seconds"),
                       (stall_ms + 999) / 1000);
    }
    sl_net_report_stall_if_due(ssh->net, ssh->progress_ns);
    sl_net_retransmit_faster_if_stalled(ssh->net, fd, ssh->progress_ns);
    if (ssh->os->wait_ready(ssh->os->self, fd, to_write,
                            SL_SSH_TICK_MS < stall_ms ? SL_SSH_TICK_MS : stall_ms) < 0) {
        ssh->lost = true;
        return sl_fail_errno(
            err, _("a system error occurred while waiting for data from the SSH server"));
    }
    return SL_OK;
}

sl_rc sl_ssh_fail_connection_lost(struct sl_ssh *ssh, struct sl_err *err)
{
    const char *message = ssh_get_error(ssh->session);
    char escaped[160];

    ssh->lost = true;
    if (is_server_flooding(ssh))
        return sl_fail(err, SL_E_BROKEN,
                       _("the SSH server keeps sending data that Safelight did not ask for, so the "
                         "connection was given up"));
    if (is_past_open_deadline(ssh))
        return sl_fail(err, SL_E_RETRY,
                       _("the SSH server did not open a session within %u seconds"),
                       SL_SSH_OPEN_MS / 1000);
    if (ssh->traffic.in_bytes > 0 && ssh_get_serverbanner(ssh->session) == NULL)
        return sl_fail(err, SL_E_BROKEN, _("the server at this address is not an SSH server"));
    if (strncmp(message, "Socket error", 12) == 0 ||
        (ssh->channel != NULL && ssh_channel_is_eof(ssh->channel) != 0))
        return sl_fail(err, SL_E_RETRY, _("the connection was cut off"));
    (void)sl_message_escape(sl_view_of(message), escaped, sizeof escaped);
    return sl_fail(err, SL_E_RETRY, _("the connection failed: %s"), escaped);
}

sl_rc sl_ssh_fail_bad_response(struct sl_ssh *ssh, struct sl_err *err)
{
    ssh->lost = true;
    return sl_fail(err, SL_E_BROKEN, _("the server sent an invalid response"));
}

/* ---- opening a session ---- */

/* libssh is not given the host name, because it would look it up in the user's known_hosts, and
 * host_key.c does that check. libssh reads no configuration files either. */
static sl_rc create_libssh_session(struct sl_ssh *ssh, const struct sl_ssh_args *args,
                                   struct sl_err *err)
{
    bool disabled = false;

    ssh->session = ssh_new();
    if (ssh->session == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *ssh);
    bool ok = ssh_options_set(ssh->session, SSH_OPTIONS_PROCESS_CONFIG, &disabled) == 0 &&
              ssh_options_set(ssh->session, SSH_OPTIONS_SSH_DIR, "/dev/null") == 0 &&
              ssh_options_set(ssh->session, SSH_OPTIONS_USER, args->user) == 0 &&
              ssh_options_set(ssh->session, SSH_OPTIONS_FD, &ssh->fd) == 0;
    for (size_t i = 0; ok && i < sizeof ALGORITHMS / sizeof *ALGORITHMS; i++)
        ok = ssh_options_set(ssh->session, ALGORITHMS[i].option, ALGORITHMS[i].names) == 0;
    if (!ok)
        return sl_fail(err, SL_E_SYSTEM, _("libssh cannot be set up: %s"),
                       ssh_get_error(ssh->session));
    ssh_set_counters(ssh->session, &ssh->traffic, NULL);
    ssh_set_blocking(ssh->session, 0);
    return sl_ssh_prefer_known_host_key_types(ssh, args, err);
}

/* Explains a failed handshake. Busy servers refuse clients in plain text ("Exceeded MaxStartups"),
 * which libssh ignores, so `first_bytes` holds what the server sent first. */
static sl_rc fail_handshake(struct sl_ssh *ssh, struct sl_view first_bytes, struct sl_err *err)
{
    const char *message = ssh_get_error(ssh->session),
               *no_match = strstr(message, "no match for method ");
    char escaped[320];

    if (no_match != NULL) {
        ssh->lost = true;
        (void)sl_message_escape(sl_view_of(no_match), escaped, sizeof escaped);
        return sl_fail(err, SL_E_REFUSED,
                       _("the server and Safelight have no SSH algorithm in common\n"
                         "  the server must allow one of OpenSSH's default algorithms\n"
                         "  %s"),
                       escaped);
    }
    if (ssh_get_serverbanner(ssh->session) != NULL || first_bytes.len < 5 ||
        is_server_flooding(ssh) || memcmp(first_bytes.at, "HTTP/", 5) == 0)
        return sl_ssh_fail_connection_lost(ssh, err);
    ssh->lost = true;
    (void)sl_message_escape(first_bytes, escaped, sizeof escaped);
    return sl_fail(err, SL_E_RETRY, _("the server refused the connection: %s"), escaped);
}

static sl_rc perform_handshake(struct sl_ssh *ssh, struct sl_err *err)
{
    uint8_t first_bytes[64];
    size_t len = 0;
    int rc = ssh_connect(ssh->session);

    ssh->fd = -1; /* libssh owns the socket now. */
    for (; rc == SSH_AGAIN; rc = ssh_connect(ssh->session)) {
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
        if (ssh->traffic.in_bytes == 0)
            len = sl_net_peek(ssh_get_fd(ssh->session), first_bytes, sizeof first_bytes);
    }
    while (len > 0 && first_bytes[len - 1] <= ' ')
        len--;
    if (rc != SSH_OK)
        return fail_handshake(ssh, (struct sl_view){ first_bytes, len }, err);
    sl_ssh_reset_stall_timer(ssh);
    return SL_OK;
}

static sl_rc open_sftp_channel(struct sl_ssh *ssh, struct sl_err *err)
{
    int rc = SSH_ERROR;

    ssh->input = malloc(INPUT_BYTES);
    ssh->channel = ssh_channel_new(ssh->session);
    if (ssh->input == NULL || ssh->channel == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), INPUT_BYTES);
    while ((rc = ssh_channel_open_session(ssh->channel)) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    if (rc != SSH_OK)
        return sl_ssh_fail_connection_lost(ssh, err);
    while ((rc = ssh_channel_request_subsystem(ssh->channel, "sftp")) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    if (rc != SSH_OK && ssh_get_error_code(ssh->session) == SSH_REQUEST_DENIED) {
        ssh->lost = true;
        return sl_fail(err, SL_E_REFUSED,
                       _("the login succeeded, but the server does not offer SFTP"));
    }
    if (rc != SSH_OK)
        return sl_ssh_fail_connection_lost(ssh, err);
    sl_ssh_reset_stall_timer(ssh);
    return SL_OK;
}

sl_rc sl_ssh_connect_without_login(const struct sl_ssh_args *args, struct sl_ssh **ret,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *ssh = calloc(1, sizeof *ssh);
    int fd = -1;

    if (ssh == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *ssh);
    ssh->os = args->os;
    ssh->settings = args->net;
    ssh->fd = -1;
    ssh->next_id = 1; /* The ID 0 is reserved to mean "no request". */
    SL_TRY(sl_net_new(args->os, args->net, NULL, &ssh->net, err));
    SL_TRY(sl_net_connect(ssh->net, args->host, args->port, &fd, err));
    SL_TRY(sl_net_detach_socket_with_timeout(ssh->net, fd, SL_SSH_TICK_MS, err));
    ssh->fd = fd;
    sl_ssh_reset_stall_timer(ssh);
    ssh->open_deadline_ns = ssh->progress_ns + SL_SSH_OPEN_MS * NS_PER_MS;
    SL_TRY(create_libssh_session(ssh, args, err));
    SL_TRY(perform_handshake(ssh, err));
    *ret = SL_TAKE(ssh);
    return SL_OK;
}

sl_rc sl_ssh_open_sftp_session(const struct sl_ssh_args *args, struct sl_ssh **ret,
                               struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *ssh = NULL;

    SL_TRY(sl_ssh_connect_without_login(args, &ssh, err));
    SL_TRY(sl_ssh_check_host_key(ssh, args, err));
    SL_TRY(sl_ssh_login(ssh, args, err));
    SL_TRY(open_sftp_channel(ssh, err));
    SL_TRY(sl_ssh_negotiate_sftp(ssh, err));
    ssh->open_deadline_ns = 0;
    *ret = SL_TAKE(ssh);
    return SL_OK;
}

/* Sends no disconnect message, because that could block. ssh_free() closes the socket, but in
 * libssh 0.11 only if no ssh_disconnect() or ssh_silent_disconnect() came before. */
void sl_ssh_free(struct sl_ssh *ssh)
{
    if (ssh == NULL)
        return;
    ssh_free(ssh->session);
    if (ssh->fd >= 0)
        (void)ssh->os->close(ssh->os->self, ssh->fd);
    sl_net_free(ssh->net);
    free(ssh->input);
    sl_wipe(ssh, sizeof *ssh);
    free(ssh);
}

void sl_ssh_get_peer_fingerprint(const struct sl_ssh *ssh, struct sl_net_peer *ret)
{
    memcpy(ret->key, ssh->host_fingerprint, sizeof ret->key);
}

bool sl_ssh_is_connection_lost(const struct sl_ssh *ssh)
{
    return ssh->lost;
}

bool sl_ssh_is_stale_after_sleep(const struct sl_ssh *ssh)
{
    return sl_net_is_stale_after_sleep(ssh->net);
}

bool sl_ssh_was_permission_denied(const struct sl_ssh *ssh)
{
    return ssh->was_denied;
}

const char *sl_ssh_get_failure_text(const struct sl_ssh *ssh)
{
    return ssh->failure.message;
}

bool sl_ssh_supports_fsync(const struct sl_ssh *ssh)
{
    return ssh->has_fsync;
}
