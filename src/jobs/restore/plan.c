/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the restore plan for a part: fetches and decrypts its entry, decompresses and validates
 * its manifest, and keeps that in compact form while the part is restored.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct sl_view sl_restore_line_path(const struct plan *p, const struct plan_line *l)
{
    return (struct sl_view){ p->paths.at + l->path_offset, l->path_bytes };
}

/* Returns whether args->paths contains the path or one of its parent folders. */
static bool is_under_requested_path(const struct sl_restore_args *args, struct sl_view path)
{
    for (size_t len = 1; len <= path.len; len++) {
        const struct sl_view prefix = { path.at, len };
        if ((len == path.len || path.at[len] == '/') &&
            sl_name_index_has(args->paths, args->path_group, prefix))
            return true;
    }
    return false;
}

bool sl_restore_wants_whole_roll(const struct restore *r)
{
    return r->args->path.len == 0 && r->args->paths == NULL;
}

/* A path is wanted if the whole roll, the path itself, or a folder above it was requested. */
bool sl_restore_wants_path(const struct restore *r, struct sl_view path)
{
    struct sl_view requested = r->args->path;

    if (r->args->paths != NULL)
        return is_under_requested_path(r->args, path);
    if (requested.len == 0)
        return true;
    if (path.len < requested.len || memcmp(path.at, requested.at, requested.len) != 0)
        return false;
    return path.len == requested.len || path.at[requested.len] == '/';
}

sl_rc sl_restore_path_index_io_status(const struct restore *r, struct sl_err *err)
{
    return r->args->paths != NULL ? sl_name_index_check_io_error(r->args->paths, err) : SL_OK;
}

const struct plan_extra *sl_restore_get_generated_file_info(const struct plan *p,
                                                            const struct plan_line *l)
{
    static const struct plan_extra none;

    return l->extra > 0 ? &p->extras[l->extra - 1] : &none;
}

sl_rc sl_restore_plan_add_generated_info(struct plan *p, const struct plan_extra *extra,
                                         size_t *ret, struct sl_err *err)
{
    void *extras = p->extras;

    SL_TRY(sl_array_grow(&extras, p->extra_count, &p->extra_capacity, sizeof *extra, err));
    p->extras = extras;
    p->extras[p->extra_count++] = *extra;
    *ret = p->extra_count;
    return SL_OK;
}

static sl_rc add_generated_file_fields(struct plan *p, const struct sl_manifest_line *source,
                                       size_t *ret, struct sl_err *err)
{
    struct plan_extra extra = { .replaced = source->replaced,
                                .replaces = source->replaces,
                                .chain_head = source->chain };

    if (source->generated_kind[0] == '\0' && !source->replaced)
        return SL_OK;
    memcpy(extra.generated_kind, source->generated_kind, sizeof extra.generated_kind);
    memcpy(extra.replaced_hash, source->replaced_hash, sizeof extra.replaced_hash);
    return sl_restore_plan_add_generated_info(p, &extra, ret, err);
}

bool sl_restore_is_replaced_by_generated(const struct restore *r, const struct plan_line *l)
{
    return sl_restore_get_generated_file_info(r->plan, l)->replaced && r->args->roll->has_last_part;
}

bool sl_restore_skips_generated(const struct restore *r, const struct plan_line *l)
{
    const char *generated_kind = sl_restore_get_generated_file_info(r->plan, l)->generated_kind;

    return (r->args->card_only && generated_kind[0] != '\0') ||
           (sl_restore_wants_whole_roll(r) && strcmp(generated_kind, SL_MANIFEST_REPORT) == 0);
}

/* A linear search is enough, because MANIFEST-23 limits the number of parts that a manifest refers
 * to. */
sl_rc sl_restore_plan_find_or_add_part(struct plan *p, const uint8_t entry[SL_SHA256_BYTES],
                                       size_t *ret, struct sl_err *err)
{
    void *at = p->other_parts;
    size_t i = p->other_count;

    while (i > 0 && memcmp(p->other_parts[i - 1].entry, entry, SL_SHA256_BYTES) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_array_grow(&at, p->other_count, &p->other_capacity, sizeof *p->other_parts, err));
        p->other_parts = at;
        i = ++p->other_count;
        p->other_parts[i - 1] = (struct plan_other_part){ 0 };
        memcpy(p->other_parts[i - 1].entry, entry, SL_SHA256_BYTES);
    }
    *ret = i;
    return SL_OK;
}

