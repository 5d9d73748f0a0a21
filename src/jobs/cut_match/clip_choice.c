/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses among the stored files that match a clip in an edited timeline (a cut): first the card,
 * then the folder on it, then all files of that clip. A file beats another only if it explains all
 * of the cut's path that the other does, and more. Where neither the path nor the timecode decides,
 * every candidate is chosen.
 */
#include <string.h>

#include "card/notices.h"
#include "cut_match/card_hints.h"
#include "cut_match/clip_match.h"

static unsigned max_unsigned(unsigned a, unsigned b)
{
    return a > b ? a : b;
}

/* A proxy clip counts too, because it shows which card has the original. Another file that cannot
 * serve as the media counts only by its roll. A folder "A001~2" may hold any of the cards called
 * A001, so they all agree with it. */
static void compare_candidates_with_path(struct sl_clip_match *m)
{
    char card[SL_PATH_MAX + 1], folder[SL_PATH_MAX + 1];

    m->card_known = false;
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        const bool is_usable = c->rank > 0 || c->file.in_proxy_roll;
        c->agreement = sl_card_hints_compare(
            m->hints, m->folder_bytes, sl_clip_index_copy_text(m->index, c->file.card, card),
            is_usable ? sl_clip_index_copy_text(m->index, c->file.folder, folder) : "/");
        m->card_known |= c->agreement.named != 0;
    }
}

/* Returns whether all folders of `a` end the cut's path, and fewer of `b` do; or as many, if the
 * path also has the roll of `a` where a restore puts it. */
static bool has_longer_whole_path(const struct sl_clip_candidate *a,
                                  const struct sl_clip_candidate *b)
{
    if (a->agreement.is_as_restored && !b->agreement.is_whole)
        return a->agreement.tail >= b->agreement.tail;
    return a->agreement.is_whole && a->agreement.tail > b->agreement.tail;
}

static bool beats_other_card(const struct sl_clip_candidate *a, const struct sl_clip_candidate *b)
{
    return a->file.card_id != b->file.card_id && (b->agreement.alike & ~a->agreement.alike) == 0 &&
           (a->agreement.named & ~b->agreement.alike) != 0 &&
           (a->rank == 0 || !has_longer_whole_path(b, a));
}

static bool beats_other_folder(const struct sl_clip_candidate *a, const struct sl_clip_candidate *b)
{
    return a->rank == b->rank && !a->is_beaten && a->agreement.shared != b->agreement.shared &&
           (b->agreement.shared & ~a->agreement.shared) == 0 && !has_longer_whole_path(b, a);
}

/* Marks the candidates in [first, end) that another one beats. The thousands of stills in a
 * time-lapse share one answer. */
static void mark_beaten(struct sl_clip_match *m, size_t first, size_t end,
                        bool (*beats)(const struct sl_clip_candidate *,
                                      const struct sl_clip_candidate *))
{
    for (size_t i = first; i < end; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        const bool is_like_previous = i > first && c[-1].file.roll == c->file.roll &&
                                      c[-1].file.folder_id == c->file.folder_id &&
                                      c[-1].rank == c->rank;
        if (is_like_previous)
            c->is_beaten = c[-1].is_beaten;
        for (size_t k = first; k < end && !is_like_previous && !c->is_beaten; k++)
            c->is_beaten = beats(&m->candidates[k], c);
    }
}

/* Returns the end of the candidates that have the clip key and the roll of the one at `first`. */
static size_t find_end_of_namesakes_in_roll(const struct sl_clip_match *m, size_t first)
{
    size_t end = first;

    while (end < m->count && m->candidates[end].key_row == m->candidates[first].key_row &&
           m->candidates[end].file.roll == m->candidates[first].file.roll)
        end++;
    return end;
}

/* A beaten candidate keeps its rank, because the timecode may still speak for it. */
static void mark_beaten_candidates(struct sl_clip_match *m)
{
    if (m->reason != SL_USED_WHOLE_ROLL)
        mark_beaten(m, 0, m->count, beats_other_card);
    for (size_t first = 0, end = 0; first < m->count; first = end) {
        end = find_end_of_namesakes_in_roll(m, first);
        mark_beaten(m, first, end, beats_other_folder);
    }
}

/* Sets `rank` to 0 in the candidates on cards that the cut does not mean. Returns how strongly the
 * cut's path points to a card other than a candidate's. */
static enum sl_other_card reject_candidates_on_other_cards(struct sl_clip_match *m,
                                                           enum sl_used_kind kind)
{
    char key[SL_NAME_INDEX_NAME_MAX + 1], card[SL_PATH_MAX + 1], folder[SL_PATH_MAX + 1];
    enum sl_other_card other_card = SL_OTHER_CARD_NO;

