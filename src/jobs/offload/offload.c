/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs an offload from the card to the keepers, as a pipeline of stages:
 *
 *   read     reads each file once, directly into a pack                        read.c part.c
 *            while a worker thread hashes it                                   hashing.c
 *   encrypt  encrypts the pack to its locker; computes parity slices and tags  encrypt.c
 *   check    decodes k shards, decrypts, compares with a second read           check.c
 *   send     queues each shard: uploaded and verified, or kept in the spool    send.c
 *            waits until all shards of a part are delivered                    delivery.c
 *            writes parts as entries, saved locally before they are sent       write_entries.c
 *            after a failure or a stop, ends the open part                     early_end.c
 *
 * Before the pipeline, it chooses a set of disks (choose_keepers.c), resumes an interrupted run
 * (resume.c) and finds files that earlier rolls already hold (reuse.c). Afterwards, it gives the
 * verdict (facts.c) and clears the card if requested (clearing.c). A guided offload reads
 * everything back before its verdict (unplug.h).
 */
#include "offload/offload.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "keeper/failure_domains.h"
#include "mhl/index.h"
#include "offload/counterfeit.h"
#include "offload/internal.h"
#include "offload/proxies.h"
#include "offload/updated_disks.h"
#include "update/spooled_rolls.h"

static const struct sl_pipeline_stage STAGES[] = {
    /* Each row has the stage's function, its number of threads, and the length of its input
     * queue. */
    { sl_offload_read_card_stage, 1, 0 },
    { sl_offload_encrypt_stage, ENCRYPT_WORKERS, PACK_BUFFERS_MAX },
    { sl_offload_verify_pack_stage, CHECK_WORKERS, PACK_BUFFERS_MAX },
    { sl_offload_queue_upload_stage, 1, PACK_BUFFERS_MAX },
};

/* ---- setting up an offload's session ---- */

/* The session has seats only for the keepers of this run, and for the spare one. Absent disks, and
 * then the connected disks of other sets, get further copies of its entries. */
static sl_rc create_session_writer(struct offload *o, struct sl_err *err)
{
    struct sl_vault *subset = calloc(1, sizeof *subset);

    SL_TRY(sl_check_alloc(subset, err));
    /* This shallow copy borrows the keys. Only its list of keepers differs. */
    *subset = *o->args->vault;
    subset->keeper_count = o->slot_count;
    for (size_t i = 0; i < o->slot_count; i++)
        subset->keepers[i] = *o->slots[i].info;
    if (o->choice.spare_seat != 0)
        subset->keepers[subset->keeper_count++] =
            o->args->vault->keepers[__builtin_ctz(o->choice.spare_seat)];
    sl_rc rc = sl_session_writer_new(o->os, subset, &o->session, err);
    free(subset);
    SL_TRY(rc);
    o->session->copied_seats = o->slot_count;
    o->session->round_to_day = o->args->date_only;
    for (size_t i = 0; i < o->absent.count; i++)
        sl_session_writer_add_copy(o->session, &o->absent.disks[i]->id);
    for (size_t i = 0; i < o->args->vault->keeper_count; i++)
        if ((o->choice.entries_only >> i & 1) != 0)
            sl_session_writer_add_copy(o->session, &o->args->vault->keepers[i].id);
    return SL_OK;
}

/* Computes how many bytes of a stored entry remain for the manifest. The margin for the part's
 * other fields is generous: they have only one age header. */
static sl_rc compute_manifest_capacity(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_header_create_with_new_key(&o->args->vault->lockers[o->args->locker].recipient, 1,
                                             &header, &key, err));
    sl_secret_free(key.bytes);
    size_t capacity = sl_session_writer_body_capacity(o->session);
    size_t fixed = 1024u + header.len + (SL_PART_SHORT_PACKS_MAX + 1u) * (header.len + 64u);
    o->reader.manifest_capacity = capacity > fixed ? capacity - fixed : 0;
    return SL_OK;
}

/* ---- the steps of an offload, from scanning the card to the verdict ---- */

/* Returns the worst state of any data that this run or an earlier one sent to the keeper. */
static enum sl_copy_state worst_copy_state_at_keeper(const struct offload *o, size_t slot)
{
    const struct sl_upload_status *queue = &o->slots[slot].queue;
    uint32_t keeper_bit = 1u << queue->keeper_index;
    enum sl_copy_state state = queue->has_unverified
                                   ? sl_copy_worse_state(queue->worst_result, SL_COPY_ACCEPTED)
                                   : queue->worst_result;

