/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The sockets to one network process and to its dialler. Tests replace these functions at link
 * time, to run the serving code in the same thread or to play a hostile process.
 */
#pragma once

#include "keeper/remote_endpoint.h"
#include "sandbox/dialler_protocol.h"

struct sl_transport;

/* Asks the dialler for a network process that can connect only to the network proxy of `settings`,
 * or without one, only to `to`. If `to` has no host, it cannot connect at all. `os` and `settings`
 * must outlive the transport. */
sl_rc sl_transport_start_network_process(const struct sl_os *os,
                                         const struct sl_net_settings *settings,
                                         const struct sl_endpoint *to, struct sl_transport **ret,
                                         struct sl_err *err);
/* The dialler then kills the process. */
void sl_transport_free(struct sl_transport *t);
SL_OWNED(transport)

/* These wait at most `timeout_ms`. They return the number of bytes or reports, which may be 0, or
 * -1 if the other process is gone. */
ssize_t sl_transport_send(struct sl_transport *t, struct sl_view bytes, unsigned timeout_ms);
ssize_t sl_transport_receive(struct sl_transport *t, uint8_t *to, size_t count,
                             unsigned timeout_ms);
ssize_t sl_transport_receive_dialler_report(struct sl_transport *t, struct sl_dial_report *ret,
                                            unsigned timeout_ms);
