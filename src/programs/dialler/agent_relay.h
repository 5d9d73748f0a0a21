/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Relays one login between a network process and the user's SSH agent. Both functions may wait
 * without a limit.
 */
#pragma once

#include "base/os.h"

/* Returns 0 or an errno value. The caller clears *agent in both cases. */
int sl_agent_connect(const char *path, struct sl_fd *agent);
/* Returns when either socket ends, or when `stream` has sent too much. A forbidden request is
 * answered with SSH_AGENT_FAILURE. */
void sl_agent_relay_allowed_requests(int stream, int agent, const char *user);
