/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the control entries while fetching few others. One stored entry reveals its session block,
 * and so the names of all that session's entries in a keeper's listing. A kit writes no control
 * entries (permissions.c), so at most two entries of each kit session are read: an arbitrary one
 * and the first. The first is needed because any reader of the journal can put another session's
 * name key into a session of their own (SESSION-9).
 *
 * The unread entries count as listed, so hiding and rollback are still detected. Their content, and
 * whether a kit contradicts itself, is checked only by a load with rolls.
 */

#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

/* The limits on how many stored entries are fetched together. Each may reveal a new session, but is
 * wasted if another in the batch has the same session. */
#define BATCH_MIN 8u
#define BATCH_MAX 64u

/* ---- matching listed names to entries without fetching them ---- */

static struct unread_entry get_unread_entry(const struct sl_journal *j,
                                            const struct listing_row *listed)
{
    struct unread_entry u;

    sl_table_get(&j->tables->unread, listed->entry - 1u, &u);
    return u;
}

/* Marks a listed name as suspect, so that it is fetched even if a known session derives this
 * name. */
static void mark_row_suspect_for_fetching(struct sl_journal_keeper *k, struct listing_row *listed)
{
    listed->state = LISTED_UNKNOWN;
    listed->entry = 0;
    listed->suspect = true;
    sl_listing_update_row(k->listing, listed);
}

/* Derives the entry's name at each keeper, and marks the matching rows so that they need not be
 * fetched. Sets *is_listed if any keeper lists it. Names of retried uploads are not matched, so
 * those copies are always fetched. */
static sl_rc mark_entry_known_by_name_only(struct sl_journal *j, struct sl_mac *name_mac,
                                           size_t session, uint64_t number, bool *is_listed,
                                           struct sl_err *err)
{
    struct sl_table *unread = &j->tables->unread;
    bool matched = false;

    *is_listed = false;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        struct sl_object o;
        struct listing_row listed;
        if (k->unreachable)
            continue;
        sl_object_derive_name_with_mac(name_mac, SL_OBJECT_ENTRY, &k->info->id, number, 0, 0, &o);
        if (!sl_listing_find(k->listing, o.name, &listed) || !sl_listing_row_may_be_valid(&listed))
            continue;
        *is_listed = true;
        if (listed.state == LISTED_NAME_ONLY && get_unread_entry(j, &listed).session != session)
            mark_row_suspect_for_fetching(k, &listed);
        if (listed.state != LISTED_UNKNOWN || listed.suspect || unread->count == LISTED_ENTRY_MAX)
            continue;
        listed.state = LISTED_NAME_ONLY;
        listed.first_attempt = true;
        sl_listing_row_set_entry(&listed, unread->count);
        sl_listing_update_row(k->listing, &listed);
        matched = true;
    }
    const struct unread_entry u = { (uint32_t)session, (uint32_t)number };
    return matched ? sl_table_add(unread, &u, err) : SL_OK;
}

/* Matches the names of the session's entries before and after `number`, in each direction until no
 * keeper lists one. Names beyond such a gap stay unmatched. One of them is then fetched, which
 * proves that an entry is missing. */
static sl_rc match_names_of_adjacent_entries(struct sl_journal *j, struct sl_mac *name_mac,
                                             size_t session, uint64_t number, struct sl_err *err)
{
    struct session_load_state s = sl_journal_session_load_state(j, session);
    uint64_t from = number, to = number;
    bool is_listed = false;

    if ((number >= s.matched_from && number < s.matched_to) || number >= UINT32_MAX)
        return SL_OK;
    const struct sl_wrapped_key key = sl_journal_session_at(j, session).name_key;
    sl_keyring_unwrap_as_mac_key(name_mac, &key);
    SL_TRY(mark_entry_known_by_name_only(j, name_mac, session, to++, &is_listed, err));
    for (is_listed = true; is_listed && to < UINT32_MAX; to += is_listed ? 1 : 0)
        SL_TRY(mark_entry_known_by_name_only(j, name_mac, session, to, &is_listed, err));
    for (is_listed = true; is_listed && from > 0; from -= is_listed ? 1 : 0)
        SL_TRY(mark_entry_known_by_name_only(j, name_mac, session, from - 1, &is_listed, err));
    s.matched_from = (uint32_t)from;
    s.matched_to = (uint32_t)to;
    sl_table_set(&j->tables->load_states, session, &s);
    return SL_OK;
}

/* ---- fetching one entry of each session ---- */

/* Returns how many unmatched names to fetch together, or 0 if none is left. When few sessions
 * remain, most of a large batch would be wasted. Their number is estimated from the average number
 * of names per session so far. */
