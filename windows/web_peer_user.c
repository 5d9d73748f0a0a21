/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the account behind a loopback connection (WIN-11): the TCP table names the caller's
 * process, whose token must have our user's SID. Replaces src/common/httpd/peer_user.c.
 */
#include "web_peer_user.h"

#include <iphlpapi.h>
#include <stdlib.h>

#include "httpd/internal.h"

#define TABLE_SPARE 16384u /* bytes for connections that open between two calls */
#define TRIES       4u

PSID sl_windows_user_of(HANDLE process, union sl_windows_user *buffer)
{
    HANDLE token = NULL;
    DWORD used = 0;

    if (!OpenProcessToken(process, TOKEN_QUERY, &token))
        return NULL;
    const bool known = GetTokenInformation(token, TokenUser, buffer, sizeof *buffer, &used);
    CloseHandle(token);
    return known ? buffer->token.User.Sid : NULL;
}

static bool is_endpoint(DWORD address, DWORD port, unsigned wanted)
{
    return ntohl(address) == INADDR_LOOPBACK && ntohs((u_short)port) == wanted;
}

static DWORD caller_in(const MIB_TCPROW_OWNER_PID *rows, DWORD count, unsigned from, unsigned to)
{
    for (const MIB_TCPROW_OWNER_PID *row = rows; row < rows + count; row++)
        if (row->dwState == MIB_TCP_STATE_ESTAB &&
            is_endpoint(row->dwLocalAddr, row->dwLocalPort, from) &&
            is_endpoint(row->dwRemoteAddr, row->dwRemotePort, to))
            return row->dwOwningPid;
    return 0;
}

/* Returns the ID of the calling process, or 0 if it is unknown. */
static DWORD find_caller(unsigned from, unsigned to)
{
    DWORD bytes = 0, caller = 0;

    for (unsigned i = 0; i < TRIES && caller == 0; i++) {
        bytes += TABLE_SPARE;
        MIB_TCPTABLE_OWNER_PID *table = malloc(bytes);
        if (table != NULL && GetExtendedTcpTable(table, &bytes, FALSE, AF_INET,
                                                 TCP_TABLE_OWNER_PID_CONNECTIONS, 0) == NO_ERROR)
            caller = caller_in(table->table, table->dwNumEntries, from, to);
        free(table);
    }
    return caller;
}

bool sl_httpd_is_own(const struct sl_os *, unsigned from, unsigned to)
{
    union sl_windows_user our_buffer, their_buffer;
    const DWORD id = find_caller(from, to);
    HANDLE caller = id != 0 ? OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, FALSE, id) : NULL;

    if (caller == NULL)
        return false;
    PSID ours = sl_windows_user_of(GetCurrentProcess(), &our_buffer);
    PSID theirs = sl_windows_user_of(caller, &their_buffer);
    CloseHandle(caller);
    return ours != NULL && theirs != NULL && EqualSid(ours, theirs);
}

bool httpd_needs_exclusive_bind(void)
{
    return true;
}

/* ---- the self-test ---- */

static bool bind_free_port(SOCKET s, struct sockaddr_in *ret)
{
    const BOOL yes = TRUE;
    int len = sizeof *ret;

    *ret = (struct sockaddr_in){ .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
    return setsockopt(s, SOL_SOCKET, SO_EXCLUSIVEADDRUSE, (const char *)&yes, sizeof yes) == 0 &&
           bind(s, (struct sockaddr *)ret, len) == 0 &&
           getsockname(s, (struct sockaddr *)ret, &len) == 0;
}

bool sl_windows_guard_works(const struct sl_os *os)
{
    struct sockaddr_in from, to;
    WSADATA winsock;

    if (WSAStartup(MAKEWORD(2, 2), &winsock) != 0)
        return false;
    const SOCKET server = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    const bool works = bind_free_port(server, &to) && bind_free_port(client, &from) &&
                       listen(server, 1) == 0 &&
                       !sl_httpd_is_own(os, ntohs(from.sin_port), ntohs(to.sin_port)) &&
                       connect(client, (struct sockaddr *)&to, sizeof to) == 0 &&
                       send(client, "", 1, 0) == 1 && /* only now does Wine name the process */
                       sl_httpd_is_own(os, ntohs(from.sin_port), ntohs(to.sin_port));
    closesocket(client);
    closesocket(server);
    WSACleanup();
    return works;
}
