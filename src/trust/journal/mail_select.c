/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the entries for a journal file. All entries about people, keys and keepers are included.
 * Of a roll's entries, only enough are included for the reader to see that none is missing.
 */
#include <stdlib.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/mail.h"
#include "journal/untrusted_work.h"

/* The size limit for each class of untrusted entries, so that a revoked key cannot make the file
 * too large. */
#define UNTRUSTED_BYTES (512u << 10)

enum trust_class { TRUSTED, UNTRUSTED_MOTIONS, UNTRUSTED_OTHERS };

struct session_time {
    int64_t claimed_time;
    size_t session;
};

struct exporter {
    struct sl_journal *j;
    const struct sl_reporter *reporter;
    struct sl_mail_writer *writer;
    struct sl_journal_mail_counts counts;
    struct sl_journal_buffers buffers;
    enum trust_class current_class;
    size_t limit; /* the content length after which entries of the current class are omitted */
};

/* Untrusted motions and votes have their own size limit, because they count whoever stored them
 * (AUTH-4). */
static enum trust_class get_trust_class(const struct sl_journal_entry *e)
{
    if (sl_untrusted_work_excludes(e))
        return TRUSTED;
    return e->kind == SL_ENTRY_MOTION || e->kind == SL_ENTRY_VOTE ? UNTRUSTED_MOTIONS
                                                                  : UNTRUSTED_OTHERS;
}

static sl_rc add_entry_to_mail_file(struct exporter *exporter, const struct sl_journal_entry *e,
                                    uint32_t skipped, struct sl_err *err)
{
    struct sl_mail_entry entry = { .skipped = skipped };
    struct sl_entry_record record;
    struct sl_session session = { 0 };

    if (get_trust_class(e) != exporter->current_class)
        return SL_OK;
    if (exporter->writer->content.len > exporter->limit) {
        exporter->counts.omitted++;
        return SL_OK;
    }
    SL_TRY(sl_reporter_check_cancelled(exporter->reporter, err));
    sl_rc rc = sl_journal_fetch_full_entry(exporter->j, e, &exporter->buffers.plain, &entry.stored,
                                           &record, &session, err);
    if (sl_mail_omits_body(e->kind))
        entry.stored.body = (struct sl_view){ 0 };
    else if (e->has_body && (e->kind == SL_ENTRY_OPENED || e->kind == SL_ENTRY_BUNDLE))
        /* One byte replaces the bundle, because the file already has the entries that the bundle
         * encloses. */
        entry.stored.body = sl_view_of("-");
    if (rc == SL_OK)
        rc = sl_mail_writer_add(exporter->writer, &entry, err);
    exporter->counts.entries++;
    sl_wipe(&session, sizeof session);
    sl_journal_wipe_plaintext(&exporter->buffers);
    return rc;
}

/* Returns the number of the session's first entry that belongs to a roll, or UINT64_MAX if it has
 * none. */
static uint64_t first_roll_entry_number(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if (sl_mail_is_offload_entry_kind(e.kind))
            return e.number;
    return UINT64_MAX;
}

/* An offload's entry is omitted only if the next entry exists to record the omission, and is
 * equally trusted. The first entry of the roll stays, to prove that the session is an offload
 * (MAIL-6). */
static bool may_omit_offload_entry_from_mail(const struct sl_journal_entry *e,
                                             const struct sl_journal_entry *next,
                                             uint64_t first_roll_entry)
{
    return first_roll_entry != UINT64_MAX && e->number != first_roll_entry &&
           (sl_mail_is_offload_entry_kind(e->kind) || e->kind == SL_ENTRY_OPENED) && next != NULL &&
           next->number == e->number + 1 && get_trust_class(next) == get_trust_class(e);
}

