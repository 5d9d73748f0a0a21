/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Avoids reading a flood again. Entries from a seized kit cannot be deleted at the keepers, so the
 * names of those that flood_limit.c dropped are saved in seen/passed.age. The next load defers them
 * until all others are read. It then reads them only if their author has been authorised, or a
 * trusted author has seen them.
 *
 * The file has the layout of rollback_check.h. Each row has the stored entry's name and the first
 * 16 bytes of its session, the entry's number + 1, and its author's key.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"
#include "journal/rollback_check.h"

#define SESSION_PART 16u /* bytes of a session that a row has, behind the name */

static const uint8_t *session_of(const struct put_off *p)
{
    return p->row.session + SL_NAME_BYTES;
}

static int by_session(const void *a, const void *b)
{
    const struct put_off *x = a, *y = b;
    int order = memcmp(session_of(x), session_of(y), SESSION_PART);

    if (order == 0 && x->row.number != y->row.number)
        order = x->row.number < y->row.number ? -1 : 1;
    return order;
}

static struct listed listed_as(const struct sl_journal *j, const struct put_off *p)
{
    return sl_listing_at(j->keepers[p->keeper].listing, p->at);
}

static bool is_listed(const struct sl_journal *j, const struct put_off *p, enum listed_state as)
{
    const struct listed l = listed_as(j, p);

    return l.state == as;
}

/* ---- putting off ---- */

sl_rc sl_journal_put_off(struct sl_journal *j, const struct sl_seen *past, struct sl_err *err)
{
    struct journal_tables *t = j->told;

    for (size_t i = 0; i < past->count; i++) {
        for (uint32_t k = 0; k < j->keeper_count; k++) {
            void *at = t->put_off;
            struct listed l;
            if (j->keepers[k].away ||
                !sl_listing_find(j->keepers[k].listing, past->rows[i].session, &l) ||
                l.state != LISTED_UNKNOWN)
                continue;
            SL_TRY(sl_grow(&at, t->put_off_count, &t->put_off_room, sizeof *t->put_off, err));
            t->put_off = at;
            t->put_off[t->put_off_count++] =
                (struct put_off){ .row = past->rows[i], .keeper = k, .at = l.row };
            sl_listing_mark(j->keepers[k].listing, &l, LISTED_PUT_OFF);
        }
    }
    if (t->put_off_count > 0)
        qsort(t->put_off, t->put_off_count, sizeof *t->put_off, by_session);
    return SL_OK;
}

/* The first that was put off of that session; put_off_count: none was. */
static size_t first_of(const struct journal_tables *t, const uint8_t session[SL_SESSION_BYTES])
{
    size_t from = 0, to = t->put_off_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (memcmp(session_of(&t->put_off[middle]), session, SESSION_PART) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from < t->put_off_count &&
                   memcmp(session_of(&t->put_off[from]), session, SESSION_PART) == 0
               ? from
               : t->put_off_count;
}

bool sl_journal_is_put_off(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES])
{
    return first_of(j->told, session) < j->told->put_off_count;
}

/* ---- taking up ---- */

/* Somebody has seen that session. What an author says of their own speaks for nothing. */
static void speak_for(void *who, const struct sl_journal *j,
                      const uint8_t session[SL_SESSION_BYTES], size_t by)
{
    struct journal_tables *t = who;

    for (size_t i = first_of(t, session);
         i < t->put_off_count && memcmp(session_of(&t->put_off[i]), session, SESSION_PART) == 0;
         i++)
        t->put_off[i].again |=
            !sl_journal_same_key(t->put_off[i].row.hash, sl_session_at(j, by).explained.author);
}

