/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a card is safe to format. The caller fills one struct with facts, and one
 * function decides, without I/O, clock or state of its own. Nothing else in the program sets `safe`
 * (enforced by tools/check_verdict.py). The numbered conditions are in
 * docs/reference/safe-to-format.md. */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "keeper/failure_domains.h"
#include "transfer/copy_state.h"

enum sl_verdict_basis {
    SL_BASIS_OFFLOAD,      /* this machine has just read the card, and can read it again */
    SL_BASIS_CHECK,        /* it has just verified the keepers' copies, without the card */
    SL_BASIS_PAST_RESULTS, /* it repeats the results of earlier verification */
    SL_BASIS_WRITE_ONLY,   /* write-only machine without the card: never "safe" */
    SL_BASIS_DRY_RUN,      /* dry run, nothing was sent: never "safe" */
};

/* The kind of source that a roll was read from. */
enum sl_verdict_source {
    SL_SOURCE_CARD,
    SL_SOURCE_FOLDER,  /* the user's own files: "kept" replaces "safe to format" */
    SL_SOURCE_PROXIES, /* also "kept", but never safe: the original clips are another roll */
};

/* Reasons that prevent "safe to format" even if all copies are verified, in the order in which they
 * are reported. verdict.c has the default messages. For those marked "caller's text", the caller
 * supplies the message, because only it knows the file or checksum manifest concerned. */
enum sl_verdict_reason {
    SL_UNSAFE_TOO_FEW_COPIES, /* caller's text: a guided offload had only k disks */
    SL_UNSAFE_REVOKED,
    SL_UNSAFE_NO_VERDICT,
    SL_UNSAFE_READ_UNCONFIRMED,
    SL_UNSAFE_CACHED,        /* caller's text */
    SL_UNSAFE_MHL_MISMATCH,  /* caller's text */
    SL_UNSAFE_MHL_UNCHECKED, /* caller's text */
    SL_UNSAFE_PACKS_UNCHECKED,
    SL_UNSAFE_PARTIAL_CARD,     /* caller's text */
    SL_UNSAFE_HIDDEN_DATA,      /* caller's text */
    SL_UNSAFE_OTHER_PARTITIONS, /* caller's text */
    SL_UNSAFE_PLACEHOLDER,      /* caller's text */
    SL_UNSAFE_LOST_CLIP,        /* caller's text */
    SL_UNSAFE_LEFT_OUT,         /* caller's text, unless another machine reported it */
    SL_UNSAFE_UNFINISHED,
    SL_UNSAFE_CARD_NOT_PULLED, /* this and the next two: in a guided offload */
    SL_UNSAFE_CARD_NOT_READ,
    SL_UNSAFE_CARD_DIFFERS, /* caller's text */
    SL_UNSAFE_LACKS_PARTS,
    SL_UNSAFE_DISPUTED,
    SL_UNSAFE_SET_FULL,
    SL_UNSAFE_LOCKER,   /* caller's text */
    SL_UNSAFE_ONLY_KEY, /* this and the next: see sl_verdict_flag_only_key() */
    SL_UNSAFE_KEY_IN_MEMORY,
    SL_UNSAFE_OTHER_OFFLOAD,
    SL_UNSAFE_LATER_ROLL, /* caller's text */
    SL_UNSAFE_UNSENT_ENTRIES,
    SL_UNSAFE_QUALIFICATION,
    SL_UNSAFE_HOME_UNAVAILABLE,
    SL_UNSAFE_UNFINISHED_HERE, /* this and the next: on a write-only machine */
    SL_UNSAFE_NO_LOCAL_RECORD,
    SL_UNSAFE_COUNT,
    SL_REMARK = SL_UNSAFE_COUNT, /* caller's text that does not affect the verdict */
    SL_REMARK_IF_UNSAFE,         /* a remark shown only if the card is not safe */
    SL_REMARK_ON_CARD,           /* a remark about the card's content, shown last */
};

/* What a guided offload saw of a keeper's disk. */
enum sl_pull_state {
    SL_PULL_NONE,         /* it never disappeared */
    SL_PULL_UNRESPONSIVE, /* it failed while another disk or the card was out */
    SL_PULL_GONE,         /* it disappeared, and did not return */
    SL_PULL_RETURNED,  /* it disappeared and returned; `state` is the result of reading it then */
    SL_PULL_NOT_ASKED, /* its copy was incomplete, so the user was not asked to unplug it */
};

struct sl_keeper_facts {                  /* one keeper's status for this roll */
    struct sl_domain_keeper keeper;       /* the keeper and its location; both borrowed */
    enum sl_domain_overlap card_relation; /* how its disk relates to the card's */
    bool left_out;                   /* excluded by the user; nothing else is reported about it */
    enum sl_copy_state state;        /* worst status of this roll's objects, except spooled ones */
    enum sl_copy_state reused_state; /* worst status of the objects reused from earlier rolls */
    uint64_t spooled;                /* objects in the spool until its copies are verified */
    uint64_t shards, entries;        /* missing or altered objects; 0 if not counted */
    bool has_local_copy;     /* all of its unverified data is also on this machine, encrypted */
    bool unreachable;        /* unreachable, or accepted nothing */
    bool counterfeit;        /* its disk was seen to overwrite its own data (SAFE-34) */
    bool from_earlier_run;   /* `state` was found by an earlier run, not by this one */
    enum sl_pull_state pull; /* this and the next: only in a guided offload */
    uint32_t unplugged_with; /* bit i: keeper i of these facts disappeared together with it */
};

