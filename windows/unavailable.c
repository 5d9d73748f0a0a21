/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What safelight.exe cannot do. Each of these fails before any work begins, with one sentence that
 * names the alternative.
 */
#include <safelight/record.h>
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/offload_support.h"
#include "keeper/internal.h"
#include "keeper/kind_support.h"
#include "media/sandbox.h"
#include "page/app/engine/no_servers.h"

static sl_rc refuse(const char *sentence, struct sl_err *err)
{
    return sl_fail_kind(err, sl_fail(err, SL_E_REFUSED, "%s", sentence), "not-on-windows");
}

/* ---- commands ---- */

static const char *as_help(const char *sentence)
{
    static char page[512];

    (void)snprintf(page, sizeof page, "%s\n", sentence);
    return page;
}

#define UNAVAILABLE_COMMAND(name, sentence)                                                        \
    const char *sl_cli_##name##_page(void)                                                         \
    {                                                                                              \
        return as_help(sentence);                                                                  \
    }                                                                                              \
    sl_rc sl_cli_##name(struct sl_cli *, struct sl_err *err)                                       \
    {                                                                                              \
        return refuse(sentence, err);                                                              \
    }

UNAVAILABLE_COMMAND(keep, _("'keep' does not work on Windows: run the server on Linux"))
UNAVAILABLE_COMMAND(mount,
                    _("'mount' does not work on Windows: use 'safelight restore' to get the files"))

sl_rc sl_record_date(struct sl *, const struct sl_home_at *, struct sl_record_dated *,
                     struct sl_err *err)
{
    return refuse(
        _("'testimony date' does not work on Windows: get the timestamps with Safelight on Linux"),
        err);
}

/* ---- options of offload ---- */

sl_rc sl_cli_check_offload_supported(const struct sl_offload *job, struct sl_err *err)
{
    if (job->clear)
        return refuse(_("--clear does not work on Windows: offload without it, or use Safelight on "
                        "Linux to erase the card"),
                      err);
    if (job->proxies)
        return refuse(_("--proxies does not work on Windows: offload without it, or use Safelight "
                        "on Linux to make proxy clips"),
                      err);
    return SL_OK;
}

/* ---- FFmpeg, which runs only in Linux's sandbox ---- */

enum sl_cage_trouble sl_cage_try(const struct sl_os *)
{
    return SL_CAGE_FORBIDDEN;
}

const char *sl_cage_words(enum sl_cage_trouble)
{
    return _("Safelight cannot run FFmpeg safely on Windows: use Safelight on Linux for this");
}

/* ---- servers ---- */

sl_rc sl_no_servers(sl_rc rc, struct sl_err *err)
{
    const char *sentence =
        _("Safelight cannot reach servers on Windows: use keepers on disks, or Safelight on Linux");

    return rc == SL_E_REFUSED ? refuse(sentence, err) : sl_fail(err, rc, "%s", sentence);
}

sl_rc sl_keeper_check_kind_supported(const char *url, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    if (sl_keeper_kind_of(url, &kind, NULL) == SL_OK && kind != &sl_keeper_dir)
        return sl_no_servers(SL_E_REFUSED, err);
    return SL_OK;
}
