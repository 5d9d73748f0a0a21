/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interactive questions at the terminal, for commands that were given no arguments. Input is
 * echoed, Enter alone accepts the suggestion, and Ctrl-C cancels with nothing done. Secrets are
 * never asked for here.
 */
#pragma once

#include "cli/cli.h"

#define SL_CLI_TYPED 1024u /* bytes in an answer, including the NUL */

/* Returns whether a user is at the terminal to answer questions. False in scripts, in pipes and
 * with --json. */
bool sl_cli_can_ask(struct sl_cli_out *o);

/* Prints sentences to standard error. A line that is too long for the terminal is wrapped between
 * words, and keeps its indentation. */
void sl_cli_explain(struct sl_cli_out *o, const char *fmt, ...) SL_PRINTF(2, 3);

/* Reads one line from standard input, without the spaces around it. Fails like
 * sl_cli_question(). */
sl_rc sl_cli_read_line(struct sl_cli *c, char ret[SL_CLI_TYPED], struct sl_err *err);

/* Validates an answer. On failure, the error is shown and the question is asked again. A NULL
 * validator accepts anything. */
typedef sl_rc sl_cli_judge(void *who, const char *typed, struct sl_err *err);

/* Asks until the answer is valid. `proposed` is the default answer, or NULL for none. Spaces around
 * the answer are removed. Returns SL_E_CANCELLED, with *ret unchanged, if the user interrupts or
 * the terminal is gone. */
sl_rc sl_cli_question(struct sl_cli *c, const char *question, const char *proposed,
                      sl_cli_judge *judge, void *who, char ret[SL_CLI_TYPED], struct sl_err *err);

/* Asks for a text of 1 to `most` bytes that would otherwise be on the command line, and therefore
 * in the shell's history file. */
sl_rc sl_cli_ask_text(struct sl_cli *c, const char *question, size_t most, char ret[SL_CLI_TYPED],
                      struct sl_err *err);

enum sl_cli_yes { SL_CLI_YES_NOT, SL_CLI_YES_SHORT, SL_CLI_YES };
/* Returns whether `typed` is "yes" or its first letter, in English or in the user's language. */
enum sl_cli_yes sl_cli_yes_of(const char *typed);

/* Asks for the final confirmation before anything is written. Returns SL_E_CANCELLED unless the
 * user types yes or its first letter. */
sl_rc sl_cli_last_yes(struct sl_cli *c, const char *question, struct sl_err *err);

/* Parses numbers from `least` to `most`, in Persian, Arabic or ASCII digits, separated by spaces or
 * commas. Returns how many were stored in ret[0..room), or 0 if the text contains anything else or
 * repeats a number. */
size_t sl_cli_numbers(const char *typed, unsigned least, unsigned most, unsigned *ret, size_t room);
