/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the acts and rolls of keys, groups them into items, and orders the items.
 */
#include "journal/key_work.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"

void sl_key_work_clear(struct sl_key_work *work)
{
    free(work->items);
    free(work->acts);
    *work = (struct sl_key_work){ 0 };
}

bool sl_key_set_contains(const struct sl_key_set *keys, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < keys->count; i++)
        if (sl_journal_same_key(keys->at[i], key))
            return true;
    return false;
}

/* ---- acts ---- */

/* Returns an enum sl_work_kind, or -1 if this kind of entry is never an act. */
static int work_kind_of(uint32_t kind)
{
    switch (kind) {
    case SL_ENTRY_REVOKED: return SL_WORK_REVOCATION;
    case SL_ENTRY_LOCKER:
    case SL_ENTRY_LOCKER_NAME: return SL_WORK_LOCKER;
    case SL_ENTRY_KEEPER:
    case SL_ENTRY_MOVED:
    case SL_ENTRY_NEXT_SET: return SL_WORK_KEEPER;
    case SL_ENTRY_AUTHOR: return SL_WORK_INVITATION;
    case SL_ENTRY_TRUSTED:
    case SL_ENTRY_DECISION: return SL_WORK_DECISION;
    case SL_ENTRY_GRANT: return SL_WORK_GRANT;
    case SL_ENTRY_TEXT: return SL_WORK_TEXT;
    case SL_ENTRY_TESTIMONY: return SL_WORK_ENCRYPTED;
    case SL_ENTRY_PART: return SL_WORK_ROLL;
    default: return -1;
    }
}

bool sl_key_work_is_act(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    if (work_kind_of(e->kind) < 0 || e->malformed)
        return false;
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    if (!sl_journal_role_may_write(s.role != 0 ? s.role : SL_ROLE_CAPTURE, e->kind))
        return false;
    /* A grant to its own author gives nobody anything new. */
    return e->kind != SL_ENTRY_GRANT ||
           !sl_journal_same_key(sl_journal_entry_row(j, e).other.subject_key, s.summary.author);
}

static sl_rc add_act(struct sl_journal *j, const struct sl_journal_entry *e, size_t roll,
                     struct sl_key_work *work, struct sl_err *err)
{
    void *array = work->acts;

    SL_TRY(sl_array_grow(&array, work->act_count, &work->act_capacity, sizeof *work->acts, err));
    work->acts = array;
    struct sl_key_act *act = &work->acts[work->act_count++];
    *act = (struct sl_key_act){ .entry = *e,
                                .kind = (enum sl_work_kind)work_kind_of(e->kind),
                                .roll = roll };
    if (e->kind == SL_ENTRY_PART)
        return sl_journal_entry_hash(j, e, act->fields.hash, err);
    act->fields = sl_journal_entry_row(j, e).other;
    return e->kind == SL_ENTRY_TESTIMONY ? sl_key_work_read_testimony(j, act, err) : SL_OK;
}

typedef bool entry_filter_fn(const struct sl_journal *j, const struct sl_journal_entry *e);

static sl_rc add_session_acts(struct sl_journal *j, size_t session, uint64_t last_number,
                              entry_filter_fn *is_wanted, struct sl_key_work *work,
                              struct sl_err *err)
{
    struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
    struct sl_journal_entry e;

    while (sl_journal_walk_next(&w, &e) && e.number <= last_number)
        if (e.kind != SL_ENTRY_PART && is_wanted(j, &e) && sl_key_work_is_act(j, &e))
            SL_TRY(add_act(j, &e, SIZE_MAX, work, err));
    return SL_OK;
}

/* ---- items ---- */

static bool continues_item(const struct sl_key_act *previous, const struct sl_key_act *act)
{
    return act->kind != SL_WORK_ROLL && previous->kind != SL_WORK_ROLL &&
           act->entry.session == previous->entry.session &&
           act->entry.number > previous->entry.number;
}

