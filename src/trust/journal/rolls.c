/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles rolls from their parts. Each part names the entry of the previous part, so a roll is a
 * chain. A machine restored from a snapshot can fork the chain; the branch that completes the roll
 * is then shown, or else the longer one. Where a part is missing, the chain goes on with the same
 * author's earlier parts. Entries by a revoked or unknown key form separate rolls, so they cannot
 * affect the others.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/internal.h"
#include "journal/missing_parts.h"

#define RESUMED_SESSIONS_MAX 16u /* that are followed to choose between forks (PART-25) */

bool sl_journal_is_usable_part(const struct sl_journal_entry *e, bool include_untrusted)
{
    return e->kind == SL_ENTRY_PART &&
           (e->trust == SL_TRUST_YES || (include_untrusted && sl_decision_is_by_untrusted_key(e)));
}

static bool has_parts_by_untrusted_keys(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.trust != SL_TRUST_YES && sl_journal_is_usable_part(&e, true))
            return true;
    }
    return false;
}

/* A part, with the fields that place it in its roll's chain. */
struct part_link {
    struct sl_id roll;
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES], previous_part[SL_SHA256_BYTES];
    uint32_t entry, session, pack_count;
    int16_t locker;
    uint8_t trust;
    bool last;
    bool linked;   /* an unbroken chain leads from the roll's first part to this one */
    bool in_chain; /* it is one of the roll's parts */
};

/* The range of one roll's parts in the sorted table of all parts. */
struct roll_span {
    struct sl_table *all;
    size_t from, to;
};

static struct part_link part_link_at(struct roll_span s, size_t i)
{
    struct part_link l;

    sl_table_get(s.all, i, &l);
    return l;
}

static int compare_by_roll_then_number(const void *a, const void *b, void *unused)
{
    const struct part_link *x = a, *y = b;
    const int cmp = memcmp(x->roll.bytes, y->roll.bytes, sizeof x->roll.bytes);

    (void)unused;
    if (cmp != 0)
        return cmp;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    return memcmp(x->hash, y->hash, sizeof x->hash);
}

/* Returns the index of the part that part `i` names as its predecessor, or s.to if it is missing.
 * The search starts at i - 1, which is usually the right one. */
