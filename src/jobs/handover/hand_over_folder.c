/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hands over several files as a tar archive in an age file, which safelight.html can decrypt
 * without Linux. A browser's memory is limited, so larger output is split between clips into
 * several independent archives. No output file gets its final name until all are complete.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "format/tar.h"
#include "handover/hand_over_output.h"
#include "restore/restore.h"
#include "select/proxies.h"

#define TAR_HEADER_BYTES_MAX 16384u

/* a file or folder to be archived; its path is stored in `paths` of struct archive */
struct tar_item {
    size_t path_offset, path_bytes;
    bool is_folder;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t bytes;
    size_t volume, roll; /* index of its tar file, and index of its roll in the selection */
};

struct archive {
    struct sl_hand_over_output *output;
    const struct sl_production *prod;
    const struct sl_selection *selection;
    size_t roll; /* index of the current roll, which the next four members describe */
    struct sl_selection_item roll_restore;
    char roll_dir[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT]; /* the roll's folder in the tar */
    bool all_selected, is_proxy_roll; /* the entire roll is selected; the roll holds proxy clips */
    struct sl_buf path, header;       /* path and tar header of the current item */
    struct sl_paged items, paths;
    struct sl_name_index files; /* paths of the files, grouped by file_group_id() */
    size_t item_count;
    uint64_t tar_bytes_max;
    uint64_t volume_bytes[SL_HANDED_FILES_MAX]; /* size of each tar file (volume) */
    struct {
        size_t first, end;
    } volume_rolls[SL_HANDED_FILES_MAX]; /* range of the rolls that have files in each volume */
    /* No volume before `first_folder_volume` has an entry for a folder. */
    size_t volume_count, first_folder_volume;
};

static void archive_clear(struct archive *archive)
{
    sl_buf_clear(&archive->path);
    sl_buf_clear(&archive->header);
    sl_paged_clear(&archive->items);
    sl_paged_clear(&archive->paths);
    sl_name_index_clear(&archive->files);
}
#define AUTO_ARCHIVE __attribute__((cleanup(archive_clear))) struct archive

/* ---- listing the selected files ---- */

static sl_rc set_current_roll(struct archive *archive, size_t roll, struct sl_err *err)
{
    if (archive->roll == roll)
        return SL_OK;
    SL_TRY(sl_selection_get_restore_args(archive->output->sl, archive->prod, archive->selection,
                                         roll, &archive->roll_restore, err));
    archive->roll_restore.args.one_thread = archive->output->job->one_thread;
    archive->roll = roll;
    archive->all_selected = sl_selection_roll_at(archive->selection, roll).all_files;
    archive->is_proxy_roll = sl_proxies_is_proxy_roll(archive->roll_restore.roll.name);
    /* Each roll gets its own folder. Otherwise unpacking could overwrite a file with another roll's
     * file of the same name. */
    if (archive->selection->rolls.count == 1)
        sl_proxies_original_roll_name(archive->roll_restore.roll.name, archive->roll_dir);
    else
        memcpy(archive->roll_dir, archive->roll_restore.subfolder, sizeof archive->roll_dir);
    return SL_OK;
}

static void warn_of_fragment(const struct archive *archive, const struct sl_manifest_line *line)
{
    char name[150];

    (void)sl_message_escape((struct sl_view){ line->path, line->path_bytes }, name, sizeof name);
    sl_warn(archive->output->sl, SL_TAG("file-failed", .file = name),
            _("'%s' was not restored: %s"), name, _("a part of this file is missing"));
}

static sl_rc add_manifest_line_as_tar_item(void *ctx, const struct sl_manifest_line *line,
                                           struct sl_err *err)
{
    struct archive *archive = ctx;
    struct tar_item item = { .path_offset = archive->paths.len,
                             .roll = archive->roll,
                             .path_bytes = line->path_bytes,
                             .is_folder = line->type == SL_MANIFEST_FOLDER,
                             .mode = line->mode,
                             .mtime_ns = line->mtime_ns,
                             .mtime_s = line->mtime_s,
                             .bytes = line->size };

