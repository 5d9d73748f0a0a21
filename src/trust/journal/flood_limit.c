/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits the sessions kept per author. An attacker who seized a kit can write as many sessions as
 * the keepers accept, under the kit's key or under new keys. After everything is read, evaluated
 * and counted, sessions beyond the limits in load.h are dropped, so they do not slow down listing,
 * checking or restoring. Sessions that other authors have seen are always kept. The rest are ranked
 * by the number of keepers that hold them, then by claimed age.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

struct rank {
    size_t session;
    uint8_t author[SL_SIGN_PUBLIC_BYTES], bytes[SL_SESSION_BYTES];
    enum standing { MAY_WRITE, TAKEN_BACK, NOBODY } standing;
    bool vouched; /* something that is believed, and is not this author's, refers to it */
    int keepers;  /* that hold the same entry of it */
    int64_t claimed;
};

struct sieve {
    struct sl_journal *j;
    struct sl_table ranks; /* by session, until they are sorted */
    size_t refers;         /* the session of the part at hand */
};

static struct rank rank_at(const struct sieve *s, size_t row)
{
    struct rank r;

    sl_table_get(&s->ranks, row, &r);
    return r;
}

/* ---- whose ---- */

/* Keys that nobody named are drawn as easily as sessions: all of them are one author. */
static int by_group(const struct rank *a, const struct rank *b)
{
    if (a->standing != b->standing)
        return a->standing < b->standing ? -1 : 1;
    return a->standing == NOBODY ? 0 : memcmp(a->author, b->author, sizeof a->author);
}

static int by_rank(const void *x, const void *y, void *nobody)
{
    const struct rank *a = x, *b = y;
    int order = by_group(a, b);

    (void)nobody;
    if (order != 0)
        return order;
    if (a->vouched != b->vouched)
        return a->vouched ? -1 : 1;
    if (a->keepers != b->keepers)
        return a->keepers > b->keepers ? -1 : 1;
    if (a->claimed != b->claimed)
        return a->claimed < b->claimed ? -1 : 1;
    return memcmp(a->bytes, b->bytes, sizeof a->bytes);
}

static size_t limit_of(const struct rank *r)
{
    return r->standing == MAY_WRITE ? SL_AUTHOR_SESSIONS_MAX : SL_DOUBTED_SESSIONS_MAX;
}

/* Sorted: where the group ends that begins at `from`. */
static size_t end_of(const struct sieve *s, size_t from)
{
    const struct rank first = rank_at(s, from);
    size_t to = from + 1;

    for (; to < s->ranks.count; to++) {
        const struct rank next = rank_at(s, to);
        if (by_group(&first, &next) != 0)
            break;
    }
    return to;
}

static enum standing standing_of(const struct sl_journal_session *s)
{
    return s->role == 0 ? NOBODY : s->believed_below == 0 ? TAKEN_BACK : MAY_WRITE;
}

/* Most journals have fewer of each standing in all than one author may have. */
static bool may_be_over(const struct sl_journal *j)
{
    size_t counts[NOBODY + 1] = { 0 };

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        counts[standing_of(&s)]++;
    }
    return counts[MAY_WRITE] > SL_AUTHOR_SESSIONS_MAX ||
           counts[TAKEN_BACK] > SL_DOUBTED_SESSIONS_MAX || counts[NOBODY] > SL_DOUBTED_SESSIONS_MAX;
}

static sl_rc rank_all(struct sieve *s, struct sl_err *err)
{
    struct sl_journal *j = s->j;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session x = sl_session_at(j, i);
        struct rank r = { .session = i, .standing = standing_of(&x), .claimed = INT64_MAX };
        memcpy(r.author, x.explained.author, sizeof r.author);
        memcpy(r.bytes, x.explained.session, sizeof r.bytes);
        SL_TRY(sl_table_add(&s->ranks, &r, err));
    }
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        struct rank r = rank_at(s, e.session);
        int keepers = __builtin_popcount(e.held);
        r.keepers = keepers > r.keepers ? keepers : r.keepers;
        if (!e.unread && e.claimed < r.claimed)
            r.claimed = e.claimed;
        sl_table_set(&s->ranks, e.session, &r);
    }
    return SL_OK;
}

/* ---- what speaks for a session ---- */

static void vouch(struct sieve *s, size_t session)
{
    struct rank r = rank_at(s, session);

    r.vouched = true;
    sl_table_set(&s->ranks, session, &r);
}

static void hear(struct sieve *s, size_t of, size_t by)
{
    if (!sl_journal_same_key(rank_at(s, of).author, rank_at(s, by).author))
        vouch(s, of);
}

static void note_seen(void *who, const struct sl_journal *j,
                      const uint8_t session[SL_SESSION_BYTES], size_t by)
{
    size_t of = sl_journal_session(j, session);

    if (of < j->session_count)
        hear(who, of, by);
}

static sl_rc note_referred(void *who, const struct sl_journal *j,
                           const struct sl_journal_entry *part, struct sl_err *err)
{
    struct sieve *s = who;

    (void)j;
    (void)err;
    hear(s, part->session, s->refers);
    return SL_OK;
}

