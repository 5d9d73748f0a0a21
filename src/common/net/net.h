/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Network client, with libcurl: HTTP(S) for the keepers that use it, and raw TCP for SSH (ssh/).
 * Only the network process creates a struct sl_net; the main process uses the settings, the rate
 * limit and the parser of addresses, which need no library. If a network proxy is set, no DNS
 * lookup or connection bypasses it.
 *
 * A handle reuses its connections between requests and is for one thread. Messages contain no
 * password, token or query string. The caller adds the keeper's name.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "crypto/secret.h"

#define SL_NET_PROXY_MAX       512u    /* bytes of a network proxy's URL */
#define SL_NET_URL_MAX         4096u   /* bytes of a request's URL */
#define SL_NET_HEADER_MAX      65536u  /* total bytes of one response's headers */
#define SL_NET_STALL_MS        120000u /* a transfer that stalls for this long is aborted */
#define SL_NET_STALL_REPORT_MS 10000u  /* a stall is reported after this long */
#define SL_NET_HEADER_MS       120000u /* from the first to the last byte of a response's headers */
/* a transfer is aborted unless it moves SL_NET_SLOW_BYTES in each such period */
#define SL_NET_SLOW_MS         300000u
#define SL_NET_SLOW_BYTES      262144u /* 2 Mbit/s with a one-minute outage moves 200 times this */
#define SL_NET_STALLS_MAX      2u /* stalls per request before the server counts as unreachable */
/* bytes of an unwanted body (an error page) before it is cut off */
#define SL_NET_IGNORED_MAX     65536u
/* to establish a connection, including TLS and network proxy */
#define SL_NET_CONNECT_MS      30000u
#define SL_NET_TRIES_MAX       5u     /* attempts per request, including the first */
#define SL_NET_WAKE_MS         60000u /* after a sleep, failed attempts are retried for this long */
/* a stall this long ends a connection that was open during a sleep */
#define SL_NET_STALE_MS        5000u
#define SL_NET_CA_MAX          65536u /* bytes of a private CA's certificates, PEM */
#define SL_NET_FINGERPRINT     32u    /* SHA-256 */

/* State of the rate limits in sl_net_settings, shared by all threads. Initialise it to zero. */
struct sl_net_rate_limiter {
    /* os->monotonic_ns at which the data moved so far is within the limit */
    uint64_t up_ns, down_ns;
};

/* When this computer last woke up. Shared by all threads; see sl_net_last_wake_ns(). */
struct sl_net_sleep_record {
    uint64_t woke_ns, suspended_ns; /* atomic */
    unsigned repeats;               /* atomic: freezes in a row, each soon after the one before */
};

/* The network process uses these instead of opening sockets and files itself. */
struct sl_net_sandbox {
    int dialler;          /* see sandbox/dialler_protocol.h */
    struct sl_view roots; /* the system's root certificates, PEM; empty: there are none */
};

/* Network settings, common to all keepers of a production and to all commands. */
struct sl_net_settings {
    char proxy[SL_NET_PROXY_MAX + 1]; /* "": none; else socks5h://[name:password@]ADDRESS:PORT */
    /* 0: no limit; shared by all handles with the same `rate_limiter` */
    uint64_t up_bytes_s, down_bytes_s;
    struct sl_net_rate_limiter *rate_limiter; /* required with a limit; must outlive the handles */
    /* NULL: sleep is not detected; must outlive the handles */
    struct sl_net_sleep_record *sleep_record;
    /* NULL: rejected logins are not remembered; must outlive the handles */
    struct sl_login_guard *login_guard;
    bool optional;        /* the request is not worth extra attempts after a sleep */
    unsigned connections; /* concurrent connections; 0: the operation decides */
    bool no_keep_alive;   /* close each connection as soon as its task is done */
    bool low_memory;      /* use smaller buffers */
    unsigned tries;       /* 0: SL_NET_TRIES_MAX; tests use 1 */
    /* 0: SL_NET_STALL_MS. The header and minimum-speed periods scale with it, and the connect
     * timeout is the smaller of it and SL_NET_CONNECT_MS */
    unsigned stall_ms;
    bool (*is_cancelled)(void *ctx); /* may be NULL; polled while waiting */
    void *ctx;
    /* NULL, or receives os->monotonic_ns when data arrives or is acknowledged; atomic; must outlive
     * the handles */
    uint64_t *progress_ns;
    /* NULL, or counts bytes that the peer acknowledged; atomic; must outlive the handles */
    uint64_t *acked_bytes;
    /* Optional stall callback. The waiting thread calls it when nothing has arrived or been
     * acknowledged for `seconds`, and again every SL_NET_STALL_REPORT_MS. `host_port` is
     * host:port. */
    void (*on_stall)(void *ctx, const char *host_port, unsigned seconds);
    void *stall_ctx;
    /* Both are set in the network process. `throttle` replaces `rate_limiter`, gets `ctx`, and
     * behaves like sl_net_wait_for_rate_limit(). */
    const struct sl_net_sandbox *sandbox;
    bool (*throttle)(void *ctx, bool is_upload, size_t bytes);
};

