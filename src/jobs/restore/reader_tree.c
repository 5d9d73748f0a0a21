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

struct line {              /* of a manifest */
    struct look_node node; /* without its place */
    uint64_t from, until;
};

struct reading {
    struct sl_looking *l;
    const struct sl_roll *roll;
    struct look_files *f;
    struct sl_pager pager; /* its own: others go on looking meanwhile */
    struct sl_roster lines;
    struct sl_paged pieces; /* of the lines, in their order */
    uint32_t count;         /* of nodes */
    /* The line at hand, and the one before it. */
    char path[SL_ROSTER_NAME_MAX + 1], last[SL_ROSTER_NAME_MAX + 1];
    struct above { /* the folders that lead to the last line, the roll first */
        uint32_t node;
        size_t bytes; /* of its path */
    } above[SL_PATH_MAX / 2 + 2];
    size_t depth;
    struct look_node file; /* the last line's, which may get more pieces */
    bool has_file;
};

/* ---- lines as they come ---- */

/* Most pieces lie in the part that was named last. */
static sl_rc part_of(struct look_files *f, const uint8_t entry[SL_SHA256_BYTES], uint32_t *ret,
                     struct sl_err *err)
{
    void *parts = f->parts;
    size_t i = f->part_count;

    while (i > 0 && memcmp(f->parts[i - 1], entry, sizeof *f->parts) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_grow(&parts, f->part_count, &f->part_room, sizeof *f->parts, err));
        f->parts = parts;
        memcpy(f->parts[f->part_count], entry, sizeof *f->parts);
        i = ++f->part_count;
    }
    *ret = (uint32_t)(i - 1);
    return SL_OK;
}

static sl_rc take_pieces(struct reading *r, const struct sl_manifest_line *in, struct sl_err *err)
{
    uint64_t at = in->from;

    for (size_t i = 0; i < in->extent_count; i++) {
        const struct sl_extent *x = &in->extents[i];
        struct look_piece p = { .at = at, .offset = x->offset, .bytes = x->bytes, .pack = x->pack };
        SL_TRY(part_of(r->f, x->entry, &p.part, err));
        SL_TRY(sl_paged_put(&r->pieces, &p, sizeof p, err));
        at += x->bytes;
    }
    return SL_OK;
}

/* What lies in a folder is to stand right behind it: so a slash is sorted before any other letter.
 * No path has a NUL, which leaves room for that. */
static char as_sorted(uint8_t c)
{
    return (char)(c == '/' ? 1 : c < '/' ? c + 1 : c);
}

static char as_it_was(uint8_t c)
{
    return (char)(c == 1 ? '/' : c <= '/' ? c - 1 : c);
}

static sl_rc take_line(void *who, const struct sl_manifest_line *in, struct sl_err *err)
{
    struct reading *r = who;
    const struct line l = { .from = in->from,
                            .until = in->until,
                            .node = { .folder = in->type == SL_MANIFEST_FOLDER,
                                      .mode = in->mode,
                                      .mtime_s = in->mtime_s,
                                      .mtime_ns = in->mtime_ns,
                                      .size = in->size,
                                      .first_piece = r->pieces.len / sizeof(struct look_piece),
                                      .piece_count = in->extent_count } };

    if (in->replaced && r->roll->whole) /* a made one stands in its place */
        return SL_OK;
    SL_TRY(sl_reporter_go_on(r->l->in.voice, err));
    for (size_t i = 0; i < in->path_bytes; i++)
        r->path[i] = as_sorted(in->path[i]);
    SL_TRY(sl_roster_add(&r->lines, 0, (struct sl_view){ (uint8_t *)r->path, in->path_bytes }, &l,
                         err));
    return l.node.folder ? SL_OK : take_pieces(r, in, err);
}

/* ---- as folders are walked ---- */

/* It lies in the deepest folder, and is called by what follows that in `path`. */
static sl_rc add_node(struct reading *r, struct look_node node, struct sl_view path,
                      struct sl_err *err)
{
    const struct above up = r->above[r->depth - 1];
    const size_t at = r->depth > 1 ? up.bytes + 1 : 0;
    struct sl_view name = { path.at + at, path.len - at };
    char whole[SL_NAME_READ_MAX + 1], fits[SL_NAME_MAX + 1];

    if (name.len > SL_NAME_MAX) {
        (void)snprintf(whole, sizeof whole, "%.*s", (int)name.len, (const char *)name.at);
        sl_short_name(whole, SL_NAME_MAX, fits);
        name = sl_view_of(fits);
    }
    if (r->count == NODES_MAX)
        return sl_fail(err, SL_E_BROKEN, _("roll '%s' has too many files"), r->roll->name);
    node.number = ++r->count;
    if (node.folder)
        r->above[r->depth++] = (struct above){ node.number, path.len };
    return sl_roster_add(&r->f->nodes, up.node, name, &node, err);
}

static sl_rc end_file(struct reading *r, struct sl_err *err)
{
    const bool had = r->has_file;

    r->has_file = false;
    return had ? add_node(r, r->file, sl_view_of(r->last), err) : SL_OK;
}