static void note_ballot(void *who, size_t session)
{
    vouch(who, session);
}

/* AUTH-5: no flood displaces its own author's approval, answer, signature or statement. */
static bool is_decision(const struct sl_journal_entry *e)
{
    const sl_kind_set footage = SL_KIND(OPENED) | SL_KIND(CLOSED) | SL_KIND(PART) |
                                SL_KIND(VERDICT) | SL_KIND(QUALIFICATION) | SL_KIND(BUNDLE) |
                                SL_KIND(MISREAD);

    return e->trust == SL_TRUST_YES && (footage >> e->kind & 1) == 0;
}

/* LOCKER-7: footage may depend on a locker whose entry was cancelled. */
static bool names_locker(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_LOCKER_NAME && sl_session_at(j, e->session).role == SL_ROLE_MAKER;
}

/* Whatever others have seen, or what their parts refer to; and what people have decided. */
static sl_rc hear_others(struct sieve *s, struct sl_err *err)
{
    struct sl_journal *j = s->j;
    const struct journal_tables *t = j->told;

    sl_journal_each_seen(j, note_seen, s);
    SL_TRY(sl_journal_sort_parts(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        s->refers = e.session;
        if (e.trust == SL_TRUST_YES)
            SL_TRY(sl_journal_each_earlier(j, &e, note_referred, s, NULL, err));
        if (is_decision(&e) || names_locker(j, &e))
            vouch(s, e.session);
    }
    sl_journal_each_ballot(j, note_ballot, s);
    for (size_t i = 0; i < t->author_count; i++)
        vouch(s, t->authors[i].word.session);
    for (size_t i = 0; i < t->taken_count; i++)
        vouch(s, t->taken[i].word.session);
    return SL_OK;
}

/* ---- leaving out ---- */

void sl_journal_over_by(struct sl_journal *j, const char *alias)
{
    char plain[SL_PLAIN_BYTES(SL_ALIAS_MAX)];

    if (alias == NULL)
        (void)snprintf(j->over_text, sizeof j->over_text, "%s", _("unauthorised keys"));
    else
        (void)snprintf(j->over_text, sizeof j->over_text, "'%.90s'",
                       sl_plain(sl_view_of(alias), plain, sizeof plain));
}

static void choose(struct sieve *s)
{
    struct sl_journal *j = s->j;
    size_t most = j->over_sessions; /* that were put off */

    for (size_t from = 0, to = 0; from < j->session_count; from = to) {
        const struct rank first = rank_at(s, from);
        size_t left = 0;
        to = end_of(s, from);
        for (size_t i = from + limit_of(&first); i < to; i++) {
            const struct rank r = rank_at(s, i);
            if (r.vouched)
                continue;
            struct sl_journal_session x = sl_session_at(j, r.session);
            x.left_out = true;
            x.newest = SIZE_MAX;
            sl_session_keep(j, &x);
            left++;
        }
        j->over_sessions += left;
        if (left <= most)
            continue;
        most = left;
        sl_journal_over_by(j, first.standing == NOBODY ? NULL
                                                       : sl_session_at(j, first.session).author);
    }
}

static void move_entry(struct sl_journal *j, struct sl_journal_entry e, struct sl_journal_session s,
                       size_t to)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        uint8_t usual = 0;
        if (j->keepers[i].listing == NULL)
            continue;
        sl_table_get(&j->keepers[i].listing->usual, e.index, &usual);
        sl_table_set(&j->keepers[i].listing->usual, to, &usual);
    }
    if (s.newest == e.index) {
        s.newest = to;
        sl_session_keep(j, &s);
    }
    e.index = (uint32_t)to;
    sl_entry_keep(j, &e);
}

/* The session's row stays: what others say of it is not missing. Of those that are left out, the
 * ones that nothing can speak for are not read again. */
static sl_rc drop_entries(struct sl_journal *j, struct sl_err *err)
{
    size_t kept = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        const struct sl_journal_session s = sl_session_at(j, e.session);
        if (s.left_out && standing_of(&s) != MAY_WRITE)
            SL_TRY(sl_journal_pass(j, &e, err));
        if (!s.left_out && kept++ < i)
            move_entry(j, e, s, kept - 1);
    }
    j->over_entries += j->entry_count - kept;
    j->entry_count = kept;
    sl_table_clear(&j->told->by_session);
    return SL_OK;
}

static sl_rc sift(struct sieve *s, struct sl_err *err)
{
    SL_TRY(rank_all(s, err));
    SL_TRY(hear_others(s, err));
    SL_TRY(sl_table_sort(&s->ranks, by_rank, NULL, err));
    choose(s);
    return drop_entries(s->j, err);
}

sl_rc sl_journal_limit(struct sl_journal *j, struct sl_err *err)
{
    struct sieve s = { .j = j, .ranks = sl_table_new(j->pager, sizeof(struct rank)) };
    sl_rc rc = may_be_over(j) ? sift(&s, err) : SL_OK;

    sl_table_clear(&s.ranks);
    return rc;
}
