/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Making an invitation: what a bare machine needs to take part, sealed to a card. Foundings make
 * them for trustees, the maker later for others; and everybody hands on what all have, to a person
 * of the film who lost it.
 */
#pragma once

#include "desk/files.h"
#include "desk/vault.h"
#include "people/begun.h"

struct sl_inviting {
    const struct sl_begun *begun; /* the command that invites */
    const struct sl_vault *vault; /* with the identities of the lockers that are granted */
    struct sl_view founding;      /* salted, as in its slip */
    const struct sl_card_file *to;
    const struct sl_secret *share; /* trustees only; else NULL */
    const int *grants;             /* lockers, by place in the vault */
    size_t grant_count;
    const char *out;
    enum sl_invited_as as; /* 0: a trustee with a share, a member without */
    bool handed_on;        /* version 2: the journal vouches for the writer, not the founding */
    bool own;              /* to oneself: the keepers' words stay as they are */
    bool short_of_room;    /* sealed lockers are left out: the journal has them, too */
};
/* Its bytes, signed, into guarded memory that the caller lends: `plain` is a fixed buffer there. */
sl_rc sl_invitation_plain(const struct sl_inviting *in, struct sl_buf *plain, struct sl_err *err);
/* The salted founding, out of its own slip; *ret points into *plain. */
sl_rc sl_invited_founding(struct sl_journal *j, struct sl_buf *plain, struct sl_view *ret,
                          struct sl_err *err);
/* As what whoever has that role takes part. */
static inline enum sl_invited_as sl_invited_as(enum sl_role role)
{
    return role == SL_ROLE_MAKER     ? SL_INVITED_MAKER
           : role == SL_ROLE_TRUSTEE ? SL_INVITED_TRUSTEE
                                     : SL_INVITED_MEMBER;
}

/* Write the invitation to a new file; its six words into `words`, and into the home before. */
sl_rc sl_invitation_make(struct sl *sl, const struct sl_inviting *in, char words[SL_WORDS_TEXT],
                         struct sl_err *err);

/* The entry of a grant. Its body is secret and sealed by the scribe at once. */
struct sl_scribe;
sl_rc sl_invited_say_grant(struct sl_scribe *b, const struct sl_vault *v, int locker,
                           const struct sl_card_file *to, struct sl_err *err);
