/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A new maker takes the place of the old ones: their keys end, and what they said of people,
 * machines and keepers stands, but for what this person says does not. A thief who had the old
 * maker's home ends with that, and so do his words (ORDER-5).
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "format/deeds.h"
#include "format/founding.h"
#include "journal/orders.h"
#include "journal/who.h"
#include "people/people.h"
#include "people/revoke.h"

struct run {               /* of an old maker's home: a session that says who belongs to the film */
    size_t session, first; /* first: its first such entry */
    int64_t since;         /* others have seen it; INT64_MAX: nobody has */
};

struct settling {
    struct sl *sl;
    const struct sl_order_settle *job;
    struct sl_vault_open open;
    struct sl_journal *journal;
    uint8_t old[SL_MAKERS_MAX][SL_SIGN_PUBLIC_BYTES];
    size_t old_count;
    struct run *runs;
    size_t run_count;
};

static void settling_clear(struct settling *s)
{
    free(s->runs);
    sl_journal_free(s->journal);
    sl_vault_open_clear(&s->open);
}
#define AUTO_SETTLING __attribute__((cleanup(settling_clear))) struct settling

/* ---- who is to end ---- */

static bool is_there(const struct settling *s, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < s->old_count; i++)
        if (sl_same(s->old[i], key, SL_SIGN_PUBLIC_BYTES))
            return true;
    return false;
}

/* Those instead of whom this person was ordered, and whose key has not ended yet. */
static sl_rc find_old(struct settling *s, struct sl_err *err)
{
    const struct sl_orders *all = sl_journal_orders(s->journal);
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    bool ordered = false;

    sl_sign_key_public(&s->open.vault->sign, mine);
    for (size_t i = 0; i < all->count; i++) {
        const struct sl_quorum_order *is = &all->at[i]->is;
        if (!all->at[i]->holds || is->of_trustees || !sl_same(is->maker.key, mine, sizeof mine))
            continue;
        ordered = true;
        for (size_t k = 0; k < is->maker_count; k++)
            if (!sl_journal_revoked(s->journal, is->makers[k].key) &&
                !is_there(s, is->makers[k].key) && s->old_count < SL_MAKERS_MAX)
                memcpy(s->old[s->old_count++], is->makers[k].key, sizeof s->old[0]);
    }
    return ordered ? SL_OK
                   : sl_fail(err, SL_E_REFUSED,
                             _("the trustees have not ordered you as maker instead of anybody\n"
                               "  see: safelight order"));
}

/* ---- what they said ---- */

/* That a maker took back the one before cannot be undone. */
static bool is_word(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    if (e->belief != SL_BELIEF_YES)
        return false;
    if (e->kind == SL_ENTRY_REVOKED)
        return sl_journal_role_of(j, e->says->to, alias) != SL_ROLE_MAKER;
    return e->kind == SL_ENTRY_AUTHOR || e->kind == SL_ENTRY_BELIEVED ||
           e->kind == SL_ENTRY_KEEPER || e->kind == SL_ENTRY_MOVED || e->kind == SL_ENTRY_LOCKER;
}

static void add_run(struct settling *s, size_t session, int64_t since)
{
    const struct sl_journal *j = s->journal;
    size_t count = 0;
    const uint32_t *entries = sl_journal_entries_of(j, session, &count);
    struct run *r = &s->runs[s->run_count];

    *r = (struct run){ .session = session, .first = j->entry_count, .since = since };
    for (size_t i = 0; i < count; i++) {
        const struct sl_journal_entry *e = &j->entries[entries[i]];
        if (e->founds)
            return; /* the founding itself stands, and whom it began with */
        if (is_word(j, e) &&
            (r->first == j->entry_count || e->number < j->entries[r->first].number))
            r->first = entries[i];
    }
    s->run_count += r->first < j->entry_count ? 1 : 0;
}

static int by_doubt(const void *a, const void *b, void *journal)
{
    const struct run *x = a, *y = b;
    const struct sl_journal *j = journal;
    int64_t one = j->entries[x->first].claimed, other = j->entries[y->first].claimed;

    if (x->since != y->since)
        return x->since > y->since ? -1 : 1;
    return one != other ? (one > other ? -1 : 1) : (int)(y->session > x->session) * 2 - 1;
}

static sl_rc find_runs(struct settling *s, struct sl_err *err)
{
    struct sl_journal *j = s->journal;
    int64_t *since = calloc(j->session_count + 1, sizeof *since);

    SL_TRY(sl_have(since, err));
    s->runs = calloc(j->session_count + 1, sizeof *s->runs);
    if (s->runs == NULL) {
        free(since);
        return sl_have(s->runs, err);
    }
    sl_journal_seen_since(j, since);
    for (size_t i = 0; i < j->session_count; i++)
        if (is_there(s, j->sessions[i].explained.author))
            add_run(s, i, since[i]);
    free(since);
    qsort_r(s->runs, s->run_count, sizeof *s->runs, by_doubt, j);
    return SL_OK;
}

/* ---- shown ---- */

