/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the names in the keepers' listings that belong to no known entry, fetches these stored
 * entries (fetch_ahead.c), and adds them to the journal. Each new entry identifies its own copies
 * at the other keepers.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/newer_entries.h"
#include "transfer/fetch.h"

/* Fewer entries than this, which is about one large card, are read without progress reports. */
#define PROGRESS_ENTRIES_MIN 256u

static sl_rc add_new_entry(struct sl_journal *j, size_t session,
                           const struct decrypted_entry *decrypted, struct sl_err *err)
{
    const struct sl_view body = { decrypted->record.body, sizeof decrypted->record.body };
    struct parsed_entry e = { .entry = { .session = (uint32_t)session,
                                         .number = decrypted->record.number,
                                         .kind = decrypted->record.kind,
                                         .claimed_time = decrypted->record.claimed_time,
                                         /* A zero hash means that there is no body (SLIP-10). */
                                         .has_body = !sl_view_is_all_zero(body),
                                         .locker = -1 } };
    struct sl_err cause = { 0 };

    memset(&e.row, 0, sizeof e.row);
    sl_rc rc = sl_journal_parse_entry(j, decrypted, &e, &cause);
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    /* Invalid content is the author's fault, not the keeper's. The entry is kept, but not
     * trusted. */
    e.entry.malformed = rc != SL_OK;
    e.entry.newer = rc != SL_OK && sl_meaning_has_kind(&cause.meaning, "newer-version");
    e.entry.readable = e.entry.readable && !e.entry.malformed;
    SL_TRY(sl_journal_record_entry_heads(j, decrypted, &e.entry, err));
    SL_TRY(sl_spare_note_entry(j, session, decrypted, err));
    return sl_journal_append_entry(j, &e, err);
}

sl_rc sl_journal_ingest_entry(struct sl_journal *j, size_t session,
                              const struct decrypted_entry *decrypted, struct sl_err *err)
{
    size_t entry = sl_journal_find_entry(j, session, decrypted->record.number);
    bool same = false;

    if (entry == j->entry_count)
        return add_new_entry(j, session, decrypted, err);
    SL_TRY(sl_journal_entry_has_hash(j, entry, decrypted->hash, &same, err));
    if (same)
        return SL_OK;
    struct sl_journal_session convicted = sl_journal_session_at(j, session);
    /* The session has signed two different entries with the same number. */
    convicted.convicted = true;
    sl_journal_update_session(j, &convicted);
    return sl_journal_store_if_ballot(j, session, decrypted, err);
}

/* Each attempt to upload an entry uses another name. Returns the attempt that has this name, or
 * SL_ATTEMPTS_MAX if the name does not belong to the entry. */
static uint32_t find_upload_attempt_of_name(struct sl_journal *j, size_t session,
                                            const struct sl_journal_keeper *k, uint64_t number,
                                            const uint8_t name[SL_NAME_BYTES])
{
    const struct sl_wrapped_key key = sl_journal_session_at(j, session).name_key;
    uint32_t attempt = 0;

    for (; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object o;
        sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &k->info->id, number, 0, attempt, &o);
        if (memcmp(o.name, name, SL_NAME_BYTES) == 0)
            break;
    }
    return attempt;
}

/* Adds a decrypted entry to the journal and the cache, provided that the keeper stores it under the
 * right name. */
