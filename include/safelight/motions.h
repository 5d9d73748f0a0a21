/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Motions, by which the trustees replace the administrator or the trustees.
 */
#ifndef SAFELIGHT_MOTIONS_H
#define SAFELIGHT_MOTIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/key_work.h>

struct sl_motion_newcomer { /* a proposed trustee */
    char alias[65];
    /* verification code of their contact file, to compare aloud with them */
    char code[SL_CODE_TEXT];
    bool accepted;
};

struct sl_motion_shown {
    char id[65];       /* SHA-256 of the motion; its id for sl_answer_request() */
    const char *what;  /* "maker" or "trustees" (stable identifiers) */
    char proposer[65]; /* the proposer's alias */
    char alias[65]; /* for "maker": the proposed administrator; `key` is their signing key in hex */
    char key[65];
    char code[SL_CODE_TEXT];      /* verification code of that key, to compare aloud with them */
    int64_t claimed;              /* seconds since 1970; 0: not stated */
    unsigned yes, need, trustees; /* votes in favour; votes needed; number of trustees */
    bool approved;                /* this key folder voted in favour */
    bool holds;
    /* why no current trustee can vote for it, or who dealt false shares; "": no problem */
    char why_not[480];
    /* For "trustees", the next step, as a stable identifier: "yes", "deal", "accept", "hand-over"
     * or "done". */
    const char *next;
    bool mine;                      /* this key folder must take that step too */
    char waits_for[400];            /* names of those who must take it; "" while votes are needed */
    unsigned quorum, quorum_before; /* the new quorum; the current one */
    unsigned newcomer_count;
    struct sl_motion_newcomer newcomers[16];
    bool revoked; /* the proposer's key has been revoked */
    struct sl_meaning why_not_meaning;
};

/* Propose a new administrator, who replaces all existing ones. Any member or trustee may do this.
 * SL_OK: the motion has passed. SL_E_RETRY: the trustees have been asked, and *ret shows the
 * progress. SL_E_REFUSED: there are no trustees, or that key cannot be an administrator's. */
struct sl_propose_admin {
    struct sl_key_location at;
    const char *contact; /* the proposed administrator's contact file, as "[ALIAS=]FILE" */
    bool dry_run;
};
sl_rc sl_propose_admin(struct sl *sl, const struct sl_propose_admin *job,
                       struct sl_motion_shown *ret, struct sl_err *err);

/* Propose new trustees. Some of the old trustees then reshare their shares to the new ones. Lockers
 * and footage do not change. SL_OK: the new trustees have taken over. SL_E_RETRY: *ret shows the
 * progress. SL_E_REFUSED: there are no trustees, or a proposed person cannot be one. */
struct sl_propose_trustees {
    struct sl_key_location at;
    /* contact files, as "[ALIAS=]FILE", each made for this quorum only */
    const char *const *contacts;
    size_t contact_count;
    unsigned quorum; /* how many of them will be needed to unlock a locker */
    /* "ALIAS,ALIAS": old trustees who reshare; NULL: the most recently active */
    const char *dealers;
    bool dry_run;
};
sl_rc sl_propose_trustees(struct sl *sl, const struct sl_propose_trustees *job,
                          struct sl_motion_shown *ret, struct sl_err *err);

/* List every motion of this production, newest first. */
sl_rc sl_list_motions(struct sl *sl, const struct sl_key_location *at,
                      sl_rc (*each)(void *ctx, const struct sl_motion_shown *line,
                                    struct sl_err *err),
                      void *ctx, struct sl_err *err);

/* Find the motion whose id starts with `id` (at least 6 digits). Unless `out` is NULL, write its
 * text to that new file, for a trustee who works offline. SL_E_MISSING: no motion matches, or more
 * than one does. */
sl_rc sl_show_trustees_motion(struct sl *sl, const struct sl_key_location *at, const char *id,
                              const char *out, struct sl_motion_shown *ret, struct sl_err *err);

struct sl_settle_former_admins {
    struct sl_key_location at;
    bool dry_run; /* ask the question, but revoke no key */
    /* It is asked about all work of the previous administrators (key_work.h). NULL: every answer is
     * Yes. */
    const struct sl_work_question *question;
};
struct sl_settled {
    unsigned admins; /* administrators whose keys this call revoked; 0: none was left */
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
sl_rc sl_settle_former_admins(struct sl *sl, const struct sl_settle_former_admins *job,
                              struct sl_settled *ret, struct sl_err *err);

#endif
