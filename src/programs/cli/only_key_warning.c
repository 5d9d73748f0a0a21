/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The warning that `init` and `status` print while the home in use is the only key to the film.
 */
#include "base/message.h"
#include "cli/cmd.h"

void sl_cli_warn_if_only_key(struct sl_cli *c, enum sl_only_key key)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (key == SL_KEY_ELSEWHERE)
        return;
    sl_cli_format_suggested_command(c, "home abroad --out DIR", "", command);
    sl_cli_print_wrapped(
        &c->out,
        key == SL_KEY_HERE
            ? _("This key folder is the only key: if it is lost, the film is lost. "
                "Copy it to a disk (DIR) that you keep elsewhere: %s\n")
            : _("A copy of this key folder was started, but may not have finished. "
                "Without a copy, this key folder is the only key: if it is lost, the "
                "film is lost. To copy it to DIR: %s\n"),
        command);
}

const char *sl_cli_only_key_json_value(enum sl_only_key key)
{
    return key == SL_KEY_HERE ? "yes" : key == SL_KEY_PERHAPS ? "perhaps" : "no";
}
