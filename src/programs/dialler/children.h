/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts and stops the dialler's child processes. The kernel kills them if the dialler dies.
 */
#pragma once

#include "sandbox/dialler_protocol.h"
#include "sandbox/programs.h"

struct sl_dial_child {
    pid_t pid;           /* 0: none */
    struct sl_fd socket; /* our end of its SL_DIALLER_SOCKET */
};

typedef void sl_dial_task(const struct sl_dial_target *target);

/* These return 0 or an errno value. Apart from descriptors 0 to 2, a worker has only
 * SL_DIALLER_SOCKET. A program also has `helper_fd` as SL_HELPER_SOCKET. A worker is killed after
 * `timeout_ms`, which is above 0. */
int sl_dial_child_start_program(const struct sl_program_command *program, int helper_fd,
                                struct sl_dial_child *ret);
int sl_dial_child_start_worker(sl_dial_task *task, const struct sl_dial_target *target,
                               unsigned timeout_ms, struct sl_dial_child *ret);

/* Kills and reaps the child, if there is one. Returns true if its time had run out. */
bool sl_dial_child_stop(struct sl_dial_child *child);