    for (size_t i = 0; i < m->count; i++) {
        const struct sl_clip_candidate *c = &m->candidates[i];
        if (c->rank > 0 && !c->is_beaten && c->agreement.names_roll)
            return SL_OTHER_CARD_NO;
    }
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        if (c->rank == 0 || c->is_beaten)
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
    if (!sl_clip_match_is_name_unique(key) &&
        sl_card_hints_leave_stored_path(m->hints, folder, &m->index->folders))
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

/* A candidate is passed over if a file in its folder, or a frame sequence, has exactly the
 * extension that the cut gives. */
static void choose_clip_unless_passed_over(struct sl_clip_match *m, size_t i, size_t first,
                                           size_t end)
{
    struct sl_clip_candidate *candidates = m->candidates, *c = &candidates[i];

    for (size_t k = first; k < end && !c->same_extension; k++)
        if (candidates[k].same_extension && candidates[k].rank == c->rank &&
            (candidates[k].file.folder_id == c->file.folder_id ||
             (candidates[k].file.traits.role == SL_CLIP_FRAME &&
              candidates[k].agreement.shared == c->agreement.shared)))
            return;
    for (size_t k = first; k < end; k++)
        if (candidates[k].primary == 0 && belongs_to_same_clip(c, &candidates[k])) {
            candidates[k].primary = i + 1;
            c->hash_sum += candidates[k].file.hash_sum;
        }
}

/* The candidates in [first, end) all have the same clip key, and are in the same roll. */
static void choose_best_ranked_clips_in_roll(struct sl_clip_match *m, size_t first, size_t end)
{
    struct sl_clip_candidate *candidates = m->candidates;

    /* The unbeaten clips go first, so that they get the parts that are in other folders. */
    for (unsigned round = 0; round < 2; round++) {
        const bool beaten = round == 1;
        unsigned rank = 0;
        for (size_t i = first; i < end; i++)
            rank = max_unsigned(rank, candidates[i].is_beaten == beaten ? candidates[i].rank : 0);
        for (size_t i = first; i < end && rank > 0; i++)
            if (candidates[i].primary == 0 && candidates[i].rank == rank &&
                candidates[i].is_beaten == beaten)
                choose_clip_unless_passed_over(m, i, first, end);
    }
}

/* A restored card may have been backed up again, in a folder of another roll. */
static bool is_copy_of_clip_in_named_roll(const struct sl_clip_match *m,
                                          const struct sl_clip_candidate *c)
{
    for (size_t i = 0; i < m->count && !c->agreement.names_roll; i++) {
        const struct sl_clip_candidate *other = &m->candidates[i];
        if (other->primary == i + 1 && !other->is_beaten && other->agreement.names_roll &&
            other->hash_sum == c->hash_sum)
            return true;
    }
    return false;
}

static void drop_beaten_clips_and_copies(struct sl_clip_match *m)
{
    struct sl_clip_candidate *candidates = m->candidates;

    for (size_t i = 0; i < m->count; i++)
        if (candidates[i].primary == i + 1 && is_copy_of_clip_in_named_roll(m, &candidates[i]))
            candidates[i].is_beaten = true;
    for (size_t i = 0; i < m->count; i++)
        if (candidates[i].primary > 0 && candidates[candidates[i].primary - 1].is_beaten)
            candidates[i].primary = 0;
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
                                                     enum sl_used_kind kind,
                                                     enum sl_other_card other_card, bool is_decided)
{
    const struct sl_clip_candidate *candidates = m->candidates;
    enum sl_used_reason of_parts = SL_USED_CERTAIN;
    bool has_video = false, is_similar = other_card != SL_OTHER_CARD_NO;
    size_t clips = 0, doubtful = 0;

    for (size_t i = 0; i < m->count; i++) {
        has_video |= candidates[i].file.traits.role == SL_CLIP_VIDEO && !candidates[i].is_beaten;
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
    bool is_contradicted = false, is_decided = false;

    compare_candidates_with_path(m);
    mark_beaten_candidates(m);
    const enum sl_other_card other_card = reject_candidates_on_other_cards(m, ref->kind);
    for (size_t first = 0, end = 0; first < m->count; first = end) {
        end = find_end_of_namesakes_in_roll(m, first);
        choose_best_ranked_clips_in_roll(m, first, end);
    }
    for (size_t i = 0; i < m->count; i++)
        m->candidates[i].awaits_original =
            !candidates[i].is_beaten && sl_clip_match_lacks_original(m, i);
    SL_TRY(sl_clip_match_check_path_by_timecode(m, ref, &is_contradicted, err));
    drop_beaten_clips_and_copies(m);
    drop_duplicate_offloads(m);
    if (!is_contradicted)
        SL_TRY(sl_clip_match_break_tie(m, ref, &is_decided, err));
    *ret = complete_and_judge_choice(m, ref->kind, other_card, is_decided);
    if (is_contradicted && *ret == SL_USED_CERTAIN)
        *ret = SL_USED_SIMILAR;
    return SL_OK;
}
