/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resumes an interrupted offload. The saved state can be decrypted only if the card's listing and
 * samples are unchanged. Everything in the finished parts is then read again, bypassing the cache,
 * and must give the same digest; the reader continues after the last finished part. If the digest
 * differs, the offload starts from the beginning.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"
#include "offload/updated_disks.h"

static void report_reread_progress(struct offload *o, uint64_t bytes)
{
    const uint64_t expected = sl_offload_bytes_to_reread(o);
    struct sl_progress p = { .task = "reread",
                             .done_bytes = bytes,
                             .all_bytes = expected > bytes ? expected : bytes,
                             .all_files = o->identity.totals.files };

    if (o->args->reporter->progress != NULL)
        o->args->reporter->progress(o->args->reporter->ctx, &p);
}

/* Hashes a file that this run has generated again. If it differs from the earlier run's version,
 * the resume digest does not match. */
static sl_rc rehash_generated_file(struct reader *r, uint64_t bytes, struct sl_err *err)
{
    uint8_t piece[64u << 10];
    size_t got = 0;
    sl_rc rc = SL_OK;

    for (uint64_t at = 0; at < bytes && rc == SL_OK; at += got) {
        struct iovec to = { piece,
                            bytes - at < sizeof piece ? (size_t)(bytes - at) : sizeof piece };
        rc = sl_generated_file_read(r->generated_item, at, &to, 1, &got, err);
        if (rc == SL_OK)
            sl_content_hash_update(r->hash, (struct sl_view){ piece, got });
    }
    sl_wipe(piece, sizeof piece);
    return rc;
}

/* Hashes the first `bytes` bytes of the current item, bypassing the page cache. */
static sl_rc rehash_current_file(struct offload *o, uint64_t bytes, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_second_read *second = o->second_reads[CHECK_WORKERS];

    SL_TRY(sl_offload_mhl_start_extra_hashes(o, err));
    sl_content_hash_restart(r->hash);
    if (r->generated_item != NULL)
        return rehash_generated_file(r, bytes, err);
    for (uint64_t at = 0; at < bytes;) {
        const uint8_t *piece = NULL;
        size_t got = 0;
        SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
        SL_TRY(sl_second_read_range(second, sl_card_item_path(r->item), &r->item->stamp, at,
                                    bytes - at, &piece, &got, err));
        sl_content_hash_update(r->hash, (struct sl_view){ piece, got });
        sl_offload_mhl_update_extra_hashes(o, (struct sl_view){ piece, got });
        at += got;
        o->resumed_bytes += got;
        report_reread_progress(o, o->resumed_bytes);
    }
    return SL_OK;
}

static sl_rc rehash_item_for_resume(struct offload *o, struct sl_err *err)
{
    static const struct sl_content_digest none;
    struct reader *r = &o->reader;
    struct sl_content_digest d = none;
    bool is_file = r->item->type == SL_CARD_FILE;

    if (is_file) {
        struct sl_err cause = { 0 };
        if (rehash_current_file(o, r->item->stamp.size, &cause) != SL_OK)
            return sl_unreadable_try_skip_file(o, &cause, err);
        sl_content_hash_digest(r->hash, &d);
        SL_TRY(sl_offload_mhl_visit_file(o, &d, err));
        SL_TRY(sl_reports_add_item(o, &d, err));
    } else if (sl_card_type_is_skipped(r->item->type)) {
        SL_TRY(sl_offload_record_skipped_item(o, err));
    } else {
        if (r->item->listing_failed)
            SL_TRY(sl_unreadable_add_current_item(o, SL_UNREADABLE_FOLDER, err));
        SL_TRY(sl_offload_mhl_visit_folder(o, err));
        SL_TRY(sl_reports_add_item(o, NULL, err));
    }
    sl_offload_add_current_item_to_digest(o, &d);
    sl_offload_count_item(r);
    return SL_OK;
}

/* The last finished part ended inside this file. Hashes the data before that point again, and
 * positions the reader after it. */
