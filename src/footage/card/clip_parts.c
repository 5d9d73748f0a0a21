/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds clips with missing parts or frames. A clip's files are numbered without gaps, so a range
 * and a count are enough, however many frames it has. Only known names are checked: photos and the
 * tracks of a sound recorder have numbers too, and gaps in those are normal.
 */
#include "card/clip_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SLOTS          ((size_t)2 * SL_CLIP_PARTS_CLIPS_MAX)
#define ANY_START      UINT32_MAX
#define DAY_SECONDS    86400u
#define DROP_FRAME_DAY 2589408u /* frames in 24 hours of drop-frame timecode */

static const struct numbering {
    const char *patterns[7];
    uint32_t start; /* the first file has this number, or a lower one */
    bool frames;
    bool any_folder; /* a clip can continue in another folder */
} NUMBERINGS[] = {
    /* ARRI's raw format has one file for each frame, numbered by the timecode. */
    { { "@@@@^###_*%%%%%%%.AR?", "@@@@^###_*.%%%%%%.AR?", "@@@@@@^###_*%%%%%%%.AR?" },
      .start = ANY_START,
      .frames = true },
    /* Names of CinemaDNG frame files from Blackmagic and Sigma cameras. */
    { { "@@@@_!!!!!!!!_^###_%%%%%%.DNG", "*_!!!!-!!-!!_!!!!_^####_%%%%%%.DNG",
        "@@@@_###_!!!!!!!!_%%%%%%.DNG" },
      .start = 1,
      .frames = true },
    /* Other CinemaDNG that is named after reel and clip. */
    { { "@@@@_C###_*%%%%%%.DNG", "@@@@C###_*%%%%%%.DNG", "@@@@C####_*%%%%%%.DNG" },
      .start = ANY_START,
      .frames = true },
    /* RED cameras split a clip's ProRes files at other points than its raw files, so each has a
     * row. */
    { { "@@@@_^###_*_%%%.R3D" }, .start = 1 },
    { { "*.RDC/@@@@_^###_*_%%%.MOV" }, .start = 1 },
    /* Names of the parts of a clip from Canon XF cameras. */
    { { "CLIPS!!!/*/@@####%%.MXF", "@@@@@@^###?!!!!!!_!!!!!!??_?????_%%%.???",
        "@@@@^###?!!!!!!??_CANON_%%.???", "@@@@^###?!!!!!!??_CANON%%.???" },
      .start = 1 },
    { { "BPAV/CLPR/*/@@@_####_%%.MP4" }, .start = 1, .any_folder = true },
    { { "!!!GOPRO/GX%%####.MP4", "!!!GOPRO/GH%%####.MP4", "!!!GOPRO/GS%%####.360" },
      .start = 1,
      .any_folder = true },
    { { "!!!GOPRO/GOPR####.MP4", "!!!GOPRO/GP%%####.MP4" }, .start = 0, .any_folder = true },
    { { "!!!ZCAME/????####_%%%%_*.MOV", "!!!ZCAME/????####_%%%%_*.MP4" },
      .start = 0,
      .any_folder = true },
};

static const struct numbering *find_clip_part_numbering(struct sl_view path,
                                                        struct sl_camera_match *name)
{
    for (size_t i = 0; i < sizeof NUMBERINGS / sizeof *NUMBERINGS; i++)
        for (const char *const *pattern = NUMBERINGS[i].patterns; *pattern != NULL; pattern++)
            if (sl_camera_match_pattern(*pattern, path, false, name))
                return &NUMBERINGS[i];
    return NULL;
}

bool sl_clip_parts_is_frame(struct sl_view path)
{
    struct sl_camera_match name;
    const struct numbering *numbering = find_clip_part_numbering(path, &name);

    return numbering != NULL && numbering->frames;
}

/* The key includes the extension, so that the same clip in a second format does not hide a missing
 * part. */
static uint64_t hash_clip_name(const struct numbering *numbering, struct sl_view path,
                               const struct sl_camera_match *name)
{
    const uint8_t *slash = numbering->any_folder ? NULL : memrchr(path.at, '/', path.len);
    const struct sl_view folder = { path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };
    char text[64];

    (void)snprintf(text, sizeof text, "%d %s %s%u %.3s", (int)(numbering - NUMBERINGS), name->reel,
                   name->letter, (unsigned)name->number, (const char *)path.at + path.len - 3);
    return sl_camera_hash_folded_path(folder, (locale_t)0) ^
           sl_camera_hash_folded_path(sl_view_of(text), (locale_t)0);
}

/* Returns NULL if the table is full or memory runs out. */
static struct sl_clip_parts_range *find_or_add_clip(struct sl_clip_parts *parts,
                                                    const struct sl_clip_parts_range *clip)
{
    size_t slot = (size_t)(clip->key % SLOTS);

    if (parts->clips == NULL)
        parts->clips = calloc(SL_CLIP_PARTS_CLIPS_MAX, sizeof *parts->clips);
    if (parts->slots == NULL)
        parts->slots = calloc(SLOTS, sizeof *parts->slots);
    if (parts->clips == NULL || parts->slots == NULL)
        return NULL;
    for (; parts->slots[slot] != 0; slot = (slot + 1) % SLOTS)
        if (parts->clips[parts->slots[slot] - 1].key == clip->key)
            return &parts->clips[parts->slots[slot] - 1];
    if (parts->count == SL_CLIP_PARTS_CLIPS_MAX)
        return NULL;
    parts->clips[parts->count++] = *clip;
    parts->slots[slot] = (uint16_t)parts->count;
    return &parts->clips[parts->count - 1];
}

void sl_clip_parts_add_file(struct sl_clip_parts *parts, struct sl_view path)
{
    struct sl_camera_match name;
    const struct numbering *numbering = find_clip_part_numbering(path, &name);

    if (numbering == NULL)
        return;
    const struct sl_clip_parts_range empty = { .key = hash_clip_name(numbering, path, &name),
                                               .name = name,
                                               .first = numbering->start };
    struct sl_clip_parts_range *clip = find_or_add_clip(parts, &empty);
    if (clip == NULL) {
        parts->overflow = true;
        return;
    }
    clip->first = name.part < clip->first ? name.part : clip->first;
    clip->last = name.part > clip->last ? name.part : clip->last;
    clip->count++;
}

bool sl_clip_parts_are_missing(const struct sl_clip_parts_range *clip)
{
    const uint32_t span = clip->last - clip->first + 1;
    /* Frame numbers that follow the timecode start again at midnight. */
    const bool crosses_midnight = clip->first == 0 && span >= 24 * DAY_SECONDS &&
                                  (span % DAY_SECONDS == 0 || span % DROP_FRAME_DAY == 0);

    return clip->count < span && !crosses_midnight;
}

void sl_clip_parts_clear(struct sl_clip_parts *parts)
{
    free(parts->clips);
    free(parts->slots);
    *parts = (struct sl_clip_parts){ 0 };
}
