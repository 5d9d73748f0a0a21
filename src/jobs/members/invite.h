/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates invitations. An invitation holds what a new machine needs to join a production, encrypted
 * to a person's contact file. Setup creates them for trustees, and the administrator later for
 * others. Any participant can also pass on the data that all share to another participant who lost
 * it.
 */
#pragma once

#include "context/files.h"
#include "context/production.h"
#include "members/resume.h"

struct sl_inviting {
    const struct sl_begun *begun; /* the command that invites */
    const struct sl_vault *vault; /* includes the private keys of the granted lockers */
    struct sl_view founding;      /* salted, as in its stored entry */
    const struct sl_card_file *to;
    const struct sl_secret *share; /* trustees only; else NULL */
    const int *grants;             /* lockers, by index in the vault */
    size_t grant_count;
    const char *out;
    enum sl_invited_as as; /* 0: trustee if there is a share, else member */
    bool handed_on;        /* version 2: the journal, not the setup entry, vouches for the author */
    bool own;              /* to oneself: the keepers' credentials are not reduced */
    bool short_of_room;    /* omit the encrypted locker keys, which the journal also has */
    struct sl_view bundle; /* unencrypted (journal/bundle.h), or empty */
    const struct sl_keeper_info *keepers; /* the vault's, with other addresses; or NULL */
};
/* Writes the signed invitation to `plain`, which must be a fixed buffer in guarded memory. */
sl_rc sl_invitation_plain(const struct sl_inviting *in, struct sl_buf *plain, struct sl_err *err);
/* Reads the salted setup data from its stored entry. *ret points into *plain. */
sl_rc sl_invited_founding(struct sl_journal *j, struct sl_buf *plain, struct sl_view *ret,
                          struct sl_err *err);
/* Returns the kind of invitation for a person with that role. */
static inline enum sl_invited_as sl_invited_as(enum sl_role role)
{
    return role == SL_ROLE_MAKER     ? SL_INVITED_MAKER
           : role == SL_ROLE_TRUSTEE ? SL_INVITED_TRUSTEE
                                     : SL_INVITED_MEMBER;
}

/* Writes the invitation to a new file, and its verification code to `words`. The code is noted in
 * the home first. */
sl_rc sl_invitation_make(struct sl *sl, const struct sl_inviting *in, char words[SL_WORDS_TEXT],
                         struct sl_err *err);

/* Writes the entry for a grant. Its body is secret, and the entry writer encrypts it
 * immediately. */
struct sl_scribe;
sl_rc sl_invited_say_grant(struct sl_scribe *b, const struct sl_vault *v, int locker,
                           const struct sl_card_file *to, struct sl_err *err);
