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
    uint8_t entry[SL_SHA256_BYTES];
    bool other; /* the locker does not open it: nothing else is known */
    struct sl_part_body body;
};

struct sl_parts {
    const struct sl_os *os;
    const struct sl_vault *vault;
    struct sl_once names;
    struct sl_rows *said;
    struct sl_hashes lockers[SL_LOCKERS_MAX]; /* their rows, by entry */
};

static void name_of(const struct sl_vault *v, int locker, char ret[NAME_ROOM])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(&v->lockers[locker].id, id);
    (void)snprintf(ret, NAME_ROOM, PARTS_FRONT "%s-%u", id, v->lockers[locker].epoch);
}

/* ---- rows ---- */

static sl_rc write_row(struct sl_sheet_out *out, const struct sl_part_says *part, bool other,
                       struct sl_err *err)
{
    uint8_t room[SL_SHA256_BYTES + SL_ALIAS_MAX + 64];
    struct sl_buf bytes = sl_buf_fixed(room, sizeof room);
    struct sl_row row = { .kind = SL_ROW_PART };
    struct sl_pen p = sl_pen_to(&bytes, err);
    const struct sl_part_body *b = &part->body;

    memcpy(row.key, part->hash, sizeof row.key);
    if (!other) {
        sl_pen_bytes(&p, b->roll.bytes, sizeof b->roll.bytes);
        sl_pen_bytes(&p, b->after, sizeof b->after);
        sl_pen_u8(&p, b->last ? 1 : 0);
        sl_pen_u64(&p, b->number);
        sl_pen_u64(&p, b->files);
        sl_pen_u64(&p, b->bytes);
        sl_pen_bytes(&p, (const uint8_t *)b->roll_name, strlen(b->roll_name));
        SL_TRY(sl_pen_done(&p));
    }
    row.bytes = sl_buf_view(&bytes);
    return sl_sheet_add(out, &row, (struct sl_view){ 0 }, NULL, err);
}

