/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the HTTP server: connection tracking and listening addresses.
 */
#pragma once

#include <sys/socket.h>

#include "base/spinlock.h"
#include "httpd/httpd.h"

#define HTTPD_SLOTS                                                                                \
    ((size_t)2 * SL_HTTPD_CONNECTIONS_MAX) /* closed connections are released a little later */

struct httpd_ip { /* an address without its port */
    uint8_t bytes[16];
};

/* One connection. It is accessed only under the tracker's spinlock. */
struct httpd_slot {
    bool used, is_shut_down;
    /* Whether an authorised request is being served now, and whether one has ever been served. */
    bool is_serving, was_authorised;
    int fd;
    uint64_t deadline_ns, since_ns; /* since_ns: when the current phase began */
    struct httpd_ip client_ip;
};

struct httpd_tracker {
    const struct sl_os *os;
    struct sl_spinlock spinlock;
    struct httpd_slot slots[HTTPD_SLOTS];
};

/* Registers a new connection. Returns NULL if no slot is free, and the connection must then not be
 * served. When connections run short, closes an idle one to make space for later clients. */
struct httpd_slot *httpd_track_connection(struct httpd_tracker *tracker, int fd,
                                          const struct sockaddr *client);
/* Unregisters a connection. Call it before the descriptor is closed. */
void httpd_untrack_connection(struct httpd_tracker *tracker, struct httpd_slot *slot);
/* Gives the connection `ms` from now for its current phase. `is_serving` means that it is serving
 * an authorised request. */
void httpd_set_deadline(struct httpd_tracker *tracker, struct httpd_slot *slot, unsigned ms,
                        bool is_serving);
/* Shuts down connections that have passed their deadline. */
void httpd_shut_down_expired_connections(struct httpd_tracker *tracker);

/* Returns whether another account could bind our port too, unless SO_EXCLUSIVEADDRUSE is set. */
bool httpd_needs_exclusive_bind(void);

sl_rc httpd_parse_address(const char *listen, struct sockaddr_storage *ret, struct sl_err *err);
struct httpd_ip httpd_extract_ip(const struct sockaddr *address);
void httpd_format_address(const struct sockaddr_storage *address, unsigned port,
                          char ret[SL_HTTPD_LISTEN_TEXT]);
/* Returns the port of `address` if its IP address is 127.0.0.1, otherwise 0. */
unsigned httpd_get_loopback_port(const struct sockaddr *address);
/* Returns whether the client at `address` is on this machine, which listens at `own`. */
bool httpd_is_local_client(const struct sockaddr *address, const struct sockaddr_storage *own);
