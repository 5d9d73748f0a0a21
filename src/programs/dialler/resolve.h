/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the addresses of a host.
 */
#pragma once

#include <netinet/in.h>

#define SL_DIAL_ADDRESSES_MAX 128u /* more cannot be tried within SL_DIAL_MS_MAX */

union sl_dial_address {
    struct sockaddr_in6 v6;
    struct sockaddr_in v4;
    struct sockaddr any;
};

struct sl_dial_addresses { /* in the order in which to try them */
    size_t count;
    union sl_dial_address at[SL_DIAL_ADDRESSES_MAX];
};

/* Returns 0, ENOMEM or SL_DIAL_UNKNOWN_HOST. It may wait for a long time. */
int sl_dial_resolve(const char *host, unsigned port, struct sl_dial_addresses *ret);
