/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes disks of the simulated machine counterfeit. Files get addresses in the order in which they
 * are written. The first `sound` bytes have memory of their own, and all later addresses share
 * `ring` bytes. So with no sound bytes the addresses wrap to the start, and with no ring the later
 * writes are dropped. Folders and the page cache are not affected.
 */
#pragma once

#include "fake/machine.h"

#define COUNTERFEIT_PAGE  4096u
#define COUNTERFEIT_PAGES 16384u

static struct counterfeit {
    size_t sound, ring, written; /* in pages */
    size_t lost;                 /* pages that were overwritten or dropped */
    struct counterfeit_page {
        unsigned node; /* 0: unused */
        unsigned at;
    } pages[COUNTERFEIT_PAGES];
} counterfeits[MACHINE_DISKS];

static const struct machine *counterfeit_machine;

static inline void counterfeit_overwrite(struct disk *d, struct counterfeit_page page,
                                         const uint8_t *bytes)
{
    struct disk_node *n = &d->nodes[page.node];
    const bool is_synced = n->kept == n->medium;

    if (is_synced)
        disk_bytes_set(&n->kept, NULL);
    disk_bytes_own(&n->medium, n->medium->len);
    if (page.at + COUNTERFEIT_PAGE <= n->medium->len)
        memmove(n->medium->at + page.at, bytes, COUNTERFEIT_PAGE);
    if (is_synced)
        disk_bytes_set(&n->kept, n->medium);
}

static inline void counterfeit_store(struct disk *d, struct disk_node *n)
{
    static const uint8_t zeros[COUNTERFEIT_PAGE];
    struct counterfeit *c = &counterfeits[d - counterfeit_machine->disks];

    for (unsigned at = 0; at + COUNTERFEIT_PAGE <= n->seen->len; at += COUNTERFEIT_PAGE) {
        const struct counterfeit_page page = { (unsigned)(n - d->nodes), at };
        if (c->written++ < c->sound)
            continue;
        struct counterfeit_page *place = &c->pages[c->ring > 0 ? c->written % c->ring : 0];
        c->lost += c->ring == 0 || place->node != 0;
        if (c->ring == 0)
            counterfeit_overwrite(d, page, zeros);
        else if (place->node != 0)
            counterfeit_overwrite(d, *place, n->seen->at + at);
        *place = page;
    }
}

/* The sizes are in MiB. What the disk already holds is in sound memory. */
static inline void counterfeit_make(struct machine *m, unsigned disk, size_t sound, size_t ring)
{
    counterfeit_machine = m;
    counterfeits[disk] = (struct counterfeit){ .sound = (sound << 20) / COUNTERFEIT_PAGE,
                                               .ring = (ring << 20) / COUNTERFEIT_PAGE };
    disk_must(counterfeits[disk].ring <= COUNTERFEIT_PAGES);
    m->disks[disk].on_flush = counterfeit_store;
}
