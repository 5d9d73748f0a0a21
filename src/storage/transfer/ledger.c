/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the ledger of what keepers hold. It has three "books", so that the facts about unfinished
 * rolls can be deleted as whole files, and facts from listings are never searched for
 * verifications. Each run writes to its own locked files, "ledger/roll-HEX", "ledger/stay-HEX" and
 * "ledger/list-HEX", in rows of ROW_BYTES:
 *
 *   tag      16   HKDF-SHA-256 of the state key over state, keeper and thing
 *   number    4   one more than the highest that its writer knew
 *   time      4   Unix time, if this home may record it; otherwise zero
 *   check     8   HMAC-SHA-256 of the above, under a separate key
 */
#include "transfer/ledger.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/scratch.h"
#include "transfer/internal.h"
#include "transfer/ledger_rows.h"

#define HELD_BYTES  (4u << 20) /* of rows: those of 100 GB in the spool; with --low-memory half */
#define CHECK_BYTES 8u
#define FACT_BYTES  (TAG_BYTES + 8u)
#define ROW_BYTES   (FACT_BYTES + CHECK_BYTES)
#define ROWS_ONCE   ((size_t)128) /* read or written in one call */
#define FILES_MANY  16u
#define FILE_TEXT   (SL_FOLDER_TEXT + 8u)
#define NAMES_ONCE  16u
#define LOOKS       8u /* while others make one file of many */

struct file { /* somebody's, or ours */
    char name[FILE_TEXT];
    uint64_t read;
};

struct book {
    const char *front; /* how names of its files begin */
    struct rows rows;
    uint32_t last; /* the highest number */
    uint32_t lost; /* the highest one up to it that is missing */
    uint32_t bad;  /* rows that were altered: of whatever number */
    struct file *files;
    size_t file_count, file_room;
    struct sl_fd own; /* the file that this command writes; -1: none yet */
    char own_name[FILE_TEXT];
    uint64_t own_bytes;
};

enum { ROLLS, STAYS, LISTS, BOOKS };

struct sl_ledger {
    const struct sl_os *os;
    struct sl_gate *gate;
    unsigned users;          /* atomic */
    struct sl_state_key key; /* the vault's */
    uint8_t check[SL_SHA256_BYTES];
    bool dated; /* whether this home may know when */
    struct sl_fd dir;
    struct book books[BOOKS];
    struct sl_scratch_place place; /* in the home of whoever opened it last */
    struct sl_pager pager;         /* where it is not sound, all rows are lost */
};

/* ---- rows ---- */

static struct book *book_of(struct sl_ledger *l, enum sl_thing thing)
{
    return &l->books[thing == SL_THING_OBJECT || thing == SL_THING_GROUP ? ROLLS
                     : thing == SL_THING_LISTED                          ? LISTS
                                                                         : STAYS];
}

/* The first and the third are of release 0.1, which had receipts of such names. */
static void tag_of(const struct sl_ledger *l, enum sl_held held, const struct sl_id *keeper,
                   enum sl_thing thing, const uint8_t *of, uint8_t ret[TAG_BYTES])
{
    static const char words[][17] = {
        [SL_HELD_PROVED] = "safelight/1 sent",  [SL_HELD_MEMORY] = "safelight/1 read",
        [SL_HELD_TAKEN] = "safelight/1 took",   [SL_HELD_WAITS] = "safelight/1 owed",
        [SL_HELD_UNHEARD] = "safelight/1 mute", [SL_HELD_LACKS] = "safelight/1 lack",
        [SL_HELD_LIES] = "safelight/1 lies",
    };
    uint8_t info[sizeof words[0] + (size_t)2 * SL_ID_BYTES + 1] = { 0 };
    size_t len = sizeof words[0];

    memcpy(info, words[held], len);
    memcpy(info + len, keeper->bytes, SL_ID_BYTES);
    len += SL_ID_BYTES;
    if (of != NULL)
        memcpy(info + len, of, SL_ID_BYTES);
    len += SL_ID_BYTES;
    if (thing != SL_THING_OBJECT)
        info[len++] = (uint8_t)thing;
    sl_hkdf_sha256(sl_secret_expose(l->key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, len }, ret, TAG_BYTES);
}