    /* Safelight's own generated files are skipped in the same cases as in a restore. */
    if (line->generated_kind[0] != '\0' &&
        (archive->is_proxy_roll ||
         (archive->all_selected && strcmp(line->generated_kind, SL_MANIFEST_REPORT) == 0)))
        return SL_OK;
    if (sl_restore_is_fragment(line)) {
        warn_of_fragment(archive, line);
        return SL_OK;
    }
    archive->item_count++;
    SL_TRY(sl_paged_append(&archive->paths, line->path, line->path_bytes, err));
    return sl_paged_append(&archive->items, &item, sizeof item, err);
}

static sl_rc ignore_manifest_line(void *ctx, const struct sl_manifest_line *line,
                                  struct sl_err *err)
{
    (void)ctx;
    (void)line;
    (void)err;
    return SL_OK;
}

/* The selection accepts any path in an incomplete roll, and listing the roll fails only if all the
 * paths are absent. So each path is checked separately here. */
static sl_rc check_selected_paths_exist(const struct archive *archive, struct sl_err *err)
{
    const struct sl_name_index *paths = &archive->selection->paths;
    struct sl_restore_args args = archive->roll_restore.args;
    const size_t end = sl_name_index_lower_bound(paths, args.path_group + 1, sl_view_of(""));
    char path[SL_NAME_INDEX_NAME_MAX + 1];
    struct sl_selection_path selected;

    args.paths = NULL;
    for (size_t row = sl_name_index_lower_bound(paths, args.path_group, sl_view_of("")); row < end;
         row++) {
        if (!sl_name_index_get_value(paths, row, &selected) || selected.is_file)
            continue;
        args.path =
            (struct sl_view){ (const uint8_t *)path, sl_name_index_get_name(paths, row, path) };
        SL_TRY(sl_restore_list_files_and_fragments(&args, ignore_manifest_line, NULL, err));
    }
    return sl_name_index_check_io_error(paths, err);
}

static sl_rc collect_tar_items(struct archive *archive, struct sl_err *err)
{
    for (size_t roll = 0; roll < archive->selection->rolls.count; roll++) {
        SL_TRY(set_current_roll(archive, roll, err));
        if (!archive->roll_restore.roll.complete && archive->roll_restore.args.paths != NULL)
            SL_TRY(check_selected_paths_exist(archive, err));
        SL_TRY(sl_restore_list_files_and_fragments(&archive->roll_restore.args,
                                                   add_manifest_line_as_tar_item, archive, err));
    }
    return SL_OK;
}

/* Reads an item, makes its roll the current one, and copies its path to archive->path. */
static sl_rc select_tar_item(struct archive *archive, size_t index, struct tar_item *ret,
                             struct sl_err *err)
{
    sl_paged_read(&archive->items, index * sizeof *ret, ret, sizeof *ret);
    SL_TRY(set_current_roll(archive, ret->roll, err));
    return sl_paged_copy_to_buf(&archive->paths, ret->path_offset, ret->path_bytes, &archive->path,
                                err);
}

/* Builds the item's tar header in archive->header. Folders are made writable: once unpacked, a
 * read-only folder could not receive the files of the next tar. */
static sl_rc build_tar_header(struct archive *archive, struct sl_view item_path,
                              const struct tar_item *item, struct sl_err *err)
{
    char path[SL_PATH_MAX + sizeof archive->roll_dir + 2];
    bool is_root = item_path.len == 1 && item_path.at[0] == '.';
    int len = snprintf(path, sizeof path, "%s%s%.*s", archive->roll_dir, is_root ? "" : "/",
                       is_root ? 0 : (int)item_path.len, (const char *)item_path.at);
    const struct sl_tar_entry e = { .path = { (const uint8_t *)path, (size_t)len },
                                    .is_folder = item->is_folder,
                                    .mode = item->mode | (item->is_folder ? 0700u : 0400u),
                                    .mtime_s = item->mtime_s,
                                    .mtime_ns = item->mtime_ns,
                                    .bytes = item->bytes };

    archive->header.len = 0;
    return sl_tar_write_headers(&e, &archive->header, err);
}

