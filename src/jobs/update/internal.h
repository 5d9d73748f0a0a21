/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of an update, which update.c, copy_roll.c and copy_object.c share.
 */
#pragma once

#include "base/reporter.h"
#include "pipeline/threads.h"
#include "update/stopped_rolls.h"
#include "update/update.h"

/* One worker reads a source while another writes to the target, and a third reads back. */
#define UPDATE_WORKERS 3u

/* What was found while one roll was brought to one disk. */
struct copy_result {
    uint64_t bytes;        /* written */
    bool is_unverified;    /* some object was not read past the cache */
    bool has_gaps;         /* some object is still missing */
    bool needs_member;     /* the records for such an object are missing too */
    bool lacks_lists;      /* the packing lists are damaged, so nothing was examined */
    bool moved_damaged;    /* the target had a damaged file */
    size_t unread_entries; /* of the parts that an offload gave to the target */
    uint32_t bad_sources;
    struct sl_err failure; /* of the target, or a cancellation; it ends the roll */
};

struct update_worker {
    struct sl_open_disks disks;
    uint8_t *buffer; /* for k + 1 shards */
    struct copy_result result;
};

struct update {
    const struct sl_update_args *args;
    bool is_read_back; /* the disks were unplugged, so every read counts, and no shard is rebuilt */
    const struct sl_id *only_roll; /* NULL: every roll */
    uint32_t only_read;            /* disks that are merely sources */
    struct sl_roll_index index;
    struct sl_open_disks disks;
    struct update_worker workers[UPDATE_WORKERS];
    size_t worker_count;
    uint32_t named_disks; /* those that were reported as damaged */
    bool has_warned_of_index;

    /* The current roll and disk. */
    struct sl_indexed_roll *roll;
    struct sl_stopped_roll stopped;
    bool is_stopped; /* the work is that of SHOOT-16 */
    size_t target;
    uint32_t sources;
    bool reads_are_cached; /* Windows, a browser or FUSE: reading back proves nothing yet */

    /* The current part. */
    struct sl_packing_list list;
    size_t column;        /* of the target */
    const uint8_t *heads; /* NULL: it has no supplement */
    bool was_verified;    /* an earlier update has verified it */

    struct sl_mutex *mutex; /* guards the rest */
    size_t next_pack;
    struct sl_err shard_failure;
    struct sl_progress progress;
};

/* copy_roll.c */
void sl_update_copy_roll(struct update *u, struct copy_result *ret);

/* copy_object.c. Both add their findings to w->result, and fail only if the target fails. */
sl_rc sl_update_copy_shard(const struct update *u, struct update_worker *w, size_t pack,
                           struct sl_err *err);
sl_rc sl_update_copy_entry(const struct update *u, struct update_worker *w,
                           const struct sl_supplement *supplement, struct sl_err *err);
