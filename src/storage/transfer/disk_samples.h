/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The samples of one disk (samples.h): chooses them, and reads them past the cache.
 */
#pragma once

#include "transfer/samples.h"

#define SAMPLE_EDGE_BYTES   16u
#define SAMPLE_LEVELS       24u
#define SAMPLES_PER_LEVEL   16u
#define SAMPLES_LISTED_MAX  16u
#define SAMPLES_EARLIER_MAX (SL_SAMPLES_SUGGESTED_MAX + SAMPLES_LISTED_MAX)

/* One page of an object. It is ciphertext, so its first and last bytes identify it. */
struct sl_sample {
    struct sl_object name;
    uint32_t offset; /* 0: there is no sample */
    uint8_t first[SAMPLE_EDGE_BYTES], last[SAMPLE_EDGE_BYTES];
};

/* Level n has the newest samples whose number ends in n zero bits. So the gap between two samples
 * is at most a 16th of what was written after them, however much that is. */
struct sl_sample_series {
    uint64_t count;
    struct sl_sample oldest, levels[SAMPLE_LEVELS][SAMPLES_PER_LEVEL];
};

struct sl_disk_samples {
    struct sl_sample_series shards, entries;
    struct sl_sample earlier[SAMPLES_EARLIER_MAX];
    size_t earlier_count;
    bool has_read_earlier;
};

/* From best to worst. */
enum sl_sample_result { SL_SAMPLE_SAME, SL_SAMPLE_UNREAD, SL_SAMPLE_OVERWRITTEN };

void sl_disk_samples_add_earlier(struct sl_disk_samples *d, const struct sl_object *name);
/* Adds some shards from the disk's folders, and reads all earlier samples for the first time. */
void sl_disk_samples_read_earlier(struct sl_disk_samples *d, const struct sl_os *os,
                                  struct sl_keeper *k);
void sl_disk_samples_forget_earlier(struct sl_disk_samples *d, const struct sl_object *name);
void sl_disk_samples_add_written(struct sl_disk_samples *d, const struct sl_object *name,
                                 const struct sl_view *pieces, size_t count);
enum sl_sample_result sl_disk_samples_compare(const struct sl_disk_samples *d,
                                              const struct sl_os *os, struct sl_keeper *k,
                                              enum sl_samples_extent extent);
