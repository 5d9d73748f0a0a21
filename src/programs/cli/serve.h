/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the servers of `keep` and `web`. They unlock no key, and their HTTP and TLS libraries should
 * not be loaded by the commands that do. So the command is linked twice: `safelight` with
 * serve_exec.c, and `safelight-serve` with serve_here.c and only these two commands.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

sl_rc sl_cli_serve_keep(struct sl_cli *c, const struct sl_keep *job, struct sl_kept *ret,
                        struct sl_err *err);
sl_rc sl_cli_serve_web(struct sl_cli *c, const struct sl_web *job, struct sl_web_done *ret,
                       struct sl_err *err);
