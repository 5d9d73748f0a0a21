/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects rollback: reads the home's record of entries seen before, compares it with the loaded
 * journal, adds the new entries and saves it. Also opens and saves the other state in seen/ that a
 * load uses.
 */
#include "journal/rollback_check.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "format/field_writer.h"
#include "home/seen_folder.h"
#include "journal/internal.h"

#define MAGIC        "SLSEEN\n\0"
#define FILE_NAME    "seen.age"
#define LISTED_NAME  "listed.age"
#define PASSED_NAME  "passed.age"
#define DOUBTED_NAME "doubted.age"
#define ASIDE_NAME   "damaged.age"

/* ---- the content ---- */

void sl_seen_clear(struct sl_seen *s)
{
    free(s->rows);
    *s = (struct sl_seen){ 0 };
}

sl_rc sl_seen_write(const struct sl_seen *s, const uint8_t production[SL_PRODUCTION_BYTES],
                    struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, (uint32_t)s->count);
    sl_pen_bytes(&p, production, SL_PRODUCTION_BYTES);
    for (size_t i = 0; i < s->count; i++) {
        sl_pen_bytes(&p, s->rows[i].session, sizeof s->rows[i].session);
        sl_pen_u64(&p, s->rows[i].number);
        sl_pen_bytes(&p, s->rows[i].hash, sizeof s->rows[i].hash);
    }
    return sl_pen_done(&p);
}

static int by_session(const void *a, const void *b)
{
    const struct sl_head *const *x = a, *const *y = b;

    return memcmp((*x)->session, (*y)->session, SL_SESSION_BYTES);
}

/* The rows by session, to be looked up; the caller frees it. NULL: no memory. */
static const struct sl_head **sorted_rows(const struct sl_seen *s)
{
    const struct sl_head **rows = calloc(s->count + 1, sizeof(const struct sl_head *));

    for (size_t i = 0; rows != NULL && i < s->count; i++)
        rows[i] = &s->rows[i];
    if (rows != NULL)
        qsort(rows, s->count, sizeof(const struct sl_head *), by_session);
    return rows;
}

static sl_rc judge_rows(const struct sl_seen *s, struct sl_err *err)
{
    const struct sl_head **rows = sorted_rows(s);
    bool right = true;

    SL_TRY(sl_have(rows, err));
    for (size_t i = 0; i < s->count; i++)
        right = right && rows[i]->number > 0 && (i == 0 || by_session(&rows[i - 1], &rows[i]) != 0);
    free(rows);
    if (!right)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's list of the journal entries that it has seen is "
                         "damaged: an item is repeated or empty"));
    return SL_OK;
}

static sl_rc read_rows(struct sl_cur *c, struct sl_seen *s, struct sl_err *err)
{
    const char *what = _("the list of journal entries seen earlier");

    s->rows = calloc(s->count + 1, sizeof *s->rows);
    SL_TRY(sl_have(s->rows, err));
    for (size_t i = 0; i < s->count; i++) {
        sl_cur_copy(c, s->rows[i].session, sizeof s->rows[i].session);
        s->rows[i].number = sl_cur_u64(c);
        sl_cur_copy(c, s->rows[i].hash, sizeof s->rows[i].hash);
    }
    SL_TRY(sl_cur_end(c, what, err));
    return judge_rows(s, err);
}

sl_rc sl_seen_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                   struct sl_seen *ret, struct sl_err *err)
{
    const char *what = _("the list of journal entries seen earlier");
    struct sl_cur c = sl_cur_over(in);
    struct sl_seen s = { 0 };
    uint8_t of[SL_PRODUCTION_BYTES];

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    s.count = sl_cur_u32(&c);
    sl_cur_copy(&c, of, sizeof of);
    if (c.spoilt || s.count > SL_SEEN_SESSIONS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's list of the journal entries that it has seen is "
                         "incomplete, or too long (%zu items; the limit is %u)"),
                       s.count, SL_SEEN_SESSIONS_MAX);
    if (memcmp(of, production, sizeof of) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder's list of the journal entries that it has seen belongs "
                         "to another production"));
    sl_rc rc = read_rows(&c, &s, err);
    if (rc == SL_OK)
        *ret = s;
    else
        sl_seen_clear(&s);
    return rc;
}

/* ---- the place ---- */

static sl_rc load(const struct sl_seen_folder *p, const char *name, const struct sl_vault *v,
                  struct sl_seen *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SEEN_BYTES_MAX);

    SL_TRY(sl_seen_folder_read(p, name, &plain, err));
    return sl_seen_read(sl_buf_view(&plain), v->production, ret, err);
}

