/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the journeys of the public face share: which home, which production, how they speak.
 */
#pragma once

#include "base/voice.h"
#include "desk/sl.h"
#include "fleet/patience.h"
#include "home/home.h"
#include "journal/load.h"

#define SL_VAULT_DOUBT 256u /* a reason not to trust a locker (desk/quorum.h), with NUL */

struct sl_vault_open { /* an unlocked production in its home */
    struct sl_home *home;
    struct sl_vault *vault;
    struct sl_fleet *fleet;  /* who of its keepers was away */
    struct sl_secret *words; /* the passphrase; NULL where there is none */
    struct sl_voice voice;
    bool low_memory;  /* as the person said: for what is sealed under the passphrase again */
    bool kit;         /* and no production of the home */
    bool people;      /* the journal is asked what people say: sl_journal_load_people() */
    uint64_t sent;    /* entries that had waited here, and that a look at the journal brought on */
    bool met_keepers; /* the home knows keepers since a moment that `vault` does not have */
    uint32_t tried;   /* bit i: where keeper i moved to was shown or tried by this command */
    char doubt[SL_VAULT_DOUBT]; /* of the locker that an offload goes to */
    struct sl_journal *journal; /* as that offload found it: its first card goes on from there */
};

/* Open home and production (or kit) as `at` says, with every locker that was opened or granted
 * here. The caller clears it, also after a failure. */
sl_rc sl_vault_open(struct sl *sl, const struct sl_home_at *at, struct sl_vault_open *ret,
                    struct sl_err *err);
void sl_vault_open_clear(struct sl_vault_open *o);
/* The same where `words` (NULL: none) opened another production of this home: nobody is asked for
 * them once more. */
sl_rc sl_vault_open_with(struct sl *sl, const struct sl_home_at *at, const struct sl_secret *words,
                         struct sl_vault_open *ret, struct sl_err *err);
/* The same, and SL_E_REFUSED unless it is a person's: who may ask, grant, invite. `role` 0: any. */
sl_rc sl_vault_open_as(struct sl *sl, const struct sl_home_at *at, enum sl_role role,
                       struct sl_vault_open *ret, struct sl_err *err);
/* SL_E_REFUSED where it is not, and says who can do what then. */
sl_rc sl_vault_is_maker(const struct sl_vault *v, struct sl_err *err);

/* The journal of an open production. What was granted to this person meanwhile is taken up first,
 * and what this home saw before is held against it. The caller owns *ret. */
sl_rc sl_vault_journal(struct sl *sl, struct sl_vault_open *o, bool thorough,
                       struct sl_journal **ret, struct sl_err *err);
/* The same, as long as this patience lasts. */
sl_rc sl_vault_journal_within(struct sl *sl, struct sl_vault_open *o, bool thorough,
                              enum sl_patience patience, struct sl_journal **ret,
                              struct sl_err *err);
/* Whether the maker took back the key of this home. */
bool sl_vault_is_revoked(const struct sl_vault *v, const struct sl_journal *j);

/* A locker by name: its index. SL_E_MISSING names those that there are. */
sl_rc sl_vault_find_locker(const struct sl_vault *v, const char *name, int *ret,
                           struct sl_err *err);
/* The same of a keeper. */
sl_rc sl_vault_find_keeper(const struct sl_vault *v, const char *name, size_t *ret,
                           struct sl_err *err);
/* Keep a locker's identity for this person, on this machine; it must be that locker's. One that was
 * closed here stays closed. */
sl_rc sl_vault_keep_locker(struct sl_vault_open *o, int locker,
                           const struct sl_age_identity *identity, struct sl_err *err);

/* The home's path. SL_E_USAGE where none is named: it is the program that looks for one. */
sl_rc sl_vault_home_path(const struct sl_home_at *at, char *ret, size_t room, struct sl_err *err);
/* How keepers are reached in this run: the limits that were said, and that Ctrl-C stops a wait. The
 * proxy is the vault's own and stays. `sl` outlives the vault. */
void sl_vault_net(struct sl *sl, const struct sl_home_at *at, struct sl_vault *v);
struct sl_voice sl_vault_voice(struct sl *sl);
/* Says that nothing gets through to a keeper: the `quiet` of sl_net_rules, for the vault `who`. */
void sl_vault_quiet(void *who, const char *where, unsigned seconds);
/* Keeper `place` was named as such by somebody else; and whether that was a moment ago. */
void sl_quiet_note(struct sl *sl, size_t place);
bool sl_quiet_lately(const struct sl *sl, size_t place);

/* "camera/A001/CLIP": its pieces, each possibly empty. SL_E_MISSING where locker or roll do not
 * exist. */
struct sl_vault_path {          /* it is not moved */
    int locker;                 /* -1: none was named */
    const struct sl_roll *roll; /* NULL: none was named; else: */
    struct sl_roll is;
    struct sl_view rest;
};
sl_rc sl_vault_path_read(const struct sl_vault_open *o, const struct sl_journal *j,
                         const char *what, struct sl_vault_path *ret, struct sl_err *err);
/* The journal, and what `what` names in it, for a journey that rests on it: its parts are read anew
 * from keepers (sl_journal_anew()), and all of the journal where one of these lies about them. The
 * caller owns *j, after a failure too. */
sl_rc sl_vault_find(struct sl *sl, struct sl_vault_open *o, const char *what, struct sl_journal **j,
                    struct sl_vault_path *ret, struct sl_err *err);
/* SL_E_REFUSED, and what to do, where this home does not hold the locker's key. */
sl_rc sl_vault_must_read(const struct sl_vault_open *o, int locker, struct sl_err *err);
/* Parts of rolls in lockers that are not open here. */
uint64_t sl_vault_shut_parts(const struct sl_journal *j);
