/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the rehearsal's messages in memory, and replays them after a failure.
 */
#include "rehearse/message_log.h"

#include <string.h>

#include "base/message.h"
#include "context/callbacks.h"
#include "context/context.h"

#define LOG_BYTES_MAX (1u << 20)

/* A message that does not fit in the log is reported at once, so that none is lost. */
static void route_message(void *ctx, enum sl_level level, const char *text)
{
    struct sl_message_log *log = ctx;
    const struct sl_view message = { (const uint8_t *)text, strlen(text) + 1 };
    bool can_wait = level != SL_LEVEL_WARNING || log->expects_warnings;

    if (can_wait && sl_buf_put(&log->messages, message, NULL) == SL_OK)
        return;
    if (log->caller.message != NULL)
        log->caller.message(log->caller.ctx, level, text);
}

static void forward_progress(void *ctx, const struct sl_progress *progress)
{
    const struct sl_message_log *log = ctx;

    if (log->caller.progress != NULL)
        log->caller.progress(log->caller.ctx, progress);
}

void sl_message_log_start_holding_back(struct sl_message_log *log, struct sl *sl)
{
    const struct sl_callbacks callbacks = { log, route_message, forward_progress };

    *log = (struct sl_message_log){ .sl = sl, .messages = sl_buf_upto(LOG_BYTES_MAX) };
    log->caller = sl_callbacks_replace(sl, &callbacks);
}

void sl_message_log_stop_holding_back(struct sl_message_log *log, bool replay)
{
    if (log->sl == NULL)
        return;
    (void)sl_callbacks_replace(log->sl, &log->caller);
    if (replay && log->messages.len > 0)
        sl_log(log->sl, SL_LEVEL_INFO, _("the rehearsal stopped; these were its steps:"));
    for (size_t offset = 0; replay && offset < log->messages.len;) {
        const char *text = (const char *)log->messages.at + offset;
        sl_log(log->sl, SL_LEVEL_INFO, "%s", text);
        offset += strlen(text) + 1;
    }
    sl_buf_clear(&log->messages);
    log->sl = NULL;
}
