/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * <windows.h> without the macros that take ordinary words, which our headers use as names.
 */
#pragma once

#include_next <windows.h>

#undef far
#undef near
#undef small
#undef FAR
#undef NEAR
#define FAR
#define NEAR
