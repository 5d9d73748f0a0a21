/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists and finds the motions in a journal, and determines which entries they depend on.
 */
#include "journal/motions.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/internal.h"

/* ---- one ---- */

static uint32_t approvers_in_force(const struct sl_orders *o, const uint32_t yes[SL_QUORUMS_MAX])
{
    uint32_t any = 0;

    for (size_t q = 0; q < o->quorum_count; q++)
        any |= (o->now.quorums >> q & 1) != 0 ? yes[q] : 0;
    return any;
}

static bool holds(const struct sl_orders *o, const struct sl_journal_order *m)
{
    enum sl_trustee_standing standing = SL_TRUSTEE_OVERTAKEN;

    if (m->is.of_trustees)
        return sl_authority_elects(o, &m->is, m->yes, &standing) &&
               standing != SL_TRUSTEE_OVERTAKEN;
    const uint32_t passed = sl_authority_passed_by(o, m->yes);
    const size_t maker = sl_authority_maker(o, m->is.maker.key);
    for (size_t q = 0; q < o->quorum_count && maker < SL_MAKERS_MAX; q++)
        if ((passed >> q & 1) != 0 && (o->now.counted[q] >> maker & 1) != 0) /* ORDER-4 */
            return true;
    return false;
}

/* A replaced trustee's key cannot be revoked, and is often replaced because it was seized. */
static bool is_trusted(const struct sl_journal *j, const struct sl_journal_session *s,
                       uint64_t number)
{
    return s->believed && number < s->believed_below && sl_journal_may(s->role, SL_ENTRY_ORDER) &&
           !sl_journal_former_trustee(j, s->explained.author);
}

/* Of the entries that have its text, the most trusted names the proposer; then the earliest. */
static bool find_proposer(const struct sl_journal *j, struct sl_journal_order *m)
{
    const struct sl_table *texts = &j->told->authority.ballots.texts;
    int best = -1;

    for (size_t i = sl_ballots_seek(texts, m->is.hash); i < texts->count; i++) {
        const struct sl_ballot row = sl_ballot_at(texts, i);
        if (memcmp(row.motion, m->is.hash, sizeof row.motion) != 0)
            break;
        const struct sl_journal_session s = sl_session_at(j, row.session);
        const bool trusted = is_trusted(j, &s, row.number);
        const int rank = !trusted ? 0 : s.revoked ? 1 : 2;
        m->backed |= trusted && sl_journal_in_force(j, s.explained.author);
        if (rank < best || (rank == best && row.claimed >= m->claimed))
            continue;
        best = rank;
        m->claimed = row.claimed;
        m->revoked = s.revoked;
        memcpy(m->by, s.explained.author, sizeof m->by);
    }
    return best > 0;
}

bool sl_motion_describe(const struct sl_journal *j, struct sl_journal_order *motion)
{
    const struct authority *a = &j->told->authority;
    const struct sl_tally t = sl_tally_of(&a->ballots, motion->is.hash, motion->is.hash);

    memcpy(motion->yes, t.by, sizeof motion->yes);
    motion->holds = holds(&a->orders, motion);
    motion->backed = approvers_in_force(&a->orders, t.by) != 0;
    return find_proposer(j, motion) || motion->holds || motion->backed;
}

sl_rc sl_motion_get(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                    struct sl_journal_order **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_order) *m = calloc(1, sizeof *m);
    bool found = false;

    SL_TRY(sl_have(m, err));
    SL_TRY(sl_ballots_text(&j->told->authority.ballots, hash, &m->is, &found, err));
    found = found && sl_motion_describe(j, m);
    SL_TRY(sl_journal_sound(j, err));
    *ret = found ? SL_TAKE(m) : NULL;
    return SL_OK;
}

/* ---- all ---- */

/* Moves *row past the texts with one hash. False: there are no more. */
static bool next_hash(const struct sl_table *texts, size_t *row, uint8_t ret[SL_SHA256_BYTES])
{
    if (*row >= texts->count)
        return false;
    const struct sl_ballot first = sl_ballot_at(texts, (*row)++);
    memcpy(ret, first.motion, sizeof first.motion);
    for (; *row < texts->count; ++*row) {
        const struct sl_ballot next = sl_ballot_at(texts, *row);
        if (memcmp(next.motion, ret, sizeof next.motion) != 0)
            break;
    }
    return true;
}