    if ((o->awaits_update & keeper_bit) != 0)
        return SL_COPY_SPOOLED;
    if ((o->state.read_from_cache & keeper_bit) != 0)
        state = sl_copy_worse_state(state, SL_COPY_CACHED);
    if (((o->state.accepted_unverified | o->spooled_unverified) & keeper_bit) != 0)
        state = sl_copy_worse_state(state, SL_COPY_ACCEPTED);
    if (sl_offload_is_recheck_pending(o, slot) ||
        ((o->unsampled & keeper_bit) != 0 && queue->waiting == 0))
        state = sl_copy_worse_state(state, SL_COPY_UNREACHABLE);
    return (o->state.held_or_spooled & keeper_bit) == 0 || queue->lost_shard
               ? sl_copy_worse_state(state, SL_COPY_MISSING)
               : state;
}

/* A spool on an unplugged disk looks empty. So after counting the spool, this checks that the
 * resume state, which is in the same key folder, still exists. */
void sl_offload_recount_copies(struct offload *o)
{
    sl_uploader_update_spooled_counts(o->uploader);
    o->home_unavailable |= !sl_state_is_unchanged_on_disk(o->state_file);
    sl_offload_detect_spool_losses(o);
    for (size_t i = 0; i < o->slot_count; i++) {
        struct keeper_slot *slot = &o->slots[i];
        sl_mutex_lock(o->mutex);
        slot->queue = *sl_uploader_queue_status(o->uploader, i);
        sl_mutex_unlock(o->mutex);
        slot->copy_state = worst_copy_state_at_keeper(o, i);
        slot->reused_state =
            ((o->state.reused_unverified | o->not_reverified) >> slot->queue.keeper_index & 1) != 0
                ? SL_COPY_UNREACHABLE
                : SL_COPY_VERIFIED;
    }
}

static bool needs_more_copies(void *ctx)
{
    struct offload *o = ctx;

    sl_offload_recount_copies(o);
    return (o->unplug == NULL || !o->unplug->finished) && sl_offload_has_too_few_copies(o);
}

/* A slow disk is still writing from the spool after the card has been read. */
static void warn_of_slow_devices(void *ctx)
{
    sl_pace_warn_of_slow_devices(ctx);
}

static sl_rc start_upload_queues(struct offload *o, struct sl_err *err)
{
    struct sl_uploader_args args = {
        .os = o->os,
        .reporter = o->args->reporter,
        .home = o->args->home,
        .vault = o->args->vault,
        .mutex = o->mutex,
        .cards = o->args->card_count > 0 ? o->args->cards : &o->card_location,
        .card_count = o->args->card_count > 0 ? o->args->card_count : 1,
        .queue_count = o->slot_count,
        .roll_start_s = o->state.started_s,
        .buffer_count = sl_offload_shard_buffer_count(o) + sl_offload_batch_buffer_count(o),
        .batch_max = sl_offload_batch_max(o),
        .reads_back_later = o->unplug != NULL,
        .expects_cached_reads =
            o->unplug != NULL || (o->args->proxy_run != NULL && o->args->proxy_run->guided),
        .max_packs = sl_offload_pack_buffer_count(o),
        .one_thread = o->args->one_thread,
        .low_memory = o->args->low_memory,
        .write_meters = sl_pace_keeper_meters(o),
        .ctx = o,
        .on_result = sl_offload_record_upload_result,
        .on_memory_released = sl_offload_free_upload_memory,
        .generate_shard = sl_offload_uses_lazy_parity(o) ? sl_offload_recompute_shard : NULL,
        .needs_more_keepers = needs_more_copies,
        .on_waiting = warn_of_slow_devices
    };

    for (size_t i = 0; i < o->slot_count; i++)
        args.queues[i] = o->slots[i].queue;
    if (o->spool == NULL)
        SL_TRY(sl_spool_open(args.home, args.vault, &o->spool, err));
    return sl_uploader_start(&args, &o->uploader, err);
}

