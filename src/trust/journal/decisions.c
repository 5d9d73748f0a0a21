/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up whether the administrator has accepted or rejected an entry or a roll of a revoked or
 * unknown key. Only trusted decisions count (DEED-31).
 */
#include "journal/decisions.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"

bool sl_decision_is_by_untrusted_key(const struct sl_journal_entry *e)
{
    return !e->malformed && (e->trust == SL_TRUST_REVOKED || e->trust == SL_TRUST_UNKNOWN_AUTHOR);
}

bool sl_decision_is_cancellable_change(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    if (e->kind == SL_ENTRY_REVOKED)
        return !sl_authority_was_ever_admin(j, sl_journal_entry_row(j, e).other.subject_key, alias);
    return e->kind == SL_ENTRY_AUTHOR || e->kind == SL_ENTRY_TRUSTED ||
           e->kind == SL_ENTRY_DECISION || e->kind == SL_ENTRY_KEEPER ||
           e->kind == SL_ENTRY_MOVED || e->kind == SL_ENTRY_LOCKER || e->kind == SL_ENTRY_NEXT_SET;
}

/* ---- marking the entries ---- */

#define UNDECIDED_YES ((enum sl_decision)0) /* never stored */

struct decision {
    uint8_t kind;                     /* enum sl_decision */
    uint8_t subject[SL_SHA256_BYTES]; /* an entry's hash, a key, or zeros for all unknown keys */
};
struct decisions { /* sorted */
    struct decision *at;
    size_t count;
};

static int compare_decisions(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct decision));
}

static struct decision make_decision(enum sl_decision kind, const uint8_t *subject)
{
    struct decision d = { .kind = (uint8_t)kind };

    if (kind != SL_DECISION_REJECT_UNKNOWN)
        memcpy(d.subject, subject, sizeof d.subject);
    return d;
}

static bool has_decision(const struct decisions *all, enum sl_decision kind, const uint8_t *subject)
{
    const struct decision d = make_decision(kind, subject);

    return bsearch(&d, all->at, all->count, sizeof d, compare_decisions) != NULL;
}

/* A revocation cancels an administrator's session by listing it up to its first change. */
static bool is_session_cancelled(const struct sl_journal *j, const struct sl_journal_session *s)
{
    struct sl_journal_walk w = sl_journal_begin_session_walk(j, s->index);
    struct sl_journal_entry e;

    while (s->role == SL_ROLE_ADMIN && s->trusted_below > 0 && sl_journal_walk_next(&w, &e))
        if (sl_decision_is_cancellable_change(j, &e))
            return e.number == s->trusted_below;
    return false;
}

/* A decision on a part is about that roll. One on another entry also covers what the same run
 * wrote: a No all of it, and a Yes the testimony entries up to that one. */
static void mark_session(struct sl_journal *j, const struct decisions *all,
                         const struct sl_journal_session *s)
{
    const bool closed =
        has_decision(all, SL_DECISION_REJECT_KEY, s->summary.author) ||
        (s->role == 0 && has_decision(all, SL_DECISION_REJECT_UNKNOWN, s->summary.author));
    bool rejected = is_session_cancelled(j, s);
    uint64_t accepted_below = 0;
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, s->index);
         sl_journal_walk_next(&w, &e);) {
        if (e.unread || e.kind == SL_ENTRY_PART || !sl_decision_is_by_untrusted_key(&e))
            continue;
        const union entry_row row = sl_journal_entry_row(j, &e);
        rejected |= has_decision(all, SL_DECISION_REJECT, row.link.hash);
        if (e.kind == SL_ENTRY_TESTIMONY && has_decision(all, SL_DECISION_ACCEPT, row.link.hash))
            accepted_below = e.number + 1;
    }
    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, s->index);
         sl_journal_walk_next(&w, &e);) {
        if (e.unread || !sl_decision_is_by_untrusted_key(&e))
            continue;
        const bool has_no =
            e.kind == SL_ENTRY_PART
                ? has_decision(all, SL_DECISION_REJECT, sl_journal_entry_row(j, &e).link.hash)
                : rejected;
        if (e.kind == SL_ENTRY_TESTIMONY && e.number < accepted_below)
            e.decision = SL_ACCEPTED;
        else if (closed || has_no ||
                 !sl_journal_role_may_write(s->role != 0 ? s->role : SL_ROLE_CAPTURE, e.kind))
            e.decision = SL_REJECTED;
        else
            e.decision = SL_UNDECIDED;
        sl_journal_update_entry(j, &e);
    }
}

static bool is_trusted_decision(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_DECISION && e->trust == SL_TRUST_YES;
}

static void add_trusted_decisions(const struct sl_journal *j, bool with_former_rejections,
                                  struct decisions *all)
{
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_entry_fields *f = j->control.at[i].fields;
        if (is_trusted_decision(&j->control.at[i]) &&
            (with_former_rejections || !f->author.revoked || f->decision == SL_DECISION_ACCEPT))
            all->at[all->count++] =
                make_decision(f->decision, f->decision == SL_DECISION_REJECT_KEY ? f->subject_key
                                                                                 : f->subject_hash);
    }
    qsort(all->at, all->count, sizeof *all->at, compare_decisions);
}

