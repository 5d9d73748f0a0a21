/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a home or a kit on a connected disk when this machine has none of its own.
 */
#pragma once

#include <safelight.h>

#include "cli/question.h"

/* Called after `command` found no production here. If a home is on a connected disk and the user
 * agrees, runs `command` again with that home. If nobody can be asked, the error shows the command
 * to run. Otherwise *err is unchanged. */
sl_rc sl_cli_retry_with_plugged_home(struct sl_cli *c, const struct sl_cli_command *command,
                                     struct sl_err *err);

/* Finds the kit for offloading `card`, as sl_kit_find() does, but asks the user to choose if there
 * are several. */
sl_rc sl_cli_choose_kit(struct sl_cli *c, const char *card, char ret[SL_KIT_PATH_BYTES],
                        struct sl_err *err);

/* Sets c->at.kit as sl_cli_choose_kit() would, unless the user named a key folder, a production or
 * a kit, or the default key folder has a production. */
sl_rc sl_cli_use_default_kit(struct sl_cli *c, struct sl_err *err);
