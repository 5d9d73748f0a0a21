/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stubs for the features that safelight.exe lacks. Each fails before any work begins, with one
 * sentence that names the alternative.
 */
#include <safelight.h>
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/offload_support.h"
#include "keeper/internal.h"
#include "keeper/kind_support.h"
#include "media/sandbox.h"
#include "page/app/engine/no_servers.h"

static sl_rc fail_not_on_windows(const char *sentence, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_CODE("not-on-windows"), "%s", sentence);
}

/* ---- commands that do not work on Windows ---- */

static const char *copy_with_trailing_newline(const char *sentence)
{
    static char help[512];

    (void)snprintf(help, sizeof help, "%s\n", sentence);
    return help;
}

#define UNAVAILABLE_COMMAND(name, sentence)                                                        \
    const char *sl_cmd_##name##_help(void)                                                         \
    {                                                                                              \
        return copy_with_trailing_newline(sentence);                                               \
    }                                                                                              \
    sl_rc sl_cmd_##name(struct sl_cli *, struct sl_err *err)                                       \
    {                                                                                              \
        return fail_not_on_windows(sentence, err);                                                 \
    }

UNAVAILABLE_COMMAND(keep, _("'keep' does not work on Windows: run the server on Linux"))
UNAVAILABLE_COMMAND(mount,
                    _("'mount' does not work on Windows: use 'safelight restore' to get the files"))

sl_rc sl_timestamp_testimony(struct sl *, const struct sl_key_location *, struct sl_timestamped *,
                             struct sl_err *err)
{
    return fail_not_on_windows(
        _("'testimony date' does not work on Windows: get the timestamps with Safelight on Linux"),
        err);
}

/* ---- refusing the offload options that do not work on Windows ---- */

sl_rc sl_cli_offload_check_supported(const struct sl_offload *job, struct sl_err *err)
{
    if (job->clear)
        return fail_not_on_windows(
            _("--clear does not work on Windows: offload without it, or use Safelight on "
              "Linux to erase the card"),
            err);
    if (job->shrink)
        return fail_not_on_windows(
            _("--shrink does not work in safelight.exe: offload without it, or back up the card "
              "with the app (app.html) in Chrome or Edge, which makes small proxy clips"),
            err);
    if (job->proxies)
        return fail_not_on_windows(
            _("--proxies does not work on Windows: offload without it, or use Safelight "
              "on Linux to make proxy clips"),
            err);
    return SL_OK;
}

/* ---- FFmpeg, which runs only in Linux's sandbox ---- */

enum sl_media_sandbox_status sl_media_sandbox_check_ffmpeg_runs(const struct sl_os *)
{
    return SL_MEDIA_SANDBOX_FORBIDDEN;
}

const char *sl_media_sandbox_problem_text(enum sl_media_sandbox_status)
{
    return _("Safelight cannot run FFmpeg safely on Windows: use Safelight on Linux for this");
}

/* ---- remote keepers, which the Windows build cannot reach ---- */

sl_rc sl_no_servers_fail(sl_rc rc, struct sl_err *err)
{
    const char *sentence =
        _("Safelight cannot reach servers on Windows: use keepers on disks, or Safelight on Linux");

    return rc == SL_E_REFUSED ? fail_not_on_windows(sentence, err)
                              : sl_fail(err, rc, "%s", sentence);
}

sl_rc sl_keeper_check_kind_supported(const char *url, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    if (sl_keeper_kind_of(url, &kind, NULL) == SL_OK && kind != &sl_keeper_dir)
        return sl_no_servers_fail(SL_E_REFUSED, err);
    return SL_OK;
}
