/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether the reel on a sound track is a sound roll or the camera clip's own reel, and
 * reports each sound roll once.
 */
#include "cut_match/sound_reels.h"

#include <string.h>

#include "cut_match/card_hints.h"

enum reel_group { WITH_PICTURE, SOUND_ONLY };

/* Kept in the first row of each reel. */
struct reel_state {
    bool searched, has_sound, reported;
};

sl_rc sl_sound_reels_collect(struct sl_sound_reels *s, const struct sl_name_index *references,
                             struct sl_err *err)
{
    const struct reel_state state = { 0 };
    struct sl_cut_reference ref;

    s->reels = sl_name_index_new(s->match->index->data.pager, sizeof state);
    for (size_t row = 0;
         sl_cut_references_next(references, &row, &ref) && ref.source == SL_FROM_PARSER;)
        if (ref.reel[0] != '\0' && (ref.sound_track_only || ref.kind == SL_USED_VIDEO))
            SL_TRY(sl_name_index_add(&s->reels, ref.sound_track_only ? SOUND_ONLY : WITH_PICTURE,
                                     sl_view_of(ref.reel), &state, err));
    return sl_name_index_build(&s->reels, err);
}

void sl_sound_reels_clear(struct sl_sound_reels *s)
{
    sl_name_index_clear(&s->reels);
}

/* Returns the next character in lower case, or 0 at the end. Skips ASCII punctuation. */
static int next_alphanumeric(const char **text)
{
    while (**text != '\0') {
        const int c = (unsigned char)*(*text)++;
        if (c >= 'A' && c <= 'Z')
            return c - 'A' + 'a';
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80)
            return c;
    }
    return 0;
}

/* An EDL shortens a name to make a reel, and replaces its punctuation: "OLD_TOWN" is made from "Old
 * town 2.mov". */
static bool is_reel_made_from(const char *reel, const char *name)
{
    for (int c; (c = next_alphanumeric(&reel)) != 0;)
        if (c != next_alphanumeric(&name))
            return false;
    return true;
}

static const struct sl_clip_index_entry *first_chosen_clip(const struct sl_clip_match *m)
{
    for (size_t i = 0; i < m->count; i++)
        if (m->candidates[i].primary == i + 1)
            return &m->candidates[i].file;
    return NULL;
}

static bool is_recorder_file(const struct sl_clip_index_entry *clip)
{
    return clip != NULL && clip->traits.role == SL_CLIP_SOUND && !clip->is_p2;
}

static bool has_found_take(const struct sl_clip_match *m)
{
    return m->reason == SL_USED_CERTAIN && is_recorder_file(first_chosen_clip(m));
}

bool sl_sound_reels_is_separate(const struct sl_sound_reels *s, const struct sl_cut_reference *ref)
{
    const struct sl_clip_match *m = s->match;
    const char *written = ref->path[0] != '\0' ? ref->path : ref->name;
    char card[SL_PATH_MAX + 1];

    if (!ref->sound_track_only || m->names_sound_file || has_found_take(m) ||
        is_reel_made_from(ref->reel, sl_card_hints_basename(written)) ||
        sl_name_index_has(&s->reels, WITH_PICTURE, sl_view_of(ref->reel)))
        return false;
    const struct sl_clip_index_entry *clip = first_chosen_clip(m);
    if (clip == NULL)
        return true;
    /* Without folders in the cut, only the reel can have identified the card. */
    if (m->found_by == SL_BY_REEL || (m->card_known && strchr(written, '/') == NULL))
        return false;
    return !is_reel_made_from(ref->reel, sl_clip_index_copy_text(m->index, clip->card, card));
}

/* Sets *found, and reports the sound unless an earlier reference has done so. */
static sl_rc report_sound(struct sl_sound_reels *s, const struct sl_cut_reference *ref,
                          bool list_if_missing, bool *found, struct sl_err *err)
{
    const size_t row = sl_name_index_lower_bound(&s->reels, SOUND_ONLY, sl_view_of(ref->reel));
    const bool clip_is_certain = s->match->reason == SL_USED_CERTAIN;
    struct sl_cut_reference sound = { .source = ref->source,
                                      .kind = SL_USED_SOUND,
                                      .cuts = ref->cuts,
                                      .seeks_take = true,
                                      .path = "",
                                      .reel = ref->reel,
                                      .name = ref->name };
    struct reel_state state = { 0 };

    if (ref->path[0] != '\0' && ref->name[0] != '\0') {
        SL_TRY(sl_clip_match_resolve_reference(s->match, &sound, err));
        *found = has_found_take(s->match);
        if (*found)
            return s->report(s->ctx, &sound, err);
    }
    (void)sl_name_index_get_value(&s->reels, row, &state);
    *found = state.has_sound;
    if (state.reported || (state.searched && !list_if_missing))
        return SL_OK;
    sound.name = "";
    sound.is_sound_reel = true;
    SL_TRY(sl_clip_match_resolve_reference(s->match, &sound, err));
    *found = state.has_sound = first_chosen_clip(s->match) != NULL;
    /* A stored roll with video is a camera's, and the clip's own result shows the doubt. */
    state.reported = *found || (list_if_missing && (s->match->count == 0 || clip_is_certain));
    state.searched = true;
    sl_name_index_set_value(&s->reels, row, &state);
    return state.reported ? s->report(s->ctx, &sound, err) : SL_OK;
}

sl_rc sl_sound_reels_report_media(struct sl_sound_reels *s, struct sl_cut_reference *ref,
                                  struct sl_err *err)
{
    const enum sl_used_reason reason = s->match->reason;
    /* Otherwise the name is only a scene and take, such as "12A-1". */
    const bool names_clip =
        ref->path[0] != '\0' || ref->kind == SL_USED_VIDEO || first_chosen_clip(s->match) != NULL;
    const bool is_other_take = is_recorder_file(first_chosen_clip(s->match));
    bool found = false;

    SL_TRY(report_sound(s, ref, names_clip && reason != SL_USED_OTHER_CARD, &found, err));
    if (found && !names_clip)
        return SL_OK;
    /* A sound roll says nothing about the camera's card. A reel that is not stored and raises a
     * doubt is kept, because it may be a card after all. */
    if ((found && !is_other_take) || reason == SL_USED_CERTAIN)
        ref->reel = "";
    ref->use_count = 0; /* The timecodes are those of the sound roll. */
    SL_TRY(sl_clip_match_resolve_reference(s->match, ref, err));
    /* That doubt must not spread to the video tracks that use the same clip. */
    if (strchr(ref->path, '/') == NULL)
        s->match->origin = 0;
    return s->report(s->ctx, ref, err);
}