static sl_rc group_acts(struct sl_key_work *work, struct sl_err *err)
{
    work->count = 0;
    work->items = calloc(work->act_count + 1, sizeof *work->items);
    SL_TRY(sl_check_alloc(work->items, err));
    for (size_t i = 0; i < work->act_count; i++) {
        const struct sl_key_act *act = &work->acts[i];
        if (i == 0 || !continues_item(act - 1, act))
            work->items[work->count++] =
                (struct sl_key_work_item){ .acts = act, .kind = act->kind };
        struct sl_key_work_item *item = &work->items[work->count - 1];
        item->last = act;
        item->kind = act->kind < item->kind ? act->kind : item->kind;
        item->group = item->kind;
    }
    return SL_OK;
}

/* The order must not depend on the order of reading, so that every run shows the same list. */
static int compare_items(const void *a, const void *b)
{
    const struct sl_key_work_item *x = a, *y = b;

    if (x->group != y->group)
        return x->group < y->group ? -1 : 1;
    if (x->seen_since != y->seen_since)
        return x->seen_since > y->seen_since ? -1 : 1;
    if (x->citations != y->citations)
        return x->citations < y->citations ? -1 : 1;
    if (x->acts->entry.claimed_time != y->acts->entry.claimed_time)
        return x->acts->entry.claimed_time > y->acts->entry.claimed_time ? -1 : 1;
    return memcmp(x->last->fields.hash, y->last->fields.hash, SL_SHA256_BYTES);
}

/* ---- after a revocation ---- */

static bool is_undecided(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    (void)j;
    return e->decision == SL_UNDECIDED;
}

static bool is_rejected(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    (void)j;
    return e->decision == SL_REJECTED;
}

/* No answer could give these reviews an effect. */
static void remove_idle_reviews(struct sl_key_work *work)
{
    size_t kept = 0;

    for (size_t i = 0; i < work->act_count; i++)
        if (work->acts[i].kind != SL_WORK_CONSENT && !work->acts[i].void_review)
            work->acts[kept++] = work->acts[i];
    work->act_count = kept;
}

static sl_rc list_untrusted(struct sl_journal *j, entry_filter_fn *is_wanted,
                            struct sl_key_work *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.role == 0 || s.trusted_below < s.entry_count)
            SL_TRY(add_session_acts(j, i, UINT64_MAX, is_wanted, ret, err));
    }
    SL_TRY(sl_key_work_find_withdrawals(j, ret, err));
    remove_idle_reviews(ret);
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_decision d;
        SL_TRY(sl_decision_on_roll(j, &roll, &d, err));
        if (is_wanted(j, &d.part))
            SL_TRY(add_act(j, &d.part, i, ret, err));
    }
    SL_TRY(group_acts(ret, err));
    qsort(ret->items, ret->count, sizeof *ret->items, compare_items);
    return sl_journal_io_status(j, err);
}

sl_rc sl_key_work_list_undecided(struct sl_journal *j, struct sl_key_work *ret, struct sl_err *err)
{
    return list_untrusted(j, is_undecided, ret, err);
}

sl_rc sl_key_work_list_rejected(struct sl_journal *j, struct sl_key_work *ret, struct sl_err *err)
{
    return list_untrusted(j, is_rejected, ret, err);
}

static bool lacks_yes(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return is_undecided(j, e) || is_rejected(j, e);
}

static size_t find_untrusted_roll_ending_with(const struct sl_journal *j,
                                              const struct sl_journal_entry *part)
{
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (sl_journal_roll_part(j, &roll, roll.part_count - 1).index == part->index)
            return i;
    }
    return SIZE_MAX;
}

sl_rc sl_key_work_list_by_entries(struct sl_journal *j, const struct sl_table *entries,
                                  struct sl_key_work *ret, struct sl_err *err)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sl_table_get_number(entries, i));
        SL_TRY(e.kind == SL_ENTRY_PART
                   ? add_act(j, &e, find_untrusted_roll_ending_with(j, &e), ret, err)
                   : add_session_acts(j, e.session, e.number, lacks_yes, ret, err));
    }
    /* An accepted review can only limit consent (DEED-32). */
    for (size_t i = 0; i < ret->act_count; i++)
        if (ret->acts[i].kind == SL_WORK_CONSENT)
            ret->acts[i].kind = SL_WORK_WITHDRAWAL;
    SL_TRY(group_acts(ret, err));
    return sl_journal_io_status(j, err);
}

