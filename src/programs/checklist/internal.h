/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one `safelight setup` command, and the steps that run.c puts together.
 */
#pragma once

#include "base/message.h"
#include "checklist/list.h"
#include "context/files.h"
#include "context/production.h"
#include "members/identity.h"

struct sl_setup {
    struct sl *sl;
    const struct sl_setup_job *job;
    struct sl_setup_report *report;
    struct sl_home_at at; /* the job's, with the list's production */
    struct sl_home *home;
    struct sl_person_here me;
    struct sl_fd lock;
    struct sl_list *list;
    uint8_t saved[SL_SHA256_BYTES]; /* authentication tag of the list on disk */
    struct sl_vault_open open;      /* once the production exists */
    struct sl_journal *journal;     /* NULL: not loaded, or no keeper answered */
};

typedef sl_rc sl_setup_step(struct sl_setup *s, struct sl_err *err);

/* ---- storage.c ---- */

sl_setup_step sl_setup_load;
/* Stores the list, and then makes the hold and the home's other files agree with it. */
sl_setup_step sl_setup_save;
sl_setup_step sl_setup_delete;
struct sl_setup_file {
    char contact[SL_FOLDER_TEXT + 8];    /* exists only in memory */
    char invitation[SL_FOLDER_TEXT + 8]; /* in the home's setup folder */
    char path[SL_PATH_MAX + 64];         /* of the invitation */
};
struct sl_setup_file sl_setup_file_of(const struct sl_setup *s, const struct sl_list_person *p);

/* ---- rows.c ---- */

sl_setup_step sl_setup_start, sl_setup_set, sl_setup_add_person, sl_setup_remove;
struct sl_list_person *sl_list_person(struct sl_list *l, const char *name); /* or NULL */
struct sl_list_keeper *sl_list_keeper(struct sl_list *l, const char *name); /* or NULL */
struct sl_list_person *sl_list_owner(struct sl_list *l, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
sl_rc sl_setup_no_such_row(const char *name, struct sl_err *err);
bool sl_setup_names_alike(const char *a, const char *b);
/* Writes "name-2", with the name shortened if necessary. */
void sl_setup_numbered_name(const char *name, unsigned number, char ret[SL_ALIAS_MAX + 1]);
sl_rc sl_setup_check_new_name(struct sl_list *l, const char *name, struct sl_err *err);
sl_rc sl_setup_read_language(const char *given, enum sl_list_language *ret, struct sl_err *err);
sl_rc sl_setup_check_not_created(const struct sl_list *l, struct sl_err *err);

/* ---- keepers.c ---- */

#define SL_SETUP_SPEC_BYTES (SL_ALIAS_MAX + SL_KEEPER_URL_MAX + 2 * SL_KEEPER_LABELS_MAX + 8u)
sl_setup_step sl_setup_add_keeper;
sl_rc sl_setup_take_keeper(struct sl_setup *s, struct sl_view invitation, struct sl_err *err);
/* Fills in the report's raids, and k. */
sl_setup_step sl_setup_assess_raids;

/* ---- create.c ---- */

sl_setup_step sl_setup_create;
/* Opens the list's production if it exists, also after an interrupted sl_setup_create(). */
sl_setup_step sl_setup_open_production;
/* Appends a person's contact file as text. */
sl_rc sl_setup_contact_text(const struct sl_list_person *p, struct sl_buf *ret, struct sl_err *err);

/* ---- journal.c ---- */

/* Notes acceptances, kits and revocations. It is no failure if no keeper answers. */
sl_setup_step sl_setup_read_journal;
/* Invites the editors whose contact files are here. Without trustees, grants them the lockers once
 * they are confirmed. */
sl_setup_step sl_setup_admit_editors;
sl_rc sl_setup_revoke_editor(struct sl_setup *s, struct sl_list_person *p, struct sl_err *err);

/* ---- calls.c ---- */

sl_setup_step sl_setup_confirm, sl_setup_differ, sl_setup_restart;
sl_rc sl_setup_check_not_compromised(const struct sl_list *l, struct sl_err *err);

/* ---- take.c, take_contact.c, take_answers.c ---- */

sl_setup_step sl_setup_take;
void sl_setup_note_taken(struct sl_setup *s, const char *kind, const char *name, bool again);
sl_rc sl_setup_whose_file(struct sl_setup *s, const char *kind, struct sl_err *err);
sl_rc sl_setup_damaged(struct sl_err *err);
sl_rc sl_setup_foreign(struct sl_err *err);
/* `alone`: the file has no other contact file. */
sl_rc sl_setup_take_contact(struct sl_setup *s, struct sl_view bytes, bool alone,
                            struct sl_err *err);
sl_rc sl_setup_take_request(struct sl_setup *s, struct sl_view bytes, struct sl_err *err);
sl_rc sl_setup_take_answers(struct sl_setup *s, const struct sl_buf *texts, size_t count,
                            struct sl_err *err);
/* A request has become ready for the trustees, so each of them is to be asked. */
void sl_list_ask_trustees_again(struct sl_list *l);

/* ---- next_step.c ---- */

struct sl_list_tally { /* of the trustees */
    unsigned all, quorum, confirmed, accepted, answered;
    unsigned proved; /* confirmed and accepted */
};
struct sl_list_tally sl_list_tally(const struct sl_list *l);
/* Returns whether enough calls were made to encrypt to this production. */
bool sl_list_calls_suffice(const struct sl_list *l);
/* Returns whether this is an editor whose request goes to the trustees. */
bool sl_setup_request_is_ready(const struct sl_setup *s, const struct sl_list_person *p);
bool sl_setup_any_request_is_ready(const struct sl_setup *s);
const char *sl_setup_next_for(const struct sl_setup *s, const struct sl_list_person *p);
const char *sl_setup_next_for_keeper(const struct sl_list_keeper *k);
enum sl_setup_parcel {
    SL_PARCEL_NONE,
    SL_PARCEL_TRUSTEE_PAGE,
    SL_PARCEL_APP,
    SL_PARCEL_INVITATION,
    SL_PARCEL_REQUEST,
    SL_PARCEL_ANSWERS,
    SL_PARCEL_KIT,
};
/* Returns the file that this person is to be sent, or was sent last. */
enum sl_setup_parcel sl_setup_parcel_for(const struct sl_setup *s, const struct sl_list_person *p);

/* ---- send.c, report.c ---- */

sl_setup_step sl_setup_message, sl_setup_sent;
sl_setup_step sl_setup_describe;
