/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the steps of `offload --unplug`, and reads the answers from standard input.
 */
#pragma once

#include "cli/cli.h"

/* An sl_unplug_ask; `ctx` is the struct sl_cli. With --json or --progress json, each step is one
 * line of JSON on standard error (docs/reference/json.md). Otherwise it is a question. */
sl_rc sl_cli_unplug_ask_step(void *ctx, const struct sl_unplug_request *request,
                             struct sl_unplug_answer *ret, struct sl_err *err);
