/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Messages to and from the dialler (safelight-dial). Each is one SOCK_SEQPACKET packet. All three
 * programs are from the same build, so the structs are sent as they are.
 *
 * The dialler first sends a struct sl_hello on SL_HELPER_SOCKET. When that socket ends, the dialler
 * kills and reaps every network process, and exits.
 */
#pragma once

#include <stdint.h>

#define SL_DIALLER_PROGRAM "safelight-dial"
#define SL_NETWORK_PROGRAM "safelight-net"
#define SL_DIALLER_SOCKET  4 /* in a network process: its socket to the dialler */
#define SL_DIAL_MS_MAX     30000u
#define SL_DIAL_LOGIN_MS   90000u /* after connecting, the SSH agent is available for this long */

/* Main process to dialler: start a network process. Two descriptors come with it: that process's
 * SL_HELPER_SOCKET, and the socket for reports. When the main process closes the second one, the
 * dialler kills and reaps the network process. */
struct sl_dial_target {
    char host[256]; /* a name, or an address without brackets; "": it may not connect */
    uint32_t port;
    char agent[108]; /* absolute path of the SSH agent's socket; "": it may not use the agent */
    char user[128];  /* the account whose login the agent may sign */
};

/* Dialler to main process. The first report says whether the network process was started. Another
 * is sent before each connection is passed on, unless it would repeat the last one. */
struct sl_dial_report {
    int32_t error;    /* errno of a failed start, or 0 */
    char address[47]; /* numeric; "" in the first report */
    uint8_t is_local; /* 1: the address is one of this machine's */
};

enum sl_dial_request_type { SL_DIAL_CONNECTION = 1, SL_DIAL_AGENT };

/* Network process to dialler, one at a time. It is untrusted. The dialler kills a process that
 * sends anything else, closes this socket, or leaves its answers unread. The agent is granted once
 * for each connection, and until the next one is requested. A forbidden request gets EPERM. */
struct sl_dial_request {
    uint32_t type;
    uint32_t timeout_ms; /* to resolve the name and connect; at most SL_DIAL_MS_MAX */
};

#define SL_DIAL_UNKNOWN_HOST (-1)

/* Dialler to network process. On success one descriptor comes with it: the connection, which is
 * non-blocking, or a blocking stream that the dialler relays to the SSH agent. */
struct sl_dial_answer {
    int32_t error; /* 0, errno, or SL_DIAL_UNKNOWN_HOST */
};
