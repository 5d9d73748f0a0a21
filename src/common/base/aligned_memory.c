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

#define LARGE_PAGE ((size_t)2 << 20) /* of x86-64 and most of arm64 */

static size_t round_up(size_t bytes, size_t unit)
{
    return (bytes + unit - 1) / unit * unit;
}

void *sl_pages_new(size_t bytes)
{
    size_t align = bytes < LARGE_PAGE ? SL_PAGE_BYTES : LARGE_PAGE;

    if (bytes > SIZE_MAX - LARGE_PAGE)
        return NULL;
    void *at = aligned_alloc(align, round_up(bytes, align));
    if (at != NULL && align == LARGE_PAGE) /* a wish: without them it is only slower */
        (void)madvise(at, (bytes + LARGE_PAGE / 2) / LARGE_PAGE * LARGE_PAGE, MADV_HUGEPAGE);
    return at;
}

void *sl_pages_new_small(size_t bytes)
{
    uint8_t *at = sl_pages_new(bytes);

    if (at != NULL)
        (void)madvise(at, round_up(bytes, SL_PAGE_BYTES), MADV_NOHUGEPAGE);
    return at;
}

void sl_pages_drop(uint8_t *at, size_t bytes)
{
    const size_t before = round_up((uintptr_t)at, SL_PAGE_BYTES) - (uintptr_t)at;

    if (bytes >= before + SL_PAGE_BYTES)
        (void)madvise(at + before, (bytes - before) / SL_PAGE_BYTES * SL_PAGE_BYTES, MADV_DONTNEED);
}

void sl_pages_forget(uint8_t *at, size_t bytes)
{
    if (bytes == 0)
        return;
    explicit_bzero(at, bytes); /* the system does not wipe what it gets back */
    sl_pages_drop(at, bytes);
}

/* Packs and shards go back to the system when they are freed. Else the heap keeps them, in holes
 * that the next journey cannot use. */
void sl_pages_thrift(bool little)
{
    const int large = little ? 128 << 10 : 2 << 20;

    (void)mallopt(M_ARENA_MAX, 2); /* each takes 64 MiB of addresses, which may be limited */
    (void)mallopt(M_MMAP_THRESHOLD, large);
    (void)mallopt(M_TRIM_THRESHOLD, 2 * large); /* what glibc would choose with that */
}

void sl_pages_return(void)
{
    (void)malloc_trim(0);
}
