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

#define SL_ESTIMATE_TEXT 300u

struct sl_upload_estimate { /* what remote keepers still lack */
    unsigned need;          /* keepers needed to restore everything */
    unsigned count;
    struct {
        /* bytes of proxy clips, and total bytes including them */
        uint64_t proxy_bytes, total_bytes;
    } backlog[SL_KEEPERS_MAX];
    uint64_t bytes_per_s; /* measured rate, including outages; 0: unknown */
};

/* Each writes "" if there is nothing to report. `had_proxies`: proxy clips were waiting earlier in
 * this command. Returns true if the proxy clips can be restored from the remote keepers. */
bool sl_estimate_format_proxy_time_left(const struct sl_upload_estimate *estimate, bool had_proxies,
                                        char ret[SL_ESTIMATE_TEXT]);
void sl_estimate_format_originals_time_left(const struct sl_upload_estimate *estimate,
                                            char ret[SL_ESTIMATE_TEXT]);

/* A duration such as "9 days", "5 hours" or "20 minutes": rounded up, and at least one minute. */
struct sl_estimate_duration {
    char text[48];
};
struct sl_estimate_duration sl_estimate_format_duration(uint64_t seconds);
