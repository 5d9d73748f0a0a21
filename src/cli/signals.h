/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a signal does: the first SIGINT, SIGTERM or SIGHUP asks to stop, a second one of its kind
 * ends the program at once, with a last line; SIGUSR1 is answered with one line about where it is;
 * SIGTSTP takes the panel off the screen before the program pauses. A handler may only write what
 * is ready: lines are put here beforehand.
 */
#pragma once

#include <safelight.h>

#include "base/os.h"
#include "base/say.h"

enum sl_cli_ready {
    SL_CLI_READY_WHERE,    /* the answer to SIGUSR1 */
    SL_CLI_READY_STOPPING, /* said when the first signal asks to stop; "" says nothing */
    SL_CLI_READY_LAST,     /* said when a second one ends the program */
    SL_CLI_READY_PAUSE,    /* written before a pause */
    SL_CLI_READY_COUNT
};

/* Catch them from now on. `sl` and `os` outlive the process's last signal. */
void sl_cli_signals(struct sl *sl, const struct sl_os *os);
/* Have a line ready, cut at SL_CLI_READY_BYTES; from one thread at a time. */
#define SL_CLI_READY_BYTES 1152u
void sl_cli_ready(enum sl_cli_ready what, struct sl_view text);
/* Somebody asked to stop: nothing is drawn any more, so that a second signal leaves no trace. */
bool sl_cli_is_stopping(void);
