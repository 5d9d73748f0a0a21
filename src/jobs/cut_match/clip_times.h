/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the timecodes of stored clips. No manifest has them, so the clip's headers are fetched from
 * the keepers: only on demand, and only once.
 */
#pragma once

#include "cut_match/clip_index.h"
#include "home/scratch.h"
#include "restore/reader.h"

struct sl_clip_times { /* to start, set the first three fields and zero the rest */
    struct sl *sl;
    const struct sl_production *prod;
    const struct sl_selection *selection;
    struct sl_scratch_spill scratch;
    struct sl_reader *reader;
};
void sl_clip_times_clear(struct sl_clip_times *times);

/* Sets `span` in *file, which is this row of the index, and in the index. A file that cannot be
 * read, for example because it has not arrived, gets an unknown span. Fails only if cancelled. */
sl_rc sl_clip_times_read(struct sl_clip_times *times, struct sl_clip_index *index, size_t row,
                         struct sl_clip_index_entry *file, struct sl_err *err);
