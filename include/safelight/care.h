/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: maintenance with the journal key. Verifies rolls at the keepers, and adds, fills,
 * moves and tests keepers. Include safelight.h, not this file.
 */
#ifndef SAFELIGHT_CARE_H
#define SAFELIGHT_CARE_H

#include <safelight.h>

/* ---- check ---- */
struct sl_checked_journal { /* the trusted entries that belong to no roll */
    bool checked;           /* false: they were not read, and all other members are unset */
    uint64_t entries;
    uint64_t weak;     /* entries that damage has left with no more than k good copies */
    uint64_t lost;     /* entries with no good copy, although every keeper answered */
    uint64_t disputed; /* entries whose encrypted body differs between keepers */
    unsigned keeper_count;
    struct sl_keeper_report keepers[32];
};
struct sl_check {
    struct sl_home_at at;
    const char *roll; /* "camera/A001", "A001", or a number that status shows; NULL: every roll */
    /* read no packs: repeat the last verdict, updated by what has been verified since. A write-only
     * home reports what it still knows about `roll` */
    bool recall;
    bool one_thread;
    /* Receives the result for all other entries, which are verified after the rolls unless `roll`
     * or `recall` is set. May be NULL. */
    struct sl_checked_journal *journal;
};
struct sl_check_keeper { /* the result of one keeper for one roll */
    char alias[65];
    bool away;   /* unreachable for at least part of the check */
    bool proved; /* everything was verified, and not from a cache */
    bool far;    /* remote from this machine */
    uint64_t proved_shards, proved_slips;
    uint64_t weak_shards, weak_slips; /* correct, but possibly read from memory */
    uint64_t lied_shards, lied_slips, lacks_shards, lacks_slips;
    bool unasked; /* with `recall`: its shards are not known to be verified; a full check asks it */
    /* shards and stored entries not sent to it yet, because it was added later */
    uint64_t unfilled;
    char first_trouble[256];
    bool on_card; /* stored on the roll's own card, so never counted as verified */
    bool lost;    /* marked in this home as permanently lost: the verdict does not mention it */
    struct sl_meaning first_trouble_meaning;
    bool cancelled; /* only an untrusted entry adds it (ARREST-4); `lost` is set too */
};
struct sl_checked {
    char locker[65], roll[80], author[65]; /* locker "": this home cannot read it */
    bool readable, whole;
    int64_t offloaded;       /* time in Unix seconds, as its author claims */
    uint64_t files, bytes;   /* covered by the verdict; 0 if they cannot be read */
    bool said;               /* the machine that offloaded it has recorded its own findings */
    uint64_t packs, unbuilt; /* unbuilt: packs that the reachable keepers cannot rebuild */
    uint64_t entries, lost;  /* lost: entries that no keeper returns */
    struct sl_verdict verdict;
    unsigned keeper_count;
    struct sl_check_keeper keepers[32];
    bool namesakes; /* other cards with this name were not checked, so show the roll's number too */
    uint64_t disputed; /* packs whose valid shards contradict each other; no keeper is blamed */
    struct sl_unplugged unplugged; /* belongs to `verdict` */
    bool misread;                  /* an offload found that the roll differs from its card */
    /* If misread or unfinished: the roll in this check whose verdict is the card's, or "". */
    char good_roll[160];
    uint32_t other_sets; /* bit i: keepers[i] is in another set of disks than this roll */
};
typedef sl_rc sl_check_each(void *who, const struct sl_checked *roll, struct sl_err *err);
/* Check rolls, and call `each` after each one. SL_OK: all are safe to format, or kept if the source
 * was not a card. SL_E_UNSAFE: some are not safe yet. SL_E_BROKEN: part of some roll cannot be
 * rebuilt. SL_E_MISSING: there is no such roll. A check of every roll also fails with SL_E_UNSAFE
 * for a weak entry, and with SL_E_BROKEN for a lost or disputed one. Writes nothing to any
 * keeper. */
sl_rc sl_check_rolls(struct sl *sl, const struct sl_check *job, sl_check_each *each, void *who,
                     struct sl_err *err);

/* ---- adding, moving and filling keepers ---- */
struct sl_filled {
    uint64_t shards, slips;         /* sent by this run, or to be sent in a dry run */
    uint64_t had_shards, had_slips; /* already present and correct */
    uint64_t weak;                  /* correct, but possibly read from memory */
    uint64_t unbuilt, lost;         /* packs and entries that the keepers can no longer supply */
    uint64_t bytes;                 /* sent */
    uint64_t disputed;              /* packs not sent, because the other keepers disagree */
    uint64_t disputed_slips;        /* entries not sent, for the same reason */
};
struct sl_person_line; /* people.h */
typedef sl_rc sl_keeper_each_kit(void *who, const struct sl_person_line *kit, struct sl_err *err);
struct sl_keeper_add {
    struct sl_home_at at;
    const char *keeper; /* "NAME=URL[,labels]" or "NAME=@FILE", as for init */
    const char *access; /* file with its credentials; NULL: none */
    bool dry_run;
    /* Called, before the keeper is filled, for each kit that will not upload to it. Kits do not
     * read the journal, so they must be made again. May be NULL. */
    sl_keeper_each_kit *kit;
    void *who;
    const char *replaces; /* a keeper whose set of disks the new one joins; may be NULL */
    /* Called before any change if no card would fit after the fill. An error stops it.
     * May be NULL. */
    sl_rc (*confirm)(void *confirmer, struct sl_err *err);
    void *confirmer;
};
struct sl_absent_disks {
    unsigned count;
    char names[32][65];
};
/* Administrator only: add a keeper to an existing production, record it in the journal, and fill
 * it. A second call resumes. Fails like sl_keeper_fill_one(), or with SL_E_USAGE or SL_E_REFUSED
 * before anything is changed. *absent lists the disks of the keeper's set that are elsewhere. They
 * may hold rolls that no connected keeper knows of, so it must be filled from them too. */
