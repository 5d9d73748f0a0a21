/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up every known entry in every keeper's listing, and counts the entries that each keeper
 * lacks or has altered.
 */
#include "journal/internal.h"

static bool has_seat(const struct sl_session_brief *s, const struct sl_id *keeper)
{
    for (size_t i = 0; i < s->seat_count; i++)
        if (sl_id_same(&s->seats[i].keeper, keeper))
            return true;
    return false;
}

/* Names cost a hash each, and most were found before. By entry: its row + 1, or 0. */
static sl_rc find_again(const struct sl_journal *j, const struct listing *l, struct sl_table *ret,
                        struct sl_err *err)
{
    SL_TRY(sl_table_grow(ret, j->entry_count, err));
    for (size_t i = 0; i < l->rows.count; i++) {
        const struct listed at = sl_listing_at(l, i);
        if (at.entry > 0 && sl_listed_may_be_right(&at))
            sl_table_set_number(ret, at.entry - 1u, i + 1);
    }
    return SL_OK;
}

/* `at` NULL: the keeper does not list it. */
static void compare_entry(struct sl_journal *j, size_t place, struct sl_journal_entry *e,
                          struct listed *at)
{
    struct sl_journal_keeper *k = &j->keepers[place];

    if (at != NULL && at->state != LISTED_UNREAD && sl_listed_may_be_right(at)) {
        at->state = LISTED_OPENED;
        sl_listed_is(at, e->index);
        sl_listing_keep(k->listing, at);
        e->held |= 1u << place;
        return;
    }
    const struct sl_journal_session s = sl_session_at(j, e->session);
    const bool known = s.role != 0; /* a stranger's word accuses nobody */
    if (at == NULL && !has_seat(&s.explained, &k->info->id))
        return; /* added later: it was never given this one, unless care did */
    if (at == NULL || at->state == LISTED_UNREAD) {
        k->lacks += known ? 1 : 0;
    } else {
        sl_listing_mark(k->listing, at, LISTED_WRONG);
        e->wrong |= 1u << place;
        k->lied += known ? 1 : 0;
    }
}

static sl_rc compare_keeper(struct sl_journal *j, size_t place, struct sl_mac *names,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(table) found = sl_table_of_numbers(j->pager);
    struct sl_journal_keeper *k = &j->keepers[place];

    SL_TRY(find_again(j, k->listing, &found, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_entry_at(j, i);
        const uint32_t row = sl_table_number(&found, i);
        struct entry_request there;
        if (row > 0) {
            there.at = sl_listing_at(k->listing, row - 1);
        } else {
            const struct sl_wrapped_key key = sl_session_at(j, e.session).names;
            sl_mac_take_wrapped(names, &key);
        }
        const bool listed = row > 0 || sl_journal_where(j, k, &e, names, &there);
        compare_entry(j, place, &e, listed ? &there.at : NULL);
        sl_entry_keep(j, &e);
    }
    return SL_OK;
}

/* A name of ours with wrong bytes is a lie, not a foreign slip. */
static void count_foreign(struct sl_journal_keeper *k)
{
    for (size_t i = 0; k->listing != NULL && i < k->listing->rows.count; i++) {
        const struct listed l = sl_listing_at(k->listing, i);
        k->foreign += l.state == LISTED_WRONG ? 1 : 0;
    }
    k->foreign -= k->lied;
}

sl_rc sl_journal_compare_keepers(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;

    SL_TRY(sl_mac_new(&names, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (!k->away)
            SL_TRY(compare_keeper(j, i, names, err));
        sl_journal_settle_put_off(j, i);
        if (k->listing != NULL)
            SL_TRY(sl_listing_thin(k->listing, j->entry_count, err));
        if (!k->away)
            count_foreign(k);
    }
    j->compared = true;
    return SL_OK;
}
