/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * glibc's heap settings. The heap of Windows has none, and returns large blocks at once.
 */
#pragma once

#include_next <malloc.h>

#define mallopt(setting, value) ((void)(value), 0)
#define malloc_trim(bytes)      0
