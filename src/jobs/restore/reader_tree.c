/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds a roll's folder tree from its manifests. Lines arrive in the card's order, with one line
 * per part for a split file. They are sorted depth first, so that each name follows its folder.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"
#include "restore/reader_internal.h"

#define NODES_MAX (UINT32_MAX - 1u)

/* The fields of a manifest line that the tree needs. */
struct tree_line {
    struct reader_node node; /* its `number` is not assigned yet */
    uint64_t from, until;
};

struct tree_builder {
    struct sl_reader *reader;
    const struct sl_roll *roll;
    struct reader_files *files;
    /* separate from the reader's pager, so that other threads can use that one meanwhile */
    struct sl_pager pager;
    struct sl_name_index lines;
    struct sl_paged extents; /* the extents of all lines, in manifest order */
    uint32_t node_count;
    /* The paths of the current manifest line and of the previous one. */
    char path[SL_NAME_INDEX_NAME_MAX + 1], last_path[SL_NAME_INDEX_NAME_MAX + 1];
    /* a stack of the folders above the previous line's path, starting with the roll itself */
    struct ancestor {
        uint32_t node;
        size_t path_len;
    } ancestors[SL_PATH_MAX / 2 + 2];
    size_t depth;
    struct reader_node file; /* the previous line's file, to which later lines may add extents */
    bool has_file;
};

/* ---- collecting the manifest lines ---- */

/* Searches backwards, because most extents are in the part that was added last. */
static sl_rc find_or_add_part(struct reader_files *files, const uint8_t entry[SL_SHA256_BYTES],
                              uint32_t *ret, struct sl_err *err)
{
    void *parts = files->parts;
    size_t i = files->part_count;

    while (i > 0 && memcmp(files->parts[i - 1], entry, sizeof *files->parts) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_array_grow(&parts, files->part_count, &files->part_capacity, sizeof *files->parts,
                             err));
        files->parts = parts;
        memcpy(files->parts[files->part_count], entry, sizeof *files->parts);
        i = ++files->part_count;
    }
    *ret = (uint32_t)(i - 1);
    return SL_OK;
}

static sl_rc collect_line_extents(struct tree_builder *builder,
                                  const struct sl_manifest_line *source, struct sl_err *err)
{
    uint64_t at = source->from;

    for (size_t i = 0; i < source->extent_count; i++) {
        const struct sl_extent *x = &source->extents[i];
        struct reader_extent extent = {
            .file_offset = at, .offset = x->offset, .bytes = x->bytes, .pack = x->pack
        };
        SL_TRY(find_or_add_part(builder->files, x->entry, &extent.part, err));
        SL_TRY(sl_paged_append(&builder->extents, &extent, sizeof extent, err));
        at += x->bytes;
    }
    return SL_OK;
}

/* Makes '/' sort before every other character, so that a folder's content directly follows the
 * folder. The characters below '/' move up by one, which frees the value 1 because no path contains
 * a NUL. */
static char encode_char_for_sorting(uint8_t c)
{
    return (char)(c == '/' ? 1 : c < '/' ? c + 1 : c);
}

static char decode_sorted_char(uint8_t c)
{
    return (char)(c == 1 ? '/' : c <= '/' ? c - 1 : c);
}

static sl_rc collect_manifest_line(void *ctx, const struct sl_manifest_line *source,
                                   struct sl_err *err)
{
    struct tree_builder *builder = ctx;
    const struct tree_line l = { .from = source->from,
                                 .until = source->until,
                                 .node = { .is_folder = source->type == SL_MANIFEST_FOLDER,
                                           .mode = source->mode,
                                           .mtime_s = source->mtime_s,
                                           .mtime_ns = source->mtime_ns,
                                           .size = source->size,
                                           .first_extent =
                                               builder->extents.len / sizeof(struct reader_extent),
                                           .extent_count = source->extent_count } };

    /* Skip a file of the card that a generated file replaces. */
    if (source->replaced && builder->roll->has_last_part)
        return SL_OK;
    SL_TRY(sl_reporter_check_cancelled(builder->reader->args.reporter, err));
    for (size_t i = 0; i < source->path_bytes; i++)
        builder->path[i] = encode_char_for_sorting(source->path[i]);
    SL_TRY(sl_name_index_add(&builder->lines, 0,
                             (struct sl_view){ (uint8_t *)builder->path, source->path_bytes }, &l,
                             err));
    return l.node.is_folder ? SL_OK : collect_line_extents(builder, source, err);
}

