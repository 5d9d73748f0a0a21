/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the journal entries of an offload: the start and end of its session, its parts, the mark
 * of a misread roll, and the verdict. An entry is first saved locally, in one atomic file together
 * with the resume state, and then sent to every keeper.
 */
#include <string.h>

#include "card/digests.h"
#include "journal/bundle.h"
#include "offload/internal.h"
#include "update/kept_entries.h"

/* If a keeper's copy was verified only from memory, or not at all, the state remembers that until
 * the roll is done. A session that only records a verdict is ignored, because it holds none of the
 * roll. */
static void record_unverified_keepers(struct offload *o)
{
    sl_mutex_lock(o->mutex); /* The upload queues are already working on the next part. */
    for (size_t i = 0; i < o->slot_count && !o->verdict_only; i++) {
        const struct sl_upload_status *queue = sl_uploader_queue_status(o->uploader, i);
        o->state.read_from_cache |=
            queue->worst_result == SL_COPY_CACHED ? 1u << queue->keeper_index : 0;
        o->state.accepted_unverified |=
            queue->worst_result == SL_COPY_ACCEPTED ? 1u << queue->keeper_index : 0;
    }
    sl_mutex_unlock(o->mutex);
}

static sl_rc save_resume_state(struct offload *o, const struct sl_encrypted_entry *entry,
                               struct sl_err *err)
{
    struct sl_state_pending_entry copies[SL_KEEPERS_MAX];

    SL_TRY(sl_offload_await_entries_stored(o, err));
    SL_TRY(sl_offload_save_spooled_list(o, err));
    record_unverified_keepers(o);
    sl_offload_warn_if_spool_in_ram(o);
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct sl_view bytes = { entry->copies + i * SL_STORED_ENTRY_BYTES,
                                       SL_STORED_ENTRY_BYTES };
        uint8_t xxh128[SL_CONTENT_XXH128_BYTES];
        copies[i] = (struct sl_state_pending_entry){ entry->keepers[i], entry->names[i], bytes.at };
        SL_TRY(sl_digest_xxh128_of_pieces(&bytes, 1, xxh128, err));
        SL_TRY(sl_unplug_queue_object_checksum(o, i, SL_OBJECT_ENTRY, entry->number, xxh128, err));
    }
    SL_TRY(sl_unplug_save_checksums_to_ledger(o, err));
    /* Keep the old state until the misread entry is written. After a crash, the next run then
     * detects the misread again. */
    if (o->misread_pending)
        return SL_OK;
    return sl_state_save(o->state_file, &o->state, copies, o->slot_count, err);
}

/* PLIST-15. The entries after the last part are not needed to restore the roll. */
static void keep_entry_until_read_back(struct offload *o, const struct sl_encrypted_entry *entry,
                                       bool is_part)
{
    if (o->unplug == NULL || o->args->proxy_run != NULL || o->packing.lists == NULL ||
        (o->state.complete && !is_part))
        return;
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct sl_id owner = sl_kept_entries_owner(&entry->keepers[i]);
        struct sl_supplement kept = { .entry = entry->copies + i * SL_STORED_ENTRY_BYTES,
                                      .is_part = is_part };
        struct sl_err cause = { 0 };
        memcpy(kept.entry_name, entry->names[i].name, sizeof kept.entry_name);
        if (sl_packing_lists_store_supplement(o->packing.lists, entry->hash, &owner, &kept,
                                              &cause) != SL_OK)
            sl_offload_warn_packing_list_not_saved(o, &cause);
    }
}

/* `body` is the journal body, or NULL. */
static sl_rc emit_entry(struct offload *o, struct sl_entry_args args, const struct sl_buf *body,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(encrypted_entry) entry = { 0 };

    if (body != NULL)
        SL_TRY(sl_stored_entry_salt_body(sl_buf_view(body), &journal_body, args.journal_body_hash,
                                         err));
    args.journal_body = sl_buf_view(&journal_body);
    SL_TRY(sl_session_writer_make_entry(o->session, &args, &entry, err));
    o->state.entries++;
    if (o->absent.count > 0) /* After a kill, an update looks for this entry on the other disks. */
        sl_offload_record_entry_names(o, false);
    sl_offload_save_supplements(o, &entry, NULL);
    keep_entry_until_read_back(o, &entry, false);
    SL_TRY(save_resume_state(o, &entry, err));
    return sl_offload_queue_entry_upload(o, &entry, err);
}

/* Writes an entry that has only a journal body, which is the part that the journal key decrypts. */
static sl_rc write_entry_with_journal_body(struct offload *o, uint32_t kind,
                                           const struct sl_buf *body, struct sl_err *err)
{
    return emit_entry(o, (struct sl_entry_args){ .kind = kind }, body, err);
}

