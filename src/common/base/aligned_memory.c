/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocates aligned memory for direct I/O, and returns unused heap memory to the system.
 */
#include "base/aligned_memory.h"

#include <malloc.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define HUGE_PAGE_BYTES ((size_t)2 << 20) /* on x86-64 and most arm64 systems */

static size_t round_up(size_t bytes, size_t unit)
{
    return (bytes + unit - 1) / unit * unit;
}

void *sl_aligned_alloc(size_t bytes)
{
    size_t align = bytes < HUGE_PAGE_BYTES ? SL_PAGE_BYTES : HUGE_PAGE_BYTES;

    if (bytes > SIZE_MAX - HUGE_PAGE_BYTES)
        return NULL;
    void *at = aligned_alloc(align, round_up(bytes, align));
    /* Huge pages only improve speed, so a failure is ignored. */
    if (at != NULL && align == HUGE_PAGE_BYTES)
        (void)madvise(at, (bytes + HUGE_PAGE_BYTES / 2) / HUGE_PAGE_BYTES * HUGE_PAGE_BYTES,
                      MADV_HUGEPAGE);
    return at;
}

void *sl_aligned_alloc_small_pages(size_t bytes)
{
    uint8_t *at = sl_aligned_alloc(bytes);

    if (at != NULL)
        (void)madvise(at, round_up(bytes, SL_PAGE_BYTES), MADV_NOHUGEPAGE);
    return at;
}

void sl_aligned_release_pages(uint8_t *at, size_t bytes)
{
    const size_t unaligned = round_up((uintptr_t)at, SL_PAGE_BYTES) - (uintptr_t)at;

    if (bytes >= unaligned + SL_PAGE_BYTES)
        (void)madvise(at + unaligned, (bytes - unaligned) / SL_PAGE_BYTES * SL_PAGE_BYTES,
                      MADV_DONTNEED);
}

void sl_aligned_discard(uint8_t *at, size_t bytes)
{
    if (bytes == 0)
        return;
    explicit_bzero(at, bytes); /* The kernel does not wipe the pages that are returned to it. */
    sl_aligned_release_pages(at, bytes);
}

/* Makes malloc return freed packs and shards to the system. Otherwise they would fragment the heap,
 * with gaps that the next operation cannot use. */
void sl_memory_tune_malloc(bool low_memory)
{
    const int mmap_threshold = low_memory ? 128 << 10 : 2 << 20;

    /* Each arena takes 64 MiB of address space, which may be limited. */
    (void)mallopt(M_ARENA_MAX, 2);
    (void)mallopt(M_MMAP_THRESHOLD, mmap_threshold);
    /* By default, glibc also trims the heap at twice the mmap threshold. */
    (void)mallopt(M_TRIM_THRESHOLD, 2 * mmap_threshold);
}

void sl_memory_trim_heap(void)
{
    (void)malloc_trim(0);
}