/* Every folder above it: a roll that is not whole may lack their lines. */
static sl_rc come_to(struct reading *r, struct sl_view path, struct sl_err *err)
{
    const struct look_node made = { .folder = true, .mode = 0700, .mtime_s = r->roll->claimed };
    const uint8_t *slash = NULL;

    for (; r->depth > 1; r->depth--) {
        const size_t bytes = r->above[r->depth - 1].bytes;
        if (bytes < path.len && path.at[bytes] == '/' && memcmp(r->last, path.at, bytes) == 0)
            break;
    }
    size_t at = r->depth > 1 ? r->above[r->depth - 1].bytes + 1 : 0;
    while ((slash = memchr(path.at + at, '/', path.len - at)) != NULL) {
        const struct sl_view up = { path.at, (size_t)(slash - path.at) };
        SL_TRY(add_node(r, made, up, err));
        at = up.len + 1;
    }
    return SL_OK;
}

static sl_rc add_pieces(struct reading *r, const struct line *l, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_gate_lock(r->l->names);
    for (size_t i = 0; rc == SL_OK && i < l->node.piece_count; i++) {
        struct look_piece p;
        sl_paged_read(&r->pieces, (l->node.first_piece + i) * sizeof p, &p, sizeof p);
        rc = sl_paged_put(&r->f->pieces, &p, sizeof p, err);
    }
    sl_gate_unlock(r->l->names);
    r->file.piece_count += l->node.piece_count;
    return rc;
}

/* The next stretch of a file that was cut goes on behind the one before, which ends at *until, or
 * is left out. */
static sl_rc add_line(struct reading *r, const struct line *l, uint64_t *until, struct sl_err *err)
{
    const struct sl_view path = sl_view_of(r->path);

    if (strcmp(r->path, ".") == 0) {
        r->f->top.mtime_s = l->node.mtime_s;
        r->f->top.mtime_ns = l->node.mtime_ns;
        return SL_OK;
    }
    if (strcmp(r->path, r->last) != 0) {
        SL_TRY(end_file(r, err));
        SL_TRY(come_to(r, path, err));
        memcpy(r->last, r->path, path.len + 1);
        if (l->node.folder)
            return add_node(r, l->node, path, err);
        r->file = l->node;
        r->file.first_piece = r->f->pieces.len / sizeof(struct look_piece);
        r->file.piece_count = *until = 0;
        r->has_file = true;
    }
    if (!r->has_file || l->node.folder || l->from < *until)
        return SL_OK;
    *until = l->until;
    return add_pieces(r, l, err);
}

static sl_rc add_lines(struct reading *r, struct sl_err *err)
{
    uint64_t until = 0;
    struct line l;

    SL_TRY(sl_roster_settle(&r->lines, err));
    for (size_t row = 0; row < r->lines.count; row++) {
        const size_t bytes = sl_roster_name(&r->lines, row, r->path);
        (void)sl_roster_note(&r->lines, row, &l);
        SL_TRY(sl_pager_sound(&r->pager, err));
        for (size_t i = 0; i < bytes; i++)
            r->path[i] = as_it_was((uint8_t)r->path[i]);
        SL_TRY(add_line(r, &l, &until, err));
    }
    SL_TRY(sl_pager_sound(&r->pager, err));
    return end_file(r, err);
}

/* ---- a roll ---- */

void sl_look_files_free(struct sl_looking *l, struct look_files *f)
{
    if (f == NULL)
        return;
    sl_gate_lock(l->names);
    sl_roster_clear(&f->nodes);
    sl_paged_clear(&f->pieces);
    sl_gate_unlock(l->names);
    free(f->parts);
    free(f);
}

static sl_rc fill(struct reading *r, struct sl_err *err)
{
    const struct sl_restore_in in = { .os = r->l->in.os,
                                      .voice = r->l->in.voice,
                                      .vault = r->l->in.vault,
                                      .journal = r->l->in.journal,
                                      .roll = r->roll,
                                      .low_memory = r->l->in.low_memory };

    r->f = calloc(1, sizeof *r->f);
    SL_TRY(sl_have(r->f, err));
    r->f->top = (struct look_node){ .folder = true, .mode = 0700, .mtime_s = r->roll->claimed };
    r->f->nodes = sl_roster_new(&r->l->pager, sizeof(struct look_node));
    r->f->pieces.pager = &r->l->pager;
    sl_rc rc = sl_restore_pieces(&in, take_line, r, err);
    if (rc != SL_OK && rc != SL_E_MISSING) /* a roll without files is a folder without any */
        return rc;
    SL_TRY(add_lines(r, err));
    sl_gate_lock(r->l->names);
    rc = sl_roster_settle(&r->f->nodes, err);
    sl_gate_unlock(r->l->names);
    return rc;
}

sl_rc sl_look_files_read(struct sl_looking *l, const struct sl_roll *roll, struct look_files **ret,
                         struct sl_err *err)
{
    struct reading *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    r->l = l;
    r->roll = roll;
    r->depth = 1;
    r->pager.aside = l->in.aside;
    r->pieces.pager = &r->pager;
    r->lines = sl_roster_new(&r->pager, sizeof(struct line));
    sl_rc rc = fill(r, err);
    if (rc == SL_OK)
        *ret = SL_TAKE(r->f);
    sl_look_files_free(l, r->f);
    sl_roster_clear(&r->lines);
    sl_paged_clear(&r->pieces);
    sl_pager_clear(&r->pager);
    sl_wipe(r, sizeof *r);
    free(r);
    return rc;
}
