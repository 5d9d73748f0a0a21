/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The library context, which every operation takes, and its callbacks to the calling program.
 */
#ifndef SAFELIGHT_CONTEXT_H
#define SAFELIGHT_CONTEXT_H

#include <stdbool.h>

#include <safelight/err.h>
#include <safelight/progress.h>

struct sl; /* one program's handle to the library */

enum sl_level { SL_LEVEL_DETAIL, SL_LEVEL_INFO, SL_LEVEL_WARNING };

struct sl_callbacks {
    void *ctx;
    /* one message, which may have several lines */
    void (*message)(void *ctx, enum sl_level level, const char *text);
    void (*progress)(void *ctx, const struct sl_progress *p); /* may be NULL */
};

sl_rc sl_start(const struct sl_callbacks *callbacks, struct sl **ret, struct sl_err *err);
void sl_end(struct sl *sl);
/* Returns the meaning of the message that `message` is receiving. Call it only from `message`. */
const struct sl_meaning *sl_message_meaning(const struct sl *sl);
/* Warn, once per run, if the system could not lock a key's memory, so that the key may be swapped
 * to disk. Call this when the program has finished its work. Long operations give the warning when
 * they start. */
void sl_warn_if_memory_unlocked(struct sl *sl);
/* Ask every running operation to stop cleanly (SL_E_CANCELLED). Async-signal-safe. */
void sl_stop(struct sl *sl);

/* While this is set, reading the journal sends nothing to a keeper, and erases no share. A job's
 * own `dry_run` implies it. This does not stop the work that a job without `dry_run` asks for. */
void sl_set_dry_run(struct sl *sl, bool dry_run);

#endif
