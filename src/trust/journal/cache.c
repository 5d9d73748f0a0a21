/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds, opens and writes the files of a home's journal cache, and starts a merge when there are
 * too many.
 */
#include "journal/cache.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/cache_internal.h"

#define NAMES_ONCE 16u
#define LOOKS      8u /* while others make one sheet of many */

/* ---- words ---- */

static void warn(const struct sl_memory *m, const char *what, const struct sl_err *why)
{
    char text[sizeof why->text + 256];

    if (m->voice == NULL || m->voice->say == NULL)
        return;
    (void)snprintf(text, sizeof text, "%s: %s", what, why->text);
    m->voice->say(m->voice->who, SL_SAY_WARNING, text);
}

/* ---- what is there ---- */

static void forget_held(struct held *h)
{
    sl_sheet_free(h->sheet);
    h->sheet = NULL;
    sl_fd_clear(&h->file);
}

void sl_memory_give_up(struct sl_memory *m, uint32_t number, const struct sl_err *why)
{
    struct held *h = &m->held[number];

    warn(m,
         _("part of the journal cache in this key folder is unusable, and will be fetched again"),
         why);
    if (why->rc == SL_E_BROKEN) /* else it may be right, and the disk is not */
        (void)m->os->unlinkat(m->os->self, m->dir.fd, h->name, 0);
    forget_held(h);
}

/* *gone: it became a part of another meanwhile. */
static sl_rc open_sheet(struct sl_memory *m, const char *name, bool *gone, struct sl_err *err)
{
    const struct sl_os *os = m->os;
    void *at = m->held;
    struct sl_err why = { 0 };
    struct stat st;

    if (*gone) /* all are looked at once more */
        return SL_OK;
    SL_TRY(sl_grow(&at, m->held_count, &m->held_room, sizeof *m->held, err));
    m->held = at;
    struct held *h = &m->held[m->held_count];
    *h = (struct held){ .file = { os, os->open(os->self, m->dir.fd, name, O_RDONLY | O_NOFOLLOW, 0,
                                               0) } };
    (void)snprintf(h->name, sizeof h->name, "%s", name);
    *gone |= h->file.fd < 0 && errno == ENOENT;
    if (*gone)
        return SL_OK;
    m->held_count++;
    if (h->file.fd < 0 || os->fstat(os->self, h->file.fd, &st) != 0)
        (void)sl_fail_errno(&why, _("cannot read a file in the key folder"));
    else if (sl_sheet_open(os, h->file.fd, m->vault, SL_SHEET_OF_HOME, &h->sheet, &why) == SL_OK)
        h->bytes = (uint64_t)st.st_size;
    if (h->sheet == NULL)
        sl_memory_give_up(m, (uint32_t)m->held_count - 1, &why);
    return SL_OK;
}

/* What a killed run left. One that goes on holds its lock. */
static void remove_left(const struct sl_memory *m, const char *name)
{
    const struct sl_os *os = m->os;
    SL_AUTO_FD f = { os, os->open(os->self, m->dir.fd, name, O_RDONLY | O_NOFOLLOW, 0, 0) };

    if (f.fd >= 0 && os->lock(os->self, f.fd) == 0)
        (void)os->unlinkat(os->self, m->dir.fd, name, 0);
}

static void forget_all(struct sl_memory *m)
{
    while (m->held_count > 0)
        forget_held(&m->held[--m->held_count]);
}

