/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Holds back the rehearsal's messages while the story is printed, so that a failure can still be
 * reported with every step that led to it.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"

struct sl_message_log {
    struct sl *sl;              /* NULL: not started */
    struct sl_callbacks caller; /* the calling program's callbacks */
    struct sl_buf messages;     /* each is NUL-terminated */
    bool expects_warnings;      /* the current step provokes warnings, so hold them back too */
};

/* Starts to intercept the messages of `sl`. *log must not move until it is stopped. */
void sl_message_log_start_holding_back(struct sl_message_log *log, struct sl *sl);
/* Stops intercepting, and reports the messages if `replay` is set. Ignores a zeroed log. */
void sl_message_log_stop_holding_back(struct sl_message_log *log, bool replay);
