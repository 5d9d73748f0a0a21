/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Estimates and formats the time left to upload proxy clips and originals.
 */
#include "transfer/upload_estimate.h"

#include <stdio.h>
#include <stdlib.h>

#define MINUTE UINT64_C(60)
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)

struct sl_estimate_duration sl_estimate_format_duration(uint64_t seconds)
{
    uint64_t minutes = seconds / MINUTE + 1, hours = (seconds + HOUR - 1) / HOUR,
             days = (seconds + DAY - 1) / DAY;
    struct sl_estimate_duration ret;

    if (seconds > 2 * DAY)
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu day", "%llu days", days),
                       (unsigned long long)days);
    else if (seconds > 2 * HOUR)
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu hour", "%llu hours", hours),
                       (unsigned long long)hours);
    else
        (void)snprintf(ret.text, sizeof ret.text, N_("%llu minute", "%llu minutes", minutes),
                       (unsigned long long)minutes);
    return ret;
}

static int compare_u64(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;

    return (*x > *y) - (*x < *y);
}

/* What is left to upload of either the proxy clips or the originals. */
struct remaining_upload {
    /* bytes to send until k keepers have everything; until all keepers have it */
    uint64_t until_restorable, total;
    unsigned complete_keepers; /* keepers that already have everything */
};

/* The estimate assumes that the keepers with the least missing data are served first
 * (upload_scheduler.h). */
static struct remaining_upload sum_remaining_bytes(const struct sl_upload_estimate *estimate,
                                                   bool proxies)
{
    uint64_t missing[SL_KEEPERS_MAX];
    struct remaining_upload remaining = { 0 };

    for (unsigned i = 0; i < estimate->count; i++) {
        missing[i] = proxies ? estimate->backlog[i].proxy_bytes
                             : estimate->backlog[i].total_bytes - estimate->backlog[i].proxy_bytes;
        remaining.total += missing[i];
        remaining.complete_keepers += missing[i] == 0 ? 1 : 0;
    }
    qsort(missing, estimate->count, sizeof *missing, compare_u64);
    for (unsigned i = 0; i < estimate->count && i < estimate->need; i++)
        remaining.until_restorable += missing[i];
    return remaining;
}

bool sl_estimate_format_proxy_time_left(const struct sl_upload_estimate *estimate, bool had_proxies,
                                        char ret[SL_ESTIMATE_TEXT])
{
    struct remaining_upload remaining = sum_remaining_bytes(estimate, true);

    ret[0] = '\0';
    if (estimate->count < estimate->need || (!had_proxies && remaining.total == 0))
        return false;
    if (remaining.complete_keepers >= estimate->need)
        (void)snprintf(
            ret, SL_ESTIMATE_TEXT,
            _("proxy clips: uploaded to %u of %u remote keepers; any %u can restore them"),
            remaining.complete_keepers, estimate->count, estimate->need);
    else if (estimate->bytes_per_s > 0)
        (void)snprintf(
            ret, SL_ESTIMATE_TEXT,
            _("proxy clips: %s to send; they can be restored from remote keepers in %s"),
            sl_amount_format_bytes(remaining.total).text,
            sl_estimate_format_duration(remaining.until_restorable / estimate->bytes_per_s).text);
    return remaining.complete_keepers >= estimate->need;
}

/* The time includes the proxy clips, because they are sent before the originals. */
void sl_estimate_format_originals_time_left(const struct sl_upload_estimate *estimate,
                                            char ret[SL_ESTIMATE_TEXT])
{
    struct remaining_upload remaining = sum_remaining_bytes(estimate, false),
                            proxies = sum_remaining_bytes(estimate, true);

    ret[0] = '\0';
    if (remaining.total == 0 || estimate->bytes_per_s == 0)
        return;
    uint64_t total_s = (proxies.total + remaining.total) / estimate->bytes_per_s;
    if (remaining.complete_keepers >= estimate->need || estimate->count <= estimate->need)
        (void)snprintf(
            ret, SL_ESTIMATE_TEXT,
            _("originals: %s to send; at this speed, all remote keepers will have them in %s"),
            sl_amount_format_bytes(remaining.total).text,
            sl_estimate_format_duration(total_s).text);
    else
        (void)snprintf(ret, SL_ESTIMATE_TEXT,
                       _("originals: %s to send; at this speed, %u remote keepers will have them "
                         "in %s, and all %u in %s"),
                       sl_amount_format_bytes(remaining.total).text, estimate->need,
                       sl_estimate_format_duration((proxies.total + remaining.until_restorable) /
                                                   estimate->bytes_per_s)
                           .text,
                       estimate->count, sl_estimate_format_duration(total_s).text);
}
