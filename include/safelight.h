/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The public face of Safelight: what the command does, as functions. Opaque types, plain structs of
 * strings and numbers; no type of a foreign library shows through. Every function returns sl_rc and
 * fills *err on failure; nothing here prints: talk goes to the callbacks of struct sl_talk.
 *
 * Strings are UTF-8 or, for paths, any bytes but NUL, ended by NUL. Views given to callbacks live
 * only as long as the call. A callback may come from any thread, but never two at once.
 *
 * Any C from C99 on takes it; C++ puts extern "C" around the include. Guards stand here in place of
 * #pragma once, which does not hold for a header that is compiled by itself.
 */
#ifndef SAFELIGHT_H
#define SAFELIGHT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/err.h>

#define SL_VERSION_TEXT "0.1.0" /* the newest heading of CHANGELOG.md; the build compares */
#define SL_FORMAT_TEXT  "1"

#define SL_WORDS_TEXT 64u /* six words of up to 8 letters, blanks, NUL */

struct sl; /* one program's use of the library */

enum sl_level { SL_SAY_DETAIL, SL_SAY_INFO, SL_SAY_WARNING };

struct sl_progress_keeper {         /* how far one keeper is with what it should hold */
    const char *alias;              /* not escaped */
    uint64_t done_bytes, all_bytes; /* it took so much of so much */
    uint64_t waiting_bytes;         /* on the way to it, or in the spool, as shards and slips */
    bool away;                      /* what it should hold goes to the spool meanwhile */
    bool unproved;                  /* it takes things, and does not prove them to this machine */
};
struct sl_progress {
    const char *task; /* "offload", "restore", ... (stable, for machines) */
    uint64_t done_bytes, all_bytes;
    uint64_t done_files, all_files;
    const char *name; /* file at hand, may be NULL; not escaped */
    const char *roll; /* of an offload; else NULL */
    /* An offload's stages, in bytes of the card: read once; read twice, and the packs agree with
     * it; proved by as many keepers as "safe to format" wants. */
    uint64_t read_bytes, checked_bytes, held_bytes;
    unsigned keeper_count; /* 0: this journey gives nothing to keepers */
    const struct sl_progress_keeper *keepers;
    uint32_t refusing; /* bit i: keepers[i] is present and stores nothing; a full disk, say */
};

struct sl_talk {
    void *who;
    void (*say)(void *who, enum sl_level level, const char *text); /* one message, may have lines */
    void (*progress)(void *who, const struct sl_progress *p);      /* may be NULL */
};

/* Where a passphrase comes from; the first that is set counts, else the terminal is asked. File
 * and command give exactly one line; of a descriptor one line is read and no byte more. */
struct sl_passphrase_from {
    const char *file;
    int fd;              /* -1: none */
    const char *command; /* run as `sh -c command` */
};

sl_rc sl_start(const struct sl_talk *talk, struct sl **ret, struct sl_err *err);
void sl_end(struct sl *sl);
/* Where the system locked no memory for a key, so that it may be swapped to a disk: a warning, once
 * in a run. To be called when the program has done what it was started for; long journeys say it
 * when they begin. */
void sl_warn_unlocked(struct sl *sl);
/* Ask every journey under way to stop cleanly (SL_E_CANCELLED). Async-signal-safe. */
void sl_stop(struct sl *sl);

/* ---- age files, for anyone ---- */
struct sl_seal {
    const char *const *recipients; /* "age1..." */
    size_t recipient_count;
    const char *const *recipient_files; /* one recipient a line, # comments; "-": standard input */
    size_t recipient_file_count;
    bool passphrase; /* seal to a passphrase instead */
    struct sl_passphrase_from from;
    bool armor;
    const char *in;  /* NULL or "-": standard input */
    const char *out; /* NULL or "-": standard output */
    bool force;      /* an `out` that exists is replaced; otherwise that is SL_E_USAGE */
};
sl_rc sl_seal_file(struct sl *sl, const struct sl_seal *job, struct sl_err *err);

struct sl_unseal {
    const char *const *identity_files; /* age identity files, themselves sealed or not */
    size_t identity_file_count;
    struct sl_passphrase_from from; /* of the file, or of sealed identity files */
    const char *in, *out;
    bool force;
};
/* On damage nothing after the last good chunk is written and what was written stays as OUT.part
 * (SL_E_BROKEN). */
