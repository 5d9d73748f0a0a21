/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists, creates, grants and locks lockers.
 */
#ifndef SAFELIGHT_LOCKERS_H
#define SAFELIGHT_LOCKERS_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

enum sl_locker_state {
    SL_LOCKER_LOCKED,   /* locked: this key folder cannot read it */
    SL_LOCKER_GRANTED,  /* granted to this person */
    SL_LOCKER_UNLOCKED, /* a quorum unlocked it for this person */
    SL_LOCKER_HELD,     /* a production without trustees: this key folder holds the key */
};
struct sl_locker_line {
    const char *alias;
    const char *recipient; /* "age1..." */
    uint32_t epoch;
    enum sl_locker_state state;
    bool quorum;       /* its key is encrypted to the trustees */
    bool later;        /* it was created after setup */
    bool untrusted;    /* `motion settle` cancelled its entry; it can still be unlocked and read */
    bool writable;     /* this key folder can offload to it */
    bool waiting;      /* it becomes writable once a keeper has its encrypted key */
    const char *first; /* for a replacement: the first locker of its chain; otherwise NULL */
    const char *replaced_by; /* its newest replacement, or NULL */
    bool paused;             /* a replacement of it, or by it, is undecided: no kit or page */
    /* The administrator to call before sl_locker_confirm_replacement(), or NULL if that is not
     * due. */
    const char *confirm_with;
};
typedef sl_rc sl_locker_each(void *ctx, const struct sl_locker_line *line, struct sl_err *err);
sl_rc sl_locker_list(struct sl *sl, const struct sl_key_location *at, sl_locker_each *each,
                     void *ctx, struct sl_err *err);

/* Create a locker after setup. Only the administrator can. Set exactly one of the two names. */
struct sl_locker_new {
    struct sl_key_location at;
    const char *name;
    const char *instead_of; /* the locker to replace: "camera" gets the replacement "camera-2" */
};
struct sl_locker_made {
    char name[65];
    char instead_of[65]; /* the locker that it replaces, or "" */
    char first[65];      /* the name under which kits store it */
    bool trustees;       /* it takes the trustees to unlock it */
    bool again;          /* this key folder had it already, and created nothing */
    bool ready;          /* kits can be made for it */
    /* Of the keepers that are not marked lost: how many have its encrypted key, how many lack it or
     * did not answer, and their sum. */
    unsigned verified, missing, keepers;
};
/* Running it again continues, and creates nothing twice. Reason codes (err->kind):
 * "locker-unproved" with SL_E_RETRY: no keeper has the locker yet, and *ret is filled;
 * "name-taken" and "locker-limit" with SL_E_REFUSED. */
sl_rc sl_new_locker(struct sl *sl, const struct sl_locker_new *job, struct sl_locker_made *ret,
                    struct sl_err *err);

/* For a member who holds the key of a replacement, and has heard from the administrator that they
 * created it: write to it from now on. Reason codes: "not-writable" with SL_E_REFUSED, and
 * "locker-unproved" with SL_E_RETRY. */
sl_rc sl_locker_confirm_replacement(struct sl *sl, const struct sl_key_location *at,
                                    const char *name, struct sl_err *err);

/* Grant a locker: encrypt its key to someone's contact file. SL_E_REFUSED: the locker is locked in
 * this key folder. */
struct sl_grant {
    struct sl_key_location at;
    const char *locker;
    const char *contact; /* contact file of a person who is already invited, as "[ALIAS=]FILE" */
};
struct sl_granted {
    char alias[65];
    char code[SL_CODE_TEXT]; /* verification code of the contact file */
};
sl_rc sl_grant_locker(struct sl *sl, const struct sl_grant *job, struct sl_granted *ret,
                      struct sl_err *err);

/* sl_close_locker() deletes a locker's key, and the keys of the requests for it, from this machine.
 * The locker stays locked until sl_unlock_locker(). The still_* members report what this key folder
 * cannot undo: the journal, at every keeper, holds a copy of the locker's key that this person's
 * key can decrypt. */
struct sl_closed_locker {
    bool was_unlocked;
    /* requests deleted with it; answers to them unlock nothing in this key folder */
    unsigned requests;
    bool unknown;        /* no keeper answered, so the following are unknown */
    bool still_granted;  /* to this person */
    bool still_answered; /* trustees answered an old-format request, which has no key of its own */
    bool still_asked;    /* such a request is pending, and its answers would have the same effect */
};
sl_rc sl_close_locker(struct sl *sl, const struct sl_key_location *at, const char *locker,
                      struct sl_closed_locker *ret, struct sl_err *err);

#endif
