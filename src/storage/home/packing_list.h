/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packing lists let a machine find and verify its own shards after the offload, to update a disk
 * that was away or to make parcels. Each roll has a folder, with one list for each part, encrypted
 * under the state key. A list has checksums instead of the session's keys, with which a thief could
 * forge tags, or occupy the names that a repair needs.
 *
 * An offload erases its session's keys, and a kit cannot read the journal, so a kit has only these
 * lists. docs/format/home.md lists the files, and says what they reveal.
 *
 * ---- Names and encryption ----
 *
 * Each name is 16 bytes, in hex: HKDF-SHA-256 of the state key over
 * "safelight/1 packing list name". The salt is the roll's id for `ROLL`, the hash of the entry for
 * `ID` (for a plan, the session's key), and the keeper's id for `DISK`, which is cut to 4 bytes.
 *
 * Each file is encrypted under the state key (state_cipher.h). The 16 bytes for the file are `ID`
 * for a list or a plan, `ID` xor the keeper's id for a supplement, and zeros for the index. For
 * entry names, the 16 bytes are derived like a name, with the file's path in `packing/` as the
 * salt.
 *
 * ---- A list ----
 *
 *   bytes     field of the list
 *   8         magic, "SLPLIST" and a newline
 *   4         version, 3. Version 1 lacks the last two fields
 *   16        the roll's random id
 *   11        the roll's number, as text. If the lists of a roll differ, its first part decides
 *   8         the number of rolls' folders, lists of version 1 and lists of this roll when the run
 *             began; it orders rolls and runs
 *   8         the part's number
 *   1         flags: 1 for the last part, 2 for an early roll (PLIST-1), 4 if the manifest is in
 *             the last pack, which is then sent first
 *   1         n, the number of keepers in this run and of absent disks, from 1 to 32
 *   2         the number of packs, at most 4,097; before version 3, one byte and at most 65
 *   16 n      the keepers' ids
 *   r x 32 n  r rows (PLIST-13): for each pack, and in it for each keeper: the shard's name (16)
 *             and the XXH128 of its object (16). Unused rows are zero
 *   4         bit i: keeper i was absent, and has a supplement instead
 *   16 n      the name of the part's entry at each keeper
 *
 * A card of 64 GB needs 0.5 MB for each keeper. The list has no name key and no tag key (SHOOT-1).
 * A kit finds the shards that a member gave to an absent disk, because they have the same names. It
 * does not find a shard that a repair stored under another name, or at a keeper that was added
 * later.
 *
 * ---- A supplement ----
 *
 * A supplement has what an absent disk needs of one entry. A card of 64 GB needs 17 MB for each
 * absent disk, until that disk is updated.
 *
 *   bytes     field
 *   12        magic, "SLSUPPL" and a newline; version, 2
 *   1         1 if the entry is a part, otherwise 0
 *   2         the number of packs; in version 1, one byte and at most 65
 *   16        the entry's name at the disk
 *   65536     the disk's copy of the entry. Its padding is encrypted, so it cannot be shortened
 *             without a key
 *   r x 1056  only for a part: the used bytes of the head (docs/format/shard.md) of each of the
 *             disk's shards. Unused rows are zero
 *
 * The entry or a head is all zeros if the disk got that object before it left (SHOOT-15).
 *
 * An offload has a part's list and supplements in memory until the part ends (PART-23).
 *
 * A "kept entry" is a supplement without packs, for a disk that took part (PLIST-15). Its file is
 * named with the first byte of the keeper's id inverted. A card of 64 GB needs about 2 MB for each
 * disk, until that disk is read back.
 *
 * ---- A plan ----
 *
 * A plan has the names that a session's next shards get. It takes 66 kB for each keeper, while an
 * offload runs and after it was interrupted.
 *
 *   bytes   field
 *   12      magic, "SLPLANS" and a newline; version, 1
 *   8 each  the beginning of a shard's name
 *
 * ---- Rules ----
 *
 * entry_names.h and update/roll_index.h have the other layouts that these rules mention.
 *
 * - **PLIST-1** Proxy clips, a card of sound and the attachments of testimony MUST share one flag,
 *   "early". Only the index marks proxy clips, and joins them to their card by its number.
 *   Attachments get the same files as a card of sound, and the same row in every report and in the
 *   table of copies (docs/format/away.md). A card is one of sound if over three quarters of its
 *   bytes are in sound files or a camera's proxy clips. Once all its sound has proxies, the flag is
 *   cleared in the index.
 * - **PLIST-2** A list MUST be stored as `ID.new` before its part's state is saved, and renamed to
 *   `ID.list` afterwards. The last list of a roll is renamed only once its entry is at the keepers
 *   or in the spool. A resumed offload completes the renaming. Readers ignore `.new` files,
 *   except that an update uses one whose entry is on a connected disk (SHOOT-16).
 * - **PLIST-3** A list that cannot be written MUST cause a warning, and MUST NOT change the
 *   verdict. No list or supplement is written if that would leave less than 8 MiB free.
 * - **PLIST-4** A shard MUST be packed, decoded or stored only if it matches its checksum. For a
 *   parcel, it may come from its keeper's disk or from the spool.
 * - **PLIST-5** A sender MUST report a damaged list, and a roll that lacks the list of an earlier
 *   part. Unless the user chose the rolls, it also counts shards on the disks that no list or plan
 *   has. Above about 1,000 shards, it samples two of a disk's 256 folders, and can miss up to about
 *   500 shards. For a courier, it lists the whole disk if the sample shows none.
 * - **PLIST-6** A supplement MUST be kept until its entry and its shards were read from their disk
 *   past the cache, or after an unplugging, even if another roll replaces its roll. An entry that a
 *   member has already stored there has other bytes, and is accepted if it looks like an age file.
 * - **PLIST-7** An update MUST NOT delete or overwrite a damaged file. It moves the file into
 *   `damaged/` in the keeper's folder, to free its name.
 * - **PLIST-8** A missing or damaged index MUST be rebuilt from the lists; its proxy clips then
 *   count as cards. A report MUST say that it is incomplete if damaged lists may hide a roll.
 * - **PLIST-9** An offload MUST record the names of a roll's entries, after each session's
 *   opening and after its end, and before each supplement that is not a part's. A sender opens the
 *   lists for them only if that file is missing, damaged or incomplete, and saves the result for a
 *   finished roll. Entries without a recorded name are still sent.
 * - **PLIST-10** A write-only key records its sessions without footage as "urgent": testimony, and
 *   the verdict of a repeated offload. The file MUST have exactly 512 rows, which are random at
 *   first. A new row displaces the oldest. Each offload of a card rewrites the file.
 * - **PLIST-11** A write-only key MUST pack the entries and shards in its spool, even if no disk is
 *   connected.
 * - **PLIST-12** A write-only key MUST warn of other keys' rolls in its first run of parcels, and
 *   MUST end with exit code 3 for a courier unless the user chose the rolls. Once its own rolls
 *   have arrived, only the first sign below still causes that code. Later uploads do not warn,
 *   because another kit may send its own rolls. These are the signs of such rolls:
 *   - shards that no list or plan has (PLIST-5), which also cause exit code 3 for a key without
 *     rolls;
 *   - a set of disks before this key's first, of which no disk is connected;
 *   - another kit's lists in the key folder, if that kit has spooled data for one of these keepers,
 *     or if more than k keepers are not connected.
 * - **PLIST-13** The rows of a list or supplement MUST be padded to a multiple of 65, and number at
 *   least 65, so that a file's size gives only the rough size of its part.
 * - **PLIST-14** A key's own abandoned shards MUST NOT count as another key's footage. Before its
 *   first shard and after each list, a write-only key's session stores a plan. The plan names the
 *   shards of the next 8,192 packs, or of the rest of the card with a margin, and each copy that
 *   failed verification. At the session's end only those copies remain in it, and an empty plan is
 *   deleted. If a list cannot be written, the plan is deleted, so that the unlisted footage is
 *   noticed.
 * - **PLIST-15** A guided offload MUST keep each disk's copy of its entries, up to the last part,
 *   until the roll is verified on that disk. After an offload was forgotten, updates and read-backs
 *   compare complete rolls with these and with the lists. Without them, a read-back leaves a card's
 *   roll "copied" on the disks that its offload wrote to.
 */
#pragma once

#include "format/session.h"
#include "home/home.h"

#define SL_PACKING_LIST_PACKS_MAX      4097u
#define SL_PACKING_LIST_BLOCK_ROWS     65u /* files grow by this many packs at a time */
#define SL_PACKING_LIST_CHECKSUM_BYTES 16u
#define SL_PACKING_LIST_HEAD_BYTES     1056u /* the rest of a shard's head is zero */
#define SL_PACKING_LIST_PREFIX_BYTES   8u    /* names are random, so this much distinguishes them */
#define SL_PACKING_LIST_INDEX_LOCK     "index.lock"
#define SL_PACKING_LIST_LOCK_WAIT_MS   10000u

struct sl_listed_shard {
    uint8_t name[SL_NAME_BYTES];                    /* at its keeper, or in the spool */
    uint8_t xxh128[SL_PACKING_LIST_CHECKSUM_BYTES]; /* of the whole object */
};

struct sl_packing_list {
    struct sl_id roll;
    char number[SL_ROLL_NUMBER_TEXT]; /* of the roll; the list of its first part decides */
    uint64_t run;                     /* orders the offloads without recording their times */
    uint64_t part;
    bool is_last, manifest_in_pack;
    bool goes_early; /* one flag for proxy clips, sound and the files of testimony (PLIST-1) */
    uint8_t keeper_count;
    uint16_t pack_count;
    struct sl_id keepers[SL_KEEPERS_MAX];
    /* Borrowed. The shard of pack p at keeper i is at index p * keeper_count + i. */
    const struct sl_listed_shard *shards;
    /* Version 1 has neither of these, so they are zero. */
    uint32_t absent; /* bit i: keepers[i] was away, and got a supplement instead of this part */
    uint8_t entry_names[SL_KEEPERS_MAX][SL_NAME_BYTES]; /* of the part's entry at each keeper */
};

/* A supplement has what an absent disk needs of one entry, and no other disk has (SHOOT-1). */
struct sl_supplement {
    uint8_t entry_name[SL_NAME_BYTES];
    const uint8_t *entry; /* that disk's copy, of SL_STORED_ENTRY_BYTES */
    bool is_part;
    uint16_t pack_count;
    const uint8_t *heads; /* of a part: SL_PACKING_LIST_HEAD_BYTES for each of that disk's shards */
};

/* Parses a decrypted list. ret->shards points into `plain`. SL_E_BROKEN: it is not a list. */
sl_rc sl_packing_list_parse(struct sl_view plain, struct sl_packing_list *ret, struct sl_err *err);
sl_rc sl_packing_list_parse_supplement(struct sl_view plain, struct sl_supplement *ret,
                                       struct sl_err *err);
/* *ret gets the names in a plan, of SL_PACKING_LIST_PREFIX_BYTES each. */
sl_rc sl_packing_list_parse_plan(struct sl_view plain, struct sl_view *ret, struct sl_err *err);

struct sl_packing_lists; /* the folder of one kit's or production's lists; serves one thread */

/* Opens the folder. Without `create` it writes nothing, and may return SL_E_MISSING. The caller
 * owns *ret, which the vault must outlive. */
sl_rc sl_packing_lists_open(struct sl_home *h, const struct sl_vault *v, bool create,
                            struct sl_packing_lists **ret, struct sl_err *err);
void sl_packing_lists_free(struct sl_packing_lists *lists);
SL_OWNED(packing_lists)

/* Creates a roll's folder if necessary, and selects it. *run is for this offload's lists. */
sl_rc sl_packing_lists_begin_roll(struct sl_packing_lists *lists, const struct sl_id *roll,
                                  uint64_t *run, struct sl_err *err);
struct sl_id sl_packing_lists_folder_of(const struct sl_packing_lists *lists,
                                        const struct sl_id *roll);
/* Selects the folder for all calls about lists and supplements. NULL selects the top folder, which
 * has the lists of version 1. */
void sl_packing_lists_select(struct sl_packing_lists *lists, const struct sl_id *folder);

/* Durably stores a supplement. Call it before the entry's state is saved, and before its list is
 * stored. After a failure this handle stores nothing more, so the roll cannot pass for complete. */
sl_rc sl_packing_lists_store_supplement(struct sl_packing_lists *lists,
                                        const uint8_t entry_hash[SL_SHA256_BYTES],
                                        const struct sl_id *keeper,
                                        const struct sl_supplement *supplement, struct sl_err *err);
/* Durably stores a supplement for a keeper of the committed list `id`, and then marks that keeper
 * as absent in the list. */
sl_rc sl_packing_lists_mark_absent(struct sl_packing_lists *lists, const struct sl_id *id,
                                   const struct sl_packing_list *list, size_t column,
                                   const struct sl_supplement *supplement, struct sl_err *err);
/* Durably stores the list of the part whose entry has this hash. Readers do not see it yet. */
sl_rc sl_packing_lists_store_uncommitted(struct sl_packing_lists *lists,
                                         const uint8_t entry_hash[SL_SHA256_BYTES],
                                         const struct sl_packing_list *list, struct sl_err *err);
/* Durably makes that list visible, unless it already is. SL_E_MISSING: it was not prepared. */
sl_rc sl_packing_lists_commit(struct sl_packing_lists *lists,
                              const uint8_t entry_hash[SL_SHA256_BYTES], struct sl_err *err);

/* Calls `each` with the id of every committed list, in no particular order. */
typedef sl_rc sl_packing_list_fn(void *ctx, const struct sl_id *id, struct sl_err *err);
sl_rc sl_packing_lists_each_committed_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                         void *ctx, struct sl_err *err);
/* Reads one list. ret->shards is valid until the next call. SL_E_BROKEN: it is damaged. */
sl_rc sl_packing_lists_load(struct sl_packing_lists *lists, const struct sl_id *id,
                            struct sl_packing_list *ret, struct sl_err *err);
