/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a card is safe to format. The caller fills one struct with facts, and one
 * function decides, without I/O, clock or state of its own. Nothing else in the program sets `safe`
 * (enforced by tools/check_verdict.py). The numbered conditions are in docs/crew/safe-to-format.md.
 */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "keeper/failure_domains.h"
#include "transfer/copy_state.h"

enum sl_speaker {
    SL_SPEAKER_HAD_CARD, /* has just read the card, and can read it again */
    SL_SPEAKER_ASKED,    /* has just verified the keepers' copies, without the card */
    SL_SPEAKER_RECALLS,  /* repeats the results of earlier verification */
    SL_SPEAKER_WRITES,   /* write-only machine without the card: never "safe" */
    SL_SPEAKER_LOOKED,   /* dry run, nothing was sent: never "safe" */
};

/* The kind of source that a roll was read from. */
enum sl_source {
    SL_SOURCE_CARD,
    SL_SOURCE_FOLDER,  /* the user's own files: "kept" replaces "safe to format" */
    SL_SOURCE_PROXIES, /* also "kept", but never safe: the original clips are another roll */
};

/* Reasons that prevent "safe to format" even if all copies are verified, in the order in which they
 * are reported. verdict.c has the default messages. For those marked "caller's text", the caller
 * supplies the message, because only it knows the file or checksum manifest concerned. */
enum sl_why {
    SL_WHY_REVOKED,
    SL_WHY_UNSAID,
    SL_WHY_UNREAD,
    SL_WHY_CACHED,        /* caller's text */
    SL_WHY_LISTS,         /* caller's text */
    SL_WHY_MHL_UNCHECKED, /* caller's text */
    SL_WHY_UNCHECKED,
    SL_WHY_BESIDE,   /* caller's text */
    SL_WHY_HIDDEN,   /* caller's text */
    SL_WHY_VOLUMES,  /* caller's text */
    SL_WHY_LEFT_OUT, /* caller's text, unless another machine reported it */
    SL_WHY_UNFINISHED,
    SL_WHY_CARD_NOT_PULLED, /* this and the next two: in a guided offload */
    SL_WHY_CARD_NOT_READ,
    SL_WHY_CARD_DIFFERS, /* caller's text */
    SL_WHY_EMPTY,
    SL_WHY_DISPUTED,
    SL_WHY_LOCKER, /* caller's text */
    SL_WHY_KEY_IN_MEMORY,
    SL_WHY_BEGUN,
    SL_WHY_AGAIN, /* caller's text */
    SL_WHY_ENTRIES,
    SL_WHY_QUALIFICATION,
    SL_WHY_HOMELESS,
    SL_WHY_GOES_ON, /* this and the next: on a write-only machine */
    SL_WHY_FORGOTTEN,
    SL_WHYS,
    SL_REMARK = SL_WHYS, /* caller's text that does not affect the verdict */
    SL_REMARK_UNSAFE,    /* a remark shown only if the card is not safe */
    SL_REMARK_ON_CARD,   /* a remark about the card's content, shown last */
};

/* What a guided offload saw of a keeper's disk. */
enum sl_pull {
    SL_PULL_NONE,         /* it never disappeared */
    SL_PULL_UNRESPONSIVE, /* it failed while another disk or the card was out */
    SL_PULL_GONE,         /* it disappeared, and did not return */
    SL_PULL_BACK,         /* it disappeared and returned; `sent` is the result of reading it then */
};

struct sl_standing {          /* one keeper's status for this roll */
    struct sl_disk_seat seat; /* the keeper and its location; both borrowed */
    enum sl_disk_tie tie;     /* how its disk relates to the card's */
    bool left_out;            /* excluded by the user; nothing else is reported about it */
    enum sl_held sent;        /* worst status of this roll's objects, except spooled ones */
    enum sl_held earlier;     /* worst status of the objects reused from earlier rolls */
    uint64_t waits;           /* objects in the spool until its copies are verified */
    uint64_t shards, slips;   /* missing or altered objects; 0 if not counted */
    bool here;                /* all of its unverified data is also on this machine, encrypted */
    bool away;                /* unreachable, or accepted nothing */
    bool before;        /* the status in `sent` was found by an earlier run, not by this one */
    enum sl_pull pull;  /* this and the next: only in a guided offload */
    uint32_t went_with; /* bit i: keeper i of these facts disappeared together with it */
};

#define SL_TOLD_MAX 64u

struct sl_facts {
    enum sl_speaker speaker;
    enum sl_source source;
    bool kit; /* suggested commands need --kit */
    /* `guided`: this is a guided offload, in which only what was read after unplugging counts.
     * `was_guided`: the roll's offload was one, and its user unplugged `pulled_disks` disks. */
    bool guided, was_guided;
    bool proves_nothing; /* as in struct sl_os (SAFE-25) */
    unsigned pulled_disks;
    bool went_together; /* that offload saw keepers go together, so device= labels are ignored */
    unsigned need;      /* shards needed to rebuild a pack */
    size_t keeper_count;
    struct sl_standing keepers[SL_KEEPERS_MAX];
    uint64_t unbuilt_packs, lost_entries; /* not recoverable from the reachable keepers */
    uint64_t bytes_each;                  /* dry run: bytes that each keeper would receive */
    bool at_most;                         /* `bytes_each` is an upper bound */
    uint32_t known;                       /* bit i is set if enum sl_why value i applies */
    unsigned told_count;
    struct {
        enum sl_why why;
        char text[SL_REASON_TEXT];
    } told[SL_TOLD_MAX];
};

/* sl_facts_know() records that a reason applies; sl_facts_tell() also records its message. If the
 * table of messages is full, the reason still prevents "safe to format". */
void sl_facts_know(struct sl_facts *f, enum sl_why why);
void sl_facts_tell(struct sl_facts *f, enum sl_why why, const char *fmt, ...) SL_PRINTF(3, 4);

/* Decides the verdict. Fills the fields from `safe` to `far`, `reason_kinds` and `kept`. The caller
 * fills the fields that describe the card's content and what happened to it. Returns the conditions
 * of a guided offload, which must be shown with the verdict. */
struct sl_unplugged sl_verdict_judge(const struct sl_facts *f, struct sl_verdict *ret);

/* Withdraws a "safe" verdict because of something that happened to the card afterwards. Adds the
 * reason `says` with the reason code `word`, and replaces the summary with the short text
 * `margin`. */
void sl_verdict_take_back(struct sl_verdict *v, const char *word, const char *margin,
                          const char *says);

/* Returns a bit mask, by index, of the keepers whose copies are fully verified and would survive
 * formatting the card. */
uint32_t sl_verdict_proved(const struct sl_facts *f);
/* Returns the number of different disks that the keepers in the mask `counted` are on, according
 * to a guided offload. Keepers that are left out must be last. */
unsigned sl_verdict_pulled_disks(const struct sl_facts *f, uint32_t counted);
/* sl_verdict_word() returns the flags (SL_VERDICT_...) with which the machine that read the card
 * tells other machines which conditions hold. sl_facts_take_word() records a reason for each flag
 * that is not set. */
uint32_t sl_verdict_word(const struct sl_facts *f);
void sl_facts_take_word(struct sl_facts *f, uint32_t flags);
