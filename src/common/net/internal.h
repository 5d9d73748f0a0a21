/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the net module. handle.c: handles and connection options; request.c: one request
 * with retries; curl_callbacks.c: one attempt and its libcurl callbacks; rate_limit.c: rate limits
 * and back-off; connect.c: raw TCP connections; tcp_tuning.c: surviving network outages; errors.c:
 * error messages; address.c: URLs; detect_suspend.c: detecting suspend.
 */
#pragma once

#include <curl/curl.h>
#include <sys/socket.h>

#include "crypto/tls_pin.h"
#include "net/net.h"

#define SL_NET_BUFFER_MAX 262144u /* bytes transferred at once; libcurl allows at most 16 MiB */
#define SL_NET_BODY_MAX   (1ull << 40)
#define SL_NET_BUFFER_LOW 65536u /* with low_memory; a connection has three such buffers */

/* Sets an option on the handle `curl`, and yields true on success. */
#define SET(option, ...) (curl_easy_setopt(curl, option, __VA_ARGS__) == CURLE_OK)

/* Why we aborted an attempt. */
enum sl_net_abort_reason {
    SL_NET_NOT_ABORTED,
    SL_NET_CANCELLED,        /* the user cancelled */
    SL_NET_STALLED,          /* no data was transferred */
    SL_NET_STALE,            /* no data was transferred after a sleep */
    SL_NET_TOO_SLOW,         /* the transfer was too slow */
    SL_NET_HEADERS_TOO_SLOW, /* the headers took too long */
    SL_NET_HEADERS_TOO_LONG, /* the headers exceed their limit */
    SL_NET_BODY_TOO_LONG,    /* the body exceeds the buffer */
    SL_NET_ERROR_PAGE_CUT,   /* an overlong error page was cut off; the response remains valid */
    SL_NET_UNSAFE_REPEAT,    /* libcurl was about to repeat a request that must not be repeated */
    SL_NET_PROXY_BYPASS,     /* a socket would have bypassed the network proxy */
    SL_NET_NO_MEMORY,
};

/* One attempt at a request, or at a raw connection (then `request` is NULL). */
struct sl_net_attempt {
    struct sl_net *net;
    const struct sl_net_request *request;
    struct sl_net_response response;
    uint8_t error_page[4096]; /* the beginning of the body, if the status is 400 or more */
    size_t error_page_len;
    enum sl_net_abort_reason abort_reason;
    size_t piece_index, piece_offset; /* position in the body of the next byte to send */
    size_t append_start;              /* initial length of request->append_to */
    uint64_t header_bytes, body_bytes, dropped;
    uint64_t transferred, progress_ns; /* bytes transferred, and when that count last grew */
    /* byte count and time at the start of the minimum-speed window */
    uint64_t window_bytes, window_ns;
    uint64_t headers_start_ns; /* when the headers began; 0: not begun, or finished */
    uint64_t woke_ns;          /* the latest sleep that these times account for */
    bool request_sent;
    int dial_error; /* the dialler's error, as in struct sl_dial_answer */
};

struct sl_net_proxy { /* a parsed network proxy URL */
    char host[64], user[256], password[256];
    unsigned port;
};

struct sl_net {
    const struct sl_os *os;
    struct sl_net_settings default_settings;
    const struct sl_net_settings *settings;
    struct sl_net_trust trust;
    struct sl_tls_pin pin;
    bool proxied;
    socklen_t proxy_len;
    /* if proxied, the only address that a socket may connect to */
    struct sockaddr_storage proxy_address;
    CURL *http, *stream;
    bool stream_detached;       /* the caller closes the stream */
    int socket;                 /* the most recently opened socket */
    uint64_t acked_bytes;       /* bytes that the peer has acknowledged on `socket` */
    uint64_t stall_reported_ns; /* when a stall was last reported */
    uint64_t sleep_checked_ns;  /* the last call of sl_net_refresh_last_wake_ns() */
    uint64_t woke_ns;           /* sl_net_last_wake_ns() when the connection was opened */
    unsigned long auth;         /* CURLAUTH_ method that this server asked for; 0: unknown */
    struct sl_net_attempt attempt;
    char host_port[320]; /* host:port, for messages */
    char curl_error[CURL_ERROR_SIZE];
};

/* Parses a network proxy URL. SL_E_USAGE explains what is wrong. The caller wipes `ret`, which
 * holds a password. */
sl_rc sl_net_parse_proxy(const char *proxy, struct sl_net_proxy *ret, struct sl_err *err);

/* Creates a libcurl handle with the options common to all connections. */
sl_rc sl_net_curl_new(struct sl_net *net, CURL **ret, struct sl_err *err);

/* Makes `curl` get its connections from safelight-dial. */
bool sl_net_use_dialler(struct sl_net *net, CURL *curl);

/* Begins an attempt and installs its callbacks on `curl`. */
bool sl_net_begin_attempt(struct sl_net *net, CURL *curl, const struct sl_net_request *request);

/* Converts libcurl's `code` and our reason for aborting the attempt into an error. */
sl_rc sl_net_fail_from_curl(struct sl_net *net, CURL *curl, CURLcode code, struct sl_err *err);

/* Switches an established connection to congestion control that does not slow down for each lost
 * packet. */
void sl_net_use_bbr_congestion(int fd);

/* Records that data was transferred, for any observer of this handle. */
void sl_net_record_progress_time(const struct sl_net *net);

unsigned sl_net_connect_timeout_ms(const struct sl_net *net);
/* Sleeps in short intervals. Returns false if cancelled. */
bool sl_net_wait_unless_cancelled(const struct sl_os *os, const struct sl_net_settings *settings,
                                  uint64_t ms);

/* Returns SL_NET_BUFFER_LOW if the settings ask for low memory, and otherwise SL_NET_BUFFER_MAX. */
size_t sl_net_buffer_bytes(const struct sl_net_settings *settings);