/* These do the same for the lists that are not committed (PLIST-2). */
sl_rc sl_packing_lists_each_uncommitted_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                           void *ctx, struct sl_err *err);
sl_rc sl_packing_lists_load_uncommitted(struct sl_packing_lists *lists, const struct sl_id *id,
                                        struct sl_packing_list *ret, struct sl_err *err);
/* Calls `each` with every roll's folder, and counts the lists in the top folder. */
sl_rc sl_packing_lists_each_folder(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                   void *ctx, uint64_t *top_lists, struct sl_err *err);

/* Appends the ids of a keeper's supplements. That of a part has the id of the part's list. */
sl_rc sl_packing_lists_list_supplements(struct sl_packing_lists *lists, const struct sl_id *keeper,
                                        struct sl_buf *ids, struct sl_err *err);
/* *ret is valid until the next supplement is loaded. SL_E_MISSING: there is none. */
sl_rc sl_packing_lists_load_supplement(struct sl_packing_lists *lists, const struct sl_id *id,
                                       const struct sl_id *keeper, struct sl_supplement *ret,
                                       struct sl_err *err);
sl_rc sl_packing_lists_remove_supplement(struct sl_packing_lists *lists, const struct sl_id *id,
                                         const struct sl_id *keeper, struct sl_err *err);

