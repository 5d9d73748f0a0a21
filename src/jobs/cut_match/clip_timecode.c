/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Breaks a tie between clips of one name by timecode. Leaving out a clip that the cut uses is far
 * worse than restoring one too many. So a clip is dropped only if it is known to have none of the
 * cut's timecodes, and each of them is found in another clip. A timecode can also contradict the
 * path. Then each clip that has it is restored too, and the result is not certain.
 */
#include "cut_match/clip_match.h"

#define DAY_SECONDS 86400u
/* Frames are not compared, so the result does not depend on their rate or on dropped numbers. */
#define SLACK_S     1u

enum fit { FIT_NO, FIT_MAYBE, FIT_YES };

static enum fit better_fit(enum fit a, enum fit b)
{
    return a > b ? a : b;
}

/* A clip may run past midnight. */
static bool has_second(struct sl_time_span span, uint32_t second)
{
    return (second + SLACK_S + DAY_SECONDS - span.start_s) % DAY_SECONDS <=
           span.duration_s + 2 * SLACK_S;
}

static enum fit fit_of_span(struct sl_time_span span, struct sl_cut_time time)
{
    /* Real seconds run ahead of non-drop timecode at 23.976 or 29.97, by 1 in 1,000. */
    const uint32_t behind = time.seconds - time.seconds / 1001,
                   ahead = time.seconds + time.seconds / 1000;

    if (span.duration_s == 0)
        return FIT_MAYBE;
    if (has_second(span, time.seconds) || (time.is_elapsed && has_second(span, behind)) ||
        (span.is_elapsed && has_second(span, ahead)))
        return FIT_YES;
    /* An editing program that cannot read a clip's timecode counts from zero. */
    return time.seconds < span.duration_s ? FIT_MAYBE : FIT_NO;
}

static sl_rc fit_of_file(struct sl_clip_match *m, struct sl_clip_candidate *c,
                         struct sl_cut_time time, enum fit *ret, struct sl_err *err)
{
    SL_TRY(sl_clip_times_read(m->times, m->index, c->row, &c->file, err));
    *ret = fit_of_span(c->file.span, time);
    return SL_OK;
}

static bool is_proxy_of(const struct sl_clip_candidate *proxy, const struct sl_clip_candidate *c)
{
    return proxy->file.in_proxy_roll && proxy->key_row == c->key_row &&
           proxy->file.card_id == c->file.card_id && proxy->file.folder_id == c->file.folder_id &&
           proxy->file.traits.part == c->file.traits.part;
}

/* Where two cards have one name, the suffix "~2" does not show whose proxy clip this is. */
static bool has_namesake(const struct sl_clip_match *m, const struct sl_clip_candidate *c)
{
    for (size_t i = 0; i < m->count; i++) {
        const struct sl_clip_candidate *other = &m->candidates[i];
        if (other->primary > 0 && other->key_row == c->key_row &&
            other->file.card_id == c->file.card_id && other->file.roll != c->file.roll)
            return true;
    }
    return false;
}

/* An original that has not arrived, or has another format, is judged by its proxy clips. */
static sl_rc fit_of_original(struct sl_clip_match *m, struct sl_clip_candidate *c,
                             struct sl_cut_time time, enum fit *ret, struct sl_err *err)
{
    enum fit best = FIT_NO, one = FIT_NO;
    bool has_proxy = false;

    SL_TRY(fit_of_file(m, c, time, ret, err));
    if (c->file.span.duration_s > 0 || c->file.in_proxy_roll)
        return SL_OK;
    for (size_t i = 0; i < m->count; i++) {
        if (!is_proxy_of(&m->candidates[i], c))
            continue;
        SL_TRY(fit_of_file(m, &m->candidates[i], time, &one, err));
        has_proxy = true;
        best = better_fit(best, one);
    }
    if (has_proxy && (best != FIT_NO || !has_namesake(m, c)))
        *ret = best;
    return SL_OK;
}

/* An editing program may join the parts of a take under the name of the first. */
static sl_rc fit_of_clip(struct sl_clip_match *m, size_t primary, struct sl_cut_time time,
                         enum fit *ret, struct sl_err *err)
{
    uint32_t total_s = 0;