static sl_rc copy_card(struct offload *o, bool resuming, struct sl_err *err)
{
    SL_TRY(sl_offload_write_session_start(o, resuming, err));
    SL_TRY(sl_offload_write_misread_entry(o, err));
    sl_offload_plan_shards(o, true);
    SL_TRY(sl_offload_begin_part(o, err));
    if (o->reader.in_file)
        sl_offload_start_split_file_line(o);
    SL_TRY(sl_offload_start_part_writer(o, err));
    sl_wipe_stack_deep(); /* The walk has left file names on the stack. */
    sl_rc rc = sl_pipeline_run(STAGES, sizeof STAGES / sizeof *STAGES, o->args->one_thread, o, err);
    if (rc == SL_OK)
        rc = sl_offload_wait_for_part_entries(o, err);
    sl_offload_stop_part_writer(o);
    if (rc != SL_OK) {
        sl_early_end_save_delivered_packs(o);
        sl_uploader_stop(o->uploader);
    }
    return rc;
}

/* After the card is read, sends the spooled data to the keepers that still make progress. The
 * others are retried only if the verdict needs them. The user can stop this at any time. */
static sl_rc finish_uploads(struct offload *o, bool should_warn, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc rc = sl_uploader_wait_for_uploads(o->uploader, &cause);

    if (rc != SL_OK && rc != SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    o->stopped |= rc != SL_OK && should_warn;
    if (rc != SL_OK && should_warn)
        sl_reporter_warn(o->args->reporter, SL_TAG("data-waiting"),
                         o->args->kit
                             ? _("stopped before all data reached every keeper: the rest waits in "
                                 "the spool; to send it, run 'safelight send --kit FILE'")
                             : _("stopped before all data reached every keeper: the rest waits in "
                                 "the spool; to send it, run 'safelight send'"));
    return SL_OK;
}

/* SAFE-29: Windows may add System Volume Information during the offload, which does not count as a
 * change of the card. */
static bool only_windows_files_changed(struct offload *o)
{
    struct sl_card_identity now;
    const bool same = o->os->cannot_bypass_cache &&
                      sl_card_identify(o->card, NULL, &now, NULL) == SL_OK &&
                      memcmp(now.card, o->identity.card, sizeof now.card) == 0;

    sl_wipe(&now, sizeof now);
    o->os_files_changed |= same;
    return same;
}

static sl_rc check_card_unchanged(struct offload *o, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    /* A card with unreadable areas may give a different listing each time, and is never called safe
     * anyway. */
    if (sl_unreadable_has_any(o))
        return SL_OK;
    SL_TRY(sl_card_hash_listing(o->card, hash, NULL, err));
    if (memcmp(hash, o->identity.walk_hash, sizeof hash) == 0 || only_windows_files_changed(o))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("card-written-to", .code = "card-changed"),
        _("the card changed during the offload\n"
          "  do not format it; check that no keeper and no key folder is on the card, "
          "and run the same offload again"));
}

/* The upload queues were closed while the user unplugged the disks. */
static sl_rc continue_after_unplugging(struct offload *o, struct sl_err *err)
{
    SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
    SL_TRY(sl_offload_precheck_keepers(o, err));
    SL_TRY(start_upload_queues(o, err));
    if (o->unplug->content_differs && o->unplug->card != CARD_SAME && !sl_unreadable_has_any(o)) {
        sl_offload_mark_misread(o);
        if (o->args->proxies != NULL)
            sl_proxy_roll_abandon(o->args->proxies);
    }
    if (o->args->proxies != NULL)
        sl_proxy_roll_set_card_path(o->args->proxies, o->unplug->card_path);
    return sl_offload_write_misread_entry(o, err);
}

/* Finishes the uploads, and checks that the card is unchanged. */
static sl_rc finish_copying(struct offload *o, struct sl_err *err)
{
    sl_rc unchanged_rc = check_card_unchanged(o, err);

    if (unchanged_rc == SL_OK && o->args->proxy_run == NULL) {
        SL_TRY(finish_uploads(o, true, err));
        SL_TRY(sl_offload_check_earlier_uploads(o, err));
        SL_TRY(sl_offload_reverify_reused(o, err));
        if (o->unplug == NULL)
            o->unsampled = sl_counterfeit_reread_samples(o, o->choice.used, SL_SAMPLES_ALL);
        /* Check again, because the uploads may have taken hours. */
        unchanged_rc = check_card_unchanged(o, err);
    }
    sl_offload_recount_copies(o);
    /* Every keeper gets the session's closing entry, even if the card changed. */
    if (unchanged_rc != SL_OK) {
        sl_offload_write_session_end(o);
        (void)sl_offload_await_entries_stored(o, NULL);
    }
    return unchanged_rc;
}

