/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Says what a clip is: its kind of file decides, whoever made it. The manufacturers' patterns
 * (camera_patterns.h) only name the camera, and join the files of one clip.
 */
#pragma once

enum sl_clip_kind {
    SL_CLIP_KIND_NONE,
    SL_CLIP_KIND_VIDEO,
    SL_CLIP_KIND_SOUND,
    SL_CLIP_KIND_PROXY, /* in a format that cameras use only for their proxy clips */
    SL_CLIP_KIND_FRAME, /* one picture of an image sequence */
};

/* Looks only at the path, and ignores letter case. */
enum sl_clip_kind sl_clip_kind_of(const char *path);
