/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the local sockets between Safelight's processes, also with a peer that misbehaves.
 */
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "sandbox/sockets.h"

#define PAIR(type, a, b)                                                                           \
    SL_AUTO_FD a = { .fd = -1 };                                                                   \
    SL_AUTO_FD b = { .fd = -1 };                                                                   \
    CHECK(sl_socket_pair(type, &(a), &(b)))

static uint8_t large[4 << 20];

/* True only when every copy of the other end is closed. */
static bool has_ended(int fd)
{
    return recv(fd, &(char){ 0 }, 1, MSG_DONTWAIT) == 0;
}

static void stream__distinguishes_a_slow_peer_from_a_closed_one(void)
{
    PAIR(SOCK_STREAM, a, b);
    ssize_t sent = 0;

    CHECK_EQ(sl_socket_receive(a.fd, large, 1, 1), 0);
    while ((sent = sl_socket_send(a.fd, (struct sl_view){ large, sizeof large }, 0)) > 0) {
    }
    CHECK_EQ(sent, 0);
    sl_fd_clear(&b);
    CHECK_EQ(sl_socket_receive(a.fd, large, 1, 0), -1);
    CHECK_EQ(sl_socket_send(a.fd, sl_view_of("x"), 0), -1);
    CHECK(!sl_socket_send_all(a.fd, sl_view_of("x")));
}

static void stream__does_not_take_an_empty_read_for_the_end(void)
{
    PAIR(SOCK_STREAM, a, b);

    CHECK(sl_socket_send_all(a.fd, sl_view_of("x")));
    CHECK_EQ(sl_socket_receive(b.fd, large, 0, 0), 0);
    CHECK_EQ(sl_socket_receive(b.fd, large, 9, 0), 1);
}

static void stream__moves_more_than_its_buffer_holds(void)
{
    static uint8_t copy[sizeof large];
    PAIR(SOCK_STREAM, a, b);
    int status = -1;

    for (size_t i = 0; i < sizeof large; i++)
        large[i] = (uint8_t)(i % 251);
    const pid_t child = fork();
    if (child == 0)
        _exit(!sl_socket_send_all(a.fd, (struct sl_view){ large, sizeof large }));
    sl_fd_clear(&a);
    CHECK(sl_socket_receive_all(b.fd, copy, sizeof copy - 1));
    CHECK(memcmp(copy, large, sizeof copy - 1) == 0);
    CHECK(!sl_socket_receive_all(b.fd, copy, 2));
    CHECK(waitpid(child, &status, 0) == child && status == 0);
}

static void stream__refuses_a_descriptor(void)
{
    PAIR(SOCK_STREAM, a, b);
    PAIR(SOCK_STREAM, kept, passed);

    CHECK(sl_socket_send_packet(a.fd, "x", 1, &passed.fd, 1));
    sl_fd_clear(&passed);
    CHECK(!has_ended(kept.fd));
    CHECK_EQ(sl_socket_receive(b.fd, large, 1, 0), -1);
    CHECK(has_ended(kept.fd));
}

static void exchange_packet(size_t size, size_t fds_sent, size_t fds_allowed)
{
    const bool valid = size == 4 && fds_sent <= fds_allowed;
    PAIR(SOCK_SEQPACKET, a, b);
    PAIR(SOCK_STREAM, kept, passed);
    int fds[] = { passed.fd, passed.fd };
    char packet[4];

    CHECK(sl_socket_send_packet(a.fd, "abcde", size, fds, fds_sent));
    sl_fd_clear(&passed);
    CHECK_EQ(sl_socket_receive_packet(b.fd, packet, sizeof packet, fds, fds_allowed), valid);
    CHECK(!valid || memcmp(packet, "abcd", sizeof packet) == 0);
    for (size_t i = 0; i < fds_allowed; i++) {
        if (valid && i < fds_sent)
            CHECK(!has_ended(kept.fd) && fcntl(fds[i], F_GETFD) == FD_CLOEXEC &&
                  close(fds[i]) == 0);
        else
            CHECK_EQ(fds[i], -1);
    }
    CHECK(has_ended(kept.fd));
}

static void packet__has_the_exact_size_and_leaks_no_descriptor(void)
{
    for (size_t size = 0; size <= 5; size++)
        for (size_t sent = 0; sent <= SL_PACKET_FDS_MAX; sent++)
            for (size_t allowed = 0; allowed <= SL_PACKET_FDS_MAX; allowed++)
                exchange_packet(size, sent, allowed);
}

static void packet__fails_at_a_closed_socket(void)
{
    PAIR(SOCK_SEQPACKET, a, b);

    sl_fd_clear(&b);
    CHECK(!sl_socket_send_packet(a.fd, "x", 1, NULL, 0));
    CHECK(!sl_socket_receive_packet(a.fd, large, 1, NULL, 0));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(stream__distinguishes_a_slow_peer_from_a_closed_one),
        CASE(stream__does_not_take_an_empty_read_for_the_end),
        CASE(stream__moves_more_than_its_buffer_holds),
        CASE(stream__refuses_a_descriptor),
        CASE(packet__has_the_exact_size_and_leaks_no_descriptor),
        CASE(packet__fails_at_a_closed_socket),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