sl_rc sl_unseal_file(struct sl *sl, const struct sl_unseal *job, struct sl_err *err);

/* ---- homes and productions ---- */
struct sl_home_at {         /* which home, which production, how it is unlocked */
    const char *home;       /* folder; never NULL: the program says where it looks for one */
    const char *production; /* alias; NULL: the only one */
    struct sl_passphrase_from from;
    bool no_passphrase; /* when a home is made: keep its keys without one */
    bool low_memory;
    const char *kit; /* a kit's file in the place of a production: offload, send, status */
    uint64_t up_bytes_s, down_bytes_s; /* to and from keepers over the network; 0: no limit */
    unsigned connections;    /* to keepers over the network at a time; 0: as the verb likes */
    const char *known_hosts; /* the person's ~/.ssh/known_hosts, where servers of sftp:// are looked
                                up when a keeper is named; NULL: there is none */
    bool one_thread;         /* send: no threads at all, fixed order (tests, simulator) */
};

struct sl_init {
    struct sl_home_at at;       /* at.production: ALIAS of the new production */
    const char *const *keepers; /* "alias=URL[,device=..][,operator=..][,country=..]"; for URL
                                  "@FILE": an invitation of a keeper, address first */
    size_t keeper_count;
    unsigned need;
    const char *const *lockers;
    size_t locker_count;
    const char *name;            /* on the maker's card where the home has no identity yet; NULL:
                                    "maker" */
    const char *const *trustees; /* "[ALIAS=]CARD"; none: this home holds every key itself */
    size_t trustee_count;
    unsigned quorum;           /* t */
    const char *const *grants; /* "LOCKER=CARD": sealed to that person before the key is wiped */
    size_t grant_count;
    const char *invitations;   /* folder for them; NULL: each beside its card */
    const char *const *access; /* "NAME=FILE": what keeper NAME wants to be shown ("-": stdin) */
    size_t access_count;
    const char *proxy; /* "socks5h://ADDRESS:PORT", "@FILE" where it has a password; NULL: none */
    bool one_trustee_opens; /* t = 1 is meant */
    bool one_arrest_blocks; /* t = m is meant */
    bool dry_run;
};
struct sl_init_done {
    unsigned invited; /* trustees first, then those granted */
    struct sl_init_invited {
        char alias[65];
        char out[4097];                 /* the invitation */
        char card_words[SL_WORDS_TEXT]; /* six words each: of the card, of the invitation */
        char words[SL_WORDS_TEXT];
        bool trustee;
    } * invitations;                 /* freed by sl_init_done_clear() */
    unsigned quorum, trustees;       /* t, m; 0 without trustees */
    char maker_words[SL_WORDS_TEXT]; /* six words of this home's key: whoever accepts sees them */
};
void sl_init_done_clear(struct sl_init_done *d);
/* Found a production. `done` may be NULL. With trustees: draw the quorum's secret, deal it, seal
 * every locker to the quorum and to those granted, and wipe what opens them. */
sl_rc sl_init_production(struct sl *sl, const struct sl_init *job, struct sl_init_done *done,
                         struct sl_err *err);

enum sl_home_kind {
    SL_HOME_ON_SET, /* recipients, keepers and a signing key of its own: can only write */
    SL_HOME_ABROAD, /* everything this home holds */
};
struct sl_home_make {
    struct sl_home_at at; /* the home it is made from: the founding one */
    enum sl_home_kind kind;
    const char *out;            /* folder of the new home; must not exist or be empty */
    const char *alias;          /* what the journal calls its author; NULL: "on set" / "abroad" */
    const char *const *lockers; /* on set: lockers it may write to; none: all */
    size_t locker_count;
    struct sl_passphrase_from new_from; /* passphrase of the new home */
    bool new_no_passphrase;
};
sl_rc sl_home_make_one(struct sl *sl, const struct sl_home_make *job, struct sl_err *err);

struct sl_home_forgotten {
    unsigned productions; /* that were looked at */
    unsigned files;
    uint64_t bytes;
};
/* Remove what a home has read of the journal, of every production or of at->production alone.
 * Nothing is asked for, and nothing is lost: keepers give it again. SL_E_MISSING: the home does not
 * know that production. */
sl_rc sl_home_forget(struct sl *sl, const struct sl_home_at *at, struct sl_home_forgotten *ret,
                     struct sl_err *err);

