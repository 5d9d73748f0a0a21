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

#define TABLE       "/proc/self/net/tcp"
#define TABLE_MAX   (16u << 20)
#define ESTABLISHED "01" /* an end that was closed stands there as root's */
#define TRIES       3u   /* the table changes while it is read, and a line may be passed over */

enum { OWN_END = 1, OTHER_END, STATE, ACCOUNT = 7, COLUMNS };

uint64_t sl_httpd_owner_read(struct sl_view table, unsigned from, unsigned to)
{
    char caller[24], called[24];

    (void)snprintf(caller, sizeof caller, "%08X:%04X", htonl(INADDR_LOOPBACK), from);
    (void)snprintf(called, sizeof called, "%08X:%04X", htonl(INADDR_LOOPBACK), to);
    while (table.len > 0) {
        struct sl_view line = sl_view_until(&table, '\n'), words[COLUMNS] = { 0 };
        unsigned count = 0;
        while (count < COLUMNS && line.len > 0) {
            words[count] = sl_view_until(&line, ' ');
            count += words[count].len > 0;
        }
        if (count == COLUMNS && sl_view_is(words[OWN_END], caller) &&
            sl_view_is(words[OTHER_END], called) && sl_view_is(words[STATE], ESTABLISHED))
            return sl_view_number(words[ACCOUNT]);
    }
    return UINT64_MAX;
}

static uint64_t find_owner(const struct sl_os *os, unsigned from, unsigned to)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, TABLE, O_RDONLY, 0, 0) };
    SL_AUTO_CLEAR(buf) table = sl_buf_upto(TABLE_MAX);
    uint8_t some[16384];
    ssize_t got = 0;

    while (f.fd >= 0 && (got = os->read(os->self, f.fd, some, sizeof some)) > 0)
        if (sl_buf_put(&table, (struct sl_view){ some, (size_t)got }, NULL) != SL_OK)
            return UINT64_MAX;
    return got == 0 ? sl_httpd_owner_read(sl_buf_view(&table), from, to) : UINT64_MAX;
}

bool sl_httpd_is_own(const struct sl_os *os, unsigned from, unsigned to)
{
    uint64_t owner = UINT64_MAX;

    for (unsigned i = 0; i < TRIES && owner == UINT64_MAX; i++)
        owner = find_owner(os, from, to);
    return owner == geteuid();
}

bool httpd_needs_exclusive_bind(void)
{
    return false;
}
