/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of a running rehearsal, shared by its steps. In order: work_folder.c creates the
 * folder, before_raid.c the card, and setup.c the people and the production. before_raid.c
 * offloads. raid_rounds.c restores three times, once with nothing lost and once after each of two
 * raids, while unlock.c asks the trustees. results.c reports the results, and release.c releases
 * the film. story.c summarises each step for the user.
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"
#include "context/context.h"
#include "rehearse/message_log.h"
#include "rehearse/raid_tools.h"
#include "rehearse/rehearse.h"
#include "rehearse/snapshot.h"

#define SL_PRETEND_KEEPERS 5u
#define SL_PRETEND_NEED    3u
#define SL_PRETEND_QUORUM  2u                   /* of three trustees */
#define SL_ROUNDS          3u                   /* nothing lost, first raid, second raid */
#define SL_PLACE_PATH_MAX  (SL_PATH_MAX - 512u) /* leaves space for every path below it */

/* Names in the rehearsal's folder. */
#define SL_IN_CARD      "card"
#define SL_IN_SOUND     "sound-card"
#define SL_IN_CAPTURE   "capture" /* the laptop on set: its home and its kit */
#define SL_IN_HOME      SL_IN_CAPTURE "/home"
#define SL_IN_KIT       SL_IN_CAPTURE "/capture.kit"
#define SL_IN_MAKER     "maker"
#define SL_IN_PEOPLE    "people" /* homes of the trustees and of the editor */
/* contact files, invitations, and requests and answers sent as files */
#define SL_IN_LETTERS   "letters"
#define SL_IN_KEEPERS   "keepers"
#define SL_IN_ASIDE     "keepers-aside"
#define SL_PEOPLE_ASIDE "people-aside"
#define SL_ONE_ASIDE    "keeper-aside"
#define SL_IN_FACTS     "facts"
#define SL_IN_BACK      "back"
#define SL_IN_SEIZED    "seized" /* the administrator's home, as seized in the raid */
#define SL_IN_NIGHT     "night"  /* the film that is released */
#define SL_IN_FESTIVAL  "festival"
#define SL_THE_LOCKER   "camera"
#define SL_THE_ROLL     "A001"
#define SL_SHUT_LOCKER  "sound" /* no trustee approves access to this one */
#define SL_SHUT_ROLL    "S001"

enum sl_who { SL_WHO_MAKER, SL_WHO_ANA, SL_WHO_BO, SL_WHO_CY, SL_WHO_EDITOR, SL_WHO_COUNT };
#define SL_TRUSTEES 3u /* SL_WHO_ANA is number 1 */

struct sl_place { /* the rehearsal's own folder */
    int fd;
    bool made;      /* created by the rehearsal, so removed at the end; otherwise only emptied */
    bool links;     /* its file system has hard links */
    bool can_prove; /* reads can bypass the page cache here */
    char path[SL_PLACE_PATH_MAX + 1]; /* absolute */
};

struct sl_in { /* a path inside that folder */
    char path[SL_PATH_MAX];
};

struct sl_raid {          /* one round: what is lost, who approves, and what was restored */
    unsigned wiped[2];    /* keepers, counted from 1; 0: none. Both 0: no raid */
    unsigned liar;        /* the keeper that returns altered data; 0: none */
    enum sl_who yes[2];   /* trustees who approve */
    enum sl_who false_by; /* a trustee who signs a false answer; 0: none */
    bool by_hand;         /* the request and answers travel as files, not through the keepers */
    struct sl_lies lies;
    bool false_named;
    bool done;
    struct sl_restored restored;
    struct sl_facts_verdict facts;
};

struct sl_rehearsal {
    struct sl *sl;
    /* handle for the simulated people's commands; its messages become detail messages */
    struct sl *quiet;
    const struct sl_os *os;
    const struct sl_rehearse *job;
    const struct sl_story_printer *printer; /* NULL: no story */
    struct sl_message_log log;
    struct sl_place place;
    struct sl_home_at at[SL_WHO_COUNT]; /* each person's home */
    struct sl_in homes[SL_WHO_COUNT];
    struct sl_home_at on_set; /* the laptop on set, with its kit */
    struct sl_in home_on_set, kit;
    struct sl_facts card;
    struct sl_verdict verdict;
    struct sl_sight sight;
    unsigned keys_kept;   /* number of age identities in all the people's homes */
    uint64_t keys_on_set; /* number of places on the laptop on set where one of them was found */
    struct sl_raid rounds[SL_ROUNDS];
    struct sl_progress progress;
};

