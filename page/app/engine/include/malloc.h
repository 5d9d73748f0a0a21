/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * emscripten's allocator has malloc_trim(), but its header does not declare it.
 */
#pragma once

#include_next <malloc.h>

#define M_ARENA_MAX (-8) /* as in glibc; mallopt() ignores it here */

int malloc_trim(size_t pad);
