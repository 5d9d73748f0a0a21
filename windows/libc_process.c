/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The C library's calls about the environment and the terminal.
 */
#include <io.h>
#include <sys/ioctl.h>

#include "console.h"
#include "environment.h"

char *__wrap_getenv(const char *name)
{
    /* mingw's printf() asks for this one at every call. */
    return strcmp(name, "PRINTF_EXPONENT_DIGITS") == 0 ? NULL : sl_windows_getenv(name);
}

/* msvcrt's takes NUL for a terminal. */
int __wrap_isatty(int fd)
{
    return sl_windows_is_console((void *)_get_osfhandle(fd));
}

int ioctl(int, unsigned long request, struct winsize *ret)
{
    return request == TIOCGWINSZ && sl_windows_console_size(&ret->ws_col, &ret->ws_row) ? 0 : -1;
}
