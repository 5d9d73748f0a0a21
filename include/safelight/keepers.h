/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds, moves, fills, lists and tests keepers, and marks them as lost. A lost keeper may have held
 * the only record of a seizure or of a withdrawal of consent (ARREST-7).
 */
#ifndef SAFELIGHT_KEEPERS_H
#define SAFELIGHT_KEEPERS_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/keeper_report.h>
#include <safelight/key_location.h>
#include <safelight/people.h>

/* ---- adding, moving and filling keepers ---- */
struct sl_filled {
    uint64_t shards, entries;         /* sent by this run, or to be sent in a dry run */
    uint64_t had_shards, had_entries; /* already present and correct */
    uint64_t weak;                    /* correct, but possibly read from memory */
    uint64_t unbuilt, lost;           /* packs and entries that the keepers can no longer supply */
    uint64_t bytes;                   /* sent */
    uint64_t disputed;                /* packs not sent, because the other keepers disagree */
    uint64_t disputed_entries;        /* entries not sent, for the same reason */
};
typedef sl_rc sl_keeper_each_kit(void *ctx, const struct sl_person_line *kit, struct sl_err *err);
struct sl_keeper_add {
    struct sl_key_location at;
    const char *keeper; /* "NAME=URL[,labels]" or "NAME=@FILE", as for init */
    const char *access; /* file with its credentials; NULL: none */
    bool dry_run;
    /* Called, before the keeper is filled, for each kit that will not upload to it. Kits do not
     * read the journal, so they must be made again. May be NULL. */
    sl_keeper_each_kit *kit;
    void *ctx;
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
 * it. A second call resumes. Fails like sl_keeper_fill(), or with SL_E_USAGE or SL_E_REFUSED
 * before anything is changed. *absent lists the disks of the keeper's set that are elsewhere. They
 * may hold rolls that no connected keeper knows of, so it must be filled from them too. */
sl_rc sl_keeper_add(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                    struct sl_absent_disks *absent, struct sl_err *err);

struct sl_keeper_move {
    struct sl_key_location at;
    /* address: "URL[,labels]"; labels that are not given stay unchanged */
    const char *alias, *address;
    sl_keeper_each_kit *kit; /* called for each kit that has the old address; may be NULL */
    void *ctx;
    const char *access; /* file with its new credentials; NULL: unchanged */
    /* Called for each key folder and kit that still has the old credentials. Copies of this key
     * folder appear as one line with the administrator's role. May be NULL. */
    sl_keeper_each_kit *due;
};
/* Administrator only: change a keeper's address. The keeper must answer at the new address with its
 * existing data. The change is then recorded in the journal, and other key folders follow it.
 * SL_E_MISSING: there is no such keeper, or none of its data is at that address. SL_E_RETRY: it
 * does not answer, or the journal entry has not reached any keeper yet.
 *
 * If `address` is NULL, only the credentials (`access`) change. Any key folder can do that, but
 * only for itself, because key folders take no credentials from the journal. SL_E_REFUSED: the
 * keeper rejects the new credentials. */
sl_rc sl_keeper_move(struct sl *sl, const struct sl_keeper_move *job, struct sl_err *err);

struct sl_keeper_fill {
    struct sl_key_location at;
    const char *alias;
    bool dry_run;
    bool quick; /* do not read the shards that were verified before */
};
/* Fill an added keeper with the data that it lacks, from the other keepers. SL_E_BROKEN: some data
 * cannot be rebuilt or is disputed, and the rest was sent. SL_E_UNSAFE: everything was sent, but
 * not everything was verified. */
sl_rc sl_keeper_fill(struct sl *sl, const struct sl_keeper_fill *job, struct sl_filled *ret,
                     struct sl_err *err);

/* ---- listing and testing keepers ---- */
typedef sl_rc sl_keeper_each_line(void *ctx, const struct sl_keeper_line *line, struct sl_err *err);
sl_rc sl_list_keepers(struct sl *sl, const struct sl_key_location *at, sl_keeper_each_line *each,
                      void *ctx, struct sl_err *err);

enum sl_allowed { SL_ALLOWED_UNKNOWN, SL_ALLOWED_NO, SL_ALLOWED_YES };
struct sl_keeper_tested {
    char alias[65];
    bool unreachable, timed;
    uint64_t latency_us; /* median of small requests; valid if `timed` */
    /* measured by writing and reading back 4 MiB, or else on existing shards; 0: not possible with
     * these credentials */
    uint64_t write_bytes_s, read_bytes_s;
    bool left; /* the 4 MiB of test data remain, because the keeper is append-only */
    /* what this machine's credentials allow */
    enum sl_allowed write, read, list, verify, overwrite, remove;
    bool empties; /* this machine could delete everything there */
    bool account_empties;
    char note[160], trouble[256];
    struct sl_meaning note_meaning, trouble_meaning;
};
typedef sl_rc sl_keeper_each_tested(void *ctx, const struct sl_keeper_tested *t,
                                    struct sl_err *err);
/* Test one keeper, or all if `alias` is NULL. This stores test objects next to the production's,
 * and deletes them where possible. SL_E_RETRY: a keeper is unreachable. */
sl_rc sl_test_keepers(struct sl *sl, const struct sl_key_location *at, const char *alias,
                      sl_keeper_each_tested *each, void *ctx, struct sl_err *err);

/* A server that is not a keeper yet. Every text except `address` may be NULL. */
struct sl_keeper_trial {
    /* if it names a production, that production's network proxy is used */
    struct sl_key_location at;
    const char *address;          /* as the provider shows it, or "@FILE" */
    const char *kind;             /* "sftp", "webdav" or "s3", if the address does not show it */
    const char *account, *folder; /* added to the address; the folder may be a bucket */
    const char *access;           /* the credentials file; NULL: make no connection */
    const char *proxy;
};
struct sl_keeper_tried {
    const char *kind;   /* "sftp", "webdav", "s3", "keep", or "" if unknown */
    char address[4096]; /* with its labels, for sl_keeper_add() */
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
sl_rc sl_keeper_choose_disk(struct sl *sl, const struct sl_key_location *at, const char *alias,
                            const char *folder, unsigned *others, struct sl_err *err);

/* Sets a keeper's label country= in this key folder only; "" removes it. The keeper need not be
 * reachable. No journal entry is written, so no kit becomes outdated. */
sl_rc sl_keeper_set_country(struct sl *sl, const struct sl_key_location *at, const char *alias,
                            const char *country, struct sl_err *err);

struct sl_keeper_loss {
    struct sl_key_location at;
    const char *name; /* the keeper to mark as lost, or NULL */
    bool asked;       /* the user has asked who was arrested, and who withdrew consent */
    /* If set, it is called when only that confirmation can end the doubt, and returns the
     * answer. */
    bool (*ask)(void *ctx);
    void *ctx;
};
struct sl_keeper_doubt {
    unsigned unread_count; /* 0: no doubt remains */
    char unread[32][65];   /* the keepers that may hold such a record */
    bool must_ask;         /* connecting those that are not lost would not be enough */
    bool confirmed;        /* this call has recorded the confirmation */
    bool until_seen;       /* the key is write-only, so its mark ends when the disk is found */
};
/* Mark a keeper as permanently lost, in this key folder only, and then read the keepers that
 * answer. Nothing waits for a lost keeper, it is not counted, and new kits omit it. Its data is
 * still read whenever it answers, and sl_keeper_fill() removes the mark. SL_E_REFUSED: no keeper
 * would remain, or a write-only key names a server or a connected disk. */
sl_rc sl_keeper_mark_lost(struct sl *sl, const struct sl_keeper_loss *job,
                          struct sl_keeper_doubt *ret, struct sl_err *err);
/* Removes the mark of a keeper that need not be reachable, such as a disk that went abroad. */
sl_rc sl_keeper_undo_loss(struct sl *sl, const struct sl_key_location *at, const char *alias,
                          struct sl_err *err);

#endif
