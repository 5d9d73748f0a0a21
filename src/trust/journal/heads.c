/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks which of each other's entries the authors have seen. Every entry carries a list of
 * "heads": the newest entry that its author saw in each of several sessions. The heads in a trusted
 * entry name entries that must exist, whether or not a keeper returns them. missing_entries.c
 * counts the absent ones.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/from_parcels.h"
#include "journal/internal.h"
#include "journal/roles.h"

/* A short search is enough, because the entries of one session share one list of heads, or a
 * few. */
#define LISTS_SEARCHED_MAX 8u

static struct heads_list heads_list_at(const struct journal_tables *t, size_t index)
{
    struct heads_list l;

    sl_table_get(&t->heads_lists, index, &l);
    return l;
}

static struct seen_head seen_head_at(const struct journal_tables *t, size_t index)
{
    struct seen_head h;

    sl_table_get(&t->heads, index, &h);
    return h;
}

/* Returns whether one of the session's newest lists of heads has the same hash, entry kind and
 * `malformed` flag as this entry's. If so, that list now represents this entry too. */
static bool reuse_equal_heads_list(struct sl_journal *j, const struct decrypted_entry *decrypted,
                                   const struct sl_journal_entry *e)
{
    size_t at = sl_journal_session_load_state(j, e->session).newest_heads;

    for (unsigned tries = 0; at > 0 && tries < LISTS_SEARCHED_MAX; tries++) {
        struct heads_list l = heads_list_at(j->tables, at - 1);
        if (l.kind == e->kind && l.malformed == e->malformed &&
            memcmp(l.hash, decrypted->record.heads, sizeof l.hash) == 0) {
            l.number = e->number < l.number ? e->number : l.number;
            sl_table_set(&j->tables->heads_lists, at - 1, &l);
            return true;
        }
        at = l.older;
    }
    return false;
}

/* ---- storing each head once: sessions of the same period see mostly the same heads ---- */

static sl_rc add_seen_head(struct journal_tables *t, const struct sl_session_head *head,
                           struct sl_err *err)
{
    struct sl_hash_index_key key = sl_hash_index_make_key(head->hash);
    const size_t count = t->heads.count;

    key.second += head->number + sl_hash_index_make_key(head->session).first;
    struct sl_hash_index_lookup lookup = sl_hash_index_begin_lookup(&t->head_index, key);
    for (size_t at = 0; sl_hash_index_next_candidate(&lookup, &at);) {
        const struct sl_session_head x = seen_head_at(t, at).head;
        if (x.number == head->number && memcmp(x.hash, head->hash, sizeof x.hash) == 0 &&
            memcmp(x.session, head->session, sizeof x.session) == 0)
            return sl_table_add_number(&t->seen, at, err);
    }
    SL_TRY(sl_table_add(&t->heads, &(struct seen_head){ *head, SEEN_BY_NOBODY }, err));
    SL_TRY(sl_hash_index_add(&t->head_index, key, count, err));
    return sl_table_add_number(&t->seen, count, err);
}

sl_rc sl_journal_add_session_heads(struct sl_journal *j, struct sl_view list,
                                   struct heads_range *ret, struct sl_err *err)
{
    struct sl_session_head heads[SL_HEADS_MAX];
    struct journal_tables *t = j->tables;
    size_t count = 0;

    SL_TRY(sl_session_heads_read(list, heads, &count, err));
    *ret = (struct heads_range){ .from = t->seen.count };
    if (count > HEADS_KEPT_MAX - t->heads.count) {
        ret->overflow = count;
        return SL_OK;
    }
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_seen_head(t, &heads[i], err));
    ret->count = count;
    return SL_OK;
}

static sl_rc attach_seen_heads_list_to_session(struct sl_journal *j,
                                               const struct decrypted_entry *decrypted,
                                               const struct sl_journal_entry *e,
                                               const struct heads_range *heads, struct sl_err *err)
{
    struct session_load_state load_state = sl_journal_session_load_state(j, e->session);
    struct heads_list new = { .session = e->session,
                              .number = e->number,
                              .kind = e->kind,
                              .malformed = e->malformed,
                              .from = heads->from,
                              .count = heads->count,
                              .older = load_state.newest_heads };

    memcpy(new.hash, decrypted->record.heads, sizeof new.hash);
    SL_TRY(sl_table_add(&j->tables->heads_lists, &new, err));
    load_state.newest_heads = (uint32_t)j->tables->heads_lists.count;
    sl_table_set(&j->tables->load_states, e->session, &load_state);
    return SL_OK;
}