/* BUNDLE-4: a session that writes a roll stores its author's bundle. The bundle precedes the parts,
 * so a keeper that lacks it does not count. */
static sl_rc write_opening_entries(struct offload *o, const struct sl_buf *opened,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    const struct sl_bundle_args bundle_args = { o->args->home, o->args->vault, o->args->reporter,
                                                .lockers =
                                                    &o->args->vault->lockers[o->args->locker],
                                                .locker_count = 1 };
    struct sl_entry_args args = { .kind = SL_ENTRY_OPENED };

    SL_TRY(sl_bundle_append_encrypted_for_own_key(&bundle_args, &bundle, err));
    struct sl_view pieces = sl_buf_view(&bundle);
    (void)sl_bundle_attach_next_piece(&pieces, &args);
    SL_TRY(emit_entry(o, args, opened, err));
    for (args.kind = SL_ENTRY_BUNDLE; sl_bundle_attach_next_piece(&pieces, &args);)
        SL_TRY(emit_entry(o, args, NULL, err));
    return SL_OK;
}

sl_rc sl_offload_write_session_start(struct offload *o, bool resuming, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_start_body opened = { .role = o->args->vault->role, .resumes = resuming };

    if (resuming) {
        memcpy(opened.resumed_session, o->state.session, sizeof opened.resumed_session);
        opened.resumed_entries = o->state.entries;
        opened.resumed_packs = o->state.packs;
    }
    SL_TRY(sl_session_start_body_write(&opened, &body, err));
    memcpy(o->state.session, o->session->session.session, sizeof o->state.session);
    if (!resuming)
        memcpy(o->state.first_session, o->state.session, sizeof o->state.first_session);
    o->state.entries = 0;
    SL_TRY(sl_state_add_session(&o->state, &o->session->name_key, err));
    SL_TRY(sl_unplug_mark_session_checksummed(o, err));
    SL_TRY(write_opening_entries(o, &body, err));
    sl_offload_record_entry_names(o, false);
    return SL_OK;
}

sl_rc sl_offload_write_misread_entry(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);

    if (!o->misread_pending)
        return SL_OK;
    SL_TRY(sl_misread_mark_write(&o->misread, &body, err));
    o->misread_pending = false;
    return write_entry_with_journal_body(o, SL_ENTRY_MISREAD, &body, err);
}

/* BODY-23: a qualification (a condition on the verdict) is the entry just before the verdict, and
 * must be durable before the verdict is written. */
static sl_rc write_verdict_caveats_entry(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_qualification fields;

    if (!sl_offload_get_verdict_caveats(o, &fields))
        return SL_OK;
    SL_TRY(sl_qualification_write(&fields, &body, err));
    return write_entry_with_journal_body(o, SL_ENTRY_QUALIFICATION, &body, err);
}

/* This entry lets another machine give a verdict later, by verifying keepers that this one cannot.
 * A failure is only a warning: repeating the offload writes the entry, and this run's verdict does
 * not depend on it. */
void sl_offload_write_verdict_entry(struct offload *o)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    /* A guided offload claims no verified keepers here, because they depend on the user's answers
     * (PAGE-10). */
    struct sl_verdict_body fields = { .flags = sl_offload_verdict_flags(o),
                                      .roll = o->state.roll,
                                      .parts = o->state.total_parts,
                                      .packs = o->state.total_packs,
                                      .need = o->args->vault->need,
                                      .verified =
                                          o->unplug == NULL ? sl_offload_verified_slots(o) : 0 };
    struct sl_err cause = { 0 };

    memcpy(fields.last_part, o->state.last_part, sizeof fields.last_part);
    sl_rc rc = sl_verdict_body_write(&fields, &body, &cause);
    if (rc == SL_OK)
        rc = write_verdict_caveats_entry(o, &cause);
    if (rc == SL_OK)
        rc = write_entry_with_journal_body(o, SL_ENTRY_VERDICT, &body, &cause);
    if (rc != SL_OK)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

/* Writes the last entry of the session. A failure is ignored, because nothing depends on this
 * entry. */
void sl_offload_write_session_end(struct offload *o)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_session_end_body closed = { .packs = o->reader.next_pack };

    if (sl_session_end_body_write(&closed, &body, NULL) == SL_OK)
        (void)write_entry_with_journal_body(o, SL_ENTRY_CLOSED, &body, NULL);
    sl_offload_record_entry_names(o, true);
}

/* ---- writing a part as an entry ---- */

