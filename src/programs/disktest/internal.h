/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Types and functions that the source files of the disk test share.
 */
#pragma once

#include "base/message.h"
#include "card/card.h"
#include "context/context.h"
#include "context/library_state.h"
#include "disktest/disktest.h"

#define SL_DISK_CHUNK     (1u << 20) /* bytes read or written at a time */
#define SL_DISK_TEST_FILE "data"

/* ---- contents.c ---- */

struct sl_disktest_contents {
    char root[SL_PATH_MAX + 1]; /* the root of the plugged-in disk, or else the folder itself */
    bool plugged, is_root;      /* the folder is on a plugged-in disk; it is that disk's root */
    bool has_footage;
    bool empty;                    /* no file, except those that an operating system leaves */
    char largest[SL_PATH_MAX + 1]; /* the largest file, relative to `root` */
    uint64_t largest_bytes;
};
/* Opens a folder that the user named. */
sl_rc sl_disktest_open_folder(const struct sl_os *os, const char *folder, struct sl_fd *ret,
                              struct sl_err *err);
/* Finds out what the disk of `folder`, which is open as `fd`, holds. Reads only names. */
sl_rc sl_disktest_scan_contents(struct sl *sl, const char *folder, int fd,
                                struct sl_disktest_contents *ret, struct sl_err *err);

/* ---- work_folder.c ---- */

struct sl_disktest_work { /* one disk while it is tested */
    struct sl *sl;
    const struct sl_os *os;
    const struct sl_disktest *test;
    struct sl_disktest_disk *disk;
    const char *folder;
    struct sl_disktest_facts *facts;
    uint8_t *pattern, *buffer; /* SL_DISK_CHUNK aligned bytes each */
    char name[40]; /* the work folder's name; it is random, so it also identifies the disk */
    struct sl_fd parent, dir; /* both -1 while the disk is unplugged */
};
void sl_disktest_work_clear(struct sl_disktest_work *work); /* closes both folders */
bool sl_disktest_create_work_dir(struct sl_disktest_work *work);
/* Opens the work folder, if `folder` has it. */
bool sl_disktest_open_work_dir(struct sl_disktest_work *work, const char *folder);
/* Removes the work folder, or warns that it remains. */
void sl_disktest_remove_work_dir(struct sl_disktest_work *work);
/* Creates a file in the work folder, never overwriting one. Returns a descriptor, or -1. */
int sl_disktest_create_file(const struct sl_disktest_work *work, const char *name);
/* Returns the test data of chunk `number`. No two sectors of a run are alike. */
const uint8_t *sl_disktest_make_pattern(struct sl_disktest_work *work, uint64_t number);
/* Compares the chunk at `offset` of a file with the test data of chunk `number`. If they differ,
 * errno is that of the read, or 0. */
bool sl_disktest_chunk_matches(struct sl_disktest_work *work, int fd, uint64_t offset,
                               uint64_t number);
/* Records a check as passed, or as failed with the current errno. Returns `passed`. */
bool sl_disktest_record_result(struct sl_disktest_work *work, enum sl_disktest_check check,
                               bool passed);
/* Reports progress. Returns SL_E_CANCELLED once the user has asked to stop. */
sl_rc sl_disktest_report_progress(const struct sl_disktest_work *work, const char *task,
                                  uint64_t done, uint64_t total, struct sl_err *err);

/* ---- the checks: file_calls.c, cache.c, capacity.c, pull.c ---- */

/* Leaves SL_DISK_TEST_FILE in the work folder if SL_DISK_READ_BACK passes. */
sl_rc sl_disktest_test_file_operations(struct sl_disktest_work *work, uint64_t bytes,
                                       struct sl_err *err);
/* Tests whether unbuffered reads reach the disk. It reads the first `bytes` of an open file, and
 * writes nothing. `fd` is -1 if there is no file to read. */
sl_rc sl_disktest_check_cache_bypass(struct sl_disktest_work *work, int fd, uint64_t bytes,
                                     struct sl_err *err);
/* Fills the work folder with files of `file_bytes`, and leaves them there. */
sl_rc sl_disktest_test_capacity(struct sl_disktest_work *work, uint64_t file_bytes,
                                struct sl_err *err);
sl_rc sl_disktest_test_unplug_during_write(struct sl_disktest_work *work, struct sl_err *err);
