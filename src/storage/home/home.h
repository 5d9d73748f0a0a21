/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A home (the "key folder" in messages) holds one person's keys and state for their productions on
 * one machine, in a folder of mode 0700.
 *
 *   identity.age                  the person's key (keys.h); identity.txt without a passphrase
 *   productions/ALIAS/vault.age   keys, recipients and keepers, under a passphrase (scrypt)
 *   productions/ALIAS/vault.txt   the same in plaintext, if the user gave --no-passphrase
 *   productions/ALIAS/share-*.age a trustee's share (keys.h)
 *   productions/ALIAS/open/       lockers that were unlocked, granted or locked (locker_keys.h)
 *   productions/ALIAS/lockers/    lockers that were created after setup (later_lockers.h)
 *   productions/ALIAS/asked/      keys of requests; files exchanged offline (secret_files.h)
 *   productions/ALIAS/state/      what an offload needs to resume after a kill (state.h)
 *   productions/ALIAS/spool/      encrypted objects that wait for a keeper (transfer/spool.h)
 *   kits/NAME/                    state and spool of a kit that was used here (keys.h)
 *
 * A kit has recipients, keepers and a signing key. A member's home has the journal key and the keys
 * of the lockers granted to it. Only if a production has no trustees does the home that created it
 * (and its remote copies) hold every locker's key.
 *
 * docs/format/home.md lists every file. The headers that give their layouts follow the conventions
 * of docs/format/README.md. "HKDF-SHA-256 of X over Y" has the input key X and the info Y, and no
 * salt unless one is named.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/limits.h"
#include "base/os.h"
#include "base/own.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "format/locker_name.h"
#include "format/setup.h"
#include "keeper/credentials.h"
#include "net/net.h"

#define SL_VAULT_FOLDER_SIZE (SL_ALIAS_MAX + 32u)

/* Successor trustees, whom the previous trustees appointed by a motion and handed over to
 * (docs/format/motions.md). */
struct sl_vault_successors {
    size_t quorum_bytes; /* size of their public block; 0: the original trustees are in force */
    uint8_t quorum[SL_QUORUM_BLOCK_MAX];
    size_t count;
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX];
};

/* What a home remembers about a locker that was created after setup (later_lockers.h). */
struct sl_later_locker {
    bool is_later; /* false: the locker is from setup, and the rest is zero */
    struct sl_locker_name announced;
    char local_name[SL_ALIAS_MAX + 1]; /* its name in this home: announced.name, or NAME~DIGITS */
    struct sl_id chain_root; /* the first locker of its chain of replacements; its own id if none */
    char root_name[SL_ALIAS_MAX + 1]; /* the name of that locker, under which kits store this one */
    uint32_t depth;       /* 0: it replaces no locker; 1: it replaces the first; and so on */
    int64_t claimed_time; /* when it was created */
    bool created_here;    /* this home created it */
    bool ready;           /* enough keepers had its entries */
    bool requested;       /* this home's user asked for it by name */
};

