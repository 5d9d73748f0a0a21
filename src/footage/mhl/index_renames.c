/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the file and folder renames of each generation to the MHL path index.
 */
#include <string.h>

#include "base/limits.h"
#include "mhl/index_internal.h"
#include "mhl/paths.h"

/* ---- applying file renames to the path index ---- */

/* A file rename is kept apart from the index's entries until its manifest ends. */
struct pending_rename {
    struct sl_mhl_entry to;            /* the new path, with the values of the rename record */
    uint32_t previous, previous_bytes; /* offset and length of the old path in the index */
    struct sl_mhl_entry from;          /* the values that were recorded under the old path */
};

sl_rc sl_mhl_index_queue_rename(struct sl_mhl_index *idx, const struct sl_mhl_record *r,
                                struct sl_err *err)
{
    struct pending_rename pending = { .to.path_bytes = (uint16_t)r->path.len,
                                      .previous_bytes = (uint32_t)r->previous.len };

    SL_TRY(sl_mhl_index_append_bytes(idx, r->path, &pending.to.path_offset, err));
    SL_TRY(sl_mhl_index_append_bytes(idx, r->previous, &pending.previous, err));
    SL_TRY(sl_mhl_index_merge_record(idx, &pending.to, r, err));
    if (idx->renames.len + sizeof pending > SL_MHL_INDEX_BYTES_MAX / 4)
        return sl_mhl_index_fail_too_large(err);
    return sl_paged_append(&idx->renames, &pending, sizeof pending, err);
}

static sl_rc detach_from_old_path(struct sl_mhl_index *idx, struct pending_rename *r,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry old;

    SL_TRY(sl_mhl_index_read_bytes(idx, r->previous, r->previous_bytes, &name, err));
    SL_TRY(sl_mhl_index_merge_spellings(idx, sl_buf_view(&name), err));
    if (sl_mhl_index_find(idx, sl_buf_view(&name), &old) == NULL)
        return SL_OK;
    sl_rc rc = sl_mhl_index_detach_old_hashes(idx, &old, &r->from, err);
    sl_mhl_index_store_entry(idx, &old);
    return rc;
}

static sl_rc merge_renamed_hashes(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                  const struct pending_rename *r, struct sl_err *err)
{
    SL_TRY(sl_mhl_index_copy_values(idx, entry, &r->from, err));
    SL_TRY(sl_mhl_index_copy_values(idx, entry, &r->to, err));
    entry->manifest = r->to.manifest;
    entry->generation = r->to.generation;
    entry->first_generation =
        r->from.manifest != 0 ? r->from.first_generation : r->to.first_generation;
    return SL_OK;
}

static sl_rc attach_to_new_path(struct sl_mhl_index *idx, const struct pending_rename *r,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry entry;

    SL_TRY(sl_mhl_index_get_path(idx, &r->to, &name, err));
    SL_TRY(sl_mhl_index_find_or_add(idx, sl_buf_view(&name), &entry, err));
    sl_rc rc = merge_renamed_hashes(idx, &entry, r, err);
    sl_mhl_index_store_entry(idx, &entry);
    return rc == SL_OK ? sl_mhl_index_detect_spelling_clash(idx, &entry, err) : rc;
}

/* All files are detached from their old paths before any gets its new path, because two files may
 * swap names. */
sl_rc sl_mhl_index_apply_file_renames(struct sl_mhl_index *idx, struct sl_err *err)
{
    struct pending_rename r;

    for (size_t at = 0; at < idx->renames.len; at += sizeof r) {
        sl_paged_read(&idx->renames, at, &r, sizeof r);
        SL_TRY(detach_from_old_path(idx, &r, err));
        sl_paged_write(&idx->renames, at, &r, sizeof r);
    }
    for (size_t at = 0; at < idx->renames.len; at += sizeof r) {
        sl_paged_read(&idx->renames, at, &r, sizeof r);
        SL_TRY(attach_to_new_path(idx, &r, err));
    }
    sl_paged_clear(&idx->renames);
    return SL_OK;
}

