/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Random-access byte arrays that may be too large for memory. A pager caches the most recently used
 * pages of all arrays that share it, and spills the rest to a temporary file. If there is no such
 * file, or once it is full, pages stay in memory. Freed memory is wiped.
 *
 * Reads and writes return no status. Once a page could not be loaded, reads return zeros and writes
 * are ignored, so call sl_pager_status() before acting on anything read. A pager is not thread-safe
 * unless it has a `lock`.
 */
#pragma once

#include "base/spill.h"

#define SL_PAGER_CACHE_BYTES      (2u << 20)
/* pages, with --low-memory while a pack is also in memory */
#define SL_PAGER_LOW_MEMORY_PAGES 128u

struct sl_pager_lock { /* a lock, for a pager that threads share */
    void (*acquire)(void *ctx), (*release)(void *ctx);
    void *ctx;
};

struct sl_pager { /* to start, set the first three fields and zero the rest; must not be moved */
    const struct sl_spill *spill; /* or NULL; may be set later; must outlive the pager */
    size_t max_cached; /* maximum pages in memory; 0: as many as fit SL_PAGER_CACHE_BYTES */
    /* or NULL; change it only while a single thread uses the pager */
    const struct sl_pager_lock *lock;
    struct sl_page *pages;
    size_t page_count, page_capacity;
    uint32_t free_lists[2];   /* free lists of data pages and of index pages: page number plus 1 */
    uint32_t file_page_count; /* page positions allocated in the file so far */
    struct sl_frame **frames;
    size_t frame_count, frame_capacity, clock_position;
    void *file;
    bool file_full;
    struct sl_err error;
};
/* Checks for earlier errors. Returns SL_E_SYSTEM if a page could not be read back or allocated. */
sl_rc sl_pager_status(const struct sl_pager *p, struct sl_err *err);
/* Lowers the limit on pages in memory. If the pager holds more than that, it spills all of them
 * immediately. */
void sl_pager_shrink(struct sl_pager *p, size_t max_cached);
/* Returns the bytes of memory that the pager uses, or will use once spilled pages are read
 * again. */
size_t sl_pager_memory_usage(const struct sl_pager *p);
/* call after clearing all its arrays; keeps the first two fields */
void sl_pager_clear(struct sl_pager *p);

struct sl_paged { /* to start empty, set `pager` and zero the rest; may be moved */
    struct sl_pager *pager;
    size_t len;
    uint32_t *pages;
    size_t count, capacity;
};
/* sl_paged_append_zeros() appends `count` zeros, and sl_paged_append() appends the given bytes.
 * Both fail if the pager has failed. */
sl_rc sl_paged_append_zeros(struct sl_paged *array, size_t count, struct sl_err *err);
sl_rc sl_paged_append(struct sl_paged *array, const void *from, size_t count, struct sl_err *err);
/* Read or write a range, which must be within the array. */
void sl_paged_read(const struct sl_paged *array, size_t at, void *to, size_t count);
void sl_paged_write(struct sl_paged *array, size_t at, const void *from, size_t count);
/* Compares the bytes at `at` with `bytes`, like memcmp(). Returns non-zero if the pager has
 * failed. */
int sl_paged_compare(const struct sl_paged *array, size_t at, struct sl_view bytes);
/* Replaces the content of *ret with `count` bytes from `at`. Fails if appending to *ret fails or
 * the pager has failed. */
sl_rc sl_paged_copy_to_buf(const struct sl_paged *array, size_t at, size_t count,
                           struct sl_buf *ret, struct sl_err *err);
/* truncates; `len` must not exceed the current length */
void sl_paged_truncate(struct sl_paged *array, size_t len);
void sl_paged_clear(struct sl_paged *array); /* keeps `pager` */