static size_t find_previous_part(struct roll_span s, size_t i)
{
    const struct part_link l = part_link_at(s, i);
    struct part_link wanted = { .roll = l.roll, .number = l.number - 1 };

    memcpy(wanted.hash, l.previous_part, sizeof wanted.hash);
    for (size_t from = s.from, to = i, middle = i - 1; from < to; middle = from + (to - from) / 2) {
        const struct part_link candidate = part_link_at(s, middle);
        const int cmp = compare_by_roll_then_number(&candidate, &wanted, NULL);
        if (cmp == 0)
            return middle;
        if (cmp < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return s.to;
}

static void mark_linked_parts(struct roll_span s)
{
    for (size_t i = s.from; i < s.to; i++) {
        struct part_link l = part_link_at(s, i);
        const size_t previous = l.number > 0 ? find_previous_part(s, i) : s.to;
        l.linked = l.number == 0 || (previous < s.to && part_link_at(s, previous).linked);
        sl_table_set(s.all, i, &l);
    }
}

/* Returns the highest number of keepers that a verdict reports as verified, for the roll whose last
 * part is `end`. Only verdicts with the same trust status as that part count. */
static int max_verified_keepers_in_verdicts(const struct sl_journal *j, struct part_link end)
{
    struct verdict v;
    int max = 0;

    for (size_t i = sl_journal_seek_first_verdict_on_part(j, end.hash);
         sl_journal_get_verdict(j, end.hash, i, &v); i++) {
        int verified = __builtin_popcount(v.body.verified);
        if (v.entry.trust == end.trust && verified > max)
            max = verified;
    }
    return max;
}

static bool same_author_and_locker(const struct sl_journal *j, struct part_link a,
                                   struct part_link b)
{
    return a.locker == b.locker &&
           sl_journal_same_key(sl_journal_session_at(j, a.session).summary.author,
                               sl_journal_session_at(j, b.session).summary.author);
}

/* A complete chain is best, then one with a last part, then one verified at more keepers. */
static int rank_chain_end(const struct sl_journal *j, struct part_link end)
{
    if (!end.last)
        return 0;
    return 1 + max_verified_keepers_in_verdicts(j, end) +
           (end.linked ? 1 + (int)SL_KEEPERS_MAX : 0);
}

/* Returns the index of the part that ends the roll (PART-19). `trusted` selects whether that part
 * must be trusted or untrusted; the span has at least one of that kind. */
static size_t find_end_of_best_part_chain(const struct sl_journal *j, struct roll_span s,
                                          bool trusted)
{
    size_t first = s.from, best = s.from;
    int best_rank = -1;

    while (first + 1 < s.to && (part_link_at(s, first).trust == SL_TRUST_YES) != trusted)
        first++;
    for (size_t i = s.to; i-- > first;) {
        const struct part_link l = part_link_at(s, i);
        if ((l.trust == SL_TRUST_YES) != trusted || (!l.last && best_rank >= 0))
            continue;
        const int rank = rank_chain_end(j, l);
        if (rank > best_rank &&
            (l.linked || same_author_and_locker(j, l, part_link_at(s, first)))) {
            best = i;
            best_rank = rank;
        }
    }
    return best;
}

/* Returns how many resumptions lead from session `later` back to `earlier`, up to the limit. */
static unsigned count_resumptions(const struct sl_journal *j, size_t later, size_t earlier)
{
    for (unsigned steps = 0; steps <= RESUMED_SESSIONS_MAX && later < j->session_count; steps++) {
        if (later == earlier)
            return steps;
        later = sl_journal_find_session_resumed_by(j, later);
    }
    return RESUMED_SESSIONS_MAX + 1;
}

/* The predecessor of part `after` is missing. Returns the index of the part with which the chain
 * goes on, or s.to (PART-25). A part with the missing one's number is on another branch. */
static size_t find_part_before_gap(const struct sl_journal *j, struct roll_span s, size_t after)
{
    const struct part_link next = part_link_at(s, after);
    size_t best = s.to;
    unsigned best_steps = 0;

    for (size_t i = after; i-- > s.from;) {
        const struct part_link l = part_link_at(s, i);
        if (best < s.to && l.number < part_link_at(s, best).number)
            break;
        if (next.number - l.number < 2 || !same_author_and_locker(j, l, next))
            continue;
        const unsigned steps = count_resumptions(j, next.session, l.session);
        if (best == s.to || steps < best_steps) {
            best = i;
            best_steps = steps;
        }
    }
    return best;
}

/* Appends the roll's parts to the journal's table of parts. Sets *has_gap if a part before its
 * newest one is missing. */
static sl_rc collect_roll_parts(struct sl_journal *j, struct roll_span s, struct sl_roll *roll,
                                bool *has_gap, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) backwards = sl_table_new_numbers(j->pager);
    size_t i = find_end_of_best_part_chain(j, s, !roll->revoked);
    const struct part_link end = part_link_at(s, i);

    while (i < s.to) {
        struct part_link l = part_link_at(s, i);
        SL_TRY(sl_table_add_number(&backwards, l.entry, err));
        roll->packs += l.pack_count;
        l.in_chain = true;
        sl_table_set(s.all, i, &l);
        if (l.number == 0)
            break;
        const size_t previous = find_previous_part(s, i);
        i = previous < s.to ? previous : find_part_before_gap(j, s, i);
    }
    *has_gap = backwards.count - 1 < end.number;
    roll->has_last_part = end.last;
    roll->complete = end.last && !*has_gap;
    roll->first_part = j->tables->parts.count;
    roll->part_count = backwards.count;
    for (size_t n = backwards.count; n-- > 0;)
        SL_TRY(sl_table_add_number(&j->tables->parts, sl_table_get_number(&backwards, n), err));
    return SL_OK;
}

/* Nobody sees such a part, but it could join the roll when another part is lost. So a revocation
 * must not keep it. */
static void flag_stray_parts(struct sl_journal *j, struct roll_span s)
{
    for (size_t i = s.from; i < s.to; i++) {
        const struct part_link l = part_link_at(s, i);
        if (l.in_chain || l.linked)
            continue;
        struct sl_journal_entry e = sl_journal_entry_at(j, l.entry);
        e.stray = true;
        sl_journal_update_entry(j, &e);
    }
}

sl_rc sl_journal_set_roll_totals(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err)
{
    const struct sl_journal_entry last = sl_journal_roll_part(j, r, r->part_count - 1);
    struct sl_part_fields fields;

    SL_TRY(sl_journal_part_fields(j, &last, &fields, err));
    r->files = r->complete ? fields.body.files : 0;
    r->bytes = r->complete ? fields.body.bytes : 0;
    memcpy(r->last_part_hash, fields.hash, sizeof r->last_part_hash);
    return SL_OK;
}

static sl_rc assemble_roll(struct sl_journal *j, struct roll_span s, bool revoked,
                           struct sl_table *to, struct sl_err *err)
{
    struct sl_roll r = { .revoked = revoked };
    struct sl_part_fields fields;
    bool has_gap = false;

    mark_linked_parts(s);
    SL_TRY(collect_roll_parts(j, s, &r, &has_gap, err));
    if (!revoked)
        flag_stray_parts(j, s);
    const struct sl_journal_entry first = sl_journal_roll_part(j, &r, 0);
    SL_TRY(sl_journal_part_fields(j, &first, &fields, err));
    r.locker = first.locker;
    r.id = fields.body.roll;
    r.claimed_time = first.claimed_time;
    r.author = sl_journal_session_at(j, first.session).author;
    memcpy(r.name, fields.body.roll_name, sizeof fields.body.roll_name);
    sl_journal_roll_number(j, first.session, r.number);
    SL_TRY(sl_journal_set_roll_totals(j, &r, err));
    if (has_gap)
        SL_TRY(sl_missing_parts_mark_gap(j, &r, err));
    else
        (void)sl_journal_set_latest_verdict_on_roll(j, &r);
    return sl_table_add(to, &r, err);
}

static sl_rc collect_readable_parts(const struct sl_journal *j, bool include_untrusted,
                                    struct sl_table *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        struct sl_part_fields fields;
        if (!e.readable || !sl_journal_is_usable_part(&e, include_untrusted))
            continue;
        SL_TRY(sl_journal_part_fields(j, &e, &fields, err));
        struct part_link l = { .roll = fields.body.roll,
                               .number = fields.body.number,
                               .entry = e.index,
                               .session = e.session,
                               .locker = e.locker,
                               .pack_count = e.pack_count,
                               .trust = e.trust,
                               .last = fields.body.last };
        memcpy(l.hash, fields.hash, sizeof fields.hash);
        memcpy(l.previous_part, fields.body.previous_part, sizeof fields.body.previous_part);
        SL_TRY(sl_table_add(ret, &l, err));
    }
    return sl_table_sort(ret, compare_by_roll_then_number, NULL, err);
}

