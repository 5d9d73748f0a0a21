/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's steps before the raids: prepare a card, offload it with the kit, inspect what one
 * keeper sees, and search for keys. Each step uses safelight.h as any other program would.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "card/card.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "rehearse/card_copy.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/sample.h"
#include "rehearse/story.h"

#define AUDIO_FILE_BYTES 65536u /* The size of the only file on the audio recorder's card. */

/* ---- reporting progress ---- */

void sl_rehearse_start_progress(struct sl_rehearsal *r, const char *task, uint64_t bytes,
                                uint64_t files)
{
    r->progress =
        (struct sl_progress){ .task = task, .all_bytes = bytes, .all_files = files, .name = NULL };
}

sl_rc sl_rehearse_report_bytes_read(void *ctx, uint64_t bytes, const char *path, struct sl_err *err)
{
    struct sl_rehearsal *r = ctx;

    r->progress.done_bytes += bytes;
    r->progress.done_files += bytes == 0; /* A read of zero bytes marks the end of a file. */
    r->progress.name = path;
    sl_log_progress(r->sl, &r->progress);
    return sl_check_cancelled(r->sl, err);
}

/* ---- preparing the card ---- */

static sl_rc show_sample_card_progress(void *ctx, uint64_t done, uint64_t total, const char *name,
                                       struct sl_err *err)
{
    struct sl_rehearsal *r = ctx;

    sl_rehearse_start_progress(r, "card", total, 0);
    return sl_rehearse_report_bytes_read(r, done, name, err);
}

static sl_rc make_sample_card(struct sl_rehearsal *r, int dir, struct sl_err *err)
{
    unsigned clip_mb = r->job->clip_mb != 0 ? r->job->clip_mb : SL_SAMPLE_CLIP_MB;
    char size_text[32];

    if (clip_mb > SL_SAMPLE_CLIP_MB_MAX)
        return sl_fail(err, SL_E_USAGE, _("the sample clip can be at most %u MiB, not %u"),
                       SL_SAMPLE_CLIP_MB_MAX, clip_mb);
    SL_TRY(sl_rehearse_check_free_space(r, sl_sample_max_card_size(clip_mb), 64, err));
    sl_log(
        r->sl, SL_LEVEL_INFO,
        sl_on_windows
            ? _("making a sample camera card of random data: several small files, and one of %s")
            : _("making a sample camera card with ffmpeg: several short clips, and one clip of %s"),
        sl_rehearse_format_size((uint64_t)clip_mb << 20, size_text));
    const struct sl_work_path card = sl_rehearse_work_path(r, SL_WORK_CARD);
    return sl_sample_create_card(r->os, dir, card.path, clip_mb, show_sample_card_progress, r, err);
}

static sl_rc copy_user_card(struct sl_rehearsal *r, int dir, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_totals totals;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_snapshot_totals copied;

    SL_TRY(sl_card_open(r->os, r->job->card, &card, err));
    SL_TRY(sl_card_hash_listing(card, hash, &totals, err));
    SL_TRY(sl_rehearse_check_free_space(r, totals.bytes, totals.files + totals.folders, err));
    sl_log(
        r->sl, SL_LEVEL_INFO,
        _("copying your card '%s': the rehearsal uses only the copy, and never changes your card"),
        sl_printable(r->job->card).text);
    sl_rehearse_start_progress(r, "card", totals.bytes, totals.files);
    SL_TRY(sl_card_copy(r->os, card, dir, sl_rehearse_report_bytes_read, r, &copied, err));
    if (sl_card_atime_remark(card) != NULL)
        sl_warn(r->sl, SL_TAG("access-times"), "%s", sl_card_atime_remark(card));
    if (copied.left_out > 0)
        sl_warn(r->sl, NULL,
                N_("%llu link or special file on your card is left out of the rehearsal",
                   "%llu links and special files on your card are left out of the rehearsal",
                   copied.left_out),
                (unsigned long long)copied.left_out);
    return SL_OK;
}

sl_rc sl_rehearse_prepare_card(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_FD dir = { r->os, -1 };
    char size_text[32];
    struct sl_snapshot_job snapshot_job = { r->os, r->work_dir.fd, SL_WORK_SNAPSHOT,
                                            sl_rehearse_report_bytes_read, r };

    SL_TRY(sl_tree_create_folder(r->os, r->work_dir.fd, SL_WORK_CARD, err));
    SL_TRY(sl_tree_open_folder(r->os, r->work_dir.fd, SL_WORK_CARD, &dir.fd, err));
    SL_TRY(r->job->card != NULL ? copy_user_card(r, dir.fd, err)
                                : make_sample_card(r, dir.fd, err));
    const struct sl_work_path card = sl_rehearse_work_path(r, SL_WORK_CARD);
    sl_rehearse_start_progress(r, "facts", 0, 0);
    SL_TRY(sl_snapshot_create(&snapshot_job, card.path, &r->card, err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the card has %llu files in %llu folders, %s; their checksums are saved to compare "
             "later"),
           (unsigned long long)r->card.files, (unsigned long long)r->card.folders,
           sl_rehearse_format_size(r->card.bytes, size_text));
    sl_story_print_card(r);
    return SL_OK;
}