/* ---- assigning items to tar files ---- */

static sl_rc fail_item_too_large(const struct archive *archive, const struct tar_item *item,
                                 struct sl_err *err)
{
    char name[300];

    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("too-much-to-encrypt"),
        _("'%s' is %s, but the browser page can decrypt at most %s\n"
          "  if the recipient has the program age, write a single file: --out - >FILE"),
        sl_message_escape(sl_buf_view(&archive->path), name, sizeof name),
        sl_amount_format_bytes(item->bytes).text,
        sl_amount_format_bytes(archive->tar_bytes_max).text);
}

/* Returns a number that identifies the files of one roll in one tar. Neither index ever decreases
 * from file to file, so their sum is unique. */
static uint32_t file_group_id(size_t volume, size_t roll)
{
    return (uint32_t)(volume + roll);
}

static sl_rc assign_item_to_volume(struct archive *archive, struct tar_item *item,
                                   struct sl_err *err)
{
    SL_TRY(build_tar_header(archive, sl_buf_view(&archive->path), item, err));
    uint64_t bytes =
        archive->header.len + (item->is_folder ? 0 : item->bytes + sl_tar_padding(item->bytes));
    if (bytes > archive->tar_bytes_max - SL_TAR_END_BYTES)
        return fail_item_too_large(archive, item, err);
    if (archive->volume_bytes[archive->volume_count - 1] > archive->tar_bytes_max - bytes) {
        if (archive->volume_count == SL_HANDED_FILES_MAX)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("too-much-to-encrypt"),
                              _("the encrypted clips would need more than %u files, which is too "
                                "many: hand over one folder at a time"),
                              SL_HANDED_FILES_MAX);
        archive->volume_bytes[archive->volume_count++] = SL_TAR_END_BYTES;
    }
    item->volume = archive->volume_count - 1;
    archive->volume_bytes[item->volume] += bytes;
    if (item->is_folder)
        return SL_OK;
    archive->output->ret->files++;
    archive->output->ret->bytes += item->bytes;
    if (archive->volume_rolls[item->volume].end == 0)
        archive->volume_rolls[item->volume].first = item->roll;
    archive->volume_rolls[item->volume].end = item->roll + 1;
    return sl_name_index_add(&archive->files, file_group_id(item->volume, item->roll),
                             sl_buf_view(&archive->path), NULL, err);
}

/* Folders come after all files, the innermost first, because unpacking anything into a folder would
 * change its modification time again. */
static sl_rc split_into_volumes(struct archive *archive, struct sl_err *err)
{
    struct tar_item item;

    archive->volume_bytes[0] = SL_TAR_END_BYTES;
    archive->volume_count = 1;
    for (size_t n = 0; n < archive->item_count; n++) {
        SL_TRY(select_tar_item(archive, n, &item, err));
        if (!item.is_folder)
            SL_TRY(assign_item_to_volume(archive, &item, err));
    }
    archive->first_folder_volume = archive->volume_count - 1;
    for (size_t n = archive->item_count; n-- > 0;) {
        SL_TRY(select_tar_item(archive, n, &item, err));
        if (!item.is_folder)
            continue;
        SL_TRY(assign_item_to_volume(archive, &item, err));
        sl_paged_write(&archive->items, n * sizeof item, &item, sizeof item);
    }
    return sl_name_index_build(&archive->files, err);
}

/* ---- writing one tar file ---- */