/* With `revoked`, this adds only the rolls that have an untrusted part. */
static sl_rc assemble_readable_rolls(struct sl_journal *j, bool revoked, struct sl_table *to,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(table) all = sl_table_new(j->pager, sizeof(struct part_link));

    SL_TRY(collect_readable_parts(j, revoked, &all, err));
    for (struct roll_span s = { &all, 0, 0 }; s.from < all.count; s.from = s.to) {
        const struct sl_id roll = part_link_at(s, s.from).roll;
        bool include = !revoked;
        for (; s.to < all.count; s.to++) {
            const struct part_link l = part_link_at(s, s.to);
            if (!sl_id_equal(&l.roll, &roll))
                break;
            include |= l.trust != SL_TRUST_YES;
        }
        SL_TRY(sl_journal_io_status(j, err));
        if (include)
            SL_TRY(assemble_roll(j, s, revoked, to, err));
    }
    return SL_OK;
}

/* ---- sorting and naming rolls ---- */

/* Rolls of one name are sorted by time, so that "A001~2" is the one that was started second. */
static int compare_by_name_then_age(const void *a, const void *b, void *unused)
{
    const struct sl_roll *x = a, *y = b;
    int cmp = x->locker - y->locker;

    (void)unused;
    if (cmp == 0)
        cmp = strcmp(x->name, y->name);
    /* Untrusted rolls come last, so that a thief cannot change the suffix ("~2") of a trusted
     * roll. */
    if (cmp == 0 && x->revoked != y->revoked)
        return x->revoked ? 1 : -1;
    if (cmp == 0 && x->claimed_time != y->claimed_time)
        cmp = x->claimed_time < y->claimed_time ? -1 : 1;
    return cmp != 0 ? cmp : memcmp(x->id.bytes, y->id.bytes, sizeof x->id.bytes);
}

sl_rc sl_journal_append_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err)
{
    SL_TRY(sl_table_add(&j->tables->rolls, r, err));
    ++*(r->revoked ? &j->revoked_count : r->locker < 0 ? &j->locked_count : &j->roll_count);
    return SL_OK;
}

/* Appends either the trusted or the revoked rolls to the journal. A second roll named A001 does not
 * replace the first: it is called A001~2. */
static sl_rc append_rolls_with_unique_names(struct sl_journal *j, const struct sl_table *sorted,
                                            bool revoked, struct sl_err *err)
{
    struct sl_roll first = { .locker = -1 };

    for (size_t i = 0, number = 1; i < sorted->count; i++, number++) {
        struct sl_roll r;
        sl_table_get(sorted, i, &r);
        if (r.locker != first.locker || strcmp(r.name, first.name) != 0) {
            first = r;
            number = 1;
        }
        if (number > 1)
            (void)snprintf(r.name, sizeof r.name, "%.*s~%u", (int)SL_ALIAS_MAX, first.name,
                           (unsigned)number);
        if (r.revoked == revoked)
            SL_TRY(sl_journal_append_roll(j, &r, err));
    }
    return SL_OK;
}