/* A production's settings, keys and keepers as this home knows them: the parsed vault file. */
struct sl_vault {
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role role;
    uint8_t production[SL_PRODUCTION_BYTES];
    /* the administrator's public key; zeroes on set, where nobody reads the journal */
    uint8_t admin[SL_SIGN_PUBLIC_BYTES];
    uint8_t need;
    struct sl_sign_key sign_key; /* this home's key for signing entries */
    struct sl_state_key state_key;
    struct sl_age_recipient journal_recipient;
    /* the journal key; NULL if this home cannot read the journal */
    struct sl_age_identity *journal_identity;
    size_t keeper_count, locker_count;
    struct sl_keeper_info keepers[SL_KEEPERS_MAX];
    /* credentials (keeper/credentials.h); NULL: none are needed */
    struct sl_secret *credentials[SL_KEEPERS_MAX];
    /* bit i: this home's user declared keeper i lost (lost_keepers.h); not in the vault file */
    uint32_t lost;
    /* bit i: keeper i is cancelled (keeper_changes/cancelled_keepers.h); also set in `lost` */
    uint32_t cancelled;
    /* Bit n: the administrator has declared set n of disks full, or set n is not yet in use
     * (production/set_state.h). Neither is in the vault file, and both are 0 in a kit. */
    uint32_t full_sets, spare_sets;
    struct sl_net_settings net; /* connection settings; only the network proxy is stored */
    struct sl_net_rate_limiter rate_limiter; /* counters for the limits in `net` */
    /* keepers that were unreachable in this command (transfer/connector.h); borrowed, or NULL */
    struct sl_keeper_tracker *keeper_tracker;
    struct sl_locker_info lockers[SL_LOCKERS_MAX];
    /* NULL for lockers that this home cannot read */
    struct sl_age_identity *locker_identities[SL_LOCKERS_MAX];
    /* See sl_vault_wipe_reading_keys(). */
    bool keys_wiped, locker_key_wiped[SL_LOCKERS_MAX];
    struct sl_later_locker later[SL_LOCKERS_MAX]; /* by index; these are not in the vault file */
    /* all later lockers that the home knows, even those that are not in `lockers` */
    struct sl_later_locker *remembered_lockers;
    size_t remembered_count, remembered_capacity;
    struct sl_age_identity *person; /* the owner's key; NULL in kits and in homes on set */
    /* The key that signed texts, for a former trustee whose contact file's identity was wiped and
     * replaced by a new one for this home (DEAL-8). Otherwise it is empty, and the signing key is
     * derived from `person`. */
    struct sl_sign_key text_sign_key;
    /* The original quorum, if there is one. Kits do not contain it. */
    size_t quorum_bytes; /* size of the public block (docs/format/quorum.md); 0: no trustees */
    uint8_t quorum[SL_QUORUM_BLOCK_MAX];
    size_t trustee_count;
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX];
    struct sl_vault_successors successors; /* the current quorum, if it has changed */
    /* each locker's identity, encrypted to the quorum */
    struct sl_buf encrypted_keys[SL_LOCKERS_MAX];
    struct sl_buf test_locker, test_request;  /* the test that every trustee answers on accepting */
    struct sl_buf bundle;                     /* on set only; encrypted (format/bundle.h) */
    char folder[SL_VAULT_FOLDER_SIZE];        /* relative to the home; "": productions/ALIAS */
    char trust_folder[SL_KEEPER_URL_MAX + 1]; /* where a trust's keepers are (trust.h), or "" */
};

sl_rc sl_vault_new(struct sl_vault **ret, struct sl_err *err);
void sl_vault_free(struct sl_vault *v); /* wipes the keys */
SL_OWNED(vault)

/* Wipes the owner's key, and the key of every locker but `kept_locker` (-1: all). The vault can
 * still write rolls and read the journal, but it can no longer be saved. */
void sl_vault_wipe_reading_keys(struct sl_vault *v, int kept_locker);
/* Returns whether the home has this locker's key, even if it was wiped from memory. */
bool sl_vault_owns_locker_key(const struct sl_vault *v, int locker);

/* Convert a vault to and from its line-based text (docs/format/vault.md). The text and its keys are
 * only ever in guarded memory. */