static sl_rc add_session_to_mail_file(struct exporter *exporter, size_t session, struct sl_err *err)
{
    const uint64_t first_roll_entry = first_roll_entry_number(exporter->j, session);
    struct sl_journal_walk w = sl_journal_begin_session_walk(exporter->j, session);
    struct sl_journal_entry next;
    uint32_t skipped = 0;

    for (bool more = sl_journal_walk_next(&w, &next); more;) {
        const struct sl_journal_entry e = next;
        more = sl_journal_walk_next(&w, &next);
        if (may_omit_offload_entry_from_mail(&e, more ? &next : NULL, first_roll_entry)) {
            skipped++;
            continue;
        }
        SL_TRY(add_entry_to_mail_file(exporter, &e, skipped, err));
        skipped = 0;
    }
    return SL_OK;
}

/* The sessions without a rank come last. Their keys may be known to the reader. */
static sl_rc add_untrusted_sessions_by_rank(struct exporter *exporter, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) ranked = { 0 }, added = sl_table_new_numbers(exporter->j->pager);

    exporter->limit = exporter->writer->content.len + UNTRUSTED_BYTES;
    SL_TRY(sl_untrusted_work_list_sessions(exporter->j, &ranked, err));
    SL_TRY(sl_table_grow_to_row_count(&added, exporter->j->session_count, err));
    for (size_t i = 0; i < ranked.count; i++) {
        const size_t session = sl_table_get_number(&ranked, i);
        sl_table_set_number(&added, session, 1);
        SL_TRY(add_session_to_mail_file(exporter, session, err));
    }
    for (size_t i = 0; i < added.count; i++)
        if (sl_table_get_number(&added, i) == 0)
            SL_TRY(add_session_to_mail_file(exporter, i, err));
    return sl_journal_io_status(exporter->j, err);
}

static int compare_by_time(const void *a, const void *b)
{
    const struct session_time *x = a, *y = b;

    if (x->claimed_time != y->claimed_time)
        return x->claimed_time < y->claimed_time ? -1 : 1;
    return (x->session > y->session) - (x->session < y->session);
}

/* Sessions are written in order of time. Sessions of the same period cite nearly the same entries,
 * so they compress well next to each other. */
static sl_rc add_sessions_to_mail_by_time(struct exporter *exporter, struct session_time *sessions,
                                          struct sl_err *err)
{
    const size_t count = exporter->j->session_count;

    for (size_t i = 0; i < count; i++) {
        struct sl_journal_walk w = sl_journal_begin_session_walk(exporter->j, i);
        struct sl_journal_entry first = { 0 };
        (void)sl_journal_walk_next(&w, &first);
        sessions[i] = (struct session_time){ first.claimed_time, i };
    }
    qsort(sessions, count, sizeof *sessions, compare_by_time);
    SL_TRY(sl_journal_buffers_init(&exporter->buffers, err));
    for (exporter->current_class = TRUSTED; exporter->current_class < UNTRUSTED_OTHERS;
         exporter->current_class++) {
        exporter->limit = exporter->current_class == TRUSTED
                              ? SIZE_MAX
                              : exporter->writer->content.len + UNTRUSTED_BYTES;
        for (size_t i = 0; i < count; i++)
            SL_TRY(add_session_to_mail_file(exporter, sessions[i].session, err));
    }
    return add_untrusted_sessions_by_rank(exporter, err);
}

sl_rc sl_journal_export_to_mail(struct sl_journal *j, const struct sl_reporter *reporter,
                                struct sl_mail_writer *w, struct sl_journal_mail_counts *ret,
                                struct sl_err *err)
{
    struct exporter exporter = { .j = j, .reporter = reporter, .writer = w };
    struct session_time *sessions = calloc(j->session_count + 1, sizeof *sessions);

    SL_TRY(sl_check_alloc(sessions, err));
    sl_rc rc = add_sessions_to_mail_by_time(&exporter, sessions, err);
    sl_journal_buffers_clear(&exporter.buffers);
    free(sessions);
    if (rc == SL_OK)
        *ret = exporter.counts;
    return rc;
}