sl_rc sl_motion_find(const struct sl_journal *j, const char *id, struct sl_journal_order **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(journal_order) *found = NULL;
    char text[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = "";
    uint8_t hash[SL_SHA256_BYTES];

    for (size_t row = 0; next_hash(&j->told->authority.ballots.texts, &row, hash);) {
        SL_AUTO_FREE(journal_order) *m = NULL;
        sl_hex_write((struct sl_view){ hash, sizeof hash }, text);
        if (strncmp(text, id, strlen(id)) == 0)
            SL_TRY(sl_motion_get(j, hash, &m, err));
        if (m != NULL && found != NULL)
            return sl_fail(
                err, SL_E_USAGE,
                _("more than one motion has an id that begins with '%s': type more digits\n"
                  "  for the full ids, see: safelight --json motion"),
                id);
        if (m != NULL)
            found = SL_TAKE(m);
    }
    SL_TRY(sl_journal_sound(j, err));
    *ret = SL_TAKE(found);
    return SL_OK;
}

struct line { /* of the list */
    uint8_t hash[SL_SHA256_BYTES];
    int64_t claimed;
    uint32_t epoch;
    bool holds;
};

static int newest_first(const void *a, const void *b, void *nobody)
{
    const struct line *x = a, *y = b;

    (void)nobody;
    if (x->claimed != y->claimed)
        return x->claimed > y->claimed ? -1 : 1;
    if (x->epoch != y->epoch)
        return x->epoch > y->epoch ? -1 : 1;
    if (x->holds != y->holds)
        return x->holds ? 1 : -1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

sl_rc sl_motions_each(const struct sl_journal *j, sl_motion_each *each, void *who,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(table) list = sl_table_new(j->pager, sizeof(struct line));
    struct line l = { 0 };

    for (size_t row = 0; next_hash(&j->told->authority.ballots.texts, &row, l.hash);) {
        SL_AUTO_FREE(journal_order) *m = NULL;
        SL_TRY(sl_motion_get(j, l.hash, &m, err));
        if (m == NULL)
            continue;
        l.claimed = m->claimed;
        l.epoch = m->is.epoch;
        l.holds = m->holds;
        SL_TRY(sl_table_add(&list, &l, err));
    }
    SL_TRY(sl_table_sort(&list, newest_first, NULL, err));
    for (size_t i = 0; i < list.count; i++) {
        SL_AUTO_FREE(journal_order) *m = NULL;
        sl_table_get(&list, i, &l);
        SL_TRY(sl_motion_get(j, l.hash, &m, err));
        if (m != NULL)
            SL_TRY(each(who, m, err));
    }
    return SL_OK;
}

/* ---- the entries that they need ---- */

static bool find_text(const struct sl_ballots *b, const struct sl_tally *t, struct sl_ballot *ret)
{
    const size_t at = sl_ballots_seek(&b->texts, t->motion);

    if (at == b->texts.count)
        return false;
    *ret = sl_ballot_at(&b->texts, at);
    return memcmp(ret->motion, t->motion, sizeof t->motion) == 0;
}

bool sl_journal_lacks_motion(const struct sl_journal *j)
{
    const struct authority *a = &j->told->authority;
    struct sl_ballot text;
    struct sl_tally t;

    for (size_t row = 0; sl_tally_next(&a->ballots, &row, &t);)
        if (!find_text(&a->ballots, &t, &text) && (approvers_in_force(&a->orders, t.by) != 0 ||
                                                   sl_authority_passed_by(&a->orders, t.by) != 0))
            return true;
    return false;
}

void sl_journal_each_ballot(const struct sl_journal *j, void (*each)(void *who, size_t session),
                            void *who)
{
    const struct sl_ballots *b = &j->told->authority.ballots;
    struct sl_ballot row;
    struct sl_tally t;

    for (size_t from = 0, to = 0; sl_tally_next(b, &to, &t); from = to) {
        if (find_text(b, &t, &row))
            each(who, row.session);
        for (; from < to; from++) { /* one copy of each approval: anybody can make more */
            row = sl_ballot_at(&b->approvals, from);
            uint32_t *left = row.verified != 0 ? &t.by[__builtin_ctz(row.verified)] : NULL;
            if (left == NULL || (*left >> row.trustee & 1) == 0)
                continue;
            *left &= ~(1u << row.trustee);
            each(who, row.session);
        }
    }
}
