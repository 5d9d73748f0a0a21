/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rules that turn a file's name into its clip's key: the name that all files of one clip share.
 * card/camera_patterns.c has the pattern matcher and the source of each manufacturer's names. Its
 * own table needs a whole card; these rules also work on a file that an editor has moved to another
 * folder or converted.
 */
#include "clip_names/camera_names.h"

#include <string.h>

#include "card/camera_patterns.h"

struct naming_rule {
    const char *name;       /* pattern of the name without its extension */
    const char *folder;     /* pattern of the folder; NULL: any */
    const char *extension;  /* NULL matches any extension */
    const char *overlay;    /* replaces the start of the name, except where it has '?' */
    size_t drop, keep;      /* bytes to remove from the end, or to keep at the start */
    enum sl_clip_role role; /* the role that the file gets; SL_CLIP_OTHER leaves it unchanged */
    char codec;
    bool from_zero; /* the camera numbers the first file of a long clip 0, or gives it no number */
    bool continues; /* later rules apply to the result */
};

#define CANON_LONG  "@@@@@@^###?!!!!!!_!!!!!!??_"
#define CANON_SHORT "@@@@^###?!!!!!!??_"
#define RED         "@@@@_^###_??????"
#define INSTA360    "_!!!!!!!!_!!!!!!_!!_###"

static const struct naming_rule VIDEO_RULES[] = {
    /* These rules cover the names of Sony's proxy clips, and of its XDCAM EX and HDV formats. */
    { .name = "?*S!!", .folder = "SUB/", .drop = 3, .role = SL_CLIP_PROXY },
    { .name = "?*_%%", .folder = "CLPR/*/", .drop = 3 },
    { .name = "&&_####_!!!!-!!-!!_!!!!!!", .keep = 7 },
    /* Panasonic P2: a sound file's name ends with two digits for its channel. */
    { .name = "?*!!", .folder = "CONTENTS/AUDIO/", .drop = 2, .role = SL_CLIP_SOUND },
    { .name = "!!!!??##",
      .folder = "AUDIO/",
      .extension = "mxf",
      .drop = 2,
      .role = SL_CLIP_SOUND },
    /* RED cameras: the numbered files of a long clip, and QuickTime proxy clips */
    { .name = "?*_%%%", .extension = "r3d", .drop = 4 },
    { .name = RED "_%%%", .drop = 4 },
    { .name = RED "_^", .extension = "mov", .drop = 2, .role = SL_CLIP_PROXY },
    /* Canon XF. The letter after the clip number names the codec, so a proxy clip's may differ. */
    { .name = "@@####%%", .folder = "CLIPS!!!/*/", .drop = 2 },
    { .name = CANON_LONG "*_PROXY", .drop = 6, .role = SL_CLIP_PROXY, .continues = true },
    { .name = CANON_SHORT "*_PROXY", .drop = 6, .role = SL_CLIP_PROXY, .continues = true },
    { .name = CANON_SHORT "*_P", .drop = 2, .role = SL_CLIP_PROXY, .continues = true },
    { .name = CANON_LONG "*_%%%", .drop = 4, .continues = true },
    { .name = CANON_LONG "*", .overlay = "??????????_" },
    { .name = CANON_SHORT "*_%%%", .drop = 4 },
    { .name = CANON_SHORT "*_%%", .drop = 3 },
    { .name = CANON_SHORT "CANON%%", .drop = 2 },
    /* GoPro. The name of a proxy clip does not show the codec of its original. */
    { .name = "GOPR####", .codec = 'p', .from_zero = true },
    { .name = "GP%%####", .overlay = "gopr", .codec = 'p', .from_zero = true },
    { .name = "GH%%####", .overlay = "gopr", .codec = 'h' },
    { .name = "GX%%####", .overlay = "gopr", .codec = 'x' },
    { .name = "GS%%####", .overlay = "gopr", .codec = 's' },
    { .name = "GL%%####", .overlay = "gopr", .role = SL_CLIP_PROXY },
    { .name = "GH^^####", .codec = 'h' },
    { .name = "GX^^####", .overlay = "gh", .codec = 'x' },
    { .name = "GL^^####", .overlay = "gh", .role = SL_CLIP_PROXY },
    /* Insta360: one file for each lens */
    { .name = "LRV" INSTA360, .overlay = "vid", .role = SL_CLIP_PROXY, .continues = true },
    { .name = "VID" INSTA360, .overlay = "vid_????????_??????_00" },
    /* Z CAM cameras number the files of a long clip from 0. */
    { .name = "????####_%%%%_!!!!!!!!!!!!*", .keep = 8, .from_zero = true },
    { .name = NULL },
};

