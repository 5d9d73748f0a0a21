/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A summary of a roll's files, which shows whether another roll makes it superfluous.
 */
#pragma once

#include "production/production.h"

struct sl_roll_keys {
    uint64_t *at;
    size_t count, capacity;
};
struct sl_roll_content {
    struct sl_roll_keys needed;  /* what a later roll must offer, to replace this one */
    struct sl_roll_keys offered; /* sorted */
    bool is_listed;              /* all its known manifests were read */
    bool is_whole;               /* it has everything that was on its card */
};
void sl_roll_content_clear(struct sl_roll_content *content);

/* A manifest that cannot be fetched is no failure. The caller clears *ret in any case. */
sl_rc sl_roll_content_read(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                           const struct sl_roll *roll, struct sl_roll_content *ret,
                           struct sl_err *err);
/* Returns whether `later` is whole, and has every file of `earlier`. */
bool sl_roll_content_replaces(const struct sl_roll_content *later,
                              const struct sl_roll_content *earlier);
