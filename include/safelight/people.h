/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the people and machines of a production. Covers contact files, trustees, invitations,
 * kits and passphrases. Include <safelight.h>, not this file.
 */
#ifndef SAFELIGHT_PEOPLE_H
#define SAFELIGHT_PEOPLE_H

#include <safelight.h>

/* ---- contact files: "trustee new", "person new" ---- */
struct sl_person_new {
    struct sl_home_at at; /* at.production is ignored */
    const char *name;     /* name for the contact file: 1 to 64 bytes of plain text */
    const char *out;      /* path of the contact file; must not exist */
};
struct sl_person_shown {
    bool found;                /* the home already had an identity, which the contact file uses */
    char name[65];             /* safe to print */
    char words[SL_WORDS_TEXT]; /* verification code of the contact file, to compare aloud */
    char recipient[64];        /* "age1..." */
};
/* A motion for a new administrator holds only the key, so the trustees compare the verification
 * code of the key, and not that of the file. */
struct sl_contact_shown {
    struct sl_person_shown person;
    char key_words[SL_WORDS_TEXT]; /* the same in all contact files of one key */
};
/* Create the person's identity in the home, unless it exists, and write its contact file. The
 * contact file is public; the identity never leaves the home. */
sl_rc sl_contact_make(struct sl *sl, const struct sl_person_new *job, struct sl_contact_shown *ret,
                      struct sl_err *err);

/* Read a contact file. SL_E_BROKEN: it is not a contact file, or it was altered. */
sl_rc sl_contact_look(struct sl *sl, const char *path, struct sl_contact_shown *ret,
                      struct sl_err *err);

/* ---- invitations ---- */
struct sl_invite {
    /* the administrator's home; any member's, to invite an existing member again */
    struct sl_home_at at;
    /* contact file, as "[ALIAS=]FILE"; default ALIAS: the file name without ".card" */
    const char *card;
    const char *const *grants; /* lockers that are unlocked on this machine */
    size_t grant_count;
    const char *out; /* NULL: the contact file's path with ".invite" instead of ".card" */
    /* invite oneself, with all that this home has, including a trustee's share. Needs `out` and no
     * contact file. Only this person's recovery phrase decrypts it, so a friend can keep it */
    bool me;
};
struct sl_invited {
    char out[4097];
    char alias[65];
    char card_words[SL_WORDS_TEXT]; /* verification code of the contact file */
    char words[SL_WORDS_TEXT]; /* verification code of the invitation, also shown on acceptance */
    /* verification code of this home's key, also shown on acceptance */
    char maker_words[SL_WORDS_TEXT];
    /* an existing member, who gets only what all members have: no locker, no share */
    bool handed_on;
};
/* Invite a person. Only the administrator can invite someone new. Any member can invite an existing
 * member who has lost their home; that invitation holds only what all members have, and grants no
 * locker. */
sl_rc sl_invite_person(struct sl *sl, const struct sl_invite *job, struct sl_invited *ret,
                       struct sl_err *err);