static sl_rc resume_split_file(struct offload *o, struct sl_content_digest *partial,
                               struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (r->generated_item == NULL)
        SL_TRY(sl_first_read_open(o->card, sl_card_item_path(r->item), &r->item->stamp,
                                  &r->first_read, err));
    SL_TRY(rehash_current_file(o, o->state.offset, err));
    sl_content_hash_digest(r->hash, partial);
    if (r->generated_item == NULL)
        SL_TRY(sl_first_read_seek(r->first_read, o->state.offset, err));
    r->file_offset = o->state.offset;
    r->in_file = true;
    return SL_OK;
}

/* For a complete roll, reads the whole card again. Only the card's own files are compared, not the
 * generated ones. */
static sl_rc compare_card_with_complete_roll(struct offload *o, bool *matches, struct sl_err *err)
{
    bool more = true;

    while (more) {
        SL_TRY(sl_offload_next_item(o, &more, err));
        if (more)
            SL_TRY(rehash_item_for_resume(o, err));
    }
    *matches = memcmp(o->reader.card_digest, o->state.digest, sizeof o->state.digest) == 0;
    return SL_OK;
}

/* Sets *parser_changed if the card is the same, but only one of the runs had the XML parser. */
static sl_rc compare_card_with_sent_parts(struct offload *o, bool *matches, bool *parser_changed,
                                          struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest partial = { 0 };
    uint8_t digest[SL_SHA256_BYTES];
    bool more = true;

    *matches = false;
    r->compare_only = o->state.complete;
    sl_offload_load_proxy_roll_totals(o);
    SL_TRY(sl_offload_mhl_begin(o, !r->compare_only, err));
    SL_TRY(sl_reports_begin(o, err));
    if (r->compare_only)
        return compare_card_with_complete_roll(o, matches, err);
    while (r->items < o->state.items) {
        SL_TRY(sl_offload_next_item(o, &more, err));
        if (!more)
            return SL_OK;
        SL_TRY(rehash_item_for_resume(o, err));
    }
    if (o->state.offset > 0) {
        SL_TRY(sl_offload_next_item(o, &more, err));
        if (!more || r->item->type != SL_CARD_FILE || r->item->stamp.size < o->state.offset ||
            (r->generated_item != NULL && r->generated_item->varies))
            return SL_OK;
        struct sl_err cause = { 0 };
        /* The part of this file that was already sent cannot be compared, so *matches stays
         * false. */
        if (resume_split_file(o, &partial, &cause) != SL_OK)
            return sl_unreadable_try_skip_file(o, &cause, err);
    }
    sl_offload_get_resume_digest(r->digest, o->state.offset, partial.sha256, digest);
    digest[0] ^= r->items > 0 && sl_offload_mhl_write_was_skipped(o);
    *matches = memcmp(digest, o->state.digest, sizeof digest) == 0;
    digest[0] ^= 1;
    *parser_changed = memcmp(digest, o->state.digest, sizeof digest) == 0;
    return SL_OK;
}

/* A keeper outside this run gets no spool, except for a part's entry, which its shards need. */
static bool needs_unsent_entry(const struct offload *o, const struct sl_id *keeper)
{
    for (size_t i = 0; i < o->slot_count; i++)
        if (sl_id_equal(&o->slots[i].info->id, keeper))
            return true;
    return !o->choice.leaves_set && o->state.entries == o->state.part_entries;
}

/* The interrupted run may not have sent the copies of its newest entry. They are spooled under
 * their original names. */
static sl_rc spool_unsent_entries(struct offload *o, const struct sl_state_pending_entry *entries,
                                  size_t count, struct sl_err *err)
{
    SL_TRY(sl_spool_open(o->args->home, o->args->vault, &o->spool, err));
    for (size_t i = 0; i < count; i++) {
        if (!needs_unsent_entry(o, &entries[i].keeper))
            continue;
        struct sl_view bytes = { entries[i].bytes, SL_STORED_ENTRY_BYTES };
        SL_TRY(sl_spool_put(o->spool, &entries[i].keeper, &entries[i].name, &bytes, 1, err));
        SL_TRY(sl_offload_record_spooled(o, &entries[i].keeper, &entries[i].name, err));
    }
    return SL_OK;
}

