/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The flags of openat2(2) that callers pass to os->open().
 */
#pragma once

#define RESOLVE_NO_XDEV       0x01
#define RESOLVE_NO_MAGICLINKS 0x02
#define RESOLVE_NO_SYMLINKS   0x04
#define RESOLVE_BENEATH       0x08
