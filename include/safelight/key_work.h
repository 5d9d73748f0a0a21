/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The work of a key that may be stolen, and the questions that the administrator answers about it
 * (docs/format/arrest.md).
 */
#ifndef SAFELIGHT_KEY_WORK_H
#define SAFELIGHT_KEY_WORK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/status.h>

/* The administrator's decision on work of a revoked or unknown key. These values are stored: see
 * docs/format/access-entries.md. */
enum sl_decision {
    SL_DECISION_ACCEPT = 1,
    SL_DECISION_REJECT = 2,
    SL_DECISION_REJECT_KEY = 3,     /* all work of that key that is not accepted, now or later */
    SL_DECISION_REJECT_UNKNOWN = 4, /* the same for every unknown key */
};

/* An item with acts of several kinds has the first of these kinds. */
enum sl_work_kind {
    SL_WORK_REVOCATION,
    SL_WORK_LOCKER,
    SL_WORK_KEEPER,     /* a keeper is added or moved, or a set of disks is closed */
    SL_WORK_INVITATION, /* of a member or a kit */
    SL_WORK_DECISION,
    SL_WORK_GRANT,
    SL_WORK_TEXT,    /* a text for the trustees to sign */
    SL_WORK_CONSENT, /* listed only before a revocation */
    SL_WORK_WITHDRAWAL,
    SL_WORK_STATEMENT,
    SL_WORK_TESTIMONY,
    SL_WORK_ENCRYPTED, /* a testimony or a review that this key folder cannot read */
    SL_WORK_ROLL,
};

enum sl_work_answer { SL_WORK_UNSURE, SL_WORK_YES, SL_WORK_NO };

struct sl_work_act {
    char text[240]; /* one line without a newline, safe to print */
    struct sl_meaning meaning;
};

struct sl_work_item { /* one roll, or what one run of another command wrote */
    char id[33];
    char author[65]; /* the key's name; "" for an unknown key */
    char key[65];    /* in hex */
    enum sl_work_kind kind;
    int64_t claimed; /* a thief can claim any time */
    size_t act_count;
    struct sl_work_act *acts;
    /* The rest is used only before a revocation. */
    bool unseen;                   /* no other key has cited this work */
    enum sl_work_answer suggested; /* the answer if a person replies to nothing */
    enum sl_work_answer answer;    /* Yes, unless `ask` changes it */
    size_t question;               /* 1 + its index in the list's questions; 0: nobody is asked */
    enum sl_work_answer if_yes, if_no; /* the answer for each reply to that question */
};

enum sl_access_subject {
    SL_ACCESS_KEEPER,
    SL_ACCESS_PERSON,
    SL_ACCESS_KIT,
    SL_ACCESS_REVOCATION,
    SL_ACCESS_ROLLS,
    SL_ACCESS_TESTIMONY, /* only for blocked work: testimony, a statement or a review */
};
enum sl_access_state { SL_ACCESS_UNCONFIRMED, SL_ACCESS_TRUSTED, SL_ACCESS_BLOCKED };

struct sl_access_question { /* what a person is asked about some items. Only a yes gives access. */
    char id[33];            /* it changes when the items change */
    enum sl_access_subject about;
    char name[240]; /* safe to print; "" for unknown keys */
    char key[65];   /* in hex; "" for keepers and unknown keys */
    size_t line_count;
    struct sl_work_act *lines;
    size_t first_item;
    enum sl_work_answer reply; /* SL_WORK_UNSURE: none */
};

struct sl_work_list {
    size_t count;
    struct sl_work_item *items;
    size_t question_count; /* 0 before a member or kit is revoked */
    struct sl_access_question *questions;
    unsigned owner_count;
    char owners[32][65]; /* before a revocation: the names of the keys */
};
void sl_work_list_clear(struct sl_work_list *list);
/* Sets every item's `answer` from the `reply` to its question. */
void sl_work_list_apply_replies(struct sl_work_list *list);
/* Returns the state that a question's `reply`, or the lack of one, gives to its subject. */
enum sl_access_state sl_work_list_state_of(const struct sl_work_list *list, size_t question);

/* ---- before a revocation ---- */

/* `ask` is called once, before anything is written, also in a dry run and for an empty list. It may
 * change only each item's `answer` and each question's `reply`. If it fails, nothing is revoked. */
