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

struct sl_order_settle {
    struct sl_home_at at;
    bool dry_run; /* ask the question, but revoke no key */
    /* It is asked about all work of the previous administrators (key_work.h). NULL: every answer is
     * Yes. */
    const struct sl_work_question *question;
};
struct sl_order_settled {
    unsigned makers; /* administrators whose keys this call revoked; 0: none was left */
    unsigned undone; /* items with a No */
    /* Their keys are closed, so work that appears later raises no question. Otherwise the next
     * members say why not. */
    bool closed;
    uint64_t undecided, missing; /* items without an answer; entries that no keeper returned */
    unsigned silent_count;
    char silent[32][65]; /* the keepers that did not answer */
};
/* Permanently revoke the previous administrators' keys. Only their work with a Yes stays
 * trusted. SL_E_REFUSED: this person is not an administrator appointed by the trustees. */
sl_rc sl_order_settle(struct sl *sl, const struct sl_order_settle *job,
                      struct sl_order_settled *ret, struct sl_err *err);

#endif