/* ---- before a revocation ---- */

static bool can_lose_trust(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return e->trust == SL_TRUST_YES &&
           (e->kind != SL_ENTRY_REVOKED || sl_decision_is_cancellable_change(j, e));
}

/* Unseen work comes first. For an administrator, the kind matters more: a thief's invitation must
 * not be hidden behind withdrawals of consent, statements or footage. */
static unsigned choose_group(const struct sl_key_work_item *item, bool by_admin)
{
    const unsigned rank = item->kind == SL_WORK_ROLL ? 2u : item->kind > SL_WORK_DECISION ? 1u : 0u;

    return by_admin || item->seen_since == INT64_MAX ? rank : rank + 3u;
}

sl_rc sl_key_work_list_trusted(struct sl_journal *j, const struct sl_key_set *keys,
                               struct sl_key_work *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) seen_since = { 0 };
    SL_AUTO_CLEAR(table) citations = { 0 };
    char alias[SL_ALIAS_MAX + 1];
    const bool by_admin = sl_authority_was_ever_admin(j, keys->at[0], alias);

    for (size_t i = 0; i < j->session_count; i++)
        if (sl_key_set_contains(keys, sl_journal_session_at(j, i).summary.author) &&
            !sl_journal_is_setup_session(j, i))
            SL_TRY(add_session_acts(j, i, UINT64_MAX, can_lose_trust, ret, err));
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const struct sl_journal_entry last = sl_journal_roll_part(j, &roll, roll.part_count - 1);
        if (sl_key_set_contains(keys, sl_journal_session_at(j, last.session).summary.author))
            SL_TRY(add_act(j, &last, i, ret, err));
    }
    SL_TRY(group_acts(ret, err));
    SL_TRY(sl_journal_first_seen_times(j, by_admin ? NULL : keys->at[0], &seen_since, err));
    SL_TRY(sl_journal_count_citations(j, &citations, err));
    for (size_t i = 0; i < ret->count; i++) {
        struct sl_key_work_item *item = &ret->items[i];
        item->seen_since = sl_journal_first_seen_time_of(&seen_since, item->last->entry.session);
        sl_table_get(&citations, item->last->entry.session, &item->citations);
        item->group = choose_group(item, by_admin);
    }
    qsort(ret->items, ret->count, sizeof *ret->items, compare_items);
    return sl_journal_io_status(j, err);
}

bool sl_key_work_accepts_admins_work(const struct sl_journal *j, const struct sl_key_act *act)
{
    char alias[SL_ALIAS_MAX + 1];

    return act->entry.kind == SL_ENTRY_TRUSTED &&
           sl_authority_was_ever_admin(j, act->fields.subject_key, alias);
}

static sl_rc add_accepted_acts(struct sl_journal *j, const struct sl_key_act *yes,
                               struct sl_key_work *work, struct sl_err *err)
{
    for (size_t i = 0; i < j->tables->range_count; i++) {
        const struct trusted_range *r = &j->tables->ranges[i];
        if (r->position.session != yes->entry.session || r->position.number != yes->entry.number)
            continue;
        const size_t first = sl_journal_first_session_by_key(j, r->head.session);
        for (size_t at = first < j->session_count ? first + 1 : 0; at > 0;
             at = sl_journal_session_at(j, at - 1).next_same_key)
            SL_TRY(add_session_acts(j, at - 1, r->head.number - 1, can_lose_trust, work, err));
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_key_work_add_effective_acts(struct sl_journal *j, const struct sl_key_work_item *item,
                                     struct sl_key_work *work, struct sl_err *err)
{
    for (const struct sl_key_act *act = item->acts; act <= item->last; act++)
        SL_TRY(act->entry.trust == SL_TRUST_YES && sl_key_work_accepts_admins_work(j, act)
                   ? add_accepted_acts(j, act, work, err)
                   : add_act(j, &act->entry, act->roll, work, err));
    return SL_OK;
}
