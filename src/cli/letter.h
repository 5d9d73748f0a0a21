/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the two files of `safelight letter` share.
 */
#pragma once

#include <safelight/joint.h>

#include "cli/cmd.h"

struct sl_cli_names { /* the words of `letter names` */
    struct sl_joint_names job;
    const char *voice;
    bool list;
};
sl_rc sl_cli_letter_names(struct sl_cli *c, struct sl_cli_names *w, struct sl_err *err);
