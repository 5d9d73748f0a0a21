/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How cameras and recorders name the several files of one clip. Used only by clip_name.c. Names are
 * normalised by sl_clip_name_normalise() and have no extension; a folder begins and ends with a
 * slash.
 */
#pragma once

#include "clip_names/clip_name.h"

/* Changes the name in `key` to its clip's key, which is never longer, and completes *traits. */
void sl_camera_name_to_clip_key(const char *folder, char *key, struct sl_clip_traits *traits);
/* Does the same for a name outside the camera's folder, where the rule is uncertain. Returns false
 * if no rule applies. */
bool sl_camera_name_guess_clip_key(char *key, struct sl_clip_traits *traits);
/* Returns whether a numbered picture has the name or the folder of a single photo. */
bool sl_camera_name_is_photo(const char *folder, const char *stem);
