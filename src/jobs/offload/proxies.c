/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages the roll of proxy clips: chooses the files for it, runs the offloads that store
 * them, and saves the progress so that an interrupted run can resume.
 */
#include "offload/proxies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/extensions.h"
#include "base/message.h"
#include "home/proxy_state.h"
#include "journal/load.h"
#include "keeper/keeper.h"
#include "net/net.h"
#include "offload/proxies_internal.h"
#include "transfer/spool.h"
#include "update/update.h"

/* ---- saving and loading which proxy clips are already stored ---- */

#define PROGRESS_VERSION 1u

/* The header of the progress file, which never leaves this machine. It is followed by a hash of
 * each finished clip's path and size, which is inverted if the proxy was generated. */
struct saved_progress {
    uint32_t version, ended;
    struct sl_offload_roll_chain chain;
};

static uint64_t hash_clip_identity(const struct sl_proxy_pair *clip)
{
    const struct sl_view both[] = { sl_view_of(clip->path),
                                    { (const uint8_t *)&clip->bytes, sizeof clip->bytes } };
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t ret = 0;

    sl_sha256_of_pieces(both, 2, hash);
    memcpy(&ret, hash, sizeof ret);
    return ret;
}

static sl_rc write_progress_file(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_PROXY_STATE_BYTES_MAX);
    struct saved_progress progress;

    /* memset() also clears the padding, which is written to the file. */
    memset(&progress, 0, sizeof progress);
    progress.version = PROGRESS_VERSION;
    progress.ended = proxies->ended;
    progress.chain = proxies->chain;
    SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)&progress, sizeof progress }, err));
    for (size_t i = 0; i < proxies->clips.count; i++) {
        const uint64_t hash = hash_clip_identity(&proxies->clips.at[i]) ^
                              (proxies->stored[i] == PROXY_GENERATED ? UINT64_MAX : 0);
        if (proxies->stored[i] != PROXY_NONE)
            SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)&hash, sizeof hash }, err));
    }
    return sl_proxy_state_save(proxies->args.home, proxies->args.vault, proxies->identity,
                               &proxies->args.vault->lockers[proxies->args.locker].id,
                               proxies->roll, sl_buf_view(&text), err);
}

static void delete_unneeded_spool_files(const struct sl_proxy_roll *proxies)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    /* A failure here leaves only harmless leftovers in the spool. */
    if (sl_spool_open(proxies->args.home, proxies->args.vault, &spool, NULL) == SL_OK)
        (void)sl_spool_tidy(spool, NULL);
}

/* The progress file is saved before the resume state is deleted. After a crash, one of them
 * therefore exists, and nothing is sent twice. */
sl_rc sl_proxy_roll_save_progress(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *state = SL_TAKE(proxies->state);

    SL_TRY(write_progress_file(proxies, err));
    if (state != NULL)
        SL_TRY(sl_state_delete(state, err));
    delete_unneeded_spool_files(proxies);
    return SL_OK;
}

static void load_progress_file(struct sl_proxy_roll *proxies)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_PROXY_STATE_BYTES_MAX);
    struct saved_progress progress;

    if (sl_proxy_state_load(proxies->args.home, proxies->args.vault, proxies->identity,
                            &proxies->args.vault->lockers[proxies->args.locker].id, proxies->roll,
                            &text, NULL) != SL_OK ||
        text.len < sizeof progress)
        return;
    memcpy(&progress, text.at, sizeof progress);
    if (progress.version != PROGRESS_VERSION)
        return;
    proxies->chain = progress.chain;
    proxies->ended = progress.ended != 0;
    /* The saved hashes are in the same order as the clips. */
    for (size_t i = 0, at = sizeof progress; i < proxies->clips.count; i++) {
        const struct sl_proxy_pair *clip = &proxies->clips.at[i];
        const uint64_t hash = hash_clip_identity(clip);
        uint64_t saved = 0;
        if (at + sizeof saved > text.len)
            break;
        memcpy(&saved, text.at + at, sizeof saved);
        if (saved != hash && saved != ~hash)
            continue;
        at += sizeof saved;
        const bool is_copy = saved == hash && (clip->proxy != NULL || clip->is_sound);
        const char *path = is_copy ? clip->roll_path : clip->small_path;
        proxies->stored[i] = is_copy ? PROXY_COPIED : PROXY_GENERATED;
        if (!proxies->ended && path != NULL)
            proxies->stored_paths[proxies->stored_count++] = path;
    }
}