static bool is_entry_undecided(const struct sl_journal *j, size_t index)
{
    return index < j->entry_count && sl_journal_entry_at(j, index).decision == SL_UNDECIDED;
}

/* A former administrator may have corrected a No. While that Yes is undecided, so is its subject,
 * unless the present administrator rejects it. */
static void reopen_sessions_with_undecided_yes(struct sl_journal *j, struct decisions *all)
{
    all->count = 0;
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->fields->decision == SL_DECISION_ACCEPT && is_entry_undecided(j, e->index))
            all->at[all->count++] = make_decision(UNDECIDED_YES, e->fields->subject_hash);
    }
    for (size_t i = 0; i < j->tables->range_count; i++) {
        const struct trusted_range *r = &j->tables->ranges[i];
        if (r->accepted_later && is_entry_undecided(j, sl_journal_find_entry(j, r->position.session,
                                                                             r->position.number)))
            all->at[all->count++] = make_decision(UNDECIDED_YES, r->head.hash);
    }
    if (all->count == 0)
        return;
    add_trusted_decisions(j, false, all);
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        struct sl_journal_walk w = sl_journal_begin_session_walk(j, i);
        struct sl_journal_entry e;
        bool named = false;
        while (!named && sl_journal_walk_next(&w, &e))
            named = e.decision != SL_NOTHING_TO_DECIDE &&
                    has_decision(all, UNDECIDED_YES, sl_journal_entry_row(j, &e).link.hash);
        if (named)
            mark_session(j, all, &s);
    }
}

sl_rc sl_decision_mark_entries(struct sl_journal *j, struct sl_err *err)
{
    struct decisions all = { .at = calloc(j->control.count + j->tables->range_count + 1,
                                          sizeof *all.at) };

    SL_TRY(sl_check_alloc(all.at, err));
    add_trusted_decisions(j, true, &all);
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.role == 0 || s.trusted_below < s.entry_count)
            mark_session(j, &all, &s);
    }
    reopen_sessions_with_undecided_yes(j, &all);
    free(all.at);
    for (size_t i = 0; i < j->control.count; i++)
        j->control.at[i].decision = sl_journal_entry_at(j, j->control.at[i].index).decision;
    return sl_journal_io_status(j, err);
}

/* ---- keys and keepers ---- */

bool sl_decision_is_key_closed(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (is_trusted_decision(e) && e->fields->decision == SL_DECISION_REJECT_KEY &&
            sl_journal_same_key(e->fields->subject_key, key))
            return true;
    }
    return false;
}

bool sl_decision_can_pause(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];
    const enum sl_role role = sl_journal_role_of(j, key, alias);

    if (role == SL_ROLE_ADMIN || role == SL_ROLE_TRUSTEE || sl_journal_is_key_revoked(j, key))
        return false;
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (sl_journal_same_key(a->author.key, key) &&
            sl_journal_is_by_valid_admin(j, &a->position) &&
            !sl_journal_session_at(j, a->position.session).revoked)
            return false;
    }
    return true;
}

const struct sl_journal_entry *sl_decision_find_pause(const struct sl_journal *j,
                                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_journal_entry *found = NULL;

    for (size_t i = 0; j != NULL && i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind == SL_ENTRY_REVOKED && e->decision == SL_UNDECIDED &&
            sl_journal_same_key(e->fields->subject_key, key) && sl_entry_has_lower_hash(e, found))
            found = e;
    }
    return found != NULL && sl_decision_can_pause(j, key) ? found : NULL;
}

unsigned sl_decision_count_undecided_keepers(const struct sl_journal *j)
{
    unsigned count = 0;

    for (size_t i = 0; i < j->control.count; i++)
        if (j->control.at[i].kind == SL_ENTRY_KEEPER && j->control.at[i].decision == SL_UNDECIDED)
            count++;
    return count;
}

bool sl_decision_is_keeper_undecided(const struct sl_journal *j)
{
    return j != NULL && j->vault->cancelled != 0 && sl_decision_count_undecided_keepers(j) > 0;
}

/* ---- rolls ---- */

void sl_decision_format_id(const uint8_t hash[SL_SHA256_BYTES], char ret[SL_DECISION_ID_DIGITS + 1])
{
    sl_hex_encode((struct sl_view){ hash, SL_DECISION_ID_DIGITS / 2 }, ret);
    ret[SL_DECISION_ID_DIGITS] = '\0';
}

sl_rc sl_decision_on_roll(const struct sl_journal *j, const struct sl_roll *roll,
                          struct sl_roll_decision *ret, struct sl_err *err)
{
    const struct sl_journal_entry part = sl_journal_roll_part(j, roll, roll->part_count - 1);
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_journal_entry_hash(j, &part, hash, err));
    SL_TRY(sl_journal_io_status(j, err));
    *ret = (struct sl_roll_decision){ .part = part, .rejected = part.decision == SL_REJECTED };
    sl_decision_format_id(hash, ret->id);
    return SL_OK;
}

sl_rc sl_decision_count_undecided_rolls(const struct sl_journal *j, uint64_t *count, size_t *first,
                                        struct sl_err *err)
{
    *count = 0;
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_decision d;
        SL_TRY(sl_decision_on_roll(j, &roll, &d, err));
        if (!d.rejected && ++*count == 1)
            *first = i;
    }
    return SL_OK;
}
