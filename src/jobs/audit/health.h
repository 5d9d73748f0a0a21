/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides the health of a production (REPAIR-8), without I/O, clock or state. The caller describes
 * the keepers and the copies of each pack and entry (audit/health_survey.h). In every set of
 * keepers, bit i is keeper i.
 */
#pragma once

#include <safelight.h>

#include "keeper/failure_domains.h"
#include "transfer/findings.h"

#define SL_HEALTH_ROUND_SECONDS (INT64_C(365) * 24 * 3600) /* how long a verification counts */

struct sl_health_keepers {
    unsigned count;
    uint32_t unreachable, lost;
    uint32_t spare;      /* unreachable disks of other sets without rolls (SHOOT-9) */
    uint32_t put_away;   /* disks of other sets, of which no disk answers: a repair does not wait */
    uint32_t overflowed; /* see sl_findings_keepers_with_dropped_findings() */
    uint32_t blocked;    /* the last attempt to store something there failed */
    uint32_t out_of_names; /* of these: because all names of a file hold damaged copies */
    struct sl_domain_keeper domain_keepers[SL_KEEPERS_MAX];
    struct sl_verify_round rounds[SL_KEEPERS_MAX];
    int64_t now;
};

struct sl_health_copies {  /* of one pack or entry */
    bool is_entry;         /* any one copy is enough to read it */
    bool has_other_source; /* a bundle or the key folder has a copy of the entry */
    bool disputed;
    bool decryptable; /* this key folder can check it for a forgery without a spare copy */
    unsigned need;
    uint32_t eligible;   /* keepers that can have a copy */
    uint32_t listed;     /* reachable keepers that list a copy */
    uint32_t remembered; /* unplugged disks that count, because they had a copy when last seen */
    uint32_t unsure;  /* reachable keepers that may have a copy, which only a listing would show */
    uint32_t damaged; /* the copy was found damaged */
    uint32_t forged;  /* decryption showed that the copy is false */
    uint32_t unsent;  /* the copy may still wait on the machine that offloaded it */
    uint32_t spooled; /* the copy is in this home's spool */
    uint32_t unverified;           /* nobody has ever read the copy back */
    uint8_t shard[SL_KEEPERS_MAX]; /* of a pack: each eligible keeper's shard number */
};

struct sl_health_grade {
    enum sl_health_level level; /* never SL_HEALTH_UNKNOWN */
    enum sl_health_step next_step;
    unsigned keeper;     /* if the step is about one keeper */
    int margin;          /* good copies on different disks, minus k */
    int verified_margin; /* the same without unverified copies */
    bool spooled;        /* the step relies on this home's spool */
    bool is_entry;
    bool restorable; /* from the reachable keepers */
};

/* The grades of several packs and entries. A zeroed tally is empty. */
struct sl_health_tally {
    struct sl_health_grade worst;
    uint64_t packs, entries; /* at the level of `worst` */
    int min_margin;          /* of verified copies */
};

struct sl_health_grade sl_health_grade_copies(const struct sl_health_keepers *k,
                                              const struct sl_health_copies *c);
/* Returns the keepers whose copy must not be counted because of what this home has found. */
uint32_t sl_health_distrusted_keepers(const struct sl_health_keepers *k,
                                      const struct sl_health_copies *c);

void sl_health_tally_add(struct sl_health_tally *t, struct sl_health_grade g, uint64_t count);
/* Returns whether `a` needs attention before `b`. */
bool sl_health_tally_is_worse(const struct sl_health_tally *a, const struct sl_health_tally *b);

/* Fills the level, the next step and the figures of *ret, from the tally of the worst roll and the
 * least margin of the whole production. The caller adds the rolls and the keeper's name. Returns
 * the keeper that the next step is about, or -1. */
int sl_health_evaluate(const struct sl_health_keepers *k, const struct sl_health_tally *worst,
                       int min_margin, struct sl_health *ret);

/* SL_OK if the level is good, SL_E_UNSAFE if it is unknown or weak, otherwise SL_E_BROKEN. */
sl_rc sl_health_rc(const struct sl_health *h);