#define SL_VERDICT_MESSAGES_MAX 64u

struct sl_verdict_facts {
    enum sl_verdict_basis basis;
    enum sl_verdict_source source;
    bool kit; /* suggested commands need --kit */
    /* `guided`: this is a guided offload, in which only what was read after unplugging counts.
     * `was_guided`: the roll's offload was one, and `unplugged_disks` is the number of disks that
     * its user unplugged. */
    bool guided, was_guided;
    bool cannot_bypass_cache; /* as in struct sl_os (SAFE-25) */
    unsigned unplugged_disks;
    /* the roll's guided offload saw keepers disappear together, so device= labels are ignored */
    bool unplugged_together;
    /* the user declared that the card's empty or missing clips are not needed (SAFE-36) */
    bool clips_not_needed;
    unsigned need; /* shards needed to rebuild a pack */
    size_t keeper_count;
    struct sl_keeper_facts keepers[SL_KEEPERS_MAX];
    uint64_t lost_packs, lost_entries; /* not recoverable from the reachable keepers */
    uint64_t bytes_per_keeper;         /* dry run: bytes that each keeper would receive */
    bool is_upper_bound;               /* `bytes_per_keeper` is an upper bound */
    uint32_t reasons;                  /* bit i is set if enum sl_verdict_reason value i applies */
    unsigned message_count;
    struct {
        enum sl_verdict_reason reason;
        char text[SL_REASON_TEXT];
        struct sl_meaning text_meaning;
    } messages[SL_VERDICT_MESSAGES_MAX];
};

/* sl_verdict_flag_unsafe_reason() records that a reason applies; sl_verdict_set_reason_text() also
 * records its message. If the table of messages is full, the reason still prevents "safe to
 * format". */
void sl_verdict_flag_unsafe_reason(struct sl_verdict_facts *f, enum sl_verdict_reason reason);
void sl_verdict_set_reason_text(struct sl_verdict_facts *f, enum sl_verdict_reason reason,
                                const struct sl_tag *tag, const char *fmt, ...) SL_PRINTF(4, 5);
void sl_verdict_set_reason_from(struct sl_verdict_facts *f, enum sl_verdict_reason reason,
                                const struct sl_err *message);
/* Records that the key folder in use is the film's only key (SAFE-23). Set `cannot_bypass_cache`
 * first, because the advice depends on it. */
void sl_verdict_flag_only_key(struct sl_verdict_facts *f, bool in_memory);

/* Decides the verdict. Fills the fields from `safe` to `far`, `reason_kinds` and `kept`. The caller
 * fills the fields that describe the card's content and what happened to it. Returns the conditions
 * of a guided offload, which must be shown with the verdict. */
struct sl_unplugged sl_verdict_decide(const struct sl_verdict_facts *f, struct sl_verdict *ret);

/* Withdraws a "safe" verdict because of something that happened to the card afterwards. Adds the
 * reason `message` with the reason code `code`, and replaces the verdict's summary with the short
 * text `summary`. */
void sl_verdict_override_as_unsafe(struct sl_verdict *v, const char *code, const char *summary,
                                   const struct sl_err *message);
/* Fails with the verdict's sentence. */
sl_rc sl_verdict_fail(struct sl_err *err, sl_rc rc, const struct sl_verdict *v);
/* Returns whether the verdict would have the reason "too-few". It composes no message. */
bool sl_verdict_has_too_few_disks(const struct sl_verdict_facts *f);

/* Returns a bit mask, by index, of the keepers whose copies are fully verified and would survive
 * formatting the card. */
uint32_t sl_verdict_verified_keepers(const struct sl_verdict_facts *f);
/* Returns how many of the disks with verified copies may be lost. */
unsigned sl_verdict_count_spare_disks(const struct sl_verdict_facts *f);
/* Returns the number of different disks that the keepers in the mask `counted` are on, according
 * to a guided offload. Keepers that are left out must be last. */
unsigned sl_verdict_count_unplugged_disks(const struct sl_verdict_facts *f, uint32_t counted);
/* sl_verdict_flags_from_facts() returns the flags (SL_VERDICT_...) with which the machine that read
 * the card tells other machines which conditions hold. sl_verdict_reasons_from_flags() records a
 * reason for each flag that is not set. */
uint32_t sl_verdict_flags_from_facts(const struct sl_verdict_facts *f);
void sl_verdict_reasons_from_flags(struct sl_verdict_facts *f, uint32_t flags);
