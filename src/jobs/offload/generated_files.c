/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Presents generated files (MHL manifests, reports, recovered data) to the read and check stages as
 * if they were files on the card.
 */
#include "offload/generated_files.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "offload/internal.h"

#define FILE_MODE   0644u
#define FOLDER_MODE 0755u

sl_rc sl_generated_files_add(struct offload *o, const char *kind, const char *path, bool is_folder,
                             struct generated_file **ret, struct sl_err *err)
{
    struct generated_files *files = &o->reader.generated;
    struct generated_file *file = &files->at[files->count];

    assert(files->count < SL_GENERATED_FILES_MAX);
    *file = (struct generated_file){ .kind = kind };
    int len = snprintf(file->path, sizeof file->path, "%s", path);
    assert(len > 0 && (size_t)len < sizeof file->path);
    if (!is_folder)
        SL_TRY(sl_scratch_new(o->args->home, o->args->vault, &file->content, err));
    files->count++;
    *ret = file;
    return SL_OK;
}

bool sl_generated_files_select_next(struct offload *o)
{
    struct reader *r = &o->reader;
    struct sl_card_item *item = r->item;

    if (r->generated.next == r->generated.count)
        return false;
    r->generated_item = &r->generated.at[r->generated.next++];
    bool is_folder = r->generated_item->content == NULL;
    item->type = is_folder ? SL_CARD_FOLDER : SL_CARD_FILE;
    item->stamp = (struct sl_card_stamp){ .mtime_s = o->state.started_s };
    if (!is_folder)
        item->stamp.size = sl_scratch_bytes(r->generated_item->content);
    item->is_os_file = false;
    item->mode = is_folder ? FOLDER_MODE : FILE_MODE;
    item->path_bytes = strlen(r->generated_item->path);
    memcpy(item->path, r->generated_item->path, item->path_bytes + 1);
    return true;
}

bool sl_generated_forbids_part_end(const struct offload *o)
{
    const struct reader *r = &o->reader;

    return r->generated_item != NULL && r->generated_item->varies &&
           r->part->pack_count < sl_offload_max_packs(r->part);
}

bool sl_generated_needs_new_part(const struct offload *o)
{
    const struct reader *r = &o->reader;

    if (!r->card_done || r->generated.next == r->generated.count || r->part->pack_count == 0)
        return false;
    const struct generated_file *file = &r->generated.at[r->generated.next];
    return file->varies &&
           r->part->pack_count + 2 +
                   sl_scratch_bytes(file->content) / sl_pack_content_bytes(o->args->vault->need) >
               sl_offload_max_packs(r->part);
}

void sl_generated_fill_manifest_line(const struct generated_file *file,
                                     struct sl_manifest_line *line)
{
    (void)snprintf(line->generated_kind, sizeof line->generated_kind, "%s", file->kind);
    line->chain = file->chain_head;
    line->replaces = file->replaces;
    memcpy(line->replaced_hash, file->replaced_hash, sizeof line->replaced_hash);
}

sl_rc sl_generated_file_read(const struct generated_file *file, uint64_t at, const struct iovec *to,
                             int count, size_t *got, struct sl_err *err)
{
    if (file->rescue != NULL)
        return sl_unreadable_rescue_read(file->rescue, at, to, count, got, err);
    uint64_t left = sl_scratch_bytes(file->content) - at;
    size_t done = 0;

    for (int i = 0; i < count && left > 0; i++) {
        size_t len = to[i].iov_len < left ? to[i].iov_len : (size_t)left;
        SL_TRY(sl_scratch_read(file->content, at + done, to[i].iov_base, len, err));
        done += len;
        left -= len;
    }
    *got = done;
    return SL_OK;
}

void sl_generated_files_clear(struct offload *o)
{
    struct generated_files *files = &o->reader.generated;

    for (size_t i = 0; i < files->count; i++)
        sl_scratch_free(files->at[i].content);
    sl_wipe(files, sizeof *files);
}
