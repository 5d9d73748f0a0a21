/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints how much of the film is abroad, as text and as JSON.
 */
#pragma once

#include <safelight/abroad.h>

#include "cli/output.h"

/* For `status`: the dated count, and never the answer (WRAP-6). */
void sl_cli_print_count_abroad(struct sl_cli_out *o, const struct sl_wrap_count *count);
void sl_cli_json_count_abroad(struct sl_json_writer *writer, const struct sl_wrap_count *count);

/* For the sender, who has entered a message. */
void sl_cli_show_answer_abroad(struct sl_cli_out *o, struct sl_json_writer *writer,
                               const struct sl_wrap *wrap);

/* For the receiver, who has read the keepers. */
void sl_cli_print_keepers_read(struct sl_cli_out *o, const struct sl_wrap_reading *reading);
void sl_cli_json_keepers_read(struct sl_json_writer *writer, const struct sl_wrap_reading *reading);