static sl_rc look_once(struct sl_memory *m, bool *gone, struct sl_err *err)
{
    const struct sl_os *os = m->os;
    struct sl_os_entry e[NAMES_ONCE];
    ssize_t count = 0;
    SL_AUTO_FD dir = { os, os->open(os->self, m->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };

    while (dir.fd >= 0 && (count = os->list(os->self, dir.fd, e, NAMES_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            if (begins(e[i].name, READ_FRONT))
                SL_TRY(open_sheet(m, e[i].name, gone, err));
            else if (begins(e[i].name, NEW_FRONT))
                remove_left(m, e[i].name);
        }
    if (dir.fd < 0 || count < 0)
        return sl_fail_errno(err, _("cannot read a subfolder of the key folder"));
    return SL_OK;
}

sl_rc sl_memory_look(struct sl_memory *m, struct sl_err *err)
{
    bool gone = true;

    for (unsigned looks = 0; gone && looks < LOOKS; looks++) {
        gone = false;
        forget_all(m);
        SL_TRY(look_once(m, &gone, err));
    }
    return SL_OK;
}

sl_rc sl_memory_open(struct sl_home *h, const struct sl_vault *v, const struct sl_reporter *voice,
                     struct sl_memory **ret, struct sl_err *err)
{
    SL_AUTO_FREE(memory) *m = calloc(1, sizeof *m);

    SL_TRY(sl_have(m, err));
    m->os = sl_home_os(h);
    m->vault = v;
    m->voice = voice;
    m->locker = SL_SHEET_OF_HOME;
    m->dir = m->file = (struct sl_fd){ m->os, -1 };
    SL_TRY(sl_home_folder(h, v, "seen", &m->dir.fd, err));
    SL_TRY(sl_memory_look(m, err));
    *ret = SL_TAKE(m);
    return SL_OK;
}

/* The sheet under way goes, too. */
void sl_memory_leave_sheet(struct sl_memory *m)
{
    char name[NAME_ROOM];

    if (m->file.fd < 0)
        return;
    (void)snprintf(name, sizeof name, NEW_FRONT "%s", m->name);
    (void)m->os->unlinkat(m->os->self, m->dir.fd, name, 0);
    sl_sheet_out_free(SL_TAKE(m->out));
    sl_fd_clear(&m->file);
}

void sl_memory_free(struct sl_memory *m)
{
    if (m == NULL)
        return;
    sl_memory_leave_sheet(m);
    forget_all(m);
    sl_fd_clear(&m->dir);
    free(m->held);
    sl_table_clear(&m->known);
    sl_table_clear(&m->written);
    free(m);
}

struct sl_sheet *sl_memory_sheet(struct sl_memory *m, uint32_t *number)
{
    while (*number < m->held_count && m->held[*number].sheet == NULL)
        ++*number;
    return *number < m->held_count ? m->held[*number].sheet : NULL;
}

sl_rc sl_memory_row(struct sl_memory *m, const struct sl_remembered *r, struct sl_row *ret,
                    struct sl_err *err)
{
    struct sl_sheet *sheet = r->sheet > 0 ? m->held[r->sheet - 1].sheet : NULL;
    const struct sl_row_place at = { .chunk = r->chunk, .at = r->at };

    if (sheet == NULL)
        return sl_fail(err, SL_E_MISSING, _("this journal entry is not in the key folder's cache"));
    return sl_sheet_again(sheet, &at, ret, err);
}

sl_rc sl_memory_body(struct sl_memory *m, const struct sl_remembered *r,
                     const struct sl_row_place *body, struct sl_view *ret, struct sl_err *err)
{
    if (body->bytes == 0)
        return sl_fail(err, SL_E_MISSING, _("this journal entry is not in the key folder's cache"));
    return sl_sheet_body(m->held[r->sheet - 1].sheet, body, ret, err);
}

/* ---- which entries are there ---- */

static uint64_t front_of(const uint8_t hash[SL_SHA256_BYTES])
{
    uint64_t front;

    memcpy(&front, hash, sizeof front);
    return front;
}

static int by_value(const void *a, const void *b, void *nobody)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    (void)nobody;

    return x < y ? -1 : x > y ? 1 : 0;
}

void sl_memory_begin(struct sl_memory *m, struct sl_pager *pager)
{
    m->known = sl_table_new(pager, sizeof(uint64_t));
    m->written = sl_table_new(pager, sizeof(struct written));
}

sl_rc sl_memory_has(struct sl_memory *m, const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    m->sorted = false;
    return sl_table_add(&m->known, &(uint64_t){ front_of(hash) }, err);
}

/* Where that cannot be told it is learned again. */
static bool is_known(struct sl_memory *m, const uint8_t hash[SL_SHA256_BYTES])
{
    const uint64_t front = front_of(hash);
    uint64_t there = ~front;

    m->sorted = m->sorted || sl_table_sort(&m->known, by_value, NULL, NULL) == SL_OK;
    const size_t at = sl_table_seek(&m->known, &front, by_value, NULL);
    if (at < m->known.count)
        sl_table_get(&m->known, at, &there);
    return there == front;
}

/* ---- a new sheet ---- */

static sl_rc begin_sheet(struct sl_memory *m, struct sl_err *err)
{
    const struct sl_os *os = m->os;
    char name[NAME_ROOM];
    struct sl_id id;

    sl_id_draw(&id);
    sl_id_text(&id, m->name);
    (void)snprintf(name, sizeof name, NEW_FRONT "%s", m->name);
    m->file.fd =
        os->open(os->self, m->dir.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0);
    if (m->file.fd < 0 || os->lock(os->self, m->file.fd) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    return sl_sheet_begin(os, m->file.fd, m->vault, m->locker, &m->out, err);
}

/* It takes at most half of what was free: others need the disk, too. */
static sl_rc leaves_room(const struct sl_memory *m, struct sl_err *err)
{
    struct sl_os_space space;
    struct stat st;

    if (m->os->fstat(m->os->self, m->file.fd, &st) != 0 ||
        m->os->space(m->os->self, m->file.fd, &space) != 0)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    if (space.free_bytes < (uint64_t)st.st_size)
        return sl_fail(err, SL_E_SYSTEM, _("the key folder's disk is nearly full"));
    return SL_OK;
}

/* Somebody who took it for a killed run's has removed it: what it says is learned again. */
sl_rc sl_memory_end_sheet(struct sl_memory *m, struct sl_err *err)
{
    const struct sl_os *os = m->os;
    char from[NAME_ROOM], to[NAME_ROOM];

    (void)snprintf(from, sizeof from, NEW_FRONT "%s", m->name);
    (void)snprintf(to, sizeof to, READ_FRONT "%s", m->name);
    if (m->into[0] != '\0')
        memcpy(to, m->into, sizeof to);
    SL_TRY(sl_sheet_end(m->out, err));
    SL_TRY(leaves_room(m, err));
    if (os->renameat(os->self, m->dir.fd, from, m->dir.fd, to, true) != 0 && errno != ENOENT)
        return sl_fail_errno(err, _("cannot write a file in the key folder"));
    sl_sheet_out_free(SL_TAKE(m->out));
    sl_fd_clear(&m->file);
    return SL_OK;
}

sl_rc sl_memory_make_ready(struct sl_memory *m, bool *new, struct sl_err *err)
{
    if (m->out != NULL && sl_sheet_is_full(m->out))
        SL_TRY(sl_memory_end_sheet(m, err));
    *new = m->out == NULL;
    return *new ? begin_sheet(m, err) : leaves_room(m, err);
}

/* ---- learning ---- */

static struct written written_of(const struct sl_memory *m, size_t session)
{
    struct written w;

    sl_table_get(&m->written, session, &w);
    return w;
}

static sl_rc add_once(struct sl_memory *m, enum sl_row_kind kind,
                      const uint8_t key[SL_SHA256_BYTES], struct sl_view bytes, uint32_t *ret,
                      struct sl_err *err)
{
    struct sl_row row = { .kind = kind, .bytes = bytes };

    memcpy(row.key, key, sizeof row.key);
    SL_TRY(sl_sheet_add(m->out, &row, (struct sl_view){ 0 }, ret, err));
    ++*ret;
    return SL_OK;
}

static sl_rc learn(struct sl_memory *m, size_t session, const struct opened_slip *s,
                   struct sl_err *err)
{
    struct sl_row row = { .kind = SL_ROW_ENTRY, .record = s->record, .bytes = s->slip.care_body };
    /* What is read again and again by who opens a locker. */
    bool body = s->record.kind == SL_ENTRY_PART || s->record.kind == SL_ENTRY_TELLING;
    struct written w;
    bool new = false;

    SL_TRY(sl_memory_make_ready(m, &new, err));
    if (new)
        sl_table_clear(&m->written);
    SL_TRY(sl_table_grow(&m->written, session + 1, err));
    w = written_of(m, session);
    SL_TRY(sl_pager_sound(m->written.bytes.pager, err));
    if (w.session == 0)
        SL_TRY(add_once(m, SL_ROW_SESSION, s->record.session, s->slip.session, &w.session, err));
    if (s->slip.heads.len > 0 &&
        (w.heads == 0 || memcmp(w.heads_hash, s->record.heads, sizeof w.heads_hash) != 0)) {
        SL_TRY(add_once(m, SL_ROW_HEADS, s->record.heads, s->slip.heads, &w.heads, err));
        memcpy(w.heads_hash, s->record.heads, sizeof w.heads_hash);
    }
    sl_table_set(&m->written, session, &w);
    row.session = w.session - 1;
    row.heads = s->slip.heads.len > 0 ? w.heads : 0;
    memcpy(row.key, s->hash, sizeof row.key);
    return sl_sheet_add(m->out, &row, body ? s->slip.body : (struct sl_view){ 0 }, NULL, err);
}

void sl_memory_learn(struct sl_memory *m, size_t session, const struct opened_slip *s)
{
    if (m->trouble.rc != SL_OK || is_known(m, s->hash))
        return;
    if (learn(m, session, s, &m->trouble) != SL_OK)
        sl_memory_leave_sheet(m);
}

/* Whether the journal has too much of somebody who is in the sheet just written. */
static bool has_left_out(const struct sl_memory *m, const struct sl_journal *j)
{
    for (size_t i = 0; i < j->session_count && i < m->written.count; i++)
        if (written_of(m, i).session > 0 && sl_session_at(j, i).left_out)
            return true;
    return false;
}

bool sl_memory_keep(struct sl_memory *m, const struct sl_journal *j)
{
    bool learned = m->out != NULL;

    if (learned && sl_memory_end_sheet(m, &m->trouble) != SL_OK)
        sl_memory_leave_sheet(m);
    if (m->trouble.rc != SL_OK)
        warn(m, _("cannot save the journal cache, so the entries will be fetched again"),
             &m->trouble);
    else if (learned && (m->held_count >= SL_MEMORY_SHEETS || has_left_out(m, j)))
        sl_memory_merge(m, j);
    m->voice = NULL;
    sl_table_clear(&m->known); /* nothing more is learned */
    sl_table_clear(&m->written);
    return m->trouble.rc == SL_OK;
}
