/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The cage: whoever looks into a clip does it from here. FFmpeg decodes what strangers may have
 * made, in a hundred formats; so it runs as a process of its own, without network, home, /proc or
 * any file but the clip, which it can only read, and with limits. What it finds comes through a
 * pipe: it can write to no disk.
 */
#pragma once

#include "base/os.h"

/* What stands where the clip's path would, among the arguments of a caged program. */
#define SL_CAGE_CLIP "/in"

/* Containers of cameras. Lists of other files and addresses are none of them. */
#define SL_MEDIA_CAMERAS "mov,mxf,mpegts,mpeg,avi,matroska"
#define SL_MEDIA_FORMATS "-format_whitelist", SL_MEDIA_CAMERAS

enum sl_cage_trouble {
    SL_CAGE_WORKS,
    SL_CAGE_NO_BWRAP,  /* the program that makes the cage is not installed */
    SL_CAGE_NO_FFMPEG, /* nor is what goes into it */
    SL_CAGE_FORBIDDEN, /* this system, perhaps a container, lets nobody make one */
};

/* Try it, without a clip. */
enum sl_cage_trouble sl_cage_try(const struct sl_os *os);
/* In words, and what to do; NULL where it works. */
const char *sl_cage_words(enum sl_cage_trouble trouble);

/* Start "ffmpeg" or "ffprobe" with these arguments (ended by NULL, SL_CAGE_ARGS at most), its
 * output in ret->is.out. `clip` is a descriptor of the file, O_PATH is enough. It dies with the
 * thread that started it. */
#define SL_CAGE_ARGS 96u
sl_rc sl_cage_start(const struct sl_os *os, const char *program, const char *const *args, int clip,
                    struct sl_child *ret, struct sl_err *err);

/* The same for a shell script, which must be a constant; `args` become "$@". Its programs can pass
 * files to each other in SL_CAGE_SCRATCH, a folder in memory that vanishes with the sandbox. */
#define SL_CAGE_SCRATCH "/scratch"
sl_rc sl_cage_start_script(const struct sl_os *os, const char *script, const char *const *args,
                           int clip, struct sl_child *ret, struct sl_err *err);
