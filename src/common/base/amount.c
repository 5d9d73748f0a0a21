/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats byte sizes and counts of shards, packs and entries, and converts Unix time to UTC.
 */
#include "base/amount.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <time.h>

#include "base/message.h"

struct sl_amount sl_amount_of(uint64_t bytes)
{
    static const char *const unit[] = { "kB", "MB", "GB", "TB", "PB", "EB" };
    struct sl_amount a;
    uint64_t tenths = bytes / 100; /* of a kB, and so on */
    size_t u = 0;

    if (bytes < 1000) {
        (void)snprintf(a.text, sizeof a.text, "%" PRIu64 " B", bytes);
        return a;
    }
    for (; tenths >= 10000 && u + 1 < sizeof unit / sizeof *unit; u++)
        tenths /= 1000;
    (void)snprintf(a.text, sizeof a.text, "%" PRIu64 ".%" PRIu64 " %s", tenths / 10 % 100000,
                   tenths % 10, unit[u]);
    return a;
}

/* `first` has its number, in the form that goes with it. */
static struct sl_count with_entries(const char *first, uint64_t entries)
{
    struct sl_count c;
    char second[48];

    (void)snprintf(second, sizeof second, N_("%" PRIu64 " entry", "%" PRIu64 " entries", entries),
                   entries);
    if (first[0] != '\0' && entries > 0)
        (void)snprintf(c.text, sizeof c.text, _("%s and %s"), first, second);
    else
        (void)snprintf(c.text, sizeof c.text, "%s",
                       first[0] != '\0' ? first
                       : entries > 0    ? second
                                        : _("nothing"));
    return c;
}

struct sl_count sl_shards_of(uint64_t shards, uint64_t entries)
{
    char first[48] = "";

    if (shards > 0)
        (void)snprintf(first, sizeof first, N_("%" PRIu64 " shard", "%" PRIu64 " shards", shards),
                       shards);
    return with_entries(first, entries);
}

struct sl_count sl_packs_of(uint64_t packs, uint64_t entries)
{
    char first[48] = "";

    if (packs > 0)
        (void)snprintf(first, sizeof first, N_("%" PRIu64 " pack", "%" PRIu64 " packs", packs),
                       packs);
    return with_entries(first, entries);
}

bool sl_utc_of(int64_t seconds, struct sl_utc *ret)
{
    time_t when = (time_t)seconds;
    struct tm tm;

    if (gmtime_r(&when, &tm) == NULL || tm.tm_year < 1 - 1900 || tm.tm_year > 9999 - 1900)
        return false;
    ret->year = (unsigned)(tm.tm_year + 1900) % 10000u; /* so that the compiler sees the widths */
    ret->month = (unsigned)(tm.tm_mon + 1) % 100u;
    ret->day = (unsigned)tm.tm_mday % 100u;
    ret->hour = (unsigned)tm.tm_hour % 100u;
    ret->minute = (unsigned)tm.tm_min % 100u;
    ret->second = (unsigned)tm.tm_sec % 100u;
    return true;
}
