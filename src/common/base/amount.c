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

struct sl_amount sl_amount_format_bytes(uint64_t bytes)
{
    static const char *const unit[] = { "kB", "MB", "GB", "TB", "PB", "EB" };
    struct sl_amount a;
    /* `tenths` counts tenths of the current unit, starting with kB. */
    uint64_t tenths = bytes / 100;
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

/* `count_text` is a formatted count such as "3 shards", or is empty. */
static struct sl_amount_count append_entry_count(const char *count_text, uint64_t entries)
{
    struct sl_amount_count c;
    char entries_text[48];

    (void)snprintf(entries_text, sizeof entries_text,
                   N_("%" PRIu64 " entry", "%" PRIu64 " entries", entries), entries);
    if (count_text[0] != '\0' && entries > 0)
        (void)snprintf(c.text, sizeof c.text, _("%s and %s"), count_text, entries_text);
    else
        (void)snprintf(c.text, sizeof c.text, "%s",
                       count_text[0] != '\0' ? count_text
                       : entries > 0         ? entries_text
                                             : _("nothing"));
    return c;
}

struct sl_amount_count sl_amount_format_objects(uint64_t shards, uint64_t entries)
{
    char text[48] = "";

    if (shards > 0)
        (void)snprintf(text, sizeof text, N_("%" PRIu64 " shard", "%" PRIu64 " shards", shards),
                       shards);
    return append_entry_count(text, entries);
}

struct sl_amount_count sl_amount_format_items(uint64_t packs, uint64_t entries)
{
    char text[48] = "";

    if (packs > 0)
        (void)snprintf(text, sizeof text, N_("%" PRIu64 " pack", "%" PRIu64 " packs", packs),
                       packs);
    return append_entry_count(text, entries);
}

bool sl_utc_from_unix(int64_t seconds, struct sl_utc *ret)
{
    time_t when = (time_t)seconds;
    struct tm tm;

    if (gmtime_r(&when, &tm) == NULL || tm.tm_year < 1 - 1900 || tm.tm_year > 9999 - 1900)
        return false;
    /* The % operations change no value. They show the compiler how many digits each field has. */
    ret->year = (unsigned)(tm.tm_year + 1900) % 10000u;
    ret->month = (unsigned)(tm.tm_mon + 1) % 100u;
    ret->day = (unsigned)tm.tm_mday % 100u;
    ret->hour = (unsigned)tm.tm_hour % 100u;
    ret->minute = (unsigned)tm.tm_min % 100u;
    ret->second = (unsigned)tm.tm_sec % 100u;
    return true;
}
