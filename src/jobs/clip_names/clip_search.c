/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ranks stored files for a typed clip name: first by which form of the name matches (clip_name.h),
 * then by extension. Proxy clips rank last, so that typing a proxy clip's name finds the original.
 */
#include "clip_names/clip_search.h"

#include <string.h>

#define RANK_PROXY (2 * SL_CLIP_KEYS_MAX)
#define RANK_NONE  (RANK_PROXY + 1)

sl_rc sl_clip_search_init(const char *name, struct sl_clip_search *ret, struct sl_err *err)
{
    SL_TRY(sl_clip_name_make_lookup_keys(name, &ret->keys, err));
    ret->best = RANK_NONE;
    ret->is_sequence = false;
    for (size_t i = 0; i < ret->keys.count; i++)
        ret->is_sequence |= ret->keys.at[i].scope == SL_CLIP_SERIES;
    return SL_OK;
}

/* A companion file is restored with the video, whatever extension was typed: Panasonic P2's XML
 * file, or the sound of a frame sequence. */
static bool is_companion_of_clip(const struct sl_clip_key *key, const struct sl_clip_file *file)
{
    return (file->traits.role == SL_CLIP_INDEX && key->traits.role != SL_CLIP_OTHER) ||
           (file->traits.role == SL_CLIP_SOUND && key->scope == SL_CLIP_FRAMES);
}

static bool is_audio_file(const struct sl_clip_traits *traits)
{
    return traits->role == SL_CLIP_SOUND && !sl_clip_name_is_video_ext(traits->extension);
}

static bool extension_matches(const struct sl_clip_key *key, const struct sl_clip_file *file)
{
    return key->traits.extension[0] == '\0' ||
           strcmp(key->traits.extension, file->traits.extension) == 0;
}

static unsigned rank_file_by_name_match(const struct sl_clip_keys *keys,
                                        const struct sl_clip_file *file)
{
    /* A proxy clip matches only by its own name, so that it never replaces a missing original with
     * another name. */
    if (file->traits.role == SL_CLIP_PROXY)
        return strcmp(keys->at[0].key, file->stem) == 0 && extension_matches(&keys->at[0], file)
                   ? RANK_PROXY
                   : RANK_NONE;
    for (unsigned i = 0; i < keys->count; i++) {
        const struct sl_clip_key *key = &keys->at[i];
        const char *stored = key->scope == SL_CLIP_SERIES ? file->series : file->key;
        if (strcmp(key->key, stored) != 0 || !sl_clip_name_key_matches(key, &file->traits))
            continue;
        if (is_companion_of_clip(key, file))
            return 2 * i;
        /* The extension of a proxy clip or a converted copy says nothing about its original. */
        if (extension_matches(key, file) ||
            is_audio_file(&key->traits) == is_audio_file(&file->traits))
            return 2 * i + (extension_matches(key, file) || key->derived ? 0 : 1);
    }
    return RANK_NONE;
}

/* If the user names one file of a clip that has several, the clip's other files do not count as
 * finding it. Otherwise they would hide that the named file is missing. */
static bool confirms_named_file_exists(const struct sl_clip_search *search,
                                       const struct sl_clip_key *key,
                                       const struct sl_clip_file *file)
{
    if (is_companion_of_clip(key, file) ||
        (file->traits.role == SL_CLIP_SOUND && key->traits.role == SL_CLIP_VIDEO))
        return false;
    if (key->scope != SL_CLIP_FRAMES || search->is_sequence)
        return key->traits.part == 0 || key->traits.part == file->traits.part;
    for (size_t i = 0; i < search->keys.count; i++)
        if (strcmp(search->keys.at[i].key, file->stem) == 0)
            return true;
    return false;
}

bool sl_clip_search_update_best_rank(struct sl_clip_search *search, const struct sl_clip_file *file)
{
    const unsigned rank = rank_file_by_name_match(&search->keys, file);

    if (rank < search->best &&
        (rank == RANK_PROXY ||
         confirms_named_file_exists(search, &search->keys.at[rank / 2], file)))
        search->best = rank;
    return rank != RANK_NONE && rank <= search->best;
}

bool sl_clip_search_is_best_match(const struct sl_clip_search *search,
                                  const struct sl_clip_file *file)
{
    const unsigned rank = rank_file_by_name_match(&search->keys, file);

    return search->best != RANK_NONE && rank <= search->best && rank / 2 == search->best / 2;
}
