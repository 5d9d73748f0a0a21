/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles rolls from their parts. Each part names the entry of the previous part, so a roll is a
 * chain. A machine restored from a snapshot can fork the chain; the branch that completes the roll
 * is then shown, or else the longer one. Entries by a revoked or unknown key form separate rolls,
 * so they cannot affect the others.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/internal.h"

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
    uint32_t entry, pack_count;
    uint8_t trust;
    bool last;
    bool orphaned; /* no unbroken chain leads from the roll's first part to this one */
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

/* Returns whether an unbroken chain leads from part 0 to the part at `end`. The parts of a broken
 * chain are marked, so that later calls do not follow them again. */
static bool trace_to_first_part(struct roll_span s, size_t end)
{
    for (size_t i = end; i < s.to; i = find_previous_part(s, i)) {
        const struct part_link l = part_link_at(s, i);
        if (l.orphaned)
            break;
        if (l.number == 0)
            return true;
    }
    for (size_t i = end; i < s.to; i = find_previous_part(s, i)) {
        struct part_link l = part_link_at(s, i);
        if (l.orphaned)
            break;
        l.orphaned = true;
        sl_table_set(s.all, i, &l);
    }
    return false;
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

/* Returns the index of the last part of the best chain, or s.to if there is no chain. The best is
 * the complete chain with the most verified keepers, or else the longest. `trusted` selects whether
 * its last part must be trusted or untrusted. */
static size_t find_end_of_best_part_chain(const struct sl_journal *j, struct roll_span s,
                                          bool trusted)
{
    size_t best = s.to;

    for (size_t i = s.to; i > s.from; i--) {
        const struct part_link l = part_link_at(s, i - 1);
        if ((l.trust == SL_TRUST_YES) == trusted && l.last && trace_to_first_part(s, i - 1) &&
            (best == s.to || max_verified_keepers_in_verdicts(j, l) >
                                 max_verified_keepers_in_verdicts(j, part_link_at(s, best))))
            best = i - 1;
    }
    if (best < s.to)
        return best;
    for (size_t i = s.to; i > s.from; i--)
        if ((part_link_at(s, i - 1).trust == SL_TRUST_YES) == trusted &&
            trace_to_first_part(s, i - 1))
            return i - 1;
    return s.to;
}

static sl_rc collect_roll_parts(struct sl_journal *j, struct roll_span s, struct sl_roll *roll,
                                struct sl_err *err)
{
    struct sl_table *parts = &j->tables->parts;
    size_t i = find_end_of_best_part_chain(j, s, !roll->revoked);

    if (i == s.to)
        return SL_OK;
    roll->complete = part_link_at(s, i).last;
    roll->first_part = parts->count;
    roll->part_count = (size_t)part_link_at(s, i).number + 1;
    SL_TRY(sl_table_grow_to_row_count(parts, roll->first_part + roll->part_count, err));
    for (size_t left = roll->part_count; left > 0; left--) {
        const struct part_link l = part_link_at(s, i);
        sl_table_set_number(parts, roll->first_part + left - 1, l.entry);
        roll->packs += l.pack_count;
        if (left > 1)
            i = find_previous_part(s, i);
    }
    return SL_OK;
}

sl_rc sl_journal_set_roll_totals(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err)
{
    struct sl_part_fields fields;

    if (r->part_count == 0)
        return SL_OK;
    const struct sl_journal_entry last = sl_journal_roll_part(j, r, r->part_count - 1);
    SL_TRY(sl_journal_part_fields(j, &last, &fields, err));
    r->files = fields.body.files;
    r->bytes = fields.body.bytes;
    memcpy(r->last_part_hash, fields.hash, sizeof r->last_part_hash);
    return SL_OK;
}

static sl_rc assemble_roll(struct sl_journal *j, struct roll_span s, bool revoked,
                           struct sl_table *to, struct sl_err *err)
{
    const struct sl_journal_entry first = sl_journal_entry_at(j, part_link_at(s, s.from).entry);
    struct sl_part_fields fields;

    SL_TRY(sl_journal_part_fields(j, &first, &fields, err));
    struct sl_roll r = { .locker = first.locker,
                         .id = fields.body.roll,
                         .claimed_time = first.claimed_time,
                         .author = sl_journal_session_at(j, first.session).author,
                         .revoked = revoked };
    memcpy(r.name, fields.body.roll_name, sizeof fields.body.roll_name);
    SL_TRY(collect_roll_parts(j, s, &r, err));
    sl_journal_roll_number(
        j, r.part_count > 0 ? sl_journal_roll_part(j, &r, 0).session : first.session, r.number);
    SL_TRY(sl_journal_set_roll_totals(j, &r, err));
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
