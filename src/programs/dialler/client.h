/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A client of the dialler: one network process, with the worker that runs for it.
 */
#pragma once

#include <poll.h>

#include "sandbox/dialler_protocol.h"
#include "sandbox/programs.h"

#define SL_DIAL_CLIENT_EVENTS 3u

struct sl_dial_client;

/* Starts the network process, and gives it a copy of the socket `calls_fd`. Returns an errno value,
 * or returns 0 and takes ownership of the socket *reports. */
int sl_dial_client_start_network_process(const struct sl_program_command *program,
                                         const struct sl_dial_target *target, int calls_fd,
                                         struct sl_fd *reports, struct sl_dial_client **ret);
/* Kills and reaps its processes, and then closes the socket for reports. */
void sl_dial_client_free(struct sl_dial_client *client);

/* Call these before and after poll(). The second returns false if the client must be freed: the
 * main process has finished with it, or the network process has ended or broken the protocol. */
void sl_dial_client_prepare_poll(const struct sl_dial_client *client,
                                 struct pollfd events[SL_DIAL_CLIENT_EVENTS]);
bool sl_dial_client_dispatch_poll_events(struct sl_dial_client *client,
                                         const struct pollfd events[SL_DIAL_CLIENT_EVENTS]);