/* Initialises the state of a new roll. Its resume digest is that of an empty input. */
static sl_rc begin_new_roll(struct offload *o, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct timespec now;

    if (o->os->clock(o->os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read this machine's clock"));
    o->answered_slots = o->spooled_unverified = o->not_reverified = 0;
    o->parts_before = 0;
    sl_secret_free(o->state.sessions);
    o->state = (struct sl_roll_state){ .held_or_spooled = UINT32_MAX,
                                       .started_s = now.tv_sec,
                                       .stable_digest = true,
                                       .clock_s = o->identity.first_mtime_s };
    memcpy(o->state.system_files_hash, o->identity.os_files_hash,
           sizeof o->state.system_files_hash);
    (void)snprintf(o->state.name, sizeof o->state.name, "%s", o->args->roll);
    o->spooled.len = o->spooled_saved = 0;
    sl_id_generate(&o->state.roll);
    /* If another run ends before our first state is saved, it deletes the ledger's files, except
     * those that are open for writing. Writing one row now keeps a file open, so that the row
     * numbers do not restart. */
    const struct sl_ledger_fact first_row = { SL_COPY_SPOOLED, &o->slots[0].info->id,
                                              SL_SUBJECT_GROUP, o->state.roll.bytes };
    sl_rc rc = sl_ledger_record(o->ledger, &first_row, 1, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("saving the state needed to resume"));
    SL_TRY(sl_ledger_refresh(o->ledger, &o->state.ledger_from, err));
    o->state.ledger_to = o->state.ledger_from;
    sl_offload_get_resume_digest(o->reader.digest, 0, none, o->state.digest);
    sl_offload_load_proxy_roll_state(o);
    SL_TRY(sl_offload_mhl_begin(o, true, err));
    return sl_reports_begin(o, err);
}

static sl_rc restart_card_reader(struct offload *o, const char *reason, struct sl_err *err)
{
    sl_reporter_warn(o->args->reporter, SL_TAG("backup-restarted"), "%s", reason);
    sl_offload_reader_clear(o);
    o->resumed_bytes = 0;
    o->skipped = o->links = o->os_files_denied = 0;
    o->os_files_shown[0] = '\0';
    SL_TRY(sl_offload_reset_card_listing(o, err));
    return sl_offload_reader_init(o, err);
}

/* Only an update can give a keeper the data that it missed in an earlier run, because that run's
 * keys are gone. If a reachable keeper still lacks data, it is worth sending the whole card again.
 * If it is unreachable, the verdict reports what is missing. */
static bool reachable_keeper_lacks_data(const struct offload *o)
{
    struct sl_connector connector;
    bool found = false;

    sl_connector_init(&connector, o->os, o->args->vault, SL_TIMEOUT_INTERACTIVE);
    for (size_t i = 0; i < o->slot_count && !found; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_keeper_location location;
        if ((o->state.held_or_spooled >> o->slots[i].queue.keeper_index & 1) != 0 ||
            sl_connector_open_keeper(&connector, o->slots[i].queue.keeper_index, &k, NULL) != SL_OK)
            continue;
        sl_keeper_get_location(k, &location);
        /* Opening an S3 keeper sends no request, so it succeeds even if the server is down. */
        found = !location.no_response;
    }
    sl_connector_clear(&connector);
    return found;
}

/* A guided offload has read nothing back yet, so it needs the checksums of the entries too. */
static bool has_checksums_of_earlier_runs(struct offload *o)
{
    if (!sl_unplug_are_checksums_missing(o))
        return true;
    o->has_listed_checksums =
        o->unplug == NULL && sl_unplug_take_checksums_from_packing_lists(o, NULL) == SL_OK;
    return o->has_listed_checksums;
}

static sl_rc try_to_resume(struct offload *o, const struct saved_run *saved, bool *resuming,
                           struct sl_err *err)
{
    bool can_resume = false, parser_changed = false;

    if (o->choice.leaves_set)
        return restart_card_reader(
            o,
            _("the set of disks on which this roll was begun is full or not plugged in: the "
              "offload starts again from the beginning"),
            err);
    if (sl_state_session_count(&o->state) >= SL_STATE_SESSIONS_MAX)
        return restart_card_reader(
            o,
            _("this offload was interrupted too often to track what the keepers "
              "received: it starts again from the beginning"),
            err);
    if (!has_checksums_of_earlier_runs(o))
        return restart_card_reader(o,
                                   _("an earlier run sent data that cannot be read back "
                                     "now: the offload starts again from the beginning"),
                                   err);
    SL_TRY(sl_offload_list_card_as_in_saved_run(o, saved, &can_resume, err));
    if (!can_resume)
        return restart_card_reader(
            o,
            _("an operating system changed its own files on the card while the "
              "roll was unfinished: the offload starts again from the beginning"),
            err);
    SL_TRY(sl_updated_disks_add_to_roll(o, err));
    SL_TRY(sl_offload_check_earlier_uploads(o, err));
    if (reachable_keeper_lacks_data(o))
        return restart_card_reader(
            o,
            _("a keeper is missing data from an earlier run: the offload starts "
              "again from the beginning"),
            err);
    SL_TRY(sl_second_read_new(o->card, &o->second_reads[CHECK_WORKERS], err));
    SL_TRY(compare_card_with_sent_parts(o, resuming, &parser_changed, err));
    sl_second_read_wipe(o->second_reads[CHECK_WORKERS]);
    if (parser_changed)
        return restart_card_reader(
            o,
            _("this run or an earlier one could not read the card's checksum "
              "manifest (MHL): the offload starts again from the beginning"),
            err);
    if (!*resuming) {
        sl_offload_mark_misread_if_certain(o);
        return restart_card_reader(o,
                                   _("the card differs from the data that an earlier run sent: the "
                                     "offload starts again from the beginning"),
                                   err);
    }
    /* Use a new roll id: if this key folder was restored from a backup, another copy of it may
     * already have continued the old roll. */
    if (o->state.next_part == 0)
        sl_id_generate(&o->state.roll);
    SL_TRY(sl_offload_save_spooled_list(o, err));
    /* The unsent entries are now in the spool, so save the state without them. */
    if (o->state.complete)
        SL_TRY(sl_state_save(o->state_file, &o->state, NULL, 0, err));
    return SL_OK;
}

sl_rc sl_offload_open_roll(struct offload *o, bool *resuming, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct saved_run saved = { .found = SL_STATE_NONE, .bytes = &bytes };

    SL_TRY(sl_offload_acquire_resume_state(o, &saved, err));
    *resuming = false;
    if (saved.found == SL_STATE_RESUMABLE) {
        sl_rc rc = sl_offload_load_spooled_list(o, err);
        if (rc == SL_E_BROKEN)
            saved.found = SL_STATE_DAMAGED;
        else
            SL_TRY(rc);
    }
    if (saved.found == SL_STATE_DAMAGED)
        SL_TRY(restart_card_reader(
            o,
            _("the state saved by an earlier run is damaged: the offload starts "
              "again from the beginning"),
            err));
    if (saved.found == SL_STATE_RESUMABLE) {
        o->parts_before = o->state.total_parts;
        sl_offload_remove_unfinished_shards(o);
        SL_TRY(spool_unsent_entries(o, saved.entries, saved.entry_count, err));
        sl_offload_detect_spool_losses(o);
        SL_TRY(try_to_resume(o, &saved, resuming, err));
        if (!*resuming)
            sl_offload_drop_replaced_roll(o);
    }
    return *resuming ? SL_OK : begin_new_roll(o, err);
}
