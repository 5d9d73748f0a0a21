/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides what the lock does to running commands. A backup has wiped its reading keys, so it
 * continues and stays visible. Any other command is hidden, and may keep its key only while it
 * makes progress. page/app/locked_runs.ts has the same rules for the app.
 */
#include <string.h>

#include "web/internal.h"

#define SECOND_NS     UINT64_C(1000000000)
#define STOP_GRACE_NS (30 * SECOND_NS)

void web_run_lock(struct web_server *server, struct web_run *run)
{
    if (run->ended && run->superseded) {
        web_run_clear(server, run);
        return;
    }
    web_run_detach_window(run);
    run->behind_lock |= !run->ended;
    if (run->behind_lock && (run->job->flags & (WEB_CARD | WEB_PUBLIC)) != 0)
        run->session = server->session;
}

void web_runs_unlock(struct web_server *server, const char *key_path)
{
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
        if (run->id == 0 || (run->job->flags & WEB_SHARED) == 0 ||
            strcmp(run->key_path, key_path) != 0)
            continue;
        run->session = server->session;
        run->behind_lock = false;
    }
}

bool web_run_has_key_behind_lock(const struct web_run *run)
{
    return run->behind_lock && !run->ended && (run->job->flags & (WEB_CARD | WEB_WIPES)) == 0 &&
           (run->key_path[0] != '\0' || run->keys.exchanges);
}

void web_run_stop_if_waiting(const struct web_server *server, struct web_run *run, unsigned seconds)
{
    const struct sl_os *os = server->os;
    const uint64_t now = os->monotonic_ns(os->self);

    if (!web_run_has_key_behind_lock(run) ||
        now - run->moved_ns < (run->stop_requested ? STOP_GRACE_NS : seconds * SECOND_NS))
        return;
    if (run->stop_requested) { /* A second interrupt ends a command that hangs. */
        (void)os->interrupt(os->self, run->child.process.id);
        run->moved_ns = now;
        return;
    }
    run->stopped_by_lock = true;
    web_run_interrupt(run);
}
