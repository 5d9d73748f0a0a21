/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The two halves of a device number.
 */
#pragma once

#define major(device)      ((unsigned)((device) >> 32))
#define minor(device)      ((unsigned)(device))
#define makedev(high, low) ((dev_t)(high) << 32 | (unsigned)(low))