/* ---- building the tree, depth first ---- */

/* Adds a node to the innermost folder in `ancestors`. The node's name is the rest of `path` after
 * that folder. */
static sl_rc add_node(struct tree_builder *builder, struct reader_node node, struct sl_view path,
                      struct sl_err *err)
{
    const struct ancestor parent = builder->ancestors[builder->depth - 1];
    const size_t at = builder->depth > 1 ? parent.path_len + 1 : 0;
    struct sl_view name = { path.at + at, path.len - at };
    char full_name[SL_NAME_READ_MAX + 1], short_name[SL_NAME_MAX + 1];

    if (name.len > SL_NAME_MAX) {
        (void)snprintf(full_name, sizeof full_name, "%.*s", (int)name.len, (const char *)name.at);
        sl_restore_shorten_name_with_hash(full_name, SL_NAME_MAX, short_name);
        name = sl_view_of(short_name);
    }
    if (builder->node_count == NODES_MAX)
        return sl_fail(err, SL_E_BROKEN, _("roll '%s' has too many files"), builder->roll->name);
    node.number = ++builder->node_count;
    if (node.is_folder)
        builder->ancestors[builder->depth++] = (struct ancestor){ node.number, path.len };
    return sl_name_index_add(&builder->files->nodes, parent.node, name, &node, err);
}

static sl_rc flush_pending_file(struct tree_builder *builder, struct sl_err *err)
{
    const bool had_file = builder->has_file;

    builder->has_file = false;
    return had_file ? add_node(builder, builder->file, sl_view_of(builder->last_path), err) : SL_OK;
}

/* Makes `ancestors` hold the parent folders of `path`. Creates those that are missing, because an
 * incomplete roll may have no manifest lines for them. */
static sl_rc enter_parent_folders(struct tree_builder *builder, struct sl_view path,
                                  struct sl_err *err)
{
    const struct reader_node implied_folder = { .is_folder = true,
                                                .mode = 0700,
                                                .mtime_s = builder->roll->claimed_time };
    const uint8_t *slash = NULL;

    for (; builder->depth > 1; builder->depth--) {
        const size_t bytes = builder->ancestors[builder->depth - 1].path_len;
        if (bytes < path.len && path.at[bytes] == '/' &&
            memcmp(builder->last_path, path.at, bytes) == 0)
            break;
    }
    size_t at = builder->depth > 1 ? builder->ancestors[builder->depth - 1].path_len + 1 : 0;
    while ((slash = memchr(path.at + at, '/', path.len - at)) != NULL) {
        const struct sl_view parent = { path.at, (size_t)(slash - path.at) };
        SL_TRY(add_node(builder, implied_folder, parent, err));
        at = parent.len + 1;
    }
    return SL_OK;
}

static sl_rc append_file_extents(struct tree_builder *builder, const struct tree_line *l,
                                 struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_mutex_lock(builder->reader->tree_mutex);
    for (size_t i = 0; rc == SL_OK && i < l->node.extent_count; i++) {
        struct reader_extent extent;
        sl_paged_read(&builder->extents, (l->node.first_extent + i) * sizeof extent, &extent,
                      sizeof extent);
        rc = sl_paged_append(&builder->files->extents, &extent, sizeof extent, err);
    }
    sl_mutex_unlock(builder->reader->tree_mutex);
    builder->file.extent_count += l->node.extent_count;
    return rc;
}

/* A file that is split between parts has several lines. *until is the file offset at which the
 * previous line ended, and a line that overlaps it is ignored. */
