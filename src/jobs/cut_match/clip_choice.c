/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses among the stored files that match a clip in an edited timeline (a cut): first the card,
 * then the folder on it, then all files of that clip. Where neither the path nor the timecode
 * decides, every
 * candidate is chosen.
 */
#include <string.h>

#include "card/notices.h"
#include "cut_match/card_hints.h"
#include "cut_match/clip_match.h"

/* A matching roll name gets this score, which beats any number of matching folders. */
#define ROLL_SCORE 4096u

static unsigned max_unsigned(unsigned a, unsigned b)
{
    return a > b ? a : b;
}

/* Scores how well each candidate's roll and folders match the path in the cut, and returns the best
 * card score. A proxy clip counts too, because it shows which card has the original. A folder
 * "A001~2" may hold any of the cards called A001, so they all get the same score. */
static unsigned score_candidates_by_path(struct sl_clip_match *m)
{
    char text[SL_PATH_MAX + 1];
    unsigned best = 0;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        const struct sl_clip_index_entry *f = &c->file;
        (void)sl_clip_index_copy_text(m->index, f->folder, text);
        c->folder_score = sl_card_hints_count_shared_dirs(m->hints, text, true);
        c->card_score = c->rank > 0 || f->in_proxy_roll
                            ? sl_card_hints_count_shared_dirs(m->hints, text, false)
                            : 0;
        if (sl_card_hints_mention_roll(m->hints, sl_clip_index_copy_text(m->index, f->card, text)))
            c->card_score = ROLL_SCORE;
        best = max_unsigned(best, c->card_score);
    }
    return best;
}

/* Sets `rank` to 0 in the candidates on cards that the cut does not mean. Returns how strongly the
 * cut's path points to a card other than a candidate's. */
static enum sl_other_card reject_candidates_on_other_cards(struct sl_clip_match *m,
                                                           enum sl_used_kind kind, unsigned best)
{
    char key[SL_NAME_INDEX_NAME_MAX + 1], card[SL_PATH_MAX + 1], folder[SL_PATH_MAX + 1];
    enum sl_other_card other_card = SL_OTHER_CARD_NO;

    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        if (c->card_score < best)
            c->rank = 0;
        if (c->rank == 0 || best >= ROLL_SCORE)
            continue;
        (void)sl_name_index_get_name(&m->index->rows, c->row, key);
        const enum sl_other_card other = sl_card_hints_suggest_other_card(
            m->hints, sl_clip_index_copy_text(m->index, c->file.card, card),
            sl_clip_index_copy_text(m->index, c->file.folder, folder), key, &m->index->cards);
        /* Only video is rejected, because editors often keep sound and stills in a folder named
         * after the video's card. */
        c->doubtful_card = other >= SL_OTHER_CARD_LOOKALIKE && kind == SL_USED_VIDEO &&
                           !sl_clip_match_is_name_unique(key);
        if (other > other_card)
            other_card = other;
    }
    for (size_t i = 0; i < m->count && other_card == SL_OTHER_CARD_YES; i++)
        if (m->candidates[i].doubtful_card)
            m->candidates[i].rank = 0;
    return other_card;
}

/* A camera repeats its file names in each new folder, so even the right roll may have the wrong
 * clip. It also reuses the name of a clip that was moved to the trash. */
static bool is_in_other_camera_folder(const struct sl_clip_match *m,
                                      const struct sl_clip_candidate *c)
{
    char key[SL_NAME_INDEX_NAME_MAX + 1], card[SL_PATH_MAX + 1], folder[SL_PATH_MAX + 1];

    (void)sl_name_index_get_name(&m->index->rows, c->row, key);
    (void)sl_clip_index_copy_text(m->index, c->file.folder, folder);
    if (sl_notices_is_in_trash(folder) && !sl_notices_is_in_trash(m->hints))
        return true;
    return sl_card_hints_name_other_folder(
        m->hints, sl_clip_index_copy_text(m->index, c->file.card, card), folder, key);
}

static bool belongs_to_same_clip(const struct sl_clip_candidate *primary,
                                 const struct sl_clip_candidate *other)
{
    const enum sl_clip_role role = other->file.traits.role;

    /* Folders are not compared here, because a camera may start a new folder in the middle of a
     * clip. */
    if (sl_clip_match_is_other_part(&primary->file, &other->file))
        return true;
    if (other->file.folder_id != primary->file.folder_id)
        return false;
    if (other->rank >= primary->rank && (other->same_extension || !primary->same_extension ||
                                         other->file.traits.raw || role == SL_CLIP_FRAME))
        return other->same_extension || !primary->same_extension ||
               primary->file.traits.role != SL_CLIP_FRAME;
    if (role == SL_CLIP_VIDEO)
        return other->file.is_p2;
    return (role == SL_CLIP_SOUND || role == SL_CLIP_INDEX) &&
           primary->file.traits.role != SL_CLIP_STILL;
}

