/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of the disk test share.
 */
#pragma once

#include "base/message.h"
#include "card/card.h"
#include "context/context.h"
#include "context/library_state.h"
#include "disktest/disktest.h"

#define SL_DISK_PIECE     (1u << 20) /* read and written at a time */
#define SL_DISK_TEST_FILE "data"

/* ---- contents.c ---- */

struct sl_disk_contents {
    char top[SL_PATH_MAX + 1]; /* the root of the plugged-in disk, or else the folder itself */
    bool plugged, is_root;     /* the folder is on a plugged-in disk; it is that disk's root */
    bool footage;
    bool empty;                    /* no file, except those that an operating system leaves */
    char largest[SL_PATH_MAX + 1]; /* the largest file, relative to `top` */
    uint64_t largest_bytes;
};
/* Opens a folder that the user named. */
sl_rc sl_disk_open(const struct sl_os *os, const char *folder, struct sl_fd *ret,
                   struct sl_err *err);
/* Finds out what the disk of `folder`, which is open as `fd`, holds. Reads only names. */
sl_rc sl_disk_contents(struct sl *sl, const char *folder, int fd, struct sl_disk_contents *ret,
                       struct sl_err *err);

/* ---- work_folder.c ---- */

struct sl_disk_work { /* one disk while it is tested */
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_disk_test *test;
    const char *folder;
    struct sl_disk_facts *facts;
    uint8_t *pattern, *buffer; /* SL_DISK_PIECE aligned bytes each */
    char name[40];             /* of the work folder; random, so it also identifies the disk */
    struct sl_fd parent, dir;  /* both -1 while the disk is unplugged */
};
void sl_disk_work_clear(struct sl_disk_work *w); /* closes both folders */
bool sl_disk_work_create(struct sl_disk_work *w);
/* Opens the work folder, if `folder` has it. */
bool sl_disk_work_open(struct sl_disk_work *w, const char *folder);
/* Removes the work folder, or warns that it remains. */
void sl_disk_work_remove(struct sl_disk_work *w);
/* Creates a file in the work folder, never overwriting one. Returns a descriptor, or -1. */
int sl_disk_work_file(const struct sl_disk_work *w, const char *name);
/* Returns the test data of piece `number`. No two sectors of a run are alike. */
const uint8_t *sl_disk_pattern(struct sl_disk_work *w, uint64_t number);
/* Records a check as passed, or as failed with the current errno. Returns `passed`. */
bool sl_disk_record(struct sl_disk_work *w, enum sl_disk_check check, bool passed);
/* Reports progress. Returns SL_E_CANCELLED once the user has asked to stop. */
sl_rc sl_disk_progress(const struct sl_disk_work *w, const char *task, uint64_t done, uint64_t all,
                       struct sl_err *err);

/* ---- the checks: file_calls.c, cache.c, pull.c ---- */

/* Leaves SL_DISK_TEST_FILE in the work folder if SL_DISK_READ_BACK passes. */
sl_rc sl_disk_try_calls(struct sl_disk_work *w, uint64_t bytes, struct sl_err *err);
/* Only reads the first `bytes` of an open file. `fd` is -1 if there is no file to read. */
sl_rc sl_disk_try_cache(struct sl_disk_work *w, int fd, uint64_t bytes, struct sl_err *err);
sl_rc sl_disk_try_pull(struct sl_disk_work *w, struct sl_err *err);
