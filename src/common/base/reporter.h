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
    bool (*is_cancelled)(void *ctx);                                  /* any thread */
    void (*report)(void *ctx, enum sl_level level, const char *text); /* one thread at a time */
    void (*progress)(void *ctx, const struct sl_progress *p);         /* one thread at a time */
};

/* Returns SL_E_CANCELLED once a stop has been requested. */
static inline sl_rc sl_reporter_check_cancelled(const struct sl_reporter *reporter,
                                                struct sl_err *err)
{
    return reporter->is_cancelled != NULL && reporter->is_cancelled(reporter->ctx)
               ? sl_fail(err, SL_E_CANCELLED, _("stopped"))
               : SL_OK;
}
