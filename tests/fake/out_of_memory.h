/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A want of memory on demand, for the one program that includes this: from want_begin() until
 * want_end() whoever asks for so many bytes at once, or more, gets none. A sanitizer has an
 * allocator of its own: there want_begin() skips the case and says so.
 */
#pragma once

#include <stdbool.h>

#include "check.h"

static size_t want_bytes = SIZE_MAX;

#ifdef CHECK_SANITIZED
static inline bool want_begin(size_t bytes)
{
    (void)bytes;
    check_skip("a sanitizer has an allocator of its own");
    return false;
}
#else
void *libc_malloc(size_t bytes) __asm__("__libc_malloc");
void *libc_calloc(size_t count, size_t bytes) __asm__("__libc_calloc");

void *malloc(size_t bytes)
{
    return bytes < want_bytes ? libc_malloc(bytes) : NULL;
}

void *calloc(size_t count, size_t bytes)
{
    size_t all = 0;

    return !__builtin_mul_overflow(count, bytes, &all) && all < want_bytes
               ? libc_calloc(count, bytes)
               : NULL;
}

static inline bool want_begin(size_t bytes)
{
    want_bytes = bytes;
    return true;
}
#endif

static inline void want_end(void)
{
    want_bytes = SIZE_MAX;
}
