/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which requests of a network process may reach the user's SSH agent.
 */
#pragma once

#include "base/bytes.h"

#define SL_AGENT_HEADER_BYTES 4u

/* Returns the length of the message that follows `header`. */
uint32_t sl_agent_message_length(const uint8_t header[SL_AGENT_HEADER_BYTES]);
/* Allows listing the keys, and signing a login as `user`. `request` has no header. */
bool sl_agent_request_is_allowed(struct sl_view request, const char *user);
