/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The warning that `init`, `kit` and `status` print while the home in use is the only key to the
 * film.
 */
#include "base/say.h"
#include "cli/cmd.h"

void sl_cli_only_key(struct sl_cli *c, enum sl_only_key key)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (key == SL_KEY_ELSEWHERE)
        return;
    sl_cli_command(c, "home abroad --out DIR", "", command);
    sl_cli_sentence(&c->out,
                    key == SL_KEY_HERE
                        ? _("This home is the only key: if it is lost, so is the film. Copy it to "
                            "a disk that lies elsewhere (DIR): %s\n")
                        : _("A copy of this home was begun, and it does not know whether that was "
                            "finished. Where there is none, this home is the only key, and the "
                            "film is lost with it. To copy it (DIR): %s\n"),
                    command);
}

const char *sl_cli_only_key_word(enum sl_only_key key)
{
    return key == SL_KEY_HERE ? "yes" : key == SL_KEY_PERHAPS ? "perhaps" : "no";
}
