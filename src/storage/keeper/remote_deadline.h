/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The main process's own time limits for one call. The network process has the real timeouts, so
 * these matter only if it is frozen or dishonest.
 */
#pragma once

#include "keeper/remote_call.h"

/* the longest wait between two calls of sl_remote_deadline_enforce() */
#define SL_REMOTE_TICK_MS 100u

struct sl_remote_deadline {
    const struct sl_remote *remote;
    bool ends_after_sleep; /* give up early if no data moves after a suspend */
    uint64_t checked_ns, woke_ns;
    /* These count only the time that this process was running. */
    uint64_t limit_ns, spent_ns, last_reply_ns, last_transfer_ns, warned_ns;
    uint64_t reports;
    bool slept;
};

/* `bytes` is how much the call has to transfer. */
struct sl_remote_deadline sl_remote_deadline_begin(const struct sl_remote *r, uint64_t bytes);
/* Call this before each wait. Fails with SL_E_CANCELLED or SL_E_RETRY. */
sl_rc sl_remote_deadline_enforce(struct sl_remote_deadline *d, struct sl_err *err);
/* Records a sign of life. The time since the last check was an intended pause, not a suspend. */
void sl_remote_deadline_reset_idle_timers(struct sl_remote_deadline *d);
/* Passes a progress report on to the counters and the stall callback in struct sl_net_settings. It
 * does not extend the call's total time limit. */
void sl_remote_deadline_record_progress(struct sl_remote_deadline *d,
                                        const struct sl_remote_reply *report);