/* A part that is believed may refer to one that was put off: which, nobody can tell. */
static sl_rc lacks_earlier(struct sl_journal *j, bool *ret, struct sl_err *err)
{
    SL_TRY(sl_journal_sort_parts(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        const struct sl_journal_session s = sl_session_at(j, e.session);
        if (s.believed && e.number < s.believed_below)
            SL_TRY(sl_journal_each_earlier(j, &e, NULL, NULL, ret, err));
    }
    return SL_OK;
}

sl_rc sl_journal_take_up(struct sl_journal *j, bool *more, struct sl_err *err)
{
    struct journal_tables *t = j->told;
    char alias[SL_ALIAS_MAX + 1];
    bool all = false;

    if (t->put_off_count == 0)
        return SL_OK;
    SL_TRY(sl_journal_judge_authors(j, err));
    sl_journal_each_seen(j, speak_for, t);
    for (size_t i = 0; i < t->kept_count; i++)
        speak_for(t, j, t->kept[i].head.session, t->kept[i].word.session);
    all = sl_journal_lacks_motion(j);
    if (!j->people)
        SL_TRY(lacks_earlier(j, &all, err));
    for (size_t i = 0; i < t->put_off_count; i++) {
        const struct put_off *p = &t->put_off[i];
        const struct listed l = listed_as(j, p);
        if (all || p->again ||
            (sl_journal_role_of(j, p->row.hash, alias) != 0 && !sl_journal_revoked(j, p->row.hash)))
            sl_listing_mark(j->keepers[p->keeper].listing, &l, LISTED_UNKNOWN);
        *more |= is_listed(j, p, LISTED_UNKNOWN);
    }
    return SL_OK;
}

static void say_whose(struct sl_journal *j)
{
    const struct journal_tables *t = j->told;
    char alias[SL_ALIAS_MAX + 1], named[SL_ALIAS_MAX + 1] = "";
    size_t strangers = 0;

    for (size_t i = 0; i < t->put_off_count; i++) {
        if (sl_journal_role_of(j, t->put_off[i].row.hash, alias) == 0)
            strangers++;
        else
            memcpy(named, alias, sizeof named);
    }
    sl_journal_over_by(j, strangers * 2 >= t->put_off_count ? NULL : named);
}

/* Those that are still put off; once no more is read. */
void sl_journal_count_put_off(struct sl_journal *j)
{
    struct journal_tables *t = j->told;
    size_t kept = 0;

    for (size_t i = 0; i < t->put_off_count; i++)
        if (is_listed(j, &t->put_off[i], LISTED_PUT_OFF))
            t->put_off[kept++] = t->put_off[i];
    t->put_off_count = kept;
    for (size_t i = 0; i < kept; i++) {
        const struct put_off *p = &t->put_off[i], *before = i > 0 ? p - 1 : NULL;
        bool same = before != NULL && memcmp(session_of(before), session_of(p), SESSION_PART) == 0;
        j->over_sessions += same ? 0 : 1;
        j->over_entries += same && before->row.number == p->row.number ? 0 : 1;
    }
    j->unbelieved += j->over_entries;
    if (kept > 0)
        say_whose(j);
}

void sl_journal_settle_put_off(struct sl_journal *j, size_t keeper)
{
    for (size_t i = 0; i < j->told->put_off_count; i++) {
        struct put_off *p = &j->told->put_off[i];
        if (p->keeper == keeper)
            p->stays = is_listed(j, p, LISTED_PUT_OFF);
    }
}

/* ---- remembering ---- */

sl_rc sl_journal_pass(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err)
{
    const struct sl_session_brief s = sl_session_at(j, e->session).explained;
    struct journal_tables *t = j->told;

    for (size_t i = 0; i < j->keeper_count && t->passed_count < SL_SEEN_SESSIONS_MAX; i++) {
        struct entry_request there;
        void *at = t->passed;
        if ((e->held >> i & 1) == 0 || e->number == UINT64_MAX ||
            !sl_journal_where(j, &j->keepers[i], e, NULL, &there))
            continue;
        SL_TRY(sl_grow(&at, t->passed_count, &t->passed_room, sizeof *t->passed, err));
        t->passed = at;
        struct sl_head *row = &t->passed[t->passed_count++];
        row->number = e->number + 1;
        memcpy(row->session, there.at.name, SL_NAME_BYTES);
        memcpy(row->session + SL_NAME_BYTES, s.session, SESSION_PART);
        memcpy(row->hash, s.author, sizeof row->hash);
    }
    return SL_OK;
}

/* All that is passed over from here on: what was put off, and what was left out this time. */
sl_rc sl_journal_passed(const struct sl_journal *j, struct sl_seen *ret, struct sl_err *err)
{
    const struct journal_tables *t = j->told;
    struct sl_seen s = { .rows = calloc(t->put_off_count + t->passed_count + 1, sizeof *s.rows) };

    SL_TRY(sl_have(s.rows, err));
    for (size_t i = 0; i < t->put_off_count && s.count < SL_SEEN_SESSIONS_MAX; i++)
        if (t->put_off[i].stays)
            s.rows[s.count++] = t->put_off[i].row;
    for (size_t i = 0; i < t->passed_count && s.count < SL_SEEN_SESSIONS_MAX; i++)
        s.rows[s.count++] = t->passed[i];
    *ret = s;
    return SL_OK;
}
