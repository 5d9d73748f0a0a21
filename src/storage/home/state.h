/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The saved state of an offload, so that a kill at any moment loses at most the current part. Each
 * roll has one file, encrypted under both the home's state key and the card's identity. Without the
 * card nobody can decrypt it, not even from an old flash page. The file also holds the encrypted
 * copies of the newest entry, so that state and entry become durable in one step, before the entry
 * is sent.
 *
 * ---- The file ----
 *
 *   bytes       field
 *   8           "SLSTATE1"
 *   24          random
 *   8           HKDF-SHA-256 of the state key over "safelight/1 roll of a state", zero bytes up to
 *               32, and the roll's id
 *   16384       encrypted state, followed by its tag
 *   65536 each  the stored copies of the newest entry, already encrypted to the journal key
 *
 * The 8 derived bytes let a verdict distinguish offloads that the keepers know of from those that
 * they do not. They are the last 8 of the unique bytes.
 *
 * state_cipher.h has the encryption, and state_format.c the plaintext.
 *
 * ---- The card's identity ----
 *
 * The card's identity is a hash over its file listing and samples of its largest files
 * (card/card.h). Two things do not change it:
 *
 * - A shift of all file times by the same multiple of 15 minutes. Time zones, summer time and
 *   drivers shift FAT times in this way.
 * - Files that macOS or Windows adds for its own use.
 *
 * The state records both as they were when the roll was begun, so a resumed offload sees the card
 * as it was then. The state also names the session in which the roll was begun, so the roll keeps
 * its number.
 *
 * In an older state, the identity covers everything. A reader finds such a state by trying each
 * shift of up to 26 hours, with and without those files. It does not name the session, so `offload`
 * omits the roll's number.
 *
 * ---- The file name ----
 *
 * The name is 16 hex digits, `-`, 32 hex digits and `.state`.
 *
 *   digits        derived from
 *   the first 16  HKDF-SHA-256 of the state key alone over "safelight/1 state of roll", a zero byte
 *                 and the roll's name
 *   the last 32   the state key, the card's identity, the locker, the roll's name and the number of
 *                 the slot
 *
 * There are 16 slots, for up to 16 simultaneous offloads of one roll. The first digits make it
 * possible to discard a roll's state without its card (`offload --forget`). `--forget-at` uses the
 * file's date instead.
 *
 * Anyone with the state key can test guessed roll names against these file names. The names do not
 * reveal whether a given clip was on the card.
 *
 * The empty file with the extension `.lock` is locked by the kernel while an offload runs, so a
 * killed process leaves no stale lock.
 *
 * ---- After the verdict ----
 *
 * When the verdict is printed, the state of each safe card is renamed to its last 32 digits and
 * `.done`. With `--clear`, this happens before the card is overwritten. The roll then stops
 * counting as unfinished, and nobody can test roll names against the file without the card. A
 * repeated offload still finds the file, checks the card and the keepers, and sends nothing twice.
 *
 * Just before it exits, an offload with a safe card removes every `.done` file. An offload that was
 * stopped (Ctrl-C) before its last card was safe leaves them, because the user will probably repeat
 * the command.
 *
 * If `--shrink` leaves work that a repeated command can do, the states of its safe cards get the
 * extension `.wait` instead. They are removed like `.done` files, but only once they are three days
 * old.
 */
#pragma once

#include "crypto/derive.h"
#include "format/stored_entry.h"
#include "home/home.h"

#define SL_STATE_SLOTS_MAX    16u  /* concurrent offloads of one card under one roll name */
#define SL_STATE_SESSIONS_MAX 256u /* runs that wrote finished parts of one roll */

