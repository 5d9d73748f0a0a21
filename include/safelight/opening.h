/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: access to lockers. Covers grants, requests to unlock a locker, and the trustees'
 * answers. Include <safelight.h>, not this file.
 */
#ifndef SAFELIGHT_OPENING_H
#define SAFELIGHT_OPENING_H

#include <safelight.h>

/* ---- lockers ---- */
enum sl_locker_state {
    SL_LOCKER_SHUT,    /* locked: this home cannot read it */
    SL_LOCKER_GRANTED, /* granted to this person */
    SL_LOCKER_OPENED,  /* a quorum unlocked it for this person */
    SL_LOCKER_HELD,    /* a production without trustees: this home holds the key */
};
struct sl_locker_line {
    const char *alias;
    const char *recipient; /* "age1..." */
    uint32_t epoch;
    enum sl_locker_state state;
    bool quorum;       /* its key is encrypted to the trustees */
    bool later;        /* it was created after setup */
    bool untrusted;    /* `motion settle` cancelled its entry; it can still be unlocked and read */
    bool writable;     /* this home can offload to it */
    bool waiting;      /* it becomes writable once a keeper has its encrypted key */
    const char *first; /* for a replacement: the first locker of its chain; otherwise NULL */
    const char *replaced_by; /* its newest replacement, or NULL */
    bool paused;             /* a replacement of it, or by it, is undecided: no kit or page */
    /* The administrator to call before sl_locker_confirm_replacement(), or NULL if that is not
     * due. */
    const char *confirm_with;
};
typedef sl_rc sl_locker_each(void *who, const struct sl_locker_line *line, struct sl_err *err);
sl_rc sl_locker_list(struct sl *sl, const struct sl_home_at *at, sl_locker_each *each, void *who,
                     struct sl_err *err);

/* Create a locker after setup. Only the administrator can. Set exactly one of the two names. */
struct sl_locker_new {
    struct sl_home_at at;
    const char *name;
    const char *instead_of; /* the locker to replace: "camera" gets the replacement "camera-2" */
};
struct sl_locker_made {
    char name[65];
    char instead_of[65]; /* the locker that it replaces, or "" */
    char first[65];      /* the name under which kits store it */
    bool trustees;       /* it takes the trustees to unlock it */
    bool again;          /* this home had it already, and created nothing */
    bool ready;          /* kits can be made for it */
    /* Of the keepers that are not marked lost: how many have its encrypted key, how many lack it or
     * did not answer, and their sum. */
    unsigned proved, missing, keepers;
};
/* Running it again continues, and creates nothing twice. Reason codes (err->kind):
 * "locker-unproved" with SL_E_RETRY: no keeper has the locker yet, and *ret is filled;
 * "name-taken" and "locker-limit" with SL_E_REFUSED. */
sl_rc sl_new_locker(struct sl *sl, const struct sl_locker_new *job, struct sl_locker_made *ret,
                    struct sl_err *err);

/* For a member who holds the key of a replacement, and has heard from the administrator that they
 * created it: write to it from now on. Reason codes: "not-writable" with SL_E_REFUSED, and
 * "locker-unproved" with SL_E_RETRY. */
sl_rc sl_locker_confirm_replacement(struct sl *sl, const struct sl_home_at *at, const char *name,
                                    struct sl_err *err);

/* Grant a locker: encrypt its key to someone's contact file. SL_E_REFUSED: the locker is locked in
 * this home. */
struct sl_grant {
    struct sl_home_at at;
    const char *locker;
    const char *card; /* contact file of a person who is already invited, as "[ALIAS=]FILE" */
};
struct sl_granted {
    char alias[65];
    char words[SL_WORDS_TEXT]; /* verification code of the contact file */
};
sl_rc sl_grant_locker(struct sl *sl, const struct sl_grant *job, struct sl_granted *ret,
                      struct sl_err *err);

