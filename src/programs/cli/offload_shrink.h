/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The output of `offload --shrink`, as text and as JSON.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

/* Adds "shrink" and "proxies" to a card's open object, as far as they are known. */
void sl_cli_offload_shrink_json(struct sl_json_writer *writer, const struct sl_shrink *shrunk);
/* Implements --shrink --dry-run for a card that has no roll name yet. */
sl_rc sl_cli_offload_shrink_preview(struct sl_cli *c, const struct sl_offload *job,
                                    const char *card, bool measure, struct sl_err *err);
/* Names every clip without a complete small proxy, and says how to continue. */
void sl_cli_offload_shrink_print(struct sl_cli_out *o, const char *roll,
                                 const struct sl_shrink *shrunk);
