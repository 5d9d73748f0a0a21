/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the Windows implementation of the OS abstraction offers to the other files of this folder.
 * Paths are POSIX inside the program: E:\x is /media/E/x, and \\nas\film is //nas/film. At
 * SL_OS_CWD, a path that does not begin with a slash may also have the form that Windows uses.
 */
#pragma once

#ifndef WIN32_LEAN_AND_MEAN
#define WIN32_LEAN_AND_MEAN
#endif
#include <windows.h>

#include "base/os.h"

/* Returns the handle that a descriptor owns, or INVALID_HANDLE_VALUE with errno. */
HANDLE sl_windows_handle_from_fd(int fd);

/* Sets errno from a code of GetLastError(), and returns -1. EBUSY means that another program has
 * the file open, and ENODEV that the disk is gone. */
int sl_windows_fail_with_win32_error(DWORD code);