/* ---- the way in ---- */
/* The roll's generation of the ASC MHL history (docs/crew/mhl.md). It says nothing of who, where and on
 * which machine unless it is asked to: NULL is not said. */
struct sl_mhl_wish {
    bool c4; /* these hashes beside xxh128 */
    const char *hostname, *author, *location, *comment;
};

/* The roll's report (docs/crew/report.md). It lies in the vault in any case; it says nothing of the
 * machine and of where the card was unless it is told what: NULL is not said. */
struct sl_report_wish {
    const char *dir;         /* a folder for a copy at hand, with the verdict; NULL: none */
    const char *host, *from; /* the machine; where the card was */
    bool pictures;           /* the copy has them, as the report in the vault does */
    bool all_clips;          /* wait until each was looked into, however long that takes */
};

/* Clearing: zeros over all of a card whose film is safe, so that nothing can be found on it any
 * more (docs/crew/clearing.md). What a person is asked before: */
struct sl_clear_about {
    const char *card;
    const char *roll;  /* NULL: no clip is left, only what an interrupted clearing has to end */
    const char *maker; /* of the card, in words */
    uint64_t clips;
    uint64_t bytes;               /* that fit on the card: so many are written */
    unsigned least_min, most_min; /* that takes about so long */
    bool offered;                 /* nobody asked for it yet, and the card is safe to format */
};
typedef sl_rc sl_clear_ask(void *who, const struct sl_clear_about *about, bool *yes,
                           struct sl_err *err);

enum sl_clear_end {
    SL_CLEARED_NOT,     /* nobody wanted it */
    SL_CLEARED_REFUSED, /* somebody did, and nothing was written: the card is as it was */
    SL_CLEARED_HALF,    /* it broke off: film can still be found */
    SL_CLEARED_ALL,
};
struct sl_cleared { /* what became of it */
    enum sl_clear_end end;
    char kind[24];  /* a stable word for why not (docs/reference/json.md) */
    char text[480]; /* the same in a sentence */
};

/* Card number `which` of a queue was begun here as `roll`, and that is not safe yet. The name that
 * it has in the queue may be changed to that one now: then it goes on. */
typedef sl_rc sl_queue_begun(void *who, size_t which, const char *roll, struct sl_err *err);

struct sl_offload {
    struct sl_home_at at;
    const char *card, *locker, *roll; /* locker NULL: the only one */
    const char *const *without; /* keepers to leave out of this run, by the person's own word */
    size_t without_count;
    const char *const *leave_out; /* files and folders of the card that cannot be read */
    size_t leave_out_count;
    const char *const *deleted; /* clips that lists on the card name, and were deleted on purpose */
    size_t deleted_count;
    struct sl_mhl_wish mhl;
    struct sl_report_wish report;
    bool send_all; /* also what earlier rolls hold */
    bool dry_run;
    bool one_thread; /* no threads at all, fixed order (tests, simulator) */
    bool clear;      /* the card, as soon as its film is safe */
    /* With `clear`: asked before anything begins, and NULL is yes. Without: offered at the end, of
     * a single card that can be cleared; NULL: it is not. */
    sl_clear_ask *clear_ask;
    void *clear_who;
    /* All three only of sl_offload_queue(). */
    bool proxies; /* make small copies of clips that have none, once the card is held; those that
                     the camera wrote leave first in any case, where a keeper is far away */
    sl_queue_begun *begun; /* told before anything begins; NULL: nobody asks */
    bool remember;         /* safe rolls, until sl_offload_done() */
    const char *person;    /* the person's own folder: what lies in it is no card, unless a camera
                              wrote it; NULL: every folder is one */
};

#define SL_REASON_MAX  24u
#define SL_REASON_TEXT 512u /* bytes: a letter takes two or more in most scripts */

/* Forget what this machine remembers of an unfinished roll: nobody will go on with it. Needs no
 * card. *dropped: how many runs were forgotten. SL_E_MISSING: there is none of that name. */
sl_rc sl_offload_forget(struct sl *sl, const struct sl_home_at *at, const char *roll, bool dry_run,
                        unsigned *dropped, struct sl_err *err);

