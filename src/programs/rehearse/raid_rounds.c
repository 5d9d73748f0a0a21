/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores the same offload four times: with nothing lost, and after each of three raids. Each time
 * the editor makes a request, two trustees approve, the editor restores into a new folder, and the
 * result is compared with the card's snapshot.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

static void format_keeper_path(unsigned number, char ret[64])
{
    (void)snprintf(ret, 64, SL_WORK_KEEPERS "/%u", number);
}

/* ---- simulating a raid ---- */

/* The first keeper's folder is removed, as if its disk were seized. The second keeper's folder is
 * only emptied, as if its disk were formatted. */
static sl_rc erase_raided_keepers(struct sl_rehearsal *r, const struct sl_raid *raid,
                                  struct sl_err *err)
{
    char name[64];

    for (unsigned i = 0; i < 2; i++) {
        if (raid->wiped[i] == 0)
            continue;
        format_keeper_path(raid->wiped[i], name);
        SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, name, i == 1, err));
    }
    return SL_OK;
}

static sl_rc replace_folder(struct sl_rehearsal *r, const char *from, const char *to,
                            struct sl_err *err)
{
    SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, to, false, err));
    if (r->os->renameat(r->os->self, r->work_dir.fd, from, r->work_dir.fd, to, false) != 0)
        return sl_fail_errno(
            err, _("the rehearsal's folder '%s' cannot be put back in its original place"), to);
    return SL_OK;
}

/* The keeper's files may be hard links, so they are replaced by real copies first. Otherwise the
 * tampering would alter other files too. */
static sl_rc tamper_with_keeper(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err)
{
    char name[64];

    if (raid->tampered_keeper == 0)
        return SL_OK;
    format_keeper_path(raid->tampered_keeper, name);
    SL_TRY(sl_tree_copy(r->os, r->work_dir.fd, name, SL_WORK_KEEPER_COPY, false, err));
    SL_TRY(replace_folder(r, SL_WORK_KEEPER_COPY, name, err));
    SL_TRY(sl_raid_tamper_with_keeper(r->os, r->work_dir.fd, name, &raid->tampering, err));
    if (raid->tampering.altered_shards == 0 || raid->tampering.altered_entries == 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the rehearsal cannot simulate tampering: the chosen keeper holds no data to alter"));
    return SL_OK;
}

static void report_raid(struct sl_rehearsal *r, const struct sl_raid *raid)
{
    if (raid->tampered_keeper == 0) {
        sl_log(r->sl, SL_LEVEL_INFO,
               _("first raid: the card, the laptop on set, the administrator's key folder and two "
                 "keepers (pretend-%u, pretend-%u) are erased"),
               raid->wiped[0], raid->wiped[1]);
        return;
    }
    sl_log(r->sl, SL_LEVEL_INFO,
           _("second raid, starting again from the same backup: the card, the laptop on set, the "
             "administrator's key folder and one keeper (pretend-%u) are erased\n"
             "  another keeper (pretend-%u) is tampered with: %llu of its %llu shards (pieces of "
             "footage) and %llu of its %llu journal entries are altered"),
           raid->wiped[0], raid->tampered_keeper,
           (unsigned long long)raid->tampering.altered_shards,
           (unsigned long long)raid->tampering.shards,
           (unsigned long long)raid->tampering.altered_entries,
           (unsigned long long)raid->tampering.entries);
}

static sl_rc simulate_raid(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err)
{
    static const char *const seized[] = { SL_WORK_CARD, SL_WORK_AUDIO_CARD, SL_WORK_CAPTURE,
                                          SL_WORK_ADMIN };

    if (raid->wiped[0] == 0)
        return SL_OK;
    for (size_t i = 0; i < sizeof seized / sizeof *seized; i++)
        SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, seized[i], false, err));
    SL_TRY(tamper_with_keeper(r, raid, err));
    SL_TRY(erase_raided_keepers(r, raid, err));
    report_raid(r, raid);
    sl_story_print_losses(r, raid);
    return SL_OK;
}

/* ---- restoring the footage after a raid ---- */

static void report_unlock(struct sl_rehearsal *r, const struct sl_raid *raid)
{
    if (raid->false_trustee == 0)
        sl_log(r->sl, SL_LEVEL_INFO,
               _("the editor asks the trustees to unlock '%s': %s approves, which is not enough; "
                 "%s approves too, and the editor can restore the footage"),
               SL_CAMERA_LOCKER, sl_rehearse_alias(raid->approvers[0]),
               sl_rehearse_alias(raid->approvers[1]));
    else if (!raid->false_answer_caught)
        sl_warn(r->sl, NULL,
                _("the rehearsal did not detect the simulated false answer of trustee '%s'"),
                sl_rehearse_alias(raid->false_trustee));
    else
        sl_log(r->sl, SL_LEVEL_INFO,
               _("the editor asks the trustees to unlock '%s', this time by exchanging files: %s "
                 "approves; %s sends a false answer, which is detected and not counted; %s "
                 "approves, and the editor can restore the footage"),
               SL_CAMERA_LOCKER, sl_rehearse_alias(raid->approvers[0]),
               sl_rehearse_alias(raid->false_trustee), sl_rehearse_alias(raid->approvers[1]));
}