static void write_row(const struct sl_ledger *l, const struct row *r, uint8_t ret[ROW_BYTES])
{
    uint8_t check[SL_SHA256_BYTES];

    memcpy(ret, r->tag, TAG_BYTES);
    for (unsigned i = 0; i < 4; i++) {
        ret[TAG_BYTES + i] = (uint8_t)(r->number >> (8 * i));
        ret[TAG_BYTES + 4 + i] = (uint8_t)(r->time >> (8 * i));
    }
    sl_hmac_sha256((struct sl_view){ l->check, sizeof l->check },
                   (struct sl_view){ ret, FACT_BYTES }, check);
    memcpy(ret + FACT_BYTES, check, CHECK_BYTES);
}

/* False: it is torn, or was altered. */
static bool read_row(const struct sl_ledger *l, struct sl_view in, struct row *ret)
{
    struct sl_cur c = sl_cur_over(in);
    uint8_t again[ROW_BYTES];
    struct row r;

    sl_cur_copy(&c, r.tag, sizeof r.tag);
    r.number = sl_cur_u32(&c);
    r.time = sl_cur_u32(&c);
    write_row(l, &r, again);
    if (in.len != ROW_BYTES || memcmp(again, in.at, ROW_BYTES) != 0 || r.number == 0)
        return false;
    *ret = r;
    return true;
}

/* ---- in memory ---- */

static sl_rc add_row(struct book *b, const struct row *row, struct sl_err *err)
{
    SL_TRY(sl_ledger_rows_add(&b->rows, row, err));
    b->last = row->number > b->last ? row->number : b->last;
    return SL_OK;
}

/* Every number up to the last was given to some row: which is the highest that no row has? Where
 * fewer are missing than were altered, the others had numbers above: nobody uses these again. */
static sl_rc look_for_lost(struct book *b, struct sl_err *err)
{
    uint8_t *seen = calloc((size_t)b->last / 8 + 1, 1);
    uint32_t missing = 0;

    SL_TRY(sl_have(seen, err));
    for (size_t i = 0; i < b->rows.all.count; i++) {
        const uint32_t number = sl_ledger_row_at(&b->rows, i).number;
        seen[number / 8] |= (uint8_t)(1u << number % 8);
    }
    b->lost = 0;
    for (uint32_t i = 1; i <= b->last; i++)
        if ((seen[i / 8] >> i % 8 & 1) == 0) {
            b->lost = i;
            missing++;
        }
    free(seen);
    if (b->bad > missing)
        b->lost = b->last += b->bad - missing;
    return SL_OK;
}

static void forget(struct book *b)
{
    sl_ledger_rows_clear(&b->rows);
    free(b->files);
    sl_fd_clear(&b->own);
    *b = (struct book){ .front = b->front, .rows = b->rows, .own = b->own };
}

/* ---- files ---- */

static const uint8_t NEVER[ROW_BYTES]; /* what a power cut leaves where a row was to be */

static sl_rc trouble(struct sl_err *err)
{
    return sl_fail_errno(
        err, _("cannot read or write the key folder's record of what the keepers store"));
}

/* *gone: somebody made one of it and others, and its rows are there. */
static sl_rc perhaps_gone(bool *gone, struct sl_err *err)
{
    if (errno != ENOENT)
        return trouble(err);
    *gone = true;
    return SL_OK;
}

/* What was added since the last look. A torn end stays unread; its writer is gone. */
static sl_rc read_file(struct sl_ledger *l, struct book *b, struct file *f, bool *gone,
                       struct sl_err *err)
{
    uint8_t room[ROWS_ONCE * ROW_BYTES];
    ssize_t got = sizeof room;
    bool known = false;
    struct stat st;
    struct row row;