/* ---- deciding what each clip needs ---- */

/* Decides from the keeper's URL alone, without connecting to it. */
static bool is_remote_keeper(const struct sl_vault *v, const struct sl_keeper_info *k)
{
    const struct sl_keeper_kind *kind = NULL;
    struct sl_net_url url;

    return sl_keeper_kind_of(k->url, &kind, NULL) == SL_OK && strcmp(kind->scheme, "dir") != 0 &&
           sl_net_url_parse(k->url, &url, NULL) == SL_OK &&
           (!sl_net_url_is_loopback(&url) || v->net.proxy[0] != '\0');
}

static bool has_remote_keeper(const struct sl_offload_args *args)
{
    for (size_t i = 0; i < args->vault->keeper_count; i++)
        if ((args->without >> i & 1) == 0 &&
            is_remote_keeper(args->vault, &args->vault->keepers[i]))
            return true;
    return false;
}

bool sl_proxy_roll_needs_generating(const struct sl_proxy_roll *proxies, size_t clip)
{
    const struct sl_proxy_pair *pair = &proxies->clips.at[clip];

    if (proxies->mode == SL_PROXY_COPY || proxies->stored[clip] == PROXY_GENERATED)
        return false;
    if (proxies->mode == SL_PROXY_GENERATE_MISSING)
        return pair->proxy == NULL && !pair->is_sound;
    /* Sound in any other format is small already. */
    return !pair->is_sound || sl_extensions_include("aif|aifc|aiff|bwf|caf|flac|rf64|w64|wav|wave",
                                                    strrchr(pair->path, '.') + 1);
}

static bool needs_copying(const struct sl_proxy_roll *proxies, size_t clip)
{
    const struct sl_proxy_pair *pair = &proxies->clips.at[clip];

    return !proxies->has_no_name && proxies->stored[clip] == PROXY_NONE &&
           pair->roll_path != NULL &&
           (pair->is_sound ? !proxies->is_sound_card : pair->proxy != NULL);
}

static void report_proxy_counts(const struct sl_proxy_roll *proxies)
{
    size_t clips = 0, camera_proxies = 0;

    for (size_t i = 0; i < proxies->clips.count; i++) {
        clips += proxies->clips.at[i].is_sound ? 0 : 1;
        camera_proxies += !proxies->clips.at[i].is_sound && needs_copying(proxies, i) ? 1 : 0;
    }
    if (proxies->clips.omitted > 0)
        sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete"),
                         _("the card has so many clips that only some proxy clips are sent first"));
    if (camera_proxies > 0)
        sl_reporter_say(proxies->reporter, SL_LEVEL_INFO, NULL,
                        _("proxy clips: the camera wrote %zu for %zu clips; they are sent first"),
                        camera_proxies, clips);
    if (proxies->missing > 0)
        sl_reporter_say(
            proxies->reporter, SL_LEVEL_INFO, NULL,
            _("missing proxy clips: %zu; they will be generated after the card has been read"),
            proxies->missing);
}

/* ---- the quiet reporter for offloads of proxies ---- */

static bool is_stop_requested(void *ctx)
{
    const struct sl_proxy_roll *proxies = ctx;

    return !proxies->ignore_stop && proxies->reporter->is_cancelled != NULL &&
           proxies->reporter->is_cancelled(proxies->reporter->ctx);
}

static void forward_progress(void *ctx, const struct sl_progress *p)
{
    const struct sl_proxy_roll *proxies = ctx;

    if (proxies->reporter->progress != NULL && !proxies->ignore_stop)
        proxies->reporter->progress(proxies->reporter->ctx, p);
}

/* ---- the life cycle of a proxy roll ---- */

static sl_rc make_proxy_roll_name(struct sl_proxy_roll *proxies, const struct sl_offload_args *args,
                                  struct sl_err *err)
{
    int len = snprintf(proxies->roll, sizeof proxies->roll, "%s" SL_PROXIES_SUFFIX, args->roll);

    return len > 0 && (size_t)len < sizeof proxies->roll
               ? SL_OK
               : sl_fail_as(
                     err, SL_E_USAGE, SL_TAG("proxies-incomplete"),
                     _("the roll name '%s' is too long for proxy clips: they are stored in a "
                       "roll whose name adds '%s' to it, and the limit is %u bytes"),
                     args->roll, SL_PROXIES_SUFFIX, SL_ALIAS_MAX);
}

