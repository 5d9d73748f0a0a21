/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How much of one author goes on from here. Whoever seized a kit can write as many sessions as its
 * keepers take, under the kit's key or under keys that they draw. Everything was read, judged and
 * counted by now; what one author has beyond the limits of load.h is left out, so that it costs
 * those nothing who list, check and restore. What others have seen of an author stays, whatever the
 * flood; of the rest, what most keepers hold, and then what claims to be oldest.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

struct rank {
    size_t session;
    enum standing { MAY_WRITE, TAKEN_BACK, NOBODY } standing;
    bool vouched; /* something that is believed, and is not this author's, refers to it */
    int keepers;  /* that hold the same entry of it */
    int64_t claimed;
};

struct sieve {
    struct sl_journal *j;
    struct rank *ranks;
    bool *vouched; /* by session */
    size_t refers; /* the session of the part at hand */
};

static const uint8_t *author_of(const struct sl_journal *j, size_t session)
{
    return j->sessions[session].explained.author;
}

/* ---- whose ---- */

/* Keys that nobody named are drawn as easily as sessions: all of them are one author. */
static int by_group(const struct sl_journal *j, const struct rank *a, const struct rank *b)
{
    if (a->standing != b->standing)
        return a->standing < b->standing ? -1 : 1;
    if (a->standing == NOBODY)
        return 0;
    return memcmp(author_of(j, a->session), author_of(j, b->session), SL_SIGN_PUBLIC_BYTES);
}

static int by_rank(const void *x, const void *y, void *who)
{
    const struct rank *a = x, *b = y;
    const struct sl_journal *j = who;
    int order = by_group(j, a, b);

    if (order != 0)
        return order;
    if (a->vouched != b->vouched)
        return a->vouched ? -1 : 1;
    if (a->keepers != b->keepers)
        return a->keepers > b->keepers ? -1 : 1;
    if (a->claimed != b->claimed)
        return a->claimed < b->claimed ? -1 : 1;
    return memcmp(j->sessions[a->session].explained.session,
                  j->sessions[b->session].explained.session, SL_SESSION_BYTES);
}

static size_t limit_of(const struct rank *r)
{
    return r->standing == MAY_WRITE ? SL_AUTHOR_SESSIONS_MAX : SL_DOUBTED_SESSIONS_MAX;
}

/* Sorted: where the group ends that begins at `from`. */
static size_t end_of(const struct sieve *s, size_t from)
{
    size_t to = from + 1;

    while (to < s->j->session_count && by_group(s->j, &s->ranks[from], &s->ranks[to]) == 0)
        to++;
    return to;
}

static void rank_all(struct sieve *s)
{
    struct sl_journal *j = s->j;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session *x = &j->sessions[i];
        s->ranks[i] = (struct rank){ .session = i,
                                     .standing = x->role == 0             ? NOBODY
                                                 : x->believed_below == 0 ? TAKEN_BACK
                                                                          : MAY_WRITE,
                                     .claimed = INT64_MAX };
    }
    for (size_t i = 0; i < j->entry_count; i++) {
        struct rank *r = &s->ranks[j->entries[i].session];
        int keepers = __builtin_popcount(j->entries[i].held);
        r->keepers = keepers > r->keepers ? keepers : r->keepers;
        if (!j->entries[i].unread && j->entries[i].claimed < r->claimed)
            r->claimed = j->entries[i].claimed;
    }
}

static bool is_over(struct sieve *s)
{
    bool over = false;

    qsort_r(s->ranks, s->j->session_count, sizeof *s->ranks, by_rank, s->j);
    for (size_t from = 0, to = 0; from < s->j->session_count; from = to) {
        to = end_of(s, from);
        over |= to - from > limit_of(&s->ranks[from]);
    }
    return over;
}

/* ---- what speaks for a session ---- */

static void note_seen(void *who, const struct sl_journal *j,
                      const uint8_t session[SL_SESSION_BYTES], size_t by)
{
    struct sieve *s = who;
    size_t of = sl_journal_session(j, session);

    if (of < j->session_count && !sl_journal_same_key(author_of(j, of), author_of(j, by)))
        s->vouched[of] = true;
}

static sl_rc note_referred(void *who, const struct sl_journal *j,
                           const struct sl_journal_entry *part, struct sl_err *err)
{
    struct sieve *s = who;

    (void)err;
    note_seen(s, j, j->sessions[part->session].explained.session, s->refers);
    return SL_OK;
}

