/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The candidates for a vault's keeper slots, from the vault itself and from KEEPER entries, with
 * the evidence for each (DEED-23). added_keepers.c chooses among them.
 */
#pragma once

#include "journal/keeper_use.h"
#include "production/production.h"

/* Who added a keeper, from the weakest backing to the strongest. */
enum sl_keeper_backing {
    SL_BACKED_BY_NOBODY, /* the next administrator cancelled its entry */
    SL_BACKED_BY_FORMER, /* a former administrator; or no entry is known */
    SL_BACKED_BY_CURRENT,
    SL_BACKED_BY_SETUP,
};

struct sl_keeper_claim {
    struct sl_keeper_info info;
    const struct sl_journal_entry *entry; /* NULL: one of the vault's own keepers */
    enum sl_keeper_backing backing;
    struct sl_keeper_use use;
    /* for the vault's own: an entry has the same id, shard number and address */
    bool matches_entry;
    bool has_entries; /* it is reachable, and lists entries of this production */
};

struct sl_keeper_claims {
    struct sl_keeper_claim own[SL_KEEPERS_MAX]; /* in the vault's order */
    struct sl_keeper_claim *added; /* trusted entries that match no keeper of the vault */
    size_t own_count, added_count, added_capacity;
};

/* Reads the KEEPER entries. The caller frees *ret. */
sl_rc sl_keeper_claims_read(struct sl *sl, struct sl_journal *j, struct sl_keeper_claims **ret,
                            struct sl_err *err);
void sl_keeper_claims_free(struct sl_keeper_claims *c);
SL_OWNED(keeper_claims)

/* Collects the evidence that is needed only in a conflict, and sorts `added` with the strongest
 * first. */
sl_rc sl_keeper_claims_rank(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                            enum sl_timeout_policy policy, struct sl_keeper_claims *c,
                            struct sl_err *err);
/* Returns a negative value if `a` is the stronger claim. */
int sl_keeper_claims_compare_strength(const struct sl_keeper_claim *a,
                                      const struct sl_keeper_claim *b);

/* Reads the body of a KEEPER entry. The views in *ret point into *buffer, which the caller
 * frees. */
struct sl_keeper_body;
sl_rc sl_keeper_claims_read_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_secret **buffer, struct sl_keeper_body *ret,
                                  struct sl_err *err);
