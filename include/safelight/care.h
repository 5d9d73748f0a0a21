/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face (safelight.h): what the care key does for a production. Keepers asked for
 * proof, a keeper added and filled, a keeper tried out. Include safelight.h, not this.
 */
#ifndef SAFELIGHT_CARE_H
#define SAFELIGHT_CARE_H

#include <safelight.h>

/* ---- check ---- */
struct sl_check {
    struct sl_home_at at;
    const char *roll; /* "camera/A001", "A001", or a number that status shows; NULL: every roll */
    bool recall;      /* read no pack: say again what was said last, or is due by what keepers have
                    proved since. A home that may only write says what it still knows of `roll` */
    bool one_thread;
};
struct sl_check_keeper { /* what one keeper made of one roll */
    char alias[65];
    bool away;   /* some of it could not be asked */
    bool proved; /* all of it, and not from memory */
    bool far;    /* out of this machine's reach */
    uint64_t proved_shards, proved_slips;
    uint64_t weak_shards, weak_slips; /* right, and nothing says that they left memory */
    uint64_t lied_shards, lied_slips, lacks_shards, lacks_slips;
    bool unasked;      /* recalled: nobody knows that it has proved its shards; check asks it */
    uint64_t unfilled; /* shards and slips that it was not given yet: it was added later */
    char first_trouble[256];
    bool on_card; /* it lies on the roll's card: it has not proved, whatever it gives */
    bool lost;    /* for good, by this home's own word: the verdict says nothing of it */
};
struct sl_checked {
    char locker[65], roll[80], author[65]; /* locker "": this home cannot read it */
    bool readable, whole;
    int64_t offloaded;       /* when, in Unix seconds, as its author claims */
    uint64_t files, bytes;   /* that the verdict speaks of; 0 where they cannot be read */
    bool said;               /* the machine that offloaded it has said what it knows */
    uint64_t packs, unbuilt; /* packs that cannot be rebuilt from who answers */
    uint64_t entries, lost;  /* slips of entries that nobody gives */
    struct sl_verdict verdict;
    unsigned keeper_count;
    struct sl_check_keeper keepers[32];
    bool namesakes; /* other cards have this name, and were not asked for: say the number with it */
};
typedef sl_rc sl_check_each(void *who, const struct sl_checked *roll, struct sl_err *err);
/* Shows each roll once it was checked. SL_OK: all of them are safe to format, or (no card)
 * kept; SL_E_UNSAFE: some are not yet; SL_E_BROKEN: of some, something cannot be rebuilt;
 * SL_E_MISSING: there is no such roll. Writes nothing to any keeper. */
sl_rc sl_check_rolls(struct sl *sl, const struct sl_check *job, sl_check_each *each, void *who,
                     struct sl_err *err);

/* ---- a keeper more ---- */
struct sl_filled {
    uint64_t shards, slips;         /* sent by this run (dry run: would be) */
    uint64_t had_shards, had_slips; /* there already, and right */
    uint64_t weak;                  /* right, and nothing says that they left memory */
    uint64_t unbuilt, lost;         /* packs and entries that nobody gives any more */
    uint64_t bytes;                 /* sent */
};
struct sl_person_line; /* people.h */
typedef sl_rc sl_keeper_each_kit(void *who, const struct sl_person_line *kit, struct sl_err *err);
struct sl_keeper_add {
    struct sl_home_at at;
    const char *keeper; /* "NAME=URL[,labels]" or "NAME=@FILE", as for init */
    const char *access; /* file with what it wants to be shown; NULL: nothing */
    bool dry_run;
    /* Shown each kit that gives nothing to it, before it is filled: kits read no journal, and have
     * to be made anew. May be NULL. */
    sl_keeper_each_kit *kit;
    void *who;
};
/* The maker's: add a keeper to a living production, say so in the journal, and fill it. Run again
 * it goes on. As sl_keeper_fill_one() fails; SL_E_USAGE, SL_E_REFUSED before anything was done. */
sl_rc sl_keeper_add_one(struct sl *sl, const struct sl_keeper_add *job, struct sl_filled *ret,
                        struct sl_err *err);

struct sl_keeper_move {
    struct sl_home_at at;
    const char *alias, *place; /* "URL[,labels]"; labels that it has stay where none is said */
    sl_keeper_each_kit *kit;   /* shown each kit that looks for it where it was; may be NULL */
    void *who;
    const char *access; /* file with what it wants to be shown from now on; NULL: as before */
    /* Shown each home and kit that still has the old words, copies of this home as one line that is
     * a maker's; may be NULL. */
    sl_keeper_each_kit *due;
};
/* The maker's: a keeper has another address. It must answer there, with what it held; then the
 * journal says so, and other homes take it up. SL_E_MISSING: no such keeper, or nothing of it lies
 * there; SL_E_RETRY: it does not answer, or what was said has reached nobody yet.
 *
 * Where `place` is NULL only `access` is new, and every home can do it, for itself alone: it takes
 * no words from a journal. SL_E_REFUSED: the keeper does not let this home in with them. */
sl_rc sl_keeper_move_one(struct sl *sl, const struct sl_keeper_move *job, struct sl_err *err);

/* Give a keeper that was added what the others have; what it has is not sent again. SL_E_BROKEN:
 * some of it nobody can rebuild, the rest was given; SL_E_UNSAFE: given, and not all proved. */
sl_rc sl_keeper_fill_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         bool dry_run, struct sl_filled *ret, struct sl_err *err);

/* Keeper `alias` is lost for good: a mark in this home alone. From then on nothing waits for it,
 * nobody counts it, and new kits leave it out; what it holds is read whenever it answers, and
 * sl_keeper_fill_one() takes the mark away. SL_E_REFUSED: a kit or a home on set, or no keeper
 * would be left. */
sl_rc sl_keeper_lost_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         struct sl_err *err);

/* ---- keepers one by one ---- */
typedef sl_rc sl_keeper_each_line(void *who, const struct sl_keeper_line *line, struct sl_err *err);
sl_rc sl_keeper_list_all(struct sl *sl, const struct sl_home_at *at, sl_keeper_each_line *each,
                         void *who, struct sl_err *err);

enum sl_power { SL_POWER_UNKNOWN, SL_POWER_NO, SL_POWER_YES };
struct sl_keeper_tested {
    char alias[65];
    bool away, timed;
    uint64_t latency_us;                  /* median of small requests; where `timed` */
    uint64_t write_bytes_s, read_bytes_s; /* of 4 MiB written for it and read back, else of shards
                                             that lie there; 0: not with this credential */
    bool left;                            /* these 4 MiB stay there: the keeper only adds */
    enum sl_power write, read, list, prove, overwrite, remove; /* of this machine's credential */
    bool empties;                                              /* this machine could empty it */
    bool account_empties;
    char note[160], trouble[256];
};
typedef sl_rc sl_keeper_each_tested(void *who, const struct sl_keeper_tested *t,
                                    struct sl_err *err);
/* Try one keeper, or (alias NULL) all. Puts objects of its own at the keeper, beside the
 * production's, and takes them away again where that is possible. SL_E_RETRY where one is away. */
sl_rc sl_keeper_test_all(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         sl_keeper_each_tested *each, void *who, struct sl_err *err);

/* Two disks hold keeper `alias`, because one was copied: that in `folder` goes on being it. The
 * others that are plugged in keep what they have, under another name; *others counts them.
 * SL_E_MISSING: there is no such keeper, or none of it in `folder`. */
sl_rc sl_keeper_choose_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           const char *folder, unsigned *others, struct sl_err *err);

#endif
