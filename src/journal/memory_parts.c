/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What parts of open lockers say. See memory_parts.h.
 */
#include "journal/memory_parts.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "format/pen.h"
#include "home/opened.h"
#include "journal/memory_inside.h"

#define LOCK_TRIES   500u
#define LOCK_WAIT_MS 10u

struct said { /* by a part's body */
    uint8_t entry[SL_SHA256_BYTES], after[SL_SHA256_BYTES];
    bool other; /* the locker does not open it: nothing else is known */
    bool last;
    struct sl_id roll;
    uint64_t part, files, bytes;
    const char *name;
};

struct sl_parts {
    const struct sl_os *os;
    const struct sl_vault *vault;
    struct sl_roll_names names;
    struct of_locker {
        struct said *at; /* sorted by entry */
        size_t count, room;
        struct sl_fronts fronts;
    } lockers[SL_LOCKERS_MAX];
};

static void name_of(const struct sl_vault *v, int locker, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(&v->lockers[locker].id, id);
    (void)snprintf(ret, NAME_ROOM, PARTS_FRONT "%s-%u", id, v->lockers[locker].epoch);
}

/* ---- rows ---- */

static sl_rc write_row(struct sl_sheet_out *out, const struct sl_journal_entry *e, bool other,
                       struct sl_err *err)
{
    uint8_t room[SL_SHA256_BYTES + SL_ALIAS_MAX + 64];
    struct sl_buf bytes = sl_buf_fixed(room, sizeof room);
    struct sl_row row = { .kind = SL_ROW_PART };
    struct sl_pen p = sl_pen_to(&bytes, err);

    memcpy(row.key, e->hash, sizeof row.key);
    if (!other) {
        sl_pen_bytes(&p, e->roll.bytes, sizeof e->roll.bytes);
        sl_pen_bytes(&p, e->after, sizeof e->after);
        sl_pen_u8(&p, e->last ? 1 : 0);
        sl_pen_u64(&p, e->part);
        sl_pen_u64(&p, e->files);
        sl_pen_u64(&p, e->bytes);
        sl_pen_bytes(&p, (const uint8_t *)e->roll_name, strlen(e->roll_name));
        SL_TRY(sl_pen_done(&p));
    }
    row.bytes = sl_buf_view(&bytes);
    return sl_sheet_add(out, &row, (struct sl_view){ 0 }, NULL, err);
}

static sl_rc read_row(struct sl_parts *p, const struct sl_row *row, struct said *ret,
                      struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(row->bytes);

    *ret = (struct said){ .other = row->bytes.len == 0 };
    memcpy(ret->entry, row->key, sizeof ret->entry);
    if (ret->other)
        return SL_OK;
    sl_cur_copy(&c, ret->roll.bytes, sizeof ret->roll.bytes);
    sl_cur_copy(&c, ret->after, sizeof ret->after);
    ret->last = sl_cur_u8(&c) != 0;
    ret->part = sl_cur_u64(&c);
    ret->files = sl_cur_u64(&c);
    ret->bytes = sl_cur_u64(&c);
    struct sl_view name = sl_cur_take(&c, c.left);
    if (c.spoilt || sl_alias_check(name, "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("it has a row that is no part's"));
    return sl_roll_names_keep(&p->names, name, &ret->name, err);
}

/* ---- reading ---- */

static int by_entry(const void *a, const void *b)
{
    return memcmp(((const struct said *)a)->entry, ((const struct said *)b)->entry,
                  SL_SHA256_BYTES);
}

static sl_rc read_rows(struct sl_parts *p, struct of_locker *l, struct sl_sheet *sheet,
                       struct sl_err *err)
{
    struct sl_row row;

    for (;;) {
        void *at = l->at;
        SL_TRY(sl_sheet_next(sheet, &row, NULL, err));
        if (row.kind == SL_ROW_END)
            return SL_OK;
        SL_TRY(sl_grow(&at, l->count, &l->room, sizeof *l->at, err));
        l->at = at;
        SL_TRY(read_row(p, &row, &l->at[l->count], err));
        if (l->count > 0 && by_entry(&l->at[l->count - 1], &l->at[l->count]) >= 0)
            return sl_fail(err, SL_E_BROKEN, _("its rows are not in order"));
        l->count++;
    }
}

static void read_locker(struct sl_parts *p, int dir, int locker)
{
    const struct sl_os *os = p->os;
    struct of_locker *l = &p->lockers[locker];
    SL_AUTO_FREE(sheet) *sheet = NULL;
    char name[NAME_ROOM];

    name_of(p->vault, locker, name);
    SL_AUTO_FD file = { os, os->open(os->self, dir, name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (file.fd >= 0 && (sl_sheet_open(os, file.fd, p->vault, locker, &sheet, NULL) != SL_OK ||
                         read_rows(p, l, sheet, NULL) != SL_OK))
        l->count = 0;
    sl_fronts_of_sorted(&l->fronts, l->at, l->count, sizeof *l->at);
}

sl_rc sl_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_parts **ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(parts) *p = calloc(1, sizeof *p);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_have(p, err));
    p->os = sl_home_os(h);
    p->vault = v;
    SL_TRY(sl_home_folder(h, v, "seen", &dir.fd, err));
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] != NULL)
            read_locker(p, dir.fd, (int)i);
    *ret = SL_TAKE(p);
    return SL_OK;
}

