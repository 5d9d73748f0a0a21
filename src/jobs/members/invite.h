/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates invitations. An invitation holds what a new machine needs to join a production, encrypted
 * to a person's contact file. Setup creates them for trustees, and the administrator later for
 * others. Any participant can also pass on the data that all share to another participant who lost
 * it.
 */
#pragma once

#include "members/resume.h"
#include "production/production.h"
#include "user_files/files.h"

struct sl_invite_args {
    const struct sl_resume *resume; /* the command that invites */
    const struct sl_vault *vault;   /* includes the private keys of the granted lockers */
    struct sl_view setup_body;      /* salted, as in its stored entry */
    const struct sl_contact_file *to;
    const struct sl_secret *share; /* trustees only; else NULL */
    const int *grants;             /* lockers, by index in the vault */
    size_t grant_count;
    const char *out;
    enum sl_invitation_role role; /* 0: trustee if there is a share, else member */
    bool forwarded;        /* version 2: the journal, not the setup entry, vouches for the author */
    bool to_self;          /* the keepers' credentials are not reduced to read access */
    bool omit_locker_keys; /* saves space; the journal also has the encrypted keys */
    struct sl_view bundle; /* unencrypted (journal/bundle.h), or empty */
    const struct sl_keeper_info *keepers; /* the vault's, with other addresses; or NULL */
};
/* Writes the signed invitation to `plain`, which must be a fixed buffer in guarded memory. */
sl_rc sl_invite_encode(const struct sl_invite_args *args, struct sl_buf *plain, struct sl_err *err);
/* Reads the salted setup data from its stored entry. *ret points into *plain. */
sl_rc sl_invite_read_setup_body(struct sl_journal *j, struct sl_buf *plain, struct sl_view *ret,
                                struct sl_err *err);
/* Returns the kind of invitation for a person with that role. */
static inline enum sl_invitation_role sl_invite_kind_for_role(enum sl_role role)
{
    return role == SL_ROLE_ADMIN     ? SL_INVITED_ADMIN
           : role == SL_ROLE_TRUSTEE ? SL_INVITED_TRUSTEE
                                     : SL_INVITED_MEMBER;
}

/* Writes the invitation to a new file, and its verification code to `code`. The code is noted in
 * the home first. */
sl_rc sl_invite_write_file(struct sl *sl, const struct sl_invite_args *args,
                           char code[SL_CODE_TEXT], struct sl_err *err);

/* Writes the entry for a grant. Its body is secret, and the entry writer encrypts it
 * immediately. */
struct sl_entry_writer;
sl_rc sl_invite_write_grant_entry(struct sl_entry_writer *writer, const struct sl_vault *v,
                                  int locker, const struct sl_contact_file *to, struct sl_err *err);
