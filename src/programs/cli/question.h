/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interactive questions at the terminal, for commands that were given no arguments. Input is
 * echoed, Enter alone accepts the suggestion, and Ctrl-C cancels with nothing done. Secrets are
 * never asked for here.
 */
#pragma once

#include "cli/cli.h"

#define SL_CLI_ANSWER_BYTES 1024u /* bytes in an answer, including the NUL */

/* Returns whether a user is at the terminal to answer questions. False in scripts, in pipes and
 * with --json. */
bool sl_cli_can_ask(struct sl_cli_out *o);

/* Prints sentences to standard error. A line that is too long for the terminal is wrapped between
 * words, and keeps its indentation. */
void sl_cli_print_wrapped_stderr(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);

/* Reads one line from standard input, without the spaces around it. Fails like
 * sl_cli_ask(). */
sl_rc sl_cli_read_line(struct sl_cli *c, char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err);

/* Validates an answer. On failure, the error is shown and the question is asked again. A NULL
 * validator accepts anything. */
typedef sl_rc sl_cli_validator(void *ctx, const char *typed, struct sl_err *err);

/* Asks until the answer is valid. `default_answer` may be NULL. Spaces around the answer are
 * removed. Returns SL_E_CANCELLED, with *ret unchanged, if the user interrupts or the terminal is
 * gone. */
sl_rc sl_cli_ask(struct sl_cli *c, const char *question, const char *default_answer,
                 sl_cli_validator *validate, void *ctx, char ret[SL_CLI_ANSWER_BYTES],
                 struct sl_err *err);

/* Asks for a text of 1 to `max` bytes that would otherwise be on the command line, and therefore in
 * the shell's history file. */
sl_rc sl_cli_ask_text(struct sl_cli *c, const char *question, size_t max,
                      char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err);

enum sl_cli_answer { SL_CLI_ANSWER_OTHER, SL_CLI_ANSWER_SHORT_YES, SL_CLI_ANSWER_YES };
/* Returns whether `typed` is "yes" or its first letter, in English or in the user's language. */
enum sl_cli_answer sl_cli_parse_yes(const char *typed);

/* Asks for the final confirmation before anything is written. Returns SL_E_CANCELLED unless the
 * user types yes or its first letter. */
sl_rc sl_cli_require_short_yes(struct sl_cli *c, const char *question, struct sl_err *err);

/* Parses numbers from `min` to `max`, in Persian, Arabic or ASCII digits, separated by spaces or
 * commas. Returns how many were stored in ret[0..capacity), or 0 if the text contains anything else
 * or repeats a number. */
size_t sl_cli_parse_number_list(const char *typed, unsigned min, unsigned max, unsigned *ret,
                                size_t capacity);