static sl_rc import_fetched_entry(struct sl_journal *j, const struct entry_request *request,
                                  const struct decrypted_entry *decrypted, struct sl_err *err)
{
    size_t session =
        sl_journal_session_by_block(j, decrypted->session.session, decrypted->block_hash);
    bool deferred = false;

    if (session == j->session_count) {
        struct session_data data;
        SL_TRY(sl_journal_copy_session_data(j, &decrypted->session, decrypted->stored.session,
                                            &data, err));
        SL_TRY(sl_journal_add_session(j, &data, err));
    }
    const uint32_t attempt = find_upload_attempt_of_name(
        j, session, request->keeper, decrypted->record.number, request->listed.name);
    if (attempt == SL_ATTEMPTS_MAX) {
        struct sl_err cause = { 0 };
        (void)sl_fail_as(&cause, SL_E_BROKEN, SL_TAG("copy-differs"),
                         _("a journal entry is stored under the wrong name at the keeper"));
        sl_keep_first_error(&request->keeper->first_error, &cause);
        return SL_OK;
    }
    if (attempt > 0)
        SL_TRY(sl_journal_defer_retried(j, request, session, decrypted, attempt, &deferred, err));
    if (deferred)
        return SL_OK;
    SL_TRY(sl_journal_ingest_entry(j, session, decrypted, err));
    sl_listing_set_state(request->keeper->listing, &request->listed, LISTED_VERIFIED);
    if (j->cache != NULL)
        sl_cache_add_entry(j->cache, session, decrypted);
    return SL_OK;
}

/* Decrypts and imports a stored entry whose name matched no known entry. An invalid one is recorded
 * as the keeper's fault and skipped. Only a local error, such as lack of memory, ends the load,
 * because no keeper may be blamed for that. */
static sl_rc import_unknown_entry(struct sl_journal *j, const struct entry_request *request,
                                  const uint8_t *stored, const struct sl_err *fetch_error,
                                  struct sl_err *err)
{
    AUTO_DECRYPTED decrypted = { 0 };
    struct sl_err cause = *fetch_error;
    sl_rc rc = SL_OK;

    sl_listing_set_state(request->keeper->listing, &request->listed,
                         cause.rc == SL_E_SYSTEM ? LISTED_UNREADABLE : LISTED_WRONG);
    request->keeper->fetch_failed |= cause.rc != SL_OK && cause.rc != SL_E_BROKEN;
    if (cause.rc == SL_OK && sl_journal_decrypt_verified_entry(j, stored, &j->buffers.plain,
                                                               &decrypted, &cause) == SL_E_SYSTEM)
        rc = sl_fail_from(err, SL_E_SYSTEM, &cause);
    else if (cause.rc == SL_OK)
        rc = import_fetched_entry(j, request, &decrypted, err);
    else
        sl_keep_first_error(&request->keeper->first_error, &cause);
    if (fetch_error->rc == SL_OK && cause.rc == SL_E_BROKEN &&
        sl_meaning_has_kind(&cause.meaning, "newer-version"))
        rc = sl_newer_entries_note(j, stored, err);
    sl_journal_wipe_plaintext(&j->buffers);
    return rc;
}

/* Marks the row under which the keeper lists a known entry. `name_mac` must have the name key of
 * the entry's session. The first upload attempt's name is tried first, because nearly all entries
 * have it. */
static void mark_known_entry_in_listing(struct sl_journal *j, struct sl_journal_keeper *k,
                                        struct sorted_entry sorted, struct sl_mac *name_mac)
{
    struct sl_object first;
    struct entry_request request;

    sl_object_derive_name_with_mac(name_mac, SL_OBJECT_ENTRY, &k->info->id, sorted.number, 0, 0,
                                   &first);
    if (sl_listing_find(k->listing, first.name, &request.listed) &&
        sl_listing_row_may_be_valid(&request.listed)) {
        request.listed.first_attempt = true;
    } else {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sorted.entry);
        if (!sl_journal_find_in_listing(j, k, &e, name_mac, &request))
            return;
    }
    sl_listing_row_set_entry(&request.listed, sorted.entry);
    if (request.listed.state == LISTED_UNKNOWN && !request.listed.suspect)
        request.listed.state = LISTED_PRESENT;
    sl_listing_update_row(k->listing, &request.listed);
}

/* Marks all known entries in the keeper's listing, so that they are not fetched again. It works
 * session by session, because changing the MAC's key costs as much as deriving two names. */