/* Sends the entries for the verdict and for the end of the session. */
static sl_rc end_session(struct offload *o, struct sl_err *err)
{
    sl_offload_write_verdict_entry(o);
    sl_offload_write_session_end(o);
    SL_TRY(sl_offload_await_entries_stored(o, err));
    if (o->args->proxy_run == NULL)
        SL_TRY(finish_uploads(o, false, err));
    sl_uploader_stop(o->uploader);
    /* The verdict's entry had to wait for the samples, but its own write may overwrite one. */
    if (o->args->proxy_run == NULL)
        (void)sl_counterfeit_reread_samples(o, o->choice.used, SL_SAMPLES_ENDS);
    /* A failure here leaves only harmless leftovers in the spool. */
    (void)sl_spool_tidy(o->spool, NULL);
    sl_offload_recount_copies(o);
    /* Report the final state, because some programs read only the last progress report. */
    sl_offload_report_progress(o);
    sl_offload_record_holders(o);
    if (o->unplug != NULL) {
        sl_uploader_free(SL_TAKE(o->uploader));
        sl_updated_disks_read_entries_of_waiting_cards(o->unplug->evening);
        sl_unplug_finish_with_disks(o);
    }
    return SL_OK;
}

static void fill_verdict_totals(const struct offload *o, struct sl_verdict *v)
{
    static const uint8_t unknown[SL_SESSION_BYTES];

    if (memcmp(o->state.first_session, unknown, sizeof unknown) != 0)
        sl_session_roll_number(o->state.first_session, v->number);
    v->files = o->identity.totals.files;
    v->folders = o->identity.totals.folders;
    v->bytes = o->identity.totals.bytes;
    v->clips = o->camera.clips;
    v->mhl = sl_offload_mhl_get_counts(o);
    (void)snprintf(v->card_type, sizeof v->card_type, "%s", o->camera.id);
    v->packs = o->state.total_packs;
    v->parts = o->state.total_parts;
    v->resumed_bytes = o->resumed_bytes;
    v->referred_files = o->state.reused_files;
    v->referred_bytes = o->state.reused_bytes;
    sl_pace_list_slow_devices(o, o->args->slow);
    v->elapsed_ms = (o->os->monotonic_ns(o->os->self) - o->start_ns) / 1000000u;
}

/* Records for `status` which keepers the verdict counted as fully verified. A write-only machine
 * records nothing, because it cannot read the journal that these records refer to. */
static void record_verified_keepers(const struct offload *o)
{
    const struct sl_vault *v = o->args->vault;

    if (v->journal_identity == NULL)
        return;
    const struct sl_ledger_roll_record roll = sl_offload_make_ledger_record(o);
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((roll.verified >> i & 1) != 0)
            sl_ledger_mark_keeper_verified(o->args->home, v, &v->keepers[i].id);
    sl_ledger_save_roll_keeper_states(o->args->home, v, o->state.last_part, &roll, false);
}

/* SHOOT-15. A disk that was pulled still does not count, but the verdict must not say that its data
 * is in the spool. */
static void drop_spool_of_absent_disks(struct offload *o)
{
    const uint32_t shrunk =
        sl_spooled_rolls_drop(&(struct sl_update_args){ .os = o->os,
                                                        .reporter = o->args->reporter,
                                                        .home = o->args->home,
                                                        .vault = o->args->vault });

    for (struct keeper_slot *slot = o->slots; slot < o->slots + o->slot_count; slot++) {
        uint64_t waiting = 0;
        if ((shrunk >> slot->queue.keeper_index & 1) == 0 ||
            sl_spool_count_waiting(o->spool, &slot->info->id, &waiting, NULL) != SL_OK)
            continue;
        slot->queue.waiting = waiting;
        if (sl_copy_is_lost(slot->copy_state))
            continue;
        slot->copy_state = SL_COPY_SPOOLED;
        o->awaits_update |= 1u << slot->queue.keeper_index;
    }
}

/* A failure is only a warning: a leftover state just makes the next run check this card again. */
void sl_offload_delete_resume_state(struct offload *o)
{
    struct sl_err cause = { 0 };

    if (sl_state_delete(o->state_file, &cause) == SL_OK) {
        (void)sl_spool_tidy(o->spool, NULL);
        return;
    }
    sl_reporter_warn(o->args->reporter, SL_TAG("key-not-updated", .cause = &cause),
                     _("the key folder still lists this roll as unfinished: %s"), cause.text);
}

