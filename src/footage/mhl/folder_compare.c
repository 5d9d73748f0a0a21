/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes folder hashes from the file hashes, and compares them with the newest manifest of each
 * MHL history. Only files in that manifest are included, so a file added later causes no mismatch.
 * A finding about a file is not repeated for the folders above it.
 */
#include <string.h>

#include "mhl/internal.h"
#include "mhl/paths.h"

/* Returns the nearest ASC MHL history that contains `path` and has a manifest. A history whose
 * folder is `path` itself does not count. */
static struct sl_mhl_history *find_enclosing_history(const struct sl_mhl_check *c,
                                                     struct sl_view path, struct sl_view *relative)
{
    for (size_t i = c->count; i-- > 0;) {
        struct sl_mhl_history *h = c->histories[i];
        if (h->generations > 0 && sl_mhl_history_covers_path(h, path, relative) &&
            !sl_mhl_path_is_dot(*relative))
            return h;
    }
    return NULL;
}

/* ---- choosing the children that a folder's hash includes ---- */

enum child_role {
    CHILD_INCLUDED,
    CHILD_SKIPPED,
    CHILD_INVALIDATES /* the folder's hashes cannot be compared */
};

static enum child_role file_role_in_folder_hash(const struct sl_mhl_history *h,
                                                const struct sl_mhl_entry *entry,
                                                enum sl_mhl_file_result result)
{
    if (result == SL_MHL_FILE_ALTERED || result == SL_MHL_FILE_REWRITTEN ||
        result == SL_MHL_FILE_UNCOMPARED)
        return CHILD_INVALIDATES;
    if (entry == NULL) /* The file is new or ignored, or only a parent folder's history lists it. */
        return result == SL_MHL_FILE_NEW || result == SL_MHL_FILE_IGNORED ? CHILD_SKIPPED
                                                                          : CHILD_INVALIDATES;
    /* The file has a recorded hash but was not compared, because macOS may have rewritten it. */
    if (result == SL_MHL_FILE_IGNORED && entry->hash_mask != 0)
        return CHILD_INVALIDATES;
    /* The file matches now, but it was damaged when a manifest's folder hash was computed. */
    if (entry->failed)
        return CHILD_INVALIDATES;
    return entry->generation == h->generations ? CHILD_INCLUDED : CHILD_SKIPPED;
}

/* `name` must be spelled as in the manifest, because it is part of the folder's hash. */
static sl_rc add_to_folder_hash(struct sl_mhl_check *c, struct sl_view name, enum child_role role,
                                const struct sl_digests *content,
                                const struct sl_digests *structure, struct sl_err *err)
{
    static const struct sl_digests none;

    if (role == CHILD_SKIPPED || c->folders.count == 0)
        return SL_OK;
    return sl_mhl_folders_add_child_digests(&c->folders, name,
                                            role == CHILD_INCLUDED ? content : &none,
                                            role == CHILD_INCLUDED ? structure : &none, err);
}

sl_rc sl_mhl_folders_add_file_to_hash(struct sl_mhl_check *c, struct sl_view path,
                                      const struct sl_digests *d, enum sl_mhl_file_result result,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry entry;
    struct sl_view relative;
    struct sl_mhl_history *h = find_enclosing_history(c, path, &relative);

    if (h == NULL)
        return SL_OK;
    const enum child_role role =
        file_role_in_folder_hash(h, sl_mhl_index_find(&h->files, relative, &entry), result);
    SL_TRY(sl_mhl_index_get_listed_name(&h->files, relative, &name, err));
    return add_to_folder_hash(c, sl_buf_view(&name), role, d, d, err);
}

static enum child_role folder_role_in_parent_hash(const struct sl_mhl_check *c, struct sl_view path,
                                                  size_t children, bool differs)
{
    const struct sl_mhl_history *deepest = c->histories[c->count - 1];
    struct sl_view relative;
    struct sl_mhl_history *h = find_enclosing_history(c, path, &relative);

    if (h == NULL || (sl_mhl_ignore_matches(&h->ignore, relative, true) &&
                      !sl_mhl_index_has_path(&h->contents, relative)))
        return CHILD_SKIPPED;
    if (differs || (deepest->ahead_of_parent && deepest->root.len == path.len))
        return CHILD_INVALIDATES;
    if (children > 0 || sl_mhl_index_has_path(&h->contents, relative))
        return CHILD_INCLUDED;
    /* The folder is empty, or has only new files. If the manifest lists other folders, this one
     * must be new too. */
    return h->contents.count > 1 ? CHILD_SKIPPED : CHILD_INVALIDATES;
}

/* ---- entering folders, and comparing their hashes when the walk leaves them ---- */

/* Compares a finished folder's hashes with every history that lists it, and records the results.
 * The search upwards stops at a history that was extended without its parent, because the parent's
 * hashes are then out of date. */
