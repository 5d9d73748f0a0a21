/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one `safelight setup` command, and the steps that run.c puts together.
 */
#pragma once

#include "base/message.h"
#include "checklist/list.h"
#include "members/identity.h"
#include "members/invitee.h"
#include "production/production.h"
#include "user_files/files.h"

struct sl_checklist_cmd {
    struct sl *sl;
    const struct sl_checklist_job *job;
    struct sl_checklist_report *report;
    struct sl_key_location at; /* the job's, with the list's production */
    struct sl_home *home;
    struct sl_identity me;
    struct sl_fd lock;
    struct sl_checklist *list;
    uint8_t saved_tag[SL_SHA256_BYTES]; /* authentication tag of the list on disk */
    struct sl_production prod;          /* once the production exists */
    struct sl_journal *journal;         /* NULL: not loaded, or no keeper answered */
};

typedef sl_rc sl_checklist_step(struct sl_checklist_cmd *cmd, struct sl_err *err);

/* ---- run.c ---- */

sl_rc sl_checklist_fail_exists(struct sl_err *err);

/* ---- storage.c ---- */

sl_checklist_step sl_checklist_load;
/* Stores the list, and then makes the production's hold (which blocks its use) and the home's other
 * files agree with it. */
sl_checklist_step sl_checklist_commit;
sl_checklist_step sl_checklist_delete;
struct sl_checklist_file_names {
    char contact[SL_ID_TEXT + 8];    /* exists only in memory */
    char invitation[SL_ID_TEXT + 8]; /* in the home's setup folder */
    char path[SL_PATH_MAX + 64];     /* of the invitation */
};
struct sl_checklist_file_names sl_checklist_file_names_of(const struct sl_checklist_cmd *cmd,
                                                          const struct sl_checklist_person *person);

/* ---- rows.c ---- */

sl_checklist_step sl_checklist_new_with_defaults, sl_checklist_change_settings,
    sl_checklist_add_person, sl_checklist_remove_row;
