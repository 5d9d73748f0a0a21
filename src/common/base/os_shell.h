/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The system's shell. Each system has its own implementation.
 */
#pragma once

#include "base/os.h"

/* Runs a command as the user would type it, with sh or cmd.exe. Otherwise like os->run(). */
int sl_os_shell_run(const struct sl_os *os, const char *command, struct sl_buf *out);
