/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of a running rehearsal, shared by its steps. In order: work_folder.c creates the
 * folder, before_raid.c the card, and setup.c the people and the production. before_raid.c
 * offloads, and parcels.c sends the footage abroad. raid_rounds.c restores with nothing lost and
 * after each of two raids, while unlock.c asks the trustees. release.c releases the film. A last
 * raid takes every disk, and parcels.c brings the footage back. results.c reports the results, and
 * story.c summarises each step for the user.
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"
#include "context/context.h"
#include "rehearse/message_log.h"
#include "rehearse/raid_tools.h"
#include "rehearse/rehearse.h"
#include "rehearse/snapshot.h"

#define SL_REHEARSE_KEEPERS  5u
#define SL_REHEARSE_NEED     3u
#define SL_REHEARSE_QUORUM   2u /* of three trustees */
#define SL_REHEARSE_ROUNDS   4u /* nothing lost, then three raids */
#define SL_REHEARSE_LAST     (SL_REHEARSE_ROUNDS - 1)
#define SL_WORK_DIR_PATH_MAX (SL_PATH_MAX - 512u) /* leaves space for every path below it */

/* Names in the rehearsal's folder. */
#define SL_WORK_CARD          "card"
#define SL_WORK_AUDIO_CARD    "sound-card"
#define SL_WORK_CAPTURE       "capture" /* the laptop on set: its home and its kit */
#define SL_WORK_CAPTURE_HOME  SL_WORK_CAPTURE "/home"
#define SL_WORK_KIT           SL_WORK_CAPTURE "/capture.kit"
#define SL_WORK_ADMIN         "maker"
#define SL_WORK_PEOPLE        "people" /* homes of the trustees and of the editor */
/* contact files, invitations, and requests and answers sent as files */
#define SL_WORK_MAIL          "letters"
#define SL_WORK_KEEPERS       "keepers"
#define SL_WORK_SAVED_KEEPERS "keepers-aside"
#define SL_WORK_SAVED_PEOPLE  "people-aside"
#define SL_WORK_KEEPER_COPY   "keeper-aside"
#define SL_WORK_SNAPSHOT      "facts"
#define SL_WORK_RESTORED      "back"
#define SL_WORK_SEIZED        "seized" /* the administrator's home, as seized in the raid */
#define SL_WORK_FILM          "night"  /* the film that is released */
#define SL_WORK_FESTIVAL      "festival"
#define SL_WORK_EARLY_PEOPLE  "people-early" /* their homes as they were before the shoot */
#define SL_WORK_PARCELS       "parcels"      /* the courier's disk */
#define SL_WORK_RECEIVED      "received"     /* the keepers that are rebuilt from the parcels */
#define SL_CAMERA_LOCKER      "camera"
#define SL_CAMERA_ROLL        "A001"
#define SL_AUDIO_LOCKER       "sound" /* no trustee approves access to this one */
#define SL_AUDIO_ROLL         "S001"

enum sl_actor {
    SL_ACTOR_ADMIN,
    SL_ACTOR_ANA,
    SL_ACTOR_BO,
    SL_ACTOR_CY,
    SL_ACTOR_EDITOR,
    SL_ACTOR_COUNT
};
#define SL_REHEARSE_TRUSTEES 3u /* SL_ACTOR_ANA is number 1 */

struct sl_work_dir { /* the rehearsal's own folder */
    int fd;
    bool created; /* created by the rehearsal, so removed at the end; otherwise only emptied */
    bool has_hard_links;                 /* its file system has hard links */
    bool can_bypass_cache;               /* reads can bypass the page cache here */
    char path[SL_WORK_DIR_PATH_MAX + 1]; /* absolute */
};

struct sl_work_path { /* a path inside that folder */
    char path[SL_PATH_MAX];
};

struct sl_raid {                 /* one round: what is lost, who approves, and what was restored */
    unsigned wiped[2];           /* keepers, counted from 1; 0: none */
    bool takes_every_disk;       /* no keeper is left; `wiped` is not used */
    unsigned tampered_keeper;    /* the keeper that returns altered data; 0: none */
    enum sl_actor approvers[2];  /* trustees who approve */
    enum sl_actor false_trustee; /* a trustee who signs a false answer; 0: none */
    bool uses_files; /* the request and answers travel as files, not through the keepers */
    struct sl_raid_tampering tampering;
    bool false_answer_caught;
    bool done;
    struct sl_restored restored;
    struct sl_snapshot_diff diff;
};

struct sl_rehearsal {
    struct sl *sl;
    /* handle for the simulated people's commands; its messages become detail messages */
    struct sl *quiet;
    const struct sl_os *os;
    const struct sl_rehearse *job;
    const struct sl_story_printer *printer; /* NULL: no story */
    struct sl_message_log log;
    struct sl_work_dir work_dir;
    struct sl_key_location at[SL_ACTOR_COUNT]; /* each person's home */
    struct sl_work_path homes[SL_ACTOR_COUNT];
    struct sl_key_location on_set; /* the laptop on set, with its kit */
    struct sl_work_path home_on_set, kit;
    struct sl_snapshot_totals card;
    struct sl_verdict verdict;
    struct sl_raid_keeper_view keeper_view;
    unsigned team_key_count; /* number of age identities in all the people's homes */
    uint64_t keys_on_set;    /* number of places on the laptop on set where one of them was found */
    uint64_t parcels_sent, parcels_received;
    struct sl_raid rounds[SL_REHEARSE_ROUNDS];
    struct sl_progress progress;
};

