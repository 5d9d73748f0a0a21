/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a TCP connection, and says where it leads.
 */
#pragma once

#include <stdbool.h>

#include "dialler/resolve.h"
#include "sandbox/dialler_protocol.h"

/* Returns an errno value, or 0 and a non-blocking socket to the address that answered first. It has
 * no time limit of its own. */
int sl_dial_connect_to_fastest_address(const struct sl_dial_addresses *addresses, int *ret);

/* Returns false if the socket is no longer connected. */
bool sl_dial_get_peer_address(int connection, struct sl_dial_report *ret);
