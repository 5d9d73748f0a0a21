/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the window's web server in this process, because safelight.exe is a single file and has no
 * separate server program.
 */
#include "cli/serve.h"

sl_rc sl_cli_serve_web(struct sl_cli *c, const struct sl_web *job, struct sl_web_done *ret,
                       struct sl_err *err)
{
    return sl_web_open(c->sl, job, ret, err);
}
