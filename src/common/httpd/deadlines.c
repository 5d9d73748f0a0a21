/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connection deadlines. libmicrohttpd closes silent connections, but not those that trickle data,
 * so each connection has a deadline for its current phase. libmicrohttpd also rejects new clients
 * when all connections are taken, even by idle ones, so the longest-idle connection is closed
 * before that happens. Behind an onion service, all clients share one address.
 */
#include <string.h>

#include "httpd/internal.h"

static uint64_t deadline_after_ms(const struct httpd_tracker *tracker, unsigned ms)
{
    return tracker->os->monotonic_ns(tracker->os->self) + (uint64_t)ms * 1000000u;
}

static bool has_same_ip(const struct httpd_slot *a, const struct httpd_slot *b)
{
    return memcmp(&a->client_ip, &b->client_ip, sizeof a->client_ip) == 0;
}

/* Connections that never made an authorised request are closed first. Among equals, the one that
 * has been idle longest is closed first. */
static bool should_close_before(const struct httpd_slot *a, const struct httpd_slot *b)
{
    return a->was_authorised != b->was_authorised ? b->was_authorised : a->since_ns < b->since_ns;
}

/* Shuts down one idle connection if the total, or the count for the newest client's address, is
 * near its limit. */
static void evict_idle_connection_if_near_limit(struct httpd_tracker *tracker,
                                                const struct httpd_slot *newest)
{
    struct httpd_slot *victim = NULL;
    size_t open_count = 0, same_ip_count = 0;

    for (const struct httpd_slot *slot = tracker->slots; slot < tracker->slots + HTTPD_SLOTS;
         slot++) {
        open_count += slot->used && !slot->is_shut_down;
        same_ip_count += slot->used && !slot->is_shut_down && has_same_ip(slot, newest);
    }
    bool ip_near_limit = same_ip_count > SL_HTTPD_PER_IP_MAX - SL_HTTPD_SPARE;
    if (!ip_near_limit && open_count <= SL_HTTPD_CONNECTIONS_MAX - SL_HTTPD_SPARE)
        return;
    for (struct httpd_slot *slot = tracker->slots; slot < tracker->slots + HTTPD_SLOTS; slot++)
        if (slot->used && !slot->is_shut_down && !slot->is_serving && slot != newest &&
            (!ip_near_limit || has_same_ip(slot, newest)) &&
            (victim == NULL || should_close_before(slot, victim)))
            victim = slot;
    if (victim == NULL)
        return;
    victim->is_shut_down = true;
    (void)shutdown(victim->fd, SHUT_RDWR);
}

struct httpd_slot *httpd_track_connection(struct httpd_tracker *tracker, int fd,
                                          const struct sockaddr *client)
{
    struct httpd_slot *found = NULL;

    sl_spinlock_lock(tracker->os, &tracker->spinlock);
    for (size_t i = 0; i < HTTPD_SLOTS && found == NULL; i++) {
        if (!tracker->slots[i].used)
            found = &tracker->slots[i];
    }
    if (found != NULL) {
        *found = (struct httpd_slot){ .used = true,
                                      .fd = fd,
                                      .deadline_ns = deadline_after_ms(tracker, SL_HTTPD_HEADER_MS),
                                      .since_ns = deadline_after_ms(tracker, 0),
                                      .client_ip = httpd_extract_ip(client) };
        evict_idle_connection_if_near_limit(tracker, found);
    }
    sl_spinlock_unlock(&tracker->spinlock);
    return found;
}

void httpd_untrack_connection(struct httpd_tracker *tracker, struct httpd_slot *slot)
{
    sl_spinlock_lock(tracker->os, &tracker->spinlock);
    slot->used = false;
    sl_spinlock_unlock(&tracker->spinlock);
}

void httpd_set_deadline(struct httpd_tracker *tracker, struct httpd_slot *slot, unsigned ms,
                        bool is_serving)
{
    sl_spinlock_lock(tracker->os, &tracker->spinlock);
    slot->deadline_ns = deadline_after_ms(tracker, ms);
    slot->since_ns = deadline_after_ms(tracker, 0);
    slot->is_serving = is_serving;
    slot->was_authorised |= is_serving;
    sl_spinlock_unlock(&tracker->spinlock);
}

void httpd_shut_down_expired_connections(struct httpd_tracker *tracker)
{
    uint64_t now = tracker->os->monotonic_ns(tracker->os->self);

    sl_spinlock_lock(tracker->os, &tracker->spinlock);
    for (size_t i = 0; i < HTTPD_SLOTS; i++) {
        /* The descriptor cannot have been reused, because a connection's slot is released before
         * its descriptor is closed. */
        if (tracker->slots[i].used && tracker->slots[i].deadline_ns <= now)
            (void)shutdown(tracker->slots[i].fd, SHUT_RDWR);
    }
    sl_spinlock_unlock(&tracker->spinlock);
}
