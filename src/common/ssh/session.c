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

#define NS_OF_MS  UINT64_C(1000000)
#define RAW_MAX   (64u << 20)  /* bytes without one answer among them: a flood */
#define RAW_FIRST (256u << 10) /* the same before there is a session */
#define CAME_MAX  ((size_t)SFTP_ANSWER_MAX + SL_SSH_WINDOW)

#define CIPHERS                                                                                    \
    "aes256-gcm@openssh.com,aes128-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr,"      \
    "aes192-ctr,aes128-ctr"
#define MACS                                                                                       \
    "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512,"     \
    "hmac-sha1"

/* What is offered, best first: fast and sound ciphers, then what older servers have. libssh passes
 * over names that it does not know yet: the first three ways of exchange are new to it. */
static const struct {
    enum ssh_options_e option;
    const char *names;
} OFFERS[] = {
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

/* ---- waiting ---- */

void sl_ssh_moved(struct sl_ssh *s)
{
    (void)sl_net_watch(s->dial);
    s->moved_ns = s->os->monotonic_ns(s->os->self);
    s->useful = s->counted.in_bytes;
    s->step = 0;
}

static bool opening_is_late(const struct sl_ssh *s)
{
    return s->until_ns != 0 && s->os->monotonic_ns(s->os->self) > s->until_ns;
}

static bool is_flood(const struct sl_ssh *s)
{
    return s->counted.in_bytes - s->useful > (s->until_ns != 0 ? RAW_FIRST : RAW_MAX);
}

sl_rc sl_ssh_wait(struct sl_ssh *s, struct sl_err *err)
{
    bool to_write = (ssh_get_status(s->session) & SSH_WRITE_PENDING) != 0;
    unsigned silence = sl_net_silence_ms(s->dial);
    int fd = ssh_get_fd(s->session); /* closed by libssh where it gave up */
    uint64_t through = s->through, woke = sl_net_watch(s->dial);

    if (woke > s->moved_ns) /* time asleep is not the server's fault */
        s->moved_ns = woke;
    if (sl_net_is_stale(s->dial) && silence > SL_NET_STALE_MS)
        silence = SL_NET_STALE_MS;
    if (sl_net_got_through(s->dial, fd, &through) && through > s->through)
        s->moved_ns = s->os->monotonic_ns(s->os->self);
    s->through = through;
    uint64_t quiet_ns = s->os->monotonic_ns(s->os->self) - s->moved_ns;

    if (sl_net_stopped(s->net)) {
        s->lost = true;
        return sl_fail(err, SL_E_CANCELLED, _("stopped"));
    }
    if (fd < 0 || is_flood(s) || opening_is_late(s))
        return sl_ssh_lose(s, err);
    if (quiet_ns > silence * NS_OF_MS) {
        s->lost = true;
        return sl_fail(err, SL_E_RETRY, _("the server has not responded for %u seconds"),
                       (silence + 999) / 1000);
    }
    sl_net_note_quiet(s->dial, s->moved_ns);
    sl_net_outlast(s->dial, fd, s->moved_ns);
    if (s->os->ready(s->os->self, fd, to_write,
                     SL_SSH_TICK_MS < silence ? SL_SSH_TICK_MS : silence) < 0) {
        s->lost = true;
        return sl_fail_errno(
            err, _("a system error occurred while waiting for data from the SSH server"));
    }
    return SL_OK;
}

sl_rc sl_ssh_lose(struct sl_ssh *s, struct sl_err *err)
{
    const char *words = ssh_get_error(s->session);
    char plain[160];

    s->lost = true;
    if (is_flood(s))
        return sl_fail(err, SL_E_BROKEN,
                       _("the SSH server keeps sending data that Safelight did not ask for, so the "
                         "connection was given up"));
    if (opening_is_late(s))
        return sl_fail(err, SL_E_RETRY,
                       _("the SSH server did not open a session within %u seconds"),
                       SL_SSH_OPEN_MS / 1000);
    if (s->counted.in_bytes > 0 && ssh_get_serverbanner(s->session) == NULL)
        return sl_fail(err, SL_E_BROKEN, _("the server at this address is not an SSH server"));
    if (strncmp(words, "Socket error", 12) == 0 ||
        (s->channel != NULL && ssh_channel_is_eof(s->channel) != 0))
        return sl_fail(err, SL_E_RETRY, _("the connection was cut off"));
    (void)sl_plain(sl_view_of(words), plain, sizeof plain);
    return sl_fail(err, SL_E_RETRY, _("the connection failed: %s"), plain);
}

sl_rc sl_ssh_nonsense(struct sl_ssh *s, struct sl_err *err)
{
    s->lost = true;
    return sl_fail(err, SL_E_BROKEN, _("the server sent an invalid response"));
}

/* ---- opening ---- */

/* libssh is told no host: it would look it up in the person's known_hosts, which is host_key.c's to
 * do; and it reads no configuration. */
static sl_rc start_session(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err)
{
    bool no = false;

    s->session = ssh_new();
    if (s->session == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), sizeof *s);
    bool set = ssh_options_set(s->session, SSH_OPTIONS_PROCESS_CONFIG, &no) == 0 &&
               ssh_options_set(s->session, SSH_OPTIONS_SSH_DIR, "/dev/null") == 0 &&
               ssh_options_set(s->session, SSH_OPTIONS_USER, at->user) == 0 &&
               ssh_options_set(s->session, SSH_OPTIONS_FD, &s->fd) == 0;
    for (size_t i = 0; set && i < sizeof OFFERS / sizeof *OFFERS; i++)
        set = ssh_options_set(s->session, OFFERS[i].option, OFFERS[i].names) == 0;
    if (!set)
        return sl_fail(err, SL_E_SYSTEM, _("libssh cannot be set up: %s"),
                       ssh_get_error(s->session));
    ssh_set_counters(s->session, &s->counted, NULL);
    ssh_set_blocking(s->session, 0);
    return sl_ssh_prefer_host_key(s, at, err);
}

