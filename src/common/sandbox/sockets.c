/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Moves bytes and descriptors through local sockets.
 */
#include "sandbox/sockets.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define WAIT_MS 60000u

union control_buffer {
    struct cmsghdr header;
    uint8_t bytes[CMSG_SPACE(SL_PACKET_FDS_MAX * sizeof(int))];
};

bool sl_socket_pair(int type, struct sl_fd *ours, struct sl_fd *theirs)
{
    int ends[2];

    if (socketpair(AF_UNIX, type | SOCK_CLOEXEC, 0, ends) != 0)
        return false;
    *ours = (struct sl_fd){ sl_os_real(), ends[0] };
    *theirs = (struct sl_fd){ sl_os_real(), ends[1] };
    return true;
}

static void wait_for_socket_event(int fd, short event, unsigned ms)
{
    struct pollfd p = { .fd = fd, .events = event };

    (void)poll(&p, 1, (int)ms); /* The send or receive call that follows reports any failure. */
}

ssize_t sl_socket_send(int fd, struct sl_view bytes, unsigned ms)
{
    wait_for_socket_event(fd, POLLOUT, ms);
    ssize_t sent = send(fd, bytes.at, bytes.len, MSG_DONTWAIT | MSG_NOSIGNAL);
    return sent < 0 && errno == EAGAIN ? 0 : sent;
}

ssize_t sl_socket_receive(int fd, uint8_t *to, size_t count, unsigned ms)
{
    struct iovec data = { to, count };
    struct msghdr message = { .msg_iov = &data, .msg_iovlen = 1 };

    if (count == 0) /* recvmsg() would return 0, which would look like a closed connection. */
        return 0;
    wait_for_socket_event(fd, POLLIN, ms);
    ssize_t got = recvmsg(fd, &message, MSG_DONTWAIT);
    if (got < 0 && errno == EAGAIN)
        return 0;
    return got > 0 && (message.msg_flags & MSG_CTRUNC) == 0 ? got : -1;
}

bool sl_socket_send_all(int fd, struct sl_view bytes)
{
    for (size_t done = 0; done < bytes.len;) {
        ssize_t sent =
            sl_socket_send(fd, (struct sl_view){ bytes.at + done, bytes.len - done }, WAIT_MS);
        if (sent < 0)
            return false;
        done += (size_t)sent;
    }
    return true;
}

bool sl_socket_receive_all(int fd, uint8_t *to, size_t count)
{
    for (size_t done = 0; done < count;) {
        ssize_t got = sl_socket_receive(fd, to + done, count - done, WAIT_MS);
        if (got < 0)
            return false;
        done += (size_t)got;
    }
    return true;
}

bool sl_socket_send_packet(int fd, const void *packet, size_t size, const int *fds, size_t fd_count)
{
    const int flags = MSG_DONTWAIT | MSG_NOSIGNAL;
    union control_buffer control = { .bytes = { 0 } };
    struct iovec data = { (void *)(uintptr_t)packet, size };

    assert(fd_count <= SL_PACKET_FDS_MAX);
    /* Sandboxed processes must use send(), because the seccomp filter does not allow sendmsg(). */
    if (fd_count == 0)
        return send(fd, packet, size, flags) == (ssize_t)size;
    control.header.cmsg_level = SOL_SOCKET;
    control.header.cmsg_type = SCM_RIGHTS;
    control.header.cmsg_len = CMSG_LEN(fd_count * sizeof *fds);
    memcpy(control.bytes + CMSG_LEN(0), fds, fd_count * sizeof *fds);
    const struct msghdr message = { .msg_iov = &data,
                                    .msg_iovlen = 1,
                                    .msg_control = &control,
                                    .msg_controllen = CMSG_SPACE(fd_count * sizeof *fds) };
    return sendmsg(fd, &message, flags) == (ssize_t)size;
}

bool sl_socket_receive_packet(int fd, void *packet, size_t size, int *fds, size_t fd_count)
{
    union control_buffer control = { .bytes = { 0 } };
    struct iovec data = { packet, size };
    struct msghdr message = { .msg_iov = &data,
                              .msg_iovlen = 1,
                              .msg_control = &control,
                              .msg_controllen = CMSG_LEN(fd_count * sizeof *fds) };

    assert(fd_count <= SL_PACKET_FDS_MAX);
    bool complete = TEMP_FAILURE_RETRY(recvmsg(fd, &message, MSG_CMSG_CLOEXEC)) == (ssize_t)size &&
                    (message.msg_flags & (MSG_TRUNC | MSG_CTRUNC)) == 0;
    for (size_t i = 0; i < fd_count; i++) {
        int received = -1;
        if (control.header.cmsg_type == SCM_RIGHTS &&
            control.header.cmsg_len >= CMSG_LEN((i + 1) * sizeof received))
            memcpy(&received, control.bytes + CMSG_LEN(i * sizeof received), sizeof received);
        if (!complete && received >= 0)
            (void)close(received);
        fds[i] = complete ? received : -1;
    }
    return complete;
}