/* sl_close_locker() deletes a locker's key, and the keys of the requests for it, from this machine.
 * The locker stays locked until sl_open_locker(). The still_* members report what this home cannot
 * undo: the journal, at every keeper, holds a copy of the locker's key that this person's key can
 * decrypt. */
struct sl_closed_locker {
    bool was_open;
    unsigned requests;   /* requests deleted with it; answers to them unlock nothing in this home */
    bool unknown;        /* no keeper answered, so the following are unknown */
    bool still_granted;  /* to this person */
    bool still_answered; /* trustees answered an old-format request, which has no key of its own */
    bool still_asked;    /* such a request is pending, and its answers would have the same effect */
};
sl_rc sl_close_locker(struct sl *sl, const struct sl_home_at *at, const char *locker,
                      struct sl_closed_locker *ret, struct sl_err *err);

/* ---- unlocking ---- */
#define SL_REQUEST_ID_TEXT 65u /* the hash of a request: 64 hex digits and NUL */
#define SL_REQUEST_ID_SHOW 16  /* number of digits that users read and type */
#define SL_EXPIRES_DAYS    30u /* default lifetime of a request */
struct sl_open {
    struct sl_home_at at;
    const char *locker;
    const char *reason;    /* makes a request; 1 to 600 bytes. NULL: only collect answers */
    unsigned expires_days; /* 0: never */
    const char *out;       /* write the request to this text file instead of to the keepers */
    const char *const *in; /* text files with answers; no keeper is needed then */
    size_t in_count;
    bool again; /* make a new request even if one is pending */
    /* read the reason from this file, however it was saved; "-": standard input */
    const char *reason_file;
};
struct sl_trustee_said {
    char alias[65];
    bool yes, no, lied; /* all false: no answer yet */
};
struct sl_opening {
    bool open;                        /* this home can read the locker */
    bool was_open;                    /* it was already unlocked, so no request was made */
    bool asked;                       /* this run made a request */
    char request[SL_REQUEST_ID_TEXT]; /* the newest pending request, or "" */
    /* its verification code, to compare aloud if it is delivered as a file */
    char words[SL_WORDS_TEXT];
    unsigned need, yes, no, lied;
    unsigned trustee_count;
    struct sl_trustee_said trustees[16];
};
/* Ask the trustees to unlock a locker, or collect their answers. SL_OK: it is unlocked, or the
 * request was made. SL_E_RETRY: answers are missing, and *ret says whose. SL_E_USAGE, with
 * err->kind "no-reason": there is no request yet, and no reason was given. */
sl_rc sl_open_locker(struct sl *sl, const struct sl_open *job, struct sl_opening *ret,
                     struct sl_err *err);

/* ---- the trustee's side ---- */
struct sl_request_line {
    char id[SL_REQUEST_ID_TEXT];
    char who[65];       /* the requester's alias; "" if this home does not know the key */
    unsigned namesakes; /* other keys with the same or a similar-looking name */
    /* with namesakes: when this key was named, according to the administrator's entry */
    int64_t named;
    char words[SL_WORDS_TEXT]; /* the request's verification code, as the requester sees it */
    bool revoked; /* the requester's key is revoked, so the request cannot be approved */
    const char *locker;
    const char *reason; /* not escaped */
    uint32_t epoch;
    int64_t claimed, expires; /* seconds since 1970; expires 0: never */
    bool expired;             /* by this machine's clock */
    bool answered; /* this trustee has answered; the next two say how, if this home knows */
    bool said_yes, said_no;
    unsigned others; /* other requests for this locker and epoch */
    unsigned need, trustees;
    const char *production; /* its name in this home; set only in listings */
    unsigned sent;          /* number of requests by this requester; set only in listings */
};
/* What a request would unlock. The requester cannot choose any of these values. */
struct sl_request_subject {
    bool later;        /* a locker that was created after the production was set up */
    bool from_request; /* its key came with the request, so the journal's warnings may be missing */
    bool statement;    /* a statement; the following members are about its author */
    char author[65];   /* alias; "": not known */
    char author_words[SL_WORDS_TEXT]; /* verification code of the author's key; "": not known */
    bool name_signed;   /* the statement itself names the author; otherwise only the journal does */
    bool disputed;      /* several keys claim it, or its author was renamed: `author` is "" */
    bool revoked;       /* the author's key was revoked; also for an untrusted later locker */
    unsigned namesakes; /* as in sl_request_line, for the author */
    int64_t named;
    int64_t written; /* the day that the author signed, seconds since 1970; 0: not stated */
};
typedef sl_rc sl_request_subject_each(void *who, const struct sl_request_line *line,
                                      const struct sl_request_subject *subject, struct sl_err *err);