/* The context of pass_item_to_scanners(). */
struct card_scan {
    struct offload *o;
    struct sl_camera_scan *camera_scan;
};

static void warn_permission_denied(const struct offload *o, const struct sl_card_item *item)
{
    char shown[300];

    (void)sl_message_escape(sl_card_item_path(item), shown, sizeof shown);
    sl_reporter_warn(o->args->reporter, SL_TAG("card-file-forbidden", .file = shown),
                     _("cannot read '%s' on the card: permission denied"), shown);
}

static void pass_item_to_scanners(void *ctx, const struct sl_card_item *item)
{
    struct card_scan *s = ctx;

    if (item->type == SL_CARD_DENIED)
        warn_permission_denied(s->o, item);
    sl_camera_scan_add_item(s->camera_scan, item);
    /* Proxy clips and listed files have other names than they have on the disk. */
    if (s->o->args->proxy_run == NULL && s->o->args->listed_files == NULL)
        sl_notices_add_item(&s->o->notices, s->o->card, item);
    sl_offload_mhl_note_if_manifest(s->o, item);
    sl_reports_note_item(s->o, item);
    sl_offload_measure_sound(s->o, item);
    sl_offload_add_to_memory_estimate(s->o, item);
}

static sl_rc identify_disk_of_card(const struct sl_os *os, const struct sl_card *card,
                                   struct sl_domain_card *ret, struct sl_err *err)
{
    struct sl_os_space space = { 0 };
    int fd = sl_card_fd(card);
    struct stat top; /* This is the root of the whole card, even if the user named a subfolder. */

    if (os->disk_names(os->self, fd, ret->disk) != 0 || os->space(os->self, fd, &space) != 0 ||
        sl_card_stat_top_folder(card, &top) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    ret->removable = space.removable;
    ret->top = (struct sl_folder_id){ top.st_dev, top.st_ino };
    return SL_OK;
}

bool sl_offload_identify_card_disk(const struct sl_os *os, const char *path,
                                   struct sl_domain_card *ret)
{
    SL_AUTO_FREE(card) *card = NULL;

    *ret = (struct sl_domain_card){ 0 };
    return sl_card_open(os, path, &card, NULL) == SL_OK &&
           identify_disk_of_card(os, card, ret, NULL) == SL_OK;
}

static sl_rc warn_of_notices(struct offload *o, struct sl_err *err)
{
    const struct sl_offload_args *args = o->args;

    sl_notices_warn(&o->notices, args->reporter);
    if (!o->notices.lost_clips.needs_search)
        return SL_OK;
    o->lost_space_is_measured = sl_lost_clips_are_measured(o->card);
    SL_TRY(sl_notices_add_lost_clips(&o->notices, o->card, args->card, args->not_needed,
                                     args->not_needed_count, err));
    sl_wipe_stack_deep(); /* The walks have left file names on the stack. */
    if (sl_offload_do_lost_clips_matter(o))
        sl_notices_warn_of_kind(&o->notices, SL_NOTICE_LOST_CLIP, args->reporter);
    return SL_OK;
}

/* Walks the card once to compute its identity, detect the camera and find its checksum manifests.
 * Then reports a summary to the user. */
static sl_rc survey_card(struct offload *o, struct sl_err *err)
{
    SL_AUTO_FREE(camera_scan) *camera_scan = NULL;
    const struct sl_card_totals *t = &o->identity.totals;

    SL_TRY(identify_disk_of_card(o->os, o->card, &o->card_location, err));
    SL_TRY(sl_camera_scan_new(&camera_scan, err));
    SL_TRY(sl_reports_create_thumbnail_extractor(o, err));
    struct card_scan card_scan = { o, camera_scan };
    SL_TRY(sl_card_identify(o->card,
                            &(struct sl_card_observer){ pass_item_to_scanners, &card_scan },
                            &o->identity, err));
    if (t->files == 0 && t->fillers > 0)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("card-half-cleared"),
            _("the card has no clips left, but footage can still be recovered from it, "
              "because overwriting it was interrupted\n"
              "  to finish, run: safelight offload CARD --clear"));
    /* If the reader is asleep or the card was removed, the mount point is an empty folder. */
    if (t->files == 0 && o->args->proxy_run == NULL)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("card-empty"),
            _("the folder has no files: is the card in the reader, and mounted there?"));
    sl_camera_make_report(camera_scan, &o->camera);
    sl_reports_set_camera(o, camera_scan);
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, NULL,
                    _("card: %s; clips %" PRIu64 ", files %" PRIu64 ", %s"), o->camera.display_name,
                    o->camera.clips, t->files, sl_amount_format_bytes(t->bytes).text);
    return warn_of_notices(o, err);
}

