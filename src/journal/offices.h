/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who is maker and who are trustees, once orders of trustees are there (docs/format/order.md). It
 * follows from the entries that a reader has, whatever their dates and whoever showed them first.
 *
 * Makers, orders and quorums are known here by numbers, and sets of them are bits. No I/O.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SL_MAKERS_MAX  32u /* keys that are or were a maker's */
#define SL_ORDERS_MAX  64u /* orders that count */
#define SL_QUORUMS_MAX 32u /* in the chain, with the founding's */

struct sl_ordered {  /* one order */
    bool trustees;   /* for new trustees; else for a maker */
    uint8_t maker;   /* whom an order for a maker names */
    uint32_t makers; /* every maker there was: instead of whom, or beside the trustees */
    uint32_t yes[SL_QUORUMS_MAX]; /* trustees of each quorum who said yes; bit i is number i */
};

struct sl_heirs {                    /* one quorum; the first is the founding's */
    uint8_t order;                   /* that named its trustees; nothing for the founding's */
    uint8_t need;                    /* of its trustees order something */
    uint32_t handed[SL_QUORUMS_MAX]; /* trustees of each quorum who handed over to this block */
};

/* Maker 0 is the founding's. */
struct sl_offices_in {
    struct sl_ordered orders[SL_ORDERS_MAX];
    struct sl_heirs quorums[SL_QUORUMS_MAX];
    size_t order_count, quorum_count;
    uint32_t takes_back[SL_MAKERS_MAX]; /* whom each maker took back */
};

struct sl_offices {
    uint32_t makers; /* today */
    uint32_t ended;  /* were makers; what they said counts as far as who took them back listed it */
    uint32_t quorums, quorums_ever;   /* in force today, and today or before */
    uint64_t orders;                  /* for makers, that count */
    uint32_t counted[SL_QUORUMS_MAX]; /* ORDER-4: makers for whom an order of that quorum counts */
};

/* ORDER-3 to ORDER-5 and DEAL-7. */
void sl_offices_judge(const struct sl_offices_in *in, struct sl_offices *ret);
