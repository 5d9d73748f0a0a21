/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Aligned memory for direct I/O, which bypasses the page cache. The kernel splits a direct read or
 * write wherever physical memory is not contiguous, and many disks accept at most 254 pages per
 * request. With huge pages, a shard reaches the disk in a fifth of the requests.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* alignment of addresses and lengths that satisfies O_DIRECT everywhere */
#define SL_PAGE_BYTES 4096u

struct sl_aligned_memory { /* a borrowed region of aligned memory */
    uint8_t *at;
    size_t bytes; /* a multiple of SL_PAGE_BYTES */
};

/* Allocates `bytes` of memory, aligned to at least SL_PAGE_BYTES, in huge pages if available. The
 * caller passes it to free(). Returns NULL if out of memory. */
void *sl_aligned_alloc(size_t bytes);

/* Like sl_aligned_alloc() without huge pages, so that memory is committed and released in units of
 * 4 KiB instead of 2 MiB. */
void *sl_aligned_alloc_small_pages(size_t bytes);

/* Releases the physical pages of any heap range that held no secret. Its content may be lost. */
void sl_aligned_release_pages(uint8_t *at, size_t bytes);
/* Zeroes any heap range and releases its physical pages until it is used again. */
void sl_aligned_discard(uint8_t *at, size_t bytes);

/* Tunes how malloc returns memory to the system; call it from main(). With `low_memory`, malloc
 * returns as much as possible, at the cost of more system calls. */
void sl_memory_tune_malloc(bool low_memory);
/* Returns free heap memory to the system after many small frees, so that packs can use it. */
void sl_memory_trim_heap(void);