static sl_rc store(const struct sl_seen_folder *p, const char *name, const struct sl_vault *v,
                   const struct sl_seen *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SEEN_BYTES_MAX);

    SL_TRY(sl_seen_write(s, v->production, &plain, err));
    return sl_seen_folder_replace(p, name, sl_buf_view(&plain), err);
}

/* ---- joining ---- */

static const struct sl_head *find_row(const struct sl_head **rows, size_t count,
                                      const struct sl_head *want)
{
    const struct sl_head **at = NULL;

    if (count > 0)
        at = bsearch(&want, rows, count, sizeof(const struct sl_head *), by_session);
    return at != NULL ? *at : NULL;
}

/* The newest entry of a session that counts, as a row; without one its number stays 0. */
static sl_rc row_of(const struct sl_journal *j, size_t session, struct sl_head *ret,
                    struct sl_err *err)
{
    const struct sl_journal_session s = sl_session_at(j, session);

    if (s.newest == SIZE_MAX || sl_entry_at(j, s.newest).number == UINT64_MAX)
        return SL_OK;
    const struct sl_journal_entry newest = sl_entry_at(j, s.newest);
    ret->number = newest.number + 1;
    return sl_journal_hash(j, &newest, ret->hash, err);
}

/* How many entries are listed, where the newest was not read. */
static sl_rc listed_row_of(const struct sl_journal *j, size_t session, struct sl_head *ret,
                           struct sl_err *err)
{
    const struct sl_journal_session s = sl_session_at(j, session);
    uint64_t entries = s.entries < s.believed_below ? s.entries : s.believed_below;

    (void)err;
    if (j->people && s.believed &&
        (s.newest == SIZE_MAX || entries > sl_entry_at(j, s.newest).number + 1))
        ret->number = entries;
    return SL_OK;
}

static const struct kept { /* in a file of its own */
    const char *name;
    sl_rc (*row_of)(const struct sl_journal *j, size_t session, struct sl_head *ret,
                    struct sl_err *err);
} ALL_KEPT[] = { { FILE_NAME, row_of }, { LISTED_NAME, listed_row_of } };

struct owned {  /* a row, and whose session it is */
    bool given; /* by some keeper; else nobody knows that */
    uint8_t author[SL_SIGN_PUBLIC_BYTES];
    size_t row;
};

static int by_author(const struct owned *a, const struct owned *b)
{
    return a->given != b->given ? a->given - b->given
                                : memcmp(a->author, b->author, sizeof a->author);
}

/* By author, the one seen last first. */
static int by_owner(const void *x, const void *y, void *nobody)
{
    const struct owned *a = x, *b = y;
    const int order = by_author(a, b);

    (void)nobody;
    return order != 0 ? order : a->row > b->row ? -1 : 1;
}

/* How many rows stay where each author has `most`; the others become zero in `rows`, if these are
 * given. */
static size_t stay(const struct sl_table *owners, size_t most, struct sl_table *rows)
{
    struct owned before = { 0 }, one;
    size_t kept = 0, first = 0;

    for (size_t i = 0; i < owners->count; i++, before = one) {
        sl_table_get(owners, i, &one);
        first = i > 0 && by_author(&before, &one) == 0 ? first : i;
        if (i - first < most)
            kept++;
        else if (rows != NULL)
            sl_table_set(rows, one.row, &(struct sl_head){ 0 });
    }
    return kept;
}

/* Too many: whoever has most sessions loses the oldest. A flood by one key makes this home forget
 * nothing of the others. */
static sl_rc forget(const struct sl_journal *j, struct sl_table *rows, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) owners = sl_table_new(j->pager, sizeof(struct owned));
    size_t from = 0, to = SL_SEEN_SESSIONS_MAX;

    for (size_t i = 0; i < rows->count; i++) {
        struct sl_head row;
        sl_table_get(rows, i, &row);
        const size_t session = sl_journal_session(j, row.session);
        struct owned one = { .given = session < j->session_count, .row = i };
        if (one.given)
            memcpy(one.author, sl_session_at(j, session).explained.author, sizeof one.author);
        SL_TRY(sl_table_add(&owners, &one, err));
    }
    SL_TRY(sl_table_sort(&owners, by_owner, NULL, err));
    while (from < to) { /* the largest share for which there is room */
        size_t middle = to - (to - from) / 2;
        if (stay(&owners, middle, NULL) <= SL_SEEN_SESSIONS_MAX)
            from = middle;
        else
            to = middle - 1;
    }
    (void)stay(&owners, from, rows);
    return SL_OK;
}

/* What was remembered, raised to what is there now, and behind it what is new. *more: anything was
 * raised or is new. */
static sl_rc join(const struct sl_journal *j, const struct kept *kept, const struct sl_seen *old,
                  struct sl_table *ret, bool *more, struct sl_err *err)
{
    const struct sl_head **rows = sorted_rows(old);

