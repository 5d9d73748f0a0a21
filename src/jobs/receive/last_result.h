/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the last run of `receive` found (docs/format/received.md). Other commands can then name the
 * late parcels without listing every shard. It never shows that a roll can be restored.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"

struct sl_last_result {
    struct sl_buf rolls; /* the rows of all connected folders */
    struct sl_late_parcels *late;
    size_t late_count, late_capacity;
    bool was_read;
};
void sl_last_result_clear(struct sl_last_result *last);

/* A file that is damaged or cannot be read causes a warning, and is ignored. */
void sl_last_result_load(struct sl *sl, const struct sl_production *prod,
                         struct sl_last_result *ret);
/* Returns false if no run has seen the roll as it is now. */
bool sl_last_result_find_roll(const struct sl_last_result *last, const struct sl_vault *v,
                              const struct sl_roll *roll, enum sl_arrival *ret);
/* Returns whether the roll was among the latest arrivals. */
bool sl_last_result_is_recent(const struct sl_last_result *last, const struct sl_vault *v,
                              const struct sl_roll *roll);

struct sl_receive_run;
sl_rc sl_last_result_save(const struct sl_receive_run *run, struct sl_err *err);
