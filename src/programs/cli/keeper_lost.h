/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The command `safelight keeper lost`.
 */
#pragma once

#include "cli/cli.h"

sl_rc sl_cli_mark_keeper_lost(struct sl_cli *c, bool asked, struct sl_err *err);
sl_rc sl_cli_undo_keeper_loss(struct sl_cli *c, struct sl_err *err);