/* Copies the card's offload settings, except those that do not apply to a roll of proxy clips. */
static void derive_proxy_offload_args(struct sl_proxy_roll *proxies,
                                      const struct sl_offload_args *args)
{
    proxies->args = *args;
    proxies->reporter = args->reporter;
    proxies->quiet = (struct sl_reporter){ proxies, is_stop_requested, NULL, forward_progress };
    proxies->card_roll = args->roll;
    proxies->args.reporter = &proxies->quiet;
    proxies->args.roll = proxies->roll;
    proxies->args.in_user_dir = false;
    proxies->args.mhl = (struct sl_mhl_options){ 0 };
    proxies->args.report = (struct sl_report_options){ 0 };
    proxies->args.report_output = NULL;
    proxies->args.locker_problem = NULL;
    /* Searching earlier rolls for the proxies would take longer than sending them. */
    proxies->args.send_all = true;
    proxies->args.leave_out = proxies->args.deleted = NULL;
    proxies->args.leave_out_count = proxies->args.deleted_count = 0;
    proxies->args.partitions = NULL;
    proxies->args.partition_count = 0;
    proxies->args.combined_verdict = NULL;
    proxies->args.partition_state = proxies->args.finished_state = NULL;
    proxies->args.clear_request = NULL;
    proxies->args.clear_ask = NULL;
    proxies->guided = args->unplug != NULL;
    proxies->args.unplug = NULL;
    proxies->args.unplugged = NULL;
    proxies->args.proxies = NULL;
    proxies->leave_out = args->leave_out;
    proxies->leave_out_count = args->leave_out_count;
}

sl_rc sl_proxy_roll_new_if_needed(const struct sl_offload_args *args, enum sl_proxy_mode mode,
                                  struct sl_shrink *shrunk, struct sl_proxy_roll **ret,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(proxy_roll) *proxies = NULL;
    struct sl_err cause = { 0 }, unread = { 0 };
    const bool generate = mode != SL_PROXY_COPY;

    *ret = NULL;
    /* Users arrange their own folders as they like, so those are not searched for a camera's
     * proxies. */
    if (!generate && args->in_user_dir)
        return SL_OK;
    proxies = calloc(1, sizeof *proxies);
    SL_TRY(sl_check_alloc(proxies, err));
    proxies->mode = mode;
    proxies->shrunk = shrunk;
    sl_rc name_rc = make_proxy_roll_name(proxies, args, &cause);
    if (name_rc != SL_OK && mode == SL_PROXY_GENERATE_MISSING)
        return sl_fail_from(err, name_rc, &cause);
    derive_proxy_offload_args(proxies, args);
    /* The card's own offload goes on, and reports a wrong path or argument. */
    const sl_rc scan_rc = sl_proxy_roll_scan_card(proxies, &unread);
    if (scan_rc == SL_E_SYSTEM || scan_rc == SL_E_RETRY)
        sl_reporter_warn(args->reporter, SL_TAG("proxies-incomplete", .cause = &unread),
                         _("the proxy clips could not be stored: %s"), unread.text);
    if (scan_rc != SL_OK)
        return SL_OK;
    if (name_rc == SL_OK && !args->dry_run)
        load_progress_file(proxies);
    for (size_t i = 0; i < proxies->clips.count; i++)
        proxies->missing += sl_proxy_roll_needs_generating(proxies, i) ? 1 : 0;
    /* An earlier run may have left a roll to end, or a progress file to delete. */
    if (!generate && sl_proxy_roll_unsent_bytes(proxies) == 0 && proxies->chain.next_part == 0)
        return SL_OK;
    proxies->obstacle = cause;
    proxies->has_no_name = name_rc != SL_OK;
    if (name_rc != SL_OK && !generate) {
        sl_reporter_warn(proxies->reporter, SL_CAUSE(&cause), "%s", cause.text);
        return SL_OK;
    }
    if (mode == SL_PROXY_SHRINK)
        sl_shrink_estimate(proxies);
    else
        report_proxy_counts(proxies);
    /* Close the card, because clearing it needs to unmount it. */
    sl_card_free(SL_TAKE(proxies->card));
    if (!args->dry_run)
        *ret = SL_TAKE(proxies);
    return SL_OK;
}

sl_rc sl_proxy_roll_estimate(const struct sl_offload_args *args, struct sl_shrink *ret,
                             struct sl_shrink_trial *trial, struct sl_err *err)
{
    SL_AUTO_FREE(proxy_roll) *proxies = calloc(1, sizeof *proxies);

