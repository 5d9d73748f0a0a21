/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Invites members and trustees, and accepts invitations.
 */
#ifndef SAFELIGHT_INVITATIONS_H
#define SAFELIGHT_INVITATIONS_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_invite {
    /* the administrator's key folder; any member's, to invite an existing member again */
    struct sl_key_location at;
    /* contact file, as "[ALIAS=]FILE"; default ALIAS: the file name without ".card" */
    const char *contact;
    const char *const *grants; /* lockers that are unlocked on this machine */
    size_t grant_count;
    const char *out; /* NULL: the contact file's path with ".invite" instead of ".card" */
    /* invite oneself, with all that this key folder has, including a trustee's share. Needs `out`
     * and no contact file. Only this person's recovery phrase decrypts it, so a friend can keep
     * it */
    bool me;
};
struct sl_invited {
    char out[4097];
    char alias[65];
    char contact_code[SL_CODE_TEXT]; /* verification code of the contact file */
    char code[SL_CODE_TEXT]; /* verification code of the invitation, also shown on acceptance */
    /* verification code of this key folder's key, also shown on acceptance */
    char admin_code[SL_CODE_TEXT];
    /* an existing member, who gets only what all members have: no locker, no share */
    bool handed_on;
};
/* Invite a person. Only the administrator can invite someone new. Any member can invite an existing
 * member who has lost their key folder; that invitation holds only what all members have, and
 * grants no locker. */
sl_rc sl_invite_person(struct sl *sl, const struct sl_invite *job, struct sl_invited *ret,
                       struct sl_err *err);

struct sl_accepted;
struct sl_accept {
    /* at.production: its name in this key folder; NULL: "film", "film-2", ... */
    struct sl_key_location at;
    const char *invitation; /* file */
    /* true for "trustee accept"; an invitation of the other kind gives SL_E_USAGE with an
     * explanation */
    bool trustee;
    const char *proxy; /* this key folder's network proxy, as in struct sl_init */
    const char *out;   /* trustee: write the acknowledgement to this file, and contact no keeper */
    /* Called after the invitation is validated, before anything is stored or any keeper is
     * contacted, so that its verification code can be compared. SL_OK continues; any other code
     * stops the operation and is returned. NULL: continue. */
    sl_rc (*confirm)(void *ctx, const struct sl_accepted *shown, struct sl_err *err);
    void *ctx;
};
struct sl_accepted {
    char production[65];     /* its name in this key folder */
    char code[SL_CODE_TEXT]; /* verification code of the invitation */
    /* verification code of the key of the administrator who signed it */
    char admin_code[SL_CODE_TEXT];
    bool again; /* already accepted in this key folder; the acknowledgement is made again */
    unsigned number, need, trustees; /* for a trustee: their number, t and m */
    unsigned lockers, granted;
    bool trustee;   /* if `number` is 0, the share has not arrived */
    bool by_motion; /* appointed by a motion as a replacement; the old trustees deal the share */
    char trustee_names[480]; /* "ana, bo and cy"; "": none */
    bool replaced;  /* the original trustees were replaced, and this person may have been one */
    bool handed_on; /* issued by a member; `admin_code` is then for that member's key */
    unsigned keepers, answered; /* with handed_on: the original keepers, and how many answered */
    bool revoked;               /* this person's key is revoked; set only for a recovery record */
};
/* Accept an invitation. A trustee's share is checked against the commitments and stored; the
 * trustee's answer for the test locker is the signed acknowledgement. SL_E_REFUSED: the invitation
 * is for someone else, the administrator dealt an invalid share, or the journal contradicts it (the
 * message says so). Nothing is stored in that case. SL_E_RETRY with ret->production set: it is
 * accepted, but the acknowledgement has not reached any keeper.
 *
 * For an invitation issued by a member, the membership is first checked in the journal. If no
 * keeper answers, the result is SL_E_RETRY without ret->production.
 *
 * A trustee appointed by a motion (motions.h) gets the share from the pieces that the old trustees
 * dealt. If one has not dealt yet, the result is SL_E_RETRY with ret->production set and number 0.
 * To fetch the share for an invitation accepted earlier, set job->invitation to NULL.
 *
 * Unless `mail` is NULL, the invitation is checked against that journal file (mail.h), which is
 * then opened. The same person must have made both, so that one verification code covers them. */
sl_rc sl_accept_invitation(struct sl *sl, const struct sl_accept *job, const char *mail,
                           struct sl_accepted *ret, struct sl_err *err);

/* Check a trustee's share against the commitments again, without revealing anything. */
sl_rc sl_share_verify(struct sl *sl, const struct sl_key_location *at, struct sl_accepted *ret,
                      struct sl_err *err);

/* sl_import_acknowledgements() imports, in the administrator's key folder, acknowledgements that
 * were delivered as files. ret[i] is the result for files[i], with the trustee's alias. */
struct sl_ack_imported {
    char alias[65];
    bool known;       /* the journal already had all of its contents */
    bool accepted;    /* it says that the trustee accepts */
    bool signing_key; /* it names the trustee's key for signing texts (signers.h) */
};
sl_rc sl_import_acknowledgements(struct sl *sl, const struct sl_key_location *at,
                                 const char *const *files, size_t count,
                                 struct sl_ack_imported *ret, struct sl_err *err);

#endif