sl_rc sl_journal_record_entry_heads(struct sl_journal *j, const struct decrypted_entry *decrypted,
                                    const struct sl_journal_entry *e, struct sl_err *err)
{
    struct heads_range heads =
        decrypted->heads != NULL ? *decrypted->heads : (struct heads_range){ 0 };

    if ((decrypted->heads != NULL && heads.count + heads.overflow == 0) ||
        reuse_equal_heads_list(j, decrypted, e))
        return SL_OK;
    if (decrypted->heads == NULL)
        SL_TRY(sl_journal_add_session_heads(j, decrypted->stored.heads, &heads, err));
    j->heads_skipped += heads.overflow;
    return heads.count > 0 ? attach_seen_heads_list_to_session(j, decrypted, e, &heads, err)
                           : SL_OK;
}

/* Returns whether a trusted entry carries this list of heads. */
static bool is_heads_list_trusted(const struct sl_journal *j, const struct heads_list *l)
{
    const struct sl_journal_session s = sl_journal_session_at(j, l->session);

    return s.trusted && l->number < s.trusted_below && sl_journal_role_may_write(s.role, l->kind) &&
           !l->malformed;
}

/* A head has the number of an entry, but sl_journal_expect_entries_up_to_head() takes a count of
 * entries, which is one more. */
static sl_rc require_entries_up_to_seen_head(struct sl_journal *j, const struct seen_head *seen,
                                             struct sl_err *err)
{
    struct sl_session_head head = seen->head;

    if (head.number < UINT64_MAX)
        head.number++;
    return sl_journal_expect_entries_up_to_head(j, &head, seen->seen_by, err);
}

sl_rc sl_journal_count_cited_but_missing_entries(struct sl_journal *j, struct sl_err *err)
{
    struct journal_tables *t = j->tables;

    for (size_t i = 0; i < t->heads_lists.count; i++) {
        const struct heads_list l = heads_list_at(t, i);
        for (size_t k = is_heads_list_trusted(j, &l) ? 0 : l.count; k < l.count; k++) {
            const size_t index = sl_table_get_number(&t->seen, l.from + k);
            struct seen_head h = seen_head_at(t, index);
            if (h.seen_by <= l.session)
                continue;
            h.seen_by = l.session;
            sl_table_set(&t->heads, index, &h);
        }
    }
    for (size_t i = 0; i < t->heads.count; i++) {
        const struct seen_head h = seen_head_at(t, i);
        if (h.seen_by != SEEN_BY_NOBODY)
            SL_TRY(require_entries_up_to_seen_head(j, &h, err));
    }
    /* An administrator who revokes a key has seen the entries that the revocation lists as still
     * trusted. */
    for (size_t i = 0; i < t->range_count; i++)
        if (sl_journal_is_by_valid_admin(j, &t->ranges[i].position))
            SL_TRY(sl_journal_expect_entries_up_to_head(j, &t->ranges[i].head,
                                                        t->ranges[i].position.session, err));
    return sl_journal_recount_missing_entries(j, err);
}

static struct sl_session_head get_head_of_list(const struct journal_tables *t,
                                               const struct heads_list *l, size_t number)
{
    return seen_head_at(t, sl_table_get_number(&t->seen, l->from + number)).head;
}

void sl_journal_each_session_in_trusted_heads(const struct sl_journal *j, seen_session_fn *each,
                                              void *ctx)
{
    for (size_t i = 0; i < j->tables->heads_lists.count; i++) {
        const struct heads_list l = heads_list_at(j->tables, i);
        for (size_t k = is_heads_list_trusted(j, &l) ? 0 : l.count; k < l.count; k++)
            each(ctx, j, get_head_of_list(j->tables, &l, k).session, l.session);
    }
}

/* ---- the newest entries of this journal, and when sessions were first seen ---- */

struct newest_entry {
    struct sl_journal_entry entry;
    uint8_t session[SL_SESSION_BYTES];
};

static bool has_later_claimed_time(const struct newest_entry *a, const struct newest_entry *b)
{
    if (a->entry.claimed_time != b->entry.claimed_time)
        return a->entry.claimed_time > b->entry.claimed_time;
    return memcmp(a->session, b->session, SL_SESSION_BYTES) < 0;
}

static int compare_by_session(const void *a, const void *b)
{
    return memcmp(((const struct sl_session_head *)a)->session,
                  ((const struct sl_session_head *)b)->session, SL_SESSION_BYTES);
}

