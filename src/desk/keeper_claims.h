/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keepers that claim a place in a vault, its own and those of KEEPER entries, with the evidence
 * for each (DEED-23). added_keepers.c chooses among them.
 */
#pragma once

#include "desk/vault.h"
#include "journal/keeper_use.h"

/* Who added a keeper; the weakest first. */
enum sl_keeper_backing {
    SL_BACKED_BY_NOBODY, /* the next administrator cancelled its entry */
    SL_BACKED_BY_FORMER, /* an administrator whose key has ended; or no entry is known */
    SL_BACKED_BY_CURRENT,
    SL_BACKED_BY_FOUNDING,
};

struct sl_keeper_claim {
    struct sl_keeper_info info;
    const struct sl_journal_entry *entry; /* NULL: it is one of the vault's */
    enum sl_keeper_backing backing;
    struct sl_keeper_use use;
    bool as_added;    /* of the vault: an entry has the same id, shard number and address */
    bool has_entries; /* it answers, and lists entries of this production */
};

struct sl_keeper_claims {
    struct sl_keeper_claim own[SL_KEEPERS_MAX]; /* as in the vault */
    struct sl_keeper_claim *added;              /* trusted entries that the vault does not follow */
    size_t own_count, added_count, added_room;
};

/* Read the entries. The caller frees *ret. */
sl_rc sl_keeper_claims_read(struct sl *sl, struct sl_journal *j, struct sl_keeper_claims **ret,
                            struct sl_err *err);
void sl_keeper_claims_free(struct sl_keeper_claims *c);
SL_OWNED(keeper_claims)

/* Gather the evidence that only a conflict needs, and sort `added`, the strongest first. */
sl_rc sl_keeper_claims_rank(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                            enum sl_patience patience, struct sl_keeper_claims *c,
                            struct sl_err *err);
/* Negative if `a` is the stronger one. */
int sl_keeper_claims_compare(const struct sl_keeper_claim *a, const struct sl_keeper_claim *b);

/* The body of a KEEPER entry. The views of *ret point into *room, which the caller frees. */
struct sl_keeper_deed;
sl_rc sl_keeper_entry_read(struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_secret **room, struct sl_keeper_deed *ret, struct sl_err *err);
