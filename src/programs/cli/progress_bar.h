/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats the progress of a task as one line or one JSON object, and formats durations and dates
 * for people. These functions do no I/O. output_stderr.c uses them; progress_panel.h is the
 * multi-line display.
 */
#pragma once

#include <safelight.h>

#include "base/amount.h"
#include "base/bytes.h"
#include "cli/terminal_line.h"

#define SL_CLI_BAR_COLUMNS 256u /* upper limit, however wide the terminal is */

struct sl_cli_bar_rate { /* a moving average of recent throughput */
    uint64_t first_ns, sample_ns, sample_bytes;
    double rate; /* bytes per second */
};

struct sl_cli_bar {
    bool started;
    uint64_t start_ns;     /* start of this task, on the monotonic clock */
    uint64_t next_draw_ns; /* earliest time for the next redraw */
    char task[96];         /* includes the roll; a new task resets the bar */
    struct sl_cli_bar_rate overall, read, checked, stored, last_device;
    uint64_t done_bytes; /* of the latest report */
    bool has_estimate;   /* remaining_s was estimated at the time estimate_ns */
    uint64_t remaining_s, estimate_ns;
};

/* Records the progress and returns whether to draw now: on the first call, on completion, and at
 * most every `interval_ms` in between. */
bool sl_cli_bar_update_if_redraw_due(struct sl_cli_bar *bar, const struct sl_progress *p,
                                     uint64_t now_ns, unsigned interval_ms);

/* Formats the progress bar: "offload A001 [#####.....]  50%  1.2 GB of 2.4 GB  85.0 MB/s  0:14
 * left". The remaining time counts down, and is estimated again only when it is off by an eighth.
 * If the line is too narrow, the percentage and the remaining time are dropped last, and a long
 * name is truncated. */
void sl_cli_bar_format(const struct sl_cli_bar *bar, const struct sl_progress *p, uint64_t now_ns,
                       struct sl_cli_line *line);
/* Formats the same without a bar, and adds the counts of files and of unreachable keepers. This is
 * for logs and for SIGUSR1. */
void sl_cli_bar_format_for_log(const struct sl_cli_bar *bar, const struct sl_progress *p,
                               uint64_t now_ns, struct sl_cli_line *line);
/* Appends the progress as one line of JSON. */
sl_rc sl_cli_bar_json(const struct sl_cli_bar *bar, const struct sl_progress *p, uint64_t now_ns,
                      struct sl_buf *out, struct sl_err *err);

struct sl_cli_time_text {
    char text[32];
};
/* Formats a duration: "0:07", "12:34", "3:02:01", or "over 999 h". */
struct sl_cli_time_text sl_cli_format_duration(uint64_t seconds);
/* Formats Unix time as local time of a fixed width: "2026-11-22 17:05 +0100". People on set compare
 * it with the wall clock, and the UTC offset serves readers elsewhere. Anything that leaves this
 * machine (reports, requests, checksum manifests) uses UTC instead, so that it does not reveal
 * where it was written. */
struct sl_cli_time_text sl_cli_format_local_time(int64_t seconds);
/* For testimony, which claims only its day (TELL-5). */
struct sl_cli_time_text sl_cli_format_utc_day(int64_t seconds);