sl_rc sl_journal_list_heads(const struct sl_journal *j, struct sl_session_head ret[SL_HEADS_MAX],
                            size_t *count, struct sl_err *err)
{
    /* The newest entry comes first. The extra element receives the entry that no longer fits. */
    struct newest_entry top[SL_HEADS_MAX + 1];
    size_t found = 0;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.newest == SIZE_MAX || s.outranked || sl_journal_is_roll_from_parcels(j, i))
            continue;
        struct newest_entry new = { .entry = sl_journal_entry_at(j, s.newest) };
        memcpy(new.session, s.summary.session, sizeof new.session);
        size_t at = found;
        for (; at > 0 && has_later_claimed_time(&new, &top[at - 1]); at--)
            top[at] = top[at - 1];
        top[at] = new;
        found += found < SL_HEADS_MAX ? 1 : 0;
    }
    for (size_t i = 0; i < found; i++) {
        ret[i].number = top[i].entry.number;
        memcpy(ret[i].session, top[i].session, sizeof ret[i].session);
        SL_TRY(sl_journal_entry_hash(j, &top[i].entry, ret[i].hash, err));
    }
    qsort(ret, found, sizeof *ret, compare_by_session);
    *count = found;
    return sl_journal_io_status(j, err);
}

int64_t sl_journal_first_seen_time_of(const struct sl_table *first_seen_times, size_t session)
{
    int64_t when = 0;

    sl_table_get(first_seen_times, session, &when);
    return when;
}

/* Returns the time by which the list's author had seen the listed entries, or INT64_MAX if it is
 * unknown. A suspect key's claimed time is not trusted: the time at which others saw its session is
 * used instead. */
static int64_t trusted_time_when_heads_were_seen(const struct sl_journal *j,
                                                 const struct heads_list *l, const uint8_t *suspect,
                                                 const struct sl_table *first_seen_times)
{
    const struct sl_journal_session s = sl_journal_session_at(j, l->session);
    size_t entry = sl_journal_find_entry(j, l->session, l->number);

    if (!is_heads_list_trusted(j, l) || entry == j->entry_count)
        return INT64_MAX;
    return (suspect != NULL ? sl_journal_same_key(s.summary.author, suspect)
                            : s.role == SL_ROLE_ADMIN)
               ? sl_journal_first_seen_time_of(first_seen_times, l->session)
               : sl_journal_entry_at(j, entry).claimed_time;
}

sl_rc sl_journal_first_seen_times(const struct sl_journal *j, const uint8_t *suspect,
                                  struct sl_table *ret, struct sl_err *err)
{
    const struct journal_tables *t = j->tables;
    bool changed = true;

    assert(!t->heads_freed);
    *ret = sl_table_new(j->pager, sizeof(int64_t));
    for (size_t i = 0; i < j->session_count; i++)
        SL_TRY(sl_table_add(ret, &(int64_t){ INT64_MAX }, err));
    while (changed) {
        changed = false;
        for (size_t i = 0; i < t->heads_lists.count; i++) {
            const struct heads_list l = heads_list_at(t, i);
            const int64_t when = trusted_time_when_heads_were_seen(j, &l, suspect, ret);
            for (size_t k = 0; when < INT64_MAX && k < l.count; k++) {
                size_t session = sl_journal_session_by_key(j, get_head_of_list(t, &l, k).session);
                if (session == j->session_count ||
                    sl_journal_first_seen_time_of(ret, session) <= when)
                    continue;
                sl_table_set(ret, session, &when);
                changed = true;
            }
        }
    }
    return sl_journal_io_status(j, err);
}

sl_rc sl_journal_count_citations(const struct sl_journal *j, struct sl_table *ret,
                                 struct sl_err *err)
{
    const struct journal_tables *t = j->tables;

    assert(!t->heads_freed);
    *ret = sl_table_new(j->pager, sizeof(uint32_t));
    /* The extra row takes the citations of sessions that the journal lacks. */
    SL_TRY(sl_table_grow_to_row_count(ret, j->session_count + 1, err));
    for (size_t i = 0; i < t->heads_lists.count; i++) {
        const struct heads_list l = heads_list_at(t, i);
        if (!is_heads_list_trusted(j, &l))
            continue;
        for (size_t k = 0; k < l.count; k++) {
            const size_t session = sl_journal_session_by_key(j, get_head_of_list(t, &l, k).session);
            uint32_t count = 0;
            sl_table_get(ret, session, &count);
            count++;
            sl_table_set(ret, session, &count);
        }
    }
    return sl_journal_io_status(j, err);
}

void sl_journal_free_heads(struct journal_tables *t)
{
    sl_table_clear(&t->heads_lists);
    sl_table_clear(&t->heads);
    sl_table_clear(&t->seen);
    sl_hash_index_clear(&t->head_index);
    t->heads_freed = true;
}
