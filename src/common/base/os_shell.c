/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs shell commands with sh.
 */
#include "base/os_shell.h"

int sl_os_shell_run(const struct sl_os *os, const char *command, struct sl_buf *out)
{
    const char *const argv[] = { "sh", "-c", command, NULL };

    return os->run(os->self, argv, out);
}