/* work_folder.c: create the rehearsal's folder, and test what its file system supports. SL_E_USAGE:
 * the folder exists and is not empty. */
sl_rc sl_place_make(struct sl_rehearsal *r, struct sl_err *err);
/* Check that there is enough free space to rehearse with such a card. SL_E_SYSTEM: there is not,
 * and the message says how much is needed. */
sl_rc sl_place_check_space(struct sl_rehearsal *r, uint64_t card_bytes, uint64_t card_files,
                           struct sl_err *err);
/* Remove everything the rehearsal made. */
sl_rc sl_place_remove(struct sl_rehearsal *r, struct sl_err *err);
/* Path of a name in the folder. */
struct sl_in sl_place_path(const struct sl_rehearsal *r, const char *name);

/* before_raid.c */
sl_rc sl_act_card(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_act_offload(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_act_look(struct sl_rehearsal *r, struct sl_err *err);

/* setup.c: contact files, invitations, acceptances, and the kit, which must be refused before
 * the acceptances. */
sl_rc sl_act_production(struct sl_rehearsal *r, struct sl_err *err);
/* A person's alias, such as "ana", which is also the name of their home. */
const char *sl_who_alias(enum sl_who who);
/* Fill r->at and r->on_set. The folder's path must already be set. */
void sl_who_at(struct sl_rehearsal *r);

/* unlock.c: returns SL_OK only if this person cannot restore `what`, and the attempt writes
 * nothing. */
sl_rc sl_cannot_read(struct sl_rehearsal *r, enum sl_who who, const char *what, struct sl_err *err);
/* The editor requests SL_THE_LOCKER and unlocks it as this round specifies. One approval must not
 * be enough, and a false answer must be attributed and not counted. */
sl_rc sl_open_it(struct sl_rehearsal *r, struct sl_raid *raid, struct sl_err *err);
/* Check that SL_SHUT_LOCKER stays locked while SL_THE_LOCKER is unlocked: it is listed as locked,
 * and no approval counts for it. */
sl_rc sl_stays_shut(struct sl_rehearsal *r, struct sl_err *err);

/* false_answer.c: read the valid answer `from` (a name in the folder), which this trustee gave the
 * editor as a file. Write it to `to` with an altered proof, signed and encrypted again. */
sl_rc sl_false_answer(struct sl_rehearsal *r, enum sl_who trustee, const char *from, const char *to,
                      struct sl_err *err);

/* raid_rounds.c: restore without a raid, and after each of the two raids. The results are in
 * r->rounds. */
sl_rc sl_act_raids(struct sl_rehearsal *r, struct sl_err *err);

/* results.c: report the results. Returns SL_OK if everything matches, otherwise SL_E_BROKEN with
 * the differences. */
sl_rc sl_act_table(const struct sl_rehearsal *r, struct sl_err *err);
/* Whether the restore reported the keeper whose data this raid altered. */
bool sl_tampering_was_detected(const struct sl_raid *raid);
/* Format a size such as "412.3 MB", in decimal units, as on camera cards. */
const char *sl_bytes_words(uint64_t bytes, char ret[32]);

/* release.c: a festival receives the film-makers' signers file. At the end it receives the film,
 * and then a coerced withdrawal that has no effect. */
sl_rc sl_act_voice(struct sl_rehearsal *r, struct sl_err *err);
sl_rc sl_act_release(struct sl_rehearsal *r, struct sl_err *err);

/* Progress reporting for passes over the card's bytes. `who` is the rehearsal. */
void sl_act_begin(struct sl_rehearsal *r, const char *task, uint64_t bytes, uint64_t files);
sl_rc sl_act_tick(void *who, uint64_t bytes, const char *path, struct sl_err *err);
