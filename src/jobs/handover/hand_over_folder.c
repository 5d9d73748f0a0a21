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

#define HEAD_BYTES_MAX 16384u

struct item { /* of the list; its path stands in the names */
    size_t path_at, path_bytes;
    bool folder;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t bytes;
    size_t volume, roll; /* `roll` is its place in the selection */
};

struct folder {
    struct sl_giving *h;
    const struct sl_vault_open *open;
    const struct sl_wanted *wanted;
    size_t roll; /* the current one, which the next members describe */
    struct sl_wanted_one one;
    char top[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT]; /* the roll's folder in the tar */
    bool whole, copies;                             /* all of the roll; it has small copies */
    struct sl_buf path, head;                       /* of the item at hand */
    struct sl_paged items, names;
    struct sl_roster files; /* see group_of() */
    size_t count;
    uint64_t most;                         /* bytes that a tar may have */
    uint64_t volumes[SL_HANDED_FILES_MAX]; /* bytes of each */
    struct {
        size_t first, end;
    } rolls[SL_HANDED_FILES_MAX];      /* that have files in each */
    size_t volume_count, folders_from; /* no tar before this one has a folder */
};

static void sl_folder_clear(struct folder *f)
{
    sl_buf_clear(&f->path);
    sl_buf_clear(&f->head);
    sl_paged_clear(&f->items);
    sl_paged_clear(&f->names);
    sl_roster_clear(&f->files);
}
#define AUTO_FOLDER __attribute__((cleanup(sl_folder_clear))) struct folder

/* ---- what there is ---- */

static sl_rc enter_roll(struct folder *f, size_t roll, struct sl_err *err)
{
    if (f->roll == roll)
        return SL_OK;
    SL_TRY(sl_wanted_one(f->h->sl, f->open, f->wanted, roll, &f->one, err));
    f->one.in.one_thread = f->h->job->one_thread;
    f->roll = roll;
    f->whole = sl_wanted_at(f->wanted, roll).whole;
    f->copies = sl_proxies_are(f->one.roll.name);
    /* Two rolls never share a folder: unpacking would overwrite a file with its namesake. */
    if (f->wanted->rolls.count == 1)
        sl_proxies_original(f->one.roll.name, f->top);
    else
        memcpy(f->top, f->one.under, sizeof f->top);
    return SL_OK;
}

static sl_rc add(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct folder *f = who;
    struct item i = { .path_at = f->names.len,
                      .roll = f->roll,
                      .path_bytes = l->path_bytes,
                      .folder = l->type == SL_MANIFEST_FOLDER,
                      .mode = l->mode,
                      .mtime_ns = l->mtime_ns,
                      .mtime_s = l->mtime_s,
                      .bytes = l->size };

    if (l->made[0] != '\0' &&
        (f->copies || (f->whole && strcmp(l->made, SL_MANIFEST_REPORT) == 0))) /* as a restore */
        return SL_OK;
    f->count++;
    SL_TRY(sl_paged_put(&f->names, l->path, l->path_bytes, err));
    return sl_paged_put(&f->items, &i, sizeof i, err);
}

static sl_rc ignore_line(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    (void)who;
    (void)l;
    (void)err;
    return SL_OK;
}

/* An incomplete roll accepts any path, and a listing fails only if all are absent. */
static sl_rc require_each_path(const struct folder *f, struct sl_err *err)
{
    const struct sl_roster *paths = &f->wanted->paths;
    struct sl_restore_in in = f->one.in;
    const size_t end = sl_roster_seek(paths, in.path_group + 1, sl_view_of(""));
    char path[SL_ROSTER_NAME_MAX + 1];
    struct sl_wanted_path is;

    in.paths = NULL;
    for (size_t row = sl_roster_seek(paths, in.path_group, sl_view_of("")); row < end; row++) {
        if (!sl_roster_note(paths, row, &is) || is.file)
            continue;
        in.path = (struct sl_view){ (const uint8_t *)path, sl_roster_name(paths, row, path) };
        SL_TRY(sl_restore_walk(&in, ignore_line, NULL, err));
    }
    return sl_roster_sound(paths, err);
}

static sl_rc list_rolls(struct folder *f, struct sl_err *err)
{
    for (size_t roll = 0; roll < f->wanted->rolls.count; roll++) {
        SL_TRY(enter_roll(f, roll, err));
        if (!f->one.roll.whole && f->one.in.paths != NULL)
            SL_TRY(require_each_path(f, err));
        SL_TRY(sl_restore_walk(&f->one.in, add, f, err));
    }
    return SL_OK;
}

/* Also enters the item's roll, and copies its path to f->path. */
static sl_rc take_item(struct folder *f, size_t number, struct item *ret, struct sl_err *err)
{
    sl_paged_read(&f->items, number * sizeof *ret, ret, sizeof *ret);
    SL_TRY(enter_roll(f, ret->roll, err));
    return sl_paged_copy(&f->names, ret->path_at, ret->path_bytes, &f->path, err);
}

/* Its header, into f->head. A folder that its card made unwritable would take no file of the next
 * tar. */
