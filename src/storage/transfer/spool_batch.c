/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Spools a batch of entries atomically. A kill between two copies of one entry would leave one
 * keeper permanently without an entry that another holds. All copies are therefore first written to
 * one file, "together/" plus a random id. Its writer locks the file and sends from it. Whatever a
 * keeper does not accept is moved to that keeper's queue, and the file is deleted. Each row holds a
 * keeper's id, an object name, a group id, the stored entry, and a SHA-256 of all these.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define LOCK_WAIT_MS 20u
#define LOCK_TRIES   500u /* whoever lays out syncs every slip */
#define FOLDER       "together"
#define HEAD_BYTES   (2 * SL_ID_BYTES + SL_NAME_BYTES)
#define ROW_BYTES    (HEAD_BYTES + SL_SLIP_BYTES + SL_SHA256_BYTES)
#define PATH_ROOM    (sizeof FOLDER + SL_FOLDER_TEXT)
#define FILES_ONCE   16u /* one command leaves one; the next opening goes on */
#define ROW_PIECES   3u

/* ---- in hand ---- */

struct file { /* one that this handle put there */
    char path[PATH_ROOM];
    struct sl_fd fd; /* -1: it is not in hand, or went */
    bool stays;      /* there is trouble with a row */
};

struct sl_together {
    struct file *files;
    size_t file_count, file_room;
    struct sl_together_row *rows;
    size_t count, room;
};

void sl_together_free(struct sl_together *t)
{
    if (t == NULL)
        return;
    for (size_t i = 0; i < t->file_count; i++)
        sl_fd_clear(&t->files[i].fd);
    free(t->files);
    free(t->rows);
    free(t);
}

static sl_rc add_file(const struct sl_spool *s, struct sl_together *t, const char *path,
                      struct sl_err *err)
{
    void *files = t->files;

    SL_TRY(sl_grow(&files, t->file_count, &t->file_room, sizeof *t->files, err));
    t->files = files;
    struct file *f = &t->files[t->file_count++];
    *f = (struct file){ .fd = { s->os, -1 } };
    (void)snprintf(f->path, sizeof f->path, "%s", path);
    return SL_OK;
}

/* ---- in ---- */

struct edges { /* of a row: what stands around the slip */
    uint8_t head[HEAD_BYTES], hash[SL_SHA256_BYTES];
};

static void write_row(const struct sl_spool_slip *slip, struct edges *e,
                      struct sl_view ret[ROW_PIECES])
{
    memcpy(e->head, slip->keeper.bytes, SL_ID_BYTES);
    memcpy(e->head + SL_ID_BYTES, slip->name.name, SL_NAME_BYTES);
    memcpy(e->head + SL_ID_BYTES + SL_NAME_BYTES, slip->group.bytes, SL_ID_BYTES);
    ret[0] = (struct sl_view){ e->head, sizeof e->head };
    ret[1] = (struct sl_view){ slip->bytes, SL_SLIP_BYTES };
    sl_sha256_of_pieces(ret, 2, e->hash);
    ret[2] = (struct sl_view){ e->hash, sizeof e->hash };
}

static void draw_path(char ret[PATH_ROOM])
{
    char text[SL_FOLDER_TEXT];
    struct sl_id id;

    sl_id_draw(&id);
    sl_id_text(&id, text);
    (void)snprintf(ret, PATH_ROOM, FOLDER "/%s", text);
}

sl_rc sl_spool_put_together(struct sl_spool *s, const struct sl_spool_slip *slips, size_t count,
                            struct sl_err *err)
{
    struct sl_view *pieces = calloc(count + 1, ROW_PIECES * sizeof *pieces);
    struct edges *edges = calloc(count + 1, sizeof *edges);
    sl_rc rc = SL_OK;
    char path[PATH_ROOM];

    draw_path(path);
    if (s->together == NULL)
        s->together = calloc(1, sizeof *s->together);
    if (pieces == NULL || edges == NULL || s->together == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        write_row(&slips[i], &edges[i], pieces + i * ROW_PIECES);
    if (rc == SL_OK && count > 0)
        rc = add_file(s, s->together, path, err);
    if (rc == SL_OK && count > 0)
        rc = sl_shelf_put(s->shelf, path, pieces, count * ROW_PIECES, err);
    free(pieces);
    free(edges);
    return rc == SL_OK ? SL_OK : sl_note(err, rc, _("saving data in the spool"));
}

/* ---- a row of it ---- */

static sl_rc trouble(struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot read journal entries in the spool"));
}

static sl_rc damaged(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("journal entries in the spool are damaged: this machine's disk is failing"));
}

