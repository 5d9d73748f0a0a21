/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * emscripten's allocator has malloc_trim(), but its header does not declare it.
 */
#pragma once

#include_next <malloc.h>

int malloc_trim(size_t pad);
