/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats the progress messages of an upload that takes days: what the remote keepers hold, and how
 * long the rest will take. These functions only build text. The waiting thread (spool_send.c)
 * prints it at intervals, and reports when the connection is down.
 */
#pragma once

#include "base/amount.h"
#include "base/message.h"
#include "format/setup.h"

#define SL_OUTLOOK_TEXT 300u

struct sl_outlook { /* what remote keepers still lack */
    unsigned need;  /* keepers needed to restore everything */
    unsigned count;
    struct {
        uint64_t copies, all; /* bytes of proxy clips, and total bytes including them */
    } lacks[SL_KEEPERS_MAX];
    uint64_t bytes_s; /* measured rate, including outages; 0: unknown */
};

/* Each writes "" if there is nothing to report. `had_copies`: proxy clips were waiting earlier in
 * this command. Returns true if the proxy clips can be restored from the remote keepers. */
bool sl_outlook_copies(const struct sl_outlook *o, bool had_copies, char ret[SL_OUTLOOK_TEXT]);
void sl_outlook_originals(const struct sl_outlook *o, char ret[SL_OUTLOOK_TEXT]);

/* A duration such as "9 days", "5 hours" or "20 minutes": rounded up, and at least one minute. */
struct sl_span {
    char text[48];
};
struct sl_span sl_span_of(uint64_t seconds);
