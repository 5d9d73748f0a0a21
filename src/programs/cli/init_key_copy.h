/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The last steps of an interactive `init` without trustees. The home that can decrypt is on a disk
 * that will be carried away. It is copied to a second disk, and only then does this machine get its
 * kit, so that no card gets a verdict while one lost USB stick could lose the film.
 */
#pragma once

#include "cli/init_questions.h"

sl_rc sl_cli_init_distribute_keys(struct sl_cli *c, struct sl_cli_init_plan *plan,
                                  struct sl_err *err);

/* Looks for a home on a connected disk for which this machine has no kit, as an interrupted run
 * leaves it. Sets *ret if the user wants to continue with it; `plan` then holds what
 * sl_cli_init_distribute_keys() needs. */
sl_rc sl_cli_init_offer_resume(struct sl_cli *c, struct sl_cli_init_plan *plan, bool *ret,
                               struct sl_err *err);
