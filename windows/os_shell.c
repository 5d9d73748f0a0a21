/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Windows implementation of base/os_shell.h.
 */
#include "base/os_shell.h"

#include <wchar.h>

#include "os_internal.h"

#define SHELL L"\\cmd.exe"

int sl_os_shell_run(const struct sl_os *, const char *command, struct sl_buf *out)
{
    /* With /s, cmd.exe removes the outer quotation marks and takes the rest as it was typed. */
    wchar_t program[MAX_PATH + ARRAYSIZE(SHELL)],
        line[NT_COMMAND_LINE_MAX] = L"cmd.exe /d /s /c \"";
    const size_t folder_len = GetSystemDirectoryW(program, MAX_PATH), len = wcslen(line);

    if (folder_len == 0 || folder_len >= MAX_PATH)
        return nt_fail_with_errno(ENOENT);
    wmemcpy(program + folder_len, SHELL, ARRAYSIZE(SHELL));
    if (nt_to_wide(sl_view_of(command), line + len, ARRAYSIZE(line) - len - 1) < 0)
        return -1;
    line[wcslen(line)] = L'"';
    return nt_run_command_line(program, line, out);
}
