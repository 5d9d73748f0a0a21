/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ranks the sessions with untrusted entries. Within a rank the keys take turns, so one key's flood
 * does not displace the work of another. Dates play no part, because a thief chooses them.
 */
#include "journal/untrusted_work.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "journal/internal.h"
#include "journal/key_work.h"

/* A longer session is a large roll, or a flood. */
#define SHORT_SESSION_ENTRIES   40u
/* Parcels take this many untrusted entries, and then only those of rolls up to the second limit. */
#define PARCEL_ENTRIES_MAX      512u
#define PARCEL_ROLL_ENTRIES_MAX 16384u

/* A cited session is copied even if it was rejected. A head does not name its author, so a reader
 * without the session would count it as missing. */
enum work_rank {
    WORK_IN_EFFECT,
    WORK_CITED_UNDECIDED,
    WORK_CITED,
    WORK_UNDECIDED,
    WORK_LONG_UNDECIDED,
    WORK_LONG_CITED,
    WORK_OTHER
};

struct session_work {
    uint64_t entries; /* untrusted ones */
    bool has_accepted, has_undecided, has_rejected;
};

struct ranked_session {
    enum work_rank rank;
    uint8_t author[SL_SIGN_PUBLIC_BYTES]; /* zeros for all unknown keys */
    uint8_t block_hash[SL_SHA256_BYTES];
    uint64_t entries; /* its own at first; then with those of the author's sessions before it */
    size_t session;
};

static struct session_work survey_session(const struct sl_journal *j, size_t session)
{
    struct session_work work = { 0 };
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);) {
        work.has_accepted |= e.decision == SL_ACCEPTED;
        if (e.unread || sl_untrusted_work_excludes(&e))
            continue;
        const bool is_act = sl_key_work_is_act(j, &e);
        work.entries++;
        work.has_undecided |= e.decision == SL_UNDECIDED && (is_act || e.kind == SL_ENTRY_VERDICT);
        work.has_rejected |= e.decision == SL_REJECTED &&
                             (is_act || e.kind == SL_ENTRY_OPENED || e.kind == SL_ENTRY_CLOSED);
    }
    /* A No to a roll names only its last part. */
    work.has_undecided &= !work.has_rejected;
    return work;
}

bool sl_untrusted_work_is_rejected(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);

    if (s.role != 0 && !s.revoked)
        return false;
    if (s.dropped)
        return s.trusted_below == 0 && sl_decision_is_key_closed(j, s.summary.author);
    const struct session_work work = survey_session(j, session);
    return work.has_rejected && !work.has_accepted;
}

/* ---- ranking ---- */

static enum work_rank choose_rank(struct session_work work, bool is_cited, bool is_authority)
{
    if (work.entries > SHORT_SESSION_ENTRIES)
        return work.has_undecided ? WORK_LONG_UNDECIDED : is_cited ? WORK_LONG_CITED : WORK_OTHER;
    if (work.has_accepted || is_authority)
        return WORK_IN_EFFECT;
    if (is_cited)
        return work.has_undecided ? WORK_CITED_UNDECIDED : WORK_CITED;
    return work.has_undecided ? WORK_UNDECIDED : WORK_OTHER;
}

/* Marks the sessions that trusted heads cite, or that this key folder saw while they were
 * trusted. */
static sl_rc mark_cited_sessions(const struct sl_journal *j, struct sl_table *cited,
                                 struct sl_err *err)
{
    SL_TRY(sl_table_grow_to_row_count(cited, j->session_count + 1, err));
    for (size_t i = 0; i < j->tables->expected.count; i++) {
        struct expected_head expected;
        sl_table_get(&j->tables->expected, i, &expected);
        sl_table_set_number(cited, sl_journal_session_by_key(j, expected.head.session), 1);
    }
    return SL_OK;
}

static sl_rc rank_sessions(const struct sl_journal *j, const uint8_t *authority,
                           struct sl_table *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) cited = sl_table_new_numbers(j->pager);

    SL_TRY(mark_cited_sessions(j, &cited, err));
    for (size_t i = 0; i < j->session_count; i++) {
        const struct session_work work = survey_session(j, i);
        if (work.entries == 0)
            continue;
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        struct ranked_session r = { .rank = choose_rank(work, sl_table_get_number(&cited, i) != 0,
                                                        authority[i] == RANK_FIRST),
                                    .entries = work.entries,
                                    .session = i };
        if (s.role == 0 && (s.outranked || r.rank == WORK_OTHER))
            continue;
        if (s.role != 0)
            memcpy(r.author, s.summary.author, sizeof r.author);
        memcpy(r.block_hash, s.block_hash, sizeof r.block_hash);
        SL_TRY(sl_table_add(ret, &r, err));
    }
    return SL_OK;
}