sl_rc sl_offload_store_card(struct offload *o, struct sl_err *err)
{
    bool resuming = false;

    sl_offload_store_proxies_first(o);
    sl_offload_save_card_id_for_clearing(o);
    SL_TRY(sl_pace_new(o, err));
    SL_TRY(sl_offload_reader_init(o, err));
    SL_TRY(sl_offload_open_roll(o, &resuming, err));
    SL_TRY(sl_offload_find_reusable_files(o, err));
    sl_offload_set_progress_on_resume(o);
    SL_TRY(sl_offload_precheck_keepers(o, err));
    SL_TRY(sl_unplug_fail_if_keeper_gone(o, err));
    sl_unplug_warn_if_home_on_keeper_disk(o);
    sl_offload_warn_of_memory_use(o);
    sl_counterfeit_suggest_samples(o);
    sl_offload_open_packing_lists(o);
    SL_TRY(start_upload_queues(o, err));
    SL_TRY(create_session_writer(o, err));
    if (!o->state.complete) {
        SL_TRY(sl_offload_alloc_pack_buffers(o, err));
        SL_TRY(compute_manifest_capacity(o, err));
        o->reader.next_part = o->state.next_part;
        SL_TRY(copy_card(o, resuming, err));
    } else { /* The roll is already complete, so this session only records the verdict. */
        o->verdict_only = true;
        SL_TRY(sl_offload_write_session_start(o, true, err));
    }
    SL_TRY(sl_offload_await_entries_stored(o, err));
    sl_offload_commit_packing_list(o);
    sl_offload_plan_shards(o, false);
    return finish_copying(o, err);
}

sl_rc sl_offload_conclude(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    if (o->unplug != NULL)
        SL_TRY(continue_after_unplugging(o, err));
    SL_TRY(end_session(o, err));
    if (o->args->proxy_run != NULL) {
        sl_offload_end_proxy_run(o);
        return SL_OK;
    }
    record_verified_keepers(o);
    drop_spool_of_absent_disks(o);
    fill_verdict_totals(o, v);
    const struct sl_unplugged unplugged = sl_offload_make_verdict(o, v);
    if (o->args->unplugged != NULL)
        *o->args->unplugged = unplugged;
    sl_rc clear_rc = sl_offload_overwrite_card_if_wanted(o, v, err);
    sl_reports_write_local_copy(o, v, &unplugged);
    if (!v->safe && o->args->combined_verdict != NULL && o->args->combined_verdict->safe)
        *o->args->partition_state = SL_TAKE(o->state_file);
    if (!v->safe && clear_rc == SL_OK)
        return sl_verdict_fail(err, o->stopped ? SL_E_CANCELLED : SL_E_UNSAFE, v);
    if (o->args->finished_state != NULL)
        *o->args->finished_state = SL_TAKE(o->state_file);
    else
        sl_offload_delete_resume_state(o);
    return clear_rc;
}

static void free_offload(struct offload *o)
{
    sl_uploader_free(o->uploader);
    sl_thumbnails_free(o->reports.thumbnails);
    sl_offload_free_pending_parts(o);
    sl_offload_reader_clear(o);
    sl_offload_mhl_free_memory(o);
    sl_secret_free(o->state.sessions);
    sl_offload_free_pack_buffers(o);
    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        sl_second_read_free(o->second_reads[i]);
    sl_session_writer_free(o->session);
    sl_spool_free(o->spool);
    sl_mutex_free(o->mutex);
    sl_pace_free(o->pace);
    sl_buf_clear(&o->spooled);
    sl_buf_clear(&o->checksums);
    sl_buf_clear(&o->packing.failed_attempts);
    sl_packing_lists_free(o->packing.lists);
    sl_ledger_free(o->ledger);
    sl_state_slot_free(o->state_file);
    sl_reuse_free(o->reuse);
    sl_card_free(o->card);
    sl_unplug_free(o->unplug);
    /* The struct contains the card's identity and the names of skipped files. */
    sl_wipe(o, sizeof *o);
    free(o);
}