struct sl_net_url;

/* Validates a network proxy URL from the user; SL_E_USAGE explains what is wrong. Only socks5h is
 * accepted, because other kinds resolve host names locally. The host must be an IP address or
 * "localhost", because resolving a name would bypass the proxy. */
sl_rc sl_net_check_proxy_url(const char *proxy, struct sl_err *err);
/* Validates a proxy URL like sl_net_check_proxy_url(), and sets its host and port in *ret. */
sl_rc sl_net_get_proxy_address(const char *proxy, struct sl_net_url *ret, struct sl_err *err);
/* Returns SL_E_USAGE for a rate limit that nothing enforces. */
sl_rc sl_net_check_rate_limiter_exists(const struct sl_net_settings *settings, struct sl_err *err);

/* How the server's TLS certificate is verified. All zeros means the system's certificate
 * authorities. */
struct sl_net_trust {
    bool has_pin, has_key_pin;
    /* SHA-256 of the only accepted certificate (DER); names, dates and CAs are then not checked */
    uint8_t pin[SL_NET_FINGERPRINT];
    /* SHA-256 of its public key (SPKI), in addition to the other checks */
    uint8_t key_pin[SL_NET_FINGERPRINT];
    struct sl_view ca; /* PEM: the only trusted CAs; must outlive the handle */
};

struct sl_net;

/* Initialises the libraries. sl_net_new() does this too, but a sandbox needs it done earlier. */
sl_rc sl_net_init_libraries(struct sl_err *err);
/* Returns the path of the system's root certificates, which may not exist. */
const char *sl_net_find_system_ca_file(const struct sl_os *os);

/* Creates a handle. `os` and `settings` (may be NULL) must outlive it. Returns SL_E_USAGE for
 * invalid settings. The caller owns *ret. */
sl_rc sl_net_new(const struct sl_os *os, const struct sl_net_settings *settings,
                 const struct sl_net_trust *trust, struct sl_net **ret, struct sl_err *err);
void sl_net_free(struct sl_net *net);
SL_OWNED(net)

/* Receives the piece at `offset` of a 2xx response body. After a retry, a new response begins again
 * at offset 0. */
typedef void sl_net_data_fn(void *ctx, unsigned status, size_t offset, struct sl_view bytes);

struct sl_net_request {
    const char *method; /* "GET", "PUT", "HEAD", "MKCOL", ... */
    const char *url;    /* http:// or https://; the path is sent unchanged */
    /* each "Name: value"; secret ones (Authorization) never appear in messages */
    const char *const *headers;
    size_t header_count;
    const struct sl_view *body; /* concatenated pieces; sent again on a retry */
    size_t body_count;
    /* NULL: none. Uses Digest if offered, otherwise Basic, but Basic only over TLS or loopback */
    const struct sl_secret *user, *password;
    /* Destination of the response body: up to `capacity` bytes go to `buffer` or `on_data`, or the
     * body is appended to `append_to` up to its limit. A longer body fails immediately with
     * SL_E_BROKEN, except that a non-2xx body is truncated. If no destination is set, the body is
     * discarded (SL_NET_IGNORED_MAX). A HEAD response never has a body. */
    uint8_t *buffer;
    sl_net_data_fn *on_data;
    void *ctx;
    size_t capacity;
    struct sl_buf *append_to;
    bool is_idempotent; /* if set, network failures are retried with back-off */
};

