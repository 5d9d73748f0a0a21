/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up every known entry in every keeper's listing, and counts the entries that each keeper
 * lacks or has altered.
 */
#include "journal/internal.h"

static bool session_uses_keeper(const struct sl_session_summary *s, const struct sl_id *keeper)
{
    for (size_t i = 0; i < s->slot_count; i++)
        if (sl_id_equal(&s->slots[i].keeper, keeper))
            return true;
    return false;
}

/* For each entry, stores its row in the listing + 1, or 0 if it was not matched during loading.
 * This saves deriving most names again, which costs a hash each. */
static sl_rc map_entries_to_listing_rows(const struct sl_journal *j, const struct entry_listing *l,
                                         struct sl_table *ret, struct sl_err *err)
{
    SL_TRY(sl_table_grow_to_row_count(ret, j->entry_count, err));
    for (size_t i = 0; i < l->rows.count; i++) {
        const struct listing_row listed = sl_listing_row_at(l, i);
        if (listed.entry > 0 && listed.state != LISTED_UNREADABLE &&
            sl_listing_row_may_be_valid(&listed))
            sl_table_set_number(ret, listed.entry - 1u, i + 1);
    }
    return SL_OK;
}

/* Records whether the keeper has the entry, is missing it, or has altered it. `listed` is NULL if
 * the keeper does not list the entry. */
static void record_copy_state(struct sl_journal *j, size_t keeper_index, struct sl_journal_entry *e,
                              struct listing_row *listed)
{
    struct sl_journal_keeper *k = &j->keepers[keeper_index];

    if (listed != NULL && listed->state != LISTED_UNREADABLE &&
        sl_listing_row_may_be_valid(listed)) {
        listed->state = LISTED_VERIFIED;
        sl_listing_row_set_entry(listed, e->index);
        sl_listing_update_row(k->listing, listed);
        e->held_by |= 1u << keeper_index;
        return;
    }
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    /* An entry by an unauthorised key is no evidence against a keeper. */
    const bool known_author = s.role != 0;
    if (listed == NULL && !session_uses_keeper(&s.summary, &k->info->id))
        /* The keeper was added after this session, so it has the entry only if a repair copied it
         * there. */
        return;
    if (listed == NULL || listed->state == LISTED_UNREADABLE) {
        k->missing += known_author ? 1 : 0;
    } else {
        sl_listing_set_state(k->listing, listed, LISTED_WRONG);
        e->altered_by |= 1u << keeper_index;
        k->lied += known_author ? 1 : 0;
    }
}

static sl_rc match_entries_to_keeper_listing(struct sl_journal *j, size_t keeper_index,
                                             struct sl_mac *name_mac, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) found = sl_table_new_numbers(j->pager);
    struct sl_journal_keeper *k = &j->keepers[keeper_index];

    SL_TRY(map_entries_to_listing_rows(j, k->listing, &found, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const uint32_t row = sl_table_get_number(&found, i);
        struct entry_request request;
        if (row > 0) {
            request.listed = sl_listing_row_at(k->listing, row - 1);
        } else {
            const struct sl_wrapped_key key = sl_journal_session_at(j, e.session).name_key;
            sl_keyring_unwrap_as_mac_key(name_mac, &key);
        }
        const bool listed = row > 0 || sl_journal_find_in_listing(j, k, &e, name_mac, &request);
        record_copy_state(j, keeper_index, &e, listed ? &request.listed : NULL);
        sl_journal_update_entry(j, &e);
    }
    return SL_OK;
}

/* Wrong bytes under the name of a known entry already count as altered, so they are subtracted
 * here. */
static void count_unrecognised_entries(struct sl_journal_keeper *k)
{
    for (size_t i = 0; k->listing != NULL && i < k->listing->rows.count; i++) {
        const struct listing_row listed = sl_listing_row_at(k->listing, i);
        k->unrecognised += listed.state == LISTED_WRONG ? 1 : 0;
    }
    k->unrecognised -= k->lied;
}

sl_rc sl_journal_tally_copies_per_keeper(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *name_mac = NULL;

    SL_TRY(sl_mac_new(&name_mac, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (!k->unreachable)
            SL_TRY(match_entries_to_keeper_listing(j, i, name_mac, err));
        sl_journal_flag_entries_still_deferred(j, i);
        if (k->listing != NULL)
            SL_TRY(sl_listing_compact_verified_rows(k->listing, j->entry_count, err));
        if (!k->unreachable)
            count_unrecognised_entries(k);
    }
    j->keepers_compared = true;
    return SL_OK;
}