/* Sound recorders by Zoom, Sound Devices and Tascam write one file for each track of a take. */
static const struct naming_rule SOUND_RULES[] = {
    { .name = "ZOOM####_*", .keep = 8 },     { .name = "&&&&&&_###_TR*", .keep = 10 },
    { .name = "*!!!_TR?", .drop = 4 },       { .name = "*!!!_TR??", .drop = 5 },
    { .name = "*!!!_TR?_?", .drop = 6 },     { .name = "MIXPRE-###_*", .keep = 10 },
    { .name = "TASCAM_####_*", .keep = 11 }, { .name = "TASCAM_####S!*", .keep = 11 },
    { .name = "DR&&&&_####_*", .keep = 11 }, { .name = "DR&&&&_####S!*", .keep = 11 },
    { .name = "&&&&&&_####_*", .keep = 11 }, { .name = NULL },
};

static const struct naming_rule OTHER_RULES[] = {
    { .name = "*", .folder = "CONTENTS/CLIP/", .extension = "xml", .role = SL_CLIP_INDEX },
    { .name = NULL },
};

/* Rules for names outside the camera's folders. They are stricter than the rules that check a
 * folder, so that "Scene101" is not mistaken for a file of the clip "Scene1". */
static const struct naming_rule GUESS_RULES[] = {
    { .name = "*!!S0!", .drop = 3, .role = SL_CLIP_PROXY },
    { .name = "*_!!!!!!??S0!", .drop = 3, .role = SL_CLIP_PROXY },
    { .name = "!!!???0!", .drop = 2, .role = SL_CLIP_SOUND },
    { .name = "!!!???1!", .drop = 2, .role = SL_CLIP_SOUND },
    { .name = "@@####%%", .drop = 2 },
    { .name = "?*_%%", .drop = 3 },
    { .name = "?*_%%%", .drop = 4 },
    { .name = NULL },
};

static bool folder_matches(const char *pattern, const char *folder)
{
    const struct sl_view path = { (const uint8_t *)folder, strlen(folder) - 1 };
    struct sl_camera_match found;

    return sl_camera_match_pattern(pattern, path, true, &found);
}

static bool rewrite_clip_key_if_rule_matches(const struct naming_rule *rule, const char *folder,
                                             char *key, struct sl_clip_traits *traits)
{
    struct sl_camera_match found;

    if ((rule->extension != NULL && strcmp(rule->extension, traits->extension) != 0) ||
        (rule->folder != NULL && !folder_matches(rule->folder, folder)) ||
        !sl_camera_match_pattern(rule->name, sl_view_of(key), false, &found))
        return false;
    key[rule->keep > 0 ? rule->keep : strlen(key) - rule->drop] = '\0';
    for (size_t i = 0; rule->overlay != NULL && rule->overlay[i] != '\0'; i++)
        if (rule->overlay[i] != '?')
            key[i] = rule->overlay[i];
    if (rule->role != SL_CLIP_OTHER && traits->role != SL_CLIP_PROXY)
        traits->role = rule->role;
    if (found.has_part || rule->from_zero)
        traits->part = found.part + (rule->from_zero ? 1 : 0);
    traits->codec = rule->codec;
    return true;
}

static bool rewrite_clip_key_by_rules(const struct naming_rule *rules, const char *folder,
                                      char *key, struct sl_clip_traits *traits)
{
    /* Cameras number their clips, so a name without digits needs no rule. This test saves time on
     * most words of a scanned text. */
    if (strpbrk(key, "0123456789") == NULL)
        return false;
    for (const struct naming_rule *rule = rules; rule->name != NULL; rule++)
        if (rewrite_clip_key_if_rule_matches(rule, folder, key, traits) && !rule->continues)
            return true;
    return false;
}

static bool might_be_video(const struct sl_clip_traits *traits)
{
    return traits->extension[0] == '\0' || traits->role == SL_CLIP_VIDEO ||
           traits->role == SL_CLIP_PROXY;
}

void sl_camera_name_to_clip_key(const char *folder, char *key, struct sl_clip_traits *traits)
{
    if (might_be_video(traits) && rewrite_clip_key_by_rules(VIDEO_RULES, folder, key, traits))
        return;
    const bool is_audio = traits->extension[0] == '\0' || traits->role == SL_CLIP_SOUND;
    (void)rewrite_clip_key_by_rules(is_audio ? SOUND_RULES : OTHER_RULES, folder, key, traits);
}

bool sl_camera_name_guess_clip_key(char *key, struct sl_clip_traits *traits)
{
    return might_be_video(traits) && traits->part == 0 &&
           rewrite_clip_key_by_rules(GUESS_RULES, "/", key, traits);
}

bool sl_camera_name_is_photo(const char *folder, const char *stem)
{
    /* Photos have names of eight characters (the DCF standard), or the date and time that phones
     * and drones write. */
    static const char *const names[] = { "????####", "^^^_20!!!!!!*", "20!!!!!!_!!!!!!" };
    struct sl_camera_match found;

    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (sl_camera_match_pattern(names[i], sl_view_of(stem), false, &found))
            return true;
    return folder_matches("DCIM/!!!@@@@@/", folder) || folder_matches("DCIM/CAMERA*/", folder);
}