struct sl_verdict_mhl { /* the card held against the lists of hashes on it; all 0: there are none */
    uint64_t histories, generations, lists; /* read; lists: MHL files beside the footage */
    uint64_t agreed, existed;               /* existed: the list asks for no more */
    uint64_t altered, missing, fresh, uncompared;
    uint64_t folders_altered; /* a folder or a record was removed or added */
    uint64_t faults;          /* of histories and lists themselves */
    uint64_t moved; /* files that lie elsewhere on the card than a list says, byte for byte */
};

struct sl_verdict { /* may the card be formatted? docs/crew/safe-to-format.md */
    bool safe;
    bool left_out;         /* true: nothing was offloaded (dry run) */
    char sentence[512];    /* the verdict in one sentence */
    char margin[200];      /* of that: how many keepers may be lost, or how far it has come */
    char place[200];       /* of that: what a raid on this machine's place would take; "" */
    unsigned reason_count; /* what is missing, one sentence each */
    char reasons[SL_REASON_MAX][SL_REASON_TEXT];
    unsigned more_reasons; /* without room; the last sentence says how many */
    unsigned remark_count; /* true, but no hindrance */
    char remarks[SL_REASON_MAX][SL_REASON_TEXT];
    unsigned more_remarks;
    unsigned need, keepers, proved, may_be_lost, far;
    uint64_t files, folders, bytes, packs, parts;
    struct sl_verdict_mhl mhl;
    uint64_t clips;         /* of the card; one in several files counts once */
    char card_type[24];     /* whose card: "sony-xavc", "mixed", "unknown" (docs/crew/cards.md) */
    uint64_t resumed_bytes; /* of these, sealed by an earlier run that was killed */
    /* Of files and bytes: what earlier rolls hold already, which was not sent again. */
    uint64_t referred_files, referred_bytes;
    uint64_t elapsed_ms;
    char reason_kinds[SL_REASON_MAX][24]; /* a stable word for each reason (docs/reference/json.md) */
    char number[12]; /* by which people speak of the roll, "412-093-785"; "": this machine does not
                        know it */
    unsigned said_disks; /* it is safe only if so many disks are what the person said they are
                            (device=, primarycache=); 0: it is safe without that word, or not */
    /* It was no card: a folder of the person's, or small copies of a card, whose clips are another
     * roll. Nobody should format anything for it. A check sets it only if nothing is missing. */
    bool kept;
    struct sl_cleared cleared;
};
/* SL_OK: safe to format. SL_E_UNSAFE: everything done that could be, verdict says what is missing.
 * *verdict is filled in both cases, and as far as it goes in others. */
sl_rc sl_offload_card(struct sl *sl, const struct sl_offload *job, struct sl_verdict *verdict,
                      struct sl_err *err);

/* Several cards, one after the other, with one passphrase. */
struct sl_queued {
    const char *card, *roll;
};
/* Told of each as soon as it is over: what became of it, and its verdict as sl_offload_card()
 * fills it. Those that were not begun, because somebody asked to stop, are told too. */
typedef sl_rc sl_queue_each(void *who, const struct sl_queued *which,
                            const struct sl_verdict *verdict, const struct sl_err *outcome,
                            struct sl_err *err);
/* `job` says all but card and roll, which are NULL there. SL_E_USAGE before anything begins where a
 * card or the name of a roll stands twice. A card that fails holds up no other. The gravest outcome
 * is returned, in this order: SL_E_CANCELLED, BROKEN, REFUSED, SYSTEM, MISSING, USAGE, RETRY,
 * UNSAFE; SL_OK: all of them are safe to format. */
sl_rc sl_offload_queue(struct sl *sl, const struct sl_offload *job, const struct sl_queued *cards,
                       size_t count, sl_queue_each *each, void *who, struct sl_err *err);
/* Whoever waits for the verdicts has them: what `remember` kept is forgotten. Without this (a kill)
 * the same offload goes on, sends nothing twice, and says them again. Does not fail: what stays by
 * mistake only makes the next run look at that card again. After a queue that ended with
 * SL_E_CANCELLED, the same queue still sends nothing twice, until another offload is done. */
void sl_offload_done(struct sl *sl);

/* End a clearing that was interrupted, on a card without clips: that needs no home and no keeper.
 * `ask` as above; NULL is yes. SL_E_USAGE: there are files on it, which are to be offloaded first;
 * SL_E_REFUSED: ret->text says why. *ret is filled in all cases. */