    *ret = FIT_NO;
    for (size_t i = 0; i < m->count && *ret != FIT_YES; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        enum fit one = FIT_NO;
        if (i != primary && !sl_clip_match_continues(m, primary, i) &&
            (c->primary != primary + 1 ||
             c->file.traits.role != m->candidates[primary].file.traits.role))
            continue;
        SL_TRY(fit_of_original(m, c, time, &one, err));
        *ret = better_fit(*ret, one);
        total_s += c->file.span.duration_s;
    }
    /* It then counts on from the first part, whatever timecode the later ones have. */
    struct sl_time_span joined = m->candidates[primary].file.span;
    if (*ret == FIT_NO && joined.duration_s > 0) {
        joined.duration_s = total_s;
        *ret = fit_of_span(joined, time) == FIT_NO ? FIT_NO : FIT_MAYBE;
    }
    return SL_OK;
}

static bool is_in_tie(const struct sl_clip_match *m, size_t i)
{
    return m->candidates[i].primary == i + 1 || m->candidates[i].awaits_original;
}

/* Returns through *ret whether every unbeaten clip is known to lack this timecode. */
static sl_rc is_time_ruled_out(struct sl_clip_match *m, struct sl_cut_time time, bool *ret,
                               struct sl_err *err)
{
    enum fit fit = FIT_NO;

    for (size_t i = 0; i < m->count && fit == FIT_NO; i++)
        if (is_in_tie(m, i) && !m->candidates[i].is_beaten)
            SL_TRY(fit_of_clip(m, i, time, &fit, err));
    *ret = fit == FIT_NO;
    return SL_OK;
}

sl_rc sl_clip_match_check_path_by_timecode(struct sl_clip_match *m,
                                           const struct sl_cut_reference *ref,
                                           bool *is_contradicted, struct sl_err *err)
{
    /* Editors give sound the timecode of its video, so only video is doubted without a rival. */
    const bool is_video = ref->kind == SL_USED_VIDEO && m->reason != SL_USED_WHOLE_ROLL;
    bool has_beaten = false, has_chosen = false;

    *is_contradicted = false;
    for (size_t i = 0; i < m->count; i++) {
        has_beaten |= is_in_tie(m, i) && m->candidates[i].is_beaten;
        has_chosen |= is_in_tie(m, i) && !m->candidates[i].is_beaten;
    }
    for (size_t use = 0; (has_beaten || is_video) && use < ref->use_count; use++) {
        const struct sl_cut_time time = sl_cut_references_time_of_use(ref, use);
        bool is_ruled_out = false;
        if (time.seconds > 0)
            SL_TRY(is_time_ruled_out(m, time, &is_ruled_out, err));
        *is_contradicted |= is_ruled_out && is_video && has_chosen;
        for (size_t i = 0; is_ruled_out && i < m->count; i++) {
            enum fit fit = FIT_NO;
            if (is_in_tie(m, i) && m->candidates[i].is_beaten)
                SL_TRY(fit_of_clip(m, i, time, &fit, err));
            m->candidates[i].is_beaten &= fit != FIT_YES;
            *is_contradicted |= fit == FIT_YES;
        }
    }
    return SL_OK;
}

/* Sets `fits_timecode`, and counts the clips by their fit. */
static sl_rc mark_clips_with_time(struct sl_clip_match *m, struct sl_cut_time time,
                                  size_t counts[FIT_YES + 1], struct sl_err *err)
{
    for (size_t i = 0; i < m->count; i++) {
        enum fit fit = FIT_NO;
        if (!is_in_tie(m, i))
            continue;
        SL_TRY(fit_of_clip(m, i, time, &fit, err));
        m->candidates[i].fits_timecode |= fit != FIT_NO;
        counts[fit]++;
    }
    return SL_OK;
}

sl_rc sl_clip_match_break_tie(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                              bool *is_decided, struct sl_err *err)
{
    size_t tied = 0;
    bool is_each_unique = true;

    *is_decided = false;
    for (size_t i = 0; i < m->count; i++)
        tied += is_in_tie(m, i) ? 1 : 0;
    if (tied < 2 || ref->use_count == 0 || m->reason == SL_USED_WHOLE_ROLL)
        return SL_OK;
    for (size_t use = 0; use < ref->use_count; use++) {
        const struct sl_cut_time time = sl_cut_references_time_of_use(ref, use);
        size_t counts[FIT_YES + 1] = { 0 };
        if (time.seconds > 0)
            SL_TRY(mark_clips_with_time(m, time, counts, err));
        if (counts[FIT_YES] == 0)
            return SL_OK;
        is_each_unique &= counts[FIT_YES] + counts[FIT_MAYBE] == 1;
    }
    for (size_t i = 0; i < m->count; i++) {
        struct sl_clip_candidate *c = &m->candidates[i];
        c->awaits_original &= c->fits_timecode;
        if (c->primary > 0 && !m->candidates[c->primary - 1].fits_timecode)
            c->primary = 0;
    }
    *is_decided = is_each_unique;
    return SL_OK;
}