sl_rc sl_set_add_keeper(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                        struct sl_absent_disks *absent, struct sl_err *err);

struct sl_keeper_move {
    struct sl_home_at at;
    const char *alias, *place; /* place: "URL[,labels]"; labels that are not given stay unchanged */
    sl_keeper_each_kit *kit;   /* called for each kit that has the old address; may be NULL */
    void *who;
    const char *access; /* file with its new credentials; NULL: unchanged */
    /* Called for each home and kit that still has the old credentials. Copies of this home appear
     * as one line with the administrator's role. May be NULL. */
    sl_keeper_each_kit *due;
};
/* Administrator only: change a keeper's address. The keeper must answer at the new address with its
 * existing data. The change is then recorded in the journal, and other homes follow it.
 * SL_E_MISSING: there is no such keeper, or none of its data is at that address. SL_E_RETRY: it
 * does not answer, or the journal entry has not reached any keeper yet.
 *
 * If `place` is NULL, only the credentials (`access`) change. Any home can do that, but only for
 * itself, because homes take no credentials from the journal. SL_E_REFUSED: the keeper rejects the
 * new credentials. */
sl_rc sl_keeper_move_one(struct sl *sl, const struct sl_keeper_move *job, struct sl_err *err);

struct sl_keeper_fill {
    struct sl_home_at at;
    const char *alias;
    bool dry_run;
    bool quick; /* do not read the shards that were verified before */
};
/* Fill an added keeper with the data that it lacks, from the other keepers. SL_E_BROKEN: some data
 * cannot be rebuilt or is disputed, and the rest was sent. SL_E_UNSAFE: everything was sent, but
 * not everything was verified. */
sl_rc sl_keeper_fill_one(struct sl *sl, const struct sl_keeper_fill *job, struct sl_filled *ret,
                         struct sl_err *err);

/* ---- listing and testing keepers ---- */
typedef sl_rc sl_keeper_each_line(void *who, const struct sl_keeper_line *line, struct sl_err *err);
sl_rc sl_keeper_list_all(struct sl *sl, const struct sl_home_at *at, sl_keeper_each_line *each,
                         void *who, struct sl_err *err);

enum sl_power { SL_POWER_UNKNOWN, SL_POWER_NO, SL_POWER_YES };
struct sl_keeper_tested {
    char alias[65];
    bool away, timed;
    uint64_t latency_us; /* median of small requests; valid if `timed` */
    /* measured by writing and reading back 4 MiB, or else on existing shards; 0: not possible with
     * these credentials */
    uint64_t write_bytes_s, read_bytes_s;
    bool left; /* the 4 MiB of test data remain, because the keeper is append-only */
    /* what this machine's credentials allow */
    enum sl_power write, read, list, prove, overwrite, remove;
    bool empties; /* this machine could delete everything there */
    bool account_empties;
    char note[160], trouble[256];
    struct sl_meaning note_meaning, trouble_meaning;
};
typedef sl_rc sl_keeper_each_tested(void *who, const struct sl_keeper_tested *t,
                                    struct sl_err *err);
/* Test one keeper, or all if `alias` is NULL. This stores test objects next to the production's,
 * and deletes them where possible. SL_E_RETRY: a keeper is unreachable. */
sl_rc sl_keeper_test_all(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         sl_keeper_each_tested *each, void *who, struct sl_err *err);

/* A server that is not a keeper yet. Every text except `address` may be NULL. */
struct sl_keeper_trial {
    struct sl_home_at at; /* if it names a production, that production's network proxy is used */
    const char *address;  /* as the provider shows it, or "@FILE" */
    const char *kind;     /* "sftp", "webdav" or "s3", if the address does not show it */
    const char *account, *folder; /* added to the address; the folder may be a bucket */
    const char *access;           /* the credentials file; NULL: make no connection */
    const char *proxy;
};
struct sl_keeper_tried {
    const char *kind; /* "sftp", "webdav", "s3", "keep", or "" if unknown */
    char place[4096]; /* with its labels, for sl_set_add_keeper() */
    char host[256], account[128];
    const char *missing[4]; /* the fields that a test still needs */
    unsigned missing_count;
    bool tested;          /* the server accepted the credentials */
    bool written, left;   /* a test file was written and read back; it could not be removed */
    char fingerprint[96]; /* of an unknown host key or certificate */
};
/* Explains an address, and tests the server if there are credentials. Fills *ret on failure too. */
sl_rc sl_keeper_try_address(struct sl *sl, const struct sl_keeper_trial *job,
                            struct sl_keeper_tried *ret, struct sl_err *err);

/* Choose which disk is keeper `alias` after its disk has been copied: the one at `folder` remains
 * the keeper. Other connected copies keep their data under another name, and *others counts them.
 * SL_E_MISSING: there is no such keeper, or it is not in `folder`. */
sl_rc sl_keeper_choose_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           const char *folder, unsigned *others, struct sl_err *err);

#endif