static int compare_by_rank(const void *x, const void *y, void *unused)
{
    const struct ranked_session *a = x, *b = y;

    (void)unused;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    if (a->entries != b->entries)
        return a->entries < b->entries ? -1 : 1;
    return memcmp(a->block_hash, b->block_hash, sizeof a->block_hash);
}

static int compare_by_author(const void *x, const void *y, void *unused)
{
    const struct ranked_session *a = x, *b = y;
    const int cmp = memcmp(a->author, b->author, sizeof a->author);

    return cmp != 0 ? cmp : compare_by_rank(x, y, unused);
}

sl_rc sl_untrusted_work_list_sessions(const struct sl_journal *j, struct sl_table *ret,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(table) ranked = sl_table_new(j->pager, sizeof(struct ranked_session));
    struct ranked_session r, before = { 0 };

    *ret = sl_table_new_numbers(j->pager);
    if (j->untrusted + j->unknown_kinds == 0)
        return SL_OK;
    uint8_t *authority = sl_spare_rank_authority(j, RANK_FIRST);
    SL_TRY(sl_check_alloc(authority, err));
    const sl_rc rc = rank_sessions(j, authority, &ranked, err);
    free(authority);
    SL_TRY(rc);
    SL_TRY(sl_table_sort(&ranked, compare_by_author, NULL, err));
    for (size_t i = 0; i < ranked.count; i++, before = r) {
        sl_table_get(&ranked, i, &r);
        r.entries += sl_journal_same_key(r.author, before.author) ? before.entries : 0;
        sl_table_set(&ranked, i, &r);
    }
    SL_TRY(sl_table_sort(&ranked, compare_by_rank, NULL, err));
    for (size_t i = 0; i < ranked.count; i++) {
        sl_table_get(&ranked, i, &r);
        SL_TRY(sl_table_add_number(ret, r.session, err));
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_untrusted_work_list_entries(const struct sl_journal *j, struct sl_table *ret,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(table) sessions = { 0 };
    struct sl_journal_entry e;

    *ret = sl_table_new_numbers(j->pager);
    SL_TRY(sl_untrusted_work_list_sessions(j, &sessions, err));
    for (size_t i = 0; i < sessions.count; i++) {
        struct sl_journal_walk w =
            sl_journal_begin_session_walk(j, sl_table_get_number(&sessions, i));
        while (sl_journal_walk_next(&w, &e))
            if (!e.unread && !sl_untrusted_work_excludes(&e))
                SL_TRY(sl_table_add_number(ret, e.index, err));
    }
    return sl_journal_io_status(j, err);
}

/* ---- what is left out ---- */

static sl_rc append_entry_names(const struct sl_journal *j, const struct sl_journal_entry *e,
                                struct sl_buf *names, struct sl_err *err)
{
    const struct sl_wrapped_key key = sl_journal_session_at(j, e->session).name_key;
    struct sl_object name;

    for (size_t i = 0; i < j->keeper_count; i++)
        for (uint32_t attempt = 0; (e->held_by >> i & 1) != 0 && attempt < SL_ATTEMPTS_MAX;
             attempt++) {
            sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &j->vault->keepers[i].id,
                                          e->number, 0, attempt, &name);
            SL_TRY(sl_buf_put(names, (struct sl_view){ name.name, SL_NAME_BYTES }, err));
        }
    return SL_OK;
}

sl_rc sl_untrusted_work_list_excess_names(const struct sl_journal *j, struct sl_buf *ret,
                                          bool *omits_undecided, struct sl_err *err)
{
    SL_AUTO_CLEAR(rollback_record) flood = { 0 };
    SL_AUTO_CLEAR(table) entries = { 0 };
    size_t session = SIZE_MAX;
    bool has_roll = false;

    *ret = sl_buf_upto(SIZE_MAX / 2);
    SL_TRY(sl_journal_list_flood_entries_to_skip(j, &flood, err));
    for (size_t i = 0; i < flood.count; i++)
        SL_TRY(sl_buf_put(ret, (struct sl_view){ flood.rows[i].session, SL_NAME_BYTES }, err));
    SL_TRY(sl_untrusted_work_list_entries(j, &entries, err));
    for (size_t i = PARCEL_ENTRIES_MAX; i < entries.count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sl_table_get_number(&entries, i));
        if (e.session != session)
            has_roll = sl_disk_sets_session_has_roll(j, e.session);
        session = e.session;
        if (has_roll && i < PARCEL_ROLL_ENTRIES_MAX)
            continue;
        *omits_undecided |= e.decision == SL_UNDECIDED;
        SL_TRY(append_entry_names(j, &e, ret, err));
    }
    return sl_journal_io_status(j, err);
}

void sl_untrusted_work_warn_not_copied(const struct sl_reporter *reporter)
{
    sl_reporter_warn(reporter, SL_TAG("undecided-not-copied"),
                     _("some unconfirmed work was not copied: it is too "
                       "large, or too few keepers returned it\n"
                       "  the administrator answers with: safelight confirm\n"
                       "  then run this command again"));
}