sl_rc sl_clear_rest(struct sl *sl, const char *card, sl_clear_ask *ask, void *who,
                    struct sl_cleared *ret, struct sl_err *err);

/* Push what waits in the spool to its keepers. SL_E_RETRY while something still waits. */
struct sl_sent {
    uint64_t objects, bytes, waiting;
};
sl_rc sl_send_spool(struct sl *sl, const struct sl_home_at *at, struct sl_sent *ret,
                    struct sl_err *err);

/* ---- what is there ---- */
enum sl_listed { SL_LISTED_LOCKER, SL_LISTED_ROLL, SL_LISTED_FOLDER, SL_LISTED_FILE };
struct sl_list_line {
    enum sl_listed what;
    const char *path; /* "camera", "camera/A001", "camera/A001/CLIP/C0001.MP4"; not escaped */
    size_t path_bytes;
    uint64_t bytes, files;
    int64_t mtime_s;
    uint32_t mtime_ns, mode;
    bool whole;         /* rolls: the last part is there, and all before it */
    bool readable;      /* false: this home does not hold the locker's key */
    const char *author; /* rolls: who offloaded it */
    int64_t claimed;    /* rolls: when, as claimed */
    uint8_t sha256[32]; /* files */
    const char *made;   /* what Safelight made of the card: "mhl"; else "" or NULL */
    bool revoked;       /* rolls: see struct sl_revoked_roll */
    const char *number; /* rolls: by which people speak of it */
};
typedef sl_rc sl_list_each(void *who, const struct sl_list_line *line, struct sl_err *err);
/* `what`: NULL or "" for lockers and rolls, "camera" for its rolls, deeper for files. */
sl_rc sl_list(struct sl *sl, const struct sl_home_at *at, const char *what, bool recursive,
              sl_list_each *each, void *who, struct sl_err *err);
/* The same of several, each a path, or the name of a clip wherever it lies, or either with * and ?
 * for what is not known. What fits nothing is SL_E_MISSING at the end; the others are shown. */
sl_rc sl_list_all(struct sl *sl, const struct sl_home_at *at, const char *const *what, size_t count,
                  bool recursive, sl_list_each *each, void *who, struct sl_err *err);
/* The same of small copies alone: those of A001 are the roll A001-proxies, and either name finds
 * them. */
sl_rc sl_list_proxies(struct sl *sl, const struct sl_home_at *at, const char *const *what,
                      size_t count, bool recursive, sl_list_each *each, void *who,
                      struct sl_err *err);

/* ---- the way out ---- */
/* Roll `asked` lacks something that its card did not give then; `whole` has all of that roll, and
 * the rest. *take: restore that one. */
typedef sl_rc sl_restore_whole(void *who, const char *asked, const char *whole, bool *take,
                               struct sl_err *err);
struct sl_restore {
    struct sl_home_at at;
    const char *what; /* "camera/A001[/path]" or "camera" */
    const char *dest;
    bool dry_run;
    bool one_thread;
    bool revoked;            /* also what is believed by nobody: see struct sl_revoked_roll */
    sl_restore_whole *whole; /* NULL: the roll that was asked for, and a word of the other */
    void *who;
    /* In place of `what`: several, each as for sl_list_all(). What comes of more than one roll, or
     * of a locker, lies in folders of the rolls' names. */
    const char *const *words;
    size_t word_count;
    /* Texts (edit lists, XML, projects): of all that only the clips that they name. Neither `what`
     * nor `words` are needed then. */
    const char *const *used_in;
    size_t used_in_count;
    /* Only the small copies, which are rolls of their own. Those of A001 come into the folder A001,
     * each into "Proxy" beside its original's place. Words may name either; without: all. */
    bool proxies;
};
struct sl_keeper_report { /* what one keeper did in this run */
    char alias[65];
    bool away;                          /* could not be reached at all */
    uint64_t lied_shards, lied_slips;   /* answered, with wrong bytes */
    uint64_t lacks_shards, lacks_slips; /* should hold it, does not */
    uint64_t gave_shards;
    char first_trouble[256]; /* what was seen first, in words; "" for none */
    bool lost;               /* for good, by this home's own word: nobody waits for it */
};
struct sl_restored {
    uint64_t files, folders, bytes; /* written or found whole */
    uint64_t kept_files;            /* of these, already there and right */
    uint64_t made_files;            /* besides: what Safelight made of the card, its MHL */
    uint64_t failed_files;          /* could not be rebuilt or written */
    unsigned keeper_count;
    struct sl_keeper_report keepers[32];
    uint64_t elapsed_ms;
    uint64_t free_bytes; /* at the destination, before it began */
};
/* SL_OK: every byte asked for is right (liars are named in *ret and said). SL_E_BROKEN: something
 * could not be rebuilt; the rest was restored. */