static sl_rc make_head(struct folder *f, struct sl_view in, const struct item *i,
                       struct sl_err *err)
{
    char path[SL_PATH_MAX + sizeof f->top + 2];
    bool top = in.len == 1 && in.at[0] == '.';
    int len = snprintf(path, sizeof path, "%s%s%.*s", f->top, top ? "" : "/", top ? 0 : (int)in.len,
                       (const char *)in.at);
    const struct sl_tar_entry e = { .path = { (const uint8_t *)path, (size_t)len },
                                    .folder = i->folder,
                                    .mode = i->mode | (i->folder ? 0700u : 0400u),
                                    .mtime_s = i->mtime_s,
                                    .mtime_ns = i->mtime_ns,
                                    .bytes = i->bytes };

    f->head.len = 0;
    return sl_tar_head(&e, &f->head, err);
}

/* ---- which tar it goes into ---- */

static sl_rc too_large(const struct folder *f, const struct item *i, struct sl_err *err)
{
    char name[300];

    return sl_fail(err, SL_E_USAGE,
                   _("'%s' is %s, but the browser page can decrypt at most %s\n"
                     "  if the recipient has the program age, write a single file: --out - >FILE"),
                   sl_plain(sl_buf_view(&f->path), name, sizeof name), sl_amount_of(i->bytes).text,
                   sl_amount_of(f->most).text);
}

/* The files of one roll in one tar. Neither number ever decreases, so the sum is unique. */
static uint32_t group_of(size_t volume, size_t roll)
{
    return (uint32_t)(volume + roll);
}

static sl_rc share(struct folder *f, struct item *i, struct sl_err *err)
{
    SL_TRY(make_head(f, sl_buf_view(&f->path), i, err));
    uint64_t bytes = f->head.len + (i->folder ? 0 : i->bytes + sl_tar_padding(i->bytes));
    if (bytes > f->most - SL_TAR_END_BYTES)
        return too_large(f, i, err);
    if (f->volumes[f->volume_count - 1] > f->most - bytes) {
        if (f->volume_count == SL_HANDED_FILES_MAX)
            return sl_fail(err, SL_E_USAGE,
                           _("the encrypted clips would need more than %u files, which is too "
                             "many: hand over one folder at a time"),
                           SL_HANDED_FILES_MAX);
        f->volumes[f->volume_count++] = SL_TAR_END_BYTES;
    }
    i->volume = f->volume_count - 1;
    f->volumes[i->volume] += bytes;
    if (i->folder)
        return SL_OK;
    f->h->ret->files++;
    f->h->ret->bytes += i->bytes;
    if (f->rolls[i->volume].end == 0)
        f->rolls[i->volume].first = i->roll;
    f->rolls[i->volume].end = i->roll + 1;
    return sl_roster_add(&f->files, group_of(i->volume, i->roll), sl_buf_view(&f->path), NULL, err);
}

/* Folders stand behind all files, the inner ones first: what is written into one would change its
 * date again. */
static sl_rc share_out(struct folder *f, struct sl_err *err)
{
    struct item i;

    f->volumes[0] = SL_TAR_END_BYTES;
    f->volume_count = 1;
    for (size_t n = 0; n < f->count; n++) {
        SL_TRY(take_item(f, n, &i, err));
        if (!i.folder)
            SL_TRY(share(f, &i, err));
    }
    f->folders_from = f->volume_count - 1;
    for (size_t n = f->count; n-- > 0;) {
        SL_TRY(take_item(f, n, &i, err));
        if (!i.folder)
            continue;
        SL_TRY(share(f, &i, err));
        sl_paged_write(&f->items, n * sizeof i, &i, sizeof i);
    }
    return sl_roster_settle(&f->files, err);
}

/* ---- one tar ---- */

static sl_rc put_head(struct folder *f, struct sl_view path, const struct item *i,
                      struct sl_err *err)
{
    SL_TRY(make_head(f, path, i, err));
    return sl_giving_put(f->h, sl_buf_view(&f->head), err);
}

struct taking {
    struct folder *f;
    uint64_t left; /* of the file at hand */
    size_t padding;
};

static sl_rc put_zeroes(struct folder *f, size_t count, struct sl_err *err)
{
    static const uint8_t zeroes[SL_TAR_END_BYTES];

    return count == 0 ? SL_OK : sl_giving_put(f->h, (struct sl_view){ zeroes, count }, err);
}

static sl_rc take_file(void *who, const struct sl_restore_file *file, struct sl_err *err)
{
    struct taking *t = who;
    struct folder *f = t->f;
    const struct item i = { .mode = file->mode,
                            .mtime_ns = file->mtime_ns,
                            .mtime_s = file->mtime_s,
                            .bytes = file->bytes };

    t->left = file->bytes;
    t->padding = sl_tar_padding(file->bytes);
    return put_head(f, file->path, &i, err);
}

static sl_rc take_bytes(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct taking *t = who;

    SL_TRY(sl_giving_put(t->f->h, bytes, err));
    t->left -= bytes.len;
    return t->left == 0 ? put_zeroes(t->f, t->padding, err) : SL_OK;
}

