/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight receive`: verifies parcels, and builds keepers' folders from them. Entries are stored
 * first, because only the journal that they form has the keys that verify the shards.
 * sl_parcels_receive() has the steps.
 */
#include <errno.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/aead.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/received.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "receive/again.h"
#include "receive/internal.h"
#include "receive/last_result.h"
#include "user_files/files.h"

/* Further damaged parcels are named only with --verbose. */
#define DAMAGE_WARNINGS_MAX 20u

static sl_rc begin_receive(struct sl_receive_run *run, struct sl_err *err)
{
    run->os = sl_context_os(run->sl);
    sl_catalogue_init(&run->catalogue);
    SL_TRY(sl_production_open(run->sl, &run->job->at, &run->prod, err));
    if (run->prod.vault->journal_identity == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("this key folder is write-only: it has no key for reading the journal\n"
                            "  use a key folder that can decrypt, such as the one kept abroad"));
    SL_TRY(sl_secret_new_zeroed(SL_SESSION_KEY_BYTES, &run->name_key.bytes, err));
    SL_TRY(sl_secret_new_zeroed(SL_SESSION_KEY_BYTES, &run->tag_key.bytes, err));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &run->plaintext, err));
    SL_TRY(sl_aead_new(&run->aead, err));
    run->progress.task = "receive";
    run->buffer = sl_aligned_alloc(SL_SHARD_BYTES);
    return sl_check_alloc(run->buffer, err);
}

static void sl_receive_run_clear(struct sl_receive_run *run)
{
    free(run->buffer);
    sl_aead_free(run->aead);
    sl_secret_free(run->plaintext);
    sl_secret_free(run->tag_key.bytes);
    sl_secret_free(run->name_key.bytes);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_keeper_free(run->keepers[i].handle);
    sl_filestore_free(run->destination);
    sl_journal_free(run->journal);
    sl_catalogue_clear(&run->catalogue);
    sl_production_clear(&run->prod);
}

static sl_rc look_for_source(struct sl_receive_run *run, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    struct stat st;

    run->is_source_gone = run->job->from == NULL;
    if (run->is_source_gone ||
        run->os->fstatat(run->os->self, SL_OS_CWD, run->job->from, &st) == 0 || errno != ENOENT)
        return SL_OK;
    (void)sl_fail_errno(&cause, _("cannot open folder '%s'"), sl_printable(run->job->from).text);
    run->is_source_gone = true;
    if (!run->job->from_may_be_gone)
        return sl_fail_as(err, SL_E_MISSING, SL_CAUSE(&cause),
                          _("%s\n"
                            "  to see only what has arrived earlier, add: --all"),
                          cause.text);
    sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

static bool has_verified_entry(const struct sl_receive_run *run, bool at_known_keeper)
{
    const struct sl_vault *v = run->prod.vault;

    for (size_t i = 0; i < run->catalogue.object_count; i++) {
        const struct sl_catalogue_object *o = &run->catalogue.objects[i];
        if (o->name.kind == SL_OBJECT_ENTRY && o->state == SL_CATALOGUE_VERIFIED &&
            (!at_known_keeper || sl_keepers_index_of(v, &o->keeper) < v->keeper_count))
            return true;
    }
    return false;
}

static sl_rc load_journal(struct sl_receive_run *run, struct sl_err *err)
{
    sl_journal_free(SL_TAKE(run->journal));
    return sl_journal_load_with_home(run->prod.home, run->prod.vault, false, SL_TIMEOUT_INTERACTIVE,
                                     &run->prod.reporter, &run->journal, err);
}

/* The key folder learns of the destination before any shard is stored, so that a restore works
 * after a run that was stopped. */
static sl_rc adopt_destination(struct sl_receive_run *run, struct sl_err *err)
{
    struct sl_production *prod = &run->prod;

    if (!has_verified_entry(run, false))
        return SL_OK;
    SL_TRY(sl_received_restrict_reads_to_folder(run->sl, prod, run->job->to, err));
    if (!run->job->dry_run)
        SL_TRY(sl_received_register_folder(run->sl, prod, run->job->to, err));
    if (!has_verified_entry(run, true))
        return SL_OK;
    /* The parcels may bring a grant, which decides whether this key opens their rolls. */
    bool gained_keys = false;
    SL_TRY(load_journal(run, err));
    if (!run->job->dry_run)
        SL_TRY(sl_production_accept_grants(run->sl, prod, run->journal, &gained_keys, err));
    if (gained_keys)
        SL_TRY(load_journal(run, err));
    sl_journal_shrink_memory(run->journal);
    return SL_OK;
}

static sl_rc receive_entries(struct sl_receive_run *run, struct sl_err *err)
{
    SL_TRY(sl_receive_verify_existing_objects(run, SL_OBJECT_ENTRY, err));
    return sl_receive_unpack_objects(run, SL_OBJECT_ENTRY, err);
}

static sl_rc receive_shards(struct sl_receive_run *run, struct sl_err *err)
{
    /* With the labels saved first, a user whose disk fills up can delete the unpacked parcels. */
    SL_TRY(sl_receive_save_receipt(run, err));
    sl_rc rc = sl_receive_verify_existing_objects(run, SL_OBJECT_SHARD, err);
    if (rc == SL_OK)
        rc = sl_receive_unpack_objects(run, SL_OBJECT_SHARD, err);
    const sl_rc close_rc = sl_receive_wait_for_closes(run, rc == SL_OK ? err : NULL);
    if (rc == SL_OK)
        rc = sl_note(err, close_rc, "%s",
                     _("keep the parcels: the same command continues from here"));
    /* If this fails too, the next run merely reads the stored shards again. */
    if (rc != SL_OK)
        (void)sl_receive_save_receipt(run, NULL);
    return rc;
}

/* A bad download stays in the folder long after a good copy has come. */
static bool was_received_earlier(const struct sl_catalogue *c, const struct sl_catalogue_parcel *p)
{
    for (size_t i = 0; i < c->parcel_count; i++)
        if (c->parcels[i].was_complete && c->parcels[i].head.number == p->head.number &&
            sl_parcel_series_equal(&c->parcels[i].head.series, &p->head.series))
            return true;
    return false;
}

static void summarise_parcels(struct sl_receive_run *run)
{
    const struct sl_catalogue *c = &run->catalogue;
    struct sl_parcels_received *result = run->result;
    unsigned warnings = 0;

    for (size_t i = 0; i < c->parcel_count; i++) {
        const struct sl_catalogue_parcel *p = &c->parcels[i];
        if (p->path == NULL || (!p->ours && p->object_count > 0))
            continue;
        run->has_unread_parcels |= !p->ours && p->head.number > 0 && p->label_damaged;
        result->parcels++;
        result->waiting += p->waiting && !run->job->dry_run;
        if ((!p->damaged || p->is_downloading) && !p->badly_packed)
            continue;
        result->damaged++;
        const bool is_minor = warnings == DAMAGE_WARNINGS_MAX ||
                              (result->lost_objects == 0 && was_received_earlier(c, p));
        warnings += !is_minor;
        sl_log_as(run->sl, is_minor ? SL_LEVEL_DETAIL : SL_LEVEL_WARNING,
                  SL_TAG(p->damaged ? "parcel-damaged" : "parcel-altered",
                         .file = sl_printable(p->path).text),
                  p->damaged
                      ? _("parcel '%s' is damaged, cut short, or still being synced\n"
                          "  download it again before you ask the sender")
                      : _("parcel '%s' has data that does not verify: a disk of the sender is "
                          "failing, or somebody altered the parcel"),
                  sl_printable(p->path).text);
    }
    for (size_t i = 0; run->job->dry_run && i < c->object_count; i++) {
        if (c->objects[i].in_source) {
            result->stored_objects++;
            result->stored_bytes += sl_object_bytes(c->objects[i].name.kind);
        }
    }
    if (result->lost_objects > 0)
        sl_warn(run->sl, SL_TAG("received-damaged"),
                _("files that were received earlier were lost or damaged in '%s': %ju\n"
                  "  check that disk"),
                sl_printable(run->job->to).text, (uintmax_t)result->lost_objects);
}

static sl_rc fail_if_anything_missing(const struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_parcels_received *result = run->result;

    if (sl_again_is_any_asked_for(result))
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("parcels-missing"),
                          _("parcels are missing: wait for the upload to finish, or read these "
                            "numbers to the sender"));
    if (run->must_download || (run->must_extract && result->parcels > 0))
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("parcels-not-ready"),
                          _("some parcels have come, but must be downloaded or extracted first\n"
                            "  if that fails, remove their files and run this again, to get the "
                            "numbers for the sender"));
    if (result->waiting > 0 && run->prod.has_deferred_keepers)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("keepers-changed"),
                          _("some parcels come from a new keeper\n"
                            "  check its address above, then run this command again"));
    if (result->waiting > 0)
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("parcels-unverified"),
            _("some parcels cannot be verified, because their journal entries have not "
              "come\n"
              "  keep them, and ask the sender to send again from another disk"));
    if (result->newer > 0 || run->has_unread_parcels)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("parcels-unreadable"),
                          _("some parcels could not be read"));
    const bool only_skipped_files =
        result->parcels == 0 && result->archives + result->foreign + result->not_downloaded > 0;
    if (only_skipped_files || (result->series_count == 0 && run->journal == NULL))
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("no-parcels"),
            _("'%s' contains no parcels of this production"),
            sl_printable(run->job->from != NULL ? run->job->from : run->job->to).text);
    /* Only the labels show that an absent roll was not sent. */
    const bool labels_unknown = result->series_count == 0;
    const bool expects_more = run->missing_rolls > 0 || (run->absent_rolls > 0 && labels_unknown);
    /* A dry run does not know which rolls the new parcels would complete. */
    if (expects_more && !(run->job->dry_run && result->stored_objects > 0))
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("rolls-continue"),
                          _("every announced parcel has come; the rest of the footage comes when "
                            "the sender packs it"));
    return SL_OK;
}

static sl_rc report_on_keepers(struct sl_receive_run *run, struct sl_err *err)
{
    SL_DRY_RUN_IF(run->sl, run->job->dry_run);

    SL_TRY(sl_receive_read_keepers(run, err));
    SL_TRY(sl_receive_find_who_opens_rolls(run, err));
    SL_TRY(sl_receive_compute_codes(run, err));
    sl_receive_warn_of_rolls_without_key(run);
    run->result->ran = true;
    /* A message without a code still withdraws earlier ones. */
    if (run->missing_rolls > 0 || run->result->roll_count == 0)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("rolls-not-whole"),
                          _("some rolls are not whole at the connected keepers, so the message "
                            "leaves them out"));
    if (run->absent_rolls > 0)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("rolls-not-whole"),
                          _("the message leaves out the cards of another set of disks"));
    return SL_OK;
}

sl_rc sl_parcels_receive(struct sl *sl, const struct sl_parcels_receive *job,
                         struct sl_parcels_received *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(receive_run) run = { .sl = sl, .job = job, .result = ret };

    *ret = (struct sl_parcels_received){ 0 };
    SL_TRY(begin_receive(&run, err));
    if (job->to == NULL)
        return report_on_keepers(&run, err);
    SL_TRY(look_for_source(&run, err));
    SL_TRY(sl_receive_load_destination(&run, err));
    if (!run.is_source_gone)
        SL_TRY(sl_receive_find_parcels(&run, err));

    SL_TRY(receive_entries(&run, err));
    SL_TRY(adopt_destination(&run, err));
    SL_TRY(sl_receive_match_objects_to_journal(&run, err));
    sl_receive_mark_own_parcels(&run);
    SL_TRY(receive_shards(&run, err));

    summarise_parcels(&run);
    SL_TRY(sl_receive_find_which_rolls_arrived(&run, err));
    SL_TRY(sl_again_list_parcels_to_resend(&run.catalogue, ret, err));
    SL_TRY(sl_receive_save_receipt(&run, err));
    sl_receive_warn_of_unread_files(&run);
    SL_TRY(sl_receive_find_who_opens_rolls(&run, err));
    SL_TRY(sl_receive_compute_codes(&run, err));
    SL_TRY(sl_last_result_save(&run, err));
    sl_receive_warn_of_rolls_without_key(&run);
    ret->ran = true;
    return fail_if_anything_missing(&run, err);
}

sl_rc sl_parcels_write_message(struct sl *sl, const char *path, const char *message,
                               struct sl_err *err)
{
    return sl_file_write_new(sl, path, sl_view_of(message), err);
}

void sl_parcels_received_clear(struct sl_parcels_received *received)
{
    for (size_t i = 0; i < received->series_count; i++)
        free(received->series[i].again);
    free(received->series);
    free(received->rolls);
    free(received->reports);
    free(received->cut.request);
    *received = (struct sl_parcels_received){ 0 };
}
