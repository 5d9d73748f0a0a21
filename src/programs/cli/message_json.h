/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes message objects: the English text with its kind, values and cause
 * (docs/reference/json.md).
 */
#pragma once

#include "json/json.h"

/* Writes the fields of a message into the object that is open. */
void sl_cli_message_put_fields(struct sl_json_writer *writer, struct sl_view text,
                               const struct sl_meaning *meaning);
/* Writes a message object, or nothing if `text` is empty. `key` is NULL inside an array. */
void sl_cli_message_put(struct sl_json_writer *writer, const char *key, const char *text,
                        const struct sl_meaning *meaning);
/* Writes an array with an object for each of the messages in `texts`. */
void sl_cli_message_put_list(struct sl_json_writer *writer, const char *key, struct sl_view texts,
                             uint8_t separator, const struct sl_meaning *meanings);