struct sl_accepted;
struct sl_accept {
    struct sl_home_at at;   /* at.production: its name in this home; NULL: "film", "film-2", ... */
    const char *invitation; /* file */
    /* true for "trustee accept"; an invitation of the other kind gives SL_E_USAGE with an
     * explanation */
    bool trustee;
    const char *proxy; /* this home's network proxy, as in struct sl_init */
    const char *out;   /* trustee: write the acknowledgement to this file, and contact no keeper */
    /* Called after the invitation is validated, before anything is stored or any keeper is
     * contacted, so that its verification code can be compared. SL_OK continues; any other code
     * stops the operation and is returned. NULL: continue. */
    sl_rc (*confirm)(void *who, const struct sl_accepted *shown, struct sl_err *err);
    void *who;
};
struct sl_accepted {
    char production[65];       /* its name in this home */
    char words[SL_WORDS_TEXT]; /* verification code of the invitation */
    /* verification code of the key of the administrator who signed it */
    char maker_words[SL_WORDS_TEXT];
    bool again; /* already accepted in this home; the acknowledgement is made again */
    unsigned number, need, trustees; /* for a trustee: their number, t and m */
    unsigned lockers, granted;
    bool trustee; /* if `number` is 0, the share has not arrived */
    bool ordered; /* appointed by a motion as a replacement; the old trustees deal the share */
    char trustee_names[480]; /* "ana, bo and cy"; "": none */
    bool replaced;  /* the original trustees were replaced, and this person may have been one */
    bool handed_on; /* issued by a member; maker_words is then for that member's key */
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
 * A trustee appointed by a motion (order.h) gets the share from the pieces that the old trustees
 * dealt. If one has not dealt yet, the result is SL_E_RETRY with ret->production set and number 0.
 * To fetch the share for an invitation accepted earlier, set job->invitation to NULL.
 *
 * Unless `mail` is NULL, the invitation is checked against that journal file (mail.h), which is
 * then opened. The same person must have made both, so that one verification code covers them. */
sl_rc sl_accept_by_mail(struct sl *sl, const struct sl_accept *job, const char *mail,
                        struct sl_accepted *ret, struct sl_err *err);

/* Check a trustee's share against the commitments again, without revealing anything. */
sl_rc sl_share_verify(struct sl *sl, const struct sl_home_at *at, struct sl_accepted *ret,
                      struct sl_err *err);

/* sl_acks_take() imports, in the administrator's home, acknowledgements that were delivered as
 * files. ret[i] is the result for files[i], with the trustee's alias. */
struct sl_ack_taken {
    char alias[65];
    bool known;    /* the journal already had all of its contents */
    bool accepted; /* it says that the trustee accepts */
    bool voice;    /* it names the trustee's key for signing texts (voice.h) */
};
sl_rc sl_acks_take(struct sl *sl, const struct sl_home_at *at, const char *const *files,
                   size_t count, struct sl_ack_taken *ret, struct sl_err *err);

/* ---- kits ---- */
struct sl_kit_make {
    struct sl_home_at at; /* the administrator's home */
    const char *const *lockers;
    size_t locker_count; /* at least one, unless `for_this_machine` */
    const char *out;     /* must not exist */
    const char *alias;   /* its name in the journal; NULL: the name of `out` without ".kit" */
    struct sl_passphrase_from new_from;
    bool new_no_passphrase;
    /* make it even if t acceptances have not unlocked the test locker yet */
    bool before_acceptance;
    /* `out` is in the folder of a home, which is created if necessary. No lockers then means all,
     * and another name is chosen if that of `out` is in use. */
    bool for_this_machine;
};
struct sl_kit_made {
    char alias[65];
    /* trustees with a correct answer for the test locker; the quorum (t) */
    unsigned accepted, need;
    bool opened; /* their answers unlocked the test locker */
};
/* Make a kit. Returns SL_E_REFUSED until t acceptances have unlocked the test locker or, without
 * trustees, until the key has a copy or a tested recovery phrase. */
sl_rc sl_kit_make_one(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                      struct sl_err *err);

/* The administrator's decision on work of a revoked or unknown key. These values are stored: see
 * docs/format/access-entries.md. */
enum sl_decision {
    SL_DECISION_ACCEPT = 1,
    SL_DECISION_REJECT = 2,
    SL_DECISION_REJECT_KEY = 3,     /* all work of that key that is not accepted, now or later */
    SL_DECISION_REJECT_UNKNOWN = 4, /* the same for every unknown key */
};

/* Write a verification code as six numbers, for people who do not read English. Each number is a
 * word's position in the word list, counted from 1. Gives "" if `words` is not a verification
 * code. */
void sl_words_numbers(const char *words, char ret[SL_WORDS_TEXT]);

/* ---- listing people and their access ---- */

enum sl_person_role { SL_PERSON_MAKER, SL_PERSON_TRUSTEE, SL_PERSON_MEMBER, SL_PERSON_KIT };
struct sl_person_line {
    char alias[65];
    char key[65];              /* their signing key in hex; a prefix of it also identifies them */
    char words[SL_WORDS_TEXT]; /* verification code of that key */
    enum sl_person_role role;
    /* when the administrator added them, as claimed; seconds since 1970, 0: not known */
    int64_t named;
    int64_t wrote; /* claimed time of their newest entry; 0: none */
    bool revoked;
    bool accepted;  /* trustees: the share was acknowledged */
    uint64_t rolls; /* trusted rolls offloaded with this key */
    unsigned locker_count;
    struct {
        char alias[65];
        /* false: only requested; the answers are encrypted, so the outcome is unknown */
        bool granted;
    } lockers[64];
    unsigned offloaded_count;
    char offloaded[64][65]; /* lockers that they have offloaded to, as far as this home can read */
    unsigned keeper_count;  /* for a kit; otherwise 0 */
    struct {
        char alias[65];
        bool known; /* false: added after the kit was made, so the kit sends it nothing */
        bool moved; /* moved after the kit was made, so the kit has its old address */
    } keepers[32];
    /* The verification code of the last invitation that this home wrote for them, to compare when
     * they call. It is "" if this home wrote none, and once they have accepted it or written an
     * entry. */
    char invitation_words[SL_WORDS_TEXT];
    bool paused; /* an undecided revocation names this key (key_work.h) */
};
typedef sl_rc sl_person_each(void *who, const struct sl_person_line *line, struct sl_err *err);
/* List all people and kits of the production, according to the journal. *untrusted_entries
 * receives the number of journal entries that are not trusted. */
sl_rc sl_person_list(struct sl *sl, const struct sl_home_at *at, sl_person_each *each, void *who,
                     uint64_t *untrusted_entries, struct sl_err *err);

/* ---- passphrase ---- */
struct sl_passphrase_new {
    /* covers the home's identity and every production; with at.kit, that kit */
    struct sl_home_at at;
    struct sl_passphrase_from new_from;
    bool new_no_passphrase;
};
struct sl_passphrase_changed {
    unsigned files; /* number re-encrypted */
};
/* Change the passphrase, which is the same for everything in a home. After an interruption, each
 * file is under either the old or the new passphrase. Call again with the old one to resume. */
sl_rc sl_passphrase_change(struct sl *sl, const struct sl_passphrase_new *job,
                           struct sl_passphrase_changed *ret, struct sl_err *err);

#endif
