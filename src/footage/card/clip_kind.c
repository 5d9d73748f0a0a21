/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a file's kind from its extension, and distinguishes frames from photos.
 */
#include "card/clip_kind.h"

#include <stdbool.h>
#include <string.h>
#include <strings.h>

#include "base/extensions.h"
#include "card/clip_parts.h"

#define DNG_FRAME_DIGITS_MIN 5u

/* Photos are DNG files too: L1000001.DNG, IMG_20261221_120001.dng. A frame is named after its
 * folder, or has a long number that was counted from zero. */
static bool is_dng_frame(const char *path, const char *name, const char *number, size_t digits)
{
    const char *folder = name > path ? name - 1 : name;
    struct sl_camera_match unused;

    if (digits < DNG_FRAME_DIGITS_MIN ||
        sl_camera_match_pattern("DCIM/*/*", sl_view_of(path), false, &unused))
        return false;
    while (folder > path && folder[-1] != '/')
        folder--;
    if (name > folder + 1 && strncasecmp(name, folder, (size_t)(name - folder - 1)) == 0)
        return true;
    return strncmp(number, "00", 2) == 0 && (number == name || strchr("_-.", number[-1]) != NULL);
}

static bool is_frame(const char *path, const char *name, const char *dot)
{
    const char *number = dot;

    while (number > name && number[-1] >= '0' && number[-1] <= '9')
        number--;
    if (strcasecmp(dot, ".dng") != 0)
        return number < dot;
    return sl_clip_parts_is_frame(sl_view_of(path)) ||
           is_dng_frame(path, name, number, (size_t)(dot - number));
}

enum sl_clip_kind sl_clip_kind_of(const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');

    if (dot == NULL)
        return SL_CLIP_KIND_NONE;
    if (sl_extensions_include(SL_EXTENSIONS_VIDEO, dot + 1))
        return SL_CLIP_KIND_VIDEO;
    if (sl_extensions_include(SL_EXTENSIONS_SOUND, dot + 1))
        return SL_CLIP_KIND_SOUND;
    if (sl_extensions_include(SL_EXTENSIONS_PROXY, dot + 1))
        return SL_CLIP_KIND_PROXY;
    return sl_extensions_include(SL_EXTENSIONS_FRAME, dot + 1) && is_frame(path, name, dot)
               ? SL_CLIP_KIND_FRAME
               : SL_CLIP_KIND_NONE;
}