/* ---- applying folder renames to the path index ---- */

/* At most this many successive folder renames are applied to one path. Further ones are ignored. */
#define RENAME_HOPS_MAX 64

sl_rc sl_mhl_index_record_folder_rename(struct sl_mhl_index *idx, struct sl_view path,
                                        struct sl_view new_path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) from = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX);
    SL_AUTO_CLEAR(buf) to = sl_buf_upto(new_path.len * SL_MHL_PATH_GROWTH_MAX);
    struct sl_mhl_entry entry;

    SL_TRY(sl_mhl_path_normalize(path, &from, err));
    SL_TRY(sl_mhl_path_normalize(new_path, &to, err));
    SL_TRY(sl_mhl_index_find_or_add(idx, sl_buf_view(&from), &entry, err));
    SL_TRY(sl_mhl_index_append_bytes(idx, sl_buf_view(&to), &entry.spelling_offset, err));
    entry.spelling_bytes = (uint16_t)to.len;
    entry.generation = idx->generation;
    sl_mhl_index_store_entry(idx, &entry);
    return SL_OK;
}

/* Finds the deepest parent folder of `path` that was renamed after manifest number `generation`. */
static bool find_parent_renamed_since(struct sl_mhl_index *folder_renames, struct sl_view path,
                                      uint32_t generation, struct sl_mhl_entry *ret)
{
    while (path.len > 0) {
        const uint8_t *slash = memrchr(path.at, '/', path.len);
        path.len = slash != NULL ? (size_t)(slash - path.at) : 0;
        if (sl_mhl_index_find(folder_renames, path, ret) != NULL && ret->generation > generation)
            return true;
    }
    return false;
}

/* Rewrites a normalised path, which was last listed in manifest number `generation`, by all later
 * folder renames. */
static sl_rc apply_renames_to_path(struct sl_mhl_index *folder_renames, uint32_t generation,
                                   struct sl_buf *path, bool *moved, struct sl_err *err)
{
    struct sl_mhl_entry entry;

    for (unsigned hops = 0; hops < RENAME_HOPS_MAX; hops++) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(path->limit);
        if (!find_parent_renamed_since(folder_renames, sl_buf_view(path), generation, &entry) ||
            path->len - entry.path_bytes + entry.spelling_bytes > path->limit)
            return SL_OK;
        SL_TRY(sl_paged_copy_to_buf(&folder_renames->paths.bytes, entry.spelling_offset,
                                    entry.spelling_bytes, &next, err));
        SL_TRY(sl_buf_put(
            &next, (struct sl_view){ path->at + entry.path_bytes, path->len - entry.path_bytes },
            err));
        path->len = 0;
        SL_TRY(sl_buf_put(path, sl_buf_view(&next), err));
        generation = entry.generation;
        *moved = true;
    }
    return SL_OK;
}

sl_rc sl_mhl_index_apply_folder_renames(struct sl_mhl_index *idx,
                                        struct sl_mhl_index *folder_renames, struct sl_err *err)
{
    const uint32_t count = folder_renames->count > 0 ? idx->count : 0;

    for (uint32_t number = 1; number <= count; number++) {
        SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)SL_PATH_MAX * SL_MHL_PATH_GROWTH_MAX);
        SL_AUTO_CLEAR(buf) old_path = { 0 };
        const struct sl_mhl_entry entry = sl_mhl_index_get_entry(idx, number);
        bool moved = false;
        if (entry.obsolete)
            continue;
        SL_TRY(sl_mhl_index_get_path(idx, &entry, &old_path, err));
        SL_TRY(sl_mhl_path_normalize(sl_buf_view(&old_path), &path, err));
        SL_TRY(apply_renames_to_path(folder_renames, entry.generation, &path, &moved, err));
        if (moved && path.len <= SL_PATH_MAX)
            SL_TRY(sl_mhl_index_move_entry(idx, number, sl_buf_view(&path), err));
    }
    return SL_OK;
}