struct sl_work_question {
    sl_rc (*ask)(void *ctx, struct sl_work_list *list, struct sl_err *err);
    void *ctx;
};

struct sl_seized_done;
struct sl_key_revoke {
    struct sl_key_location at;
    const char *name; /* an alias, or a prefix of the key */
    bool kit;         /* false: a member */
    bool again;       /* the key is already revoked: trust all its work, and ask nothing */
    bool dry_run;
    const struct sl_work_question *question; /* NULL: every answer is Yes */
    /* Receives a member's replaced lockers (seized.h). The caller zeroes it first, and clears it,
     * even after a failure. May be NULL. */
    struct sl_seized_done *replaced;
};
struct sl_member_revoked {
    uint64_t sessions, parts; /* the key's sessions and parts of rolls that remain trusted */
    unsigned locker_count;
    /* lockers granted to the key or requested by it, which it may still read */
    char lockers[64][65];
};
/* Revoke a kit or a member, and replace the lockers that the member may be able to read. Only work
 * with a Yes stays trusted; later sessions of the key are listed, but marked as untrusted.
 * SL_E_MISSING: no key has that name. SL_E_USAGE: several have. SL_E_REFUSED: the key is already
 * revoked and `again` is not set, or it is a key from the production's setup. */
sl_rc sl_key_revoke(struct sl *sl, const struct sl_key_revoke *job, struct sl_member_revoked *ret,
                    struct sl_err *err);

/* ---- after a revocation ---- */

struct sl_work_reader { /* what this key folder can do, and what it could not read */
    bool administrator;
    uint64_t dropped_entries; /* of keys that wrote too much */
    unsigned silent_count;
    char silent[32][65]; /* the keepers that did not answer */
};
/* List the undecided work. `reader` may be NULL. Call the second function from the callback of
 * sl_status_show(). The caller clears *ret, even after a failure. */
sl_rc sl_work_list_undecided(struct sl *sl, const struct sl_key_location *at,
                             struct sl_work_list *ret, struct sl_work_reader *reader,
                             struct sl_err *err);
sl_rc sl_status_undecided_work(const struct sl_status_rolls *rolls, struct sl_work_list *ret,
                               struct sl_err *err);
/* Works like sl_work_list_undecided(), for the work with a No, which can still become a Yes. */
sl_rc sl_work_list_rejected(struct sl *sl, const struct sl_key_location *at,
                            struct sl_work_list *ret, struct sl_work_reader *reader,
                            struct sl_err *err);

/* Records the replies to the questions of such a list. A question without a reply stays open. */
sl_rc sl_work_record_replies(struct sl *sl, const struct sl_key_location *at,
                             struct sl_work_list *list, struct sl_err *err);

struct sl_work_decided {
    struct sl_work_list work; /* one item for each different ID */
    uint64_t sessions;        /* that become trusted */
    /* When a key is closed: the keepers that did not answer, and may hold more of its work. */
    unsigned silent_count;
    char silent[32][65];
    /* Only during `confirm`: the undecided work that closing rejects although no ID names it. */
    const struct sl_work_list *also_rejected;
};
struct sl_work_decide {
    struct sl_key_location at;
    enum sl_decision decision;
    const char *const *ids; /* of undecided or rejected work; none for SL_DECISION_REJECT_UNKNOWN */
    size_t id_count;
    bool dry_run;
    /* If set, it is called before anything is written, and its failure stops the job. */
    sl_rc (*confirm)(void *ctx, const struct sl_work_decided *plan, struct sl_err *err);
    void *ctx;
};
/* Records one answer for several items. Nothing is deleted, and rejected work can still be accepted
 * later. One bad ID stops the job before it writes anything. Work that already has a Yes is skipped
 * with a warning, unless all work has. SL_E_MISSING: there is no such work. SL_E_REFUSED: it is
 * already trusted, or is untrusted for a reason other than its key. SL_E_RETRY: parts of a roll are
 * missing. The caller clears ret->work, even after a failure. */
sl_rc sl_work_decide_items(struct sl *sl, const struct sl_work_decide *job,
                           struct sl_work_decided *ret, struct sl_err *err);

#endif