static sl_rc mark_known_entries_in_listing(struct sl_journal *j, struct sl_journal_keeper *k,
                                           struct sl_err *err)
{
    SL_AUTO_FREE(mac) *name_mac = NULL;
    size_t session = SIZE_MAX;

    SL_TRY(sl_mac_new(&name_mac, err));
    SL_TRY(sl_journal_index_entries_by_session(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sorted_entry sorted = sl_journal_sorted_entry_at(j, i);
        if (sorted.session != session) {
            const struct sl_wrapped_key key = sl_journal_session_at(j, sorted.session).name_key;
            sl_keyring_unwrap_as_mac_key(name_mac, &key);
            session = sorted.session;
        }
        mark_known_entry_in_listing(j, k, sorted, name_mac);
    }
    return sl_journal_io_status(j, err);
}

/* Returns whether this row of the keeper's listing matches no known entry; *ret is then the request
 * to fetch it. Call it for the rows in ascending order. */
static bool make_request_if_unknown(struct sl_journal_keeper *k, size_t row,
                                    struct entry_request *ret)
{
    struct entry_listing *l = k->listing;

    if (k->unreachable || l->unknown_count == 0 || row < l->unknown_from || row >= l->rows.count)
        return false;
    *ret = (struct entry_request){ k, sl_listing_row_at(l, row) };
    l->unknown_from += row == l->unknown_from && ret->listed.state != LISTED_UNKNOWN ? 1 : 0;
    return ret->listed.state == LISTED_UNKNOWN;
}

sl_rc sl_journal_fetch_unknown_entries(struct sl_journal *j, size_t first_keeper, size_t end_keeper,
                                       size_t max_entries, const struct sl_reporter *reporter,
                                       struct sl_err *err)
{
    struct entry_request *requests = calloc(REQUEST_BATCH + SL_KEEPERS_MAX, sizeof *requests);
    size_t count = 0, from = SIZE_MAX, longest = 0, unknown = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(requests, err));
    for (size_t i = first_keeper; i < end_keeper; i++) {
        const struct entry_listing *l = j->keepers[i].listing;
        if (j->keepers[i].unreachable || l->unknown_count == 0)
            continue;
        from = l->unknown_from < from ? l->unknown_from : from;
        longest = l->rows.count > longest ? l->rows.count : longest;
        unknown += l->unknown_count;
    }
    struct sl_progress progress = { .task = "journal",
                                    .all_bytes = (uint64_t)unknown * SL_STORED_ENTRY_BYTES };
    const bool reports = unknown >= PROGRESS_ENTRIES_MIN && unknown <= max_entries &&
                         reporter != NULL && reporter->progress != NULL;
    for (size_t n = from; rc == SL_OK && n < longest && max_entries > 0; n++) {
        for (size_t i = first_keeper; i < end_keeper && count < max_entries; i++)
            count += make_request_if_unknown(&j->keepers[i], n, &requests[count]) ? 1 : 0;
        if (count == 0 || (count < REQUEST_BATCH && count < max_entries && n + 1 < longest))
            continue;
        rc = sl_journal_fetch_batch(j, requests, count, import_unknown_entry, reporter,
                                    reports ? &progress : NULL, err);
        max_entries -= count;
        count = 0;
    }
    free(requests);
    /* The task also ends if a keeper has become unreachable. */
    if (reports && rc == SL_OK && progress.done_bytes < progress.all_bytes) {
        progress.done_bytes = progress.all_bytes;
        reporter->progress(reporter->ctx, &progress);
    }
    return rc;
}

sl_rc sl_journal_fetch_each_entry_once(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].unreachable)
            SL_TRY(mark_known_entries_in_listing(j, &j->keepers[i], err));
        SL_TRY(sl_journal_fetch_unknown_entries(j, i, i + 1, SIZE_MAX, reporter, err));
    }
    return SL_OK;
}
