/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keep`: runs the append-only keeper server. It is separate from keep.c, so that only a
 * program that serves needs libmicrohttpd.
 */
#include <stdio.h>

#include "base/message.h"
#include "context/library_state.h"
#include "keepd/keepd.h"

#define TICK_MS 200u

static void warn_of_disk_errors(struct sl *sl, struct sl_keepd *server, uint64_t count)
{
    struct sl_err cause;

    sl_warn(sl, NULL, _("a read or write failed on the keeper's disk (failures so far: %llu)"),
            (unsigned long long)count);
    if (sl_keepd_take_read_error(server, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
}

sl_rc sl_keep_serve(struct sl *sl, const struct sl_keep *job, struct sl_kept *ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(keepd) *server = NULL;
    struct sl_keepd_state state = { 0 };
    char page_url[SL_KEEPD_PAGE_URL_TEXT] = "";

    if (job->root == NULL || job->listen == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the storage folder and the address to listen on: --root DIR "
                         "--listen ADDR:PORT"));
    SL_TRY(sl_keepd_start(sl->os, job->root, job->listen, job->quota, &server, err));
    sl_keepd_get_status(server, &state);
    sl_warn_if_memory_unlocked(sl);
    if (state.disk_errors > 0)
        warn_of_disk_errors(sl, server, state.disk_errors);
    sl_log(sl, SL_LEVEL_INFO,
           N_("keeper server running at %s: %llu object so far; stop with Ctrl-C or SIGTERM",
              "keeper server running at %s: %llu objects so far; stop with Ctrl-C or SIGTERM",
              state.objects),
           state.address, (unsigned long long)state.objects);
    if (state.as_root)
        sl_warn(
            sl, NULL,
            _("the server is running as root and does not need to: an ordinary account is safer"));
    if (state.in_memory)
        sl_warn(sl, NULL,
                _("the keeper's folder is on a RAM disk: a power cut will erase everything in it"));

    /* A service's output goes to the system log, which must not contain the secret address. In that
     * case, print only the command that shows the address. */
    if (job->show_page) {
        SL_TRY(sl_keepd_get_status_page_url(sl->os, job->root, page_url, err));
        sl_log(sl, SL_LEVEL_INFO,
               _("this keeper's status page, for a browser on this machine (keep its address "
                 "secret):\n"
                 "  %s"),
               page_url);
        sl_wipe(page_url, sizeof page_url);
    } else {
        sl_log(sl, SL_LEVEL_INFO,
               _("to see the secret address of the keeper server's status page: safelight keep "
                 "page --root DIR"));
    }

    /* The server runs until the user or the system stops it. */
    uint64_t reported_errors = state.disk_errors;
    while (sl_check_cancelled(sl, NULL) == SL_OK) {
        sl->os->sleep_ms(sl->os->self, TICK_MS);
        sl_keepd_run_periodic_checks(server);
        sl_keepd_get_status(server, &state);
        if (state.disk_errors > reported_errors)
            warn_of_disk_errors(sl, server, state.disk_errors);
        reported_errors = state.disk_errors;
    }
    *ret = (struct sl_kept){ .objects = state.objects,
                             .bytes = state.used,
                             .disk_errors = state.disk_errors };
    (void)snprintf(ret->where, sizeof ret->where, "%s", state.address);
    return SL_OK;
}