sl_rc sl_restore_plan_add_line(struct plan *p, const struct plan_line *l, struct sl_view path,
                               struct sl_err *err)
{
    void *lines = p->lines;

    SL_TRY(sl_array_grow(&lines, p->count, &p->capacity, sizeof *l, err));
    p->lines = lines;
    p->lines[p->count] = *l;
    p->lines[p->count].path_offset = p->paths.len;
    p->lines[p->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&p->paths, path, err));
    p->count++;
    return SL_OK;
}

sl_rc sl_restore_plan_add_extent(struct plan *p, const struct plan_extent *x, struct sl_err *err)
{
    void *extents = p->extents;

    SL_TRY(sl_array_grow(&extents, p->extent_count, &p->extent_capacity, sizeof *x, err));
    p->extents = extents;
    p->extents[p->extent_count++] = *x;
    return SL_OK;
}

static sl_rc add_manifest_line(void *plan, const struct sl_manifest_line *source,
                               struct sl_err *err)
{
    struct plan *p = plan;
    struct plan_line l = { .type = source->type,
                           .mode = source->mode,
                           .mtime_s = source->mtime_s,
                           .mtime_ns = source->mtime_ns,
                           .size = source->size,
                           .from = source->from,
                           .until = source->until,
                           .first_extent = p->extent_count };
    struct sl_manifest_cursor cursor = { 0 };

    memcpy(l.sha256, source->sha256, sizeof l.sha256);
    SL_TRY(add_generated_file_fields(p, source, &l.extra, err));
    for (struct sl_extent x; sl_manifest_next_piece(source, &cursor, &x); l.extent_count++) {
        struct plan_extent extent = { .pack = x.pack, .offset = x.offset, .bytes = x.bytes };
        if (sl_extent_is_in_earlier_part(&x))
            SL_TRY(sl_restore_plan_find_or_add_part(p, x.entry, &extent.other_part, err));
        SL_TRY(sl_restore_plan_add_extent(p, &extent, err));
    }
    return sl_restore_plan_add_line(p, &l, (struct sl_view){ source->path, source->path_bytes },
                                    err);
}

/* Fetches a manifest that is stored at the end of the part's last pack. *ret is valid until the
 * next pack is fetched. */
static sl_rc fetch_manifest_from_pack(struct restore *r, struct plan *p, struct sl_view *ret,
                                      struct sl_err *err)
{
    /* The pipeline is not running yet, so its first pack job is free. */
    struct pack_job *pack_job = &r->pack_jobs[0];
    uint64_t at = p->part.manifest_offset;
    const struct plan_step last = { p,
                                    p->part.pack_count - 1,
                                    { at, at + p->part.manifest_bytes } };

    SL_TRY(sl_restore_alloc_pack_buffers(r, err));
    SL_TRY(sl_restore_add_manifest_pack(r, &last, err));
    sl_rc rc = sl_restore_load_pack(r, &last, pack_job, NULL, err);
    sl_restore_add_pack_to_keeper_reports(r, pack_job);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the roll's file list"));
    *ret = (struct sl_view){ pack_job->content + p->part.manifest_offset, p->part.manifest_bytes };
    return SL_OK;
}

static sl_rc load_verified_manifest(struct plan *p, struct sl_view manifest, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(manifest, hash);
    if (memcmp(hash, p->part.manifest_hash, sizeof hash) != 0)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
            _("the roll's file list is damaged: it does not match the checksum in its "
              "journal entry"));
    return sl_manifest_walk(manifest, &p->part, p->need, add_manifest_line, p, err);
}