    SL_TRY(sl_check_alloc(proxies, err));
    proxies->mode = SL_PROXY_SHRINK;
    proxies->shrunk = ret;
    derive_proxy_offload_args(proxies, args);
    SL_TRY(sl_proxy_roll_scan_card(proxies, err));
    sl_shrink_estimate(proxies);
    const sl_rc rc = trial != NULL ? sl_shrink_run_trial(proxies, trial, err) : SL_OK;
    if (rc != SL_OK)
        sl_shrink_clear(ret);
    return rc;
}

void sl_proxy_roll_free(struct sl_proxy_roll *proxies)
{
    if (proxies == NULL)
        return;
    sl_state_slot_free(proxies->state);
    sl_proxy_pairs_clear(&proxies->clips);
    free(proxies->stored);
    free(proxies->problems);
    sl_buf_clear(&proxies->frame_folders);
    sl_buf_clear(&proxies->unknown_files);
    free(proxies->stored_paths);
    sl_card_free(proxies->card);
    sl_wipe(proxies, sizeof *proxies);
    free(proxies);
}

sl_rc sl_proxy_roll_offload_files(struct sl_proxy_roll *proxies,
                                  const struct sl_virtual_file *files, size_t count,
                                  bool more_follow, struct sl_err *err)
{
    SL_AUTO_FREE(virtual_card) *card = NULL;
    struct timespec now = { 0 };

    /* The user stopped an earlier run, which ended its roll. The remaining proxies go into a new
     * roll. */
    if (proxies->ended) {
        proxies->chain = (struct sl_offload_roll_chain){ 0 };
        proxies->ended = false;
        proxies->stored_count = 0;
    }
    (void)proxies->args.os->clock(proxies->args.os->self, &now);
    /* Generated proxies can be stored even if the card has been removed. */
    bool needs_card = count > 0 && files[0].real_path != NULL;
    SL_TRY(sl_virtual_card_new(proxies->args.os, needs_card ? proxies->args.card : "/", files,
                               count, now.tv_sec, &card, err));
    struct sl_offload_proxy_run run = { .card_os = sl_virtual_card_os(card),
                                        .chain = &proxies->chain,
                                        .more_follow = more_follow,
                                        .stored_paths = proxies->stored_paths,
                                        .stored_count = proxies->stored_count,
                                        .card_bytes = needs_card ? proxies->card_bytes : 0,
                                        .state = &proxies->state,
                                        .guided = proxies->guided };
    struct sl_verdict *unused = calloc(1, sizeof *unused);
    SL_TRY(sl_check_alloc(unused, err));
    proxies->args.proxy_run = &run;
    sl_rc rc = sl_offload_run(&proxies->args, unused, err);
    proxies->args.proxy_run = NULL;
    free(unused);
    SL_TRY(rc);
    proxies->ended = !more_follow;
    for (size_t i = 0; i < count; i++)
        proxies->stored_paths[proxies->stored_count++] = files[i].path;
    return SL_OK;
}

sl_rc sl_proxy_roll_end(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    if (proxies->ended || proxies->chain.next_part == 0)
        return SL_OK;
    SL_TRY(sl_proxy_roll_offload_files(proxies, NULL, 0, false, err));
    return sl_proxy_roll_save_progress(proxies, err);
}

sl_rc sl_proxy_roll_store_copies(struct sl_proxy_roll *proxies, bool more_follow,
                                 struct sl_err *err)
{
    struct sl_virtual_file *files = calloc(proxies->clips.count + 1, sizeof *files);
    size_t count = 0;

    SL_TRY(sl_check_alloc(files, err));
    for (size_t i = 0; i < proxies->clips.count; i++) {
        const struct sl_proxy_pair *clip = &proxies->clips.at[i];
        if (needs_copying(proxies, i))
            files[count++] =
                (struct sl_virtual_file){ .path = clip->roll_path,
                                          .real_path = clip->is_sound ? clip->path : clip->proxy };
    }
    sl_rc rc = sl_proxy_roll_offload_files(proxies, files, count, more_follow, err);
    free(files);
    SL_TRY(rc);
    for (size_t i = 0; i < proxies->clips.count; i++)
        if (needs_copying(proxies, i))
            proxies->stored[i] = PROXY_COPIED;
    /* Discard the loaded journal. The card's offload then loads a new one that includes the
     * proxies. */
    sl_journal_free(SL_TAKE(*proxies->args.journal));
    return sl_proxy_roll_save_progress(proxies, err);
}

