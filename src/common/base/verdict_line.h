/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the verdict: the last line of a run, and perhaps the only one that the user reads. It
 * begins with exactly "safe to format" or "do not format", and covers all cards together. If the
 * sources were the user's own folders and not cards, "kept" replaces "safe to format".
 */
#pragma once

#include <stdbool.h>

#define SL_ORDER_NAMES 320u /* bytes; names that do not fit are only counted */

struct sl_order_names {
    char text[SL_ORDER_NAMES];
    unsigned count, more; /* more: how many of them did not fit */
};
struct sl_order {                      /* initialise with { 0 } */
    struct sl_order_names all, unsafe; /* both cards and kept folders */
    struct sl_order_names cards, kept, uncleared;
    unsigned said_disks;
};
enum sl_order_says { SL_ORDER_NOT, SL_ORDER_SAFE_IF, SL_ORDER_SAFE };
struct sl_order_line {
    enum sl_order_says says;
    char text[3 * SL_ORDER_NAMES];
};

/* Adds a card under a name that the user knows, such as its roll. */
void sl_order_add(struct sl_order *o, const char *name, bool safe);
/* Adds a folder that is not a card. The verdict never tells the user to format its disk. */
void sl_order_keep(struct sl_order *o, const char *name, bool safe);
/* Records that a source is safe only if `said_disks` disks are what the user declared them to be.
 * The verdict states this condition. */
void sl_order_rests_on(struct sl_order *o, unsigned said_disks);

/* Records that this card should have been overwritten but was not, so footage can still be
 * recovered from it. */
void sl_order_not_cleared(struct sl_order *o, const char *name);

/* Returns the verdict. It is "safe" only if `ended_well` is set, at least one source was added, and
 * all are safe. */
struct sl_order_line sl_order_line(const struct sl_order *o, bool ended_well);
