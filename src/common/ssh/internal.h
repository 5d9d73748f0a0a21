/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the ssh module: the handle, bounded waiting (session.c), host key verification
 * (host_key.c), client authentication (login.c, key.c), and SFTP requests and responses
 * (requests.c).
 */
#pragma once

#include <libssh/libssh.h>

#include "ssh/sftp_wire.h"
#include "ssh/ssh.h"

#define SL_SSH_TICK_MS 250u       /* longest wait between two checks for cancellation */
#define SL_SSH_WINDOW  (8u << 20) /* receive window: 8 MiB per 300 ms */

struct sl_ssh {
    const struct sl_os *os;
    const struct sl_net_settings *settings; /* may be NULL */
    struct sl_net *net;
    int fd; /* the socket until libssh owns it, then -1 */
    ssh_session session;
    ssh_channel channel;
    bool lost, has_fsync, has_statvfs, was_denied;
    struct sftp_status failure; /* the latest failure that the server reported in this call */
    char host_fingerprint[SL_NET_KEY_TEXT]; /* fingerprint of the verified host key */
    uint64_t progress_ns;                   /* when useful data was last sent or received */
    uint64_t acked_bytes;                   /* bytes that the server has acknowledged */
    uint64_t open_deadline_ns;              /* deadline for opening the session; 0: it is open */
    struct ssh_counter_struct traffic; /* libssh's count of all socket traffic, useful or not */
    uint64_t bytes_at_progress;        /* bytes received as of progress_ns */
    size_t uncounted_bytes;            /* useful bytes that do not yet count as progress */
    uint32_t next_id;
    size_t unanswered; /* outstanding requests */
    struct sftp_request request;
    uint8_t *input; /* unconsumed channel data is input[input_start..input_end) */
    size_t input_start, input_end;
    size_t bytes_since_window; /* bytes received since the window was last extended */
};

/* After SSH_AGAIN, waits up to SL_SSH_TICK_MS for the socket to become ready. Fails and marks the
 * connection as lost on a stall, after SL_SSH_OPEN_MS, or on cancellation. */
sl_rc sl_ssh_wait_for_socket(struct sl_ssh *ssh, struct sl_err *err);
void sl_ssh_reset_stall_timer(struct sl_ssh *ssh);
/* Marks the connection as lost, and returns an error based on libssh's message. */
sl_rc sl_ssh_fail_connection_lost(struct sl_ssh *ssh, struct sl_err *err);
sl_rc sl_ssh_fail_bad_response(struct sl_ssh *ssh, struct sl_err *err);

/* sl_ssh_prefer_known_host_key_types() sets the preferred host key types before the handshake.
 * sl_ssh_check_host_key() verifies the server's key afterwards. */
sl_rc sl_ssh_prefer_known_host_key_types(struct sl_ssh *ssh, const struct sl_ssh_args *args,
                                         struct sl_err *err);
sl_rc sl_ssh_check_host_key(struct sl_ssh *ssh, const struct sl_ssh_args *args, struct sl_err *err);

/* Parses a private key in the form that struct sl_ssh_args holds. The caller frees it with
 * ssh_key_free(). */
sl_rc sl_ssh_parse_private_key(struct sl_view key, struct sl_view passphrase, ssh_key *ret,
                               struct sl_err *err);
/* Implements sl_ssh_compact_rsa_private_key() for a key in OpenSSH format, without needing its
 * passphrase. */
sl_rc sl_ssh_compact_openssh_key(struct sl_view file, struct sl_secret **ret, struct sl_err *err);
/* Copies `text` into guarded memory and appends the NUL that libssh needs. */
sl_rc sl_ssh_copy_secret_with_nul(struct sl_view text, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_ssh_login(struct sl_ssh *ssh, const struct sl_ssh_args *args, struct sl_err *err);

/* ---- requests and responses ---- */

/* Prepares for a new operation. Fails if the connection is lost, and drains responses left over
 * from a failed request. */
sl_rc sl_ssh_discard_pending_responses(struct sl_ssh *ssh, struct sl_err *err);
/* Begin a request for a path (or an extension name) or a handle, and return its ID. The caller
 * appends the remaining fields. */
uint32_t sl_ssh_build_path_request(struct sl_ssh *ssh, enum sftp_type type, const char *path);
uint32_t sl_ssh_build_handle_request(struct sl_ssh *ssh, enum sftp_type type,
                                     const struct sftp_handle *handle);
/* Finishes the current request and sends it. */
sl_rc sl_ssh_send_request(struct sl_ssh *ssh, struct sl_err *err);
/* Receives the next response, to any request. It is valid until the next call. */
sl_rc sl_ssh_receive_response(struct sl_ssh *ssh, struct sftp_response *ret, struct sl_err *err);
/* Sends the current request and waits for its response, which must be of type `expected` or a
 * status. */
sl_rc sl_ssh_round_trip(struct sl_ssh *ssh, enum sftp_type expected, struct sftp_response *ret,
                        struct sftp_status *status, struct sl_err *err);
/* Parses a status response. Fails with sl_ssh_fail_bad_response() for any other response. */
sl_rc sl_ssh_expect_status(struct sl_ssh *ssh, const struct sftp_response *response,
                           struct sftp_status *ret, struct sl_err *err);
/* Converts a status into an error about `operation` on `path`. Returns SL_OK for SFTP_OK. */
sl_rc sl_ssh_status_to_error(const struct sftp_status *status, const char *operation,
                             const char *path, struct sl_err *err);
/* Negotiates the protocol version and detects the server's extensions. */
sl_rc sl_ssh_negotiate_sftp(struct sl_ssh *ssh, struct sl_err *err);

/* Converts SFTP attributes to the form that callers use. */
struct sl_ssh_stat sl_ssh_stat_from_attrs(const struct sftp_attrs *attrs);

/* Connects and exchanges keys. The host key is not verified yet. The caller owns *ret. */
sl_rc sl_ssh_connect_without_login(const struct sl_ssh_args *args, struct sl_ssh **ret,
                                   struct sl_err *err);
