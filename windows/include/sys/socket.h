/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sockets, from Winsock.
 */
#pragma once

#include <winsock2.h>
#include <ws2tcpip.h>

#define SHUT_RDWR SD_BOTH

typedef u_short in_port_t;
