/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A founding without words: the disks that are plugged in, asked for one by one, become the words
 * that init would have been given. Nothing is written here but a test file after the last yes.
 */
#pragma once

#include "cli/question.h"

#define SL_CLI_PLAN_DISKS 9u /* that are offered; more are named by words */

struct sl_cli_plan {
    struct sl_init job; /* borrows from all below */
    char production[SL_CLI_TYPED];
    char home[SL_PATH_MAX + 1u];   /* on the stick that is carried away; "": the home stays here */
    char kit[SL_PATH_MAX + 1u];    /* what stays here then */
    char second[SL_PATH_MAX + 1u]; /* the disk of its copy; "": one that is put in later */
    char keepers[SL_CLI_PLAN_DISKS][SL_PATH_MAX + 2u * SL_ALIAS_MAX + 16u];
    char trustees[SL_TRUSTEES_MAX][SL_CLI_TYPED];
    const char *keeper_at[SL_CLI_PLAN_DISKS], *trustee_at[SL_TRUSTEES_MAX];
};

/* Ask until the last yes, then test that each keeper's disk can store footage. SL_E_CANCELLED: the
 * yes was not given; SL_E_MISSING: too few disks. */
sl_rc sl_cli_plan(struct sl_cli *c, struct sl_cli_plan *ret, struct sl_err *err);

/* List the disks that are plugged in but not mounted, each with the likely reason. */
sl_rc sl_cli_explain_unmounted(struct sl_cli *c, struct sl_err *err);

/* SL_OK where a file can be written in that folder; nothing is left there. */
sl_rc sl_cli_may_write(const struct sl_os *os, const char *folder, struct sl_err *err);

/* The commands that make the kit of a plan whose home is carried away, each in a line. */
void sl_cli_plan_tell_kit(struct sl_cli *c, const struct sl_cli_plan *plan);
