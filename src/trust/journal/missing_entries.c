/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts missing entries: those that no keeper returns, although trusted authors, this home's own
 * record or the hash chains show that they exist. It also reports entries that an author saw with
 * different content. That proves nobody guilty, because there is no way to know which side is
 * lying.
 */
#include <stdio.h>

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/untrusted_work.h"

/* ---- messages about missing and conflicting entries ---- */

#define LABEL_BYTES 96u

static const char *format_observer_name(const struct sl_journal *j, size_t seen_by,
                                        char ret[LABEL_BYTES])
{
    char plain[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];

    if (seen_by == SEEN_BY_HOME) {
        (void)snprintf(ret, LABEL_BYTES, "%s", _("this key folder"));
        return ret;
    }
    const char *alias = sl_journal_session_at(j, seen_by).author;
    struct sl_view name = sl_view_of(sl_message_person(alias));
    (void)snprintf(ret, LABEL_BYTES, sl_message_is_first_administrator(alias) ? "%.90s" : "'%.90s'",
                   sl_message_escape(name, plain, sizeof plain));
    return ret;
}

/* Returns the quoted alias of the session's author, or "an unknown author". */
static const char *format_author_name(const struct sl_journal *j, size_t session,
                                      char ret[LABEL_BYTES])
{
    if (session < j->session_count && sl_journal_session_at(j, session).author[0] != '\0')
        return format_observer_name(j, session, ret);
    (void)snprintf(ret, LABEL_BYTES, "%s", _("an unknown author"));
    return ret;
}

static void count_conflicting_entry_version(struct sl_journal *j, size_t session, uint64_t number,
                                            size_t seen_by)
{
    char observer[LABEL_BYTES], author[LABEL_BYTES];

    if (j->disagreements++ > 0)
        return;
    (void)snprintf(j->disagreement_text, sizeof j->disagreement_text,
                   _("%s saw a different version of journal entry %llu by %s than the keepers now "
                     "return: one of the two may be forged"),
                   format_observer_name(j, seen_by, observer), (unsigned long long)number,
                   format_author_name(j, session, author));
}

static void set_first_missing_entry_text(struct sl_journal *j, size_t session, uint64_t entries,
                                         size_t seen_by)
{
    char observer[LABEL_BYTES], author[LABEL_BYTES];
    uint64_t number = 0;

    if (j->missing_text[0] != '\0')
        return;
    if (session == j->session_count) {
        (void)snprintf(
            j->missing_text, sizeof j->missing_text,
            _("%s saw journal entries that no keeper returns: part of the journal is missing"),
            format_observer_name(j, seen_by, observer));
        return;
    }
    while (number < entries && sl_journal_find_entry(j, session, number) < j->entry_count)
        number++;
    if (seen_by == session) /* The session's own later entries prove that this one exists. */
        (void)snprintf(j->missing_text, sizeof j->missing_text,
                       _("journal entry %llu by %s is missing, although later entries exist"),
                       (unsigned long long)number, format_author_name(j, session, author));
    else
        (void)snprintf(j->missing_text, sizeof j->missing_text,
                       _("journal entry %llu by %s is missing, although %s saw it"),
                       (unsigned long long)number, format_author_name(j, session, author),
                       format_observer_name(j, seen_by, observer));
}

/* ---- recording which entries must exist ---- */

/* Records a disagreement if the loaded entry has another hash than the one that was seen. There is
 * nothing to compare if the entry is or was known only from a keeper's listing. */
static sl_rc record_if_head_hash_differs(struct sl_journal *j, size_t session,
                                         const struct sl_session_head *head, size_t seen_by,
                                         struct sl_err *err)
{
    bool name_only = seen_by == SEEN_BY_HOME &&
                     sl_view_is_all_zero((struct sl_view){ head->hash, sizeof head->hash });
    size_t entry = sl_journal_find_entry(j, session, head->number - 1);
    bool same = false;

    if (name_only || entry == j->entry_count || sl_journal_entry_at(j, entry).unread)
        return SL_OK;
    SL_TRY(sl_journal_entry_has_hash(j, entry, head->hash, &same, err));
    if (!same)
        count_conflicting_entry_version(j, session, head->number - 1, seen_by);
    return SL_OK;
}

/* Returns how many entries a session must have, according to its newest trusted entry. Nothing is
 * expected of a session that is unauthorised or contradicts itself, nor of entries after a
 * revocation. */
static uint64_t trusted_chain_length(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);

    return s.trusted && s.newest != SIZE_MAX ? sl_journal_entry_at(j, s.newest).number + 1 : 0;
}

