/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight split --batch: lists folders and reads parts of files for another program.
 */
#pragma once

#include "cli/cli.h"

/* Answers each line of standard input with a line of JSON, until an empty line. A request that
 * fails gets its error as the answer. docs/schema/split.json describes both. */
sl_rc sl_cli_split_batch(struct sl_cli *c, struct sl_err *err);
