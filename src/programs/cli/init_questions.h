/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interactive `init`: asks what each connected disk is for, and builds the arguments that `init`
 * would otherwise be given. It writes nothing except a test file, after the final confirmation.
 */
#pragma once

#include "cli/question.h"

#define SL_CLI_INIT_DISKS_MAX SL_KEEPERS_MAX /* in a menu */

struct sl_cli_init_plan {
    struct sl_init job; /* points into the members below */
    char production[SL_CLI_ANSWER_BYTES];
    char home[SL_PATH_MAX + 1u]; /* on the stick that is carried away; "": the home stays here */
    char kit[SL_PATH_MAX + 1u];  /* the kit that stays here in that case */
    char copy_disk[SL_PATH_MAX + 1u]; /* the disk for the home's copy; "": plugged in later */
    char keepers[SL_CLI_INIT_DISKS_MAX][SL_PATH_MAX + 2u * SL_ALIAS_MAX + 16u];
    char trustees[SL_TRUSTEES_MAX][SL_CLI_ANSWER_BYTES];
    const char *keeper_args[SL_CLI_INIT_DISKS_MAX], *trustee_args[SL_TRUSTEES_MAX];
};

/* Asks all questions up to the final confirmation, then tests that each keeper's disk can store
 * footage. Returns SL_E_CANCELLED if the user did not confirm, and SL_E_MISSING if there are too
 * few disks. */
sl_rc sl_cli_init_ask_plan(struct sl_cli *c, struct sl_cli_init_plan *ret, struct sl_err *err);

/* Lists the disks that are plugged in but not mounted, each with the likely reason. */
sl_rc sl_cli_init_print_unmounted_disks(struct sl_cli *c, struct sl_err *err);
/* Returns false for a built-in disk or a possible cloud drive, which no question may suggest. */
struct sl_plugged;
bool sl_cli_init_is_external(const struct sl_plugged *disk);

/* Returns SL_OK if a file can be written in `folder`. Leaves nothing there. */
sl_rc sl_cli_init_check_writable(const struct sl_os *os, const char *folder, struct sl_err *err);

/* Prints the commands, one per line, that make the kit for a plan whose home is carried away. */
void sl_cli_init_print_kit_commands(struct sl_cli *c, const struct sl_cli_init_plan *plan);
