/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Times the card and the folder keepers, and warns of slow ones (docs/reference/testing-disks.md).
 *
 * A device's working time is divided into intervals, and it is slow only if several in a row are.
 * A single long wait, as for a disk that spins up or a laptop that wakes, spoils only one interval.
 */
#include "offload/pace.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"
#include "offload/unplug.h"

#define SECOND UINT64_C(1000000000)
#define MB     UINT64_C(1000000)

/* USB 2 carries at most about 40 MB/s. */
#define SLOW_BYTES_S         (45 * MB)
/* A browser adds its own cost to that of the devices. This is the speed of the whole offload. */
#define SLOW_BROWSER_BYTES_S (15 * MB)
/* A second read this fast comes from the cache, or from a reader that needs no warning. */
#define CACHED_BYTES_S       (200 * MB)
#define INTERVAL_NS          (2 * SECOND)
#define BROWSER_INTERVAL_NS  (10 * SECOND)
#define SLOW_INTERVALS_MIN   3u
/* A device that is finished with the card sooner than this is not worth a warning. */
#define WORK_S_MIN           20u

struct device_pace {
    struct sl_meter start; /* the meter at the start of the current interval */
    struct sl_meter slow;  /* the sum of the latest intervals, if all were slow */
    unsigned slow_intervals;
    uint64_t named_bytes_s; /* its speed when it was found slow, or 0 */
};

struct pace {
    bool in_browser;
    /* The first and the second read of the card overlap, and share one reader. `reader` has the
     * bytes of both, and the time during which either was in progress. */
    struct sl_meter reader, passes[2], passes_at_start[2];
    struct sl_mutex *mutex; /* guards the meters of the card, and the next two */
    unsigned reads_in_progress;
    uint64_t counted_until_ns;
    struct sl_meter writes[SL_KEEPERS_MAX];
    struct device_pace card, keepers[SL_KEEPERS_MAX], browser;
    uint64_t files_at_start; /* of the browser's current interval */
};

sl_rc sl_pace_new(struct offload *o, struct sl_err *err)
{
    struct sl_os_space space = { 0 };

    if (o->args->proxy_run != NULL)
        return SL_OK;
    o->pace = calloc(1, sizeof *o->pace);
    SL_TRY(sl_check_alloc(o->pace, err));
    o->pace->in_browser =
        o->os->space(o->os->self, sl_card_fd(o->card), &space) == 0 && space.in_browser;
    return sl_mutex_new(&o->pace->mutex, err);
}

void sl_pace_free(struct pace *pace)
{
    if (pace == NULL)
        return;
    sl_mutex_free(pace->mutex);
    free(pace);
}

/* ---- timing the reads and writes ---- */

static bool times_devices(const struct offload *o)
{
    return o->pace != NULL && !o->pace->in_browser;
}

struct sl_pace_read sl_pace_begin_card_read(struct offload *o, uint64_t file_bytes)
{
    struct pace *pace = o->pace;

    if (!times_devices(o) || file_bytes < SL_METER_BYTES_MIN)
        return (struct sl_pace_read){ 0 };
    sl_mutex_lock(pace->mutex);
    const uint64_t now = o->os->monotonic_ns(o->os->self);
    if (pace->reads_in_progress++ == 0)
        pace->counted_until_ns = now;
    sl_mutex_unlock(pace->mutex);
    return (struct sl_pace_read){ .is_timed = true, .start_ns = now };
}

void sl_pace_end_card_read(struct offload *o, struct sl_pace_read read, enum sl_pace_pass pass,
                           size_t bytes)
{
    struct pace *pace = o->pace;

    if (!read.is_timed)
        return;
    sl_mutex_lock(pace->mutex);
    const uint64_t now = o->os->monotonic_ns(o->os->self);
    /* A failed read has waited for retries. It gets a message of its own. */
    if (bytes > 0) {
        sl_meter_add(&pace->passes[pass], bytes, now - read.start_ns);
        sl_meter_add(&pace->reader, bytes, now - pace->counted_until_ns);
    }
    pace->counted_until_ns = now;
    pace->reads_in_progress--;
    sl_mutex_unlock(pace->mutex);
}

struct sl_meter *sl_pace_keeper_meters(struct offload *o)
{
    return times_devices(o) ? o->pace->writes : NULL;
}

/* ---- deciding whether a device is slow ---- */

static struct sl_meter meter_since(struct sl_meter now, struct sl_meter start)
{
    return (struct sl_meter){ now.bytes - start.bytes, now.ns - start.ns };
}

