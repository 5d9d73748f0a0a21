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

/* At a time: a keeper may lie about all it lists. */
#define ROWS_MAX ((size_t)2 * SL_SEEN_SESSIONS_MAX)

static bool find(const struct sl_journal_keeper *k, const struct sl_head *row, struct listed *ret)
{
    return !k->away && sl_listing_find(k->listing, row->session, ret);
}

void sl_journal_doubt(struct sl_journal *j, const struct sl_seen *before)
{
    for (size_t i = 0; i < before->count; i++)
        for (size_t k = 0; k < j->keeper_count; k++) {
            struct listed at;
            if (!find(&j->keepers[k], &before->rows[i], &at))
                continue;
            at.doubted = true;
            sl_listing_keep(j->keepers[k].listing, &at);
        }
}

static bool is_wrong(const struct listed *l)
{
    return l->state == LISTED_WRONG || l->state == LISTED_UNREAD;
}

/* Whoever is away may go on lying once it is back. */
static bool may_be_wrong(struct sl_journal *j, const struct sl_head *row)
{
    bool away = false, listed = false;
    struct listed at;

    for (size_t i = 0; i < j->keeper_count; i++) {
        away |= j->keepers[i].away;
        listed |= find(&j->keepers[i], row, &at);
    }
    return away && !listed;
}

static int by_name(const void *a, const void *b)
{
    return memcmp(((const struct sl_head *)a)->session, ((const struct sl_head *)b)->session,
                  SL_SESSION_BYTES);
}

/* Each once, and as many as are remembered. */
static void tidy(struct sl_seen *s)
{
    size_t kept = 0;

    qsort(s->rows, s->count, sizeof *s->rows, by_name);
    for (size_t i = 0; i < s->count; i++)
        if (kept == 0 || by_name(&s->rows[kept - 1], &s->rows[i]) != 0)
            s->rows[kept++] = s->rows[i];
    s->count = kept < SL_SEEN_SESSIONS_MAX ? kept : SL_SEEN_SESSIONS_MAX;
}

sl_rc sl_journal_doubted(struct sl_journal *j, const struct sl_seen *before, struct sl_seen *ret,
                         struct sl_err *err)
{
    size_t most = before->count + 1;

    for (size_t i = 0; i < j->keeper_count; i++)
        most += j->keepers[i].away ? 0 : j->keepers[i].listing->rows.count;
    struct sl_seen s = { .rows = calloc(most < ROWS_MAX ? most : ROWS_MAX, sizeof *s.rows) };
    SL_TRY(sl_have(s.rows, err));
    for (size_t i = 0; i < before->count; i++)
        if (may_be_wrong(j, &before->rows[i]))
            s.rows[s.count++] = before->rows[i];
    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct listing *l = j->keepers[i].listing;
        for (size_t n = 0; !j->keepers[i].away && n < l->rows.count; n++) {
            const struct listed at = sl_listing_at(l, n);
            if (!is_wrong(&at))
                continue;
            if (s.count == ROWS_MAX)
                tidy(&s);
            struct sl_head *row = &s.rows[s.count++];
            *row = (struct sl_head){ .number = 1 };
            memcpy(row->session, at.name, SL_NAME_BYTES);
        }
    }
    tidy(&s);
    *ret = s;
    return SL_OK;
}