/* ---- offloading the cards ---- */

static void report_verdict_reasons(const struct sl_rehearsal *r, enum sl_level level)
{
    for (unsigned i = 0; i < r->verdict.reason_count; i++)
        sl_log(r->sl, level, "  %s", r->verdict.reasons[i]);
}

/* The verdict "do not format" fails the rehearsal, unless the work folder's file system cannot
 * bypass its cache. No copy can be verified on such a file system. */
static sl_rc expect_good_offload(struct sl_rehearsal *r, sl_rc rc, struct sl_err *err)
{
    const struct sl_verdict *v = &r->verdict;

    if (rc == SL_E_UNSAFE && !r->work_dir.can_bypass_cache) {
        /* Hold these warnings back, because the rehearsal's summary has its own row for this
         * verdict. */
        r->log.expects_warnings = true;
        sl_warn(r->sl, NULL,
                _("for a real card, the verdict would be: do not format. Safelight cannot verify "
                  "that data in '%s' is on a disk and not only in memory:"),
                sl_printable(r->work_dir.path).text);
        report_verdict_reasons(r, SL_LEVEL_WARNING);
        r->log.expects_warnings = false;
        rc = SL_OK;
    }
    if (rc == SL_E_UNSAFE) {
        report_verdict_reasons(r, SL_LEVEL_WARNING);
        return sl_fail(err, SL_E_UNSAFE, _("the offload says that the card is not safe to format"));
    }
    SL_TRY(sl_note(err, rc, _("offloading the card")));
    if (v->files != r->card.files || v->bytes != r->card.bytes)
        return sl_fail(err, SL_E_BROKEN,
                       _("the offload stored %llu files and %llu bytes, but the card has %llu "
                         "files and %llu bytes"),
                       (unsigned long long)v->files, (unsigned long long)v->bytes,
                       (unsigned long long)r->card.files, (unsigned long long)r->card.bytes);
    return SL_OK;
}

static sl_rc keep_verdict(void *ctx, const struct sl_queued *, const struct sl_verdict *verdict,
                          const struct sl_err *, struct sl_err *)
{
    *(struct sl_verdict *)ctx = *verdict;
    return SL_OK;
}

static sl_rc offload_card(struct sl *sl, const struct sl_rehearsal *r, const char *locker,
                          const struct sl_queued *card, struct sl_verdict *ret, struct sl_err *err)
{
    const struct sl_offload job = { .at = r->on_set, .locker = locker, .no_proxy_roll = true };

    return sl_offload_cards(sl, &job, card, 1, keep_verdict, ret, err);
}

/* Offloads a small audio card to the second locker, which stays locked for the whole rehearsal. */
static sl_rc offload_sample_audio(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_FD dir = { r->os, -1 };
    SL_AUTO_FD file = { r->os, -1 };
    static uint8_t noise[AUDIO_FILE_BYTES];
    struct sl_verdict verdict;

    const struct sl_work_path card = sl_rehearse_work_path(r, SL_WORK_AUDIO_CARD);
    const struct sl_queued queued = { card.path, SL_AUDIO_ROLL };
    SL_TRY(sl_tree_create_folder(r->os, r->work_dir.fd, SL_WORK_AUDIO_CARD, err));
    SL_TRY(sl_tree_open_folder(r->os, r->work_dir.fd, SL_WORK_AUDIO_CARD, &dir.fd, err));
    file.fd = r->os->open(r->os->self, dir.fd, "T001.WAV", O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    sl_random_bytes(noise, sizeof noise);
    if (file.fd < 0 || sl_os_write_all(r->os, file.fd, noise, sizeof noise) != 0)
        return sl_fail_errno(err, _("the sample audio recorder's card cannot be written"));
    sl_fd_clear(&file);
    sl_rc rc = offload_card(r->quiet, r, SL_AUDIO_LOCKER, &queued, &verdict, err);
    if (rc == SL_E_UNSAFE && !r->work_dir.can_bypass_cache)
        return SL_OK;
    return sl_note(err, rc, _("offloading the sample audio recorder's card"));
}

sl_rc sl_rehearse_offload(struct sl_rehearsal *r, struct sl_err *err)
{
    const struct sl_work_path card = sl_rehearse_work_path(r, SL_WORK_CARD);
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the laptop on set offloads the card: it encrypts the files and sends them to the "
             "keepers"));
    const struct sl_queued queued = { card.path, SL_CAMERA_ROLL };
    SL_TRY(expect_good_offload(
        r, offload_card(r->sl, r, SL_CAMERA_LOCKER, &queued, &r->verdict, err), err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("verdict of the simulated offload: %s\n"
             "  a rehearsal is not a backup: this verdict does not apply to any real card"),
           r->verdict.sentence);
    sl_story_print_offload(r);
    return offload_sample_audio(r, err);
}

/* ---- checking what a raider would find ---- */

