/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reduces a clip's name to the part that editing programs preserve, and recognises footage and
 * proxy clips by extension and folder.
 */
#include "select/clip_name.h"

#include <stdio.h>
#include <string.h>

static const char *const FOOTAGE[] = {
    "360", "3gp", "aif", "aiff", "ari",  "arx",  "avi", "braw", "braw2", "bwf",  "cine",
    "crm", "dng", "dpx", "exr",  "flac", "insv", "m2t", "m2ts", "m4a",   "m4v",  "mkv",
    "mov", "mp3", "mp4", "mpg",  "mts",  "mxf",  "nev", "r3d",  "wav",   "webm",
};
static const char *const FRAMES[] = { "ari", "arx", "dng", "dpx", "exr" };
static const char *const COPIES[] = { "lrf", "lrv" };
static const char *const COPY_FOLDERS[] = { "/proxy/", "/proxies/" };

static bool is_one_of(const char *word, const char *const *words, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(word, words[i]) == 0)
            return true;
    return false;
}

bool sl_clip_is_footage(const char *ending)
{
    return is_one_of(ending, FOOTAGE, sizeof FOOTAGE / sizeof *FOOTAGE);
}

bool sl_clip_is_copy(const char *ending, const char *folder)
{
    bool copy = is_one_of(ending, COPIES, sizeof COPIES / sizeof *COPIES);

    for (size_t i = 0; i < sizeof COPY_FOLDERS / sizeof *COPY_FOLDERS; i++)
        copy |= strstr(folder, COPY_FOLDERS[i]) != NULL;
    return copy;
}

static bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
}

/* "x_001", "x.0086400": `least` digits, and what parts them from the name. */
static void drop_number(char *key, size_t least)
{
    size_t end = strlen(key), at = end;

    while (at > 0 && key[at - 1] >= '0' && key[at - 1] <= '9')
        at--;
    if (at > 1 && end - at >= least && strchr("._-", key[at - 1]) != NULL)
        key[at - 1] = '\0';
}

void sl_clip_name_of(const char *name, struct sl_clip_name *ret)
{
    (void)snprintf(ret->key, sizeof ret->key, "%s", name);
    ret->ending[0] = '\0';
    for (size_t len = strlen(ret->key); len > 1 && ret->key[len - 1] == '.';) /* of a sentence */
        ret->key[--len] = '\0';
    char *dot = strrchr(ret->key, '.');
    size_t len = dot != NULL ? strlen(dot + 1) : 0;
    for (size_t i = 1; i <= len; i++)
        if (!is_letter(dot[i]))
            return;
    if (len == 0 || len >= SL_ENDING_BYTES || dot == ret->key)
        return;
    (void)snprintf(ret->ending, sizeof ret->ending, "%s", dot + 1);
    *dot = '\0';
    if (strcmp(ret->ending, "r3d") == 0) /* RED begins another file every 4 GB */
        drop_number(ret->key, 3);
    else if (is_one_of(ret->ending, FRAMES, sizeof FRAMES / sizeof *FRAMES))
        drop_number(ret->key, 4);
}

void sl_clip_shape(const char *key, char ret[SL_CLIP_SHAPE])
{
    size_t i = 0;

    for (; key[i] != '\0' && i + 1 < SL_CLIP_SHAPE; i++)
        ret[i] = (char)(key[i] >= '0' && key[i] <= '9'   ? '0'
                        : key[i] >= 'a' && key[i] <= 'z' ? 'a'
                                                         : key[i]);
    ret[i] = '\0';
}
