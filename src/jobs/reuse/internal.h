/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State shared by the steps of the search for files that earlier rolls already hold (reuse.h
 * lists the steps).
 */
#pragma once

#include "journal/load.h"
#include "journal/rollback_check.h"
#include "reuse/reuse.h"

struct card_size { /* a file size that occurs on the card */
    uint64_t size, files;
};

struct known { /* a complete file in an earlier roll */
    uint64_t size;
    uint64_t name;                   /* hash of its path; only selects the first candidate */
    uint8_t sha256[SL_SHA256_BYTES]; /* as recorded; only selects candidates */
    uint32_t age;                    /* the newest is 0 */
    uint32_t first, count;           /* its range in the `extents` of struct finding */
};

struct wanted { /* a range of a card file that an old pack is expected to hold */
    struct sl_earlier_extent at;
    uint8_t sha256[SL_SHA256_BYTES]; /* hash of that range on the card */
    uint32_t proved; /* keepers at which the pack is verified; 0 until its content matched */
};

struct finding {
    const struct sl_earlier_in *in;
    struct sl_reporter voice; /* reporter for reads from keepers; stops them at the deadline */
    uint64_t until_ns;
    struct sl_journal *journal;
    size_t files_max, extents_max;
    struct card_size *sizes;
    size_t size_count, size_room;
    struct known *known; /* sorted by size and name, newest first */
    size_t known_count, known_room;
    struct sl_earlier_extent *extents; /* extents of the known files */
    size_t extent_count, extent_room;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* hashes of the parts' entries */
    size_t part_count, part_room;
    struct sl_earlier_file *files; /* matched files of the card; their extents are in `wanted` */
    size_t file_count, file_room;
    struct wanted *wanted;
    size_t wanted_count, wanted_room;
    uint64_t done, all; /* progress, in bytes */
};

/* Discards a message. Problems during the search need no attention, because the files are simply
 * sent. */
void sl_earlier_hush(void *who, enum sl_level level, const char *text);

/* candidates.c */
/* Called for each file of the card that could be in an earlier roll, with its index in the walk. */
typedef sl_rc sl_earlier_each(struct finding *f, void *who, uint64_t number,
                              const struct sl_card_item *item, struct sl_err *err);
sl_rc sl_earlier_walk(struct finding *f, sl_earlier_each *each, void *who, struct sl_err *err);
sl_rc sl_earlier_sizes(struct finding *f, struct sl_err *err); /* collects the card's file sizes */
sl_rc sl_earlier_known(struct finding *f, struct sl_err *err);
uint64_t sl_earlier_name(struct sl_view path);

/* match.c */
sl_rc sl_earlier_match(struct finding *f, struct sl_err *err);

/* check_old_packs.c: fills `proved` in each element of `wanted`, removes from `files` those that
 * too few keepers hold, and sets *proved to the keepers that hold all remaining files. */
sl_rc sl_earlier_prove(struct finding *f, uint32_t *proved, struct sl_err *err);
