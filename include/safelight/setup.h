/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a production.
 */
#ifndef SAFELIGHT_SETUP_H
#define SAFELIGHT_SETUP_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_init {
    struct sl_key_location at; /* at.production: alias of the new production */
    /* "alias=URL[,device=..][,operator=..][,country=..]"; URL may be "@FILE": a keeper's
     * invitation, which starts with its address */
    const char *const *keepers;
    size_t keeper_count;
    unsigned need;
    const char *const *lockers;
    size_t locker_count;
    /* name in the administrator's contact file, if the key folder has no identity yet; NULL:
     * "maker" */
    const char *name;
    /* contact files, as "[ALIAS=]FILE"; none: this key folder holds every key itself */
    const char *const *trustees;
    size_t trustee_count;
    unsigned quorum; /* number of trustees who must approve (t) */
    /* "LOCKER=FILE": the locker's key is encrypted to that contact before it is wiped */
    const char *const *grants;
    size_t grant_count;
    /* folder for the invitations; NULL: each goes next to its contact file */
    const char *invitations;
    const char *const *access; /* "NAME=FILE": credentials for keeper NAME ("-": standard input) */
    size_t access_count;
    const char *proxy; /* "socks5h://ADDRESS:PORT", or "@FILE" if it has a password; NULL: none */
    bool one_trustee_unlocks; /* confirms that a quorum of one (t = 1) is intended */
    bool one_arrest_blocks;   /* confirms that a quorum of all trustees (t = m) is intended */
    bool dry_run;
};
struct sl_init_done {
    unsigned invited; /* trustees first, then people with grants */
    struct sl_init_invited {
        char alias[65];
        char out[4097]; /* path of the invitation */
        /* verification code of the contact file; `code` is the invitation's */
        char contact_code[SL_CODE_TEXT];
        char code[SL_CODE_TEXT];
        bool trustee;
    } * invitations;           /* freed by sl_init_done_clear() */
    unsigned quorum, trustees; /* t of m; 0 without trustees */
    /* verification code of this key folder's key, shown to everyone who accepts */
    char admin_code[SL_CODE_TEXT];
};
void sl_init_done_clear(struct sl_init_done *d);
/* Create a production. `done` may be NULL. With trustees, this generates the quorum's secret,
 * splits it into shares, encrypts every locker's key to the quorum and to the people with grants,
 * and wipes the secret and the keys. */
sl_rc sl_init_production(struct sl *sl, const struct sl_init *job, struct sl_init_done *done,
                         struct sl_err *err);

#endif
