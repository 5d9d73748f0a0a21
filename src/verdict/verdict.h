/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May the card be formatted? Whoever is asked fills one struct with what it knows, and one function
 * judges: no I/O, no clock, no memory of its own. Nothing else in the program sets `safe`
 * (tools/check_verdict.py). The conditions have numbers: docs/crew/safe-to-format.md.
 */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "fleet/held.h"
#include "keeper/disks.h"

enum sl_speaker {
    SL_SPEAKER_HAD_CARD, /* has just read the card, and can read it again */
    SL_SPEAKER_ASKED,    /* asked keepers for proof just now; the card is elsewhere */
    SL_SPEAKER_RECALLS,  /* repeats what keepers proved before */
    SL_SPEAKER_WRITES,   /* may only write, and has no card: never says "safe" */
    SL_SPEAKER_LOOKED,   /* has sent nothing (a dry run): never says "safe" */
};

/* What a roll was read from. */
enum sl_source {
    SL_SOURCE_CARD,
    SL_SOURCE_FOLDER,  /* the user's own files: "kept" replaces "safe to format" */
    SL_SOURCE_PROXIES, /* "kept" too, and never safe: the card's clips are another roll */
};

/* What withholds the verdict whatever keepers prove, in the order in which it is said. verdict.c
 * has the words; some are told by who knows them: which file, which list. */
enum sl_why {
    SL_WHY_REVOKED,
    SL_WHY_UNSAID,
    SL_WHY_UNREAD,
    SL_WHY_CACHED, /* told */
    SL_WHY_LISTS,  /* told */
    SL_WHY_UNCHECKED,
    SL_WHY_BESIDE,   /* told */
    SL_WHY_HIDDEN,   /* told */
    SL_WHY_VOLUMES,  /* told */
    SL_WHY_LEFT_OUT, /* by another machine's word; else told */
    SL_WHY_UNFINISHED,
    SL_WHY_EMPTY,
    SL_WHY_LOCKER, /* told */
    SL_WHY_KEY_IN_MEMORY,
    SL_WHY_BEGUN,
    SL_WHY_AGAIN, /* told */
    SL_WHY_ENTRIES,
    SL_WHY_QUALIFICATION,
    SL_WHY_HOMELESS,
    SL_WHY_GOES_ON, /* of a machine that may only write; or: */
    SL_WHY_FORGOTTEN,
    SL_WHYS,
    SL_REMARK = SL_WHYS, /* told: true, and no hindrance; ... */
    SL_REMARK_UNSAFE,    /* ... of use only where the verdict is withheld; ... */
    SL_REMARK_ON_CARD,   /* ... on what the card holds: said last */
};

struct sl_standing {          /* one keeper, as far as this roll is concerned */
    struct sl_disk_seat seat; /* who it is and where it lies; both borrowed */
    enum sl_disk_tie tie;     /* to the card */
    bool left_out;            /* by the person's own word: nothing else is said of it */
    enum sl_held sent;        /* the worst of what this roll sent it, but for what waits here */
    enum sl_held earlier;     /* the worst of what the roll needs of earlier ones */
    uint64_t waits;           /* objects that wait here until it has proved them */
    uint64_t shards, slips;   /* that it lacks, or lies about; 0: nobody counted */
    bool here;                /* all that it has not proved lies sealed on this machine as well */
    bool away;                /* it could not be reached, or took nothing */
    bool before; /* that `sent` is no better was found by an earlier run, and not by this one */
};

#define SL_TOLD_MAX 64u

struct sl_facts {
    enum sl_speaker speaker;
    enum sl_source source;
    bool kit;      /* its commands are typed with --kit */
    unsigned need; /* so many shards give a pack back */
    size_t keeper_count;
    struct sl_standing keepers[SL_KEEPERS_MAX];
    uint64_t unbuilt_packs, lost_entries; /* that nobody who answers gives back */
    uint64_t bytes_each;                  /* a dry run: each keeper would be given so much */
    bool at_most;                         /* ... or less */
    uint32_t known;                       /* bit i: enum sl_why */
    unsigned told_count;
    struct {
        enum sl_why why;
        char text[SL_REASON_TEXT];
    } told[SL_TOLD_MAX];
};

/* This is so; and this is so, in these words. What has no room for its words withholds as well. */
void sl_facts_know(struct sl_facts *f, enum sl_why why);
void sl_facts_tell(struct sl_facts *f, enum sl_why why, const char *fmt, ...) SL_PRINTF(3, 4);

/* Fill what a verdict says: all from `safe` to `far`, reason_kinds and `kept`. What the card holds
 * and what became of it are the caller's to fill. */
void sl_verdict_judge(const struct sl_facts *f, struct sl_verdict *ret);

/* It was safe, and what became of the card since takes that back: a reason with its stable word,
 * and the margin in as few words. */
void sl_verdict_take_back(struct sl_verdict *v, const char *word, const char *margin,
                          const char *says);

/* Keepers (by their index) that have proved everything, in a place that outlives the card. */
uint32_t sl_verdict_proved(const struct sl_facts *f);
/* What others may take from the word of the machine that had the card (SL_VERDICT_...), and what
 * that word leaves open. */
uint32_t sl_verdict_word(const struct sl_facts *f);
void sl_facts_take_word(struct sl_facts *f, uint32_t flags);
