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
enum sl_net_end {
    SL_NET_ON,
    SL_NET_STOPPED,  /* the user cancelled */
    SL_NET_SILENT,   /* no data was transferred */
    SL_NET_STALE,    /* no data was transferred after a sleep */
    SL_NET_SLOW,     /* the transfer was too slow */
    SL_NET_SLOW_TOP, /* the headers took too long */
    SL_NET_TOP,      /* the headers exceed their limit */
    SL_NET_OVER,     /* the body exceeds the buffer */
    SL_NET_ENOUGH,   /* an overlong error page was cut off; the response remains valid */
    SL_NET_TWICE,    /* libcurl was about to repeat a request that must not be repeated */
    SL_NET_BESIDE,   /* a socket would have bypassed the network proxy */
    SL_NET_MEMORY,
};

/* One attempt at a request, or at a raw connection (then `q` is NULL). */
struct sl_net_trip {
    struct sl_net *net;
    const struct sl_net_request *q;
    struct sl_net_answer got;
    enum sl_net_end end;
    size_t piece, at;  /* position in the body of the next byte to send */
    size_t grow_start; /* initial length of q->grow */
    uint64_t header_bytes, body_bytes, dropped;
    uint64_t moved, moved_ns; /* bytes transferred, and when that count last grew */
    /* byte count and time at the start of the minimum-speed window */
    uint64_t window_moved, window_ns;
    uint64_t top_ns;  /* when the headers began; 0: not begun, or finished */
    uint64_t woke_ns; /* the latest sleep that these times account for */
    bool asked;
    int dial_error; /* as in struct sl_dial_answer */
};

struct sl_net_proxy { /* a parsed network proxy URL */
    char host[64], user[256], password[256];
    unsigned port;
};

struct sl_net {
    const struct sl_os *os;
    struct sl_net_rules none;
    const struct sl_net_rules *rules;
    struct sl_net_trust trust;
    struct sl_tls_pin pin;
    bool proxied;
    socklen_t proxy_len;
    /* if proxied, the only address that a socket may connect to */
    struct sockaddr_storage proxy_at;
    CURL *asks, *stream;
    bool handed_over;    /* the caller closes the stream */
    int socket;          /* the most recently opened socket */
    uint64_t through;    /* bytes that the peer has acknowledged on it */
    uint64_t told_ns;    /* when a stall was last reported */
    uint64_t watched_ns; /* the last call of sl_net_watch() */
    uint64_t woke_ns;    /* sl_net_woke_ns() when the connection was opened */
    unsigned long auth;  /* CURLAUTH_ method that this server asked for; 0: unknown */
    struct sl_net_trip trip;
    char where[320]; /* host:port, for messages */
    char said[CURL_ERROR_SIZE];
};

/* Parses a network proxy URL. SL_E_USAGE explains what is wrong. The caller wipes `ret`, which
 * holds a password. */
sl_rc sl_net_proxy_read(const char *proxy, struct sl_net_proxy *ret, struct sl_err *err);

/* Creates a libcurl handle with the options common to all connections. */
sl_rc sl_net_curl_new(struct sl_net *n, CURL **ret, struct sl_err *err);

/* Makes `curl` get its connections from safelight-dial. */
bool sl_net_use_dialler(struct sl_net *n, CURL *curl);

/* Begins an attempt and installs its callbacks on `curl`. */
bool sl_net_trip_begin(struct sl_net *n, CURL *curl, const struct sl_net_request *q);

/* Converts libcurl's `code` and our reason for aborting the attempt into an error. */
sl_rc sl_net_trouble(struct sl_net *n, CURL *curl, CURLcode code, struct sl_err *err);

/* Switches an established connection to congestion control that does not slow down for each lost
 * packet. */
void sl_net_despite_loss(int fd);

/* Records that data was transferred, for any observer of this handle. */
void sl_net_note_moved(const struct sl_net *n);

unsigned sl_net_connect_ms(const struct sl_net *n); /* timeout for establishing a connection */
/* Sleeps in short intervals. Returns false if cancelled. */
bool sl_net_wait(const struct sl_os *os, const struct sl_net_rules *rules, uint64_t ms);

/* rate_limit.c: SL_NET_BUFFER_MAX or SL_NET_BUFFER_LOW */
size_t sl_net_buffer_bytes(const struct sl_net_rules *rules);
