/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: motions, by which the trustees replace the administrator or the trustees. Include
 * <safelight.h>, not this file.
 */
#ifndef SAFELIGHT_ORDER_H
#define SAFELIGHT_ORDER_H

#include <safelight.h>
#include <safelight/opening.h>

struct sl_order_newcomer { /* a proposed trustee */
    char alias[65];
    /* verification code of their contact file, to compare aloud with them */
    char words[SL_WORDS_TEXT];
    bool accepted;
};

struct sl_order_shown {
    char id[65];      /* SHA-256 of the motion; its id for sl_answer_request() */
    const char *what; /* "maker" or "trustees" (stable identifiers) */
    char who[65];     /* the proposer's alias */
    char alias[65]; /* for "maker": the proposed administrator; `key` is their signing key in hex */
    char key[65];
    char words[SL_WORDS_TEXT];    /* verification code of that key, to compare aloud with them */
    int64_t claimed;              /* seconds since 1970; 0: not stated */
    unsigned yes, need, trustees; /* votes in favour; votes needed; number of trustees */
    bool said_yes;                /* this home voted in favour */
    bool holds;
    /* why no current trustee can vote for it, or who dealt false shares; "": no problem */
    char why_not[480];
    /* For "trustees", the next step, as a stable identifier: "yes", "deal", "accept", "hand-over"
     * or "done". */
    const char *next;
    bool mine;                      /* this home must take that step too */
    char waits_for[400];            /* names of those who must take it; "" while votes are needed */
    unsigned quorum, quorum_before; /* the new quorum; the current one */
    unsigned newcomer_count;
    struct sl_order_newcomer newcomers[16];
    bool revoked; /* the proposer's key has been revoked */
    struct sl_meaning why_not_meaning;
};

/* Propose a new administrator, who replaces all existing ones. Any member or trustee may do this.
 * SL_OK: the motion has passed. SL_E_RETRY: the trustees have been asked, and *ret shows the
 * progress. SL_E_REFUSED: there are no trustees, or that key cannot be an administrator's. */
struct sl_order_maker {
    struct sl_home_at at;
    const char *card; /* the proposed administrator's contact file, as "[ALIAS=]FILE" */
    bool dry_run;
};
sl_rc sl_order_maker(struct sl *sl, const struct sl_order_maker *job, struct sl_order_shown *ret,
                     struct sl_err *err);

/* Propose new trustees. Some of the old trustees then reshare their shares to the new ones. Lockers
 * and footage do not change. SL_OK: the new trustees have taken over. SL_E_RETRY: *ret shows the
 * progress. SL_E_REFUSED: there are no trustees, or a proposed person cannot be one. */
struct sl_order_trustees {
    struct sl_home_at at;
    const char *const *cards; /* contact files, as "[ALIAS=]FILE", each made for this quorum only */
    size_t card_count;
    unsigned quorum; /* how many of them will be needed to unlock a locker */
    /* "ALIAS,ALIAS": old trustees who reshare; NULL: the most recently active */
    const char *dealers;
    bool dry_run;
};
sl_rc sl_order_trustees(struct sl *sl, const struct sl_order_trustees *job,
                        struct sl_order_shown *ret, struct sl_err *err);

/* List every motion of this production, newest first. */
sl_rc sl_order_list(struct sl *sl, const struct sl_home_at *at,
                    sl_rc (*each)(void *who, const struct sl_order_shown *line, struct sl_err *err),
                    void *who, struct sl_err *err);

/* Find the motion whose id starts with `id` (at least 6 digits). Unless `out` is NULL, write its
 * text to that new file, for a trustee who works offline. SL_E_MISSING: no motion matches, or more
 * than one does. */
sl_rc sl_order_write(struct sl *sl, const struct sl_home_at *at, const char *id, const char *out,
                     struct sl_order_shown *ret, struct sl_err *err);

/* One run in which a previous administrator, whom this home's owner replaced, changed the
 * production's membership. Runs that nobody else had seen are listed first, then those that others
 * have known for the shortest time, whatever dates they claim. */
struct sl_order_run {
    char who[65];    /* the previous administrator */
    int64_t claimed; /* claimed time of the run's first change */
    bool unseen;
    char text[1200]; /* its changes, one per line; each line ends with a newline */
    const struct sl_meaning *meanings; /* one for each line of `text` */
};
typedef sl_rc sl_order_run_each(void *who, const struct sl_order_run *run, struct sl_err *err);
struct sl_order_settle {
    struct sl_home_at at;
    unsigned undone; /* cancel this many runs from the start of the list */
    bool dry_run;    /* list the runs, but revoke no key */
    sl_order_run_each *each;
    /* Called after all runs are listed, to ask how many of the first to cancel. NULL: use
     * `undone`. */
    sl_rc (*choose)(void *who, unsigned runs, unsigned *undone, struct sl_err *err);
    void *who;
    /* If set, it is asked about all their work (key_work.h), and replaces `undone`, `each` and
     * `choose`. */
    const struct sl_work_question *question;
};
struct sl_order_settled {
    unsigned makers; /* administrators whose keys this call revoked; 0: none was left */
    unsigned runs, undone;
    /* Their keys are closed, so work that appears later raises no question. Otherwise the next
     * members say why not. */
    bool closed;
    uint64_t undecided, missing; /* items without an answer; entries that no keeper returned */
    unsigned silent_count;
    char silent[32][65]; /* the keepers that did not answer */
};
/* Permanently revoke the previous administrators' keys. Their changes remain valid, except for the
 * cancelled runs. SL_E_REFUSED: this person is not an administrator appointed by the trustees. */
sl_rc sl_order_settle(struct sl *sl, const struct sl_order_settle *job,
                      struct sl_order_settled *ret, struct sl_err *err);

#endif
