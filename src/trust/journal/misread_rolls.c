/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the entries that mark a roll as misread (docs/format/misread.md).
 */
#include <string.h>

#include "journal/decisions.h"
#include "journal/internal.h"

struct mark {
    uint8_t key[SL_SHA256_BYTES]; /* the hash of a part, or a roll's id followed by zeros */
    size_t entry;
};

static struct mark mark_of(const uint8_t *key, size_t bytes, size_t entry)
{
    struct mark m = { .entry = entry };

    memcpy(m.key, key, bytes);
    return m;
}

static int by_key(const void *a, const void *b, void *)
{
    const struct mark *x = a, *y = b;

    return memcmp(x->key, y->key, sizeof x->key);
}

static sl_rc list_marks(const struct sl_journal *j, struct sl_table *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.kind != SL_ENTRY_MISREAD || e.malformed)
            continue;
        const struct sl_misread_mark m = sl_entry_row(j, &e).misread.mark;
        const struct mark rows[] = { mark_of(m.last_part, sizeof m.last_part, i),
                                     mark_of(m.roll.bytes, sizeof m.roll.bytes, i) };
        SL_TRY(sl_table_add_rows(ret, rows, 2, err));
    }
    return sl_table_sort(ret, by_key, NULL, err);
}

static bool is_same_author(const struct sl_journal *j, size_t session, size_t other)
{
    return sl_journal_same_key(sl_session_at(j, session).explained.author,
                               sl_session_at(j, other).explained.author);
}

/* MISREAD-7: the mark may be older than the revocation. If it is a thief's, it affects no safe
 * roll, and ends with the decision that the health asks for. */
static bool counts_until_decided(const struct sl_journal *j, const struct sl_journal_entry *mark,
                                 const struct sl_roll *roll)
{
    const unsigned verified = (unsigned)__builtin_popcount(roll->proved | roll->read_back);

    if (!sl_decision_applies(mark) ||
        (roll->declared_flags == SL_VERDICT_ALL && verified > j->vault->need))
        return false;
    for (size_t i = sl_journal_believed_rolls(j); i < sl_journal_all_rolls(j); i++) {
        const struct sl_roll other = sl_roll_at(j, i);
        if (other.part_count == 0)
            continue;
        const struct sl_journal_entry last = sl_roll_part(j, &other, other.part_count - 1);
        if (is_same_author(j, mark->session, last.session) &&
            sl_decision_on(j, &last, other.last) == SL_UNDECIDED)
            return true;
    }
    return false;
}

/* MISREAD-3 */
static bool is_by_author(const struct sl_journal *j, const struct sl_journal_entry *mark,
                         const struct sl_roll *roll)
{
    const struct sl_journal_entry last = sl_roll_part(j, roll, roll->part_count - 1);

    return is_same_author(j, mark->session, last.session) &&
           (mark->trust == SL_TRUST_YES || mark->trust == last.trust ||
            counts_until_decided(j, mark, roll));
}

/* MISREAD-4: a later run read the whole card again, and found the roll's content. */
static bool is_refuted(const struct sl_journal *j, const struct sl_journal_entry *mark,
                       const struct sl_roll *roll)
{
    if (!roll->has_verdict || (roll->declared_flags & SL_VERDICT_READING) == 0)
        return false;
    size_t session = sl_entry_at(j, roll->verdict).session;
    for (size_t steps = 0; session < j->session_count && steps < j->session_count; steps++) {
        session = sl_journal_session_before(j, session);
        if (session == mark->session)
            return true;
    }
    return false;
}

static void apply_marks(const struct sl_journal *j, const struct sl_table *marks,
                        struct mark wanted, struct sl_roll *roll)
{
    for (size_t i = sl_table_seek(marks, &wanted, by_key, NULL); i < marks->count; i++) {
        char number[SL_ROLL_NUMBER_TEXT];
        struct mark m;
        sl_table_get(marks, i, &m);
        if (by_key(&m, &wanted, NULL) != 0)
            return;
        const struct sl_journal_entry e = sl_entry_at(j, m.entry);
        if (!is_by_author(j, &e, roll) || is_refuted(j, &e, roll))
            continue;
        roll->misread = true;
        sl_journal_number(j, e.session, number);
        if (strcmp(number, roll->number) != 0)
            memcpy(roll->successor, number, sizeof number);
    }
}

sl_rc sl_journal_mark_misread(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) marks = sl_table_new(j->pager, sizeof(struct mark));

    SL_TRY(list_marks(j, &marks, err));
    for (size_t i = 0; marks.count > 0 && i < sl_journal_all_rolls(j); i++) {
        struct sl_roll roll = sl_roll_at(j, i);
        if (roll.part_count == 0)
            continue;
        apply_marks(j, &marks, mark_of(roll.last, sizeof roll.last, 0), &roll);
        if (roll.locker >= 0) /* its newest part may be at an unreachable keeper */
            apply_marks(j, &marks, mark_of(roll.id.bytes, sizeof roll.id.bytes, 0), &roll);
        if (roll.misread)
            sl_table_set(&j->told->rolls, i, &roll);
    }
    return sl_journal_sound(j, err);
}

void sl_roll_withhold(struct sl_journal *j, size_t index)
{
    struct sl_roll roll = sl_roll_at(j, index);

    roll.withheld = true;
    sl_table_set(&j->told->rolls, index, &roll);
}