    if (l->os->fstatat(l->os->self, l->dir.fd, f->name, &st) != 0)
        return perhaps_gone(f->read > 0 ? &known : gone, err);
    if ((uint64_t)st.st_size < f->read + ROW_BYTES)
        return SL_OK;
    SL_AUTO_FD in = { l->os,
                      l->os->open(l->os->self, l->dir.fd, f->name, O_RDONLY | O_NOFOLLOW, 0, 0) };
    if (in.fd < 0)
        return perhaps_gone(gone, err);
    while (got == sizeof room) {
        got = sl_os_pread_all(l->os, in.fd, room, sizeof room, (off_t)f->read);
        if (got < 0)
            return trouble(err);
        for (size_t at = 0; at + ROW_BYTES <= (size_t)got; at += ROW_BYTES) {
            if (read_row(l, (struct sl_view){ room + at, ROW_BYTES }, &row))
                SL_TRY(add_row(b, &row, err));
            else if (memcmp(room + at, NEVER, ROW_BYTES) != 0)
                b->bad++;
            f->read += ROW_BYTES;
        }
    }
    return SL_OK;
}

static sl_rc note_file(struct book *b, const char *name, struct sl_err *err)
{
    if (strncmp(name, b->front, strlen(b->front)) != 0 || strlen(name) >= FILE_TEXT ||
        strcmp(name, b->own_name) == 0)
        return SL_OK;
    for (size_t i = 0; i < b->file_count; i++)
        if (strcmp(b->files[i].name, name) == 0)
            return SL_OK;
    void *at = b->files;
    SL_TRY(sl_grow(&at, b->file_count, &b->file_room, sizeof *b->files, err));
    b->files = at;
    struct file *f = &b->files[b->file_count++];
    *f = (struct file){ .read = 0 };
    (void)snprintf(f->name, sizeof f->name, "%s", name);
    return SL_OK;
}

