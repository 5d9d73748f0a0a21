/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the rules of health (audit/health.h) to every pack and entry, using the keepers' lists
 * and this home's findings. No keeper is contacted.
 */
#pragma once

#include <safelight.h>

#include "audit/health.h"
#include "journal/load.h"
#include "transfer/spool.h"

struct sl_survey_roll {
    uint32_t holders;  /* keepers that had all of it when last seen */
    uint32_t verified; /* keepers at which it was once read back */
    /* Keepers whose missing shards were not looked up one by one: they have none, or perhaps
     * some. */
    uint32_t empty, unsure;
};

struct sl_survey {
    /* The caller fills these in, and then calls sl_survey_production_health(). */
    struct sl_home *home;
    struct sl_journal *journal;
    uint32_t unreachable;   /* bit i: keeper i did not answer */
    uint32_t unplugged;     /* those that are disks, and are away */
    uint32_t stored, spare; /* those of them that are of other sets, with rolls and without */
    uint32_t lost;          /* marked as lost or counterfeit */
    bool omits_later_sets;  /* only older sets are connected, which do not list the newest rolls */
    int64_t verified_at[SL_KEEPERS_MAX];
    struct sl_table rolls; /* struct sl_survey_roll, for each trusted roll */
    struct sl_keeper_location locations[SL_KEEPERS_MAX];
    /* For each keeper, sorted: the packs of trusted rolls whose shard was found missing. */
    struct sl_pack_runs absent[SL_KEEPERS_MAX];

    struct sl_health_keepers keepers;
    struct sl_health_detail detail;
    struct sl_spool *spool;
    uint32_t waiting; /* keepers for which the spool has something */
    /* For each trusted roll: the keepers whose copy of some of it is damaged or disputed. */
    struct sl_table distrusted;
    /* Entries of no known roll, including those that were given up: how many no reachable keeper
     * can return, and how many of these no unreachable keeper can have either. */
    uint64_t unreadable_entries, lost_entries;
};
void sl_survey_clear(struct sl_survey *s);

/* Also fills s->detail. The copies of untrusted rolls and entries play no part. */
sl_rc sl_survey_production_health(struct sl_survey *s, struct sl_health *ret, struct sl_err *err);
/* Describes one trusted roll. Call it after sl_survey_production_health(). */
sl_rc sl_survey_roll_health(const struct sl_survey *s, const struct sl_roll *roll,
                            struct sl_roll_health *ret, struct sl_err *err);

struct sl_roll_loss {
    bool is_restorable;    /* every pack that its known parts list can be rebuilt */
    bool is_beyond_repair; /* REPAIR-12 lets the user give it up, even if it is complete */
};
sl_rc sl_survey_find_roll_loss(const struct sl_survey *s, const struct sl_roll *roll,
                               struct sl_roll_loss *ret, struct sl_err *err);

/* health_undecided.c: counts the undecided rolls. If any work is undecided, and nothing is worse,
 * it lowers *h, and sets *roll to such a roll or to SIZE_MAX. It sets *keeper if that keeper must
 * return first. */
sl_rc sl_survey_lower_health_if_undecided(struct sl_survey *s, struct sl_health *h, size_t *roll,
                                          int *keeper, struct sl_err *err);

/* Gives each of these keepers a disk of its own, unless it shared one when it was last seen. No
 * verdict on a card uses these locations. */
void sl_survey_assume_disks(struct sl_home *home, const struct sl_vault *v, uint32_t unplugged,
                            struct sl_keeper_location locations[SL_KEEPERS_MAX]);

/* Finds the keepers for which the spool has anything. */
sl_rc sl_survey_keepers_with_data_in_spool(struct sl_spool *spool, const struct sl_vault *v,
                                           uint32_t *ret, struct sl_err *err);

/* Returns whether any pack of `run` is in `sorted`. */
bool sl_survey_runs_overlap(const struct sl_pack_runs *sorted, struct sl_pack_run run);

struct sl_item_id sl_survey_entry_item_id(const struct sl_journal *j,
                                          const struct sl_journal_entry *e);
