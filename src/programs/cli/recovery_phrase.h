/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of `person` that handle the 24-word recovery phrase and the recovery record.
 */
#pragma once

#include <safelight/words.h>

#include "cli/cli.h"

struct sl_cli_typed_words { /* options about the recovery phrase */
    bool test, way_back;
    int fd; /* -1: ask at the terminal */
    const char *card;
};

/* Stores a recovery record for the production in c->at if `wanted`. Otherwise, if `asks` and there
 * is a terminal, asks the user whether to store one. */
sl_rc sl_cli_way_back(struct sl_cli *c, bool wanted, bool asks, struct sl_json_pen *pen,
                      struct sl_err *err);
/* Implements `person restore`, and prints each recovered production and the user's role in it. */
sl_rc sl_cli_come_back(struct sl_cli *c, const struct sl_back *job, struct sl_json_pen *pen,
                       struct sl_err *err);
void sl_cli_come_back_film(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_accepted *a);

/* Prints this home's recovery phrase, with advice on writing it down. */
sl_rc sl_cli_show_key_words(struct sl_cli *c, struct sl_json_pen *pen, struct sl_err *err);
sl_rc sl_cli_key_words(struct sl_cli *c, const struct sl_cli_typed_words *t,
                       struct sl_json_pen *pen, struct sl_err *err);
