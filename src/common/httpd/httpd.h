/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A small HTTP/1.1 server with resource limits, using libmicrohttpd. It uses TLS, or plain HTTP on
 * loopback only. Each connection has its own thread, so a slow disk sync delays nobody else.
 * Request bodies go directly into memory that the handler provides. It writes no log, and never
 * stores an address or token.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"

#define SL_HTTPD_CONNECTIONS_MAX 128u /* concurrent connections */
/* per client address; all clients of an onion service share one */
#define SL_HTTPD_PER_IP_MAX      64u
#define SL_HTTPD_SPARE           16u /* kept free under both limits by closing idle connections */
/* memory per connection, for the request line and headers */
#define SL_HTTPD_HEADER_BYTES    32768u
#define SL_HTTPD_HEADER_MS       20000u /* to receive the headers of a connection's first request */
/* to receive the headers of a later request, including idle time */
#define SL_HTTPD_IDLE_MS         80000u
#define SL_HTTPD_STALL_S         60u /* a connection with no traffic for this long is closed */
/* for one request, from its headers to the end of its response */
#define SL_HTTPD_REQUEST_MS      1200000u
/* an unwanted body up to this size is drained, so that the response is sure to arrive; a longer
 * one is not read */
#define SL_HTTPD_DRAIN_MAX       (4u << 20)
#define SL_HTTPD_BLOCK           65536u /* block size of a streamed response */
#define SL_HTTPD_LISTEN_TEXT     64u    /* "[...]:65535" with NUL */

struct sl_httpd_request {
    const char *method;
    struct sl_view target;       /* as received: not decoded, including the query */
    struct sl_view token;        /* the value after "Authorization: Bearer "; empty if absent */
    struct sl_view range;        /* the Range header; empty if absent */
    struct sl_view host, origin; /* the Host and Origin headers; empty if absent */
    bool has_length, has_body;   /* Content-Length is present; some header announces a body */
    uint64_t length;             /* UINT64_MAX: too large to represent */
    bool is_local;               /* from this machine, or through a relay that runs on it */
    unsigned port;               /* the client's port if it connects from 127.0.0.1, otherwise 0 */
};

struct sl_httpd_reply {
    unsigned status; /* 0, from begin() only: read the request's body into `receive_buffer` */
    uint8_t *receive_buffer;  /* with status 0: the handler's buffer */
    const char *content_type; /* Content-Type; NULL: text/plain */
    const char *allow;        /* Allow; NULL: none */
    const char *policy;       /* Content-Security-Policy; NULL: a policy that forbids scripts */
    unsigned retry_after_s;   /* Retry-After; 0: none */
    char range[64];           /* Content-Range; "": none */
    struct sl_buf body;       /* the response body, which the server frees */
    uint64_t stream_bytes;    /* instead of `body`: bytes to stream through read() */
    bool is_streamed, is_html_page;
    bool accepts_ranges; /* Range requests are accepted */
    bool omit_headers;   /* send only the status, without our headers, as many other servers do */
};

/* Request callbacks. They are called from many threads, but from only one for each request. *state,
 * initially NULL, is the handler's per-request state. end() is always called exactly once for each
 * begin(). */
struct sl_httpd_handler {
    void *ctx;
    void (*begin)(void *ctx, const struct sl_httpd_request *request, void **state,
                  struct sl_httpd_reply *reply);
    void (*body)(void *ctx, void *state, struct sl_httpd_reply *reply); /* the body is complete */
    /* Reads up to `count` bytes at `offset` of a streamed response. Returning -1 closes the
     * connection immediately. */
    ssize_t (*read)(void *ctx, void *state, uint64_t offset, uint8_t *to, size_t count);
    void (*end)(void *ctx, void *state);
};

struct sl_httpd;

/* Starts a server on `listen` ("127.0.0.1:7443", "[::]:7443"; port 0 picks a free port). `pem`
 * holds the key and certificate, and its length includes a final NUL. Without `pem`, the server
 * uses plain HTTP and must listen on 127.0.0.1. `handler` is copied; its `ctx` and `os` must
 * outlive the server. Returns SL_E_USAGE for an invalid address and SL_E_SYSTEM if listening fails.
 * The caller owns *ret. */
sl_rc sl_httpd_start(const struct sl_os *os, const char *listen, struct sl_view pem,
                     const struct sl_httpd_handler *handler, struct sl_httpd **ret,
                     struct sl_err *err);
/* Closes all connections, waits for the handlers, and frees the server. */
void sl_httpd_free(struct sl_httpd *server);
SL_OWNED(httpd)

/* Writes the listening address as "ADDRESS:PORT". */
void sl_httpd_get_listen_address(const struct sl_httpd *server, char ret[SL_HTTPD_LISTEN_TEXT]);

/* Closes connections that have passed their deadline. Call it a few times a second, from one
 * thread. */
void sl_httpd_enforce_deadlines(struct sl_httpd *server);

/* Returns whether the connection from `client_port` to `server_port` on 127.0.0.1 was opened by the
 * user account that runs this process. Returns false if that is unknown. */
bool sl_httpd_is_same_user(const struct sl_os *os, unsigned client_port, unsigned server_port);
/* Returns the user ID that owns this connection according to the kernel's TCP table, or UINT64_MAX
 * if it is not listed. */
uint64_t sl_httpd_find_uid_in_tcp_table(struct sl_view table, unsigned client_port,
                                        unsigned server_port);

/* Validates a listening address. SL_E_USAGE explains the expected form. */
sl_rc sl_httpd_check_listen_address(const char *listen, struct sl_err *err);
