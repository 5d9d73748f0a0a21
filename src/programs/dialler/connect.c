/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Races connection attempts: the next address is tried when an attempt fails or is slow, and the
 * earlier attempts continue.
 */
#include "dialler/connect.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#define HEAD_START_MS 200

struct race {
    struct pollfd attempts[SL_DIAL_ADDRESSES_MAX];
    size_t running;
    int error;
};

/* Keeps the most useful error. One that only means that this machine has no IPv6 or no IPv4 never
 * replaces an earlier one. */
static void keep_best_connect_error(struct race *race, int error)
{
    if (race->error == 0 ||
        (error != EAFNOSUPPORT && error != EADDRNOTAVAIL && error != ENETUNREACH))
        race->error = error;
}

static bool start_connect_attempt(struct race *race, const union sl_dial_address *address)
{
    const int family = address->any.sa_family;
    const socklen_t size = family == AF_INET ? sizeof address->v4 : sizeof address->v6;
    const int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    if (fd >= 0 && (connect(fd, &address->any, size) == 0 || errno == EINPROGRESS)) {
        race->attempts[race->running++] = (struct pollfd){ .fd = fd, .events = POLLOUT };
        return true;
    }
    keep_best_connect_error(race, errno);
    if (fd >= 0)
        (void)close(fd);
    return false;
}

/* Removes one attempt that has ended. Returns its socket if it is connected, otherwise -1. */
static int remove_ended_attempt(struct race *race)
{
    for (size_t i = 0; i < race->running; i++) {
        const struct pollfd attempt = race->attempts[i];
        int error = 0;
        if (attempt.revents == 0)
            continue;
        race->attempts[i] = race->attempts[--race->running];
        if (getsockopt(attempt.fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){ sizeof error }) != 0)
            error = errno;
        if (error == 0)
            return attempt.fd;
        keep_best_connect_error(race, error);
        (void)close(attempt.fd);
        break;
    }
    return -1;
}

int sl_dial_connect_to_fastest_address(const struct sl_dial_addresses *addresses, int *ret)
{
    struct race race = { 0 };
    int winner = -1;

    for (size_t next = 0; winner < 0 && (next < addresses->count || race.running > 0);) {
        if (next < addresses->count && !start_connect_attempt(&race, &addresses->at[next++]))
            continue;
        const int ms = next < addresses->count ? HEAD_START_MS : -1;
        if (TEMP_FAILURE_RETRY(poll(race.attempts, race.running, ms)) < 0) {
            keep_best_connect_error(&race, errno);
            break;
        }
        winner = remove_ended_attempt(&race);
    }
    while (race.running > 0)
        (void)close(race.attempts[--race.running].fd);
    if (winner < 0)
        return race.error != 0 ? race.error : EHOSTUNREACH;
    *ret = winner;
    return 0;
}

/* An IPv4-mapped address is written as IPv4, so that one machine does not count as two. */
static bool format_address(const union sl_dial_address *address, char ret[INET6_ADDRSTRLEN])
{
    const struct in6_addr *v6 = &address->v6.sin6_addr;

    if (address->any.sa_family == AF_INET)
        return inet_ntop(AF_INET, &address->v4.sin_addr, ret, INET6_ADDRSTRLEN) != NULL;
    if (address->any.sa_family != AF_INET6)
        return false;
    if (IN6_IS_ADDR_V4MAPPED(v6))
        return inet_ntop(AF_INET, &v6->s6_addr[12], ret, INET6_ADDRSTRLEN) != NULL;
    return inet_ntop(AF_INET6, v6, ret, INET6_ADDRSTRLEN) != NULL;
}

bool sl_dial_get_peer_address(int connection, struct sl_dial_report *ret)
{
    union sl_dial_address remote = { 0 }, local = { 0 };
    struct sl_dial_report report = { 0 };
    char source[INET6_ADDRSTRLEN];

    if (getpeername(connection, &remote.any, &(socklen_t){ sizeof remote }) != 0 ||
        getsockname(connection, &local.any, &(socklen_t){ sizeof local }) != 0 ||
        !format_address(&remote, report.address) || !format_address(&local, source))
        return false;
    /* A connection to one of our own addresses comes from that address, except in 127.0.0.0/8. */
    report.is_local =
        strcmp(report.address, source) == 0 || strncmp(report.address, "127.", 4) == 0;
    *ret = report;
    return true;
}
