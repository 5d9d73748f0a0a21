/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A clip for tests, drawn by ffmpeg, in a folder of its own.
 */
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include "check.h"
#include "fake/folder.h"
#include "media/media.h"
#include "media/sandbox.h"

static char clip_dir[FOLDER_TEXT];

static inline const char *clip_path(const char *name)
{
    static char path[FOLDER_TEXT + 64];

    (void)snprintf(path, sizeof path, "%s/%s", clip_dir, name);
    return path;
}

/* Whether the cage works here; else the case is skipped. */
static inline bool clip_can(void)
{
    const char *why =
        sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(sl_os_real()));

    if (why != NULL)
        check_skip(why);
    return why == NULL;
}

/* 30 pictures, two sound tracks, and a timecode. `how`: further options, or "". */
static inline int clip_make(const char *name, const char *how)
{
    char command[1024];
    const char *const argv[] = { "sh", "-c", command, NULL };

    (void)snprintf(command, sizeof command,
                   "ffmpeg -v error -f lavfi -i testsrc=s=640x720:r=25:d=1.2 "
                   "-f lavfi -i sine=440:d=1.2 -f lavfi -i sine=880:d=1.2 -map 0 -map 1 -map 2 "
                   "-timecode 01:02:03:04 -c:v mpeg4 %s -y '%s'",
                   how, clip_path(name));
    CHECK_EQ(sl_os_real()->run(NULL, argv, NULL), 0);
    int fd = open(clip_path(name), O_PATH | O_CLOEXEC);
    CHECK(fd >= 0);
    return fd;
}