struct sl_roll_state {
    struct sl_id roll;
    uint64_t next_part;                 /* number of the next part */
    uint8_t last_part[SL_SHA256_BYTES]; /* hash of the previous part's entry */
    uint64_t items;                    /* items of the walk that are completely in finished parts */
    uint64_t offset;                   /* bytes stored of the next item, if a part ends inside it */
    uint8_t digest[SL_SHA256_BYTES];   /* digest of all that data, as it was read */
    uint8_t session[SL_SESSION_BYTES]; /* the session that wrote this */
    /* of that session: entries known to be durable; packs in finished parts */
    uint64_t entries, packs;
    uint64_t part_entries;             /* that session's entries up to its last part */
    uint64_t total_packs, total_parts; /* of the roll, over all its sessions */
    /* keepers (bit i: keeper i) that hold all of the roll, or for which it is spooled */
    uint32_t held_or_spooled;
    uint32_t read_from_cache; /* keepers with a copy that was read back only from memory */
    /* keepers whose copies of referenced data from earlier rolls were not verified */
    uint32_t reused_unverified;
    uint32_t accepted_unverified; /* keepers that accepted data that this machine cannot verify */
    /* release 0.1 only: objects on its spool list (sl_state_load_legacy_spool_list) */
    uint64_t legacy_spool_count;
    /* files of the card that are stored in earlier rolls */
    uint64_t reused_files, reused_bytes;
    bool complete; /* the last part is durable */
    /* when the roll was begun, by this machine's clock; generated files show this time, however
     * often the run was killed */
    int64_t started_s;
    /* The card as it was when the roll was begun (card/card.h). With `stable_digest`, `digest`
     * omits the files that operating systems keep for themselves, and all times except the whole
     * seconds of files. In states of release 0.1 the digest covers everything, and all these
     * members are zero. */
    bool stable_digest;
    int64_t clock_s;
    uint8_t system_files_hash[SL_SHA256_BYTES];
    char name[SL_ALIAS_MAX + 1]; /* of the roll */
    /* the range of ledger rows that it relies on (transfer/ledger.h) */
    uint32_t ledger_from, ledger_to;
    /* the sessions that wrote its parts (see below), or NULL; the state's owner frees it */
    struct sl_secret *sessions;
    /* The session in which the roll was begun. Zero in states of release 0.1. */
    uint8_t first_session[SL_SESSION_BYTES];
};

/* Starts a new session. Its name key is stored with those of earlier sessions, so that keepers can
 * be asked for what they received. `packs` and `part_entries` then count for this session.
 * SL_E_USAGE: there are already SL_STATE_SESSIONS_MAX. */
sl_rc sl_state_add_session(struct sl_roll_state *s, const struct sl_name_key *name_key,
                           struct sl_err *err);
size_t sl_state_session_count(const struct sl_roll_state *s);
/* Returns the name key of session i, which must exist, the number of packs in its finished parts,
 * and the number of entries up to the last of those parts. The caller frees name_key->bytes. */
sl_rc sl_state_get_session(const struct sl_roll_state *s, size_t i, struct sl_name_key *name_key,
                           uint64_t *packs, uint64_t *entries, struct sl_err *err);

struct sl_state_pending_entry { /* a stored entry that may not have reached its keeper yet */
    struct sl_id keeper;
    struct sl_object name;
    const uint8_t *bytes; /* SL_STORED_ENTRY_BYTES */
};

/* The slot for one roll's state in a home. It is locked while it is open, by the kernel, so that a
 * kill leaves no stale lock. */
struct sl_state_slot;

enum sl_state_found {
    SL_STATE_NONE,      /* a free slot: nothing was begun, or other runs hold the existing states */
    SL_STATE_RESUMABLE, /* the state of an unfinished run, with its stored entries */
    SL_STATE_DAMAGED,   /* a state that cannot be decrypted; the next save overwrites it */
};

/* Finds and locks the state for this card, locker and roll name: an unfinished one that is not in
 * use, or else a free slot. *found says which. With SL_STATE_RESUMABLE it fills *state, and
 * `pending` with the stored entries that the killed run may not have sent; their bytes are in
 * *pending_bytes, which the caller clears. SL_E_RETRY: all SL_STATE_SLOTS_MAX slots are in use.
 * SL_E_SYSTEM: the home is not writable, or an existing state cannot be read. The caller owns
 * *ret. */
sl_rc sl_state_acquire(struct sl_home *h, const struct sl_vault *v,
                       const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                       const char *roll, struct sl_state_slot **ret, enum sl_state_found *found,
                       struct sl_roll_state *state, struct sl_buf *pending_bytes,
                       struct sl_state_pending_entry pending[SL_KEEPERS_MAX], size_t *pending_count,
                       struct sl_err *err);
/* Returns true if another card, `card`, has a state under the same locker and roll name. */
bool sl_state_exists_for_card(const struct sl_state_slot *slot, const uint8_t card[SL_SHA256_BYTES],
                              const struct sl_id *locker, const char *roll);
/* Writes the state and the stored entries atomically. If the previously saved state has been
 * removed or replaced, it writes nothing and returns SL_E_SYSTEM. */
sl_rc sl_state_save(struct sl_state_slot *slot, const struct sl_roll_state *state,
                    const struct sl_state_pending_entry *pending, size_t pending_count,
                    struct sl_err *err);
/* Appends to `ret` the list, in the format of release 0.1, of what a roll put into the spool. Each
 * object takes SL_LEGACY_SPOOL_ITEM_BYTES: its keeper's id, its kind and its name. SL_E_BROKEN: the
 * list is damaged or has fewer than `count` objects. */
#define SL_LEGACY_SPOOL_ITEM_BYTES (SL_ID_BYTES + 1u + SL_NAME_BYTES)
sl_rc sl_state_load_legacy_spool_list(struct sl_state_slot *slot, uint64_t count,
                                      struct sl_buf *ret, struct sl_err *err);