void sl_parts_free(struct sl_parts *p)
{
    if (p == NULL)
        return;
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++) {
        free(p->lockers[i].at);
        sl_fronts_clear(&p->lockers[i].fronts);
    }
    sl_roll_names_clear(&p->names);
    free(p);
}

static const struct said *find(const struct sl_parts *p, size_t locker,
                               const uint8_t hash[SL_SHA256_BYTES])
{
    const struct of_locker *l = &p->lockers[locker];
    const struct said *s = sl_fronts_find(&l->fronts, l->at, l->count, sizeof *l->at, hash);

    return s != NULL && memcmp(s->entry, hash, sizeof s->entry) == 0 ? s : NULL;
}

bool sl_parts_tell(const struct sl_parts *p, const uint8_t hash[SL_SHA256_BYTES],
                   struct sl_journal_entry *e, const char **roll_name)
{
    bool all = p != NULL;

    *roll_name = "";
    for (size_t i = 0; p != NULL && i < p->vault->locker_count; i++) {
        if (p->vault->locker_identities[i] == NULL)
            continue;
        const struct said *s = find(p, i, hash);
        all &= s != NULL;
        if (s == NULL || s->other)
            continue;
        e->readable = true;
        e->locker = (int)i;
        e->roll = s->roll;
        e->part = s->part;
        e->last = s->last;
        e->files = s->files;
        e->bytes = s->bytes;
        memcpy(e->after, s->after, sizeof e->after);
        *roll_name = s->name;
        return true;
    }
    return all;
}

/* ---- writing ---- */

static int by_hash(const void *a, const void *b, void *who)
{
    const struct sl_journal *j = who;

    return memcmp(j->entries[*(const size_t *)a].hash, j->entries[*(const size_t *)b].hash,
                  SL_SHA256_BYTES);
}

/* Parts whose bodies this locker opens, and those that no open one does. Returns how many; *new:
 * one of them is not in the file. */
static size_t choose(const struct sl_parts *p, const struct sl_journal *j, int locker, size_t *ret,
                     bool *new)
{
    size_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry *e = &j->entries[i];
        if (e->kind != SL_ENTRY_PART || e->malformed || e->unread ||
            (e->readable && e->locker != locker))
            continue;
        *new = *new || find(p, (size_t)locker, e->hash) == NULL;
        ret[count++] = i;
    }
    return count;
}

static sl_rc write_rows(struct sl_memory *m, const struct sl_journal *j, const size_t *entries,
                        size_t count, struct sl_err *err)
{
    bool new = false;

    SL_TRY(sl_memory_make_ready(m, &new, err));
    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *e = &j->entries[entries[i]];
        SL_TRY(write_row(m->out, e, !e->readable, err));
    }
    return SL_OK;
}

static sl_rc keep_locker(struct sl_home *h, struct sl_memory *m, const struct sl_journal *j,
                         const size_t *entries, size_t count, struct sl_err *err)
{
    const struct sl_os *os = m->os;

    SL_TRY(sl_home_folder(h, j->vault, "seen", &m->dir.fd, err));
    SL_TRY(write_rows(m, j, entries, count, err));
    if (os->lock(os->self, m->dir.fd) != 0 || !sl_opened_is_open(h, j->vault, m->locker))
        return SL_OK;
    return sl_memory_end_sheet(m, err);
}

sl_rc sl_parts_keep(const struct sl_parts *p, struct sl_home *h, struct sl_journal *j,
                    struct sl_err *err)
{
    size_t *entries = calloc(j->entry_count + 1, sizeof *entries);
    sl_rc rc = sl_have(entries, err);

    for (size_t i = 0; rc == SL_OK && i < j->vault->locker_count; i++) {
        struct sl_memory m = { .os = sl_home_os(h), .vault = j->vault, .locker = (int)i };
        bool new = false;
        size_t count = 0;
        if (j->vault->locker_identities[i] != NULL)
            count = choose(p, j, (int)i, entries, &new);
        if (!new)
            continue;
        qsort_r(entries, count, sizeof *entries, by_hash, j);
        m.dir = m.file = (struct sl_fd){ m.os, -1 };
        name_of(j->vault, (int)i, m.into);
        rc = keep_locker(h, &m, j, entries, count, err);
        sl_memory_leave_sheet(&m);
        sl_fd_clear(&m.dir);
    }
    free(entries);
    return rc;
}

sl_rc sl_parts_forget(struct sl_home *h, const struct sl_vault *v, int locker, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(h);
    SL_AUTO_FD dir = { os, -1 };
    struct sl_err why = { 0 };
    char name[NAME_ROOM];

    sl_rc rc = sl_home_find(h, v, "seen", &dir.fd, &why);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : sl_fail(err, rc, "%s", why.text);
    for (unsigned i = 0; i < LOCK_TRIES && os->lock(os->self, dir.fd) != 0 && errno == EWOULDBLOCK;
         i++)
        os->sleep_ms(os->self, LOCK_WAIT_MS);
    name_of(v, locker, name);
    if (os->unlinkat(os->self, dir.fd, name, 0) != 0 && errno != ENOENT)
        return sl_fail_errno(err, _("'%s' cannot be removed from the home"), name);
    return SL_OK;
}
