/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Advice about memory: see windows/libc_memory.c.
 */
#pragma once

enum { MADV_HUGEPAGE = 1, MADV_NOHUGEPAGE, MADV_DONTNEED };

int madvise(void *address, size_t bytes, int advice);
