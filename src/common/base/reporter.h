/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The reporter: callbacks through which a long operation (offload, restore) sends messages and
 * progress to its caller, and checks for cancellation. Each member states which threads may call
 * it.
 */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "base/message.h"

struct sl_reporter {
    void *ctx;
    bool (*is_cancelled)(void *ctx); /* any thread */
    /* one thread at a time; NULL: messages are discarded */
    void (*report)(void *ctx, enum sl_level level, const char *text,
                   const struct sl_meaning *meaning);
    void (*progress)(void *ctx, const struct sl_progress *p); /* one thread at a time */
};

/* Reports one message, unless `reporter` is NULL. Names in it must already be escaped. */
void sl_reporter_say(const struct sl_reporter *reporter, enum sl_level level,
                     const struct sl_tag *tag, const char *fmt, ...) SL_PRINTF(4, 5);
#define sl_reporter_warn(reporter, ...) sl_reporter_say(reporter, SL_LEVEL_WARNING, __VA_ARGS__)

/* Returns SL_E_CANCELLED once a stop has been requested. */
static inline sl_rc sl_reporter_check_cancelled(const struct sl_reporter *reporter,
                                                struct sl_err *err)
{
    return reporter->is_cancelled != NULL && reporter->is_cancelled(reporter->ctx)
               ? sl_fail(err, SL_E_CANCELLED, _("stopped"))
               : SL_OK;
}