    SL_TRY(sl_have(rows, err));
    sl_rc rc = sl_table_add_rows(ret, old->rows, old->count, err);
    for (size_t i = 0; rc == SL_OK && i < j->session_count; i++) {
        struct sl_head now = { 0 };
        if (sl_session_at(j, i).outranked)
            continue;
        memcpy(now.session, sl_session_at(j, i).explained.session, sizeof now.session);
        rc = kept->row_of(j, i, &now, err);
        if (rc != SL_OK || now.number == 0)
            continue;
        const struct sl_head *was = find_row(rows, old->count, &now);
        if (was == NULL)
            rc = sl_table_add(ret, &now, err);
        else if (was->number < now.number)
            sl_table_set(ret, (size_t)(was - old->rows), &now);
        *more |= was == NULL || was->number < now.number;
    }
    free(rows);
    return rc;
}

/* As many of them as are remembered. The caller clears *ret, after a failure too. */
static sl_rc take_rows(const struct sl_journal *j, struct sl_table *rows, struct sl_seen *ret,
                       struct sl_err *err)
{
    const size_t most = rows->count < SL_SEEN_SESSIONS_MAX ? rows->count : SL_SEEN_SESSIONS_MAX;

    if (rows->count > most)
        SL_TRY(forget(j, rows, err));
    ret->rows = calloc(most + 1, sizeof *ret->rows);
    SL_TRY(sl_have(ret->rows, err));
    for (size_t i = 0; i < rows->count && ret->count < most; i++) {
        sl_table_get(rows, i, &ret->rows[ret->count]);
        ret->count += ret->rows[ret->count].number > 0 ? 1 : 0;
    }
    return sl_journal_sound(j, err);
}

/* ---- recalling ---- */

static void warn(const struct sl_reporter *voice, const char *what, const struct sl_err *why)
{
    char text[sizeof why->text + 256];

    if (voice == NULL || voice->say == NULL)
        return;
    (void)snprintf(text, sizeof text, "%s: %s", what, why->text);
    voice->say(voice->who, SL_SAY_WARNING, text);
}

/* Out of the way of the next one. */
static sl_rc set_aside(const struct sl_seen_folder *p, const char *name, struct sl_err *err)
{
    int dir = sl_shelf_dir(p->shelf);

    if (p->os->renameat(p->os->self, dir, name, dir, ASIDE_NAME, true) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return SL_OK;
}

/* What was remembered, or nothing. *keep: whatever stands there must not be replaced. */
static void remember(const struct sl_seen_folder *p, const char *name, const struct sl_vault *v,
                     const struct sl_reporter *voice, struct sl_seen *ret, bool *keep)
{
    struct sl_err why = { 0 };
    sl_rc rc = load(p, name, v, ret, &why);

    if (rc == SL_OK || rc == SL_E_MISSING)
        return;
    *keep = true;
    warn(voice, _("cannot read this key folder's list of journal entries seen earlier"), &why);
    if (rc != SL_E_BROKEN && rc != SL_E_REFUSED)
        return; /* it may be right, and the disk is not */
    rc = p->locked ? set_aside(p, name, &why) : SL_E_RETRY;
    *keep = rc != SL_OK;
    if (p->locked && rc != SL_OK)
        warn(voice,
             _("this key folder's list of the journal entries that it has seen is damaged, and "
               "cannot be renamed to make way for a new one"),
             &why);
}

static sl_rc compare(struct sl_journal *j, const struct sl_seen *old, struct sl_err *err)
{
    for (size_t i = 0; i < old->count; i++)
        SL_TRY(sl_journal_name(j, &old->rows[i], BY_HOME, err));
    return sl_journal_count_missing(j, err);
}

/* `locked` says why the place is not. */
static sl_rc recall_one(struct sl_journal *j, const struct sl_seen_folder *p,
                        const struct kept *kept, const struct sl_reporter *voice,
                        const struct sl_err *locked, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen) old = { 0 }, now = { 0 };
    SL_AUTO_CLEAR(table) joined = sl_table_new(j->pager, sizeof(struct sl_head));
    struct sl_err why = *locked;
    bool keep = false, more = false;

    remember(p, kept->name, j->vault, voice, &old, &keep);
    SL_TRY(compare(j, &old, err));
    SL_TRY(join(j, kept, &old, &joined, &more, err));
    if (!more)
        return SL_OK;
    sl_seen_clear(&old);
    SL_TRY(take_rows(j, &joined, &now, err));
    if (why.rc == SL_OK && !keep)
        (void)store(p, kept->name, j->vault, &now, &why);
    if (why.rc != SL_OK)
        warn(voice, _("cannot save the list of journal entries seen so far"), &why);
    return SL_OK;
}

