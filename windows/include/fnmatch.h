/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shell patterns. The code is musl's.
 */
#pragma once

enum { FNM_PATHNAME = 1, FNM_NOESCAPE = 2, FNM_PERIOD = 4, FNM_LEADING_DIR = 8, FNM_CASEFOLD = 16 };
enum { FNM_NOMATCH = 1 };

int fnmatch(const char *pattern, const char *name, int flags);