static sl_rc read_row(struct sl_parts *p, const struct sl_row *row, struct said *ret,
                      struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(row->bytes);
    struct sl_part_body *b = &ret->body;

    *ret = (struct said){ .other = row->bytes.len == 0 };
    memcpy(ret->entry, row->key, sizeof ret->entry);
    if (ret->other)
        return SL_OK;
    sl_cur_copy(&c, b->roll.bytes, sizeof b->roll.bytes);
    sl_cur_copy(&c, b->after, sizeof b->after);
    b->last = sl_cur_u8(&c) != 0;
    b->number = sl_cur_u64(&c);
    b->files = sl_cur_u64(&c);
    b->bytes = sl_cur_u64(&c);
    struct sl_view name = sl_cur_take(&c, c.left);
    if (c.spoilt || sl_alias_check(name, "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("it has a row that is no part's"));
    return sl_once_keep(&p->names, name, &b->roll_name, err);
}

/* ---- reading ---- */

static sl_rc entry_of(const void *who, uint32_t row, uint8_t ret[SL_SHA256_BYTES],
                      struct sl_err *err)
{
    struct said said;

    SL_TRY(sl_rows_get(who, row, &said, err));
    memcpy(ret, said.entry, sizeof said.entry);
    return SL_OK;
}

static sl_rc read_rows(struct sl_parts *p, struct sl_hashes *l, struct sl_sheet *sheet,
                       struct sl_err *err)
{
    struct said said = { 0 };
    struct sl_row row;

    for (;;) {
        uint32_t number = 0;
        SL_TRY(sl_sheet_next(sheet, &row, NULL, err));
        if (row.kind == SL_ROW_END)
            return SL_OK;
        if (l->count > 0 && memcmp(said.entry, row.key, sizeof row.key) >= 0)
            return sl_fail(err, SL_E_BROKEN, _("its rows are not in order"));
        SL_TRY(read_row(p, &row, &said, err));
        SL_TRY(sl_rows_add(p->said, &said, &number, err));
        SL_TRY(sl_hashes_add(l, said.entry, number, err));
    }
}

static void read_locker(struct sl_parts *p, int dir, int locker)
{
    const struct sl_os *os = p->os;
    struct sl_hashes *l = &p->lockers[locker];
    SL_AUTO_FREE(sheet) *sheet = NULL;
    char name[NAME_ROOM];

    *l = (struct sl_hashes){ .hash_of = entry_of, .who = p->said };
    name_of(p->vault, locker, name);
    SL_AUTO_FD file = { os, os->open(os->self, dir, name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (file.fd >= 0 && (sl_sheet_open(os, file.fd, p->vault, locker, &sheet, NULL) != SL_OK ||
                         read_rows(p, l, sheet, NULL) != SL_OK))
        sl_hashes_clear(l);
}

sl_rc sl_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_parts **ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(parts) *p = calloc(1, sizeof *p);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_have(p, err));
    p->os = sl_home_os(h);
    p->vault = v;
    SL_TRY(sl_rows_new(h, v, sizeof(struct said), &p->said, err));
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
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++)
        sl_hashes_clear(&p->lockers[i]);
    sl_rows_free(p->said);
    sl_once_clear(&p->names);
    free(p);
}

sl_rc sl_parts_tell(const struct sl_parts *p, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_part_told *ret, struct sl_err *err)
{
    *ret = (struct sl_part_told){ .known = p != NULL, .locker = -1, .body.roll_name = "" };
    for (size_t i = 0; p != NULL && i < p->vault->locker_count; i++) {
        struct said said = { .other = true };
        size_t row = SL_HASHES_NONE;
        if (p->vault->locker_identities[i] == NULL)
            continue;
        SL_TRY(sl_hashes_find(&p->lockers[i], hash, &row, err));
        if (row == SL_HASHES_NONE)
            ret->known = false;
        else
            SL_TRY(sl_rows_get(p->said, (uint32_t)row, &said, err));
        if (!said.other) {
            *ret = (struct sl_part_told){ true, (int)i, said.body };
            break;
        }
    }
    return SL_OK;
}

/* ---- writing ---- */

/* A locker's file has the parts whose bodies it opens, and those that no open one does. */
static const struct sl_journal_entry *for_locker(const struct sl_journal *j, size_t by_hash,
                                                 int locker)
{
    const struct sl_journal_entry *e = &j->entries[j->told->by_hash.at[by_hash].number];

    return !e->readable || e->locker == locker ? e : NULL;
}

/* Whether one of them may not be in it. */
static bool lacks_one(const struct sl_journal *j, int locker)
{
    for (size_t i = 0; i < j->told->by_hash.count; i++) {
        const struct sl_journal_entry *e = for_locker(j, i, locker);
        if (e != NULL && !e->recalled)
            return true;
    }
    return false;
}

static sl_rc write_rows(struct sl_memory *m, const struct sl_journal *j, struct sl_err *err)
{
    bool new = false;

    SL_TRY(sl_memory_make_ready(m, &new, err));
    for (size_t i = 0; i < j->told->by_hash.count; i++) {
        const struct sl_journal_entry *e = for_locker(j, i, m->locker);
        struct sl_part_says part;
        if (e == NULL)
            continue;
        SL_TRY(sl_journal_part_says(j, e, &part, err));
        SL_TRY(write_row(m->out, &part, !e->readable, err));
    }
    return SL_OK;
}

static sl_rc keep_locker(struct sl_home *h, struct sl_memory *m, const struct sl_journal *j,
                         struct sl_err *err)
{
    const struct sl_os *os = m->os;

    SL_TRY(sl_home_folder(h, j->vault, "seen", &m->dir.fd, err));
    SL_TRY(write_rows(m, j, err));
    if (os->lock(os->self, m->dir.fd) != 0 || !sl_opened_is_open(h, j->vault, m->locker))
        return SL_OK;
    return sl_memory_end_sheet(m, err);
}

sl_rc sl_parts_keep(struct sl_home *h, const struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->vault->locker_count; i++) {
        struct sl_memory m = { .os = sl_home_os(h), .vault = j->vault, .locker = (int)i };
        if (j->vault->locker_identities[i] == NULL || !lacks_one(j, (int)i))
            continue;
        m.dir = m.file = (struct sl_fd){ m.os, -1 };
        name_of(j->vault, (int)i, m.into);
        sl_rc rc = keep_locker(h, &m, j, err);
        sl_memory_leave_sheet(&m);
        sl_fd_clear(&m.dir);
        SL_TRY(rc);
    }
    return SL_OK;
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
