/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders of the trustees: another maker, or new trustees. Part of the public face; include
 * <safelight.h>.
 */
#ifndef SAFELIGHT_ORDER_H
#define SAFELIGHT_ORDER_H

#include <safelight.h>
#include <safelight/opening.h>

struct sl_order_newcomer { /* who is to be a trustee */
    char alias[65];
    char words[SL_WORDS_TEXT]; /* six words of the card, to be compared aloud with them */
    bool accepted;
};

struct sl_order_shown {
    char id[65];      /* SHA-256 of the order: names it for sl_answer_request() */
    const char *what; /* "maker", "trustees": stable */
    char who[65];     /* alias of who asks */
    char alias[65];   /* "maker": who is to be it, and the key that signs for them, in hex */
    char key[65];
    char words[SL_WORDS_TEXT];    /* six words of that key, to be compared aloud with them */
    int64_t claimed;              /* seconds since 1970; 0: not said */
    unsigned yes, need, trustees; /* so many said yes, so many have to, of so many */
    bool said_yes;                /* this home did */
    bool holds;
    char why_not[480]; /* why no trustee of today says yes to it, or who dealt falsely; "": all is
                          well */
    /* "trustees": what is to be done next, stable: "yes", "deal", "accept", "hand-over", "done" */
    const char *next;
    bool mine;           /* by this home, too */
    char waits_for[400]; /* names of those by whom it is to be done; "" while it wants a yes */
    unsigned quorum, quorum_before; /* so many open a locker then, and now */
    unsigned newcomer_count;
    struct sl_order_newcomer newcomers[16];
    bool revoked; /* the key that asked for it has been revoked */
};

/* Ask the trustees for another maker, instead of every maker that there is: for any member or
 * trustee. SL_OK: it holds; SL_E_RETRY: they are asked, and *ret says how far it is. SL_E_REFUSED:
 * there are no trustees, or that key cannot be a maker's. */
struct sl_order_maker {
    struct sl_home_at at;
    const char *card; /* "[ALIAS=]FILE" of who is to be maker */
    bool dry_run;
};
sl_rc sl_order_maker(struct sl *sl, const struct sl_order_maker *job, struct sl_order_shown *ret,
                     struct sl_err *err);

/* Ask the old trustees for new ones, to whom some of them deal their shares on. Lockers and footage
 * stay as they are. SL_OK: the new ones are in force; SL_E_RETRY: *ret says how far it is.
 * SL_E_REFUSED: there are no trustees, or somebody cannot be one. */
struct sl_order_trustees {
    struct sl_home_at at;
    const char *const *cards; /* "[ALIAS=]FILE", each made for this quorum alone */
    size_t card_count;
    unsigned quorum;     /* so many of them will open a locker */
    const char *dealers; /* "ALIAS,ALIAS": old trustees who deal; NULL: those heard of last */
    bool dry_run;
};
sl_rc sl_order_trustees(struct sl *sl, const struct sl_order_trustees *job,
                        struct sl_order_shown *ret, struct sl_err *err);

/* Every order of this production, the newest first. */
sl_rc sl_order_list(struct sl *sl, const struct sl_home_at *at,
                    sl_rc (*each)(void *who, const struct sl_order_shown *line, struct sl_err *err),
                    void *who, struct sl_err *err);

/* The order whose id begins so (6 digits at least). Its text is written to `out`, a new file (NULL:
 * nowhere), for a trustee who reads it by hand. SL_E_MISSING: there is none, or more than one. */
sl_rc sl_order_write(struct sl *sl, const struct sl_home_at *at, const char *id, const char *out,
                     struct sl_order_shown *ret, struct sl_err *err);

/* What a maker said whom this home's person was ordered instead of: runs of that home which said
 * who belongs to the film. What others have seen for the shortest time comes first, and before
 * that what nobody else had seen yet, whatever dates it claims. */
struct sl_order_run {
    char who[65];    /* the maker */
    int64_t claimed; /* of its first word */
    bool unseen;
    char text[1200]; /* what it said, one thing a line; each line ends with a newline */
};
typedef sl_rc sl_order_run_each(void *who, const struct sl_order_run *run, struct sl_err *err);
struct sl_order_settle {
    struct sl_home_at at;
    unsigned undone; /* so many of the first runs do not stand */
    bool dry_run;    /* show them, and take nobody's key back */
    sl_order_run_each *each;
    /* Asked once all were shown: how many of the first do not stand. NULL: `undone` says it. */
    sl_rc (*choose)(void *who, unsigned runs, unsigned *undone, struct sl_err *err);
    void *who;
};
struct sl_order_settled {
    unsigned makers; /* whose keys ended with this; 0: there was nobody left */
    unsigned runs, undone;
};
/* The old makers' keys end, for ever, and what they said stands but for those runs. SL_E_REFUSED:
 * this person is no maker whom the trustees ordered. */
sl_rc sl_order_settle(struct sl *sl, const struct sl_order_settle *job,
                      struct sl_order_settled *ret, struct sl_err *err);

#endif
