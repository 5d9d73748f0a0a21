/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The status of a production: its keepers, its rolls, and what a raid would leave.
 */
#ifndef SAFELIGHT_STATUS_H
#define SAFELIGHT_STATUS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/keeper_report.h>
#include <safelight/key_location.h>
#include <safelight/unplug.h>

#define SL_RAIDS_MAX 96u
struct sl_status_raid {
    char what[16];        /* "machine", "device", "operator", "country" (stable identifiers) */
    char name[257];       /* which device, operator or country; "-" for this machine */
    uint32_t keepers;     /* bit i: keeper i is lost in this raid */
    unsigned taken, left; /* left: known holders of the worst roll, also disks elsewhere */
    bool suffice;         /* the remaining keepers are enough to restore */
};
struct sl_status_roll {
    /* locker "": this key folder cannot read it, and `roll` is the number of its first session,
     * which `check` accepts */
    char locker[65], roll[80], author[65];
    bool whole, readable;
    uint64_t parts, packs;
    unsigned keepers_full; /* keepers that list every shard of it */
    unsigned may_be_lost;  /* how many keepers may be lost, whichever they are */
    uint32_t full;         /* bit i: keeper i lists every shard, and was not seen to lie */
    char number[12];       /* reference number, which `check` accepts */
    int64_t claimed;       /* start time, as its author claims */
    uint64_t bytes;        /* size of the card's contents; 0 if this key folder cannot know */
    uint64_t max_bytes;    /* if `bytes` is unknown: the capacity of its packs */
    /* All conditions of the verdict are met, going by earlier verification, and counting an entry
     * as present if a keeper lists it. Do not format a card on this basis: use sl_check_rolls(). */
    bool safe_by_lists;
    bool kept;               /* the same, but the source was not a card: see struct sl_verdict */
    unsigned declared_disks; /* `safe_by_lists` depends on the user's claim about this many disks */
};
/* A roll written with a key that had been revoked. A thief may have written it, or the key's owner,
 * who may have been told that the card is safe to format. The roll is untrusted until the
 * administrator accepts it. */
struct sl_revoked_roll {
    struct sl_status_roll is; /* without the members about keepers */
    int64_t claimed;          /* time, as claimed */
    char entry[65];           /* for sl_work_decide_items(); "" without its last part */
    bool rejected;            /* by the administrator */
};
/* Whether losing this key folder would lose the footage, as far as this key folder knows. */
enum sl_only_key {
    SL_KEY_ELSEWHERE, /* there are trustees, a copy was made, or this key folder cannot decrypt */
    SL_KEY_PERHAPS,   /* a copy was started, but this key folder did not see it finish */
    SL_KEY_HERE,      /* this key folder holds the only key */
};
struct sl_status {
    char production[65];
    bool can_read; /* this key folder holds the journal key */
    bool admin;    /* this key folder is the administrator's, and may add keepers */
    unsigned need, keeper_count, locker_count;
    struct sl_keeper_report keepers[32];
    struct sl_keeper_line lines[32]; /* details and contents of the same keepers */
    uint32_t here;                   /* bit i: keeper i answers, and was not seen to lie */
    unsigned left; /* keepers that hold a complete roll, for the roll with the fewest */
    unsigned raid_count;
    struct sl_status_raid raids[SL_RAIDS_MAX]; /* what each possible raid would leave */
    uint64_t waiting_objects;                  /* in this key folder's spool */
    unsigned unfinished;                       /* rolls started on this machine and not yet safe */
    uint64_t entries, unknown_entries, foreign_entries, sessions;
    uint64_t untrusted; /* entries by unknown, revoked or unauthorised authors */
    /* seen by this key folder or by someone else, but held by no keeper */
    uint64_t missing_entries;
    uint64_t convicted; /* sessions that signed two entries with the same number */
    /* Sessions and entries over the limit for one author are counted and ignored; `over_by` names
     * the author of most of them. `over_heads` counts the journal heads that authors have seen but
     * that were too many to compare with the keepers. */
    uint64_t over_sessions, over_entries, over_heads;
    char over_by[128];
    unsigned same_name_keys; /* keys that share a name with another key */
    unsigned quorum;         /* t; 0: no trustees */
    unsigned trustee_count, accepted;
    /* the acceptances have unlocked the test locker; with `successors`: enough trustees accepted */
    bool test_unlocked;
    struct sl_status_trustee {
        char alias[65];
        bool accepted, lied; /* lied: signed a false answer for the test locker */
    } trustees[16];
    unsigned requests;     /* waiting for this trustee's answer, or for answers to this person */
    uint64_t locked_parts; /* parts of rolls in lockers that this key folder cannot read */
    size_t roll_count;     /* for sl_status_roll_at() */
    size_t revoked_count;  /* for sl_status_revoked_at() */
    enum sl_only_key only_key;
    bool successors; /* these trustees replaced others, so they have no test locker */
    /* Former trustees who handed over to two different sets of new trustees. That is forbidden,
     * because both sets can then unlock lockers. */
    unsigned torn_count;
    char torn[16][65]; /* aliases */
    uint32_t have_all; /* the keepers in `here` that are `full` in every roll */
    /* When each of the `unfinished` offloads stopped, by the date of its state, oldest first. */
    int64_t *unfinished_times;
};
enum sl_status_depth {
    /* Takes the same time for any length of journal. It reports no rolls and no health, and its
     * rotation counts only the rolls that this key offloaded here. */
    SL_STATUS_WITHOUT_JOURNAL,
    /* Uses what this key folder already knows, and asks each keeper for a few shards of each
     * roll. */
    SL_STATUS_SPOT_CHECK,
    SL_STATUS_LIST_ALL, /* fetches every keeper's listings and all journal entries */
};
struct sl_status_rolls;
typedef sl_rc sl_status_shown(void *ctx, const struct sl_status *s,
                              const struct sl_status_rolls *rolls, struct sl_err *err);
/* Get the status, and call `show` once. During that call, fetch each roll by its index with the
 * functions below, so that any number of rolls needs little memory. SL_E_SYSTEM: data spilled to a
 * temporary file in the key folder cannot be read back. */
sl_rc sl_status_show(struct sl *sl, const struct sl_key_location *at, enum sl_status_depth depth,
                     sl_status_shown *show, void *ctx, struct sl_err *err);
sl_rc sl_status_roll_at(const struct sl_status_rolls *rolls, size_t number,
                        struct sl_status_roll *ret, struct sl_err *err);
/* What `safe_by_lists` of the same roll takes from the user of a guided offload. */
sl_rc sl_status_roll_unplugged(const struct sl_status_rolls *rolls, size_t number,
                               struct sl_unplugged *ret, struct sl_err *err);
/* Whether an offload marked the roll as misread. Revoked rolls are numbered from `roll_count`. */
sl_rc sl_status_roll_misread(const struct sl_status_rolls *rolls, size_t number, bool *ret,
                             struct sl_err *err);
sl_rc sl_status_revoked_at(const struct sl_status_rolls *rolls, size_t number,
                           struct sl_revoked_roll *ret, struct sl_err *err);

#endif
