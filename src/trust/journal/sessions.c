/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the sessions of a journal, and indexes the entries of each. A journal of many years has
 * tens of thousands of sessions, and a seized kit can add as many again, so no lookup here scans
 * them all.
 */
#include <assert.h>
#include <stdalign.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "keeper/sets.h"

struct sl_journal_session sl_journal_session_at(const struct sl_journal *j, size_t index)
{
    struct sl_journal_session s;

    sl_paged_read(&j->tables->sessions, index * sizeof s, &s, sizeof s);
    s.author = s.author != NULL ? s.author : "";
    return s;
}

void sl_journal_update_session(struct sl_journal *j, const struct sl_journal_session *s)
{
    sl_paged_write(&j->tables->sessions, s->index * sizeof *s, s, sizeof *s);
}

struct session_load_state sl_journal_session_load_state(const struct sl_journal *j, size_t session)
{
    struct session_load_state l = { 0 };

    if (session < j->tables->load_states.count)
        sl_table_get(&j->tables->load_states, session, &l);
    return l;
}

/* ---- adding sessions ---- */

sl_rc sl_journal_copy_session_data(struct sl_journal *j, const struct sl_session *s,
                                   struct sl_view block, struct session_data *ret,
                                   struct sl_err *err)
{
    const struct sl_view slots = { (const uint8_t *)s->slots, s->slot_count * sizeof *s->slots };
    struct journal_tables *t = j->tables;
    const char *interned = NULL;

    static_assert(alignof(struct sl_keeper_slot) == 1, "a keeper slot fits a byte");
    SL_TRY(sl_intern_string(&t->interned, slots, &interned, err));
    ret->summary = (struct sl_session_summary){ .need = s->need,
                                                .slot_count = s->slot_count,
                                                .slots = (const struct sl_keeper_slot *)interned };
    memcpy(ret->summary.session, s->session, sizeof s->session);
    memcpy(ret->summary.author, s->author, sizeof s->author);
    ret->name_key = sl_keyring_wrap(t->keys, s->name_key);
    ret->tag_key = sl_keyring_wrap(t->keys, s->tag_key);
    sl_sha256_of(block, ret->block_hash);
    return SL_OK;
}

sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_data *s, struct sl_err *err)
{
    struct sl_journal_session new = { .summary = s->summary,
                                      .name_key = s->name_key,
                                      .tag_key = s->tag_key,
                                      .index = j->session_count,
                                      .trusted_below = UINT64_MAX,
                                      .newest = SIZE_MAX };
    struct journal_tables *t = j->tables;

    new.summary.sets = sl_sets_with_slots(j->vault->keepers, j->vault->keeper_count, &s->summary);
    memcpy(new.block_hash, s->block_hash, sizeof new.block_hash);
    SL_TRY(sl_paged_append(&t->sessions, &new, sizeof new, err));
    SL_TRY(sl_table_grow_to_row_count(&t->load_states, ++j->session_count, err));
    j->max_need = s->summary.need > j->max_need ? s->summary.need : j->max_need;
    return sl_journal_index_session(j, new.index, err);
}

/* ---- the index of each session's entries ---- */

struct sorted_entry sl_journal_sorted_entry_at(const struct sl_journal *j, size_t position)
{
    struct sorted_entry sorted;

    sl_table_get(&j->tables->by_session, position, &sorted);
    return sorted;
}

static int compare_by_session_then_number(const void *a, const void *b, void *unused)
{
    const struct sorted_entry *x = a, *y = b;

    (void)unused;
    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return (x->number > y->number) - (x->number < y->number);
}

sl_rc sl_journal_index_entries_by_session(struct sl_journal *j, struct sl_err *err)
{
    struct journal_tables *t = j->tables;

    if (t->by_session.count == j->entry_count)
        return SL_OK;
    for (size_t i = t->by_session.count; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        SL_TRY(sl_table_add(&t->by_session, &(struct sorted_entry){ e.session, e.index, e.number },
                            err));
    }
    return sl_table_sort(&t->by_session, compare_by_session_then_number, NULL, err);
}

sl_rc sl_journal_finish_entry_index(struct sl_journal *j, struct sl_err *err)
{
    struct journal_tables *t = j->tables;

    sl_hash_index_clear(&t->entry_index);
    SL_TRY(sl_journal_index_entries_by_session(j, err));
    for (size_t i = 0; i <= j->entry_count; i++) {
        const size_t session =
            i < j->entry_count ? sl_journal_sorted_entry_at(j, i).session : j->session_count;
        while (t->session_starts.count <= session)
            SL_TRY(sl_table_add_number(&t->session_starts, i, err));
    }
    t->index_final = true;
    return SL_OK;
}

struct sl_journal_walk sl_journal_begin_session_walk(const struct sl_journal *j, size_t session)
{
    uint32_t span[2];

    sl_table_get_rows(&j->tables->session_starts, session, 2, span);
    return (struct sl_journal_walk){ j, span[0], span[1] };
}

bool sl_journal_walk_next(struct sl_journal_walk *w, struct sl_journal_entry *ret)
{
    if (w->next == w->end)
        return false;
    *ret = sl_journal_entry_at(w->j, sl_journal_sorted_entry_at(w->j, w->next++).entry);
    return true;
}
