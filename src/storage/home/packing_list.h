/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packing lists (docs/format/packing-list.md) let a machine find and verify its own shards after
 * the offload, to update a disk that was away or to make parcels. Each roll has a folder, with one
 * list for each part, encrypted under the state key. A list has checksums instead of the session's
 * keys, with which a thief could forge tags, or occupy the names that a repair needs.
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