static sl_rc write_files(struct folder *f, size_t volume, struct sl_err *err)
{
    struct taking t = { .f = f };
    const struct sl_restore_taker taker = { .who = &t, .file = take_file, .put = take_bytes };

    for (size_t roll = f->rolls[volume].first; roll < f->rolls[volume].end; roll++) {
        SL_TRY(enter_roll(f, roll, err));
        struct sl_restore_in in = f->one.in;
        in.under = NULL;
        in.paths = &f->files;
        in.path_group = group_of(volume, roll);
        in.path_count = sl_roster_seek(&f->files, in.path_group + 1, sl_view_of("")) -
                        sl_roster_seek(&f->files, in.path_group, sl_view_of(""));
        SL_TRY(sl_roster_sound(&f->files, err));
        if (in.path_count > 0)
            SL_TRY(sl_restore_several(&in, &taker, &f->h->ret->restored, err));
    }
    return SL_OK;
}

static sl_rc write_tar(struct folder *f, size_t volume, uint64_t sealed, struct sl_err *err)
{
    SL_TRY(sl_giving_begin(f->h, sealed, err));
    SL_TRY(write_files(f, volume, err));
    for (size_t n = volume >= f->folders_from ? f->count : 0; n-- > 0;) {
        struct item i;
        SL_TRY(take_item(f, n, &i, err));
        if (i.folder && i.volume == volume)
            SL_TRY(put_head(f, sl_buf_view(&f->path), &i, err));
    }
    SL_TRY(put_zeroes(f, SL_TAR_END_BYTES, err));
    return sl_giving_end(f->h, err);
}

/* ---- all of them ---- */

void sl_handed_name(const char *out, unsigned number, char *ret, size_t room)
{
    const char *slash = strrchr(out, '/'), *name = slash != NULL ? slash + 1 : out;
    const char *dot = strrchr(name, '.');
    int before = dot != NULL && dot > name ? (int)(dot - out) : (int)strlen(out);

    if (number == 0)
        (void)snprintf(ret, room, "%s", out);
    else
        (void)snprintf(ret, room, "%.*s-%u%s", before, out, number + 1, out + before);
}

static sl_rc write_all(struct folder *f, struct sl_out *outs, struct sl_err *err)
{
    struct sl_giving *h = f->h;
    uint64_t left = h->ret->sealed_bytes; /* what was written by then is gone from the disk */

    for (size_t i = 0; i < f->volume_count; i++) {
        uint64_t sealed = sl_giving_bytes(h, f->volumes[i]);
        h->out = i == 0 ? h->out : &outs[i - 1];
        if (i > 0)
            SL_TRY(sl_giving_seal(h, err));
        SL_TRY(write_tar(f, i, left, err));
        left -= sealed;
    }
    return SL_OK;
}

/* The first of them is the caller's. */
static sl_rc write_volumes(struct folder *f, struct sl_err *err)
{
    struct sl_giving *h = f->h;
    struct sl_out *first = h->out, *outs = calloc(f->volume_count + 1, sizeof *outs);
    size_t planned = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(outs, err));
    for (size_t i = 1; rc == SL_OK && i < f->volume_count; i++) {
        char name[SL_PATH_MAX + 1];
        sl_handed_name(h->job->out, (unsigned)i, name, sizeof name);
        outs[i - 1].fd = -1;
        rc = sl_out_plan(h->sl, name, false, &outs[planned++], err);
    }
    if (rc == SL_OK)
        rc = write_all(f, outs, err);
    h->out = first;
    if (rc == SL_OK)
        rc = sl_out_finish(first, err);
    for (size_t i = 0; i < planned; i++) {
        if (rc == SL_OK)
            rc = sl_out_finish(&outs[i], err);
        sl_out_clear(&outs[i]);
    }
    free(outs);
    return rc;
}

sl_rc sl_hand_over_archive(struct sl_giving *h, const struct sl_vault_open *o,
                           const struct sl_wanted *w, struct sl_err *err)
{
    AUTO_FOLDER f = { .h = h,
                      .open = o,
                      .wanted = w,
                      .roll = SIZE_MAX,
                      .path = sl_buf_upto(SL_PATH_MAX),
                      .head = sl_buf_upto(HEAD_BYTES_MAX),
                      .items.pager = w->pager,
                      .names.pager = w->pager,
                      .files = sl_roster_new(w->pager, 0) };
    const uint64_t most = h->job->most > 0 ? h->job->most : SL_PAGE_CLIP_MAX;
    struct sl_handed_over *ret = h->ret;

    SL_TRY(list_rolls(&f, err));
    f.most = sl_is_std(h->job->out) ? UINT64_MAX : most; /* to a pipe all goes as one */
    SL_TRY(share_out(&f, err));
    ret->tars = (unsigned)f.volume_count;
    ret->page_opens = f.volumes[0] <= SL_PAGE_CLIP_MAX;
    for (size_t i = 0; i < f.volume_count; i++) {
        h->all += f.volumes[i];
        ret->sealed_bytes += sl_giving_bytes(h, f.volumes[i]);
    }
    return h->job->dry_run ? SL_OK : write_volumes(&f, err);
}
