/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the restore plan for a part: fetches and decrypts its entry, decompresses and validates
 * its manifest, and keeps that in compact form while the part is restored.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct sl_view sl_plan_path(const struct plan *p, const struct plan_line *l)
{
    return (struct sl_view){ p->paths.at + l->path_at, l->path_bytes };
}

/* The path, or a folder that leads to it. */
static bool is_among(const struct sl_restore_in *in, struct sl_view path)
{
    for (size_t len = 1; len <= path.len; len++) {
        const struct sl_view up = { path.at, len };
        if ((len == path.len || path.at[len] == '/') &&
            sl_roster_has(in->paths, in->path_group, up))
            return true;
    }
    return false;
}

bool sl_plan_is_all(const struct restore *r)
{
    return r->in->path.len == 0 && r->in->paths == NULL;
}

/* Everything, the path itself, or what lies beneath it. */
bool sl_plan_matches(const struct restore *r, struct sl_view path)
{
    struct sl_view want = r->in->path;

    if (r->in->paths != NULL)
        return is_among(r->in, path);
    if (want.len == 0)
        return true;
    if (path.len < want.len || memcmp(path.at, want.at, want.len) != 0)
        return false;
    return path.len == want.len || path.at[want.len] == '/';
}

sl_rc sl_plan_matched_soundly(const struct restore *r, struct sl_err *err)
{
    return r->in->paths != NULL ? sl_roster_sound(r->in->paths, err) : SL_OK;
}

const struct plan_mark *sl_plan_mark(const struct plan *p, const struct plan_line *l)
{
    static const struct plan_mark none;

    return l->mark > 0 ? &p->marks[l->mark - 1] : &none;
}

sl_rc sl_plan_add_mark(struct plan *p, const struct plan_mark *m, size_t *ret, struct sl_err *err)
{
    void *marks = p->marks;

    SL_TRY(sl_grow(&marks, p->mark_count, &p->mark_room, sizeof *m, err));
    p->marks = marks;
    p->marks[p->mark_count++] = *m;
    *ret = p->mark_count;
    return SL_OK;
}

static sl_rc note_mark(struct plan *p, const struct sl_manifest_line *in, size_t *ret,
                       struct sl_err *err)
{
    struct plan_mark m = { .replaced = in->replaced, .replaces = in->replaces, .head = in->head };

    if (in->made[0] == '\0' && !in->replaced)
        return SL_OK;
    memcpy(m.made, in->made, sizeof m.made);
    memcpy(m.instead_of, in->instead_of, sizeof m.instead_of);
    return sl_plan_add_mark(p, &m, ret, err);
}

bool sl_plan_leaves_out(const struct restore *r, const struct plan_line *l)
{
    return sl_plan_mark(r->plan, l)->replaced && r->in->roll->whole;
}

bool sl_plan_stays(const struct restore *r, const struct plan_line *l)
{
    const char *made = sl_plan_mark(r->plan, l)->made;

    return (r->in->card_only && made[0] != '\0') ||
           (sl_plan_is_all(r) && strcmp(made, SL_MANIFEST_REPORT) == 0);
}

/* MANIFEST-23 bounds them. */
sl_rc sl_plan_add_part(struct plan *p, const uint8_t entry[SL_SHA256_BYTES], size_t *ret,
                       struct sl_err *err)
{
    void *at = p->earlier;
    size_t i = p->earlier_count;

    while (i > 0 && memcmp(p->earlier[i - 1].entry, entry, SL_SHA256_BYTES) != 0)
        i--;
    if (i == 0) {
        SL_TRY(sl_grow(&at, p->earlier_count, &p->earlier_room, sizeof *p->earlier, err));
        p->earlier = at;
        i = ++p->earlier_count;
        p->earlier[i - 1] = (struct plan_earlier){ 0 };
        memcpy(p->earlier[i - 1].entry, entry, SL_SHA256_BYTES);
    }
    *ret = i;
    return SL_OK;
}

sl_rc sl_plan_add_line(struct plan *p, const struct plan_line *l, struct sl_view path,
                       struct sl_err *err)
{
    void *lines = p->lines;

    SL_TRY(sl_grow(&lines, p->count, &p->room, sizeof *l, err));
    p->lines = lines;
    p->lines[p->count] = *l;
    p->lines[p->count].path_at = p->paths.len;
    p->lines[p->count].path_bytes = path.len;
    SL_TRY(sl_buf_put(&p->paths, path, err));
    p->count++;
    return SL_OK;
}

sl_rc sl_plan_add_extent(struct plan *p, const struct plan_extent *x, struct sl_err *err)
{
    void *extents = p->extents;

    SL_TRY(sl_grow(&extents, p->extent_count, &p->extent_room, sizeof *x, err));
    p->extents = extents;
    p->extents[p->extent_count++] = *x;
    return SL_OK;
}

