/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the HTTP server: connection tracking and listening addresses.
 */
#pragma once

#include <sys/socket.h>

#include "base/spinlock.h"
#include "httpd/httpd.h"

#define HTTPD_SLOTS                                                                                \
    ((size_t)2 * SL_HTTPD_CONNECTIONS) /* closed connections are released a little later */

struct httpd_ip { /* an address without its port */
    uint8_t bytes[16];
};

struct httpd_slot { /* one connection; accessed only under the latch */
    bool used, shut;
    bool works, known; /* an authorised request is being served; one was served earlier */
    int fd;
    uint64_t deadline_ns, since_ns; /* since_ns: when the current phase began */
    struct httpd_ip from;
};

struct httpd_watch {
    const struct sl_os *os;
    struct sl_latch latch;
    struct httpd_slot slots[HTTPD_SLOTS];
};

/* Registers a new connection. Returns NULL if no slot is free, and the connection must then not be
 * served. When connections run short, closes an idle one to make space for later clients. */
struct httpd_slot *httpd_watch_add(struct httpd_watch *w, int fd, const struct sockaddr *from);
/* Unregisters a connection. Call it before the descriptor is closed. */
void httpd_watch_drop(struct httpd_watch *w, struct httpd_slot *s);
/* Gives the connection `ms` from now for its current phase. `works` means that it is serving an
 * authorised request. */
void httpd_watch_until(struct httpd_watch *w, struct httpd_slot *s, unsigned ms, bool works);
/* Shuts down connections that have passed their deadline. */
void httpd_watch_tick(struct httpd_watch *w);

/* Returns whether another account could bind our port too, unless SO_EXCLUSIVEADDRUSE is set. */
bool httpd_needs_exclusive_bind(void);

sl_rc httpd_address_read(const char *listen, struct sockaddr_storage *ret, struct sl_err *err);
struct httpd_ip httpd_address_ip(const struct sockaddr *at);
void httpd_address_text(const struct sockaddr_storage *at, unsigned port,
                        char ret[SL_HTTPD_LISTEN_TEXT]);
/* Returns the port of `at` if its address is 127.0.0.1, otherwise 0. */
unsigned httpd_address_loop_port(const struct sockaddr *at);
/* Returns whether the client at `at` is on this machine, which listens at `own`. */
bool httpd_address_local(const struct sockaddr *at, const struct sockaddr_storage *own);