/* A session's plan names the shards that it may store without listing them (PLIST-14). */
sl_rc sl_packing_lists_store_plan(struct sl_packing_lists *lists,
                                  const uint8_t session[SL_SESSION_BYTES], struct sl_view names,
                                  struct sl_err *err);
void sl_packing_lists_remove_plan(struct sl_packing_lists *lists,
                                  const uint8_t session[SL_SESSION_BYTES]);
/* Calls `each` with the names in every plan that can be read. It overwrites the loaded list. */
typedef void sl_packing_plan_fn(void *ctx, struct sl_view names);
sl_rc sl_packing_lists_each_plan(struct sl_packing_lists *lists, sl_packing_plan_fn *each,
                                 void *ctx, struct sl_err *err);

/* Read and replace the index of rolls (update/roll_index.h). *ret points into `file`. */
sl_rc sl_packing_lists_load_index(struct sl_packing_lists *lists, struct sl_buf *file,
                                  struct sl_view *ret, struct sl_err *err);
sl_rc sl_packing_lists_store_index(struct sl_packing_lists *lists, struct sl_buf *plain,
                                   struct sl_err *err);
/* These do the same for the selected folder's entry names (home/entry_names.h). */
sl_rc sl_packing_lists_load_entry_names(struct sl_packing_lists *lists, struct sl_buf *file,
                                        struct sl_view *ret, struct sl_err *err);
sl_rc sl_packing_lists_store_entry_names(struct sl_packing_lists *lists, struct sl_buf *plain,
                                         struct sl_err *err);
/* Returns the date of that file, which only an offload of the roll rewrites: 0 if there is none,
 * and -1 if it cannot be read. */
int64_t sl_packing_lists_offloaded_at(const struct sl_packing_lists *lists);
/* Takes the lock of this name, until the caller clears *ret. SL_E_RETRY: another command held it
 * for `wait_ms`. */
sl_rc sl_packing_lists_lock(struct sl_packing_lists *lists, const char *name, unsigned wait_ms,
                            struct sl_fd *ret, struct sl_err *err);
