/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces the C library's functions for the environment and the terminal.
 */
#include <io.h>
#include <sys/ioctl.h>

#include "console.h"
#include "environment.h"

char *__wrap_getenv(const char *name)
{
    /* mingw's printf() reads this variable at every call, so the lookup is skipped. */
    return strcmp(name, "PRINTF_EXPONENT_DIGITS") == 0 ? NULL : sl_windows_getenv(name);
}

/* The isatty() of Windows' C library wrongly reports the device NUL as a terminal. */
int __wrap_isatty(int fd)
{
    return sl_windows_is_console((void *)_get_osfhandle(fd));
}

int ioctl(int, unsigned long request, struct winsize *ret)
{
    return request == TIOCGWINSZ && sl_windows_console_size(&ret->ws_col, &ret->ws_row) ? 0 : -1;
}
