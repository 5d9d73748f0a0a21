/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Requests to unlock a locker, and the trustees' answers to requests, texts and motions.
 */
#ifndef SAFELIGHT_REQUESTS_H
#define SAFELIGHT_REQUESTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/letters.h>

/* ---- unlocking ---- */
#define SL_REQUEST_ID_TEXT 65u /* the hash of a request: 64 hex digits and NUL */
#define SL_REQUEST_ID_SHOW 16  /* number of digits that users read and type */
#define SL_EXPIRES_DAYS    30u /* default lifetime of a request */
struct sl_unlock {
    struct sl_key_location at;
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
struct sl_trustee_answer {
    char alias[65];
    bool yes, no, lied; /* all false: no answer yet */
};
struct sl_unlock_result {
    bool unlocked;                    /* this key folder can read the locker */
    bool was_unlocked;                /* it was already unlocked, so no request was made */
    bool asked;                       /* this run made a request */
    char request[SL_REQUEST_ID_TEXT]; /* the newest pending request, or "" */
    /* its verification code, to compare aloud if it is delivered as a file */
    char code[SL_CODE_TEXT];
    unsigned need, yes, no, lied;
    unsigned trustee_count;
    struct sl_trustee_answer trustees[16];
};
/* Ask the trustees to unlock a locker, or collect their answers. SL_OK: it is unlocked, or the
 * request was made. SL_E_RETRY: answers are missing, and *ret says whose. SL_E_USAGE, with
 * err->kind "no-reason": there is no request yet, and no reason was given. */
sl_rc sl_unlock_locker(struct sl *sl, const struct sl_unlock *job, struct sl_unlock_result *ret,
                       struct sl_err *err);

/* ---- the trustee's side ---- */
struct sl_request_line {
    char id[SL_REQUEST_ID_TEXT];
    char requester[65]; /* the requester's alias; "" if this key folder does not know the key */
    unsigned same_name_keys; /* other keys with the same or a similar-looking name */
    /* with `same_name_keys`: when this key was named, according to the administrator's entry */
    int64_t named;
    char code[SL_CODE_TEXT]; /* the request's verification code, as the requester sees it */
    bool revoked;            /* the requester's key is revoked, so the request cannot be approved */
    const char *locker;
    const char *reason; /* not escaped */
    uint32_t epoch;
    int64_t claimed, expires; /* seconds since 1970; expires 0: never */
    bool expired;             /* by this machine's clock */
    bool answered; /* this trustee has answered; the next two say how, if this key folder knows */
    bool approved, refused;
    unsigned others; /* other requests for this locker and epoch */
    unsigned need, trustees;
    const char *production; /* its name in this key folder; set only in listings */
    unsigned sent;          /* number of requests by this requester; set only in listings */
};
/* What a request would unlock. The requester cannot choose any of these values. */
struct sl_request_subject {
    bool later;        /* a locker that was created after the production was set up */
    bool from_request; /* its key came with the request, so the journal's warnings may be missing */
    bool statement;    /* a statement; the following members are about its author */
    char author[65];   /* alias; "": not known */
    char author_code[SL_CODE_TEXT]; /* verification code of the author's key; "": not known */
    bool name_signed; /* the statement itself names the author; otherwise only the journal does */
    bool disputed;    /* several keys claim it, or its author was renamed: `author` is "" */
    bool revoked;     /* the author's key was revoked; also for an untrusted later locker */
    unsigned same_name_keys; /* as in sl_request_line, for the author */
    int64_t named;
    int64_t written; /* the day that the author signed, seconds since 1970; 0: not stated */
};
typedef sl_rc sl_request_subject_each(void *ctx, const struct sl_request_line *line,
                                      const struct sl_request_subject *subject, struct sl_err *err);
typedef sl_rc sl_text_each(void *ctx, const struct sl_text_line *line, struct sl_err *err);
struct sl_motion_shown; /* motions.h */
typedef sl_rc sl_motion_each(void *ctx, const struct sl_motion_shown *line, struct sl_err *err);

#define SL_REQUESTS_NEWEST 8u
struct sl_request_listing {
    struct sl_key_location at; /* if it names no production: all those in the key folder */
    /* List only SL_REQUESTS_NEWEST of each person's requests and texts, because someone who has
     * seized a key folder can send thousands. Each line's `sent` gives the total. */
    bool newest;
    sl_request_subject_each *subject;
    sl_text_each *text;     /* may be NULL */
    sl_motion_each *motion; /* may be NULL */
    void *ctx;
};
/* List the requests to unlock a locker, then the texts that the trustees are asked to sign, and
 * then the motions that are waiting for a vote. */
sl_rc sl_list_requests(struct sl *sl, const struct sl_request_listing *job, struct sl_err *err);

struct sl_answer_job {
    struct sl_key_location at;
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
    /* The user vouches for the sender. For a request in `in` from a key that this key folder does
     * not know: its verification code was compared. For a text sent before the requester's key was
     * revoked: the user knows that it is genuine. */
    bool vouch;
    void *ctx;
    /* Like `confirm_subject`, for a text to be signed. It is used if `id` names a text, or if `in`
     * is a text and `out` ends in ".sig". */
    sl_text_each *confirm_text;
    sl_motion_each *confirm_motion; /* likewise, if `id` names a motion (motions.h) */
    /* sign even if the text's days without a check-in have not passed: the user knows more than the
     * journal */
    bool now;
    /* For a release: the folder with the film that the trustee watched. Nothing is signed unless
     * the text lists exactly its files. NULL: no comparison. */
    const char *watched;
    /* For the locker of a joint letter (joint_letter.h): a folder with its encrypted names. Without
     * this folder, or with too few names in it, the request cannot be approved. */
    const char *names;
};
/* The result of sl_answer_request(). That function returns SL_E_REFUSED if the request has expired,
 * is for another production or is from someone who may not ask, or if the locker's proof is
 * invalid. */
struct sl_answered {
    struct sl_request_line line; /* its locker and reason point to the next two members */
    char locker[65];
    char reason[601];
    bool text;   /* it was a text: only line.id and the answer are set */
    bool motion; /* it was a motion: likewise */
    /* for a motion: "yes", "dealt", "handed-over", "nothing" (stable identifiers) */
    const char *did;
    struct sl_request_subject subject; /* for a request */
};
sl_rc sl_answer_request(struct sl *sl, const struct sl_answer_job *job, struct sl_answered *ret,
                        struct sl_err *err);

#endif
