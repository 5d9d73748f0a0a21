/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The warning of a command that goes on without something that it could not read at a keeper.
 */
#pragma once

#include "base/io_error.h"
#include "base/reporter.h"

/* Does nothing unless `cause` is an I/O error. */
static inline void sl_keeper_warn_if_unreadable(const struct sl_reporter *reporter,
                                                const char *alias, const struct sl_err *cause)
{
    if (sl_is_io_error(cause->rc) && cause->rc != SL_E_CANCELLED)
        sl_reporter_warn(reporter, SL_TAG("keeper-failed", .keeper = alias, .cause = cause),
                         _("keeper '%s': %s"), alias, cause->text);
}