static sl_rc apply_path_renames(const struct sl_restore_args *args, struct plan *p,
                                struct sl_err *err)
{
    const struct sl_name_index *stored = &args->renames->stored;
    const uint32_t group = (uint32_t)args->roll->index;
    uint8_t path[SL_PATH_MAX];
    struct sl_restore_rename to;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        const size_t row = sl_name_index_lower_bound(stored, group, sl_restore_line_path(p, l));
        if (!sl_name_index_row_matches(stored, row, group, sl_restore_line_path(p, l)) ||
            !sl_name_index_get_value(stored, row, &to))
            continue;
        sl_paged_read(&args->renames->paths, to.at, path, to.bytes);
        l->path_offset = p->paths.len;
        l->path_bytes = to.bytes;
        SL_TRY(sl_buf_put(&p->paths, (struct sl_view){ path, to.bytes }, err));
    }
    return sl_name_index_check_io_error(stored, err);
}

sl_rc sl_restore_plan_read_manifest(struct restore *r, struct plan *p, struct sl_err *err)
{
    struct sl_view manifest = p->part.inline_manifest;

    if (manifest.len == 0)
        SL_TRY(fetch_manifest_from_pack(r, p, &manifest, err));
    SL_TRY(load_verified_manifest(p, manifest, err));
    return r->args->renames != NULL ? apply_path_renames(r->args, p, err) : SL_OK;
}

void sl_restore_plan_free(struct plan *p)
{
    if (p == NULL)
        return;
    free(p->lines);
    free(p->extents);
    free(p->extras);
    free(p->steps);
    for (size_t i = 0; i < p->other_count; i++)
        sl_restore_plan_free(p->other_parts[i].plan);
    free(p->other_parts);
    sl_buf_clear(&p->paths);
    sl_buf_clear(&p->body);
    free(p);
}

sl_rc sl_restore_plan_from_entry(struct restore *r, const struct sl_journal_entry *e,
                                 struct plan **ret, struct sl_err *err)
{
    AUTO_PLAN *p = calloc(1, sizeof *p);

    SL_TRY(sl_check_alloc(p, err));
    p->paths = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    p->body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    p->session = sl_journal_session_at(r->args->journal, e->session);
    p->need = p->session.summary.need;
    SL_TRY(sl_journal_decrypt_part(r->args->journal, e, &p->body, err));
    SL_TRY(sl_part_read(sl_buf_view(&p->body), p->need, &p->part, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

/* Identifies a place in a split file. The hash saves keeping the path when its plan is freed. */
struct split_point {
    uint8_t path_hash[SL_SHA256_BYTES];
    uint64_t size, offset;
};

static struct split_point make_split_point(const struct plan *p, const struct plan_line *l,
                                           uint64_t offset)
{
    struct split_point point = { .size = l->size, .offset = offset };

    sl_sha256_of(sl_restore_line_path(p, l), point.path_hash);
    return point;
}

/* Returns where the next part may continue a file, or zeros. */
static struct split_point find_open_end(const struct plan *p)
{
    for (size_t i = p != NULL ? p->count : 0; i-- > 0;)
        if (p->lines[i].until < p->lines[i].size && !p->lines[i].lacks_start)
            return make_split_point(p, &p->lines[i], p->lines[i].until);
    return (struct split_point){ 0 };
}

static void mark_file_that_lacks_start(struct plan *p, const struct split_point *open_end)
{
    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        if (l->from == 0)
            continue;
        const struct split_point start = make_split_point(p, l, l->from);
        l->lacks_start = memcmp(&start, open_end, sizeof start) != 0;
    }
}

sl_rc sl_restore_plan_load_part(struct restore *r, size_t part, struct sl_err *err)
{
    const struct split_point open_end = find_open_end(part > 0 ? r->plan : NULL);
    const struct sl_journal_entry e = sl_journal_roll_part(r->args->journal, r->args->roll, part);

    sl_restore_plan_free(SL_TAKE(r->plan));

    SL_TRY(sl_restore_plan_from_entry(r, &e, &r->plan, err));
    SL_TRY(sl_restore_plan_read_manifest(r, r->plan, err));
    mark_file_that_lacks_start(r->plan, &open_end);
    return SL_OK;
}
