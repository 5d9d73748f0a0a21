/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks whether FFmpeg runs in its sandbox on Linux, and says what to install if it does not.
 */
#include "base/message.h"
#include "media/sandbox.h"

static int run_for_exit_status(const struct sl_os *os, const char *program, const char *const *args)
{
    SL_AUTO_CHILD c = { 0 };
    char discarded[512];

    if (sl_media_sandbox_start(os, program, args, -1, &c, NULL) != SL_OK)
        return -1;
    while (os->read(os->self, c.process.stdout_fd, discarded, sizeof discarded) > 0) {
    }
    return sl_child_wait(&c, SL_OS_NO_TIMEOUT);
}

enum sl_media_sandbox_status sl_media_sandbox_check_ffmpeg_runs(const struct sl_os *os)
{
    static const char *const version[] = { "-version", NULL };
    int ffmpeg_status = run_for_exit_status(os, "ffmpeg", version);

    if (ffmpeg_status == 0 && run_for_exit_status(os, "ffprobe", version) == 0)
        return SL_MEDIA_SANDBOX_WORKS;
    if (ffmpeg_status < 0)
        return SL_MEDIA_SANDBOX_NO_BWRAP;
    return run_for_exit_status(os, "true", NULL) == 0 ? SL_MEDIA_SANDBOX_NO_FFMPEG
                                                      : SL_MEDIA_SANDBOX_FORBIDDEN;
}

const char *sl_media_sandbox_problem_text(enum sl_media_sandbox_status status)
{
    switch (status) {
    case SL_MEDIA_SANDBOX_WORKS: return NULL;
    case SL_MEDIA_SANDBOX_NO_BWRAP: return _("bwrap is not installed: apt install bubblewrap");
    case SL_MEDIA_SANDBOX_NO_FFMPEG: return _("ffmpeg is not installed: apt install ffmpeg");
    case SL_MEDIA_SANDBOX_FORBIDDEN: break;
    }
    return _(
        "this system does not let bwrap create a sandbox, and clips are decoded only in a sandbox");
}
