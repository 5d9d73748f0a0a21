/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a new administrator take over from the previous ones. Their keys are revoked. Their changes
 * to people, kits and keepers remain valid, except those that the new administrator cancels. This
 * shuts out a thief who has a previous administrator's home, and cancels the thief's changes
 * (ORDER-5).
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/setup.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/revoke.h"

struct run { /* of an old maker's home: a session that says who belongs to the film */
    const struct sl_journal_entry *first; /* its first such entry */
    int64_t since;                        /* others have seen it; INT64_MAX: nobody has */
};

struct settling {
    struct sl *sl;
    const struct sl_order_settle *job;
    struct sl_vault_open open;
    struct sl_journal *journal;
    uint8_t old[SL_MAKERS_MAX][SL_SIGN_PUBLIC_BYTES];
    size_t old_count;
    bool ordered; /* this person was, instead of anybody */
    struct run *runs;
    size_t run_count, run_room;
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

static sl_rc note_old(void *who, const struct sl_journal_order *order, struct sl_err *err)
{
    const struct sl_quorum_order *is = &order->is;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    struct settling *s = who;

    (void)err;
    sl_sign_key_public(&s->open.vault->sign, mine);
    if (!order->holds || is->of_trustees || !sl_same(is->maker.key, mine, sizeof mine))
        return SL_OK;
    s->ordered = true;
    for (size_t k = 0; k < is->maker_count; k++) {
        const uint8_t *key = is->makers[k].key;
        if (sl_journal_role_of(s->journal, key, alias) == SL_ROLE_MAKER &&
            !sl_journal_has_ended(s->journal, key) && !is_there(s, key) &&
            s->old_count < SL_MAKERS_MAX)
            memcpy(s->old[s->old_count++], key, sizeof s->old[0]);
    }
    return SL_OK;
}

/* Those instead of whom this person was ordered, and whose key has not ended yet. */
static sl_rc find_old(struct settling *s, struct sl_err *err)
{
    SL_TRY(sl_motions_each(s->journal, note_old, s, err));
    return s->ordered
               ? SL_OK
               : sl_fail(err, SL_E_REFUSED,
                         _("the trustees have not appointed you to replace an administrator\n"
                           "  see: safelight motion"));
}

/* ---- what they said ---- */

/* That a maker took back the one before cannot be undone. */
static bool is_word(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    if (e->trust != SL_TRUST_YES)
        return false;
    if (e->kind == SL_ENTRY_REVOKED)
        return sl_journal_role_of(j, e->says->to, alias) != SL_ROLE_MAKER;
    return e->kind == SL_ENTRY_AUTHOR || e->kind == SL_ENTRY_BELIEVED ||
           e->kind == SL_ENTRY_DECISION || e->kind == SL_ENTRY_KEEPER ||
           e->kind == SL_ENTRY_MOVED || e->kind == SL_ENTRY_LOCKER;
}

/* The run of a word's session begins with it, unless an earlier one is known. */
static sl_rc add_to_run(struct settling *s, const struct sl_journal_entry *e, int64_t since,
                        struct sl_err *err)
{
    void *at = s->runs;

    for (size_t i = 0; i < s->run_count; i++) {
        if (s->runs[i].first->session != e->session)
            continue;
        s->runs[i].first = e->number < s->runs[i].first->number ? e : s->runs[i].first;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, s->run_count, &s->run_room, sizeof *s->runs, err));
    s->runs = at;
    s->runs[s->run_count++] = (struct run){ .first = e, .since = since };
    return SL_OK;
}

/* The founding itself stands, and whom it began with. */
static bool is_of_founding(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);)
        if (e.founds)
            return true;
    return false;
}

static int by_doubt(const void *a, const void *b)
{
    const struct run *x = a, *y = b;

    if (x->since != y->since)
        return x->since > y->since ? -1 : 1;
    if (x->first->claimed != y->first->claimed)
        return x->first->claimed > y->first->claimed ? -1 : 1;
    return (int)(y->first->session > x->first->session) * 2 - 1;
}