sl_rc sl_restore_tree(struct sl *sl, const struct sl_restore *job, struct sl_restored *ret,
                      struct sl_err *err);

/* ---- what is safe, what is not ---- */
struct sl_keeper_line {
    char alias[65], kind[16]; /* "folder", "s3", "sftp", "dav", "davs", "keep" */
    char place[1025];         /* its address, without credentials; not escaped */
    char device[257], operator_[257], country[257]; /* labels; "": not said */
    char disk[160]; /* its disks or host: "sda+sdb"; who shares one is one loss; "": nobody knows */
    char note[160]; /* what its kind has to say for itself; "" */
    unsigned shard; /* which of every pack's shards it gets */
    bool away, far, listed;          /* listed: the two counts are what it lists */
    bool account_empties;            /* whoever has its account can remove everything */
    uint64_t shards, slips, waiting; /* waiting: in this home's spool */
    uint64_t answered;               /* of what it took and has not proved, kept there too */
    uint64_t behind;                 /* entries of others that nobody carried on to it yet */
    int64_t proved; /* when all it was asked for was proved to this home, as claimed; 0: never */
    char trouble[256];
    int64_t counted; /* when it listed these shards, as claimed */
    bool lost;       /* for good, by this home's own word: nobody waits for it or counts it */
};
#define SL_RAIDS_MAX 96u
struct sl_status_raid {
    char what[16];        /* "machine", "device", "operator", "country" (stable, for machines) */
    char name[257];       /* whose, or which; "-" for this machine */
    uint32_t keepers;     /* bit i: keeper i falls */
    unsigned taken, left; /* left: of those that are there now and have everything */
    bool suffice;         /* what is left is enough to rebuild */
};
struct sl_status_roll {
    char locker[65], roll[80], author[65]; /* locker "": this home cannot read it; `roll` is then
                                              the number of its first session, for check */
    bool whole, readable;
    uint64_t parts, packs;
    unsigned keepers_full; /* keepers that list every shard of it */
    unsigned may_be_lost;  /* any so many keepers may vanish */
    uint32_t full;         /* bit i: keeper i is one of them, and was not seen to lie */
    char number[12];       /* by which people speak of it, and which check takes */
    int64_t claimed;       /* when it was begun, as its author claims */
    uint64_t bytes;        /* of the card; 0 where this home cannot know, and then: */
    uint64_t at_most;      /* ... so much fits into its packs */
    /* All that a verdict wants, as it was proved before; but an entry counts where a keeper lists
     * it. Not to format a card by: sl_check_rolls(). */
    bool safe_by_lists;
    bool kept;           /* that is so, and it was no card: see struct sl_verdict */
    unsigned said_disks; /* `safe_by_lists` rests on the user's claim about so many disks */
};
/* A roll that was written with a key after that was revoked. Its owner may have been told that the
 * card is safe to format, or a thief wrote it: nobody believes it until the maker does. */
