/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats sizes and counts for display, and splits Unix time into a UTC date.
 */
#pragma once

#include <stdbool.h>
#include <stdint.h>

struct sl_amount {
    char text[24];
};

/* Formats a size as "0 B", "999 B", "1.2 kB" or "34.5 GB". Uses powers of 1000, as disk
 * manufacturers do, and truncates instead of rounding. */
struct sl_amount sl_amount_format_bytes(uint64_t bytes);

/* A formatted count of shards or packs, and of entries: "3 shards and 1 entry". Zero counts are
 * omitted: "1 entry", "nothing". */
struct sl_amount_count {
    char text[120];
};
struct sl_amount_count sl_amount_format_objects(uint64_t shards, uint64_t entries);
struct sl_amount_count sl_amount_format_items(uint64_t packs, uint64_t entries);

/* Unix time as year, month (1..12), day, hour, minute and second in UTC. sl_utc_from_unix() returns
 * false and leaves *ret unchanged for years before 1 or after 9999, which do not fit four
 * digits. */
struct sl_utc {
    unsigned year, month, day, hour, minute, second;
};
bool sl_utc_from_unix(int64_t seconds, struct sl_utc *ret);
