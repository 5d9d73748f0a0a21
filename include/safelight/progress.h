/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The progress and the speed of a long operation.
 */
#ifndef SAFELIGHT_PROGRESS_H
#define SAFELIGHT_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct sl_progress_keeper {         /* upload progress of one keeper */
    const char *alias;              /* not escaped */
    uint64_t done_bytes, all_bytes; /* bytes that it has accepted, and the total */
    uint64_t waiting_bytes; /* shards and stored entries in transit to it, or in the spool */
    bool unreachable;       /* unreachable: its data goes to the spool meanwhile */
    bool unverified;        /* it accepts data, but this machine cannot verify its copy */
};
struct sl_progress {
    const char *task; /* "offload", "restore", ... (stable identifiers) */
    uint64_t done_bytes, all_bytes;
    uint64_t done_files, all_files;
    const char *name; /* current file, may be NULL; not escaped */
    const char *roll; /* the roll being offloaded, or NULL */
    /* Progress of an offload's stages, in bytes of the card: read once; found to match the packs;
     * verified at as many keepers as "safe to format" requires. */
    uint64_t read_bytes, checked_bytes, held_bytes;
    unsigned keeper_count; /* 0: this operation uploads nothing to keepers */
    const struct sl_progress_keeper *keepers;
    /* bit i: keepers[i] is reachable but stores nothing (a full disk, for example) */
    uint32_t refusing;
    /* The part of `done_bytes` that needed no work, and so does not count towards the speed. */
    uint64_t skipped_bytes;
    /* If devices work side by side: the share of the one that may finish last. Otherwise 0. */
    uint64_t last_done_bytes, last_all_bytes;
};

/* The devices that an offload found slow, with their speeds in bytes a second. */
struct sl_slow_keeper {
    char name[65];
    uint64_t bytes_s;
};
struct sl_slow_devices {
    uint64_t card_bytes_s; /* 0: the card was not found slow */
    unsigned keeper_count;
    struct sl_slow_keeper keepers[32];
};

#endif
