/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies the local user behind a loopback connection. Every account on a machine can reach
 * 127.0.0.1, and the kernel's TCP table shows which one owns the other end. On Windows,
 * windows/web_peer_user.c replaces this file.
 */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "httpd/internal.h"

#define TCP_TABLE_PATH "/proc/self/net/tcp"
#define TABLE_MAX      (16u << 20)
/* Only established connections count, because the table shows closed sockets as owned by root. */
#define ESTABLISHED    "01"
#define TRIES          3u /* The table changes while it is read, so one reading may miss a line. */

enum { COLUMN_LOCAL = 1, COLUMN_REMOTE, COLUMN_STATE, COLUMN_UID = 7, COLUMNS };

uint64_t sl_httpd_find_uid_in_tcp_table(struct sl_view table, unsigned client_port,
                                        unsigned server_port)
{
    char client[24], server[24];

    (void)snprintf(client, sizeof client, "%08X:%04X", htonl(INADDR_LOOPBACK), client_port);
    (void)snprintf(server, sizeof server, "%08X:%04X", htonl(INADDR_LOOPBACK), server_port);
    while (table.len > 0) {
        struct sl_view line = sl_view_until(&table, '\n'), fields[COLUMNS] = { 0 };
        unsigned count = 0;
        while (count < COLUMNS && line.len > 0) {
            fields[count] = sl_view_until(&line, ' ');
            count += fields[count].len > 0;
        }
        if (count == COLUMNS && sl_view_is(fields[COLUMN_LOCAL], client) &&
            sl_view_is(fields[COLUMN_REMOTE], server) &&
            sl_view_is(fields[COLUMN_STATE], ESTABLISHED))
            return sl_view_number(fields[COLUMN_UID]);
    }
    return UINT64_MAX;
}

static uint64_t find_client_uid(const struct sl_os *os, unsigned client_port, unsigned server_port)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, TCP_TABLE_PATH, O_RDONLY, 0, 0) };
    SL_AUTO_CLEAR(buf) table = sl_buf_upto(TABLE_MAX);
    uint8_t chunk[16384];
    ssize_t got = 0;

    while (f.fd >= 0 && (got = os->read(os->self, f.fd, chunk, sizeof chunk)) > 0)
        if (sl_buf_put(&table, (struct sl_view){ chunk, (size_t)got }, NULL) != SL_OK)
            return UINT64_MAX;
    return got == 0 ? sl_httpd_find_uid_in_tcp_table(sl_buf_view(&table), client_port, server_port)
                    : UINT64_MAX;
}

bool sl_httpd_is_same_user(const struct sl_os *os, unsigned client_port, unsigned server_port)
{
    uint64_t owner = UINT64_MAX;

    for (unsigned i = 0; i < TRIES && owner == UINT64_MAX; i++)
        owner = find_client_uid(os, client_port, server_port);
    return owner == geteuid();
}

bool httpd_needs_exclusive_bind(void)
{
    return false;
}
