/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the servers of `keep` and `web` in this process. safelight-serve is linked with this file.
 */
#include <sys/prctl.h>

#include "cli/serve.h"

/* Scripts and monitors look for the process by the name of the command. */
static void set_process_name_to_safelight(void)
{
    (void)prctl(PR_SET_NAME, "safelight");
}

sl_rc sl_cli_serve_keep(struct sl_cli *c, const struct sl_keep *job, struct sl_kept *ret,
                        struct sl_err *err)
{
    set_process_name_to_safelight();
    return sl_keep_serve(c->sl, job, ret, err);
}

sl_rc sl_cli_serve_web(struct sl_cli *c, const struct sl_web *job, struct sl_web_done *ret,
                       struct sl_err *err)
{
    set_process_name_to_safelight();
    return sl_web_open(c->sl, job, ret, err);
}
