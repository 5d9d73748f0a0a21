/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What `sign` and `release` share: their options for signing in steps, and the text that they
 * report.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

#define SL_CLI_SIGNED_TEXT_BYTES 49153u /* TEXT-1, and a NUL */

struct sl_cli_signing {
    struct sl_sign_options options;
    char content[SL_CLI_SIGNED_TEXT_BYTES];
    bool requested;
};

/* Returns the options, with a callback that keeps the text in *signing. */
const struct sl_sign_options *sl_cli_signing_options(struct sl_cli_signing *signing);
void sl_cli_signing_json(struct sl_json_writer *writer, const struct sl_cli_signing *signing);

sl_rc sl_cli_release_make(struct sl_cli *c, struct sl_release_make *job,
                          struct sl_cli_signing *signing, struct sl_err *err);
sl_rc sl_cli_release_withdraw_or_object(struct sl_cli *c, const struct sl_release_against *job,
                                        struct sl_cli_signing *signing, bool is_objection,
                                        struct sl_err *err);
