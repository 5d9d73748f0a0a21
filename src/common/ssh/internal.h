/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the ssh module: the handle, bounded waiting (session.c), host key verification
 * (host_key.c), client authentication (login.c, key.c), and SFTP requests and responses
 * (requests.c).
 */
#pragma once

#include <libssh/libssh.h>

#include "ssh/ssh.h"
#include "ssh/wire.h"

#define SL_SSH_TICK_MS 250u       /* longest wait before `stopped` is polled again */
#define SL_SSH_WINDOW  (8u << 20) /* receive window: 8 MiB per 300 ms */

struct sl_ssh {
    const struct sl_os *os;
    const struct sl_net_rules *net; /* may be NULL */
    struct sl_net *dial;
    int fd; /* the socket until libssh owns it, then -1 */
    ssh_session session;
    ssh_channel channel;
    bool lost, syncs, tells_space, forbade;
    char key[SL_NET_KEY_TEXT];         /* fingerprint of the verified host key */
    uint64_t moved_ns;                 /* when useful data was last sent or received */
    uint64_t through;                  /* bytes that the server has acknowledged */
    uint64_t until_ns;                 /* deadline for opening the session; 0: it is open */
    struct ssh_counter_struct counted; /* libssh's count of all socket traffic, useful or not */
    uint64_t useful;                   /* bytes received as of moved_ns */
    size_t step;                       /* useful bytes that do not yet count as progress */
    uint32_t next_id;
    size_t unanswered; /* outstanding requests */
    struct sftp_request q;
    uint8_t *came; /* unconsumed channel data is came[first..last) */
    size_t first, last;
    size_t since_wide; /* bytes received since the window was last extended */
};

/* After SSH_AGAIN, waits up to SL_SSH_TICK_MS for the socket to become ready. Fails and marks the
 * connection as lost on a stall, after SL_SSH_OPEN_MS, or on cancellation. */
sl_rc sl_ssh_wait(struct sl_ssh *s, struct sl_err *err);
void sl_ssh_moved(struct sl_ssh *s);
/* Marks the connection as lost, and returns an error based on libssh's message. */
sl_rc sl_ssh_lose(struct sl_ssh *s, struct sl_err *err);
sl_rc sl_ssh_nonsense(struct sl_ssh *s, struct sl_err *err);

/* sl_ssh_prefer_host_key() sets the preferred host key types before the handshake.
 * sl_ssh_check_host_key() verifies the server's key afterwards. */
sl_rc sl_ssh_prefer_host_key(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err);
sl_rc sl_ssh_check_host_key(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err);

/* Parses a private key in the form that struct sl_ssh_at holds. The caller frees it with
 * ssh_key_free(). */
sl_rc sl_ssh_read_key(struct sl_view key, struct sl_view key_words, ssh_key *ret,
                      struct sl_err *err);
/* Implements sl_ssh_shorten() for a key in OpenSSH format, without needing its passphrase. */
sl_rc sl_ssh_shorten_own(struct sl_view file, struct sl_secret **ret, struct sl_err *err);
/* Copies `words` into guarded memory and appends the NUL that libssh needs. */
sl_rc sl_ssh_with_nul(struct sl_view words, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_ssh_login(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err);

/* ---- requests and responses ---- */

/* Prepares for a new operation. Fails if the connection is lost, and drains responses left over
 * from a failed request. */
sl_rc sl_ssh_begin(struct sl_ssh *s, struct sl_err *err);
/* Begin a request for a path (or an extension name) or a handle, and return its ID. The caller
 * appends the remaining fields. */
uint32_t sl_ssh_about_path(struct sl_ssh *s, enum sftp_type type, const char *path);
uint32_t sl_ssh_about(struct sl_ssh *s, enum sftp_type type, const struct sftp_handle *h);
/* Finishes the current request and sends it. */
sl_rc sl_ssh_send(struct sl_ssh *s, struct sl_err *err);
/* Receives the next response, to any request. It is valid until the next call. */
sl_rc sl_ssh_next(struct sl_ssh *s, struct sftp_answer *ret, struct sl_err *err);
/* Sends the current request and waits for its response, which must be of type `want` or a
 * status. */
sl_rc sl_ssh_ask(struct sl_ssh *s, enum sftp_type want, struct sftp_answer *ret,
                 struct sftp_status *status, struct sl_err *err);
/* Parses a status response. Fails with sl_ssh_nonsense() for any other response. */
sl_rc sl_ssh_status(struct sl_ssh *s, const struct sftp_answer *a, struct sftp_status *ret,
                    struct sl_err *err);
/* Converts a status into an error about the operation `what` on `path`. Returns SL_OK for
 * SFTP_DONE. */
sl_rc sl_ssh_verdict(const struct sftp_status *status, const char *what, const char *path,
                     struct sl_err *err);
/* Negotiates the protocol version and detects the server's extensions. */
sl_rc sl_ssh_greet(struct sl_ssh *s, struct sl_err *err);

/* Converts SFTP attributes to the form that callers use. */
struct sl_ssh_stat sl_ssh_stat_of(const struct sftp_attrs *a);

/* Connects and exchanges keys. The host key is not verified yet. The caller owns *ret. */
sl_rc sl_ssh_connect(const struct sl_ssh_at *at, struct sl_ssh **ret, struct sl_err *err);
