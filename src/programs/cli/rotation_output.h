/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports what the disks hold and which to carry, for `offload`, `send` and `status`. The
 * functions do nothing if there is no report.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

/* Without --verbose, prints how many cards a raid here would destroy. `at_risk` and `uncertain`
 * name those cards, or are "". */
void sl_cli_print_rotation_headline(struct sl_cli_out *o, const struct sl_rotation *r,
                                    const char *at_risk, const char *uncertain);
/* Prints what to do, and with --verbose the facts behind it. The commands repeat the --home and
 * --kit of this run. */
void sl_cli_print_rotation(struct sl_cli *c, const struct sl_rotation *r);
/* Prints one line: which of the disks in `candidates` are up to date, and which disks are away. */
void sl_cli_print_rotation_disks(struct sl_cli_out *o, const struct sl_rotation *r,
                                 uint32_t candidates);
/* A kit cannot recognise the disks of a later set. Says so if none of its own is connected. */
void sl_cli_print_if_kit_may_be_old(struct sl_cli *c, const struct sl_rotation *r);
/* Returns whether the keeper that a message is about is a disk that is not plugged in. */
bool sl_cli_rotation_is_about_absent_disk(const struct sl_rotation *r,
                                          const struct sl_meaning *meaning);
/* Replaces the text of an error about waiting data with one line that names the absent disks. */
void sl_cli_rotation_blame_absent_disks(const struct sl_rotation *r, struct sl_err *err);
/* Writes the key "rotation". */
void sl_cli_json_rotation(struct sl_json_writer *writer, const struct sl_rotation *r);
