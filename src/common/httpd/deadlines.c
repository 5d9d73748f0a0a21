/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connection deadlines. libmicrohttpd closes silent connections, but not those that trickle data,
 * so each connection has a deadline for its current phase. libmicrohttpd also rejects new clients
 * when all connections are taken, even by idle ones, so the longest-idle connection is closed
 * before that happens. Behind an onion service, all clients share one address.
 */
#include <string.h>

#include "httpd/internal.h"

static uint64_t later(const struct httpd_watch *w, unsigned ms)
{
    return w->os->monotonic_ns(w->os->self) + (uint64_t)ms * 1000000u;
}

static bool same_ip(const struct httpd_slot *a, const struct httpd_slot *b)
{
    return memcmp(&a->from, &b->from, sizeof a->from) == 0;
}

/* Whose line is given up first: a stranger's before a guest's, then the longest idle one. */
static bool goes_first(const struct httpd_slot *a, const struct httpd_slot *b)
{
    return a->known != b->known ? b->known : a->since_ns < b->since_ns;
}

static void make_room(struct httpd_watch *w, const struct httpd_slot *newest)
{
    struct httpd_slot *first = NULL;
    size_t all = 0, same = 0;

    for (const struct httpd_slot *s = w->slots; s < w->slots + HTTPD_SLOTS; s++) {
        all += s->used && !s->shut;
        same += s->used && !s->shut && same_ip(s, newest);
    }
    bool crowd = same > SL_HTTPD_EACH - SL_HTTPD_SPARE;
    if (!crowd && all <= SL_HTTPD_CONNECTIONS - SL_HTTPD_SPARE)
        return;
    for (struct httpd_slot *s = w->slots; s < w->slots + HTTPD_SLOTS; s++)
        if (s->used && !s->shut && !s->works && s != newest && (!crowd || same_ip(s, newest)) &&
            (first == NULL || goes_first(s, first)))
            first = s;
    if (first == NULL)
        return;
    first->shut = true;
    (void)shutdown(first->fd, SHUT_RDWR);
}

struct httpd_slot *httpd_watch_add(struct httpd_watch *w, int fd, const struct sockaddr *from)
{
    struct httpd_slot *found = NULL;

    sl_latch_take(w->os, &w->latch);
    for (size_t i = 0; i < HTTPD_SLOTS && found == NULL; i++) {
        if (!w->slots[i].used)
            found = &w->slots[i];
    }
    if (found != NULL) {
        *found = (struct httpd_slot){ .used = true,
                                      .fd = fd,
                                      .deadline_ns = later(w, SL_HTTPD_HEAD_MS),
                                      .since_ns = later(w, 0),
                                      .from = httpd_address_ip(from) };
        make_room(w, found);
    }
    sl_latch_drop(&w->latch);
    return found;
}

void httpd_watch_drop(struct httpd_watch *w, struct httpd_slot *s)
{
    sl_latch_take(w->os, &w->latch);
    s->used = false;
    sl_latch_drop(&w->latch);
}

void httpd_watch_until(struct httpd_watch *w, struct httpd_slot *s, unsigned ms, bool works)
{
    sl_latch_take(w->os, &w->latch);
    s->deadline_ns = later(w, ms);
    s->since_ns = later(w, 0);
    s->works = works;
    s->known |= works;
    sl_latch_drop(&w->latch);
}

void httpd_watch_tick(struct httpd_watch *w)
{
    uint64_t now = w->os->monotonic_ns(w->os->self);

    sl_latch_take(w->os, &w->latch);
    for (size_t i = 0; i < HTTPD_SLOTS; i++) {
        /* The descriptor is still this connection's: it is dropped here before it is closed. */
        if (w->slots[i].used && w->slots[i].deadline_ns <= now)
            (void)shutdown(w->slots[i].fd, SHUT_RDWR);
    }
    sl_latch_drop(&w->latch);
}