struct sl_net_response {
    unsigned status; /* 100..599; redirects are not followed, so 3xx is returned */
    size_t bytes;    /* bytes of the body that were kept */
    uint64_t length; /* the server's Content-Length, or UINT64_MAX if absent */
    char etag[128], location[256], range[128]; /* ETag; Location; Content-Range; "" if absent */
    char date[64];                             /* the server's Date */
    char expires[128], storage_class[32];      /* x-amz-expiration; x-amz-storage-class */
    char sent_md5[8];                          /* x-amz-meta-md5, a value set by the uploader */
};

/* Sends a request, and retries if `is_idempotent` is set (also on 429 and 5xx, honouring
 * Retry-After up to a minute). Returns:
 *   - SL_OK: the server responded, with any status
 *   - SL_E_RETRY: unreachable, stalled or disconnected, after all attempts
 *   - SL_E_REFUSED: rejected by TLS, the pin or the network proxy
 *   - SL_E_BROKEN: the response is too large or is not HTTP
 *   - SL_E_CANCELLED: stopped
 *
 * On failure, *ret is unchanged and the content of `buffer` or `append_to` is undefined. */
sl_rc sl_net_send_http_with_retries(struct sl_net *net, const struct sl_net_request *request,
                                    struct sl_net_response *ret, struct sl_err *err);

/* Returns whether this HTTP status indicates a temporary server problem that is worth a retry. */
bool sl_net_is_retryable_status(unsigned status);

/* Opens a TCP connection to host:port, through the network proxy if one is set, for a protocol that
 * libcurl does not support well (ssh/). *fd is non-blocking and belongs to the handle, which closes
 * it when freed. Returns SL_E_RETRY and SL_E_REFUSED like sl_net_send_http_with_retries(). */
sl_rc sl_net_connect(struct sl_net *net, const char *host, unsigned port, int *fd,
                     struct sl_err *err);

/* Transfers ownership of the stream to the caller, for a library that closes the descriptor itself
 * and lets it block. Reads and writes then time out after `timeout_ms`. On failure, the handle
 * still owns it. */
sl_rc sl_net_detach_socket_with_timeout(struct sl_net *net, int fd, unsigned timeout_ms,
                                        struct sl_err *err);

/* Returns a stream to the SSH agent for the login on this connection, or -1. The caller owns it. */
int sl_net_connect_ssh_agent(struct sl_net *net);

/* Copies received, unread bytes from such a stream without consuming them. Never blocks. Returns
 * the count. */
size_t sl_net_peek(int fd, uint8_t *to, size_t capacity);

/* Rate limiting for such a stream. Transfer at most sl_net_max_chunk_bytes() bytes at a time, then
 * call sl_net_throttle_transfer(), which sleeps as long as the rate limit requires (not at all
 * without a limit). *slept_ns is the time slept, which must not count as a stall. Returns
 * SL_E_CANCELLED if stopped meanwhile. */
size_t sl_net_max_chunk_bytes(const struct sl_net *net, bool is_upload);
sl_rc sl_net_throttle_transfer(const struct sl_net *net, bool is_upload, size_t bytes,
                               uint64_t *slept_ns, struct sl_err *err);
/* Rate limiting without a handle. sl_net_wait_for_rate_limit() requires that a limit is set, and
 * returns false if cancelled. */
size_t sl_net_chunk_bytes_for_rate(const struct sl_net_settings *settings, bool is_upload);
bool sl_net_wait_for_rate_limit(const struct sl_os *os, const struct sl_net_settings *settings,
                                bool is_upload, size_t bytes);

#define SL_NET_KEY_TEXT 17u /* 16 digits of a fingerprint, with NUL */

/* The peer of this handle's last connection. Only the dialler knows its address. */
struct sl_net_peer {
    char key[SL_NET_KEY_TEXT]; /* fingerprint of its authenticated public key; "" without TLS */
};
void sl_net_get_peer_fingerprint(const struct sl_net *net, struct sl_net_peer *ret);
/* Gets the SHA-256 of the last certificate presented, even a rejected one. False: none. */
bool sl_net_get_certificate_hash(const struct sl_net *net, uint8_t ret[SL_NET_FINGERPRINT]);

void sl_net_format_fingerprint(const uint8_t sha256[SL_NET_FINGERPRINT], char ret[SL_NET_KEY_TEXT]);

/* Returns how long this handle's connections may stall. */
unsigned sl_net_stall_timeout_ms(const struct sl_net *net);
/* Gets the number of bytes that the peer of the open stream `fd` has acknowledged. Returns false
 * and leaves *ret unchanged if the system does not report it. */
