/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One small server with limits, by libmicrohttpd: HTTP/1.1 over TLS (bare for this machine alone),
 * a thread for each connection (a disk that syncs slowly for one holds up nobody else), bodies
 * straight into memory that the handler has for them. It writes no log: no address and no token is
 * ever kept.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"

#define SL_HTTPD_CONNECTIONS 128u     /* at one time, ... */
#define SL_HTTPD_EACH        64u      /* of one address; an onion service has one for everybody */
#define SL_HTTPD_SPARE       16u      /* of both, kept free by shutting who only waits */
#define SL_HTTPD_HEAD_BYTES  32768u   /* memory of one connection: request line and headers */
#define SL_HTTPD_HEAD_MS     20000u   /* for a connection to say all of its first request's head */
#define SL_HTTPD_IDLE_MS     80000u   /* for the head of a further request, waiting included */
#define SL_HTTPD_SILENCE_S   60u      /* a connection that moves nothing for so long is closed */
#define SL_HTTPD_WHOLE_MS    1200000u /* for one request, from its head to the end of its answer */
#define SL_HTTPD_DRAIN_MAX                                                                         \
    (4u << 20)                      /* of a body that is not wanted: read, and the answer is sure
                                           to arrive; of a longer one nothing is read */
#define SL_HTTPD_BLOCK       65536u /* of a streamed answer at a time */
#define SL_HTTPD_LISTEN_TEXT 64u    /* "[...]:65535" with NUL */

struct sl_httpd_request {
    const char *method;
    struct sl_view target;       /* as it came, undecoded, query included */
    struct sl_view token;        /* behind "Authorization: Bearer "; empty where there is none */
    struct sl_view range;        /* the value of Range; empty where there is none */
    struct sl_view host, origin; /* the values of these, likewise */
    bool has_length, framed;     /* Content-Length is there; anything says that a body follows */
    uint64_t length;             /* UINT64_MAX: beyond all numbers */
    bool local;                  /* from this very machine, or through something that runs on it */
    unsigned port;               /* the caller's own, where it calls from 127.0.0.1; else 0 */
};

struct sl_httpd_reply {
    unsigned status;    /* 0, from begin() only: the body is wanted, `length` bytes into `to` */
    uint8_t *to;        /* with status 0: memory of the handler's */
    const char *type;   /* Content-Type; NULL: text/plain */
    const char *allow;  /* Allow; NULL: none */
    const char *policy; /* Content-Security-Policy; NULL: one by which no script runs */
    unsigned retry_s;   /* Retry-After; 0: none */
    char range[64];     /* Content-Range; "": none */
    struct sl_buf body; /* the answer, freed by the server; or: */
    uint64_t stream;    /* so many bytes are read through read() */
    bool streams, secure_page;
    bool seeks; /* Range may be asked for */
    bool bare;  /* status alone, without a header of ours: many servers answer so */
};

/* What is served. Called from many threads, for one request from one. *state (NULL at first) is the
 * handler's own for one request; end() is called once for every begin(), whatever happens. */
struct sl_httpd_handler {
    void *who;
    void (*begin)(void *who, const struct sl_httpd_request *q, void **state,
                  struct sl_httpd_reply *r);
    void (*body)(void *who, void *state, struct sl_httpd_reply *r); /* all of it is there */
    /* Up to `count` bytes at `at` of the streamed answer; -1 ends the connection at once. */
    ssize_t (*read)(void *who, void *state, uint64_t at, uint8_t *to, size_t count);
    void (*end)(void *who, void *state);
};

struct sl_httpd;

/* Listen on `listen` ("127.0.0.1:7443", "[::]:7443"; port 0: one that is free) with the key and the
 * certificate in `pem`, which ends with a NUL (counted); with none it speaks bare HTTP, and only
 * at 127.0.0.1. `handler` is copied; its who and `os` outlive the server. SL_E_USAGE: no address;
 * SL_E_SYSTEM: it cannot be listened on. The caller owns *ret. */
sl_rc sl_httpd_new(const struct sl_os *os, const char *listen, struct sl_view pem,
                   const struct sl_httpd_handler *handler, struct sl_httpd **ret,
                   struct sl_err *err);
/* Ends every connection, waits for the handlers, frees. */
void sl_httpd_free(struct sl_httpd *h);
SL_OWNED(httpd)

/* Where it listens, as "ADDRESS:PORT". */
void sl_httpd_where(const struct sl_httpd *h, char ret[SL_HTTPD_LISTEN_TEXT]);

/* End connections whose time is over. To be called a few times a second, from one thread. */
void sl_httpd_tick(struct sl_httpd *h);

/* Whether the account that runs us is the one that calls `to` from `from`, both ports of 127.0.0.1.
 * False where that cannot be known. */
bool sl_httpd_is_own(const struct sl_os *os, unsigned from, unsigned to);
/* The account that has this connection, by the kernel's table of them; UINT64_MAX: none. */
uint64_t sl_httpd_owner_read(struct sl_view table, unsigned from, unsigned to);

/* Is this an address to listen on? SL_E_USAGE says how it is written. */
sl_rc sl_httpd_listen_check(const char *listen, struct sl_err *err);