static size_t choose_batch_size(const struct sl_journal *j)
{
    size_t left = 0, matched = 1;

    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct entry_listing *l = j->keepers[i].listing;
        left += j->keepers[i].unreachable ? 0 : l->unknown_count;
        matched += j->keepers[i].unreachable ? 0 : l->rows.count - l->unknown_count;
    }
    size_t sessions = left * j->session_count / matched;
    size_t batch_size = sessions / 4 < BATCH_MAX ? sessions / 4 : BATCH_MAX;
    return left == 0 ? 0 : batch_size > BATCH_MIN ? batch_size : BATCH_MIN;
}

/* Fetches entries until every listed name is fetched or matched to a session. *matched_count is the
 * number of journal entries whose neighbours are already matched. */
static sl_rc fetch_until_all_names_matched(struct sl_journal *j, size_t *matched_count,
                                           const struct sl_reporter *reporter, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *name_mac = NULL;
    size_t batch_size = 0;

    SL_TRY(sl_mac_new(&name_mac, err));
    do {
        for (; *matched_count < j->entry_count; ++*matched_count)
            SL_TRY(match_names_of_adjacent_entries(
                j, name_mac, sl_journal_entry_at(j, *matched_count).session,
                sl_journal_entry_at(j, *matched_count).number, err));
        SL_TRY(sl_journal_io_status(j, err));
        batch_size = choose_batch_size(j);
        if (batch_size > 0)
            SL_TRY(
                sl_journal_fetch_unknown_entries(j, 0, j->keeper_count, batch_size, reporter, err));
    } while (batch_size > 0);
    return SL_OK;
}

/* ---- fetching the entries that people wrote ---- */

static bool must_fetch_entry(const struct sl_journal *j, struct unread_entry u, bool all)
{
    /* The session has a retried upload, so the known entry with this number may differ from the one
     * under this name. */
    if (j->tables->has_retried_entries &&
        sl_journal_session_load_state(j, u.session).has_retried_entry)
        return true;
    return (all || u.number == 0 ||
            sl_journal_role_is_person(sl_journal_session_at(j, u.session).role)) &&
           sl_journal_find_entry(j, u.session, u.number) == j->entry_count;
}

/* Spreads the needed entries over the keepers. Each round assigns an entry to another keeper, in
 * case the previous one could not return it. Returns whether any entry was marked. */
static bool mark_entries_to_fetch(struct sl_journal *j, size_t round, bool all)
{
    bool any = false;

    for (size_t i = 0; i < j->keeper_count; i++)
        for (size_t n = 0; !j->keepers[i].unreachable && n < j->keepers[i].listing->rows.count;
             n++) {
            struct listing_row listed = sl_listing_row_at(j->keepers[i].listing, n);
            if (listed.state != LISTED_NAME_ONLY)
                continue;
            const struct unread_entry u = get_unread_entry(j, &listed);
            if ((u.session + u.number + round) % j->keeper_count != i ||
                !must_fetch_entry(j, u, all))
                continue;
            listed.state = LISTED_UNKNOWN;
            listed.entry = 0;
            sl_listing_update_row(j->keepers[i].listing, &listed);
            any = true;
        }
    return any;
}

static sl_rc fetch_needed_entries(struct sl_journal *j, bool all,
                                  const struct sl_reporter *reporter, bool *more,
                                  struct sl_err *err)
{
    for (size_t round = 0; round < j->keeper_count; round++) {
        if (!mark_entries_to_fetch(j, round, all))
            continue;
        SL_TRY(sl_journal_fetch_unknown_entries(j, 0, j->keeper_count, SIZE_MAX, reporter, err));
        *more = true;
    }
    return SL_OK;
}

/* This repeats until nothing new is found, because only the administrator's entries reveal which
 * other authors are people, whose entries must all be fetched. */
sl_rc sl_journal_fetch_control_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err)
{
    size_t matched_count = 0;
    bool more = true;

    while (more) {
        more = false;
        SL_TRY(fetch_until_all_names_matched(j, &matched_count, reporter, err));
        SL_TRY(sl_journal_evaluate_sessions(j, err));
        SL_TRY(fetch_needed_entries(j, false, reporter, &more, err));
        if (!more) {
            SL_TRY(sl_spare_import_copies(j, reporter, err));
            more = matched_count < j->entry_count;
        }
        /* A motion's text counts whoever wrote its entry (AUTH-4), so any unread entry could have
         * the missing text. */
        if (!more && sl_authority_is_motion_missing(j))
            SL_TRY(fetch_needed_entries(j, true, reporter, &more, err));
    }
    return SL_OK;
}

/* ---- adding the entries that are known only by name ---- */

static sl_rc append_unread_entry(struct sl_journal *j, const struct unread_entry *u,
                                 struct sl_err *err)
{
    const struct parsed_entry e = {
        .entry = { .session = u->session, .number = u->number, .unread = true, .locker = -1 }
    };

