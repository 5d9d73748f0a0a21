/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `--used-in`: reduces a selection to the clips that cuts use. A command calls
 * sl_used_in_keep_clips_of_cuts() and sl_selection_finish(), delivers the selected files,
 * and ends with sl_used_in_fail_if_video_missing().
 */
#pragma once

#include <safelight.h>

#include "select/selection.h"

/* Reads the job's cuts, and reduces the finished selection, possibly to no roll at all. Missing
 * clips are not a failure here. *report starts zeroed, and the caller clears it. */
sl_rc sl_used_in_keep_clips_of_cuts(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_restore *job, struct sl_selection *selection,
                                    struct sl_cut_report *report, struct sl_err *err);

/* Returns whether cuts were read, and any or all of their media was not found. */
bool sl_used_in_misses_media(const struct sl_cut_report *report);
/* Returns whether video was not found, or any original is not uploaded yet. */
bool sl_used_in_misses_video(const struct sl_cut_report *report);

struct sl_used_in_progress {
    const struct sl_selection *selection;
    struct sl_cut_report *report;
};
/* Makes a restore of that selection count each restored or awaited file in its clip. */
void sl_used_in_count_files_of(struct sl_restore_args *args, struct sl_used_in_progress *progress);
/* Makes media missing if some of its files were not counted as restored. */
void sl_used_in_mark_undelivered(struct sl_cut_report *report);
/* Writes "A001 and 3 more" to `text`, and returns it. */
const char *sl_used_in_format_names(const char *first, size_t count, char *text, size_t size);

/* Returns the command's result, given the result `restore_rc` of delivering the files. If that is a
 * failure, it is returned, and media with uncounted files becomes missing. Otherwise:
 *   - SL_E_MISSING: video is or may be missing, or a cut yields nothing.
 *   - SL_E_BROKEN: the only missing video is not uploaded yet.
 *   - SL_OK: also for an empty report. */
sl_rc sl_used_in_fail_if_video_missing(struct sl_cut_report *report, sl_rc restore_rc,
                                       struct sl_err *err);
