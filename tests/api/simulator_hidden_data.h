/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cards of the hunt (test_in_hunt.c) that show less than they hold, until somebody mounts them as
 * they should be, or takes a better reader; and cards of which half is never read.
 */
#pragma once

#include "fake/disk.h"
#include "fake/os_fault.h"

#define HUNT_HIDDEN "CLIP/c.hid"

static inline bool hunt_card_draw(uint64_t seed, uint64_t what, uint64_t of)
{
    return fault_mix(seed * UINT64_C(0x9e3779b97f4a7c15) + what) % of == 0;
}

static inline void hunt_card_spoil(struct disk *card, uint64_t seed)
{
    if (hunt_card_draw(seed, 101, 20)) {
        disk_file(card, "CLIP", strchr(HUNT_HIDDEN, '/') + 1, 3, 900);
        disk_sync_all(card);
        card->hides = strchr(HUNT_HIDDEN, '/') + 1;
    }
    if (hunt_card_draw(seed, 102, 20)) {
        card->bad_node =
            (unsigned)disk_look(card, 0, hunt_card_draw(seed, 103, 2) ? "b" : "CLIP/a.bin");
        card->bad_until = 1 + (unsigned)(fault_mix(seed) % 800);
    }
    card->parted = hunt_card_draw(seed, 104, 30);
}

/* It takes lives more until somebody has seen to it. */
static inline bool hunt_card_is_spoilt(uint64_t seed)
{
    return hunt_card_draw(seed, 101, 20) || hunt_card_draw(seed, 102, 20);
}

static inline void hunt_card_heal(struct disk *card)
{
    card->hides = NULL;
    card->bad_until = 0;
}

static inline bool hunt_same_file(const struct disk *have, const struct disk *want,
                                  const char *path)
{
    int a = disk_look(have, 0, path), b = disk_look(want, 0, path);

    if (a < 0 || b < 0 || have->nodes[a].folder)
        return false;
    const struct disk_bytes *x = have->nodes[a].seen, *y = want->nodes[b].medium;
    return x->len == y->len && memcmp(x->at, y->at, x->len) == 0;
}

static inline bool hunt_same_card(const struct disk *have, const struct disk *want)
{
    return hunt_same_file(have, want, "CLIP/a.bin") && hunt_same_file(have, want, "b") &&
           (disk_look(want, 0, HUNT_HIDDEN) < 0 || hunt_same_file(have, want, HUNT_HIDDEN));
}
