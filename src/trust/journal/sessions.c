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

struct sl_journal_session sl_session_at(const struct sl_journal *j, size_t index)
{
    struct sl_journal_session s;

    sl_paged_read(&j->told->sessions, index * sizeof s, &s, sizeof s);
    s.author = s.author != NULL ? s.author : "";
    return s;
}

void sl_session_keep(struct sl_journal *j, const struct sl_journal_session *s)
{
    sl_paged_write(&j->told->sessions, s->index * sizeof *s, s, sizeof *s);
}

struct loading_session sl_session_loading(const struct sl_journal *j, size_t session)
{
    struct loading_session l = { 0 };

    if (session < j->told->loading.count)
        sl_table_get(&j->told->loading, session, &l);
    return l;
}

/* ---- new ones ---- */

sl_rc sl_journal_keep_session(struct sl_journal *j, const struct sl_session *s,
                              struct sl_view block, struct session_kept *ret, struct sl_err *err)
{
    const struct sl_view seats = { (const uint8_t *)s->seats, s->seat_count * sizeof *s->seats };
    struct journal_tables *t = j->told;
    const char *kept = NULL;

    static_assert(alignof(struct sl_seat) == 1, "seats are kept as bytes");
    SL_TRY(sl_once_keep(&t->once, seats, &kept, err));
    ret->brief = (struct sl_session_brief){ .need = s->need,
                                            .seat_count = s->seat_count,
                                            .seats = (const struct sl_seat *)kept };
    memcpy(ret->brief.session, s->session, sizeof s->session);
    memcpy(ret->brief.author, s->author, sizeof s->author);
    ret->names = sl_keyring_wrap(t->keys, s->name_key);
    ret->tags = sl_keyring_wrap(t->keys, s->tag_key);
    sl_sha256_of(block, ret->block);
    return SL_OK;
}

sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_kept *s, struct sl_err *err)
{
    struct sl_journal_session new = { .explained = s->brief,
                                      .names = s->names,
                                      .tags = s->tags,
                                      .index = j->session_count,
                                      .believed_below = UINT64_MAX,
                                      .newest = SIZE_MAX };
    struct journal_tables *t = j->told;

    memcpy(new.block, s->block, sizeof new.block);
    SL_TRY(sl_paged_put(&t->sessions, &new, sizeof new, err));
    SL_TRY(sl_table_grow(&t->loading, ++j->session_count, err));
    j->need_most = s->brief.need > j->need_most ? s->brief.need : j->need_most;
    return sl_journal_index_claim(j, new.index, err);
}

/* ---- the entries of each ---- */

struct of_session sl_journal_sorted(const struct sl_journal *j, size_t place)
{
    struct of_session o;

    sl_table_get(&j->told->by_session, place, &o);
    return o;
}

static int by_number(const void *a, const void *b, void *nobody)
{
    const struct of_session *x = a, *y = b;

    (void)nobody;
    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return (x->number > y->number) - (x->number < y->number);
}

sl_rc sl_journal_sort_entries(struct sl_journal *j, struct sl_err *err)
{
    struct journal_tables *t = j->told;

    if (t->by_session.count == j->entry_count)
        return SL_OK;
    for (size_t i = t->by_session.count; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        SL_TRY(sl_table_add(&t->by_session, &(struct of_session){ e.session, e.index, e.number },
                            err));
    }
    return sl_table_sort(&t->by_session, by_number, NULL, err);
}

sl_rc sl_journal_settle_entries(struct sl_journal *j, struct sl_err *err)
{
    struct journal_tables *t = j->told;

    sl_places_clear(&t->entry_places);
    SL_TRY(sl_journal_sort_entries(j, err));
    for (size_t i = 0; i <= j->entry_count; i++) {
        const size_t session =
            i < j->entry_count ? sl_journal_sorted(j, i).session : j->session_count;
        while (t->firsts.count <= session)
            SL_TRY(sl_table_add_number(&t->firsts, i, err));
    }
    t->settled = true;
    return SL_OK;
}

struct sl_session_walk sl_session_walk(const struct sl_journal *j, size_t session)
{
    uint32_t span[2];

    sl_table_get_rows(&j->told->firsts, session, 2, span);
    return (struct sl_session_walk){ j, span[0], span[1] };
}

bool sl_session_next(struct sl_session_walk *w, struct sl_journal_entry *ret)
{
    if (w->next == w->end)
        return false;
    *ret = sl_entry_at(w->j, sl_journal_sorted(w->j, w->next++).entry);
    return true;
}
