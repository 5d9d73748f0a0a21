/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the stable kind and the values of an English message, so that a screen can act on it and
 * show it in any language. Messages reach the command as text, in public structs that cannot grow,
 * so they are recognised here by the beginning of their format strings.
 * tests/repository/test_message_kinds.py fails if a message is reworded without its pattern.
 */
#pragma once

#include "base/bytes.h"

#define SL_CLI_MESSAGE_VALUES_MAX 4u

/* In a pattern, {name} stands for text within one line, and {#name} for a number. A value without a
 * name is skipped. {cause} is another message. A placeholder ends where the text after it first
 * appears, or else with its line. */
struct sl_cli_message_pattern {
    const char *kind, *pattern;
};

/* Each table ends with NULL. page/ui/messages/ has a sentence for each kind. */
extern const struct sl_cli_message_pattern sl_cli_message_patterns_backup[];
extern const struct sl_cli_message_pattern sl_cli_message_patterns_footage[];
extern const struct sl_cli_message_pattern sl_cli_message_patterns_keepers[];
extern const struct sl_cli_message_pattern sl_cli_message_patterns_people[];
extern const struct sl_cli_message_pattern sl_cli_message_patterns_system[];

struct sl_cli_message_value {
    struct sl_view name, text;
    bool is_number;
};

struct sl_cli_message {
    const char *kind; /* NULL if the message is unknown */
    struct sl_cli_message_value values[SL_CLI_MESSAGE_VALUES_MAX];
    size_t value_count;
    struct sl_view cause; /* empty if there is none */
};

/* The result points into `text`. Names from a card are part of the text and can mislead this, so a
 * kind only chooses an explanation, and must never decide whether something is safe. */
struct sl_cli_message sl_cli_message_identify(struct sl_view text);