static bool record_folder_comparison(struct sl_mhl_check *c, struct sl_view path,
                                     const struct sl_mhl_folder_hashes *actual)
{
    bool differs = false;

    for (size_t i = c->count;
         i-- > 0 && (i + 1 == c->count || !c->histories[i + 1]->ahead_of_parent);) {
        struct sl_mhl_history *h = c->histories[i];
        struct sl_mhl_entry content, structure;
        struct sl_view relative;
        if (!sl_mhl_history_covers_path(h, path, &relative) ||
            sl_mhl_index_find(&h->contents, relative, &content) == NULL ||
            sl_mhl_index_find(&h->structures, relative, &structure) == NULL)
            continue;
        struct sl_mhl_comparison by_content =
            sl_mhl_index_compare_entry(&h->contents, &content, &actual->content, NULL);
        struct sl_mhl_comparison by_structure =
            sl_mhl_index_compare_entry(&h->structures, &structure, &actual->structure, NULL);
        content.failed = by_content.differs || by_structure.differs;
        content.matches = !content.failed && (by_content.same || by_structure.same);
        sl_mhl_index_store_entry(&h->contents, &content);
        differs = differs || content.failed;
    }
    return differs;
}

sl_rc sl_mhl_folders_add_unreadable(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    static const struct sl_digests none;
    struct sl_view relative;
    struct sl_mhl_history *h = find_enclosing_history(c, path, &relative);
    bool listed = h != NULL && sl_mhl_index_has_path(&h->contents, relative);

    return add_to_folder_hash(c, sl_mhl_path_basename(path),
                              listed ? CHILD_INVALIDATES : CHILD_SKIPPED, &none, &none, err);
}

static sl_rc finish_deepest_folder(struct sl_mhl_check *c, struct sl_err *err)
{
    const struct sl_mhl_folder *f = &c->folders.open[c->folders.count - 1];
    struct sl_view path =
        f->path_bytes > 0 ? (struct sl_view){ c->path.at, f->path_bytes } : SL_MHL_PATH_DOT;
    size_t children = f->children;
    struct sl_mhl_folder_hashes hashes;

    SL_TRY(sl_mhl_folders_pop(&c->folders, &hashes, err));
    if (c->count == 0)
        return SL_OK;
    bool differs = record_folder_comparison(c, path, &hashes);
    struct sl_view relative;
    struct sl_mhl_history *h = find_enclosing_history(c, path, &relative);
    if (h == NULL)
        return SL_OK;
    SL_AUTO_CLEAR(buf) name = { 0 };
    SL_TRY(sl_mhl_index_get_listed_name(&h->contents, relative, &name, err));
    return add_to_folder_hash(c, sl_buf_view(&name),
                              folder_role_in_parent_hash(c, path, children, differs),
                              &hashes.content, &hashes.structure, err);
}

sl_rc sl_mhl_folders_finish_outside(struct sl_mhl_check *c, struct sl_view next_path,
                                    struct sl_err *err)
{
    while (c->folders.count > 0) {
        size_t bytes = c->folders.open[c->folders.count - 1].path_bytes;
        if (sl_mhl_path_is_inside(next_path, (struct sl_view){ c->path.at, bytes }))
            return SL_OK;
        SL_TRY(finish_deepest_folder(c, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_folders_enter(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    struct sl_view relative;

    c->folders.hashes = 0;
    for (size_t i = 0; i < c->count; i++) {
        struct sl_mhl_history *h = c->histories[i];
        struct sl_mhl_entry entry;
        if (sl_mhl_history_covers_path(h, path, &relative) &&
            sl_mhl_index_find(&h->contents, relative, &entry) != NULL) {
            entry.seen = true;
            sl_mhl_index_store_entry(&h->contents, &entry);
        }
        c->folders.hashes |= h->folder_hashes;
    }
    c->path.len = 0;
    if (sl_mhl_path_is_dot(path))
        path.len = 0;
    SL_TRY(sl_buf_put(&c->path, path, err));
    return sl_mhl_folders_push(&c->folders, path.len, 0, err);
}

/* ---- reporting altered folders ---- */

void sl_mhl_folders_mute_parent_findings(struct sl_mhl_history *h, struct sl_view path)
{
    struct sl_view relative;

    if (!sl_mhl_history_covers_path(h, path, &relative))
        return;
    for (;;) {
        const uint8_t *slash = memrchr(relative.at, '/', relative.len);
        relative = slash != NULL ? (struct sl_view){ relative.at, (size_t)(slash - relative.at) }
                                 : SL_MHL_PATH_DOT;
        struct sl_mhl_entry entry;
        if (sl_mhl_index_find(&h->contents, relative, &entry) != NULL) {
            entry.explained = true;
            sl_mhl_index_store_entry(&h->contents, &entry);
        }
        if (slash == NULL)
            return;
    }
}

sl_rc sl_mhl_folders_report_altered(struct sl_mhl_check *c, struct sl_mhl_history *h,
                                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    struct sl_mhl_counts *counts = &c->findings.counts;

    for (uint32_t number = 1; number <= h->contents.count; number++) {
        const struct sl_mhl_entry entry = sl_mhl_index_get_entry(&h->contents, number);
        SL_AUTO_CLEAR(buf) relative = { 0 };
        if (entry.obsolete) /* The entry is only another spelling of a folder's path. */
            continue;
        if (!entry.failed || entry.explained) {
            counts->folders_matched += entry.matches;
            counts->folders_uncompared += !entry.matches;
            continue;
        }
        SL_TRY(sl_mhl_index_get_path(&h->contents, &entry, &relative, err));
        SL_TRY(sl_mhl_history_full_path(h, sl_buf_view(&relative), &path, err));
        SL_TRY(sl_mhl_report_finding(&c->findings, SL_MHL_FOLDER_ALTERED, sl_buf_view(&path), "",
                                     err));
    }
    return SL_OK;
}
