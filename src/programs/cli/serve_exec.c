/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces `safelight` with safelight-serve, which reads the same command line again. argv[0] stays
 * the same, so the window still runs its commands in `safelight`.
 */
#include "base/message.h"
#include "cli/serve.h"
#include "cli/signals.h"
#include "sandbox/programs.h"

static sl_rc exec_server(struct sl_cli *c, struct sl_err *err)
{
    /* c->argv has been advanced past the program's name and the options before the command. */
    const int skipped = c->args_before_command + 1;

    sl_cli_signals_block(true);
    const sl_rc rc =
        sl_cli_signals_stop_requested()
            ? sl_fail(err, SL_E_CANCELLED, _("interrupted"))
            : sl_program_exec_helper("safelight-serve", c->argc + skipped, c->argv - skipped, err);
    sl_cli_signals_block(false);
    return rc;
}

sl_rc sl_cli_serve_keep(struct sl_cli *c, const struct sl_keep *, struct sl_kept *,
                        struct sl_err *err)
{
    return exec_server(c, err);
}

sl_rc sl_cli_serve_web(struct sl_cli *c, const struct sl_web *, struct sl_web_done *,
                       struct sl_err *err)
{
    return exec_server(c, err);
}