sl_rc sl_journal_recall(struct sl_journal *j, struct sl_home *home, const struct sl_reporter *voice,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) p = { 0 };
    struct sl_err why = { 0 };

    if (sl_seen_folder_open(&p, home, j->vault, true, &why) != SL_OK) {
        warn(voice, _("cannot save the list of journal entries seen so far"), &why);
        return SL_OK;
    }
    (void)sl_seen_folder_lock(&p, &why);
    for (size_t i = 0; i < sizeof ALL_KEPT / sizeof *ALL_KEPT; i++)
        SL_TRY(recall_one(j, &p, &ALL_KEPT[i], voice, &why, err));
    return SL_OK;
}

sl_rc sl_journal_compare_seen(struct sl_journal *j, struct sl_home *home, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) p = { 0 };

    sl_rc rc = sl_seen_folder_open(&p, home, j->vault, false, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    for (size_t i = 0; i < sizeof ALL_KEPT / sizeof *ALL_KEPT; i++) {
        SL_AUTO_CLEAR(seen) old = { 0 };
        /* A damaged record is reported and replaced by sl_journal_recall(). */
        rc = load(&p, ALL_KEPT[i].name, j->vault, &old, err);
        if (rc == SL_E_SYSTEM || rc == SL_E_RETRY)
            return rc;
        SL_TRY(compare(j, &old, err));
    }
    return SL_OK;
}

/* ---- what need not be read again, and what has to be ---- */

/* Without it the next load reads more than it needs, or trusts a name once more: no trouble is
 * told. */
static void store_if_new(const struct sl_seen_folder *p, const char *name,
                         const struct sl_journal *j, const struct sl_seen *before,
                         const struct sl_seen *now)
{
    if (now->count != before->count ||
        (now->count > 0 && memcmp(now->rows, before->rows, now->count * sizeof *now->rows) != 0))
        (void)store(p, name, j->vault, now, NULL);
}

static bool remember_all(const struct sl_seen_folder *p, struct sl_journal *j,
                         const struct sl_past *past)
{
    struct sl_seen now = { 0 };

    if (sl_journal_passed(j, &now, NULL) == SL_OK &&
        (j->told->passed_count > 0 || now.count != past->passed.count))
        (void)store(p, PASSED_NAME, j->vault, &now, NULL);
    sl_seen_clear(&now);
    if (sl_journal_doubted(j, &past->doubted, &now, NULL) == SL_OK &&
        sl_journal_sound(j, NULL) == SL_OK)
        store_if_new(p, DOUBTED_NAME, j, &past->doubted, &now);
    sl_seen_clear(&now);
    return j->memory == NULL || sl_memory_keep(j->memory, j);
}

void sl_past_open(struct sl_past *past, struct sl_home *home, const struct sl_vault *v,
                  bool thorough, const struct sl_reporter *voice)
{
    SL_AUTO_CLEAR(seen_folder) p = { 0 };

    if (v->care_identity == NULL || sl_seen_folder_open(&p, home, v, true, NULL) != SL_OK)
        return;
    past->home = home;
    if (!thorough)
        (void)load(&p, PASSED_NAME, v, &past->passed, NULL);
    (void)load(&p, DOUBTED_NAME, v, &past->doubted, NULL);
    (void)sl_memory_open(home, v, voice, &past->memory, NULL);
    past->recalls = !thorough && !past->people;
}

void sl_past_give(struct sl_past *past, struct sl_journal *j)
{
    if (past->spare != NULL) {
        j->told->spare.set = *past->spare;
        *past->spare = (struct sl_entry_set){ 0 };
    }
    j->memory = SL_TAKE(past->memory);
    if (j->memory != NULL)
        sl_memory_begin(j->memory, j->pager);
    past->recalls =
        past->recalls && sl_parts_open(past->home, j->vault, j->pager, &j->parts, NULL) == SL_OK;
}

void sl_past_keep(const struct sl_past *past, struct sl_home *home, struct sl_journal *j,
                  const struct sl_reporter *voice)
{
    SL_AUTO_CLEAR(seen_folder) p = { 0 };
    struct sl_err why = { 0 };

    if (j->vault->care_identity == NULL ||
        sl_seen_folder_open(&p, home, j->vault, true, NULL) != SL_OK)
        return;
    if (remember_all(&p, j, past) && past->recalls && sl_parts_keep(home, j, &why) != SL_OK)
        warn(voice, _("cannot save the journal cache, so the entries will be fetched again"), &why);
}

void sl_past_clear(struct sl_past *past)
{

    sl_memory_free(past->memory);
    sl_seen_clear(&past->passed);
    sl_seen_clear(&past->doubted);
}