/* Returns NULL if no person has that name. */
struct sl_checklist_person *sl_checklist_find_person(struct sl_checklist *list, const char *name);
/* Returns NULL if no keeper has that name. */
struct sl_checklist_keeper *sl_checklist_find_keeper(struct sl_checklist *list, const char *name);
struct sl_checklist_person *sl_checklist_find_key_owner(struct sl_checklist *list,
                                                        const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
sl_rc sl_checklist_fail_no_row(const char *name, struct sl_err *err);
bool sl_checklist_names_alike(const char *a, const char *b);
sl_rc sl_checklist_check_new_name(struct sl_checklist *list, const char *name, struct sl_err *err);
sl_rc sl_checklist_parse_language(const char *given, enum sl_checklist_language *ret,
                                  struct sl_err *err);
sl_rc sl_checklist_check_not_created(const struct sl_checklist *list, struct sl_err *err);

/* ---- keepers.c ---- */

#define SL_CHECKLIST_SPEC_BYTES (SL_ALIAS_MAX + SL_KEEPER_URL_MAX + 2 * SL_KEEPER_LABELS_MAX + 8u)
sl_checklist_step sl_checklist_set_keeper;
sl_rc sl_checklist_import_keeper_invitation(struct sl_checklist_cmd *cmd, struct sl_view invitation,
                                            struct sl_err *err);
/* Fills in the report's raids, and the number of keepers needed to restore. */
sl_checklist_step sl_checklist_assess_raids;

/* ---- create.c ---- */

sl_checklist_step sl_checklist_create_production;
/* Opens the list's production if it exists, also after an interrupted
 * sl_checklist_create_production(). */
sl_checklist_step sl_checklist_open_production;

/* ---- journal.c ---- */

/* Notes acceptances, kits and revocations. It is no failure if no keeper answers. */
sl_checklist_step sl_checklist_update_from_journal;
/* Invites the editors whose contact files are here. Without trustees, grants them the lockers once
 * they are confirmed. */
sl_checklist_step sl_checklist_admit_editors;
sl_rc sl_checklist_revoke_editor(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                                 struct sl_err *err);

/* ---- calls.c ---- */

sl_checklist_step sl_checklist_confirm_code, sl_checklist_mark_compromised,
    sl_checklist_restart_with_new_production;
/* SL_E_REFUSED: it is a verification code, but not the `expected` one. The caller words that. */
sl_rc sl_checklist_compare_code(const char *typed, const char *expected, struct sl_err *err);
sl_rc sl_checklist_check_not_compromised(const struct sl_checklist *list, struct sl_err *err);

/* ---- take.c, take_contact.c, take_answers.c ---- */

sl_checklist_step sl_checklist_import_file;
void sl_checklist_add_import_to_report(struct sl_checklist_cmd *cmd, const char *kind,
                                       const char *name, bool already_known);
sl_rc sl_checklist_fail_unknown_sender(struct sl_checklist_cmd *cmd, const char *kind,
                                       struct sl_err *err);
sl_rc sl_checklist_fail_damaged_file(struct sl_err *err);
sl_rc sl_checklist_fail_foreign_file(struct sl_err *err);
/* `is_only_contact_in_file` is true if the imported file has no other contact file. */
sl_rc sl_checklist_import_contact(struct sl_checklist_cmd *cmd, struct sl_view bytes,
                                  bool is_only_contact_in_file, struct sl_err *err);
sl_rc sl_checklist_import_request(struct sl_checklist_cmd *cmd, struct sl_view bytes,
                                  struct sl_err *err);
sl_rc sl_checklist_import_replies(struct sl_checklist_cmd *cmd, const struct sl_buf *texts,
                                  size_t count, struct sl_err *err);
/* A request has become ready for the trustees, so each of them is to be asked. */
void sl_checklist_reset_trustee_answers(struct sl_checklist *list);

/* ---- next_step.c ---- */

/* Counts of the trustees. */
struct sl_checklist_tally {
    unsigned total, quorum, confirmed, accepted, answered;
    unsigned verified; /* confirmed and accepted */
};
struct sl_checklist_tally sl_checklist_count_trustees(const struct sl_checklist *list);
/* Returns whether enough trustees have confirmed their codes on a call to make it safe to encrypt
 * to this production. */
bool sl_checklist_enough_trustees_confirmed(const struct sl_checklist *list);
/* Returns whether this is an editor whose request goes to the trustees. */
bool sl_checklist_can_forward_request(const struct sl_checklist_cmd *cmd,
                                      const struct sl_checklist_person *person);
bool sl_checklist_can_forward_any_request(const struct sl_checklist_cmd *cmd);
const char *sl_checklist_person_next_step(const struct sl_checklist_cmd *cmd,
                                          const struct sl_checklist_person *person);
const char *sl_checklist_keeper_next_step(const struct sl_checklist_keeper *k);
enum sl_outgoing_file {
    SL_OUTGOING_NONE,
    SL_OUTGOING_TRUSTEE_PAGE,
    SL_OUTGOING_APP,
    SL_OUTGOING_INVITATION,
    SL_OUTGOING_REQUEST,
    SL_OUTGOING_ANSWERS,
    SL_OUTGOING_KIT,
    SL_OUTGOING_DEPOSIT,
};
/* Returns the file that this person is to be sent, or was sent last. */
enum sl_outgoing_file sl_checklist_file_to_send(const struct sl_checklist_cmd *cmd,
                                                const struct sl_checklist_person *person);

/* ---- trust.c ---- */

sl_checklist_step sl_checklist_new_trust, sl_checklist_make_daily_key, sl_checklist_deposit_key,
    sl_checklist_check_deposit;
/* A trust has no keepers, lockers or crew to choose, and only one editor. */
sl_checklist_step sl_checklist_refuse_if_trust;
/* Returns NULL if the list has no editor. */
const struct sl_checklist_person *sl_checklist_find_deputy(const struct sl_checklist *list);
bool sl_checklist_is_deposited(const struct sl_checklist *list);
sl_rc sl_checklist_write_deposit_file(struct sl_checklist_cmd *cmd, struct sl_view answers,
                                      struct sl_err *err);
void sl_checklist_describe_trust(const struct sl_checklist *list,
                                 struct sl_checklist_trust_report *ret);

/* ---- send.c, report.c ---- */

sl_checklist_step sl_checklist_write_message, sl_checklist_mark_sent;
sl_checklist_step sl_checklist_fill_report;
