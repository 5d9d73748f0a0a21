/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Completes the report of `--used-in` with what was really delivered, and decides the exit code.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "cut_match/awaited_rolls.h"
#include "cut_match/used_in.h"

void sl_cut_report_clear(struct sl_cut_report *report)
{
    for (size_t i = 0; i < report->media_count; i++) {
        free(report->media[i].name);
        free(report->media[i].path);
        free(report->media[i].reel);
        free(report->media[i].clips);
    }
    for (size_t i = 0; i < report->clip_count; i++)
        free(report->clips[i].path);
    free(report->files);
    free(report->media);
    free(report->clips);
    *report = (struct sl_cut_report){ 0 };
}

static void count_file(const struct sl_used_in_progress *p, uint32_t path_group,
                       struct sl_view path, bool is_awaited)
{
    const struct sl_name_index *paths = &p->selection->paths;
    struct sl_selection_path info;

    for (size_t row = sl_name_index_lower_bound(paths, path_group, path);
         sl_name_index_row_matches(paths, row, path_group, path); row++) {
        if (!sl_name_index_get_value(paths, row, &info) || info.clip == 0)
            continue;
        struct sl_used_clip *clip = &p->report->clips[info.clip - 1];
        ++*(is_awaited ? &clip->awaited_files : &clip->restored_files);
    }
}

static void count_restored_file(void *progress, uint32_t path_group, struct sl_view path)
{
    count_file(progress, path_group, path, false);
}

static void count_awaited_file(void *progress, uint32_t path_group, struct sl_view path)
{
    count_file(progress, path_group, path, true);
}

void sl_used_in_count_files_of(struct sl_restore_args *args, struct sl_used_in_progress *progress)
{
    if (progress->report->clip_count == 0)
        return;
    args->file_done = count_restored_file;
    args->file_awaited = count_awaited_file;
    args->ctx = progress;
}

void sl_used_in_mark_undelivered(struct sl_cut_report *report)
{
    for (size_t i = 0; i < report->media_count; i++) {
        struct sl_used_media *m = &report->media[i];
        for (size_t k = 0; k < m->clip_count && m->reason != SL_USED_FAILED; k++) {
            const struct sl_used_clip *clip = &report->clips[m->clips[k]];
            if (clip->restored_files >= clip->files)
                continue;
            m->result = SL_USED_MISSING;
            m->reason = clip->restored_files + clip->awaited_files >= clip->files
                            ? SL_USED_NOT_UPLOADED
                            : SL_USED_FAILED;
        }
    }
}

bool sl_used_in_misses_media(const struct sl_cut_report *report)
{
    for (size_t i = 0; i < report->media_count; i++)
        if (report->media[i].result == SL_USED_MISSING)
            return true;
    return report->file_count > 0 && report->media_count == 0;
}

bool sl_used_in_misses_video(const struct sl_cut_report *report)
{
    for (size_t i = 0; i < report->media_count; i++) {
        const struct sl_used_media *m = &report->media[i];
        if (m->reason == SL_USED_NOT_UPLOADED ||
            (m->result == SL_USED_MISSING && m->kind == SL_USED_VIDEO))
            return true;
    }
    return false;
}

struct tally {
    size_t count;
    const char *first;
};

const char *sl_used_in_format_names(const char *first, size_t count, char *text, size_t size)
{
    if (count > 1)
        (void)snprintf(text, size, _("%s and %zu more"), sl_printable(first).text, count - 1);
    else
        (void)snprintf(text, size, "%s", sl_printable(first).text);
    return text;
}

/* The restore has named rolls, but an editor knows her clips. */
static sl_rc fail_with_awaited_clips(const struct sl_cut_report *report, sl_rc rc,
                                     struct sl_err *err)
{
    struct tally waiting = { 0 };

    for (size_t i = 0; i < report->media_count; i++)
        if (report->media[i].reason == SL_USED_NOT_UPLOADED && waiting.count++ == 0)
            waiting.first = report->media[i].name;
    return waiting.count > 0 ? sl_awaited_rolls_fail(waiting.first, waiting.count, err) : rc;
}

sl_rc sl_used_in_fail_if_video_missing(struct sl_cut_report *report, sl_rc restore_rc,
                                       struct sl_err *err)
{
    struct tally missing = { 0 }, waiting = { 0 }, doubtful = { 0 };
    char text[sizeof err->text];

    if (restore_rc != SL_OK) {
        sl_used_in_mark_undelivered(report);
        return sl_awaited_rolls_is_failure(err) ? fail_with_awaited_clips(report, restore_rc, err)
                                                : restore_rc;
    }
    for (size_t i = 0; i < report->media_count; i++) {
        const struct sl_used_media *m = &report->media[i];
        struct tally *t = m->reason == SL_USED_NOT_UPLOADED ? &waiting : &missing;
        if (m->result == SL_USED_MISSING && m->kind == SL_USED_VIDEO && t->count++ == 0)
            t->first = m->name;
        if (m->reason == SL_USED_UNKNOWN_CARD && doubtful.count++ == 0)
            doubtful.first = m->name;
    }
    if (missing.count > 0) {
        missing.count += waiting.count;
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("clips-missing", .code = "clips-missing"),
                          _("video of the cut is missing: %s\n"
                            "  check for renamed clips, and send the list to the production team"),
                          sl_used_in_format_names(missing.first, missing.count, text, sizeof text));
    }
    if (doubtful.count > 0)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("clips-doubtful", .code = "clips-missing"),
            _("video of the cut may be from a card that is not stored: %s\n"
              "  a clip with the same name was found: check its picture when you relink"),
            sl_used_in_format_names(doubtful.first, doubtful.count, text, sizeof text));
    for (size_t i = 0; i < report->file_count; i++)
        if (report->files[i].references == 0)
            return sl_fail_as(
                err, SL_E_MISSING, SL_TAG("cut-unusable", .code = "cut-no-clips"),
                _("'%s' does not name any clip in these rolls\n"
                  "  save the video edit as XML or EDL, and give that file to --used-in"),
                sl_printable(report->files[i].path).text);
    return waiting.count > 0 ? sl_awaited_rolls_fail(waiting.first, waiting.count, err) : SL_OK;
}
