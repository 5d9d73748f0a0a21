/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of the server share: its connections, and the addresses it listens on.
 */
#pragma once

#include <sys/socket.h>

#include "httpd/httpd.h"
#include "httpd/latch.h"

#define HTTPD_SLOTS                                                                                \
    ((size_t)2 * SL_HTTPD_CONNECTIONS) /* closed ones are tidied up a little later */

struct httpd_ip { /* an address without its port */
    uint8_t bytes[16];
};

struct httpd_slot { /* one connection; changed and judged under the latch */
    bool used, shut;
    bool works, known; /* a request of somebody invited is being served; was served earlier */
    int fd;
    uint64_t deadline_ns, since_ns; /* since when it is about what it is about */
    struct httpd_ip from;
};

struct httpd_watch {
    const struct sl_os *os;
    struct sl_latch latch;
    struct httpd_slot slots[HTTPD_SLOTS];
};

/* A new connection; NULL where there is no room to watch it, so that it must not be served. Where
 * connections run out another one, that only waits, is shut for those who come next. */
struct httpd_slot *httpd_watch_add(struct httpd_watch *w, int fd, const struct sockaddr *from);
/* Before the descriptor is closed. */
void httpd_watch_drop(struct httpd_watch *w, struct httpd_slot *s);
/* It has `ms` from now on for what it is about; `works`: it serves somebody invited. */
void httpd_watch_until(struct httpd_watch *w, struct httpd_slot *s, unsigned ms, bool works);
/* Shut those whose time is over. */
void httpd_watch_tick(struct httpd_watch *w);

sl_rc httpd_address_read(const char *listen, struct sockaddr_storage *ret, struct sl_err *err);
struct httpd_ip httpd_address_ip(const struct sockaddr *at);
void httpd_address_text(const struct sockaddr_storage *at, unsigned port,
                        char ret[SL_HTTPD_LISTEN_TEXT]);
/* The port of `at` where that is 127.0.0.1; else 0. */
unsigned httpd_address_loop_port(const struct sockaddr *at);
/* Does `at` call from this machine, which listens at `own`? */
bool httpd_address_local(const struct sockaddr *at, const struct sockaddr_storage *own);