struct sl_text_line; /* voice.h */
typedef sl_rc sl_text_each(void *who, const struct sl_text_line *line, struct sl_err *err);
struct sl_order_shown; /* order.h */
typedef sl_rc sl_order_each(void *who, const struct sl_order_shown *line, struct sl_err *err);

#define SL_ASKED_NEWEST 8u
struct sl_asked_job {
    struct sl_home_at at; /* if it names no production: all those in the home */
    /* List only SL_ASKED_NEWEST of each person's requests and texts, because someone who has seized
     * a home can send thousands. Each line's `sent` gives the total. */
    bool newest;
    sl_request_subject_each *subject;
    sl_text_each *text;   /* may be NULL */
    sl_order_each *order; /* may be NULL */
    void *who;
};
/* List the requests to unlock a locker, then the texts that the trustees are asked to sign, and
 * then the motions that are waiting for a vote. */
sl_rc sl_asked(struct sl *sl, const struct sl_asked_job *job, struct sl_err *err);

struct sl_answer_job {
    struct sl_home_at at;
    const char *id; /* prefix of a request's id, at least 6 digits; NULL to use `in` */
    const char
        *in; /* a file with requests, of which `id` or the first is used; "-": standard input */
    /* file for the answer, encrypted to the requester; "-": standard output. Required with `in`,
     * otherwise optional */
    const char *out;
    bool yes;
    /* Called with the request before it is approved. SL_OK continues; any other code stops the
     * operation and is returned. NULL: continue. */
    sl_request_subject_each *confirm_subject;
    /* The user vouches for the sender. For a request in `in` from a key that this home does not
     * know: its verification code was compared. For a text sent before the requester's key was
     * revoked: the user knows that it is genuine. */
    bool vouch;
    void *who;
    /* Like `confirm_subject`, for a text to be signed. It is used if `id` names a text, or if `in`
     * is a text and `out` ends in ".sig". */
    sl_text_each *confirm_text;
    sl_order_each *confirm_order; /* likewise, if `id` names a motion (order.h) */
    /* sign even if the text's days without a check-in have not passed: the user knows more than the
     * journal */
    bool now;
    /* For a release: the folder with the film that the trustee watched. Nothing is signed unless
     * the text lists exactly its files. NULL: no comparison. */
    const char *watched;
    /* For the locker of a joint letter (joint.h): a folder with its encrypted names. Without this
     * folder, or with too few names in it, the request cannot be approved. */
    const char *names;
};
/* The result of sl_answer_request(). That function returns SL_E_REFUSED if the request has expired,
 * is for another production or is from someone who may not ask, or if the locker's proof is
 * invalid. */
struct sl_answered {
    struct sl_request_line line; /* its locker and reason point to the next two members */
    char locker[65];
    char reason[601];
    bool text;  /* it was a text: only line.id and the answer are set */
    bool order; /* it was a motion: likewise */
    /* for a motion: "yes", "dealt", "handed-over", "nothing" (stable identifiers) */
    const char *did;
    struct sl_request_subject subject; /* for a request */
};
sl_rc sl_answer_request(struct sl *sl, const struct sl_answer_job *job, struct sl_answered *ret,
                        struct sl_err *err);

#endif
