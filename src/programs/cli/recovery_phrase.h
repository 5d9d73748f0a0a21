/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of `person` that handle the 24-word recovery phrase and the recovery record.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

struct sl_cli_recovery_args { /* options about the recovery phrase */
    bool test, store_record;
    int fd; /* -1: ask at the terminal */
    const char *contact_file;
};

/* Stores a recovery record for the production in c->at if `requested`. Otherwise, if `may_ask` and
 * there is a terminal, asks the user whether to store one. */
sl_rc sl_cli_recovery_store_record_if_wanted(struct sl_cli *c, bool requested, bool may_ask,
                                             struct sl_json_writer *writer, struct sl_err *err);
/* Implements `person restore`, and prints each recovered production and the user's role in it. */
sl_rc sl_cli_recovery_restore_person(struct sl_cli *c, const struct sl_person_restore *job,
                                     struct sl_json_writer *writer, struct sl_err *err);
void sl_cli_recovery_show_restored_access(struct sl_cli *c, struct sl_json_writer *writer,
                                          const struct sl_accepted *result);

/* Prints this home's recovery phrase, with advice on writing it down. */
sl_rc sl_cli_recovery_show_phrase(struct sl_cli *c, struct sl_json_writer *writer,
                                  struct sl_err *err);
/* Implements `person words`: shows or tests the phrase, or stores a recovery record. */
sl_rc sl_cli_recovery_run_phrase_command(struct sl_cli *c, const struct sl_cli_recovery_args *args,
                                         struct sl_json_writer *writer, struct sl_err *err);