#define SL_VAULT_TEXT_MAX (1024u << 10)
sl_rc sl_vault_encode(const struct sl_vault *v, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_vault_parse(struct sl_view text, struct sl_vault **ret, struct sl_err *err);

/* Returns the current trustees. Trustee number i is at index i - 1. */
const struct sl_trustee_info *sl_vault_current_trustees(const struct sl_vault *v, size_t *count);

/* Returns the index of the locker with this name, or -1. */
int sl_vault_find_locker(const struct sl_vault *v, const char *alias);
int sl_vault_find_locker_by_id(const struct sl_vault *v, const struct sl_id *id, uint32_t epoch);
/* Returns true if the vault file holds the lockers' identities. This applies only to the creator of
 * a production without trustees, and to copies of that home. Everybody else stores unlocked or
 * granted lockers in separate files (locker_keys.h). */
bool sl_vault_is_admin_without_trustees(const struct sl_vault *v);
/* Returns every identity that this home can decrypt with: those of its readable lockers, and its
 * owner's. They are borrowed. */
#define SL_VAULT_IDENTITIES_MAX (SL_LOCKERS_MAX + 1u)
size_t sl_vault_list_identities(const struct sl_vault *v,
                                struct sl_age_identity *ret[SL_VAULT_IDENTITIES_MAX]);

/* ---- the key folder ---- */
struct sl_home; /* an open home */

/* Opens the home at `path`, creating it with mode 0700 if `create` is set. SL_E_MISSING explains
 * how to create one. SL_E_SYSTEM: it cannot be read or written. The caller owns *ret. */
sl_rc sl_home_open(const struct sl_os *os, const char *path, bool create, struct sl_home **ret,
                   struct sl_err *err);
void sl_home_free(struct sl_home *h);
SL_OWNED(home)

/* Sets how many bytes of a journal loaded for this home stay in memory; the rest is spilled to a
 * temporary file (journal/memory_limit.c). The default, SL_JOURNAL_MEMORY_DEFAULT, is enough for
 * the journal of 100 TB. */
#define SL_JOURNAL_MEMORY_DEFAULT (72u << 20)
#define SL_JOURNAL_MEMORY_LOW     (20u << 20)
void sl_home_set_journal_memory_limit(struct sl_home *h, size_t bytes);
size_t sl_home_get_journal_memory_limit(const struct sl_home *h);

/* Loads the production `alias`. NULL selects the only one; if there are several, SL_E_USAGE lists
 * them. If the vault has a passphrase, it is requested and returned in *passphrase, which is
 * otherwise NULL. `passphrase` itself may be NULL. The caller owns *ret and *passphrase. */
sl_rc sl_home_load_vault(struct sl_home *h, const char *alias,
                         const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                         struct sl_vault **ret, struct sl_err *err);

/* Reports whether sl_home_load_vault() would need a passphrase. */
sl_rc sl_home_is_vault_encrypted(struct sl_home *h, const char *alias, bool *ret,
                                 struct sl_err *err);
/* Like sl_home_load_vault(), with a passphrase that is already known (NULL: none). */
sl_rc sl_home_load_vault_no_prompt(struct sl_home *h, const char *alias,
                                   const struct sl_secret *passphrase, struct sl_vault **ret,
                                   struct sl_err *err);

/* Returns true if the home has a production with this alias. */
bool sl_home_has_production(struct sl_home *h, const char *alias);
/* Calls `callback` with the alias of every production in the home. */
typedef sl_rc sl_home_production_fn(void *ctx, const char *alias, struct sl_err *err);
sl_rc sl_home_list_productions(struct sl_home *h, sl_home_production_fn *callback, void *ctx,
                               struct sl_err *err);

/* Returns SL_E_USAGE if the folder contains anything but an unfinished attempt to create a home. */
sl_rc sl_home_check_empty(struct sl_home *h, struct sl_err *err);

/* Stores a new production, without a passphrase if `passphrase` is NULL. SL_E_REFUSED: one with
 * this alias exists. */
sl_rc sl_home_store_new_vault(struct sl_home *h, const struct sl_vault *v,
                              const struct sl_secret *passphrase, bool low_memory,
                              struct sl_err *err);

/* Reads the stored production back, bypassing the page cache where possible. SL_E_BROKEN: it
 * differs from what was written. */
sl_rc sl_home_verify_stored_vault(struct sl_home *h, const struct sl_vault *v,
                                  const struct sl_secret *passphrase, struct sl_err *err);

/* Atomically rewrites an existing production, as after adding keepers. `passphrase` is the one from
 * sl_home_load_vault() (NULL: none). SL_E_MISSING: the home does not have this production. */
sl_rc sl_home_overwrite_vault(struct sl_home *h, const struct sl_vault *v,
                              const struct sl_secret *passphrase, struct sl_err *err);

/* Opens a folder of a production ("state", "spool", "seen"), creating it if necessary. The caller
 * closes the descriptor. */
sl_rc sl_home_open_or_create_subfolder(struct sl_home *h, const struct sl_vault *v,
                                       const char *name, int *ret, struct sl_err *err);
/* Like sl_home_open_or_create_subfolder(), but returns SL_E_MISSING instead of creating the
 * folder. */
sl_rc sl_home_open_subfolder(struct sl_home *h, const struct sl_vault *v, const char *name,
                             int *ret, struct sl_err *err);
const struct sl_os *sl_home_os(const struct sl_home *h);
/* Describes the disk of a folder of the production ("." for the one with its keys). For a folder
 * that does not exist yet, the home itself is examined. Returns false if the system cannot say. */
bool sl_home_describe_disk(struct sl_home *h, const struct sl_vault *v, const char *name,
                           struct sl_os_space *ret);
/* Returns whether such a folder is lost when the computer is switched off. */
bool sl_home_is_on_ram_disk(struct sl_home *h, const struct sl_vault *v, const char *name);

/* ---- a production's keepers ---- */

/* Fills in the configuration that sl_keeper_open() needs for one keeper of the vault. It borrows
 * from `v`. */
struct sl_keeper;
struct sl_keeper_config;
void sl_vault_keeper_config(const struct sl_os *os, const struct sl_vault *v, size_t keeper_index,
                            struct sl_keeper_config *ret);
/* Opens one keeper. The caller owns *ret, and the vault must outlive it. */
sl_rc sl_vault_open_keeper(const struct sl_os *os, const struct sl_vault *v, size_t keeper_index,
                           bool create, struct sl_keeper **ret, struct sl_err *err);
