/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Avoids reading a flood again. Entries from a seized kit cannot be deleted at the keepers, so the
 * names of those that flood_limit.c dropped are saved in seen/passed.age. The next load defers them
 * until all others are read. It then reads them only if their author has been authorised, or a
 * trusted author has seen them.
 *
 * The file has the layout of rollback_check.h. Each row has the stored entry's name and the first
 * 16 bytes of its session, the entry's number + 1, and its author's key.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"
#include "journal/rollback_check.h"

/* A row has this many bytes of the session's key, after the stored entry's name. */
#define SESSION_PREFIX_BYTES 16u

static const uint8_t *session_key_prefix(const struct deferred_entry *deferred)
{
    return deferred->row.session + SL_NAME_BYTES;
}

static int compare_by_session_then_number(const void *a, const void *b)
{
    const struct deferred_entry *x = a, *y = b;
    int cmp = memcmp(session_key_prefix(x), session_key_prefix(y), SESSION_PREFIX_BYTES);

    if (cmp == 0 && x->row.number != y->row.number)
        cmp = x->row.number < y->row.number ? -1 : 1;
    return cmp;
}

static struct listing_row get_listing_row(const struct sl_journal *j,
                                          const struct deferred_entry *deferred)
{
    return sl_listing_row_at(j->keepers[deferred->keeper].listing, deferred->listing_row);
}

static bool has_listing_state(const struct sl_journal *j, const struct deferred_entry *deferred,
                              enum listed_state state)
{
    const struct listing_row listed = get_listing_row(j, deferred);

    return listed.state == state;
}

/* ---- deferring the entries that an earlier load dropped ---- */

sl_rc sl_journal_defer_fetching_flood_entries(struct sl_journal *j,
                                              const struct sl_rollback_record *dropped,
                                              struct sl_err *err)
{
    struct journal_tables *t = j->tables;

    for (size_t i = 0; i < dropped->count; i++) {
        for (uint32_t k = 0; k < j->keeper_count; k++) {
            void *at = t->deferred;
            struct listing_row listed;
            if (j->keepers[k].unreachable ||
                !sl_listing_find(j->keepers[k].listing, dropped->rows[i].session, &listed) ||
                listed.state != LISTED_UNKNOWN)
                continue;
            SL_TRY(sl_array_grow(&at, t->deferred_count, &t->deferred_capacity, sizeof *t->deferred,
                                 err));
            t->deferred = at;
            t->deferred[t->deferred_count++] = (struct deferred_entry){ .row = dropped->rows[i],
                                                                        .keeper = k,
                                                                        .listing_row = listed.row };
            sl_listing_set_state(j->keepers[k].listing, &listed, LISTED_DEFERRED);
        }
    }
    if (t->deferred_count > 0)
        qsort(t->deferred, t->deferred_count, sizeof *t->deferred, compare_by_session_then_number);
    return SL_OK;
}

