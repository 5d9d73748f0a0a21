/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * User numbers. Windows has none: the OS table reports this one as the owner of every file.
 */
#pragma once

#include_next <unistd.h>

#define getuid()  1000u
#define geteuid() 1000u