struct sl_revoked_roll {
    struct sl_status_roll is; /* without what keepers hold */
    int64_t claimed;          /* when, as claimed */
    char entry[65];           /* for sl_kit_believe_roll(); "" while its end is missing */
};
/* Whether the film is lost with this home, as far as it knows. */
enum sl_only_key {
    SL_KEY_ELSEWHERE, /* trustees open the film, a copy was made, or this home reads nothing */
    SL_KEY_PERHAPS,   /* a copy was begun, and this home did not see its end */
    SL_KEY_HERE,      /* this home is the only key */
};
struct sl_status {
    char production[65];
    bool can_read; /* this home holds the care key */
    bool maker;    /* this home may add keepers */
    unsigned need, keeper_count, locker_count;
    struct sl_keeper_report keepers[32];
    struct sl_keeper_line lines[32]; /* of the same keepers: what each is and holds */
    uint32_t here;                   /* bit i: keeper i answers, and was not seen to lie */
    unsigned left; /* so many have everything now: of the roll that has the fewest */
    unsigned raid_count;
    struct sl_status_raid raids[SL_RAIDS_MAX]; /* what of a raid would be left */
    uint64_t waiting_objects;                  /* in this home's spool */
    unsigned unfinished;                       /* rolls begun here and not yet safe */
    uint64_t entries, unknown_entries, foreign_slips, sessions;
    uint64_t unbelieved;      /* entries of unknown, revoked or unauthorised authors */
    uint64_t missing_entries; /* that somebody, or this home, saw and no keeper gives */
    uint64_t convicted;       /* sessions that signed two entries with one number */
    /* Over the limit for one author, so that they were counted and left out; `over_by`: whose most
     * of them are. And what authors have seen that was too much to be compared with keepers. */
    uint64_t over_sessions, over_entries, over_heads;
    char over_by[128];
    unsigned namesakes; /* keys that go by one name with another */
    unsigned quorum;    /* t; 0: no trustees */
    unsigned trustee_count, accepted;
    bool test_opened; /* the acceptances have opened the test locker; `heirs`: enough accepted */
    struct sl_status_trustee {
        char alias[65];
        bool accepted, lied; /* lied: signed an answer for the test locker that is false */
    } trustees[16];
    unsigned requests; /* that wait for an answer of this trustee, or for answers to this person */
    uint64_t shut_parts; /* parts of rolls in lockers that this home cannot read */
    size_t roll_count;
    struct sl_status_roll *rolls; /* freed by sl_status_clear */
    size_t revoked_count;
    struct sl_revoked_roll *revoked; /* the same */
    enum sl_only_key only_key;
    bool heirs; /* these trustees took the place of others: there is no test locker for them */
    /* Past trustees who handed over to two sets of new ones, which nobody may: both can open. */
    unsigned torn_count;
    char torn[16][65]; /* aliases */
    uint32_t have_all; /* of `here`: who is `full` in every roll */
};
/* Everything anew: each keeper gives its lists, and all entries of the journal. */
sl_rc sl_status_of(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                   struct sl_err *err);
/* The same by what this home knows: a keeper that once listed every shard it should have is asked
 * for one of them, and not for its list (lines[].counted says when that was). */
sl_rc sl_status_known(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                      struct sl_err *err);
void sl_status_clear(struct sl_status *s);
/* Either of them (`all`: the first) in little memory, however many rolls there are. It is shown
 * once, with `rolls` and `revoked` NULL: during that call each can be asked for, by its number
 * below its count. SL_E_SYSTEM: it lay aside in the home, and cannot be read back. */
struct sl_status_rolls;
typedef sl_rc sl_status_shown(void *who, const struct sl_status *s,
                              const struct sl_status_rolls *rolls, struct sl_err *err);
sl_rc sl_status_show(struct sl *sl, const struct sl_home_at *at, bool all, sl_status_shown *show,
                     void *who, struct sl_err *err);
sl_rc sl_status_roll_at(const struct sl_status_rolls *rolls, size_t number,
                        struct sl_status_roll *ret, struct sl_err *err);
sl_rc sl_status_revoked_at(const struct sl_status_rolls *rolls, size_t number,
                           struct sl_revoked_roll *ret, struct sl_err *err);

/* ---- the whole main job, rehearsed ---- */
struct sl_rehearse {
    const char *dir;  /* folder of its own; NULL: one beneath `tmp`, removed again */
    const char *card; /* the person's own card, read only; NULL: one is made with ffmpeg */
    const char *tmp;  /* where a folder is made when dir is NULL; NULL: /var/tmp */
    bool keep;        /* leave everything there */
    unsigned clip_mb; /* size of the one big clip; 0: 300 */
};
/* Talks while it goes; its table goes to `say` at the end. SL_OK only if all agrees. After another
 * failure than SL_E_CANCELLED the folder is left to be looked at, and named. */
sl_rc sl_rehearse_all(struct sl *sl, const struct sl_rehearse *job, struct sl_err *err);

#include <safelight/people.h>

#include <safelight/opening.h>
#include <safelight/order.h>

#include <safelight/entry.h>

#include <safelight/keep.h>

#include <safelight/care.h>

#include <safelight/mhl.h>

#include <safelight/record.h>

#include <safelight/look.h>

#include <safelight/release.h>

#include <safelight/report.h>

#include <safelight/voice.h>

#endif