static sl_rc write_tar_header(struct archive *archive, struct sl_view path,
                              const struct tar_item *item, struct sl_err *err)
{
    SL_TRY(build_tar_header(archive, path, item, err));
    return sl_hand_over_output_write(archive->output, sl_buf_view(&archive->header), err);
}

struct file_sink {
    struct archive *archive;
    uint64_t bytes_left; /* bytes of the current file that are still to be written */
    size_t padding;
};

static sl_rc write_zeros(struct archive *archive, size_t count, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_END_BYTES];

    return count == 0
               ? SL_OK
               : sl_hand_over_output_write(archive->output, (struct sl_view){ zeros, count }, err);
}

static sl_rc begin_file_in_tar(void *ctx, const struct sl_restore_file *file, struct sl_err *err)
{
    struct file_sink *state = ctx;
    struct archive *archive = state->archive;
    const struct tar_item item = { .mode = file->mode,
                                   .mtime_ns = file->mtime_ns,
                                   .mtime_s = file->mtime_s,
                                   .bytes = file->bytes };

    state->bytes_left = file->bytes;
    state->padding = sl_tar_padding(file->bytes);
    return write_tar_header(archive, file->path, &item, err);
}

static sl_rc write_file_data_to_tar(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct file_sink *state = ctx;

    SL_TRY(sl_hand_over_output_write(state->archive->output, bytes, err));
    state->bytes_left -= bytes.len;
    return state->bytes_left == 0 ? write_zeros(state->archive, state->padding, err) : SL_OK;
}

static sl_rc stream_files_into_tar_volume(struct archive *archive, size_t volume,
                                          struct sl_err *err)
{
    struct file_sink state = { .archive = archive };
    const struct sl_restore_sink sink = { .ctx = &state,
                                          .file = begin_file_in_tar,
                                          .put = write_file_data_to_tar };

    for (size_t roll = archive->volume_rolls[volume].first;
         roll < archive->volume_rolls[volume].end; roll++) {
        SL_TRY(set_current_roll(archive, roll, err));
        struct sl_restore_args args = archive->roll_restore.args;
        args.subfolder = NULL;
        args.paths = &archive->files;
        args.path_group = file_group_id(volume, roll);
        args.path_count =
            sl_name_index_lower_bound(&archive->files, args.path_group + 1, sl_view_of("")) -
            sl_name_index_lower_bound(&archive->files, args.path_group, sl_view_of(""));
        SL_TRY(sl_name_index_check_io_error(&archive->files, err));
        if (args.path_count > 0)
            SL_TRY(sl_restore_stream_files(&args, &sink, &archive->output->ret->restored, err));
    }
    return SL_OK;
}

static sl_rc write_tar_volume(struct archive *archive, size_t volume, uint64_t needed_bytes,
                              struct sl_err *err)
{
    SL_TRY(sl_hand_over_output_open(archive->output, needed_bytes, err));
    SL_TRY(stream_files_into_tar_volume(archive, volume, err));
    for (size_t n = volume >= archive->first_folder_volume ? archive->item_count : 0; n-- > 0;) {
        struct tar_item item;
        SL_TRY(select_tar_item(archive, n, &item, err));
        if (item.is_folder && item.volume == volume)
            SL_TRY(write_tar_header(archive, sl_buf_view(&archive->path), &item, err));
    }
    SL_TRY(write_zeros(archive, SL_TAR_END_BYTES, err));
    return sl_hand_over_output_finish(archive->output, err);
}

/* ---- writing all tar files ---- */

/* Builds the name of output file `number`, counted from 0: "a.age", "a-2.age" and so on. */
void sl_hand_over_file_name(const char *out, unsigned number, char *ret, size_t capacity)
{
    const char *slash = strrchr(out, '/'), *name = slash != NULL ? slash + 1 : out;
    const char *dot = strrchr(name, '.');
    int stem_len = dot != NULL && dot > name ? (int)(dot - out) : (int)strlen(out);

    if (number == 0)
        (void)snprintf(ret, capacity, "%s", out);
    else
        (void)snprintf(ret, capacity, "%.*s-%u%s", stem_len, out, number + 1, out + stem_len);
}

