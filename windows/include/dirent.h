/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The kinds of folder entries that the OS abstraction lists.
 */
#pragma once

enum { DT_UNKNOWN = 0, DT_DIR = 4, DT_REG = 8, DT_LNK = 10 };
