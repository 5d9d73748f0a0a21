/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the account behind a loopback connection: the TCP table names the caller's
 * process, whose token must have our user's SID. Replaces src/common/httpd/peer_user.c.
 */
#include "web_peer_user.h"

#include <iphlpapi.h>
#include <stdlib.h>

#include "httpd/internal.h"

#define TABLE_SPARE 16384u /* extra bytes, because the TCP table may grow between two calls */
#define TRIES       4u

PSID sl_windows_get_process_user(HANDLE process, union sl_windows_user *buffer)
{
    HANDLE token = NULL;
    DWORD used = 0;

    if (!OpenProcessToken(process, TOKEN_QUERY, &token))
        return NULL;
    const bool known = GetTokenInformation(token, TokenUser, buffer, sizeof *buffer, &used);
    CloseHandle(token);
    return known ? buffer->token.User.Sid : NULL;
}

static bool is_loopback_endpoint(DWORD address, DWORD port, unsigned expected_port)
{
    return ntohl(address) == INADDR_LOOPBACK && ntohs((u_short)port) == expected_port;
}

static DWORD find_pid_in_tcp_table(const MIB_TCPROW_OWNER_PID *rows, DWORD count,
                                   unsigned client_port, unsigned server_port)
{
    for (const MIB_TCPROW_OWNER_PID *row = rows; row < rows + count; row++)
        if (row->dwState == MIB_TCP_STATE_ESTAB &&
            is_loopback_endpoint(row->dwLocalAddr, row->dwLocalPort, client_port) &&
            is_loopback_endpoint(row->dwRemoteAddr, row->dwRemotePort, server_port))
            return row->dwOwningPid;
    return 0;
}

/* Returns the ID of the process that opened the connection, or 0 if it is unknown. */
static DWORD find_client_pid(unsigned client_port, unsigned server_port)
{
    DWORD bytes = 0, pid = 0;

    for (unsigned i = 0; i < TRIES && pid == 0; i++) {
        bytes += TABLE_SPARE;
        MIB_TCPTABLE_OWNER_PID *table = malloc(bytes);
        if (table != NULL && GetExtendedTcpTable(table, &bytes, FALSE, AF_INET,
                                                 TCP_TABLE_OWNER_PID_CONNECTIONS, 0) == NO_ERROR)
            pid =
                find_pid_in_tcp_table(table->table, table->dwNumEntries, client_port, server_port);
        free(table);
    }
    return pid;
}

bool sl_httpd_is_same_user(const struct sl_os *, unsigned client_port, unsigned server_port)
{
    union sl_windows_user our_buffer, their_buffer;
    const DWORD pid = find_client_pid(client_port, server_port);
    HANDLE process = pid != 0 ? OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, FALSE, pid) : NULL;

    if (process == NULL)
        return false;
    PSID ours = sl_windows_get_process_user(GetCurrentProcess(), &our_buffer);
    PSID theirs = sl_windows_get_process_user(process, &their_buffer);
    CloseHandle(process);
    return ours != NULL && theirs != NULL && EqualSid(ours, theirs);
}

bool httpd_needs_exclusive_bind(void)
{
    return true;
}

/* ---- self-test of identifying a connection's user ---- */

static bool bind_free_port(SOCKET s, struct sockaddr_in *ret)
{
    const BOOL enable = TRUE;
    int len = sizeof *ret;

    *ret = (struct sockaddr_in){ .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
    return setsockopt(s, SOL_SOCKET, SO_EXCLUSIVEADDRUSE, (const char *)&enable, sizeof enable) ==
               0 &&
           bind(s, (struct sockaddr *)ret, len) == 0 &&
           getsockname(s, (struct sockaddr *)ret, &len) == 0;
}

bool sl_windows_peer_user_self_test(const struct sl_os *os)
{
    struct sockaddr_in client_address, server_address;
    WSADATA winsock;

    if (WSAStartup(MAKEWORD(2, 2), &winsock) != 0)
        return false;
    const SOCKET server = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    const bool works =
        bind_free_port(server, &server_address) && bind_free_port(client, &client_address) &&
        listen(server, 1) == 0 &&
        !sl_httpd_is_same_user(os, ntohs(client_address.sin_port),
                               ntohs(server_address.sin_port)) &&
        connect(client, (struct sockaddr *)&server_address, sizeof server_address) == 0 &&
        /* Under Wine, the TCP table shows a connection's process only after data was sent. */
        send(client, "", 1, 0) == 1 &&
        sl_httpd_is_same_user(os, ntohs(client_address.sin_port), ntohs(server_address.sin_port));
    closesocket(client);
    closesocket(server);
    WSACleanup();
    return works;
}
