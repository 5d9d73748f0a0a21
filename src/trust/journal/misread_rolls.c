/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the entries that mark a roll as misread (docs/format/misread.md).
 */
#include <string.h>

#include "journal/decisions.h"
#include "journal/internal.h"

struct mark_row {
    uint8_t key[SL_SHA256_BYTES]; /* the hash of a part, or a roll's id followed by zeros */
    size_t entry;
};

static struct mark_row make_misread_index_row(const uint8_t *key, size_t bytes, size_t entry)
{
    struct mark_row m = { .entry = entry };

    memcpy(m.key, key, bytes);
    return m;
}

static int compare_by_key(const void *a, const void *b, void *)
{
    const struct mark_row *x = a, *y = b;

    return memcmp(x->key, y->key, sizeof x->key);
}

static sl_rc index_misread_marks(const struct sl_journal *j, struct sl_table *ret,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind != SL_ENTRY_MISREAD || e.malformed)
            continue;
        const struct sl_misread_mark m = sl_journal_entry_row(j, &e).misread.mark;
        const struct mark_row rows[] = { make_misread_index_row(m.last_part, sizeof m.last_part, i),
                                         make_misread_index_row(m.roll.bytes, sizeof m.roll.bytes,
                                                                i) };
        SL_TRY(sl_table_add_rows(ret, rows, 2, err));
    }
    return sl_table_sort(ret, compare_by_key, NULL, err);
}

static bool is_same_author(const struct sl_journal *j, size_t session, size_t other)
{
    return sl_journal_same_key(sl_journal_session_at(j, session).summary.author,
                               sl_journal_session_at(j, other).summary.author);
}

/* A revoked key's "misread" mark applies while one of that key's rolls is undecided, because the
 * mark may be older than the revocation (MISREAD-7). A thief's mark does little harm: it affects no
 * roll that was safe to format, and ends once the administrator has decided. */
static bool untrusted_misread_mark_still_counts(const struct sl_journal *j,
                                                const struct sl_journal_entry *mark,
                                                const struct sl_roll *roll)
{
    const unsigned verified =
        (unsigned)__builtin_popcount(roll->verified_keepers | roll->read_back);

    if (!sl_decision_is_by_untrusted_key(mark) ||
        (roll->declared_flags == SL_VERDICT_ALL && verified > j->vault->need))
        return false;
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        const struct sl_journal_entry last = sl_journal_roll_part(j, &other, other.part_count - 1);
        if (is_same_author(j, mark->session, last.session) && last.decision == SL_UNDECIDED)
            return true;
    }
    return false;
}

/* A "misread" mark counts only if its author wrote the roll's last part. An untrusted mark normally
 * applies only to a roll that is untrusted for the same reason (MISREAD-3). */
static bool is_valid_mark_by_roll_author(const struct sl_journal *j,
                                         const struct sl_journal_entry *mark,
                                         const struct sl_roll *roll)
{
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);

    return is_same_author(j, mark->session, last.session) &&
           (mark->trust == SL_TRUST_YES || mark->trust == last.trust ||
            untrusted_misread_mark_still_counts(j, mark, roll));
}

/* A "misread" mark is ignored if a later run read the whole card again, and found that it matches
 * the roll (MISREAD-4). */
static bool is_misread_refuted_by_later_read(const struct sl_journal *j,
                                             const struct sl_journal_entry *mark,
                                             const struct sl_roll *roll)
{
    if (!roll->has_verdict || (roll->declared_flags & SL_VERDICT_READS_AGREE) == 0)
        return false;
    size_t session = sl_journal_entry_at(j, roll->verdict).session;
    for (size_t steps = 0; session < j->session_count && steps < j->session_count; steps++) {
        session = sl_journal_find_session_resumed_by(j, session);
        if (session == mark->session)
            return true;
    }
    return false;
}

static void flag_roll_if_validly_marked_misread(const struct sl_journal *j,
                                                const struct sl_table *marks,
                                                struct mark_row wanted, struct sl_roll *roll)
{
    for (size_t i = sl_table_lower_bound(marks, &wanted, compare_by_key, NULL); i < marks->count;
         i++) {
        char number[SL_ROLL_NUMBER_TEXT];
        struct mark_row m;
        sl_table_get(marks, i, &m);
        if (compare_by_key(&m, &wanted, NULL) != 0)
            return;
        const struct sl_journal_entry e = sl_journal_entry_at(j, m.entry);
        if (!is_valid_mark_by_roll_author(j, &e, roll) ||
            is_misread_refuted_by_later_read(j, &e, roll))
            continue;
        roll->misread = true;
        sl_journal_roll_number(j, e.session, number);
        if (strcmp(number, roll->number) != 0)
            memcpy(roll->successor, number, sizeof number);
    }
}

sl_rc sl_journal_flag_misread_rolls(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) marks = sl_table_new(j->pager, sizeof(struct mark_row));

    SL_TRY(index_misread_marks(j, &marks, err));
    for (size_t i = 0; marks.count > 0 && i < sl_journal_total_roll_count(j); i++) {
        struct sl_roll roll = sl_journal_roll_at(j, i);
        const struct sl_journal_entry last = sl_journal_roll_part(j, &roll, roll.part_count - 1);
        struct mark_row by_hash = { 0 };
        SL_TRY(sl_journal_entry_hash(j, &last, by_hash.key, err));
        flag_roll_if_validly_marked_misread(j, &marks, by_hash, &roll);
        /* Also match by roll id, because the part that the mark names may be at an unreachable
         * keeper. */
        if (roll.locker >= 0)
            flag_roll_if_validly_marked_misread(
                j, &marks, make_misread_index_row(roll.id.bytes, sizeof roll.id.bytes, 0), &roll);
        if (roll.misread)
            sl_table_set(&j->tables->rolls, i, &roll);
    }
    return sl_journal_io_status(j, err);
}

void sl_journal_flag_roll_as_withheld(struct sl_journal *j, size_t index)
{
    struct sl_roll roll = sl_journal_roll_at(j, index);

    roll.withheld = true;
    sl_table_set(&j->tables->rolls, index, &roll);
}
