/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An open production: its key folder, its keys, and its lockers and keepers by name.
 */
#pragma once

#include "base/reporter.h"
#include "context/library_state.h"
#include "home/home.h"
#include "journal/load.h"
#include "transfer/connector.h"

struct sl_production { /* an unlocked production in its home */
    struct sl_home *home;
    struct sl_vault *vault;
    struct sl_keeper_tracker *keeper_tracker; /* tracks which keepers were unreachable */
    struct sl_login_guard *login_guard;
    struct sl_secret *passphrase; /* the passphrase; NULL if there is none */
    struct sl_reporter reporter;
    bool low_memory;   /* the user's setting; applies when encrypting under the passphrase again */
    bool is_kit;       /* opened from a kit, not from a production in the home */
    bool control_only; /* load only control entries: sl_journal_load_control_entries() */
    uint64_t sent;     /* waiting entries that were sent while loading the journal */
    bool has_deferred_keepers; /* the home has just saved keepers that `vault` does not have */
    /* an unreachable keeper's new server was shown; the next command tries it */
    bool has_deferred_move;
    uint32_t moves_tried; /* bit i: this command has reported or tried keeper i's new address */
    uint32_t moving;      /* bit i: this command gives keeper i an address that no entry has yet */
    uint32_t refused_notices; /* bit i: keeper i could not store a notice, and was named */
    /* warning about the locker that an offload writes to */
    struct sl_err locker_warning;
    struct sl_journal *journal; /* as loaded for that offload; reused for its first card */
    /* For keeper_changes/added_keepers.c, which reports each fact once in a command: the keepers
     * that `has_deferred_keepers` refers to, and the number of keepers that were left out. */
    struct sl_id deferred[SL_KEEPERS_MAX];
    size_t deferred_count, omitted_count;
    bool expects_missing_entries; /* the command copies them from disk to disk, so do not warn */
    bool asks_questions;          /* the command takes office, or shows the open questions itself */
};

void sl_production_clear(struct sl_production *prod);
/* Returns SL_E_REFUSED, with advice on the alternatives, unless this is the administrator's
 * home. */
sl_rc sl_production_require_admin(const struct sl_vault *v, struct sl_err *err);

/* For a long command that only writes, and may continue behind a locked screen. Wipes the
 * passphrase, the keys derived from it, and the keys that sl_vault_wipe_reading_keys() names. The
 * journal can still be loaded, but the next command applies its changes to the home. */
void sl_production_wipe_reading_keys(struct sl_production *prod, int kept_locker);

/* Returns whether the administrator has revoked this home's key. */
bool sl_production_is_own_key_revoked(const struct sl_vault *v, const struct sl_journal *j);

/* Finds a locker's index by name. Returns SL_E_MISSING with a list of the existing lockers
 * otherwise. */
sl_rc sl_production_find_locker(const struct sl_vault *v, const char *name, int *ret,
                                struct sl_err *err);
/* Does the same for a keeper. */
sl_rc sl_production_find_keeper(const struct sl_vault *v, const char *name, size_t *ret,
                                struct sl_err *err);
/* Saves a locker's identity for this person on this machine. It must be the identity of that
 * locker. A locker that was locked here stays locked. */
sl_rc sl_production_save_locker_key(struct sl_production *prod, int locker,
                                    const struct sl_age_identity *identity, struct sl_err *err);

/* Copies the home's path. Returns SL_E_USAGE if none is given; finding a default is the calling
 * program's job. */
sl_rc sl_production_home_path(const struct sl_key_location *at, char *ret, size_t capacity,
                              struct sl_err *err);
/* Sets the vault's network options for this run: the user's limits, and cancellation of waits by
 * Ctrl-C. The vault's network proxy is unchanged. `sl` must outlive the vault. */
void sl_production_set_net_options(struct sl *sl, const struct sl_key_location *at,
                                   struct sl_vault *v);
/* Warns that a keeper has stalled. It is the stall callback of sl_net_settings, and `ctx` is the
 * vault. */
void sl_production_warn_stalled(void *ctx, const char *host, unsigned seconds);
/* Record that other code has reported the keeper as stalled, and return whether it was reported
 * recently. */
void sl_production_mark_stalled(struct sl *sl, size_t keeper_index);
bool sl_production_stalled_recently(const struct sl *sl, size_t keeper_index);

/* Returns SL_E_REFUSED, with advice, if this home does not have the locker's key. */
sl_rc sl_production_require_unlocked(const struct sl_production *prod, int locker,
                                     struct sl_err *err);
/* Returns SL_E_REFUSED with the message that the locker with this name is locked. */
sl_rc sl_production_fail_locker_locked(const struct sl_vault *v, const char *alias,
                                       struct sl_err *err);
/* Counts the parts of rolls in lockers that are locked here. */
uint64_t sl_production_count_locked_parts(const struct sl_journal *j);