struct sl_together_row *sl_together_find(struct sl_together *t, const struct sl_id *keeper,
                                         const struct sl_object *name)
{
    for (size_t i = 0; t != NULL && i < t->count; i++) {
        struct sl_together_row *r = &t->rows[i];
        if (sl_id_same(&r->keeper, keeper) && r->name.kind == name->kind &&
            memcmp(r->name.name, name->name, SL_NAME_BYTES) == 0)
            return r->left ? NULL : r;
    }
    return NULL;
}

sl_rc sl_together_read(const struct sl_together *t, const struct sl_together_row *row, uint8_t *to,
                       struct sl_err *err)
{
    uint8_t head[HEAD_BYTES], hash[SL_SHA256_BYTES], again[SL_SHA256_BYTES];
    const struct sl_view parts[] = { { head, sizeof head }, { to, SL_SLIP_BYTES } };
    const struct {
        void *at;
        size_t bytes;
    } all[ROW_PIECES] = { { head, sizeof head }, { to, SL_SLIP_BYTES }, { hash, sizeof hash } };
    const struct sl_fd *f = &t->files[row->file].fd;
    off_t at = (off_t)row->at;

    for (size_t i = 0; i < ROW_PIECES; i++) {
        ssize_t got = sl_os_pread_all(f->os, f->fd, all[i].at, all[i].bytes, at);
        if (got < 0)
            return trouble(err);
        if ((size_t)got != all[i].bytes)
            return damaged(err);
        at += got;
    }
    sl_sha256_of_pieces(parts, 2, again);
    return memcmp(hash, again, sizeof hash) == 0 ? SL_OK : damaged(err);
}

/* ---- taking it in hand ---- */

static sl_rc note_row(struct sl_together *t, size_t file, int fd, uint64_t at, struct sl_err *err)
{
    struct sl_together_row r = { .name = { .kind = SL_OBJECT_SLIP }, .file = file, .at = at };
    uint8_t head[HEAD_BYTES];
    void *rows = t->rows;

    ssize_t got = sl_os_pread_all(t->files[file].fd.os, fd, head, sizeof head, (off_t)at);
    if (got != sizeof head)
        return got < 0 ? trouble(err) : damaged(err);
    memcpy(r.keeper.bytes, head, SL_ID_BYTES);
    memcpy(r.name.name, head + SL_ID_BYTES, SL_NAME_BYTES);
    memcpy(r.group.bytes, head + SL_ID_BYTES + SL_NAME_BYTES, SL_ID_BYTES);
    SL_TRY(sl_grow(&rows, t->count, &t->room, sizeof *t->rows, err));
    t->rows = rows;
    t->rows[t->count++] = r;
    return SL_OK;
}

/* One command at a time: what another has in hand may have reached its keeper, and would wait anew.
 * SL_E_RETRY: it still has. Where it is done the file has no name any more. */
static sl_rc wait_for(const struct sl_os *os, int fd, unsigned tries, struct sl_err *err)
{
    for (; os->lock(os->self, fd) != 0 && errno == EWOULDBLOCK; tries--) {
        if (tries == 0)
            return sl_fail(err, SL_E_RETRY,
                           _("another command is sending the waiting journal entries"));
        os->sleep_ms(os->self, LOCK_WAIT_MS);
    }
    return SL_OK;
}

static sl_rc take_file(struct sl_spool *s, struct sl_together *t, size_t file, unsigned tries,
                       struct sl_err *err)
{
    SL_AUTO_FD f = { s->os, -1 };
    size_t before = t->count;
    uint64_t bytes = 0;
    struct stat st;

    sl_rc rc = sl_shelf_open(s->shelf, t->files[file].path, 0, &bytes, &f.fd, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(wait_for(s->os, f.fd, tries, err));
    if (s->os->fstat(s->os->self, f.fd, &st) != 0)
        return trouble(err);
    if (st.st_nlink == 0)
        return SL_OK;
    for (uint64_t at = 0; at < bytes && rc == SL_OK; at += ROW_BYTES)
        rc = note_row(t, file, f.fd, at, err);
    if (rc != SL_OK) { /* it stays as it is: a row that is not noted would go with it */
        t->count = before;
        return rc;
    }
    t->files[file].fd = f;
    f.fd = -1;
    return SL_OK;
}

sl_rc sl_spool_take(struct sl_spool *s, struct sl_err *err)
{
    struct sl_together *t = s->together;

    for (size_t i = 0; t != NULL && i < t->file_count; i++)
        if (t->files[i].fd.fd < 0)
            SL_TRY(take_file(s, t, i, LOCK_TRIES, err));
    return SL_OK;
}

/* ---- out ---- */

static bool is_known(const struct sl_vault *v, const struct sl_id *keeper)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_same(&v->keepers[i].id, keeper))
            return true;
    return false;
}