void sl_proxy_roll_send_camera_proxies(struct sl_proxy_roll *proxies)
{
    struct sl_err cause = { 0 };

    /* An earlier run may already have stored the proxies, before it was interrupted or ended
     * without a safe card. */
    if (sl_proxy_roll_unsent_bytes(proxies) == 0)
        return;
    sl_rc rc = sl_proxy_roll_store_copies(
        proxies, proxies->mode == SL_PROXY_GENERATE_MISSING && proxies->missing > 0, &cause);
    if (rc == SL_OK || rc == SL_E_CANCELLED)
        return;
    sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete", .cause = &cause),
                     _("the proxy clips could not be sent first: %s"), cause.text);
}

/* A guided offload writes nothing until the user has connected the disks and agreed. A server gets
 * the camera's proxies at once, even with --shrink, because the card's upload may take hours. */
bool sl_proxy_roll_follows_card(const struct sl_proxy_roll *proxies)
{
    return proxies->guided ||
           (proxies->mode != SL_PROXY_GENERATE_MISSING && !has_remote_keeper(&proxies->args));
}

void sl_proxy_roll_set_card_path(struct sl_proxy_roll *proxies, const char *path)
{
    (void)snprintf(proxies->card_path, sizeof proxies->card_path, "%s", path);
    proxies->args.card = proxies->card_path;
}

void sl_proxy_roll_set_keepers(struct sl_proxy_roll *proxies, unsigned set,
                               uint32_t skipped_keepers)
{
    proxies->args.set = set;
    proxies->args.without = skipped_keepers;
}

uint64_t sl_proxy_roll_unsent_bytes(const struct sl_proxy_roll *proxies)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < proxies->clips.count; i++) {
        const struct sl_proxy_pair *clip = &proxies->clips.at[i];
        if (needs_copying(proxies, i))
            bytes += clip->is_sound ? clip->bytes : clip->proxy_bytes;
    }
    return bytes;
}

static void delete_progress_file(struct sl_proxy_roll *proxies)
{
    (void)sl_proxy_state_delete(proxies->args.home, proxies->args.vault, proxies->identity,
                                &proxies->args.vault->lockers[proxies->args.locker].id,
                                proxies->roll, NULL);
}

void sl_proxy_roll_abandon(struct sl_proxy_roll *proxies)
{
    proxies->abandoned = true;
    delete_progress_file(proxies);
}

/* A kit stores no names, so only this record joins the proxy clips to their card (PLIST-1). */
static void pair_with_card(const struct sl_proxy_roll *proxies, const char *card_number)
{
    struct sl_err cause = { 0 };

    if (card_number[0] != '\0' && proxies->chain.next_part > 0 &&
        sl_update_pair_proxies(proxies->args.home, proxies->args.vault, &proxies->chain.roll,
                               card_number, &cause) != SL_OK)
        sl_reporter_warn(proxies->reporter, SL_TAG("key-not-updated", .cause = &cause), "%s",
                         cause.text);
}

void sl_proxy_roll_finish(struct sl_proxy_roll *proxies, const char *card_number, bool card_is_safe)
{
    unsigned dropped = 0;
    bool all_stored = true;

    if (proxies->has_no_name)
        return;
    for (size_t i = 0; i < proxies->clips.count; i++)
        all_stored &= !sl_proxy_roll_needs_generating(proxies, i) && !needs_copying(proxies, i);
    proxies->ignore_stop = true;
    /* After a guided offload, the disks are ejected, so nothing more can be written. */
    if (card_is_safe && !proxies->guided)
        (void)sl_proxy_roll_end(proxies, NULL);
    pair_with_card(proxies, card_number);
    /* Delete any resume state left by a run that was killed while storing proxies, because it can
     * no longer be resumed. */
    if (card_is_safe)
        (void)sl_state_delete_by_roll_name(proxies->args.home, proxies->args.vault, proxies->roll,
                                           false, &dropped, NULL);
    proxies->complete = card_is_safe && !proxies->paused &&
                        (all_stored || proxies->mode != SL_PROXY_GENERATE_MISSING);
}

void sl_proxy_roll_drop_progress_if_complete(struct sl_proxy_roll *proxies, bool retire)
{
    const struct sl_id *locker = &proxies->args.vault->lockers[proxies->args.locker].id;

    if (!proxies->complete)
        return;
    if (!retire || sl_proxy_state_retire(proxies->args.home, proxies->args.vault, proxies->identity,
                                         locker, proxies->roll, NULL) != SL_OK)
        delete_progress_file(proxies);
}