static sl_rc find_runs(struct settling *s, struct sl_err *err)
{
    const struct sl_journal *j = s->journal;
    SL_AUTO_CLEAR(table) since = { 0 };

    SL_TRY(sl_journal_seen_since(j, &since, err));
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        if (is_word(j, e) && is_there(s, e->says->by.key) && !is_of_founding(j, e->session))
            SL_TRY(add_to_run(s, e, sl_seen_since(&since, e->session), err));
    }
    if (s->run_count > 0)
        qsort(s->runs, s->run_count, sizeof *s->runs, by_doubt);
    return sl_journal_sound(j, err);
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
    add_line(run,
             takes ? _("revokes the key of '%s'\n")
                   : _("marks a roll by the revoked key '%s' as trusted\n"),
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
                 author.role == SL_ROLE_CAPTURE ? _("adds the kit '%s'\n")
                                                : _("adds the member '%s'\n"),
                 sl_show(author.alias).text);
    else if (e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_BELIEVED)
        tell_key(s, sl_buf_view(&care), run, e->kind);
    else if (e->kind == SL_ENTRY_KEEPER &&
             sl_keeper_deed_read(sl_buf_view(&care), &keeper, NULL) == SL_OK)
        add_line(run, _("adds the keeper '%s'\n"), sl_show(keeper.keeper.alias).text);
    else if (e->kind == SL_ENTRY_MOVED &&
             sl_moved_deed_read(sl_buf_view(&care), &keeper, NULL) == SL_OK)
        add_line(run, _("changes the location of the keeper '%s'\n"),
                 sl_show(keeper.keeper.alias).text);
    else if (e->kind == SL_ENTRY_DECISION)
        add_line(run, "%s",
                 e->says->decision == SL_DECISION_ACCEPT
                     ? _("accepts a withdrawal of consent by a revoked or unknown key\n")
                     : _("rejects rolls or withdrawals of consent by a revoked or unknown key\n"));
    else if (e->kind == SL_ENTRY_LOCKER)
        add_line(run, "%s", _("creates a locker\n"));
}

/* The word of its session that comes next behind `e`; NULL: none does. */
static const struct sl_journal_entry *word_after(const struct sl_journal *j,
                                                 const struct sl_journal_entry *e)
{
    const struct sl_journal_entry *next = NULL;

    for (const struct sl_journal_entry *w = j->words.at; w < j->words.at + j->words.count; w++)
        if (w->session == e->session && w->number > e->number && is_word(j, w) &&
            (next == NULL || w->number < next->number))
            next = w;
    return next;
}

static sl_rc show_runs(const struct settling *s, struct sl_err *err)
{
    for (size_t i = 0; i < s->run_count && s->job->each != NULL; i++) {
        const struct sl_journal_entry *e = s->runs[i].first;
        struct sl_order_run run = { .claimed = e->claimed,
                                    .unseen = s->runs[i].since == INT64_MAX };
        (void)snprintf(run.who, sizeof run.who, "%s", e->says->by.alias);
        for (; e != NULL; e = word_after(s->journal, e))
            tell_word(s, e, &run);
        SL_TRY(sl_journal_sound(s->journal, err));
        SL_TRY(s->job->each(s->job->who, &run, err));
    }
    return SL_OK;
}

/* ---- ended ---- */

/* What does not stand ends a run before its first word, and all that follows there with it. */
static sl_rc end_keys(struct settling *s, unsigned undone, struct sl_err *err)
{
    struct sl_journal *j = s->journal;
    const struct sl_revoke_most most = { calloc(undone + 1, sizeof *most.at), undone };
    sl_rc rc = sl_have(most.at, err);

    for (size_t i = 0; rc == SL_OK && i < undone; i++)
        most.at[i] =
            (struct sl_revoke_until){ s->runs[i].first->session, s->runs[i].first->number };
    for (size_t i = 0; rc == SL_OK && i < s->old_count; i++) {
        struct sl_kit_revoked wrote = { 0 };
        rc = sl_take_back_key(s->sl, &s->open, j, s->old[i], &most, &wrote, err);
    }
    free(most.at);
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
        return sl_fail(err, SL_E_USAGE,
                       _("the list of the previous administrator's changes has only %zu items to "
                         "cancel: give a number no larger than that"),
                       s.run_count);
    SL_TRY(end_keys(&s, undone, err));
    ret->undone = undone;
    ret->makers = (unsigned)s.old_count;
    return SL_OK;
}