static sl_rc write_all_volumes(struct archive *archive, struct sl_stream_out *outs,
                               struct sl_err *err)
{
    struct sl_hand_over_output *output = archive->output;
    /* The free space is checked before each volume, and must hold only what is not yet written. */
    uint64_t bytes_left = output->ret->encrypted_bytes;

    for (size_t i = 0; i < archive->volume_count; i++) {
        uint64_t encrypted_bytes =
            sl_hand_over_output_encrypted_size(output, archive->volume_bytes[i]);
        output->file = i == 0 ? output->file : &outs[i - 1];
        if (i > 0)
            SL_TRY(sl_hand_over_output_start_encryption(output, err));
        SL_TRY(write_tar_volume(archive, i, bytes_left, err));
        bytes_left -= encrypted_bytes;
    }
    return SL_OK;
}

/* The caller has prepared the first output file. This function prepares the others, and gives all
 * of them their final names once all are written. */
static sl_rc create_tar_volumes(struct archive *archive, struct sl_err *err)
{
    struct sl_hand_over_output *output = archive->output;
    struct sl_stream_out *first = output->file,
                         *outs = calloc(archive->volume_count + 1, sizeof *outs);
    size_t prepared = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(outs, err));
    for (size_t i = 1; rc == SL_OK && i < archive->volume_count; i++) {
        char name[SL_PATH_MAX + 1];
        sl_hand_over_file_name(output->job->out, (unsigned)i, name, sizeof name);
        outs[i - 1].fd = -1;
        rc = sl_stream_out_prepare(output->sl, name, false, &outs[prepared++], err);
    }
    if (rc == SL_OK)
        rc = write_all_volumes(archive, outs, err);
    output->file = first;
    if (rc == SL_OK)
        rc = sl_stream_out_commit(first, err);
    for (size_t i = 0; i < prepared; i++) {
        if (rc == SL_OK)
            rc = sl_stream_out_commit(&outs[i], err);
        sl_stream_out_clear(&outs[i]);
    }
    free(outs);
    return rc;
}

sl_rc sl_hand_over_write_archives(struct sl_hand_over_output *output,
                                  const struct sl_production *prod,
                                  const struct sl_selection *selection, struct sl_err *err)
{
    AUTO_ARCHIVE archive = { .output = output,
                             .prod = prod,
                             .selection = selection,
                             .roll = SIZE_MAX,
                             .path = sl_buf_upto(SL_PATH_MAX),
                             .header = sl_buf_upto(TAR_HEADER_BYTES_MAX),
                             .items.pager = selection->pager,
                             .paths.pager = selection->pager,
                             .files = sl_name_index_new(selection->pager, 0) };
    const uint64_t tar_bytes_max =
        output->job->max_bytes > 0 ? output->job->max_bytes : SL_PAGE_CLIP_MAX;
    struct sl_handed_over *ret = output->ret;

    SL_TRY(collect_tar_items(&archive, err));
    /* Standard output gets a single archive of any size. */
    archive.tar_bytes_max = sl_stream_is_stdio_path(output->job->out) ? UINT64_MAX : tar_bytes_max;
    SL_TRY(split_into_volumes(&archive, err));
    ret->tars = (unsigned)archive.volume_count;
    ret->page_decrypts = archive.volume_bytes[0] <= SL_PAGE_CLIP_MAX;
    for (size_t i = 0; i < archive.volume_count; i++) {
        output->total_bytes += archive.volume_bytes[i];
        ret->encrypted_bytes += sl_hand_over_output_encrypted_size(output, archive.volume_bytes[i]);
    }
    return output->job->dry_run ? SL_OK : create_tar_volumes(&archive, err);
}
