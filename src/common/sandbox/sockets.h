/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Local sockets between Safelight's own processes. No call raises SIGPIPE. The descriptors are the
 * kernel's, so they belong to sl_os_real().
 */
#pragma once

#include "base/os.h"

#define SL_PACKET_FDS_MAX 2u

/* Returns false with errno. */
bool sl_socket_pair(int type, struct sl_fd *ours, struct sl_fd *theirs);

/* These wait at most `ms`, and then move what they can. They return the number of bytes, which may
 * be 0, or -1 if the other end is gone. A descriptor that was sent is never accepted, and is a
 * failure too. */
ssize_t sl_socket_send(int fd, struct sl_view bytes, unsigned ms);
ssize_t sl_socket_receive(int fd, uint8_t *to, size_t count, unsigned ms);

/* For helper programs, which trust the main process: these wait without a limit. */
bool sl_socket_send_all(int fd, struct sl_view bytes);
bool sl_socket_receive_all(int fd, uint8_t *to, size_t count);

/* Sends one SOCK_SEQPACKET message with copies of `fd_count` descriptors, without waiting. */
bool sl_socket_send_packet(int fd, const void *packet, size_t size, const int *fds,
                           size_t fd_count);
/* Waits for one message of exactly `size` bytes, with at most `fd_count` descriptors. The unused
 * elements of `fds` become -1. Returns false for any other message, and at the end. */
bool sl_socket_receive_packet(int fd, void *packet, size_t size, int *fds, size_t fd_count);
