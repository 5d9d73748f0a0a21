/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and removes the per-locker cache files that hold the decrypted fields of parts.
 */
#include "journal/cache_parts.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "home/locker_keys.h"
#include "journal/cache_internal.h"

#define LOCK_TRIES   500u
#define LOCK_WAIT_MS 10u

#define ROW_MAX (SL_SHA256_BYTES + SL_ALIAS_MAX + 64) /* bytes of what a body says */
#define STEP    4u

struct said { /* by a part's body; kept as far as it goes, from a multiple of STEP on */
    uint8_t entry[SL_SHA256_BYTES];
    uint8_t len; /* 0: the locker does not open it, and nothing else is known */
    uint8_t bytes[ROW_MAX];
};

struct sl_parts {
    const struct sl_os *os;
    const struct sl_vault *vault;
    struct sl_paged said;
    struct sl_places lockers[SL_LOCKERS_MAX]; /* where theirs are, in steps, by entry */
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
    uint8_t room[ROW_MAX];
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

static sl_rc read_body(struct sl_view bytes, struct sl_part_body *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(bytes);

    *ret = (struct sl_part_body){ 0 };
    sl_cur_copy(&c, ret->roll.bytes, sizeof ret->roll.bytes);
    sl_cur_copy(&c, ret->after, sizeof ret->after);
    ret->last = sl_cur_u8(&c) != 0;
    ret->number = sl_cur_u64(&c);
    ret->files = sl_cur_u64(&c);
    ret->bytes = sl_cur_u64(&c);
    struct sl_view name = sl_cur_take(&c, c.left);
    if (c.spoilt || name.len == 0 || name.len > SL_ALIAS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal's cache file is damaged: its record of a roll is invalid"));
    memcpy(ret->roll_name, name.at, name.len);
    return SL_OK;
}

/* ---- reading ---- */

static sl_rc keep_row(struct sl_parts *p, struct sl_places *l, const struct sl_row *row,
                      struct said *said, struct sl_err *err)
{
    const size_t at = p->said.len, bytes = offsetof(struct said, bytes) + row->bytes.len;
    struct sl_part_body body;

    if (row->bytes.len > 0) {
        SL_TRY(read_body(row->bytes, &body, err));
        if (sl_alias_check(sl_view_of(body.roll_name), "", NULL) != SL_OK)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal's cache file is damaged: its record of a roll is invalid"));
        memcpy(said->bytes, row->bytes.at, row->bytes.len);
    }
    memcpy(said->entry, row->key, sizeof said->entry);
    said->len = (uint8_t)row->bytes.len;
    SL_TRY(sl_paged_put(&p->said, said, (bytes + STEP - 1) / STEP * STEP, err));
    return sl_places_add(l, sl_places_key_of(said->entry), at / STEP, err);
}

static sl_rc read_rows(struct sl_parts *p, struct sl_places *l, struct sl_sheet *sheet,
                       struct sl_err *err)
{
    struct said said = { 0 };
    struct sl_row row;

    for (;;) {
        SL_TRY(sl_sheet_next(sheet, &row, NULL, err));
        if (row.kind == SL_ROW_END)
            return SL_OK;
        if (l->count > 0 && memcmp(said.entry, row.key, sizeof row.key) >= 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the journal's cache file is damaged: its records are not sorted"));
        SL_TRY(keep_row(p, l, &row, &said, err));
    }
}

static void read_locker(struct sl_parts *p, int dir, int locker)
{
    const struct sl_os *os = p->os;
    struct sl_places *l = &p->lockers[locker];
    SL_AUTO_FREE(sheet) *sheet = NULL;
    char name[NAME_ROOM];

    *l = sl_places_new(p->said.pager);
    name_of(p->vault, locker, name);
    SL_AUTO_FD file = { os, os->open(os->self, dir, name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (file.fd >= 0 && (sl_sheet_open(os, file.fd, p->vault, locker, &sheet, NULL) != SL_OK ||
                         read_rows(p, l, sheet, NULL) != SL_OK))
        sl_places_clear(l);
}

sl_rc sl_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_pager *pager,
                    struct sl_parts **ret, struct sl_err *err)
{
    SL_AUTO_FREE(parts) *p = calloc(1, sizeof *p);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_have(p, err));
    p->os = sl_home_os(h);
    p->vault = v;
    p->said.pager = pager;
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
        sl_places_clear(&p->lockers[i]);
    sl_paged_clear(&p->said);
    free(p);
}

static bool find(const struct sl_parts *p, size_t locker, const uint8_t hash[SL_SHA256_BYTES],
                 struct said *ret)
{
    struct sl_places_look look = sl_places_look(&p->lockers[locker], sl_places_key_of(hash));

    for (size_t at = 0; sl_places_next(&look, &at);) {
        const size_t left = p->said.len - at * STEP;
        sl_paged_read(&p->said, at * STEP, ret, left < sizeof *ret ? left : sizeof *ret);
        if (memcmp(ret->entry, hash, sizeof ret->entry) == 0)
            return true;
    }
    return false;
}

sl_rc sl_parts_tell(const struct sl_parts *p, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_part_told *ret, struct sl_err *err)
{
    *ret = (struct sl_part_told){ .known = p != NULL, .locker = -1 };
    for (size_t i = 0; p != NULL && i < p->vault->locker_count; i++) {
        struct said said;
        if (p->vault->locker_identities[i] == NULL)
            continue;
        if (!find(p, i, hash, &said)) {
            ret->known = false;
        } else if (said.len > 0) {
            ret->known = true;
            ret->locker = (int)i;
            return read_body((struct sl_view){ said.bytes, said.len }, &ret->body, err);
        }
    }
    return p != NULL ? sl_pager_sound(p->said.pager, err) : SL_OK;
}

/* ---- writing ---- */

/* A locker's file has the parts whose bodies it opens, and those that no open one does. */
static bool is_for(const struct sl_journal_entry *e, int locker)
{
    return e->kind == SL_ENTRY_PART && !e->malformed && (!e->readable || e->locker == locker);
}

/* Whether one of them may not be in it. */
static bool lacks_one(const struct sl_journal *j, int locker)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (is_for(&e, locker) && !e.recalled)
            return true;
    }
    return false;
}

struct hashed {
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t entry;
};

static int by_hash(const void *a, const void *b, void *nobody)
{
    (void)nobody;
    return memcmp(a, b, SL_SHA256_BYTES);
}

static sl_rc write_rows(struct sl_memory *m, const struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) parts = sl_table_new(j->pager, sizeof(struct hashed));
    struct hashed one;
    bool new = false;

    for (one.entry = 0; one.entry < j->entry_count; one.entry++) {
        const struct sl_journal_entry e = sl_entry_at(j, one.entry);
        if (!is_for(&e, m->locker))
            continue;
        SL_TRY(sl_journal_hash(j, &e, one.hash, err));
        SL_TRY(sl_table_add(&parts, &one, err));
    }
    SL_TRY(sl_table_sort(&parts, by_hash, NULL, err));
    SL_TRY(sl_memory_make_ready(m, &new, err));
    for (size_t i = 0; i < parts.count; i++) {
        struct sl_part_says part;
        sl_table_get(&parts, i, &one);
        const struct sl_journal_entry e = sl_entry_at(j, one.entry);
        SL_TRY(sl_journal_part_says(j, &e, &part, err));
        SL_TRY(write_row(m->out, &part, !e.readable, err));
    }
    return sl_journal_sound(j, err);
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
        return sl_fail_errno(err, _("cannot remove '%s' from the key folder"), name);
    return SL_OK;
}
