/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Progress reports for `send --stay`, which can run for days. It periodically reports what the
 * remote keepers hold and how long the rest will take. When the connection goes down, it reports
 * once since when.
 */
#include <stdio.h>
#include <time.h>

#include "transfer/upload_estimate.h"
#include "transfer/upload_queue.h"

#define SECOND               UINT64_C(1000000000)
#define OUTAGE_NS            (10 * SECOND)
#define REPORT_OUTAGE_NS     (60 * SECOND) /* An outage is reported after this time. */
/* Before this time, the measured rate is not reliable. */
#define FIRST_ESTIMATE_NS    (120 * SECOND)
#define ESTIMATE_INTERVAL_NS (600 * SECOND)
#define REPORT_INTERVAL_NS   (3600 * SECOND)
#define RATE_WINDOW_NS       (86400 * SECOND)

static void report_info(const struct sl_uploader *up, const char *text)
{
    if (text[0] != '\0')
        sl_reporter_say(up->args.reporter, SL_LEVEL_INFO, NULL, "%s", text);
}

/* Adds the latest traffic to the moving average of the upload rate. The caller must hold the
 * uploader's mutex. */
static void measure_throughput(struct sl_uploader *up, uint64_t now)
{
    struct upload_monitor *monitor = &up->monitor;
    uint64_t transferred = 0;

    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct upload_queue *queue = &up->queues[i];
        uint64_t last_transfer = __atomic_load_n(&queue->last_transfer_ns, __ATOMIC_RELAXED);
        transferred += __atomic_load_n(&queue->transferred_bytes, __ATOMIC_RELAXED);
        monitor->last_transfer_ns =
            last_transfer > monitor->last_transfer_ns ? last_transfer : monitor->last_transfer_ns;
    }
    monitor->window_bytes += transferred - monitor->counted_bytes;
    monitor->counted_bytes = transferred;
    monitor->window_ns += now - monitor->measured_ns;
    monitor->measured_ns = now;
    /* Halving both sums keeps the average to about the last day. */
    if (monitor->window_ns > RATE_WINDOW_NS) {
        monitor->window_ns /= 2;
        monitor->window_bytes /= 2;
    }
}

/* ---- Reporting outages ---- */

/* A lack of traffic is an outage only while something waits for a remote keeper. The caller must
 * hold the mutex. */
static bool has_remote_backlog(const struct sl_uploader *up)
{
    for (size_t i = 0; i < up->args.queue_count; i++)
        if (up->queues[i].backlog != BACKLOG_NONE &&
            sl_keeper_is_server_url(up->queues[i].info->url))
            return true;
    return false;
}

static void format_clock_time_ago(const struct sl_uploader *up, uint64_t ago_ns, char ret[8])
{
    struct timespec now = { 0 };
    struct tm tm = { 0 };

    (void)up->args.os->clock(up->args.os->self, &now);
    time_t then = now.tv_sec - (time_t)(ago_ns / SECOND);
    if (localtime_r(&then, &tm) == NULL || strftime(ret, 8, "%H:%M", &tm) == 0)
        (void)snprintf(ret, 8, "?");
}

bool sl_uploader_is_network_down(const struct sl_uploader *up)
{
    return up->args.wait_for_all &&
           up->monitor.measured_ns > up->monitor.last_transfer_ns + OUTAGE_NS;
}

static void report_outage_change(struct sl_uploader *up, uint64_t now)
{
    struct upload_monitor *monitor = &up->monitor;
    bool is_down =
        now > monitor->last_transfer_ns && now - monitor->last_transfer_ns >= REPORT_OUTAGE_NS;
    char since[8];

    if (is_down == monitor->outage_reported)
        return;
    monitor->outage_reported = is_down;
    format_clock_time_ago(up, now - monitor->last_transfer_ns, since);
    if (is_down)
        sl_reporter_say(up->args.reporter, SL_LEVEL_INFO, SL_TAG("no-connection"),
                        _("no connection since %s; sending will resume automatically"), since);
    else
        report_info(up, _("the connection is working again"));
}

/* ---- Reporting what remote keepers hold ---- */

static void collect_eta_inputs(struct sl_uploader *up, struct sl_upload_estimate *estimate)
{
    struct upload_monitor *monitor = &up->monitor;

    *estimate = (struct sl_upload_estimate){ .need = up->args.vault->need };
    estimate->bytes_per_s = monitor->window_bytes / (monitor->window_ns / SECOND + 1);
    for (size_t i = 0; i < up->args.queue_count; i++) {
        const struct upload_queue *queue = &up->queues[i];
        if (sl_keeper_is_server_url(queue->info->url) &&
            sl_spool_measure_backlog(
                up->spool, &queue->info->id, &estimate->backlog[estimate->count].proxy_bytes,
                &estimate->backlog[estimate->count].total_bytes, NULL) == SL_OK)
            estimate->count++;
    }
}

static void report_time_left(struct sl_uploader *up, uint64_t now)
{
    struct upload_monitor *monitor = &up->monitor;
    char proxies[SL_ESTIMATE_TEXT], originals[SL_ESTIMATE_TEXT];
    struct sl_upload_estimate estimate;

    collect_eta_inputs(up, &estimate);
    monitor->next_estimate_ns = now + ESTIMATE_INTERVAL_NS;
    bool restorable = sl_estimate_format_proxy_time_left(&estimate, monitor->had_proxies, proxies);
    sl_estimate_format_originals_time_left(&estimate, originals);
    monitor->had_proxies |= proxies[0] != '\0';
    if (now < monitor->next_report_ns && restorable == monitor->proxies_restorable)
        return;
    monitor->next_report_ns = now + REPORT_INTERVAL_NS;
    monitor->proxies_restorable = restorable;
    report_info(up, proxies);
    report_info(up, originals);
}

void sl_uploader_report_connection(struct sl_uploader *up)
{
    struct upload_monitor *monitor = &up->monitor;
    uint64_t now = up->args.os->monotonic_ns(up->args.os->self);

    if (monitor->measured_ns == 0) {
        monitor->measured_ns = monitor->last_transfer_ns = now;
        monitor->next_estimate_ns = monitor->next_report_ns = now + FIRST_ESTIMATE_NS;
    }
    sl_mutex_lock(up->args.mutex);
    measure_throughput(up, now);
    if (!has_remote_backlog(up))
        monitor->last_transfer_ns = now;
    sl_mutex_unlock(up->args.mutex);
    report_outage_change(up, now);
    if (now >= monitor->next_estimate_ns && !monitor->outage_reported)
        report_time_left(up, now);
}