/* A founding that came to nothing had keepers that nobody knows: what it said goes nowhere. */
static sl_rc lay_out_row(struct sl_spool *s, const struct sl_together *t, struct sl_together_row *r,
                         uint8_t *room, struct sl_err *err)
{
    const struct sl_view slip = { room, SL_SLIP_BYTES };

    if (r->left)
        return SL_OK;
    SL_TRY(sl_together_read(t, r, room, err)); /* first: one that is damaged names anybody */
    if (!is_known(s->vault, &r->keeper))
        return SL_OK;
    r->held = SL_HELD_WAITS;
    r->left = true; /* first: it must not be held against itself */
    sl_rc rc = sl_spool_put_of(s, &r->group, &r->keeper, &r->name, &slip, 1, err);
    r->left = rc == SL_OK;
    return rc;
}

/* Whether a copy of something is kept here: then it matters who has proved the others. */
static bool keeps_any(const struct sl_together *t)
{
    for (size_t i = 0; i < t->count; i++)
        if (!t->rows[i].left || !sl_copy_matches(t->rows[i].held))
            return true;
    return false;
}

/* What the ledger does not take is only kept, or sent, once more. */
static void note_facts(struct sl_spool *s, const struct sl_together *t)
{
    struct sl_fact *facts = keeps_any(t) ? calloc(2 * t->count, sizeof *facts) : NULL;
    const struct sl_id none = { { 0 } };
    size_t count = 0;

    for (size_t i = 0; i < t->count && facts != NULL; i++) {
        const struct sl_together_row *r = &t->rows[i];
        if (!r->left || r->held == SL_HELD_WAITS)
            continue;
        facts[count++] = (struct sl_fact){ r->held, &r->keeper, SL_THING_OBJECT, r->name.name };
        if (r->held == SL_HELD_PROVED && !sl_id_same(&r->group, &none))
            facts[count++] =
                (struct sl_fact){ r->held, &r->keeper, SL_THING_GROUP, r->group.bytes };
    }
    if (count > 0)
        (void)sl_ledger_note(s->ledger, facts, count, NULL);
    free(facts);
}

static sl_rc end_file(struct sl_spool *s, struct file *f, struct sl_err *err)
{
    if (f->fd.fd < 0 || f->stays)
        return SL_OK;
    sl_rc rc = sl_shelf_drop(s->shelf, f->path, err); /* else its keepers hear of it twice */
    if (rc != SL_OK && rc != SL_E_MISSING)            /* it is, where nothing can be locked */
        return rc;
    sl_fd_clear(&f->fd);
    return SL_OK;
}

/* What there is trouble with stays, and hinders nothing else. */
static sl_rc end(struct sl_spool *s, struct sl_together *t, struct sl_err *err)
{
    uint8_t *room = malloc(SL_SLIP_BYTES);
    sl_rc worst = SL_OK;

    SL_TRY(sl_have(room, err));
    for (size_t i = 0; i < t->count; i++) {
        sl_rc rc = lay_out_row(s, t, &t->rows[i], room, err);
        t->files[t->rows[i].file].stays |= rc != SL_OK;
        worst = rc != SL_OK ? rc : worst;
    }
    free(room);
    note_facts(s, t);
    for (size_t i = 0; i < t->file_count; i++) {
        sl_rc rc = end_file(s, &t->files[i], err);
        worst = rc != SL_OK ? rc : worst;
    }
    return worst;
}

sl_rc sl_spool_settle(struct sl_spool *s, struct sl_err *err)
{
    return s->together != NULL ? end(s, s->together, err) : SL_OK;
}

/* ---- what other commands left ---- */

struct paths {
    char at[FILES_ONCE][PATH_ROOM];
    size_t count;
};

static sl_rc note_path(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct paths *p = who;

    (void)err;
    if (p->count < FILES_ONCE && strlen(entry->name) == SL_FOLDER_TEXT - 1)
        (void)snprintf(p->at[p->count++], PATH_ROOM, FOLDER "/%s", entry->name);
    return SL_OK;
}

static sl_rc lay_out_file(struct sl_spool *s, const char *path, struct sl_err *err)
{
    SL_AUTO_FREE(together) *t = calloc(1, sizeof *t);

    SL_TRY(sl_have(t, err));
    SL_TRY(add_file(s, t, path, err));
    SL_TRY(take_file(s, t, 0, 0, err));
    return end(s, t, err);
}

sl_rc sl_spool_lay_out(struct sl_spool *s, struct sl_err *err)
{
    struct paths p = { .count = 0 };
    sl_rc worst = SL_OK;

    SL_TRY(sl_shelf_list(s->shelf, FOLDER, note_path, &p, err));
    for (size_t i = 0; i < p.count; i++) { /* one that is damaged hinders no other */
        struct sl_err why = { 0 };
        sl_rc rc = lay_out_file(s, p.at[i], &why);
        if (rc != SL_OK && rc != SL_E_RETRY) /* else who has it in hand sends it */
            worst = sl_fail(err, rc, "%s", why.text);
    }
    return worst;
}
