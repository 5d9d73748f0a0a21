/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks whether FFmpeg runs in its sandbox on Linux, and says what to install if it does not.
 */
#include "base/message.h"
#include "media/sandbox.h"

static int status_of(const struct sl_os *os, const char *program, const char *const *args)
{
    SL_AUTO_CHILD c = { 0 };
    char some[512];

    if (sl_cage_start(os, program, args, -1, &c, NULL) != SL_OK)
        return -1;
    while (os->read(os->self, c.is.out, some, sizeof some) > 0) {
    }
    return sl_child_wait(&c, SL_OS_FOR_EVER);
}

enum sl_cage_trouble sl_cage_try(const struct sl_os *os)
{
    static const char *const version[] = { "-version", NULL };
    int film = status_of(os, "ffmpeg", version);

    if (film == 0 && status_of(os, "ffprobe", version) == 0)
        return SL_CAGE_WORKS;
    if (film < 0)
        return SL_CAGE_NO_BWRAP;
    return status_of(os, "true", NULL) == 0 ? SL_CAGE_NO_FFMPEG : SL_CAGE_FORBIDDEN;
}

const char *sl_cage_words(enum sl_cage_trouble trouble)
{
    switch (trouble) {
    case SL_CAGE_WORKS: return NULL;
    case SL_CAGE_NO_BWRAP: return _("bwrap is not installed: apt install bubblewrap");
    case SL_CAGE_NO_FFMPEG: return _("ffmpeg is not installed: apt install ffmpeg");
    case SL_CAGE_FORBIDDEN: break;
    }
    return _(
        "this system does not let bwrap create a sandbox, and clips are decoded only in a sandbox");
}
