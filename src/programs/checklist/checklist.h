/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The checklist of `safelight setup`: it collects people and keepers over days, creates the
 * production, and says what is missing from whom. It runs the ordinary commands to do so.
 * docs/schema/setup.json defines the stable identifiers in the report.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"

#define SL_CHECKLIST_PEOPLE_MAX   32u
#define SL_CHECKLIST_LOCKERS_MAX  16u
#define SL_CHECKLIST_IMPORTED_MAX 128u

enum sl_checklist_action {
    SL_CHECKLIST_SHOW,
    SL_CHECKLIST_START,
    SL_CHECKLIST_SET,
    SL_CHECKLIST_PERSON,
    SL_CHECKLIST_KEEPER,
    SL_CHECKLIST_REMOVE,
    SL_CHECKLIST_TAKE,
    SL_CHECKLIST_CREATE,
    SL_CHECKLIST_MESSAGE,
    SL_CHECKLIST_SENT,
    SL_CHECKLIST_CONFIRM,
    SL_CHECKLIST_DIFFER,
    SL_CHECKLIST_RESTART,
    SL_CHECKLIST_CLOSE,
    /* These are subcommands of `safelight entrust`. */
    SL_CHECKLIST_START_TRUST,
    SL_CHECKLIST_DAILY_KEY,
    SL_CHECKLIST_DEPOSIT,
    SL_CHECKLIST_CHECK_DEPOSIT,
    SL_CHECKLIST_ACTIONS,
};

/* The members are the options of safelight-setup(1). NULL: not given. */
struct sl_checklist_job {
    struct sl_key_location at;
    enum sl_checklist_action action;
    const char *subject; /* the NAME, NAME=PLACE or FILE after the subcommand */
    const char *situation, *role, *language, *lockers, *labels, *access, *proxy;
    const char *owner; /* --for */
    const char *code, *out;
    const unsigned *need, *quorum;
    bool replace;
    bool saved;
    const struct sl_key_folder_make *daily_key; /* its folder and its passphrase */
};

struct sl_checklist_person_row {
    char name[SL_ALIAS_MAX + 1];
    const char *role, *language, *next_step, *file_to_send;
    bool has_contact, confirmed, accepted, answered;
    char contact_name[65], contact_code[SL_CODE_TEXT], invitation_code[SL_CODE_TEXT];
    char request_code[SL_CODE_TEXT], request_locker[SL_ALIAS_MAX + 1];
    unsigned answers;
    char file_name[SL_ALIAS_MAX + 32], numbered_file_name[32];
};

struct sl_checklist_keeper_row {
    char name[SL_ALIAS_MAX + 1], address[1025], labels[257];
    const char *language, *next_step;
    bool remote;
};

struct sl_checklist_trust_report {
    char film[SL_ALIAS_MAX + 1]; /* "": this is an ordinary checklist */
    bool has_daily_key, deposited, has_receipt, saved;
    const char *deposit_missing[3]; /* ends with NULL */
    /* Only SL_CHECKLIST_CHECK_DEPOSIT sets these two. Each name in `readers` ends with a NUL. */
    bool may_destroy;
    struct sl_buf readers;
};

struct sl_checklist_report {
    char production[SL_ALIAS_MAX + 1], previous[SL_ALIAS_MAX + 1];
    const char *situation, *stage;
    unsigned need, quorum, trustees, unconfirmed, accepted, restarts;
    bool need_chosen, quorum_chosen, journal_reachable, home_copied, phrase_saved;
    bool one_trustee_blocks;
    const char *create_missing[5], *kit_missing[3]; /* each ends with NULL */
    char administrator_code[SL_CODE_TEXT];
    unsigned locker_count, person_count, keeper_count, raid_count, imported_count;
    char lockers[SL_CHECKLIST_LOCKERS_MAX][SL_ALIAS_MAX + 1];
    struct sl_checklist_person_row people[SL_CHECKLIST_PEOPLE_MAX];
    struct sl_checklist_keeper_row keepers[SL_KEEPERS_MAX];
    unsigned keepers_in_use; /* not marked as lost */
    unsigned never_counted;  /* built-in disks, where a verdict needs unplugging */
    uint32_t disks;          /* bit i: keeper i is not a server */
    struct sl_status_raid raids[SL_RAIDS_MAX];
    struct {
        const char *kind;
        char name[SL_ALIAS_MAX + 1];
        bool already_known;
    } imported[SL_CHECKLIST_IMPORTED_MAX];
    char message[3072];
    /* With the reason codes "whose-file" and "second-key": what the question is about. */
    const char *file_kind;
    char contact_name[65], name[SL_ALIAS_MAX + 1];
    struct sl_checklist_trust_report trust;
};
void sl_checklist_report_free(struct sl_checklist_report *report);
SL_OWNED(checklist_report)

/* Takes one step, and describes the checklist after it. The caller frees *ret, also after a
 * failure; it then has only what `take` found. */
sl_rc sl_checklist_run(struct sl *sl, const struct sl_checklist_job *job,
                       struct sl_checklist_report **ret, struct sl_err *err);
