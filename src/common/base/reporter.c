/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats a long operation's messages for its reporter.
 */
#include "base/reporter.h"

#include <stdarg.h>
#include <stdio.h>

void sl_reporter_say(const struct sl_reporter *reporter, enum sl_level level,
                     const struct sl_tag *tag, const char *fmt, ...)
{
    const struct sl_meaning meaning = sl_meaning_of(tag);
    char text[1024];
    va_list ap;

    if (reporter == NULL || reporter->report == NULL)
        return;
    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    reporter->report(reporter->ctx, level, text, &meaning);
}