static sl_rc expect_only_objects(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_raid_keeper_view *view = &r->keeper_view;

    SL_TRY(sl_raid_count_keeper_objects(r->os, r->work_dir.fd, SL_WORK_KEEPERS "/1", view, err));
    if (view->others > 0 || view->shards == 0 || view->entries == 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal failed: a keeper should hold files of exactly two sizes, 4 "
                         "MiB and 64 KiB, but it has another size or lacks one of them"));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("someone who seizes one keeper sees only this:\n"
             "  a folder named %s\n"
             "  encrypted files, %llu of exactly 4 MiB and %llu of exactly 64 KiB, and when each "
             "arrived\n"
             "  their names: %s, %s, %s ..."),
           view->folder, (unsigned long long)view->shards, (unsigned long long)view->entries,
           view->names[0], view->names[1], view->names[2]);
    return SL_OK;
}

/* The state of a check that no person's key can unlock any locker. */
struct locker_check {
    const struct sl_raid_keys *keys;
    unsigned locker_count, violations;
    /* The previous locker's public key. Two lockers must not share a key, or unlocking one would
     * unlock both. */
    char previous_recipient[SL_AGE_RECIPIENT_TEXT];
};

/* Counts a violation if the locker is unlocked, has the previous locker's key, or matches any
 * private key that a person holds. */
static sl_rc count_locker_secrecy_violations(void *ctx, const struct sl_locker_line *line,
                                             struct sl_err *err)
{
    struct locker_check *check = ctx;

    check->locker_count++;
    check->violations += line->state != SL_LOCKER_LOCKED;
    check->violations += strcmp(check->previous_recipient, line->recipient) == 0;
    (void)snprintf(check->previous_recipient, sizeof check->previous_recipient, "%s",
                   line->recipient);
    for (unsigned i = 0; i < check->keys->count; i++) {
        SL_AUTO_FREE(age_identity) *identity = NULL;
        struct sl_age_recipient recipient;
        char text[SL_AGE_RECIPIENT_TEXT];
        SL_TRY(sl_age_identity_from_bytes((struct sl_view){ check->keys->secret[i], 32 }, &identity,
                                          err));
        sl_age_identity_to_recipient(identity, &recipient);
        sl_age_recipient_to_text(&recipient, text);
        check->violations += strcmp(text, line->recipient) == 0;
    }
    return SL_OK;
}

/* Setup erased the lockers' private keys, so nobody may be able to read footage before the trustees
 * approve. */
static sl_rc expect_nobody_can_unlock(struct sl_rehearsal *r, const struct sl_raid_keys *keys,
                                      struct sl_err *err)
{
    static const enum sl_actor people[] = { SL_ACTOR_ADMIN, SL_ACTOR_EDITOR };

    for (size_t i = 0; i < sizeof people / sizeof *people; i++) {
        struct locker_check check = { .keys = keys };
        SL_TRY(sl_locker_list(r->quiet, &r->at[people[i]], count_locker_secrecy_violations, &check,
                              err));
        if (check.locker_count != 2 || check.violations > 0)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the rehearsal failed: a locker is unlocked although no trustee approved"));
        SL_TRY(sl_rehearse_expect_restore_refused(r, people[i], SL_CAMERA_LOCKER "/" SL_CAMERA_ROLL,
                                                  err));
    }
    sl_log(r->sl, SL_LEVEL_INFO,
           _("nobody can read the footage alone: the administrator and the editor each try, and "
             "both are refused"));
    return SL_OK;
}

static sl_rc expect_no_keys_on_set(struct sl_rehearsal *r, struct sl_raid_keys *keys,
                                   struct sl_err *err)
{
    uint64_t control_matches = 0;

    SL_TRY(sl_raid_collect_private_keys(r->os, r->work_dir.fd, SL_WORK_PEOPLE, keys, err));
    SL_TRY(sl_raid_count_key_matches_in_folder(r->os, r->work_dir.fd, SL_WORK_PEOPLE, keys,
                                               &control_matches, err));
    /* The search must find the keys where they are known to be. Otherwise, finding none on the
     * laptop would prove nothing. */
    if (keys->count < SL_REHEARSE_TRUSTEES + 2 || control_matches < keys->count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal's key folders do not contain the expected keys"));
    SL_TRY(sl_raid_collect_private_keys(r->os, r->work_dir.fd, SL_WORK_ADMIN, keys, err));
    r->team_key_count = keys->count;
    SL_TRY(sl_raid_count_key_matches_in_folder(r->os, r->work_dir.fd, SL_WORK_CAPTURE, keys,
                                               &r->keys_on_set, err));
    if (r->keys_on_set > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the rehearsal found someone's private key on the simulated laptop on "
                         "set, where none may be"));
    sl_log(r->sl, SL_LEVEL_INFO,
           N_("the laptop on set is searched for the team's %u private key: it is not there",
              "the laptop on set is searched for the team's %u private keys: none is there",
              keys->count),
           keys->count);
    return SL_OK;
}

sl_rc sl_rehearse_expect_nobody_can_decrypt(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(raid_keys) keys = { 0 };

    SL_TRY(expect_only_objects(r, err));
    SL_TRY(expect_no_keys_on_set(r, &keys, err));
    return expect_nobody_can_unlock(r, &keys, err);
}
