/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Remembers the names of stored entries that had wrong bytes or were unreadable when this home last
 * read them. Normally a known entry is not read at every keeper. These names are read again on
 * every load, so the keeper is reported for exactly as long as the fault lasts.
 *
 * They are stored in seen/doubted.age, in the layout of rollback_check.h. Each row has the name,
 * zero padding and the number 1.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

/* The number of rows in memory is limited, because a keeper may return wrong bytes for every name
 * that it lists. */
#define ROWS_MAX ((size_t)2 * SL_ROLLBACK_SESSIONS_MAX)

static bool find_name_at_keeper(const struct sl_journal_keeper *k,
                                const struct sl_session_head *row, struct listing_row *ret)
{
    return !k->unreachable && sl_listing_find(k->listing, row->session, ret);
}

void sl_journal_flag_bad_copies_to_recheck(struct sl_journal *j,
                                           const struct sl_rollback_record *saved)
{
    for (size_t i = 0; i < saved->count; i++)
        for (size_t k = 0; k < j->keeper_count; k++) {
            struct listing_row listed;
            if (!find_name_at_keeper(&j->keepers[k], &saved->rows[i], &listed))
                continue;
            listed.suspect = true;
            sl_listing_update_row(j->keepers[k].listing, &listed);
        }
}

static bool is_suspect(const struct listing_row *listed)
{
    return listed->state == LISTED_WRONG || listed->state == LISTED_UNREADABLE;
}

/* A name that may be at an unreachable keeper stays suspect, because that keeper may still return
 * wrong bytes for it when it is reachable again. */
static bool may_be_at_unreachable_keeper(struct sl_journal *j, const struct sl_session_head *row)
{
    bool unreachable = false, is_listed = false;
    struct listing_row listed;

    for (size_t i = 0; i < j->keeper_count; i++) {
        unreachable |= j->keepers[i].unreachable;
        is_listed |= find_name_at_keeper(&j->keepers[i], row, &listed);
    }
    return unreachable && !is_listed;
}

static int compare_by_name(const void *a, const void *b)
{
    return memcmp(((const struct sl_session_head *)a)->session,
                  ((const struct sl_session_head *)b)->session, SL_SESSION_BYTES);
}

/* Sorts the names, removes duplicates, and keeps only as many as the file can hold. */
static void compact_names(struct sl_rollback_record *record)
{
    size_t kept = 0;

    qsort(record->rows, record->count, sizeof *record->rows, compare_by_name);
    for (size_t i = 0; i < record->count; i++)
        if (kept == 0 || compare_by_name(&record->rows[kept - 1], &record->rows[i]) != 0)
            record->rows[kept++] = record->rows[i];
    record->count = kept < SL_ROLLBACK_SESSIONS_MAX ? kept : SL_ROLLBACK_SESSIONS_MAX;
}

sl_rc sl_journal_list_bad_copies_to_recheck(struct sl_journal *j,
                                            const struct sl_rollback_record *saved,
                                            struct sl_rollback_record *ret, struct sl_err *err)
{
    size_t capacity = saved->count + 1;

    for (size_t i = 0; i < j->keeper_count; i++)
        capacity += j->keepers[i].unreachable ? 0 : j->keepers[i].listing->rows.count;
    struct sl_rollback_record record = { .rows = calloc(capacity < ROWS_MAX ? capacity : ROWS_MAX,
                                                        sizeof *record.rows) };
    SL_TRY(sl_check_alloc(record.rows, err));
    for (size_t i = 0; i < saved->count; i++)
        if (may_be_at_unreachable_keeper(j, &saved->rows[i]))
            record.rows[record.count++] = saved->rows[i];
    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct entry_listing *l = j->keepers[i].listing;
        for (size_t n = 0; !j->keepers[i].unreachable && n < l->rows.count; n++) {
            const struct listing_row listed = sl_listing_row_at(l, n);
            if (!is_suspect(&listed))
                continue;
            if (record.count == ROWS_MAX)
                compact_names(&record);
            struct sl_session_head *row = &record.rows[record.count++];
            *row = (struct sl_session_head){ .number = 1 };
            memcpy(row->session, listed.name, SL_NAME_BYTES);
        }
    }
    compact_names(&record);
    *ret = record;
    return SL_OK;
}
