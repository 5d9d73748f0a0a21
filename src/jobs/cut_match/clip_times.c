/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connects the parser of clips' headers to the random-access reader.
 */
#include "cut_match/clip_times.h"

struct stored_file {
    struct sl_reader *reader;
    uint64_t id;
};

void sl_clip_times_clear(struct sl_clip_times *times)
{
    sl_reader_free(SL_TAKE(times->reader));
}

static sl_rc open_reader(struct sl_clip_times *t, struct sl_err *err)
{
    if (t->reader != NULL)
        return SL_OK;
    const struct sl_reader_args args = {
        .os = sl_context_os(t->sl),
        .reporter = &t->prod->reporter,
        .vault = t->prod->vault,
        .journal = t->selection->journal,
        .spill = sl_scratch_spill_in_home(&t->scratch, t->prod->home, t->prod->vault),
        .low_memory = true, /* Headers need no large cache. */
    };
    return sl_reader_new(&args, &t->reader, err);
}

static bool read_stored_bytes(void *ctx, uint64_t at, size_t count, uint8_t *to)
{
    const struct stored_file *file = ctx;
    struct sl_err ignored = { 0 };
    size_t got = 0;

    return sl_reader_read_file(file->reader, file->id, NULL, at, count, to, &got, &ignored) ==
               SL_OK &&
           got == count;
}

static sl_rc read_span(struct sl_clip_times *t, const struct sl_clip_index *index,
                       struct sl_clip_index_entry *file, struct sl_err *err)
{
    const struct sl_roll roll = sl_selection_journal_roll(t->selection, file->roll);
    struct sl_tree_item found = { .id = sl_reader_id_of_roll(&roll) };
    struct sl_clip_index_span files = file->files;
    char path[SL_PATH_MAX + 1] = "";
    uint64_t size = 0;

    (void)sl_clip_index_next_file(index, &files, path, &size);
    SL_TRY(open_reader(t, err));
    for (struct sl_view rest = sl_view_of(path); rest.len > 0;)
        SL_TRY(sl_reader_lookup_name(t->reader, found.id, sl_view_until(&rest, '/'), &found, err));
    struct stored_file stored = { t->reader, found.id };
    /* With `--proxies` a file may be listed under another path than its stored one. */
    if (found.bytes == size)
        file->span =
            sl_time_span_read(&(struct sl_time_span_file){ &stored, read_stored_bytes, size });
    return SL_OK;
}

sl_rc sl_clip_times_read(struct sl_clip_times *times, struct sl_clip_index *index, size_t row,
                         struct sl_clip_index_entry *file, struct sl_err *err)
{
    struct sl_err ignored = { 0 };

    if (file->span_was_read)
        return SL_OK;
    /* A clip without a span is restored, and the restore reports what is wrong with it. */
    (void)!read_span(times, index, file, &ignored);
    file->span_was_read = true;
    sl_name_index_set_value(&index->rows, row, file);
    return sl_check_cancelled(times->sl, err);
}