/* Returns true if the last saved state is still on disk. If it is not, the home has been altered,
 * and an empty spool proves nothing. */
bool sl_state_is_unchanged_on_disk(const struct sl_state_slot *slot);
/* Deletes the state once the roll is safe. The slot stays locked until it is freed, which also
 * removes the lock file. */
sl_rc sl_state_delete(struct sl_state_slot *slot, struct sl_err *err);
/* Call this after telling the user that the roll is safe. It durably renames the state, so that it
 * does not count as unfinished and its file name does not contain the roll's tag. The same offload
 * still finds it until sl_state_delete_retired(). */
sl_rc sl_state_rename_file_as_retired(struct sl_state_slot *slot, struct sl_err *err);
/* Retires the state of a safe card whose proxies are unfinished. sl_state_delete_retired() spares
 * it for SL_STATE_PAUSE_DAYS, so that other cards can be offloaded first. */
#define SL_STATE_PAUSE_DAYS 3
sl_rc sl_state_pause(struct sl_state_slot *slot, struct sl_err *err);
/* Removes all retired files of this production, including those of earlier runs, and lock files
 * left by a kill. The removal is not durable. */
sl_rc sl_state_delete_retired(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
/* Reports whether any state exists, unfinished or retired. */
sl_rc sl_state_any_exists(struct sl_home *h, const struct sl_vault *v, bool *ret,
                          struct sl_err *err);
void sl_state_slot_free(struct sl_state_slot *slot);
SL_OWNED(state_slot)

/* Parses a decrypted state. `pending_bytes` is the rest of the file, and the bytes of `pending`
 * point into it. SL_E_BROKEN: the two do not match. */
sl_rc sl_state_parse(struct sl_view plain, struct sl_view pending_bytes, struct sl_roll_state *s,
                     struct sl_state_pending_entry pending[SL_KEEPERS_MAX], size_t *count,
                     struct sl_err *err);

/* `roll_at` is called only when a state is compared with these rolls */
struct sl_known_rolls {
    size_t count;
    struct sl_id (*roll_at)(const void *ctx, size_t number);
    const void *ctx;
};
/* Counts the unfinished offloads begun here under this roll name (NULL: any) that are neither
 * `known_roll` nor among `known`; both may be NULL. A verdict on the known rolls does not cover
 * them. */
sl_rc sl_state_count_unknown_rolls(struct sl_home *h, const struct sl_vault *v, const char *roll,
                                   const struct sl_id *known_roll,
                                   const struct sl_known_rolls *known, unsigned *ret,
                                   struct sl_err *err);
/* If this card was begun here under another roll name and not under `roll`, and that roll is not
 * safe yet, returns its name. Otherwise returns "". */
sl_rc sl_state_find_other_roll_name(struct sl_home *h, const struct sl_vault *v,
                                    const uint8_t card[SL_SHA256_BYTES], const char *roll,
                                    char ret[SL_ALIAS_MAX + 1], struct sl_err *err);
/* Reports whether an unfinished offload of this roll has a state here. */
sl_rc sl_state_exists_for_roll(struct sl_home *h, const struct sl_vault *v,
                               const struct sl_id *roll, bool *ret, struct sl_err *err);
/* Deletes the state of a roll that was found to be safe. SL_E_RETRY: an offload of it is
 * running. */
sl_rc sl_state_delete_by_roll_id(struct sl_home *h, const struct sl_vault *v,
                                 const struct sl_id *roll, struct sl_err *err);

/* Counts the states in this home: rolls that were begun and are not yet safe. */
sl_rc sl_state_count_resume_files(struct sl_home *h, const struct sl_vault *v, unsigned *ret,
                                  struct sl_err *err);

/* Lists the dates of those states, oldest first; an unreadable date is 0. The caller frees *ret. */
sl_rc sl_state_list_times(struct sl_home *h, const struct sl_vault *v, int64_t **ret,
                          unsigned *count, struct sl_err *err);

/* Abandons a roll by deleting every state with its name, for any card and locker, and counts them
 * in *deleted. What the keepers hold remains; the part that was in progress when the run was killed
 * is lost. `dry_run` only counts. SL_E_RETRY: an offload of it is running. */
sl_rc sl_state_delete_by_roll_name(struct sl_home *h, const struct sl_vault *v, const char *roll,
                                   bool dry_run, unsigned *deleted, struct sl_err *err);
/* The same for one state with this date, even if several have it. `roll` may be NULL. */
sl_rc sl_state_delete_by_time(struct sl_home *h, const struct sl_vault *v, int64_t time,
                              const char *roll, bool dry_run, unsigned *deleted,
                              struct sl_err *err);