/* The candidates in [first, end) all have the same clip key, and are in the same roll. */
static void choose_best_ranked_clips_in_roll(struct sl_clip_match *m, size_t first, size_t end)
{
    struct sl_clip_candidate *candidates = m->candidates;
    unsigned rank = 0, folder_score = 0;

    for (size_t i = first; i < end; i++)
        rank = max_unsigned(rank, candidates[i].rank);
    for (size_t i = first; i < end; i++)
        if (candidates[i].rank == rank)
            folder_score = max_unsigned(folder_score, candidates[i].folder_score);
    for (size_t i = first; i < end && rank > 0; i++) {
        if (candidates[i].primary > 0 || candidates[i].rank < rank ||
            candidates[i].folder_score < folder_score)
            continue;
        /* A candidate is passed over if a file in its folder, or a frame sequence, has exactly the
         * extension that the cut gives. */
        bool has_better = false;
        for (size_t k = first; k < end && !candidates[i].same_extension; k++)
            has_better |= candidates[k].same_extension && candidates[k].rank == rank &&
                          (candidates[k].file.folder_id == candidates[i].file.folder_id ||
                           (candidates[k].file.traits.role == SL_CLIP_FRAME &&
                            candidates[k].folder_score == folder_score));
        for (size_t k = first; k < end && !has_better; k++)
            if (candidates[k].primary == 0 &&
                belongs_to_same_clip(&candidates[i], &candidates[k])) {
                candidates[k].primary = i + 1;
                candidates[i].hash_sum += candidates[k].file.hash_sum;
            }
    }
}

/* A card that was offloaded twice has its clips in A001 and A001~2. The later one is used. */
static void drop_duplicate_offloads(struct sl_clip_match *m)
{
    struct sl_clip_candidate *candidates = m->candidates;

    for (size_t i = 0; i < m->count; i++) {
        if (candidates[i].primary != i + 1 ||
            candidates[i].file.roll_name.bytes == candidates[i].file.card.bytes)
            continue;
        for (size_t k = i; k-- > 0 && candidates[k].key_row == candidates[i].key_row;)
            if (candidates[k].primary > 0 &&
                candidates[candidates[k].primary - 1].hash_sum == candidates[i].hash_sum &&
                candidates[k].file.roll != candidates[i].file.roll &&
                candidates[k].file.card_id == candidates[i].file.card_id)
                candidates[k].primary = 0;
    }
}

static enum sl_used_reason complete_and_judge_choice(struct sl_clip_match *m,
                                                     enum sl_used_kind kind, unsigned best,
                                                     enum sl_other_card other_card, bool is_decided)
{
    const struct sl_clip_candidate *candidates = m->candidates;
    enum sl_used_reason of_parts = SL_USED_CERTAIN;
    bool has_video = false, is_similar = other_card != SL_OTHER_CARD_NO;
    size_t clips = 0, doubtful = 0;

    for (size_t i = 0; i < m->count; i++) {
        has_video |=
            candidates[i].file.traits.role == SL_CLIP_VIDEO && candidates[i].card_score == best;
        if (candidates[i].primary != i + 1)
            continue;
        const enum sl_used_reason reason = sl_clip_match_add_rest_of_take(m, i);
        of_parts = reason != SL_USED_CERTAIN ? reason : of_parts;
        clips++;
        doubtful += candidates[i].doubtful_card ? 1 : 0;
        is_similar = is_similar || is_in_other_camera_folder(m, &candidates[i]);
    }
    for (size_t i = 0; i < m->count; i++)
        if (candidates[i].awaits_original)
            return m->index->may_be_incomplete ? SL_USED_NOT_STORED : SL_USED_NOT_UPLOADED;
    if (clips > 0 && doubtful == clips)
        return SL_USED_UNKNOWN_CARD;
    if (clips > 1 && !is_decided)
        return SL_USED_SEVERAL;
    if (clips > 0)
        return is_similar ? SL_USED_SIMILAR : of_parts;
    if (other_card == SL_OTHER_CARD_YES)
        return SL_USED_OTHER_CARD;
    return m->count > 0 && kind == SL_USED_VIDEO && !has_video ? SL_USED_NO_ORIGINAL
                                                               : SL_USED_NOT_STORED;
}

sl_rc sl_clip_match_choose_files(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                 enum sl_used_reason *ret, struct sl_err *err)
{
    const struct sl_clip_candidate *candidates = m->candidates;
    const unsigned best = score_candidates_by_path(m);
    const enum sl_other_card other_card = reject_candidates_on_other_cards(m, ref->kind, best);
    bool is_decided = false;

    m->card_known = best > 0;
    for (size_t first = 0, end = 0; first < m->count; first = end) {
        while (end < m->count && candidates[end].key_row == candidates[first].key_row &&
               candidates[end].file.roll == candidates[first].file.roll)
            end++;
        choose_best_ranked_clips_in_roll(m, first, end);
    }
    drop_duplicate_offloads(m);
    for (size_t i = 0; i < m->count; i++)
        m->candidates[i].awaits_original =
            candidates[i].card_score == best && sl_clip_match_lacks_original(m, i);
    SL_TRY(sl_clip_match_break_tie(m, ref, &is_decided, err));
    *ret = complete_and_judge_choice(m, ref->kind, best, other_card, is_decided);
    return SL_OK;
}
