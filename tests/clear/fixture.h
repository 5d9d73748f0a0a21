/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card with FAT as a camera leaves it (fake/fat.h), looked at, judged and cleared.
 */
#pragma once

#include "check.h"
#include "clear/clear.h"
#include "crypto/secret.h"
#include "fake/fat.h"

static struct fat card;
static struct sl_reporter voice;
static const char *named = FAT_CARD; /* what a person called the card */

static const char *const NAMES[] = { "C0001",  "C0009",  "M4ROOT", "PRIVATE", "CLIP",
                                     "ascmhl", "Parisa", "take 2", "THMBNL" };

/* Deleted as a camera does it: the film stays. */
static inline void scene_delete(const char *path)
{
    CHECK_EQ(fat_unlinkat(&card, -1, path, 0), 0);
}

static inline uint64_t scene_free(void)
{
    struct sl_os_space s;

    (void)fat_space(&card, -1, &s);
    return s.free_bytes;
}

/* Clips of one camera, a list of hashes, a note with a long name at the top, and a clip that was
 * deleted on set. */
static inline void scene_new_as(bool exfat)
{
    fat_start(&card);
    card.exfat = exfat;
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0001.MP4", 1, 70000);
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0009.MP4", 9, 90000);
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0001M01.XML", 2, 300);
    fat_put(&card, "PRIVATE/M4ROOT/CLIP/C0002.MP4", 3, 5000);
    fat_put(&card, "PRIVATE/M4ROOT/THMBNL/C0001T01.JPG", 4, 4096);
    fat_put(&card, "PRIVATE/ascmhl/0001_A001.mhl", 6, 900);
    fat_put(&card, "Parisa at home, take 2.txt", 5, 64);
    scene_delete("PRIVATE/M4ROOT/CLIP/C0009.MP4");
    fat_boot(&card);
}

static inline void scene_new(void)
{
    scene_new_as(false);
}

static inline struct sl_clear_args scene_in(void)
{
    return (struct sl_clear_args){ .os = &card.os, .reporter = &voice, .card = named };
}

static inline sl_rc scene_look(struct sl_clear_snapshot *ret)
{
    const struct sl_clear_args in = scene_in();

    return sl_clear_inspect_card(&in, ret, NULL);
}

/* As an offload judges that has just found the roll safe, of a person who wants it. */
static inline enum sl_clear_refusal scene_judge(const struct sl_clear_snapshot *seen)
{
    static const struct sl_verdict safe = { .safe = true };
    struct sl_clear_facts f = seen->facts;

    f.verdict = f.recheck = &safe;
    f.same_card = f.confirmed = true;
    return sl_clear_check_all_conditions(&f);
}

static inline sl_rc scene_clear(const struct sl_clear_snapshot *seen, bool *begun)
{
    const struct sl_clear_args in = scene_in();

    return sl_clear_erase_card(&in, seen, begun, NULL);
}

/* Nothing is listed, and the raw medium holds neither film nor a name, nor a piece of one. */
static inline bool scene_is_bare(void)
{
    uint64_t at = 0, first = 0;
    char name[FAT_NAME];
    unsigned node = 0;
    bool bare = !fat_next(&card, 0, &at, &first, name, &node) && !fat_has(&card, "film");

    for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++) {
        if (fat_has(&card, NAMES[i]))
            printf("# '%s' is still found\n", NAMES[i]);
        bare &= !fat_has(&card, NAMES[i]);
    }
    return bare && scene_free() + fat_length(&card, &card.now->nodes[0]) * FAT_CLUSTER ==
                       (FAT_CLUSTERS - 2ull) * FAT_CLUSTER;
}