/* Whatever others have seen, or what their parts refer to; and what says who is who. */
static sl_rc hear_others(struct sieve *s, struct sl_err *err)
{
    struct sl_journal *j = s->j;
    const struct told *t = j->told;

    sl_journal_each_seen(j, note_seen, s);
    SL_TRY(sl_journal_sort_parts(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry *e = &j->entries[i];
        s->refers = e->session;
        if (e->belief == SL_BELIEF_YES)
            SL_TRY(sl_journal_each_earlier(j, e, note_referred, s, NULL, err));
    }
    for (size_t i = 0; i < t->author_count; i++)
        s->vouched[t->authors[i].word.session] = true;
    for (size_t i = 0; i < t->taken_count; i++)
        s->vouched[t->taken[i].word.session] = true;
    for (size_t i = 0; i < j->session_count; i++)
        s->ranks[i].vouched = s->vouched[s->ranks[i].session];
    qsort_r(s->ranks, j->session_count, sizeof *s->ranks, by_rank, j);
    return SL_OK;
}

/* ---- leaving out ---- */

void sl_journal_over_by(struct sl_journal *j, const char *alias)
{
    char plain[SL_PLAIN_BYTES(SL_ALIAS_MAX)];

    if (alias == NULL)
        (void)snprintf(j->over_text, sizeof j->over_text, "%s", _("keys that nobody named"));
    else
        (void)snprintf(j->over_text, sizeof j->over_text, "'%.90s'",
                       sl_plain(sl_view_of(alias), plain, sizeof plain));
}

static void choose(struct sieve *s)
{
    struct sl_journal *j = s->j;
    size_t most = j->over_sessions; /* that were put off */

    for (size_t from = 0, to = 0; from < j->session_count; from = to) {
        size_t left = 0;
        to = end_of(s, from);
        for (size_t i = from + limit_of(&s->ranks[from]); i < to; i++) {
            if (s->ranks[i].vouched)
                continue;
            j->sessions[s->ranks[i].session].left_out = true;
            left++;
        }
        j->over_sessions += left;
        if (left <= most)
            continue;
        most = left;
        sl_journal_over_by(j, s->ranks[from].standing == NOBODY
                                  ? NULL
                                  : j->sessions[s->ranks[from].session].author);
    }
}

/* Of those that are left out, the ones that nothing can speak for are not read again. */
static sl_rc pass_entries(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_session *s = &j->sessions[j->entries[i].session];
        if (s->left_out && (s->role == 0 || s->believed_below == 0))
            SL_TRY(sl_journal_pass(j, &j->entries[i], err));
    }
    return SL_OK;
}

static void move_entry(struct sl_journal *j, size_t from, size_t to)
{
    j->entries[to] = j->entries[from];
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].listing != NULL)
            j->keepers[i].listing->usual[to] = j->keepers[i].listing->usual[from];
}

/* The session's row stays: what others say of it is not missing. */
static sl_rc drop_entries(struct sl_journal *j, struct sl_err *err)
{
    size_t kept = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_session *s = &j->sessions[j->entries[i].session];
        if (s->newest == i)
            s->newest = s->left_out ? SIZE_MAX : kept;
        if (s->left_out)
            sl_entry_clear(j->told, &j->entries[i]);
        else
            move_entry(j, i, kept++);
    }
    j->over_entries += j->entry_count - kept;
    j->entry_count = kept;
    return sl_journal_index_all(j, err);
}

static sl_rc sift(struct sieve *s, struct sl_err *err)
{
    rank_all(s);
    if (!is_over(s))
        return SL_OK;
    SL_TRY(hear_others(s, err));
    choose(s);
    SL_TRY(pass_entries(s->j, err));
    return drop_entries(s->j, err);
}

sl_rc sl_journal_limit(struct sl_journal *j, struct sl_err *err)
{
    struct sieve s = { .j = j };

    if (j->session_count <= SL_DOUBTED_SESSIONS_MAX)
        return SL_OK;
    s.ranks = calloc(j->session_count, sizeof *s.ranks);
    s.vouched = calloc(j->session_count, sizeof *s.vouched);
    sl_rc rc = s.ranks != NULL && s.vouched != NULL ? sift(&s, err) : sl_fail_memory(err);
    free(s.ranks);
    free(s.vouched);
    return rc;
}