/* The result is never 0. */
static uint64_t bytes_per_second(struct sl_meter m)
{
    const double speed = m.ns > 0 ? (double)m.bytes * (double)SECOND / (double)m.ns : 1e15;

    return speed < 1.0 ? 1 : speed < 1e15 ? (uint64_t)speed : (uint64_t)1e15;
}

/* Returns false until the device's current interval has lasted `interval_ns`. Then begins the next,
 * and sets *ret to the finished one. */
static bool finish_interval(struct device_pace *device, struct sl_meter now, uint64_t interval_ns,
                            struct sl_meter *ret)
{
    if (now.ns - device->start.ns < interval_ns)
        return false;
    *ret = meter_since(now, device->start);
    device->start = now;
    return true;
}

/* An interval without any bytes is a pause, which says nothing about the speed. */
static void record_interval(struct device_pace *device, struct sl_meter interval,
                            uint64_t slow_bytes_s)
{
    if (interval.bytes == 0 || bytes_per_second(interval) >= slow_bytes_s) {
        device->slow = (struct sl_meter){ 0 };
        device->slow_intervals = 0;
        return;
    }
    sl_meter_add(&device->slow, interval.bytes, interval.ns);
    device->slow_intervals++;
}

/* Returns true once for a device, and records its speed. `all_bytes` is its work for this card. */
static bool mark_if_slow(struct device_pace *device, uint64_t all_bytes)
{
    const uint64_t speed = bytes_per_second(device->slow);

    if (device->named_bytes_s > 0 || device->slow_intervals < SLOW_INTERVALS_MIN ||
        all_bytes / speed < WORK_S_MIN)
        return false;
    device->named_bytes_s = speed;
    return true;
}

static void record_card_interval(struct pace *pace)
{
    struct sl_meter interval;

    sl_mutex_lock(pace->mutex);
    if (finish_interval(&pace->card, pace->reader, INTERVAL_NS, &interval)) {
        const struct sl_meter first = meter_since(pace->passes[SL_PACE_FIRST_READ],
                                                  pace->passes_at_start[SL_PACE_FIRST_READ]),
                              second = meter_since(pace->passes[SL_PACE_SECOND_READ],
                                                   pace->passes_at_start[SL_PACE_SECOND_READ]);
        record_interval(&pace->card, bytes_per_second(second) < CACHED_BYTES_S ? interval : first,
                        SLOW_BYTES_S);
        memcpy(pace->passes_at_start, pace->passes, sizeof pace->passes);
    }
    sl_mutex_unlock(pace->mutex);
}

static bool is_network_folder(const char *disk)
{
    return strncmp(disk, "net:", 4) == 0;
}

/* Keepers on one disk slow each other down, so the disk has the sum of their speeds. The offload's
 * mutex must be locked. */
static bool is_disk_of_keeper_slow(const struct offload *o, size_t slot)
{
    const char *disk = sl_uploader_queue_status(o->uploader, slot)->location.disk;
    uint64_t speed = 0;

    for (size_t i = 0; i < o->slot_count; i++) {
        const struct device_pace *other = &o->pace->keepers[i];
        const bool shares_disk =
            i == slot ||
            (disk[0] != '\0' &&
             strcmp(disk, sl_uploader_queue_status(o->uploader, i)->location.disk) == 0);
        if (shares_disk && other->slow_intervals > 0)
            speed += bytes_per_second(other->slow);
    }
    return !is_network_folder(disk) && speed < SLOW_BYTES_S;
}

/* ---- the warnings ---- */

static unsigned megabytes_per_second(const struct device_pace *device)
{
    return device->named_bytes_s < MB ? 1 : (unsigned)((device->named_bytes_s + MB / 2) / MB);
}

static void warn_if_card_is_slow(struct offload *o)
{
    record_card_interval(o->pace);
    if (is_network_folder(o->card_location.disk) ||
        !mark_if_slow(&o->pace->card, 2 * o->identity.totals.bytes))
        return;
    sl_reporter_warn(
        o->args->reporter,
        SL_TAG("card-slow", .speed = SL_NUMBER(megabytes_per_second(&o->pace->card))),
        _("the card or its reader is slow: it reads %u MB/s\n"
          "  leave it plugged in; for the next card, try another reader, cable or port: "
          "one of them may be USB 2"),
        megabytes_per_second(&o->pace->card));
}

