/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `keeper add --new-set` and `keeper fill --close-set`.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

/* `job` has the options. The disks are the remaining arguments. */
sl_rc sl_cli_add_set(struct sl_cli *c, struct sl_set_add *job, struct sl_err *err);
sl_rc sl_cli_close_set(struct sl_cli *c, struct sl_err *err);