sl_rc sl_journal_assemble_rolls(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) readable = sl_table_new(j->pager, sizeof(struct sl_roll));
    const bool revoked = has_parts_by_untrusted_keys(j);

    SL_TRY(sl_journal_build_verdict_index(j, err));
    SL_TRY(assemble_readable_rolls(j, false, &readable, err));
    if (revoked)
        SL_TRY(assemble_readable_rolls(j, true, &readable, err));
    SL_TRY(sl_table_sort(&readable, compare_by_name_then_age, NULL, err));
    SL_TRY(append_rolls_with_unique_names(j, &readable, false, err));
    SL_TRY(sl_journal_assemble_locked_rolls(j, false, err));
    if (revoked) {
        SL_TRY(append_rolls_with_unique_names(j, &readable, true, err));
        SL_TRY(sl_journal_assemble_locked_rolls(j, true, err));
    }
    SL_TRY(sl_missing_parts_mark_lost_ends(j, err));
    sl_table_clear(&j->tables->verdicts);
    return SL_OK;
}

sl_rc sl_journal_filter_rolls(struct sl_journal *j, sl_roll_filter_fn *filter, void *ctx,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(table) kept = sl_table_new(j->pager, sizeof(struct sl_roll));
    struct sl_roll r;

    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        r = sl_journal_roll_at(j, i);
        if ((r.locker < 0 && !r.revoked) || filter(j, &r, ctx))
            SL_TRY(sl_table_add(&kept, &r, err));
    }
    sl_table_clear(&j->tables->rolls);
    j->roll_count = j->locked_count = j->revoked_count = 0;
    for (size_t i = 0; i < kept.count; i++) {
        sl_table_get(&kept, i, &r);
        SL_TRY(sl_journal_append_roll(j, &r, err));
    }
    return sl_journal_io_status(j, err);
}

/* ---- looking up rolls ---- */

size_t sl_journal_trusted_roll_count(const struct sl_journal *j)
{
    return j->roll_count + j->locked_count;
}

size_t sl_journal_total_roll_count(const struct sl_journal *j)
{
    return j->tables->rolls.count;
}

struct sl_roll sl_journal_roll_at(const struct sl_journal *j, size_t index)
{
    struct sl_roll r;

    sl_table_get(&j->tables->rolls, index, &r);
    r.index = index;
    r.author = r.author != NULL ? r.author : "";
    return r;
}

struct sl_journal_entry sl_journal_roll_part(const struct sl_journal *j, const struct sl_roll *roll,
                                             size_t number)
{
    return sl_journal_entry_at(j,
                               sl_table_get_number(&j->tables->parts, roll->first_part + number));
}

size_t sl_journal_seek_roll(const struct sl_journal *j, int locker, struct sl_view name,
                            bool skip_matches)
{
    size_t from = 0, to = j->roll_count;

    while (from < to) {
        struct sl_roll r = sl_journal_roll_at(j, from + (to - from) / 2);
        /* The rolls were sorted without the suffix, so "A001~2" comes before "A0010". */
        r.name[strcspn(r.name, "~")] = '\0';
        const int cmp = r.locker != locker ? r.locker - locker
                                           : strncmp(r.name, (const char *)name.at, name.len);
        if (cmp < 0 || (skip_matches && cmp == 0))
            from = r.index + 1;
        else
            to = r.index;
    }
    return from;
}

static bool find_roll_in_range(const struct sl_journal *j, size_t from, size_t to, int locker,
                               struct sl_view name, struct sl_roll *ret)
{
    for (size_t i = from; i < to; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        if (r.locker != locker || !sl_view_is(name, r.name))
            continue;
        *ret = r;
        return true;
    }
    return false;
}

bool sl_journal_find_roll(const struct sl_journal *j, int locker, struct sl_view name,
                          struct sl_roll *ret)
{
    if (name.len > 2 && memchr(name.at, '~', name.len) == name.at + name.len - 2 &&
        name.at[name.len - 1] == '1')
        name.len -= 2;
    return find_roll_in_range(j, 0, j->roll_count, locker, name, ret) ||
           find_roll_in_range(j, sl_journal_trusted_roll_count(j), sl_journal_total_roll_count(j),
                              locker, name, ret);
}
