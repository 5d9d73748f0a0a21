/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers and their opening: who may read what, requests, answers. Part of the public face; include
 * <safelight.h>.
 */
#ifndef SAFELIGHT_OPENING_H
#define SAFELIGHT_OPENING_H

#include <safelight.h>

/* ---- lockers ---- */
enum sl_locker_state {
    SL_LOCKER_SHUT,    /* this home cannot read it */
    SL_LOCKER_GRANTED, /* somebody granted it to this person */
    SL_LOCKER_OPENED,  /* a quorum opened it for this person */
    SL_LOCKER_HELD,    /* a production without trustees: this home holds the key */
};
struct sl_locker_line {
    const char *alias;
    const char *recipient; /* "age1..." */
    uint32_t epoch;
    enum sl_locker_state state;
    bool quorum; /* sealed to trustees */
};
typedef sl_rc sl_locker_each(void *who, const struct sl_locker_line *line, struct sl_err *err);
sl_rc sl_locker_list(struct sl *sl, const struct sl_home_at *at, sl_locker_each *each, void *who,
                     struct sl_err *err);

/* Seal an open locker's key to somebody's card. SL_E_REFUSED where it is not open here. */
struct sl_grant {
    struct sl_home_at at;
    const char *locker;
    const char *card; /* "[ALIAS=]FILE" of somebody invited before */
};
struct sl_granted {
    char alias[65];
    char words[SL_WORDS_TEXT]; /* of the card */
};
sl_rc sl_grant_locker(struct sl *sl, const struct sl_grant *job, struct sl_granted *ret,
                      struct sl_err *err);

/* Forget a locker on this machine: its key, and those of what was asked for it. It stays shut until
 * sl_open_locker(). The rest says what is not in this home's hands: the journal, at every keeper,
 * holds a key of the locker that the key of its person opens. */
struct sl_closed_locker {
    bool was_open;
    unsigned requests;   /* forgotten with it; answers to them open nothing here */
    bool unknown;        /* no keeper answered: nobody knows of the following */
    bool still_granted;  /* to this person */
    bool still_answered; /* trustees answered an earlier version, which had no keys of requests */
    bool still_asked;    /* a request of such a version waits, and its answers would do the same */
};
sl_rc sl_close_locker(struct sl *sl, const struct sl_home_at *at, const char *locker,
                      struct sl_closed_locker *ret, struct sl_err *err);

/* ---- opening ---- */
#define SL_REQUEST_ID_TEXT 65u /* the hash of a request: 64 hex digits and NUL */
#define SL_REQUEST_ID_SHOW 16  /* so many of them name it where a person reads and types */
#define SL_EXPIRES_DAYS    30u /* of a request, where nothing else is said */
struct sl_open {
    struct sl_home_at at;
    const char *locker;
    const char *reason;    /* asks; 1 to 600 bytes. NULL: only collect */
    unsigned expires_days; /* 0: never */
    const char *out;       /* write the request there as text and not to the keepers */
    const char *const *in; /* texts with answers; with them no keeper is needed */
    size_t in_count;
    bool again;              /* ask anew although a request waits */
    const char *reason_file; /* a file that has the reason, however it was saved; "-": stdin */
};
struct sl_trustee_said {
    char alias[65];
    bool yes, no, lied; /* none: has not answered */
};
struct sl_opening {
    bool open;                        /* this home reads the locker now (or did already) */
    bool was_open;                    /* it did already; nothing was asked */
    bool asked;                       /* this run made a request */
    char request[SL_REQUEST_ID_TEXT]; /* the newest one that waits, "" for none */
    char words[SL_WORDS_TEXT];        /* of that request, to be compared aloud where it goes by
                                         hand */
    unsigned need, yes, no, lied;
    unsigned trustee_count;
    struct sl_trustee_said trustees[16];
};
/* Ask, or collect what was answered. SL_OK: open, or asked. SL_E_RETRY: answers are missing (*ret
 * says whose). SL_E_USAGE: nothing was asked yet and no reason is given;
 * err->kind is "no-reason" then. */
sl_rc sl_open_locker(struct sl *sl, const struct sl_open *job, struct sl_opening *ret,
                     struct sl_err *err);