/* Why there is no handshake. Busy servers turn people away in plain text ("Exceeded MaxStartups"),
 * which libssh passes over: `said` is what came first. */
static sl_rc no_handshake(struct sl_ssh *s, struct sl_view said, struct sl_err *err)
{
    const char *words = ssh_get_error(s->session), *missing = strstr(words, "no match for method ");
    char plain[320];

    if (missing != NULL) {
        s->lost = true;
        (void)sl_plain(sl_view_of(missing), plain, sizeof plain);
        return sl_fail(err, SL_E_REFUSED,
                       _("the server and Safelight have no SSH algorithm in common\n"
                         "  the server must allow one of OpenSSH's default algorithms\n"
                         "  %s"),
                       plain);
    }
    if (ssh_get_serverbanner(s->session) != NULL || said.len < 5 || is_flood(s) ||
        memcmp(said.at, "HTTP/", 5) == 0)
        return sl_ssh_lose(s, err);
    s->lost = true;
    (void)sl_plain(said, plain, sizeof plain);
    return sl_fail(err, SL_E_RETRY, _("the server refused the connection: %s"), plain);
}

static sl_rc shake_hands(struct sl_ssh *s, struct sl_err *err)
{
    uint8_t said[64];
    size_t len = 0;
    int rc = ssh_connect(s->session);

    s->fd = -1; /* libssh has it */
    for (; rc == SSH_AGAIN; rc = ssh_connect(s->session)) {
        SL_TRY(sl_ssh_wait(s, err));
        if (s->counted.in_bytes == 0)
            len = sl_net_peek(ssh_get_fd(s->session), said, sizeof said);
    }
    while (len > 0 && said[len - 1] <= ' ')
        len--;
    if (rc != SSH_OK)
        return no_handshake(s, (struct sl_view){ said, len }, err);
    sl_ssh_moved(s);
    return SL_OK;
}

static sl_rc open_channel(struct sl_ssh *s, struct sl_err *err)
{
    int rc = SSH_ERROR;

    s->came = malloc(CAME_MAX);
    s->channel = ssh_channel_new(s->session);
    if (s->came == NULL || s->channel == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), CAME_MAX);
    while ((rc = ssh_channel_open_session(s->channel)) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait(s, err));
    if (rc != SSH_OK)
        return sl_ssh_lose(s, err);
    while ((rc = ssh_channel_request_subsystem(s->channel, "sftp")) == SSH_AGAIN)
        SL_TRY(sl_ssh_wait(s, err));
    if (rc != SSH_OK && ssh_get_error_code(s->session) == SSH_REQUEST_DENIED) {
        s->lost = true;
        return sl_fail(err, SL_E_REFUSED,
                       _("the login succeeded, but the server does not offer SFTP"));
    }
    if (rc != SSH_OK)
        return sl_ssh_lose(s, err);
    sl_ssh_moved(s);
    return SL_OK;
}

sl_rc sl_ssh_connect(const struct sl_ssh_at *at, struct sl_ssh **ret, struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *s = calloc(1, sizeof *s);
    int fd = -1;

    if (s == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), sizeof *s);
    s->os = at->os;
    s->net = at->net;
    s->fd = -1;
    s->next_id = 1; /* 0 is nobody's */
    SL_TRY(sl_net_new(at->os, at->net, NULL, &s->dial, err));
    SL_TRY(sl_net_connect(s->dial, at->host, at->port, &fd, err));
    SL_TRY(sl_net_hand_over(s->dial, fd, SL_SSH_TICK_MS, err));
    s->fd = fd;
    sl_ssh_moved(s);
    s->until_ns = s->moved_ns + SL_SSH_OPEN_MS * NS_OF_MS;
    SL_TRY(start_session(s, at, err));
    SL_TRY(shake_hands(s, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_ssh_open(const struct sl_ssh_at *at, struct sl_ssh **ret, struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *s = NULL;

    SL_TRY(sl_ssh_connect(at, &s, err));
    SL_TRY(sl_ssh_check_host_key(s, at, err));
    SL_TRY(sl_ssh_login(s, at, err));
    SL_TRY(open_channel(s, err));
    SL_TRY(sl_ssh_greet(s, err));
    s->until_ns = 0;
    *ret = SL_TAKE(s);
    return SL_OK;
}

/* Sends no goodbye, which could have to wait. ssh_free() closes the socket, but in libssh 0.11 only
 * if no ssh_disconnect() or ssh_silent_disconnect() came before. */
void sl_ssh_free(struct sl_ssh *s)
{
    if (s == NULL)
        return;
    ssh_free(s->session);
    if (s->fd >= 0)
        (void)s->os->close(s->os->self, s->fd);
    sl_net_free(s->dial);
    free(s->came);
    sl_wipe(s, sizeof *s);
    free(s);
}

void sl_ssh_peer_of(const struct sl_ssh *s, struct sl_net_peer *ret)
{
    memcpy(ret->key, s->key, sizeof ret->key);
}

bool sl_ssh_is_lost(const struct sl_ssh *s)
{
    return s->lost;
}

bool sl_ssh_is_stale(const struct sl_ssh *s)
{
    return sl_net_is_stale(s->dial);
}

bool sl_ssh_forbade(const struct sl_ssh *s)
{
    return s->forbade;
}

bool sl_ssh_syncs(const struct sl_ssh *s)
{
    return s->syncs;
}