static sl_rc add_line_to_tree(struct tree_builder *builder, const struct tree_line *l,
                              uint64_t *until, struct sl_err *err)
{
    const struct sl_view path = sl_view_of(builder->path);

    if (strcmp(builder->path, ".") == 0) {
        builder->files->root.mtime_s = l->node.mtime_s;
        builder->files->root.mtime_ns = l->node.mtime_ns;
        return SL_OK;
    }
    if (strcmp(builder->path, builder->last_path) != 0) {
        SL_TRY(flush_pending_file(builder, err));
        SL_TRY(enter_parent_folders(builder, path, err));
        memcpy(builder->last_path, builder->path, path.len + 1);
        if (l->node.is_folder)
            return add_node(builder, l->node, path, err);
        builder->file = l->node;
        builder->file.first_extent = builder->files->extents.len / sizeof(struct reader_extent);
        builder->file.extent_count = *until = 0;
        builder->has_file = true;
    }
    if (!builder->has_file || l->node.is_folder || l->from < *until)
        return SL_OK;
    *until = l->until;
    return append_file_extents(builder, l, err);
}

static sl_rc add_sorted_lines_to_tree(struct tree_builder *builder, struct sl_err *err)
{
    uint64_t until = 0;
    struct tree_line l;

    SL_TRY(sl_name_index_build(&builder->lines, err));
    for (size_t row = 0; row < builder->lines.count; row++) {
        const size_t bytes = sl_name_index_get_name(&builder->lines, row, builder->path);
        (void)sl_name_index_get_value(&builder->lines, row, &l);
        SL_TRY(sl_pager_status(&builder->pager, err));
        for (size_t i = 0; i < bytes; i++)
            builder->path[i] = decode_sorted_char((uint8_t)builder->path[i]);
        SL_TRY(add_line_to_tree(builder, &l, &until, err));
    }
    SL_TRY(sl_pager_status(&builder->pager, err));
    return flush_pending_file(builder, err);
}

/* ---- loading and freeing a roll's tree ---- */

void sl_reader_free_file_tree(struct sl_reader *reader, struct reader_files *files)
{
    if (files == NULL)
        return;
    sl_mutex_lock(reader->tree_mutex);
    sl_name_index_clear(&files->nodes);
    sl_paged_clear(&files->extents);
    sl_mutex_unlock(reader->tree_mutex);
    free(files->parts);
    free(files);
}

static sl_rc build_file_tree(struct tree_builder *builder, struct sl_err *err)
{
    const struct sl_restore_args args = { .os = builder->reader->args.os,
                                          .reporter = builder->reader->args.reporter,
                                          .vault = builder->reader->args.vault,
                                          .journal = builder->reader->args.journal,
                                          .roll = builder->roll,
                                          .low_memory = builder->reader->args.low_memory };

    builder->files = calloc(1, sizeof *builder->files);
    SL_TRY(sl_check_alloc(builder->files, err));
    builder->files->root = (struct reader_node){ .is_folder = true,
                                                 .mode = 0700,
                                                 .mtime_s = builder->roll->claimed_time };
    builder->files->nodes = sl_name_index_new(&builder->reader->pager, sizeof(struct reader_node));
    builder->files->extents.pager = &builder->reader->pager;
    sl_rc rc = sl_restore_list_lines_with_extents(&args, collect_manifest_line, builder, err);
    if (rc != SL_OK && rc != SL_E_MISSING) /* A roll without files appears as an empty folder. */
        return rc;
    SL_TRY(add_sorted_lines_to_tree(builder, err));
    sl_mutex_lock(builder->reader->tree_mutex);
    rc = sl_name_index_build(&builder->files->nodes, err);
    sl_mutex_unlock(builder->reader->tree_mutex);
    return rc;
}

sl_rc sl_reader_load_file_tree(struct sl_reader *reader, const struct sl_roll *roll,
                               struct reader_files **ret, struct sl_err *err)
{
    struct tree_builder *builder = calloc(1, sizeof *builder);

    SL_TRY(sl_check_alloc(builder, err));
    builder->reader = reader;
    builder->roll = roll;
    builder->depth = 1;
    builder->pager.spill = reader->args.spill;
    builder->extents.pager = &builder->pager;
    builder->lines = sl_name_index_new(&builder->pager, sizeof(struct tree_line));
    sl_rc rc = build_file_tree(builder, err);
    if (rc == SL_OK)
        *ret = SL_TAKE(builder->files);
    sl_reader_free_file_tree(reader, builder->files);
    sl_name_index_clear(&builder->lines);
    sl_paged_clear(&builder->extents);
    sl_pager_clear(&builder->pager);
    sl_wipe(builder, sizeof *builder);
    free(builder);
    return rc;
}