static sl_rc rehearse_recovery(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err)
{
    struct sl_snapshot_job snapshot_job = { r->os, r->work_dir.fd, SL_WORK_SNAPSHOT,
                                            sl_rehearse_report_bytes_read, r };
    bool raided = raid->wiped[0] != 0 || raid->takes_every_disk;

    SL_TRY(sl_rehearse_unlock_locker(r, raid, err));
    report_unlock(r, raid);
    if (raided) {
        sl_story_print_unlock(r, raid);
    } else {
        SL_TRY(sl_rehearse_expect_audio_locked(r, err));
        sl_log(r->sl, SL_LEVEL_INFO,
               _("the other locker, '%s', stays locked: no trustee approved access to it"),
               SL_AUDIO_LOCKER);
    }
    const struct sl_work_path restored = sl_rehearse_work_path(r, SL_WORK_RESTORED);
    const char *const roll = SL_CAMERA_LOCKER "/" SL_CAMERA_ROLL;
    const struct sl_restore job = {
        .at = r->at[SL_ACTOR_EDITOR], .paths = &roll, .path_count = 1, .dest = restored.path
    };
    /* The restore warns of each raided keeper. results.c checks that it names the right ones. */
    r->log.expects_warnings = raided;
    sl_rc rc = sl_restore_files(r->sl, &job, &raid->restored, &(struct sl_cut_report){ 0 }, err);
    r->log.expects_warnings = false;
    SL_TRY(sl_note(err, rc, _("restoring the footage")));
    sl_rehearse_start_progress(r, "compare", r->card.bytes, r->card.files);
    SL_TRY(sl_snapshot_compare(&snapshot_job, restored.path, &raid->diff, err));
    raid->done = true;
    if (raided)
        sl_story_print_restore(r, raid);
    return SL_OK;
}

/* ---- saving and restoring the state after the offload ---- */

/* Saves the keepers together with the people's key folders. Both must be rolled back together, or
 * the trustees would remember journal entries that no keeper has. */
static sl_rc save_pre_raid_state(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_TRY(sl_tree_copy(r->os, r->work_dir.fd, SL_WORK_KEEPERS, SL_WORK_SAVED_KEEPERS,
                        r->work_dir.has_hard_links, err));
    return sl_tree_copy(r->os, r->work_dir.fd, SL_WORK_PEOPLE, SL_WORK_SAVED_PEOPLE, false, err);
}

static sl_rc restore_pre_raid_state(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, SL_WORK_RESTORED, false, err));
    SL_TRY(replace_folder(r, SL_WORK_SAVED_KEEPERS, SL_WORK_KEEPERS, err));
    return replace_folder(r, SL_WORK_SAVED_PEOPLE, SL_WORK_PEOPLE, err);
}

sl_rc sl_rehearse_restore_after_partial_raids(struct sl_rehearsal *r, struct sl_err *err)
{
    r->rounds[0] = (struct sl_raid){ .approvers = { SL_ACTOR_ANA, SL_ACTOR_BO } };
    r->rounds[1] = (struct sl_raid){ .wiped = { 1, 4 }, .approvers = { SL_ACTOR_BO, SL_ACTOR_CY } };
    r->rounds[2] = (struct sl_raid){ .wiped = { 3, 0 },
                                     .tampered_keeper = 2,
                                     .approvers = { SL_ACTOR_CY, SL_ACTOR_ANA },
                                     .false_trustee = SL_ACTOR_BO,
                                     .uses_files = true };
    /* The raids erase the administrator's key folder. Keep the raiders' copy of it, which release.c
     * uses for the forced withdrawal. */
    SL_TRY(sl_tree_copy(r->os, r->work_dir.fd, SL_WORK_ADMIN, SL_WORK_SEIZED, false, err));
    for (unsigned i = 0; i < SL_REHEARSE_LAST; i++) {
        if (i > 0)
            SL_TRY(restore_pre_raid_state(r, err));
        if (i + 1 < SL_REHEARSE_LAST)
            SL_TRY(save_pre_raid_state(r, err));
        SL_TRY(simulate_raid(r, &r->rounds[i], err));
        SL_TRY(rehearse_recovery(r, &r->rounds[i], err));
    }
    return SL_OK;
}

/* ---- simulating the last raid, which leaves only the parcels ---- */

/* The earlier raids have taken the card, the laptop and the administrator's key folder. The other
 * key folders are rolled back, so that no unlocked locker or cached entry can help the restore. */
static sl_rc simulate_seizure_of_every_disk(struct sl_rehearsal *r, struct sl_err *err)
{
    static const char *const seized[] = { SL_WORK_KEEPERS, SL_WORK_RESTORED, SL_WORK_FILM,
                                          SL_WORK_SEIZED };

    for (size_t i = 0; i < sizeof seized / sizeof *seized; i++)
        SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, seized[i], false, err));
    SL_TRY(sl_tree_remove(r->os, r->work_dir.fd, SL_WORK_MAIL, true, err));
    SL_TRY(replace_folder(r, SL_WORK_EARLY_PEOPLE, SL_WORK_PEOPLE, err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("last raid: all %u keepers and every restored copy are erased too\n"
             "  the parcels remain, and the key folders of the editor and the trustees, as they "
             "were before the shoot"),
           SL_REHEARSE_KEEPERS);
    return SL_OK;
}

sl_rc sl_rehearse_restore_after_total_raid(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_raid *raid = &r->rounds[SL_REHEARSE_LAST];

    *raid = (struct sl_raid){ .takes_every_disk = true,
                              .approvers = { SL_ACTOR_ANA, SL_ACTOR_CY },
                              .uses_files = true };
    SL_TRY(simulate_seizure_of_every_disk(r, err));
    sl_story_print_losses(r, raid);
    SL_TRY(sl_rehearse_receive_parcels(r, err));
    return rehearse_recovery(r, raid, err);
}
