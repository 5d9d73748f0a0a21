/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Erases and tests an empty card or disk: fills its free space, verifies every byte, and removes
 * its own files (docs/reference/erasing.md). It needs no key.
 */
#pragma once

#include <safelight.h>

enum sl_erase_step {
    /* Only in a browser, before the fill. They show that the folder is on a card, and is empty. */
    SL_ERASE_FIRST_PULL,
    SL_ERASE_FIRST_PLUG,
    SL_ERASE_LIST,
    /* Before the read-back, if the cache cannot be bypassed. */
    SL_ERASE_PULL,
    SL_ERASE_PLUG,
    SL_ERASE_REMOVE,
};

struct sl_erase_plan {
    uint64_t bytes;   /* that will be written or kept; 0: unknown */
    bool is_resumed;  /* an earlier run was interrupted */
    bool must_unplug; /* as far as that is known without writing */
};

struct sl_erase {
    const char *folder;
    uint64_t label_bytes; /* the size on its label, or 0 */
    bool only_test;       /* also accept a file system that would keep some of the old data */
    /* Called before anything is written. A failure ends the job. */
    sl_rc (*confirm)(void *ctx, const struct sl_erase_plan *plan, struct sl_err *err);
    /* The job then waits until it sees the step done. */
    void (*instruct)(void *ctx, enum sl_erase_step step);
    void *ctx;
};

/* Checks that the volume may be filled. Writes nothing. */
sl_rc sl_erase_inspect(struct sl *sl, const struct sl_erase *job, struct sl_erase_plan *ret,
                       struct sl_err *err);
/* Returns SL_OK only after the read-back. *ret: the bytes that were written and verified. */
sl_rc sl_erase_volume(struct sl *sl, const struct sl_erase *job, uint64_t *ret, struct sl_err *err);