bool sl_net_poll_acked_bytes(struct sl_net *net, int fd, uint64_t *ret);
/* Keeps the open stream `fd`, which has been idle since `last_progress_ns`, alive through a
 * temporary outage. Call it at least once a second. */
void sl_net_retransmit_faster_if_stalled(const struct sl_net *net, int fd,
                                         uint64_t last_progress_ns);
/* Reports a stall that began at `since_ns` to the `on_stall` callback, if it has lasted long
 * enough. */
void sl_net_report_stall_if_due(struct sl_net *net, uint64_t since_ns);
/* Returns whether the user cancelled. `settings` may be NULL. */
bool sl_net_is_cancelled(const struct sl_net_settings *settings);
/* Returns whether to retry after `attempts` failures, of which `stalls` timed out. For
 * SL_NET_WAKE_MS after a sleep it always does, unless `optional` is set. `settings` may be NULL. */
bool sl_net_should_retry(const struct sl_os *os, const struct sl_net_settings *settings,
                         unsigned attempts, unsigned stalls);
/* Waits before attempt number `attempts` + 1, with exponential back-off of at most a minute and
 * jitter from `os`. Returns SL_E_CANCELLED if stopped meanwhile. */
sl_rc sl_net_back_off(const struct sl_os *os, const struct sl_net_settings *settings,
                      unsigned attempts, struct sl_err *err);

/* ---- sleep: a suspend, or a process that was stopped. `settings` may be NULL. ---- */

void sl_net_init_sleep_record(const struct sl_os *os, struct sl_net_sleep_record *ret);
/* Returns os->monotonic_ns at which the last sleep was detected, or 0. Stalls are timed only from
 * that moment. */
uint64_t sl_net_last_wake_ns(const struct sl_os *os, const struct sl_net_settings *settings);
bool sl_net_has_just_woken(const struct sl_os *os, const struct sl_net_settings *settings);
/* Records a sleep if the gap since `from_ns` is much longer than the second, at most, that the
 * caller meant to wait. */
void sl_net_record_wake_if_clock_jumped(const struct sl_net_settings *settings, uint64_t from_ns,
                                        uint64_t now_ns);
/* While a handle is in use, call sl_net_refresh_last_wake_ns() at least once a second; it returns
 * sl_net_last_wake_ns(). Call sl_net_restart_suspend_detection() after any longer pause that was
 * intended. */
void sl_net_restart_suspend_detection(struct sl_net *net);
uint64_t sl_net_refresh_last_wake_ns(struct sl_net *net);
/* Returns whether this handle's connection was opened before the computer last slept. */
bool sl_net_is_stale_after_sleep(const struct sl_net *net);

/* ---- dates ---- */

/* Converts an HTTP date to Unix time. Returns -1 if it is invalid or before 1970. */
int64_t sl_net_parse_date(struct sl_view text);

/* ---- addresses ---- */

struct sl_net_url {                       /* the parts of scheme://[name@]host[:port]/path */
    char scheme[8], user[128], host[256]; /* host in lower case, [::1] without brackets */
    unsigned port;                        /* 0: not specified */
    char path[1025];                      /* from the first '/', or ""; percent-decoded */
};

/* Parses a keeper's address; SL_E_USAGE explains what is wrong. A password in the address is
 * rejected and never shown, because it belongs in a separate file (--access). */
sl_rc sl_net_url_parse(const char *text, struct sl_net_url *ret, struct sl_err *err);
/* Returns whether the host is this machine (127.0.0.0/8, ::1, localhost). */
bool sl_net_url_is_loopback(const struct sl_net_url *url);
/* Returns whether this is a private address, as used in a LAN or VPN (RFC 1918, 4193, 6598,
 * link-local). */
bool sl_net_is_private_address(const char *address);
/* Percent-encodes `in` into `ret` (RFC 3986), keeping unreserved characters, and '/' if
 * `keep_slash` is set. Returns false if the result was truncated to fit `capacity` with its NUL. */
bool sl_net_url_percent_encode(struct sl_view in, bool keep_slash, char *ret, size_t capacity);
/* Percent-decodes `in` into `ret`. Returns false for an invalid escape, a control character, or a
 * result that does not fit. */
bool sl_net_url_percent_decode(struct sl_view in, char *ret, size_t capacity);
