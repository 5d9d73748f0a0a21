/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The sandbox in which all clips are decoded. FFmpeg parses a hundred formats from untrusted
 * sources, so it runs as a separate process with resource limits, without network, home or /proc,
 * and with no user file except the clip, which is read-only. Its results come through a pipe: it
 * cannot write to any disk.
 */
#pragma once

#include "base/os.h"

/* The clip's path inside the sandbox, for use in a program's arguments. */
#define SL_MEDIA_SANDBOX_CLIP "/in"

/* The container formats that cameras use. Playlists, which refer to other files and addresses, are
 * excluded. */
#define SL_MEDIA_CAMERA_FORMATS "mov,mxf,mpegts,mpeg,avi,matroska,dv,asf,flv"
#define SL_MEDIA_ALL_FORMATS    (SL_MEDIA_CAMERA_FORMATS ",wav,w64,aiff,caf,flac")
#define SL_MEDIA_FORMAT_ARGS    "-format_whitelist", SL_MEDIA_CAMERA_FORMATS

enum sl_media_sandbox_status {
    SL_MEDIA_SANDBOX_WORKS,
    SL_MEDIA_SANDBOX_NO_BWRAP,  /* bubblewrap is not installed */
    SL_MEDIA_SANDBOX_NO_FFMPEG, /* FFmpeg is not installed */
    SL_MEDIA_SANDBOX_FORBIDDEN, /* this system, perhaps a container, does not allow sandboxes */
};

/* Test the sandbox, without a clip. */
enum sl_media_sandbox_status sl_media_sandbox_check_ffmpeg_runs(const struct sl_os *os);
/* Describe the problem and its remedy. Returns NULL for SL_MEDIA_SANDBOX_WORKS. */
const char *sl_media_sandbox_problem_text(enum sl_media_sandbox_status status);

/* sl_media_sandbox_start() starts "ffmpeg" or "ffprobe" in the sandbox with these arguments
 * (NULL-terminated, at most SL_MEDIA_SANDBOX_ARGS_MAX). Its output is read from the child's output
 * pipe. `clip` is the file's descriptor; O_PATH is enough. The process dies with the thread that
 * started it. */
#define SL_MEDIA_SANDBOX_ARGS_MAX 448u
sl_rc sl_media_sandbox_start(const struct sl_os *os, const char *program, const char *const *args,
                             int clip, struct sl_child *ret, struct sl_err *err);

/* sl_media_sandbox_start_script() starts a shell script in the sandbox. The script must be a
 * constant; `args` become "$@". Its programs can pass files to each other in
 * SL_MEDIA_SANDBOX_SCRATCH, a folder in memory that vanishes with the sandbox. */
#define SL_MEDIA_SANDBOX_SCRATCH "/scratch"
sl_rc sl_media_sandbox_start_script(const struct sl_os *os, const char *script,
                                    const char *const *args, int clip, struct sl_child *ret,
                                    struct sl_err *err);