static void fill_part_fields(const struct offload *o, const struct pending_part *p,
                             struct sl_part *part)
{
    const struct sl_locker_info *locker = &o->args->vault->lockers[o->args->locker];

    *part = (struct sl_part){
        .roll = o->state.roll,
        .roll_name = { (const uint8_t *)o->args->roll, strlen(o->args->roll) },
        .locker = locker->id,
        .epoch = locker->epoch,
        .number = p->number,
        .last = p->last,
        .files = p->last ? p->end.files : 0,
        .bytes = p->last ? p->end.bytes : 0,
        .pack_count = p->pack_count,
        .manifest_raw_bytes = p->manifest_raw_bytes,
        .manifest_bytes = p->manifest.len,
        .manifest_offset = p->manifest_offset,
    };
    memcpy(part->previous_part, o->state.last_part, sizeof part->previous_part);
    memcpy(part->manifest_hash, p->manifest_hash, sizeof part->manifest_hash);
    if (!p->manifest_in_pack) {
        part->inline_manifest = sl_buf_view(&p->manifest);
        part->manifest_offset = 0;
    }
}

static sl_rc build_part_entry(struct offload *o, const struct pending_part *p,
                              struct sl_encrypted_entry *entry, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       encrypted = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       journal_body = sl_buf_upto(8192), salted_body = sl_buf_upto(8192);
    struct sl_part_journal_body fields = p->journal_body;
    struct sl_entry_args args = { .kind = SL_ENTRY_PART };
    struct sl_part part;

    fields.first_pack = p->first_pack;
    fields.pack_count = p->pack_count;
    fields.verified = p->verified_slots;
    fill_part_fields(o, p, &part);
    SL_TRY(sl_part_keys_describe_packs(p->keys, &part, err));
    SL_TRY(sl_part_write(&part, &body, err));
    SL_TRY(sl_stored_entry_encrypt_body(sl_buf_view(&body),
                                        &o->args->vault->lockers[o->args->locker].recipient, 1,
                                        &encrypted, args.body_hash, err));
    SL_TRY(sl_part_journal_body_write(&fields, &journal_body, err));
    SL_TRY(sl_stored_entry_salt_body(sl_buf_view(&journal_body), &salted_body,
                                     args.journal_body_hash, err));
    args.encrypted_body = sl_buf_view(&encrypted);
    args.journal_body = sl_buf_view(&salted_body);
    return sl_session_writer_make_entry(o->session, &args, entry, err);
}

sl_rc sl_offload_write_part_entry(struct offload *o, struct pending_part *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(encrypted_entry) entry = { 0 };

    SL_TRY(sl_unplug_sync_shards(o, err));
    SL_TRY(build_part_entry(o, p, &entry, err));
    memcpy(o->state.last_part, entry.hash, sizeof o->state.last_part);
    o->state.next_part = p->number + 1;
    o->state.items = p->end.items;
    o->state.offset = p->end.offset;
    /* The last digest covers only the card, because a run that resumes a complete roll does not
     * regenerate the MHL and reports to compare them. */
    if (p->last)
        memcpy(o->state.digest, o->reader.card_digest, sizeof o->state.digest);
    else
        sl_offload_get_position_digest(&p->end, o->state.digest);
    o->state.entries++;
    o->state.packs = p->first_pack + p->pack_count;
    o->state.part_entries = o->state.entries;
    o->state.total_packs += p->pack_count;
    o->state.total_parts++;
    uint32_t stored = 0;
    for (unsigned i = 0; i < o->slot_count; i++)
        stored |= 1u << o->slots[i].queue.keeper_index;
    /* A keeper that was left out of this run lacks this part. */
    o->state.held_or_spooled &= stored;
    if (p->journal_body.earlier_count > 0)
        o->state.reused_unverified |= ~o->reuse->verified;
    o->state.reused_files = p->end.reused_files;
    o->state.reused_bytes = p->end.reused_bytes;
    o->state.complete = p->last;
    SL_TRY(sl_offload_flag_bad_areas_in_ledger(o, err));
    sl_offload_note_failed_attempts(o, p);
    sl_offload_save_supplements(o, &entry, p);
    keep_entry_until_read_back(o, &entry, true);
    sl_offload_save_pending_packing_list(o, p, &entry);
    SL_TRY(save_resume_state(o, &entry, err));
    o->saved_bytes = p->end.bytes + p->end.offset;
    SL_TRY(sl_offload_queue_entry_upload(o, &entry, err));
    /* The last list says that the roll is finished, so it waits until this entry is delivered. */
    if (!p->last) {
        sl_offload_commit_packing_list(o);
        sl_offload_plan_shards(o, true);
    }
    return SL_OK;
}
