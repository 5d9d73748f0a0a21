/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the rehearsal with a short summary for people: the story, a table of one-line steps.
 */
#pragma once

#include <safelight.h>

struct sl_story_printer {
    void *ctx;
    void (*heading)(void *ctx, const char *text);
    /* An empty label continues the row above. */
    void (*row)(void *ctx, const char *label, const char *text);
    bool verbose; /* report every message too, even if nothing fails */
};

/* Works like sl_rehearse_production(), but prints the story. Other messages are reported only if
 * the rehearsal fails; unexpected warnings are reported at once. With a NULL printer, there is no
 * story and every message is reported. */
sl_rc sl_rehearse_all_with_summary(struct sl *sl, const struct sl_rehearse *job,
                                   const struct sl_story_printer *printer, struct sl_err *err);
