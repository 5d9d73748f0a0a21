/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The dialler from inside. handle.c: a handle and how it dials; ask.c: one request, asked until it
 * is answered; trip.c: one try of it, watched (what libcurl calls back); pace.c: waiting;
 * connect.c: a bare stream; outage.c: a line that dies for a while; trouble.c: what went wrong, in
 * words; address.c: addresses; sleep.c: noticing that the computer slept.
 */
#pragma once

#include <curl/curl.h>
#include <sys/socket.h>

#include "crypto/tls_pin.h"
#include "net/net.h"

#define SL_NET_BUFFER_MAX 262144u /* bytes that pass at once; libcurl takes 16 MiB at most */
#define SL_NET_BODY_MAX   (1ull << 40)
#define SL_NET_BUFFER_LOW 65536u /* with low_memory: a connection has three such */
#define SL_NET_AUTHORITY  "/etc/ssl/certs/ca-certificates.crt"

/* An option of the handle `curl`. */
#define SET(option, ...) (curl_easy_setopt(curl, option, __VA_ARGS__) == CURLE_OK)

/* Why a trip was ended from here. */
enum sl_net_end {
    SL_NET_ON,
    SL_NET_STOPPED,  /* the person asked */
    SL_NET_SILENT,   /* nothing moved */
    SL_NET_STALE,    /* nothing moved after a sleep */
    SL_NET_SLOW,     /* too little moved */
    SL_NET_SLOW_TOP, /* headers that do not end */
    SL_NET_TOP,      /* more headers than allowed */
    SL_NET_OVER,     /* more body than there is room for */
    SL_NET_ENOUGH,   /* an error's page is longer than anybody reads: the answer stands */
    SL_NET_TWICE,    /* libcurl was about to ask a second time, and must not */
    SL_NET_BESIDE,   /* a socket that does not lead to the proxy */
    SL_NET_MEMORY,
};

/* One try of one request, or of a connection (`q` is NULL then). */
struct sl_net_trip {
    struct sl_net *net;
    const struct sl_net_request *q;
    struct sl_net_answer got;
    enum sl_net_end end;
    size_t piece, at;  /* where in the body the next byte to send stands */
    size_t grow_start; /* q->grow as it came */
    uint64_t header_bytes, body_bytes, dropped;
    uint64_t moved, moved_ns;         /* bytes seen to move, and when that was last more */
    uint64_t window_moved, window_ns; /* the same when the window of slowness began */
    uint64_t top_ns;                  /* when headers began; 0: not, or done */
    uint64_t woke_ns;                 /* the last sleep that these times allow for */
    bool asked;
};

struct sl_net_proxy { /* a proxy's URL, taken apart */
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
    struct sockaddr_storage proxy_at; /* the only place that a socket may reach, if proxied */
    CURL *asks, *stream;
    bool handed_over;    /* the stream: somebody else closes it */
    int socket;          /* that was opened last */
    uint64_t through;    /* what the other end has said that it got there */
    uint64_t told_ns;    /* when somebody heard last that nothing moves */
    uint64_t watched_ns; /* the last call of sl_net_watch() */
    uint64_t woke_ns;    /* sl_net_woke_ns() when the connection was opened */
    unsigned long auth;  /* CURLAUTH_ that this server was seen to want; 0: not known */
    struct sl_net_trip trip;
    char where[320]; /* host:port, for messages */
    char said[CURL_ERROR_SIZE];
};

/* SL_E_USAGE in plain words; `ret` holds a password and is wiped by the caller. */
sl_rc sl_net_proxy_read(const char *proxy, struct sl_net_proxy *ret, struct sl_err *err);

/* A libcurl handle with everything set that holds for every dialling. */
sl_rc sl_net_dialler(struct sl_net *n, CURL **ret, struct sl_err *err);

/* Begin a trip, with what libcurl calls back set on `curl`. */
bool sl_net_trip_begin(struct sl_net *n, CURL *curl, const struct sl_net_request *q);

/* What libcurl's `code` and the trip's end mean. */
sl_rc sl_net_trouble(struct sl_net *n, CURL *curl, CURLcode code, struct sl_err *err);

/* For a connection that stands: it is not to slow down for each packet that is lost. */
void sl_net_despite_loss(int fd);

/* Somebody who watches this handle is told that something got through. */
void sl_net_note_moved(const struct sl_net *n);

unsigned sl_net_connect_ms(const struct sl_net *n); /* for a connection to stand */
/* Wait in short slices. False: stopped. */
bool sl_net_wait(const struct sl_os *os, const struct sl_net_rules *rules, uint64_t ms);

size_t sl_net_buffer_bytes(const struct sl_net *n); /* pace.c: one of the two above */