sl_rc sl_offload_close(struct offload *o, sl_rc rc, struct sl_err *err)
{
    if (o == NULL)
        return rc;
    if (rc == SL_E_CANCELLED && !o->args->dry_run && !o->stopped)
        rc = sl_offload_fail_cancelled(o, err);
    if (rc == SL_E_SYSTEM)
        sl_offload_tag_error_if_disk_full(o, err);
    free_offload(o);
    return rc;
}

static sl_rc open_card(struct offload *o, struct sl_err *err)
{
    const struct sl_offload_args *args = o->args;

    SL_TRY(sl_card_open(args->proxy_run != NULL ? args->proxy_run->card_os : args->os, args->card,
                        &o->card, err));
    sl_card_set_spill(o->card, o->spill);
    sl_card_set_file_list(o->card, args->listed_files, args->listed_count);
    SL_TRY(sl_card_exclude_paths(o->card, args->leave_out, args->leave_out_count, err));
    SL_TRY(sl_offload_check_deleted_are_gone(o, err));
    sl_card_allow_bad_areas(o->card);
    if (args->low_memory)
        sl_card_use_less_memory(o->card);
    return SL_OK;
}

sl_rc sl_offload_open(const struct sl_offload_args *args, struct offload **ret, struct sl_err *err)
{
    struct offload *o = *ret = calloc(1, sizeof *o);

    SL_TRY(sl_check_alloc(o, err));
    o->own_args = *args;
    /* PAGE-6: nothing is reused, because the packs of earlier rolls have no recorded checksums to
     * compare the disks with. Without `unplug`, a later guided offload does that (SAFE-26). */
    if ((args->unplug != NULL || args->os->cannot_bypass_cache) && !args->dry_run) {
        o->own_args.send_all = true;
        o->own_args.clear_ask = NULL;
    }
    o->args = &o->own_args;
    o->os = args->os;
    o->mhl.locations = sl_mhl_locations_make_empty(&o->mhl.pager);
    o->spooled = sl_buf_upto(SIZE_MAX / 2);
    o->checksums = sl_buf_upto(SIZE_MAX / 2);
    o->packing.failed_attempts = sl_buf_upto(1u << 20);
    o->start_ns = args->os->monotonic_ns(args->os->self);
    o->spill =
        sl_scratch_spill_in_home(&o->scratch, args->dry_run ? NULL : args->home, args->vault);
    o->mhl.pager.spill = o->spill;
    o->mhl.pager.max_cached = args->low_memory ? SL_PAGER_LOW_MEMORY_PAGES : 0;
    SL_TRY(sl_mutex_new(&o->mutex, err));
    if (!args->dry_run)
        SL_TRY(sl_ledger_open(args->home, args->vault, &o->ledger, err));
    SL_TRY(open_card(o, err));
    return survey_card(o, err);
}

static sl_rc give_dry_run_verdict(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    SL_TRY(sl_offload_precheck_keepers(o, err));
    sl_offload_warn_of_memory_use(o);
    fill_verdict_totals(o, v);
    sl_offload_make_dry_run_verdict(o, sl_offload_bytes_per_keeper(o), v);
    return SL_OK;
}

static sl_rc offload_card(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    SL_TRY(sl_offload_choose_keepers(o, err));
    if (o->args->dry_run)
        return give_dry_run_verdict(o, v, err);
    SL_TRY(sl_offload_store_card(o, err));
    return sl_offload_conclude(o, v, err);
}

sl_rc sl_offload_run(const struct sl_offload_args *args, struct sl_verdict *verdict,
                     struct sl_err *err)
{
    struct sl_offload_args run = *args;
    struct offload *o = NULL;

    *verdict = (struct sl_verdict){ 0 };
    if (args->unplug != NULL && !args->dry_run)
        return sl_evening_run_one_card(args, verdict, err);
    SL_TRY(sl_counterfeit_leave_out_disks(&run, err));
    sl_rc rc = sl_offload_open(&run, &o, err);
    if (rc == SL_OK)
        rc = offload_card(o, verdict, err);
    return sl_offload_close(o, rc, err);
}