/* ---- the trustee's side ---- */
struct sl_request_line {
    char id[SL_REQUEST_ID_TEXT];
    char who[65];       /* alias of the person who asks; "" where this home does not know the key */
    unsigned namesakes; /* other keys that go by this name, or by one that looks like it */
    int64_t named;      /* with namesakes: when the maker's entry says that this one was named */
    char words[SL_WORDS_TEXT]; /* of the request, as at the requester's */
    bool revoked;              /* the maker took back the key of who asks: gets no yes */
    const char *locker;
    const char *reason; /* not escaped */
    uint32_t epoch;
    int64_t claimed, expires; /* seconds since 1970; expires 0: never */
    bool expired;             /* by this machine's clock */
    bool answered;            /* this trustee answered it already; what, where this home knows: */
    bool said_yes, said_no;
    unsigned others; /* of this locker and epoch: requests besides this one */
    unsigned need, trustees;
    const char *production; /* as this home calls it; only where requests are listed */
    unsigned sent;          /* requests by who asks; only where they are listed */
};
typedef sl_rc sl_request_each(void *who, const struct sl_request_line *line, struct sl_err *err);
/* What a request would open. The person who asks chooses none of this. */
struct sl_request_subject {
    bool later;        /* a locker that was created after the founding */
    bool from_request; /* its key came with the request, so the journal's warnings may be missing */
    bool statement;    /* a statement; the rest is about its author */
    char author[65];   /* alias; "": not known */
    char author_words[SL_WORDS_TEXT]; /* of the author's key; "": not known */
    bool name_signed;                 /* the statement itself says so; else only the journal does */
    bool disputed;      /* several keys claim it, or its author was renamed: `author` is "" */
    bool revoked;       /* the author's key was revoked */
    unsigned namesakes; /* as in sl_request_line, of the author */
    int64_t named;
    int64_t written; /* the day that the author signed, seconds since 1970; 0: not stated */
};
typedef sl_rc sl_request_subject_each(void *who, const struct sl_request_line *line,
                                      const struct sl_request_subject *subject, struct sl_err *err);
/* Those of one production, or of all in the home where `at` names none. */
sl_rc sl_request_list(struct sl *sl, const struct sl_home_at *at, sl_request_each *each, void *who,
                      struct sl_err *err);
/* The same, and behind them every text that somebody asks the trustees to sign (voice.h). */
struct sl_text_line;
typedef sl_rc sl_text_each(void *who, const struct sl_text_line *line, struct sl_err *err);
sl_rc sl_asked_list(struct sl *sl, const struct sl_home_at *at, sl_request_each *each,
                    sl_text_each *text, void *who, struct sl_err *err);
/* The same, but of each person the newest requests and the newest texts, so many of both: somebody
 * who seized one home can send thousands. `sent` of a line says how many there are. */
#define SL_ASKED_NEWEST 8u
sl_rc sl_asked_newest(struct sl *sl, const struct sl_home_at *at, sl_request_each *each,
                      sl_text_each *text, void *who, struct sl_err *err);

/* All of that at once, and behind the texts every order that waits for a yes (order.h). */
struct sl_order_shown;
typedef sl_rc sl_order_each(void *who, const struct sl_order_shown *line, struct sl_err *err);
struct sl_asked_job {
    struct sl_home_at at;
    bool newest; /* as sl_asked_newest() */
    sl_request_each *request;
    sl_text_each *text;
    sl_order_each *order;
    void *who;
    sl_request_subject_each *subject; /* not NULL: called instead of `request` */
};
sl_rc sl_asked(struct sl *sl, const struct sl_asked_job *job, struct sl_err *err);

struct sl_answer_job {
    struct sl_home_at at;
    const char *id;  /* the beginning of a request's id, at least 6 digits; or NULL and: */
    const char *in;  /* a text with one request, "-": standard input */
    const char *out; /* write the answer there, sealed to who asks, "-": standard output. Needed
                        with `in`; optional otherwise */
    bool yes;
    /* Shown the request, before a yes is made: SL_OK goes on, anything else ends it with that.
     * NULL: goes on. */
    sl_rc (*confirm)(void *who, const struct sl_request_line *line, struct sl_err *err);
    /* `in`, from a key that this home does not know: its six words were compared. A text from
     * before the maker took back the key of who asks: you know that it is theirs. */
    bool vouch;
    void *who;
    /* The same where it is a text that is to be signed: `id` names one, or `in` is one and `out`
     * ends in ".sig". */
    sl_text_each *confirm_text;
    bool now; /* sign a text that waits for silence all the same: you know more than the journal */
    /* A release: the folder with the film that was watched. Nothing is signed unless the text lists
     * its files, and no others. NULL: nothing is compared. */
    const char *watched;
    sl_order_each *confirm_order; /* the same where `id` names an order (order.h) */
    /* The locker of a joint letter (joint.h): a folder with its sealed names. Without one, or with
     * too few in it, that locker gets no yes. */
    const char *names;
    sl_request_subject_each *confirm_subject; /* not NULL: called instead of `confirm` */
};
/* SL_E_REFUSED: expired, for another production, of somebody who may not ask, or the locker's proof
 * does not hold. */
struct sl_answered {
    struct sl_request_line line; /* locker and reason point into the two below */
    char locker[65];
    char reason[601];
    bool text;       /* it was a text: only line.id and what was said are filled in */
    bool order;      /* it was an order; the same holds */
    const char *did; /* then: "yes", "dealt", "handed-over", "nothing": stable */
    struct sl_request_subject subject; /* of a request */
};
sl_rc sl_answer_request(struct sl *sl, const struct sl_answer_job *job, struct sl_answered *ret,
                        struct sl_err *err);

#endif
