/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The JSON output of `offload`; docs/schema/offload.json describes the keys.
 */
#pragma once

#include "cli/cli.h"

/* Adds a card's verdict and counts to the open object. Without a verdict, it adds only the reason
 * code of `outcome`, if there is one. */
void sl_cli_offload_json_result(struct sl_json_writer *writer, const struct sl_verdict *v,
                                const struct sl_unplugged *unplugged,
                                const struct sl_slow_devices *slow, const struct sl_err *outcome);
/* Adds a card's path, roll, result and exit code to the open object. */
void sl_cli_offload_json_card(struct sl_json_writer *writer, const struct sl_queued *card,
                              const struct sl_verdict *v, const struct sl_unplugged *unplugged,
                              const struct sl_slow_devices *slow, const struct sl_err *outcome);
/* Adds whether the card was overwritten, if that was requested. */
void sl_cli_offload_json_card_overwrite(struct sl_json_writer *writer,
                                        const struct sl_cleared *cleared);
/* Writes the key "unfinished_times". */
void sl_cli_offload_json_unfinished_times(struct sl_json_writer *writer, const int64_t *times,
                                          unsigned count);
