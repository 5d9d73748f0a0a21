/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Windows has no numeric user IDs, so the OS abstraction reports this one as the owner of every
 * file.
 */
#pragma once

#include_next <unistd.h>

#define getuid()  1000u
#define geteuid() 1000u
