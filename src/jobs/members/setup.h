/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State of a production while it is being set up, shared by setup.c (keepers, lockers, entries)
 * and setup_people.c (trustees, shares, initial grants, invitations).
 */
#pragma once

#include "entry_writing/entry_writer.h"
#include "members/identity.h"
#include "members/invite.h"
#include "members/resume.h"
#include "production/production.h"
#include "quorum/quorum.h"
#include "user_files/files.h"

struct grantee { /* a person who is granted lockers at setup */
    struct sl_contact_file contact;
    int lockers[SL_LOCKERS_MAX];
    size_t count;
};

struct setup_run {
    struct sl *sl;
    const struct sl_init *job;
    struct sl_vault *vault;
    struct sl_contact_file *trustees; /* job->trustee_count elements */
    struct grantee *grantees;
    size_t grantee_count;
    struct sl_quorum quorum;
    struct sl_share shares[SL_TRUSTEES_MAX];
    struct sl_buf salted_body; /* salted body of the setup entry, for the journal key */
    uint8_t salted_hash[SL_SHA256_BYTES];
    struct sl_resume resume;       /* the saved progress of this command */
    bool started_before;           /* a setup with this name was started in the home before */
    bool prepared[SL_KEEPERS_MAX]; /* the keeper's folder exists, and its disk may be away */
};
void sl_setup_run_clear(struct setup_run *run); /* wipes the shares */

/* Reads the contact files and validates the quorum t, the number of trustees m, and the people
 * named. Returns SL_E_USAGE, or SL_E_REFUSED if a key appears twice. */
sl_rc sl_setup_read_people(struct setup_run *run, struct sl_err *err);
/* Generates the secret, splits it into shares, and stores the quorum's public block in the vault.
 * Does nothing without trustees. */
sl_rc sl_setup_generate_shares(struct setup_run *run, struct sl_err *err);
/* Encrypts every locker's key to the quorum, and also a test locker, with the administrator's
 * request for it. The production's id must be set. */
sl_rc sl_setup_lock_lockers(struct setup_run *run, struct sl_err *err);
/* Writes every invitation. Invitations from a failed setup are removed first, because they cannot
 * unlock anything. */
sl_rc sl_setup_write_invitations(struct setup_run *run, struct sl_init_done *result,
                                 struct sl_err *err);

/* Allocates the results for all invitations, and fills in what they share: the verification code of
 * the administrator's key. */
sl_rc sl_setup_init_invitation_results(const struct setup_run *run, const struct sl_vault *v,
                                       struct sl_init_done *result, struct sl_err *err);

/* Makes one test write to each keeper, of the kind that a roll makes. Prints a warning for each
 * keeper that rejects it. */
void sl_setup_warn_if_test_uploads_fail(const struct setup_run *run, struct sl_vault *v);

/* Returns whether one objection would block the withdrawal of a released film. */
bool sl_setup_can_one_trustee_block(unsigned quorum, unsigned trustees);

/* ---- setup_resume.c ---- */

/* Hashes this command's arguments, so that a repeated run is recognised. The contact files must
 * have been read. */
void sl_setup_hash_args(struct setup_run *run);
/* Returns SL_E_REFUSED, with the message that this home already has a production of that name. */
sl_rc sl_setup_fail_name_taken(const struct setup_run *run, struct sl_err *err);
/* Does the same, unless the same command created the production and did not finish. In that case it
 * finishes: pending entries are sent, and the invitations are shown. */
sl_rc sl_setup_resume(struct setup_run *run, struct sl_init_done *result, struct sl_err *err);
/* Discards the spooled entries that a failed setup left for the folders that this setup reuses.
 * Call it before this setup spools its first entry. */
sl_rc sl_setup_discard_old_spool(const struct setup_run *run, struct sl_home *home,
                                 struct sl_err *err);