static sl_rc note_line(void *plan, const struct sl_manifest_line *in, struct sl_err *err)
{
    struct plan *p = plan;
    struct plan_line l = { .type = in->type,
                           .mode = in->mode,
                           .mtime_s = in->mtime_s,
                           .mtime_ns = in->mtime_ns,
                           .size = in->size,
                           .from = in->from,
                           .until = in->until,
                           .first_extent = p->extent_count,
                           .extent_count = in->extent_count };

    memcpy(l.sha256, in->sha256, sizeof l.sha256);
    SL_TRY(note_mark(p, in, &l.mark, err));
    SL_TRY(sl_plan_add_line(p, &l, (struct sl_view){ in->path, in->path_bytes }, err));
    for (size_t i = 0; i < in->extent_count; i++) {
        const struct sl_extent *x = &in->extents[i];
        struct plan_extent own = { .pack = x->pack, .offset = x->offset, .bytes = x->bytes };
        if (sl_extent_is_earlier(x))
            SL_TRY(sl_plan_add_part(p, x->entry, &own.earlier, err));
        SL_TRY(sl_plan_add_extent(p, &own, err));
    }
    return SL_OK;
}

/* The manifest at the end of the part's last pack, where it lies until the next one is fetched. */
static sl_rc manifest_from_pack(struct restore *r, struct plan *p, struct sl_view *ret,
                                struct sl_err *err)
{
    struct cargo *c = &r->cargoes[0]; /* the line does not run yet */
    uint64_t at = p->part.manifest_offset;
    const struct plan_stop last = { p,
                                    p->part.pack_count - 1,
                                    { at, at + p->part.manifest_bytes } };

    SL_TRY(sl_restore_contents(r, err));
    sl_rc rc = sl_fetch_pack(r, &last, c, NULL, err);
    sl_fetch_tell(r, c);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the roll's file list"));
    *ret = (struct sl_view){ c->content + p->part.manifest_offset, p->part.manifest_bytes };
    return SL_OK;
}

static sl_rc read_manifest(struct plan *p, struct sl_view in, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(in, hash);
    if (memcmp(hash, p->part.manifest_hash, sizeof hash) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is damaged: it does not match the checksum in its "
                         "journal entry"));
    return sl_manifest_walk(in, &p->part, p->need, note_line, p, err);
}

static sl_rc rename_files(const struct sl_restore_in *in, struct plan *p, struct sl_err *err)
{
    const struct sl_roster *stored = &in->renames->stored;
    const uint32_t group = (uint32_t)in->roll->index;
    uint8_t path[SL_PATH_MAX];
    struct sl_restore_rename to;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        const size_t row = sl_roster_seek(stored, group, sl_plan_path(p, l));
        if (!sl_roster_is(stored, row, group, sl_plan_path(p, l)) ||
            !sl_roster_note(stored, row, &to))
            continue;
        sl_paged_read(&in->renames->paths, to.at, path, to.bytes);
        l->path_at = p->paths.len;
        l->path_bytes = to.bytes;
        SL_TRY(sl_buf_put(&p->paths, (struct sl_view){ path, to.bytes }, err));
    }
    return sl_roster_sound(stored, err);
}

sl_rc sl_plan_read(struct restore *r, struct plan *p, struct sl_err *err)
{
    struct sl_view in = p->part.inline_manifest;

    if (in.len == 0)
        SL_TRY(manifest_from_pack(r, p, &in, err));
    SL_TRY(read_manifest(p, in, err));
    return r->in->renames != NULL ? rename_files(r->in, p, err) : SL_OK;
}

void sl_plan_free(struct plan *p)
{
    if (p == NULL)
        return;
    free(p->lines);
    free(p->extents);
    free(p->marks);
    free(p->stops);
    for (size_t i = 0; i < p->earlier_count; i++)
        sl_plan_free(p->earlier[i].plan);
    free(p->earlier);
    sl_buf_clear(&p->paths);
    sl_buf_clear(&p->body);
    free(p);
}

sl_rc sl_plan_open(struct restore *r, const struct sl_journal_entry *e, struct plan **ret,
                   struct sl_err *err)
{
    AUTO_PLAN *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    p->paths = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    p->body = sl_buf_upto(SL_SLIP_BYTES);
    p->session = sl_session_at(r->in->journal, e->session);
    p->need = p->session.explained.need;
    SL_TRY(sl_journal_part(r->in->journal, e, &p->body, err));
    SL_TRY(sl_part_read(sl_buf_view(&p->body), p->need, &p->part, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

sl_rc sl_plan_part(struct restore *r, size_t part, struct sl_err *err)
{
    const struct sl_journal_entry e = sl_roll_part(r->in->journal, r->in->roll, part);

    sl_plan_free(SL_TAKE(r->plan));

    SL_TRY(sl_plan_open(r, &e, &r->plan, err));
    return sl_plan_read(r, r->plan, err);
}
