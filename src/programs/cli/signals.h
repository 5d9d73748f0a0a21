/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signal handling. The first SIGINT, SIGTERM or SIGHUP requests a stop; a second of the same kind
 * ends the program at once, after a last line. SIGUSR1 prints one line of progress. SIGTSTP erases
 * the panel before the program pauses. A handler can only write prepared text, so the lines are
 * stored here in advance.
 */
#pragma once

#include <safelight.h>

#include "base/message.h"
#include "base/os.h"

enum sl_cli_signals_text {
    SL_CLI_SIGNAL_TEXT_PROGRESS, /* the reply to SIGUSR1 */
    SL_CLI_SIGNAL_TEXT_STOPPING, /* printed on the first stop signal; "": nothing */
    SL_CLI_SIGNAL_TEXT_LAST,     /* printed when a second signal ends the program */
    SL_CLI_SIGNAL_TEXT_PAUSE,    /* written before a pause */
    SL_CLI_SIGNAL_TEXT_COUNT
};

/* Installs the signal handlers. `sl` and `os` must outlive the last signal that the process
 * receives. */
void sl_cli_signals_install(struct sl *sl, const struct sl_os *os);
/* Stores a line for the handlers, truncated to SL_CLI_SIGNAL_TEXT_BYTES. Call it from one thread at
 * a time. */
#define SL_CLI_SIGNAL_TEXT_BYTES 1152u
void sl_cli_signals_set_text(enum sl_cli_signals_text kind, struct sl_view text);
/* Returns whether a stop was requested. Nothing is drawn after that, so that a second signal leaves
 * no progress display behind. */
bool sl_cli_signals_stop_requested(void);

/* Blocks or unblocks the signals that have handlers. Blocked before an exec, they wait until the
 * next program calls sl_cli_signals_install(). */
void sl_cli_signals_block(bool block);
