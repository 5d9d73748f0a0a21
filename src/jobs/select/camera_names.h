/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How cameras and recorders name the several files of one clip. Used only by clip_name.c. Names are
 * folded and have no extension; a folder begins and ends with a slash.
 */
#pragma once

#include "select/clip_name.h"

/* Changes the name in `key` to its clip's key, which is never longer, and completes *is. */
void sl_camera_key(const char *folder, char *key, struct sl_clip_traits *is);
/* The same for a name that only the camera's folder would prove. False if no rule applies. */
bool sl_camera_guess_key(char *key, struct sl_clip_traits *is);
/* Whether a numbered picture has the name or the folder of a single photo. */
bool sl_camera_is_photo(const char *folder, const char *stem);
