/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Provides aligned memory that free() accepts, which Windows' C library (msvcrt) lacks. Also raises
 * the limit on locked memory.
 */
#include <sys/mman.h>
#include <windows.h>

#define REGION_ALIGNMENT 65536u /* VirtualAlloc() returns addresses with this alignment. */
#define LOCKED_BYTES     (16u << 20)

/* The alignment is ignored: callers ask for more than REGION_ALIGNMENT only to get Linux's huge
 * pages. */
void *aligned_alloc(size_t, size_t bytes)
{
    void *address =
        VirtualAlloc(NULL, bytes > 0 ? bytes : 1, MEM_RESERVE | MEM_COMMIT, PAGE_READWRITE);

    if (address == NULL)
        errno = ENOMEM;
    return address;
}

void __real_free(void *address);

/* Also frees memory from aligned_alloc(), which starts a VirtualAlloc() region. A block from
 * malloc() never starts one, because a heap header precedes it. */
void __wrap_free(void *address)
{
    MEMORY_BASIC_INFORMATION region;

    if (address != NULL && (uintptr_t)address % REGION_ALIGNMENT == 0 &&
        VirtualQuery(address, &region, sizeof region) != 0 && region.AllocationBase == address)
        (void)VirtualFree(address, 0, MEM_RELEASE);
    else
        __real_free(address);
}

int madvise(void *address, size_t bytes, int advice)
{
    if (advice != MADV_DONTNEED ||
        VirtualAlloc(address, bytes, MEM_RESET, PAGE_READWRITE) == NULL) {
        errno = EINVAL;
        return -1;
    }
    /* Unlocking pages that are not locked removes them from the process's resident memory (its
     * working set). */
    (void)VirtualUnlock(address, bytes);
    return 0;
}

/* A process may lock only its minimum working set, which is 200 KiB until it asks for more. Every
 * user may ask. If Windows refuses, the command warns that keys may be swapped to disk. */
__attribute__((constructor)) static void raise_memory_lock_limit(void)
{
    (void)SetProcessWorkingSetSize(GetCurrentProcess(), LOCKED_BYTES, 2 * LOCKED_BYTES);
}