SL_PRINTF(2, 3) static void add_line(struct sl_order_run *run, const char *fmt, ...)
{
    size_t used = strlen(run->text);
    va_list words;

    va_start(words, fmt);
    (void)vsnprintf(run->text + used, sizeof run->text - used, fmt, words);
    va_end(words);
}

static void tell_key(const struct settling *s, struct sl_view care, struct sl_order_run *run,
                     uint32_t kind)
{
    struct sl_revoked_deed *d = calloc(1, sizeof *d); /* some 56 KiB */
    char alias[SL_ALIAS_MAX + 1] = "?";
    bool takes = kind == SL_ENTRY_REVOKED;

    if (d != NULL && (takes ? sl_revoked_deed_read : sl_believed_deed_read)(care, d, NULL) == SL_OK)
        (void)sl_journal_role_of(s->journal, d->key, alias);
    free(d);
    add_line(run, takes ? _("takes back the key of '%s'\n") : _("believes a roll of '%s'\n"),
             alias);
}

static void tell_word(const struct settling *s, const struct sl_journal_entry *e,
                      struct sl_order_run *run)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_keeper_deed keeper = { 0 };
    struct sl_author author = { 0 };

    if (sl_journal_care(s->journal, e, &care, NULL) != SL_OK)
        return;
    if (e->kind == SL_ENTRY_AUTHOR && sl_author_read(sl_buf_view(&care), &author, NULL) == SL_OK)
        add_line(run,
                 author.role == SL_ROLE_CAPTURE ? _("lets the kit '%s' write\n")
                                                : _("lets '%s' in\n"),
                 sl_show(author.alias).text);
    else if (e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_BELIEVED)
        tell_key(s, sl_buf_view(&care), run, e->kind);
    else if (e->kind == SL_ENTRY_KEEPER &&
             sl_keeper_deed_read(sl_buf_view(&care), &keeper, NULL) == SL_OK)
        add_line(run, _("adds the keeper '%s'\n"), sl_show(keeper.keeper.alias).text);
    else if (e->kind == SL_ENTRY_MOVED &&
             sl_moved_deed_read(sl_buf_view(&care), &keeper, NULL) == SL_OK)
        add_line(run, _("says that the keeper '%s' lies elsewhere\n"),
                 sl_show(keeper.keeper.alias).text);
    else if (e->kind == SL_ENTRY_LOCKER)
        add_line(run, "%s", _("makes a locker\n"));
}

static sl_rc show_runs(const struct settling *s, struct sl_err *err)
{
    const struct sl_journal *j = s->journal;

    for (size_t i = 0; i < s->run_count && s->job->each != NULL; i++) {
        struct sl_order_run run = { .claimed = j->entries[s->runs[i].first].claimed,
                                    .unseen = s->runs[i].since == INT64_MAX };
        size_t count = 0;
        const uint32_t *entries = sl_journal_entries_of(j, s->runs[i].session, &count);
        (void)snprintf(run.who, sizeof run.who, "%s", j->sessions[s->runs[i].session].author);
        for (size_t k = 0; k < count; k++)
            if (is_word(j, &j->entries[entries[k]]))
                tell_word(s, &j->entries[entries[k]], &run);
        SL_TRY(s->job->each(s->job->who, &run, err));
    }
    return SL_OK;
}

/* ---- ended ---- */

/* What does not stand ends a run before its first word, and all that follows there with it. */
static sl_rc end_keys(struct settling *s, unsigned undone, struct sl_err *err)
{
    struct sl_journal *j = s->journal;
    uint64_t *most = malloc((j->session_count + 1) * sizeof *most);
    sl_rc rc = sl_have(most, err);

    for (size_t i = 0; rc == SL_OK && i < j->session_count; i++)
        most[i] = UINT64_MAX;
    for (size_t i = 0; rc == SL_OK && i < undone; i++)
        most[s->runs[i].session] = j->entries[s->runs[i].first].number;
    for (size_t i = 0; rc == SL_OK && i < s->old_count; i++) {
        struct sl_kit_revoked wrote = { 0 };
        rc = sl_take_back_key(s->sl, &s->open, j, s->old[i], most, &wrote, err);
    }
    free(most);
    return rc;
}

sl_rc sl_order_settle(struct sl *sl, const struct sl_order_settle *job,
                      struct sl_order_settled *ret, struct sl_err *err)
{
    AUTO_SETTLING s = { .sl = sl, .job = job };
    unsigned undone = job->undone;

    *ret = (struct sl_order_settled){ 0 };
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &s.open, err));
    SL_TRY(sl_vault_journal(sl, &s.open, true, &s.journal, err));
    SL_TRY(find_old(&s, err));
    SL_TRY(find_runs(&s, err));
    SL_TRY(show_runs(&s, err));
    ret->runs = (unsigned)s.run_count;
    if (s.old_count == 0 || job->dry_run)
        return SL_OK;
    if (job->choose != NULL && s.run_count > 0)
        SL_TRY(job->choose(job->who, ret->runs, &undone, err));
    if (undone > s.run_count)
        return sl_fail(err, SL_E_USAGE, _("there are only %zu runs to choose from"), s.run_count);
    SL_TRY(end_keys(&s, undone, err));
    ret->undone = undone;
    ret->makers = (unsigned)s.old_count;
    return SL_OK;
}