    return sl_journal_append_entry(j, &e, err);
}

sl_rc sl_journal_add_placeholders_for_unread(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count && j->tables->unread.count > 0; i++)
        for (size_t n = 0; !j->keepers[i].unreachable && n < j->keepers[i].listing->rows.count;
             n++) {
            struct listing_row listed = sl_listing_row_at(j->keepers[i].listing, n);
            if (listed.state != LISTED_NAME_ONLY)
                continue;
            const struct unread_entry u = get_unread_entry(j, &listed);
            size_t entry = sl_journal_find_entry(j, u.session, u.number);
            if (entry == j->entry_count)
                SL_TRY(append_unread_entry(j, &u, err));
            listed.state = LISTED_PRESENT;
            sl_listing_row_set_entry(&listed, entry);
            sl_listing_update_row(j->keepers[i].listing, &listed);
        }
    sl_table_clear(&j->tables->unread);
    return SL_OK;
}

/* ---- fetching the newest entries, whose hashes new entries will cite ---- */

static sl_rc record_as_newest_in_session(struct sl_journal *j, const struct entry_request *request,
                                         const struct decrypted_entry *decrypted,
                                         struct sl_err *err)
{
    const size_t session =
        sl_journal_session_by_block(j, decrypted->session.session, decrypted->block_hash);
    size_t at = sl_journal_find_entry(j, session, decrypted->record.number);
    union entry_row row = { .other = { .epoch = 0 } };

    if (at == j->entry_count)
        return SL_OK;
    struct sl_journal_entry entry = sl_journal_entry_at(j, at);
    if (!entry.unread || !sl_journal_is_fetch_request_for_entry(j, request, &entry))
        return SL_OK;
    memcpy(row.other.hash, decrypted->hash, sizeof decrypted->hash);
    SL_TRY(sl_journal_store_entry_row(j, &entry, &row, err));
    entry.claimed_time = decrypted->record.claimed_time;
    sl_journal_update_entry(j, &entry);
    struct sl_journal_session owner = sl_journal_session_at(j, entry.session);
    owner.newest = at;
    sl_journal_update_session(j, &owner);
    return SL_OK;
}

static sl_rc record_fetched_newest_entry(struct sl_journal *j, const struct entry_request *request,
                                         const uint8_t *stored, const struct sl_err *fetch_error,
                                         struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct sl_err cause = *fetch_error;

    if (cause.rc == SL_OK && sl_journal_decrypt_verified_entry(j, stored, &j->buffers.plain,
                                                               &decrypted, &cause) == SL_OK)
        (void)record_as_newest_in_session(j, request, &decrypted, &cause);
    sl_journal_wipe_plaintext(&j->buffers);
    return fetch_error->rc == SL_OK && cause.rc == SL_E_SYSTEM ? sl_fail_from(err, cause.rc, &cause)
                                                               : SL_OK;
}

/* Fetches the newest entry of each session that sl_journal_list_heads() lists, unless it was
 * already read. Each round asks another keeper. */
static sl_rc fetch_newest_entries_from_next_keepers(struct sl_journal *j, size_t round,
                                                    const struct sl_reporter *reporter,
                                                    struct sl_err *err)
{
    struct entry_request requests[SL_HEADS_MAX];
    struct sl_session_head heads[SL_HEADS_MAX];
    size_t count = 0, found = 0;

    SL_TRY(sl_journal_list_heads(j, heads, &count, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_journal_keeper *k = &j->keepers[(i + round) % j->keeper_count];
        size_t session = sl_journal_session_by_key(j, heads[i].session);
        SL_TRY(sl_journal_io_status(j, err));
        const struct sl_journal_session s = sl_journal_session_at(j, session);
        uint64_t entries = s.entry_count < s.trusted_below ? s.entry_count : s.trusted_below;
        size_t newest = sl_journal_find_entry(j, session, entries - 1);
        if (k->unreachable || newest == j->entry_count || newest == s.newest)
            continue;
        const struct sl_journal_entry e = sl_journal_entry_at(j, newest);
        found += sl_journal_find_in_listing(j, k, &e, NULL, &requests[found]) ? 1 : 0;
    }
    return found > 0 ? sl_journal_fetch_batch(j, requests, found, record_fetched_newest_entry,
                                              reporter, NULL, err)
                     : SL_OK;
}

sl_rc sl_journal_fetch_newest_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                      struct sl_err *err)
{
    sl_rc rc = SL_OK;

    /* Use the same timeout as for loading the journal. */
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    for (size_t round = 0; j->control_only && rc == SL_OK && round < j->keeper_count; round++)
        rc = fetch_newest_entries_from_next_keepers(j, round, reporter, err);
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    return sl_journal_final_status(j, rc, err);
}