static void warn_if_keeper_is_slow(struct offload *o, size_t slot)
{
    struct device_pace *keeper = &o->pace->keepers[slot];
    const uint32_t bit = 1u << o->slots[slot].queue.keeper_index;
    uint32_t *named = o->args->named_slow_keepers;

    sl_mutex_lock(o->mutex);
    const bool is_slow = keeper->slow_intervals > 0 && is_disk_of_keeper_slow(o, slot);
    sl_mutex_unlock(o->mutex);
    if (!is_slow || !mark_if_slow(keeper, o->identity.totals.bytes / o->args->vault->need) ||
        (named != NULL && (*named & bit) != 0))
        return;
    if (named != NULL)
        *named |= bit;
    sl_reporter_warn(o->args->reporter,
                     SL_TAG("keeper-disk-slow", .keeper = o->slots[slot].info->alias,
                            .speed = SL_NUMBER(megabytes_per_second(keeper))),
                     _("keeper '%s' is slow: its disk writes %u MB/s\n"
                       "  leave it plugged in; for the next card, try another cable, port or disk: "
                       "one of them may be USB 2"),
                     o->slots[slot].info->alias, megabytes_per_second(keeper));
}

/* If closing files is slow, no other reader or cable would help. */
static void warn_of_slow_browser(struct offload *o)
{
    const unsigned speed = megabytes_per_second(&o->pace->browser);
    struct sl_os_space space = { 0 };

    if (o->os->space(o->os->self, sl_card_fd(o->card), &space) == 0 && space.slow_closes)
        sl_reporter_warn(o->args->reporter, SL_TAG("saving-slow", .speed = SL_NUMBER(speed)),
                         _("copying is slow: %u MB/s\n"
                           "  the browser needs a long time to save each file; another computer "
                           "may be faster"),
                         speed);
    else
        sl_reporter_warn(o->args->reporter, SL_TAG("copying-slow", .speed = SL_NUMBER(speed)),
                         _("copying is slow: %u MB/s\n"
                           "  close other programs; for the next card, try another reader, cable "
                           "or port: one of them may be USB 2"),
                         speed);
}

static void warn_if_browser_is_slow(struct offload *o)
{
    struct device_pace *browser = &o->pace->browser;
    const uint64_t total = o->identity.totals.bytes;
    struct sl_meter interval;

    if (o->card == NULL) /* The card was closed for unplugging, so the copy is complete. */
        return;
    if (o->unplug != NULL && o->unplug->is_local) /* It has no reader or cable to try. */
        return;
    sl_mutex_lock(o->mutex);
    const struct sl_meter now = { o->done_bytes, o->shown_ns };
    const uint64_t files = o->done_files;
    sl_mutex_unlock(o->mutex);
    /* The first interval starts now, after the questions and the bytes of an earlier run. */
    if (browser->start.ns == 0)
        browser->start = now;
    if (!finish_interval(browser, now, BROWSER_INTERVAL_NS, &interval))
        return;
    /* With small files, the time goes into opening them, and no device is to blame. */
    if (interval.bytes < (files - o->pace->files_at_start) * SL_METER_BYTES_MIN)
        interval.bytes = 0;
    o->pace->files_at_start = files;
    record_interval(browser, interval, SLOW_BROWSER_BYTES_S);
    /* The intervals take half a minute, so only the rest of the card counts as work. */
    if (mark_if_slow(browser, total > now.bytes ? total - now.bytes : 0))
        warn_of_slow_browser(o);
}

void sl_pace_warn_of_slow_devices(struct offload *o)
{
    struct pace *pace = o->pace;
    struct sl_meter interval;

    if (pace == NULL)
        return;
    if (pace->in_browser) {
        warn_if_browser_is_slow(o);
        return;
    }
    warn_if_card_is_slow(o);
    for (size_t i = 0; i < o->slot_count; i++)
        if (finish_interval(&pace->keepers[i], sl_meter_read(&pace->writes[i]), INTERVAL_NS,
                            &interval))
            record_interval(&pace->keepers[i], interval, SLOW_BYTES_S);
    for (size_t i = 0; i < o->slot_count; i++)
        warn_if_keeper_is_slow(o, i);
}

void sl_pace_list_slow_devices(const struct offload *o, struct sl_slow_devices *ret)
{
    if (o->pace == NULL || ret == NULL)
        return;
    *ret = (struct sl_slow_devices){ .card_bytes_s = o->pace->card.named_bytes_s };
    for (size_t i = 0; i < o->slot_count; i++) {
        if (o->pace->keepers[i].named_bytes_s == 0)
            continue;
        struct sl_slow_keeper *keeper = &ret->keepers[ret->keeper_count++];
        (void)snprintf(keeper->name, sizeof keeper->name, "%s", o->slots[i].info->alias);
        keeper->bytes_s = o->pace->keepers[i].named_bytes_s;
    }
}