/* Returns the index of the session's first deferred entry, or t->deferred_count if it has none. */
static size_t find_first_deferred(const struct journal_tables *t,
                                  const uint8_t session[SL_SESSION_BYTES])
{
    size_t from = 0, to = t->deferred_count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (memcmp(session_key_prefix(&t->deferred[middle]), session, SESSION_PREFIX_BYTES) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from < t->deferred_count && memcmp(session_key_prefix(&t->deferred[from]), session,
                                              SESSION_PREFIX_BYTES) == 0
               ? from
               : t->deferred_count;
}

bool sl_journal_is_session_deferred(const struct sl_journal *j,
                                    const uint8_t session[SL_SESSION_BYTES])
{
    return find_first_deferred(j->tables, session) < j->tables->deferred_count;
}

/* ---- deciding which deferred entries must be read ---- */

/* Marks the deferred entries of `session` to be read, because session `seen_by` refers to it. A
 * reference by the same author does not count. */
static void mark_seen_session_for_reading(void *ctx, const struct sl_journal *j,
                                          const uint8_t session[SL_SESSION_BYTES], size_t seen_by)
{
    struct journal_tables *t = ctx;

    for (size_t i = find_first_deferred(t, session);
         i < t->deferred_count &&
         memcmp(session_key_prefix(&t->deferred[i]), session, SESSION_PREFIX_BYTES) == 0;
         i++)
        t->deferred[i].must_read |= !sl_journal_same_key(
            t->deferred[i].row.hash, sl_journal_session_at(j, seen_by).summary.author);
}

/* Sets *ret if a trusted part refers to an earlier part that was not loaded. Any of the deferred
 * entries could be that part. */
static sl_rc detect_missing_earlier_part(struct sl_journal *j, bool *ret, struct sl_err *err)
{
    SL_TRY(sl_journal_index_parts(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        if (s.trusted && e.number < s.trusted_below)
            SL_TRY(sl_journal_each_referenced_part(j, &e, NULL, NULL, ret, err));
    }
    return SL_OK;
}

sl_rc sl_journal_requeue_needed_deferred(struct sl_journal *j, bool *more, struct sl_err *err)
{
    struct journal_tables *t = j->tables;
    char alias[SL_ALIAS_MAX + 1];
    bool read_all = false;

    if (t->deferred_count == 0)
        return SL_OK;
    SL_TRY(sl_journal_evaluate_sessions(j, err));
    sl_journal_each_session_in_trusted_heads(j, mark_seen_session_for_reading, t);
    for (size_t i = 0; i < t->range_count; i++)
        mark_seen_session_for_reading(t, j, t->ranges[i].head.session,
                                      t->ranges[i].position.session);
    read_all = sl_authority_is_motion_missing(j);
    if (!j->control_only)
        SL_TRY(detect_missing_earlier_part(j, &read_all, err));
    SL_TRY(sl_journal_each_accepted_session(j, NULL, NULL, &read_all, err));
    for (size_t i = 0; i < t->deferred_count; i++) {
        const struct deferred_entry *deferred = &t->deferred[i];
        const struct listing_row listed = get_listing_row(j, deferred);
        if (read_all || deferred->must_read ||
            (sl_journal_role_of(j, deferred->row.hash, alias) != 0 &&
             !sl_journal_is_key_revoked(j, deferred->row.hash)))
            sl_listing_set_state(j->keepers[deferred->keeper].listing, &listed, LISTED_UNKNOWN);
        *more |= has_listing_state(j, deferred, LISTED_UNKNOWN);
    }
    return SL_OK;
}

static void identify_flood_author(struct sl_journal *j)
{
    const struct journal_tables *t = j->tables;
    char alias[SL_ALIAS_MAX + 1], known_alias[SL_ALIAS_MAX + 1] = "";
    size_t unauthorised = 0;

    for (size_t i = 0; i < t->deferred_count; i++) {
        if (sl_journal_role_of(j, t->deferred[i].row.hash, alias) == 0)
            unauthorised++;
        else
            memcpy(known_alias, alias, sizeof known_alias);
    }
    sl_journal_set_flood_author(j, unauthorised * 2 >= t->deferred_count ? NULL : known_alias);
}

/* Counts the entries and sessions that are still deferred as dropped. Call it after all reading is
 * finished. */
void sl_journal_count_deferred_as_dropped(struct sl_journal *j)
{
    struct journal_tables *t = j->tables;
    size_t kept = 0;

    for (size_t i = 0; i < t->deferred_count; i++)
        if (has_listing_state(j, &t->deferred[i], LISTED_DEFERRED))
            t->deferred[kept++] = t->deferred[i];
    t->deferred_count = kept;
    for (size_t i = 0; i < kept; i++) {
        const struct deferred_entry *deferred = &t->deferred[i],
                                    *before = i > 0 ? deferred - 1 : NULL;
        bool same =
            before != NULL && memcmp(session_key_prefix(before), session_key_prefix(deferred),
                                     SESSION_PREFIX_BYTES) == 0;
        j->dropped_sessions += same ? 0 : 1;
        j->dropped_entries += same && before->row.number == deferred->row.number ? 0 : 1;
    }
    j->untrusted += j->dropped_entries;
    if (kept > 0)
        identify_flood_author(j);
}

void sl_journal_flag_entries_still_deferred(struct sl_journal *j, size_t keeper)
{
    for (size_t i = 0; i < j->tables->deferred_count; i++) {
        struct deferred_entry *deferred = &j->tables->deferred[i];
        if (deferred->keeper == keeper)
            deferred->still_deferred = has_listing_state(j, deferred, LISTED_DEFERRED);
    }
}

/* ---- recording dropped entries for the next load ---- */

sl_rc sl_journal_record_dropped_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                      struct sl_err *err)
{
    const struct sl_session_summary s = sl_journal_session_at(j, e->session).summary;
    struct journal_tables *t = j->tables;

    for (size_t i = 0; i < j->keeper_count && t->dropped_count < SL_ROLLBACK_SESSIONS_MAX; i++) {
        struct entry_request request;
        void *at = t->dropped;
        if ((e->held_by >> i & 1) == 0 || e->number == UINT64_MAX ||
            !sl_journal_find_in_listing(j, &j->keepers[i], e, NULL, &request))
            continue;
        SL_TRY(sl_array_grow(&at, t->dropped_count, &t->dropped_capacity, sizeof *t->dropped, err));
        t->dropped = at;
        struct sl_session_head *row = &t->dropped[t->dropped_count++];
        row->number = e->number + 1;
        memcpy(row->session, request.listed.name, SL_NAME_BYTES);
        memcpy(row->session + SL_NAME_BYTES, s.session, SESSION_PREFIX_BYTES);
        memcpy(row->hash, s.author, sizeof row->hash);
    }
    return SL_OK;
}

/* Lists the entries that the next load can skip: those that are still deferred, and those that this
 * load dropped. */
sl_rc sl_journal_list_flood_entries_to_skip(const struct sl_journal *j,
                                            struct sl_rollback_record *ret, struct sl_err *err)
{
    const struct journal_tables *t = j->tables;
    struct sl_rollback_record record = { .rows = calloc(t->deferred_count + t->dropped_count + 1,
                                                        sizeof *record.rows) };

    SL_TRY(sl_check_alloc(record.rows, err));
    for (size_t i = 0; i < t->deferred_count && record.count < SL_ROLLBACK_SESSIONS_MAX; i++)
        if (t->deferred[i].still_deferred)
            record.rows[record.count++] = t->deferred[i].row;
    for (size_t i = 0; i < t->dropped_count && record.count < SL_ROLLBACK_SESSIONS_MAX; i++)
        record.rows[record.count++] = t->dropped[i];
    *ret = record;
    return SL_OK;
}