/* work_folder.c: create the rehearsal's folder, and test what its file system supports. SL_E_USAGE:
 * the folder exists and is not empty. */
sl_rc sl_rehearse_create_work_dir(struct sl_rehearsal *r, struct sl_err *err);
/* Check that there is enough free space to rehearse with such a card. SL_E_SYSTEM: there is not,
 * and the message says how much is needed. */
sl_rc sl_rehearse_check_free_space(struct sl_rehearsal *r, uint64_t card_bytes, uint64_t card_files,
                                   struct sl_err *err);
/* Remove everything the rehearsal made. */
sl_rc sl_rehearse_remove_work_dir(struct sl_rehearsal *r, struct sl_err *err);
/* Returns the absolute path of `name` in the rehearsal's folder. */
struct sl_work_path sl_rehearse_work_path(const struct sl_rehearsal *r, const char *name);

/* before_raid.c: prepare the card, offload it, and check that no keeper, laptop or single person
 * can read it. */
sl_rc sl_rehearse_prepare_card(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_rehearse_offload(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_rehearse_expect_nobody_can_decrypt(struct sl_rehearsal *r, struct sl_err *err);

/* setup.c: create the contact files, the production and the kit. The kit must be refused until
 * enough trustees have accepted their invitations. */
sl_rc sl_rehearse_set_up_production(struct sl_rehearsal *r, struct sl_err *err);
/* Returns a person's alias, such as "ana", which is also the name of their key folder. */
const char *sl_rehearse_alias(enum sl_actor person);
/* Fill r->at and r->on_set. The folder's path must already be set. */
void sl_rehearse_set_home_paths(struct sl_rehearsal *r);

/* unlock.c: returns SL_OK only if this person cannot restore `roll`, and the attempt writes
 * nothing. */
sl_rc sl_rehearse_expect_restore_refused(struct sl_rehearsal *r, enum sl_actor person,
                                         const char *roll, struct sl_err *err);
/* The editor requests SL_CAMERA_LOCKER and unlocks it as this round specifies. One approval must
 * not be enough, and a false answer must be attributed and not counted. */
sl_rc sl_rehearse_unlock_locker(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err);
/* Check that SL_AUDIO_LOCKER stays locked while SL_CAMERA_LOCKER is unlocked: it is listed as
 * locked, and no approval counts for it. */
sl_rc sl_rehearse_expect_audio_locked(struct sl_rehearsal *r, struct sl_err *err);

/* false_answer.c: read the valid answer `from` (a name in the folder), which this trustee gave the
 * editor as a file. Write it to `to` with an altered proof, signed and encrypted again. */
sl_rc sl_rehearse_corrupt_approval_proof(struct sl_rehearsal *r, enum sl_actor trustee,
                                         const char *from, const char *to, struct sl_err *err);

/* raid_rounds.c: restore without a raid, and after each of the first two raids. The results are in
 * r->rounds. */
sl_rc sl_rehearse_restore_after_partial_raids(struct sl_rehearsal *r, struct sl_err *err);
/* Erase every keeper and every copy of the footage, and restore from the parcels. */
sl_rc sl_rehearse_restore_after_total_raid(struct sl_rehearsal *r, struct sl_err *err);

/* parcels.c: the laptop on set packs every roll into parcels, with only its kit. */
sl_rc sl_rehearse_send_parcels(struct sl_rehearsal *r, struct sl_err *err);
/* The editor rebuilds keepers from the parcels. Fails unless everything has arrived. */
sl_rc sl_rehearse_receive_parcels(struct sl_rehearsal *r, struct sl_err *err);

/* results.c: report the results. Returns SL_OK if everything matches, otherwise SL_E_BROKEN with
 * the differences. */
sl_rc sl_rehearse_report_results(const struct sl_rehearsal *r, struct sl_err *err);
/* Returns whether the restore reported the keeper whose data this raid altered. */
bool sl_rehearse_tampering_detected(const struct sl_raid *raid);
/* Format a size such as "412.3 MB", in decimal units, as on camera cards. */
const char *sl_rehearse_format_size(uint64_t bytes, char ret[32]);

/* release.c: a festival receives the film-makers' signers file. Later it receives the film,
 * and then a coerced withdrawal that has no effect. */
sl_rc sl_rehearse_export_signers(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_rehearse_release(struct sl_rehearsal *r, struct sl_err *err);

/* Progress reporting for passes over the card's bytes. `ctx` is the rehearsal. */
void sl_rehearse_start_progress(struct sl_rehearsal *r, const char *task, uint64_t bytes,
                                uint64_t files);
sl_rc sl_rehearse_report_bytes_read(void *ctx, uint64_t bytes, const char *path,
                                    struct sl_err *err);
