/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by cmd_letter.c and letter_names.c, which implement `safelight letter`.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

struct sl_cli_letter_names_args { /* the arguments of `letter names` */
    struct sl_joint_names job;
    const char *signers_file;
    bool list;
};
sl_rc sl_cli_letter_names(struct sl_cli *c, struct sl_cli_letter_names_args *args,
                          struct sl_err *err);