static sl_rc look_once(struct sl_ledger *l, struct book *b, bool *gone, struct sl_err *err)
{
    struct sl_os_entry e[NAMES_ONCE];
    ssize_t count = 0;

    SL_AUTO_FD dir = { l->os,
                       l->os->open(l->os->self, l->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    if (dir.fd < 0)
        return trouble(err);
    while ((count = l->os->list(l->os->self, dir.fd, e, NAMES_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++)
            SL_TRY(note_file(b, e[i].name, err));
    if (count < 0)
        return trouble(err);
    for (size_t i = 0; i < b->file_count; i++)
        SL_TRY(read_file(l, b, &b->files[i], gone, err));
    return SL_OK;
}

/* See what others wrote. */
static sl_rc look(struct sl_ledger *l, struct book *b, struct sl_err *err)
{
    size_t before = b->rows.all.count + b->bad;
    bool gone = true;

    for (unsigned looks = 0; gone && looks < LOOKS; looks++) {
        gone = false;
        SL_TRY(look_once(l, b, &gone, err));
    }
    if (b->rows.all.count + b->bad != before)
        SL_TRY(look_for_lost(b, err));
    return sl_pager_sound(&l->pager, err);
}

static bool is_named(const struct sl_ledger *l, int fd, const char *name)
{
    struct stat mine, named;

    return l->os->fstat(l->os->self, fd, &mine) == 0 &&
           l->os->fstatat(l->os->self, l->dir.fd, name, &named) == 0 && mine.st_ino == named.st_ino;
}

/* From now on it is read like any other's. */
static void leave_file(struct book *b)
{
    sl_fd_clear(&b->own);
    b->own_name[0] = '\0';
}

/* Under a name that nobody had; others leave alone what is locked. */
static sl_rc begin_file(struct sl_ledger *l, struct book *b, struct sl_err *err)
{
    char id[SL_FOLDER_TEXT];
    struct sl_id name;

    sl_id_draw(&name);
    sl_id_text(&name, id);
    (void)snprintf(b->own_name, sizeof b->own_name, "%s%s", b->front, id);
    b->own_bytes = 0;
    b->own = (struct sl_fd){ l->os, l->os->open(l->os->self, l->dir.fd, b->own_name,
                                                O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0600, 0) };
    if (b->own.fd >= 0 && l->os->lock(l->os->self, b->own.fd) == 0 &&
        is_named(l, b->own.fd, b->own_name) && l->os->fsync(l->os->self, l->dir.fd) == 0)
        return SL_OK;
    sl_rc rc = trouble(err);
    leave_file(b);
    return rc;
}

/* After any trouble nobody knows what of a file the disk has: the next rows begin another.
 * `rows` NULL: the book's own. */
static sl_rc append(struct sl_ledger *l, struct book *b, const struct row *rows, size_t count,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(ROWS_ONCE * ROW_BYTES);
    uint8_t row[ROW_BYTES];
    int rc = 0;

    if (b->own.fd < 0)
        SL_TRY(begin_file(l, b, err));
    for (size_t i = 0; i < count && rc == 0; i++) {
        const struct row one = rows != NULL ? rows[i] : sl_ledger_row_at(&b->rows, i);
        if (rows == NULL)
            SL_TRY(sl_pager_sound(&l->pager, err));
        write_row(l, &one, row);
        SL_TRY(sl_buf_put(&out, (struct sl_view){ row, sizeof row }, err));
        if (i + 1 < count && out.len < ROWS_ONCE * ROW_BYTES)
            continue;
        rc = sl_os_pwrite_all(l->os, b->own.fd, out.at, out.len, (off_t)b->own_bytes);
        b->own_bytes += out.len;
        out.len = 0;
    }
    if (rc == 0 && l->os->fsync(l->os->self, b->own.fd) == 0)
        return SL_OK;
    sl_rc why = trouble(err);
    leave_file(b);
    return why;
}

/* ---- opening ---- */

static sl_rc begin(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret,
                   struct sl_err *err)
{
    static const char what[] = "safelight/1 ledger";
    SL_AUTO_FREE(ledger) *l = calloc(1, sizeof *l);

    SL_TRY(sl_have(l, err));
    l->os = sl_home_os(h);
    l->users = 1;
    l->key = v->state;
    l->dated = v->care_identity != NULL;
    l->dir = (struct sl_fd){ l->os, -1 };
    l->books[ROLLS] = (struct book){ .front = "roll-", .own = { l->os, -1 } };
    l->books[STAYS] = (struct book){ .front = "stay-", .own = { l->os, -1 } };
    l->books[LISTS] = (struct book){ .front = "list-", .own = { l->os, -1 } };
    l->pager.aside = sl_scratch_aside(&l->place, h, v);
    l->pager.held_most = HELD_BYTES / SL_ASIDE_PAGE_BYTES / (v->net.low_memory ? 2 : 1);
    for (size_t i = 0; i < BOOKS; i++)
        l->books[i].rows = sl_ledger_rows_new(&l->pager);
    sl_hkdf_sha256(sl_secret_expose(l->key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ (const uint8_t *)what, sizeof what }, l->check,
                   sizeof l->check);
    SL_TRY(sl_gate_new(&l->gate, err));
    SL_TRY(sl_home_folder(h, v, "ledger", &l->dir.fd, err));
    for (size_t i = 0; i < BOOKS; i++)
        SL_TRY(look(l, &l->books[i], err));
    SL_TRY(sl_ledger_take_over(l, h, v, err));
    *ret = SL_TAKE(l);
    return SL_OK;
}

sl_rc sl_ledger_open(struct sl_home *h, const struct sl_vault *v, struct sl_ledger **ret,
                     struct sl_err *err)
{
    struct sl_fleet *f = v->fleet;
    sl_rc rc = SL_OK;

    if (f == NULL)
        return begin(h, v, ret, err);
    sl_gate_lock(f->gate);
    if (f->ledger == NULL)
        rc = begin(h, v, &f->ledger, err);
    if (rc == SL_OK) {
        sl_gate_lock(f->ledger->gate);
        (void)sl_scratch_aside(&f->ledger->place, h, v);
        sl_gate_unlock(f->ledger->gate);
        __atomic_add_fetch(&f->ledger->users, 1, __ATOMIC_RELAXED);
        *ret = f->ledger;
    }
    sl_gate_unlock(f->gate);
    return rc;
}

void sl_ledger_free(struct sl_ledger *l)
{
    if (l == NULL || __atomic_sub_fetch(&l->users, 1, __ATOMIC_ACQ_REL) > 0)
        return;
    for (size_t i = 0; i < BOOKS; i++) {
        forget(&l->books[i]);
        sl_fd_clear(&l->books[i].own);
    }
    sl_pager_clear(&l->pager);
    sl_fd_clear(&l->dir);
    sl_gate_free(l->gate);
    sl_wipe(l->check, sizeof l->check);
    free(l);
}

/* ---- writing ---- */

static int64_t now(const struct sl_ledger *l)
{
    struct timespec now = { 0 };

    return l->os->clock(l->os->self, &now) == 0 ? now.tv_sec : 0;
}

/* A machine that may only write keeps no trace of when. */
static struct row row_of(const struct sl_ledger *l, const struct sl_fact *f, uint32_t number,
                         int64_t when)
{
    struct row r = { .number = number };

    if (l->dated && when > 0 && f->thing >= SL_THING_KEEPER)
        r.time = when < UINT32_MAX ? (uint32_t)when : UINT32_MAX;
    if (f->keeper != NULL)
        tag_of(l, f->held, f->keeper, f->thing, f->of, r.tag);
    else
        memcpy(r.tag, f->of, sizeof r.tag);
    return r;
}

/* Of one book. What others wrote is looked at first, so that numbers say what came later. */
static sl_rc note(struct sl_ledger *l, struct book *b, const struct sl_fact *facts, size_t count,
                  struct sl_err *err)
{
    struct row *rows = calloc(count, sizeof *rows);
    int64_t now_s = b != &l->books[ROLLS] ? now(l) : 0;
    size_t some = 0;

    SL_TRY(sl_have(rows, err));
    sl_rc rc = look(l, b, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        if (book_of(l, facts[i].thing) == b) {
            rows[some] = row_of(l, &facts[i], b->last + 1 + (uint32_t)some, now_s);
            some++;
        }
    if (rc == SL_OK && some > 0)
        rc = append(l, b, rows, some, err);
    for (size_t i = 0; i < some && rc == SL_OK; i++)
        rc = add_row(b, &rows[i], err);
    free(rows);
    return rc;
}

sl_rc sl_ledger_note(struct sl_ledger *l, const struct sl_fact *facts, size_t count,
                     struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (count == 0)
        return SL_OK;
    sl_gate_lock(l->gate);
    for (size_t i = 0; i < BOOKS && rc == SL_OK; i++)
        rc = note(l, &l->books[i], facts, count, err);
    sl_gate_unlock(l->gate);
    return rc;
}

sl_rc sl_ledger_adopt(struct sl_ledger *l, const struct sl_old_fact *facts, size_t count,
                      bool *kept, struct sl_err *err)
{
    struct row *rows = calloc(count, sizeof *rows);
    struct book *b = book_of(l, facts[0].fact.thing);

    SL_TRY(sl_have(rows, err));
    for (size_t i = 0; i < count; i++)
        rows[i] = row_of(l, &facts[i].fact, 1, facts[i].when);
    *kept = append(l, b, rows, count, NULL) == SL_OK;
    sl_rc rc = SL_OK;
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = add_row(b, &rows[i], err);
    free(rows);
    return rc == SL_OK ? look_for_lost(b, err) : rc;
}

/* ---- asking ---- */

static bool find(const struct sl_ledger *l, const struct book *b, uint32_t among,
                 const struct sl_fact *f, enum sl_held *ret, int64_t *when)
{
    struct row best = { 0 };

    for (enum sl_held held = SL_HELD_PROVED; held != SL_HELD_UNKNOWN; held--) {
        uint8_t tag[TAG_BYTES];
        if (b->rows.all.count == 0 || (among >> held & 1) == 0)
            continue;
        tag_of(l, held, f->keeper, f->thing, f->of, tag);
        const struct row r = sl_ledger_newest(&b->rows, tag);
        if (r.number == 0 || r.number < best.number)
            continue;
        best = r;
        *ret = held;
    }
    const uint32_t lost = sl_pager_sound(&l->pager, NULL) == SL_OK ? b->lost : UINT32_MAX;
    if (when != NULL)
        *when = best.time;
    if (best.number < lost)
        *ret = best.number > 0 ? sl_held_worse(*ret, SL_HELD_UNHEARD) : SL_HELD_UNHEARD;
    return best.number > 0 || lost > 0;
}

bool sl_ledger_find(struct sl_ledger *l, uint32_t among, const struct sl_id *keeper,
                    enum sl_thing thing, const uint8_t *of, enum sl_held *ret, int64_t *when)
{
    const struct sl_fact f = { .keeper = keeper, .thing = thing, .of = of };

    sl_gate_lock(l->gate);
    bool found = find(l, book_of(l, thing), among, &f, ret, when);
    sl_gate_unlock(l->gate);
    return found;
}

sl_rc sl_ledger_stands(struct sl_ledger *l, uint32_t *ret, struct sl_err *err)
{
    sl_gate_lock(l->gate);
    sl_rc rc = look(l, &l->books[STAYS], err);
    if (rc == SL_OK)
        rc = look(l, &l->books[ROLLS], err);
    if (rc == SL_OK)
        *ret = l->books[ROLLS].last;
    sl_gate_unlock(l->gate);
    return rc;
}

bool sl_ledger_has_all(struct sl_ledger *l, const struct sl_ledger_mark *mark)
{
    const struct book *b = &l->books[ROLLS];

    sl_gate_lock(l->gate);
    bool has = look(l, &l->books[ROLLS], NULL) == SL_OK &&
               (mark->from == mark->to || (b->last >= mark->to && b->lost <= mark->from));
    sl_gate_unlock(l->gate);
    return has;
}

/* ---- tidying ---- */

/* Nobody writes to it: who did is gone, and wrote nothing since we read it. */
static void remove_file(const struct sl_ledger *l, const struct file *known)
{
    SL_AUTO_FD f = { l->os,
                     l->os->open(l->os->self, l->dir.fd, known->name, O_RDWR | O_NOFOLLOW, 0, 0) };
    struct stat st;

    if (f.fd >= 0 && l->os->lock(l->os->self, f.fd) == 0 &&
        l->os->fstat(l->os->self, f.fd, &st) == 0 && (uint64_t)st.st_size < known->read + ROW_BYTES)
        (void)l->os->unlinkat(l->os->self, l->dir.fd, known->name, 0);
}

/* All rows in a new file, and then the others go. */
static sl_rc merge(struct sl_ledger *l, struct book *b, struct sl_err *err)
{
    leave_file(b);
    SL_TRY(look(l, b, err));
    SL_TRY(append(l, b, NULL, b->rows.all.count, err));
    for (size_t i = 0; i < b->file_count; i++)
        remove_file(l, &b->files[i]);
    b->file_count = 0;
    return SL_OK;
}

static void drop(struct sl_ledger *l, struct book *b)
{
    leave_file(b);
    (void)look(l, b, NULL);
    for (size_t i = 0; i < b->file_count; i++)
        remove_file(l, &b->files[i]);
    forget(b);
}

sl_rc sl_ledger_tidy(struct sl_ledger *l, bool over, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_gate_lock(l->gate);
    for (size_t i = 0; i < BOOKS && rc == SL_OK; i++) {
        struct book *b = &l->books[i];
        rc = look(l, b, err);
        if (rc == SL_OK && i == ROLLS && over)
            drop(l, b);
        else if (rc == SL_OK && b->file_count > FILES_MANY && b->lost < b->last)
            rc = merge(l, b, err);
    }
    sl_gate_unlock(l->gate);
    return rc;
}