sl_rc sl_journal_expect_entries_up_to_head(struct sl_journal *j, const struct sl_session_head *head,
                                           size_t seen_by, struct sl_err *err)
{
    const struct expected_head new = { *head, seen_by };

    size_t session = sl_journal_session_by_key(j, head->session);
    if (session < j->session_count) {
        SL_TRY(record_if_head_hash_differs(j, session, head, seen_by, err));
        /* Usually the session's own chain already reaches the head that was seen, so nothing more
         * is expected. */
        if (head->number <= trusted_chain_length(j, session))
            return SL_OK;
    }
    return sl_table_add(&j->tables->expected, &new, err);
}

static int compare_by_session(const void *a, const void *b, void *unused)
{
    (void)unused;
    return memcmp(((const struct expected_head *)a)->head.session,
                  ((const struct expected_head *)b)->head.session, SL_SESSION_BYTES);
}

/* Sorts by session. Within a session, the row with the highest count of entries comes first. */
static int compare_by_session_longest_first(const void *a, const void *b, void *unused)
{
    const struct expected_head *x = a, *y = b;
    int cmp = compare_by_session(a, b, unused);

    if (cmp == 0 && x->head.number != y->head.number)
        cmp = x->head.number > y->head.number ? -1 : 1;
    if (cmp == 0 && x->seen_by != y->seen_by)
        cmp = x->seen_by < y->seen_by ? -1 : 1;
    return cmp;
}

/* ---- counting missing entries ---- */

struct expected_count {
    uint64_t entries; /* the number of entries that the session must have */
    /* the session that saw the expected entries; their own session if its later entries prove that
     * they exist */
    size_t seen_by;
};

static void add_to_missing_count(struct sl_journal *j, uint64_t more)
{
    if (__builtin_add_overflow(j->missing, more, &j->missing))
        j->missing = UINT64_MAX;
}

/* Raises a session's expected number of entries to the number that somebody has seen. If no keeper
 * returned the session at all, all those entries count as missing. */
static void raise_expected_entry_count(struct sl_journal *j, const struct expected_head *expected,
                                       struct sl_table *counts)
{
    const size_t session = sl_journal_session_by_key(j, expected->head.session);
    struct expected_count c;

    if (session == j->session_count && sl_journal_is_session_deferred(j, expected->head.session))
        return;
    if (session == j->session_count) {
        add_to_missing_count(j, expected->head.number);
        set_first_missing_entry_text(j, session, expected->head.number, expected->seen_by);
        return;
    }
    sl_table_get(counts, session, &c);
    const struct sl_journal_session s = sl_journal_session_at(j, session);
    uint64_t entries = expected->head.number;
    if (j->tables->index_final && sl_untrusted_work_is_rejected(j, session))
        entries = s.role != 0 ? s.trusted_below : 0;
    if (!s.dropped && entries > c.entries)
        sl_table_set(counts, session, &(struct expected_count){ entries, expected->seen_by });
}

sl_rc sl_journal_recount_missing_entries(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) counts = sl_table_new(j->pager, sizeof(struct expected_count));
    struct sl_table *heads = &j->tables->expected;

    j->missing = 0;
    j->missing_text[0] = '\0';
    for (size_t i = 0; i < j->session_count; i++)
        SL_TRY(
            sl_table_add(&counts, &(struct expected_count){ trusted_chain_length(j, i), i }, err));

    /* Raise each session's expected count to the highest that anybody has seen. */
    SL_TRY(sl_table_sort(heads, compare_by_session_longest_first, NULL, err));
    sl_table_remove_duplicates(heads, compare_by_session, NULL);
    for (size_t i = 0; i < heads->count; i++) {
        struct expected_head expected;
        sl_table_get(heads, i, &expected);
        raise_expected_entry_count(j, &expected, &counts);
    }

    /* Compare the expected counts with the entries that the keepers returned. */
    for (size_t i = 0, next = 0; i < j->session_count; i++) {
        struct expected_count c;
        uint64_t present = 0;
        sl_table_get(&counts, i, &c);
        for (; next < j->entry_count; next++) {
            const struct sorted_entry sorted = sl_journal_sorted_entry_at(j, next);
            if (sorted.session != i)
                break;
            present += sorted.number < c.entries ? 1 : 0;
        }
        if (present >= c.entries)
            continue;
        add_to_missing_count(j, c.entries - present);
        set_first_missing_entry_text(j, i, c.entries, c.seen_by);
    }
    return sl_journal_io_status(j, err);
}
