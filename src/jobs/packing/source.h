/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The source of parcels: the rolls that this computer can send, and k verified shards for each of
 * their packs. A kit or an on-set key folder knows them from its packing lists (source_list.c), and
 * a member from the journal and the tags. A source serves one thread.
 */
#pragma once

#include "format/session.h"
#include "production/production.h"
#include "verdict/abroad.h"

struct sl_source_roll {
    struct sl_id id;
    char number[SL_ROLL_NUMBER_TEXT];
    struct sl_wrap_roll_facts card; /* without what the receiver has reported */
    unsigned set;                   /* of disks, according to the packing lists; 0: unknown */
    /* The packs of its finished parts, counted from 0 in the order of the card. An unfinished roll
     * may gain packs later, and more entries can shift a member's indexes: only ids are stable. */
    uint64_t packs;
    uint32_t keepers;  /* bit i: keeper i of the vault was given some of its shards and entries */
    bool is_proxy;     /* it holds proxy clips; a kit knows only `goes_early`, and repeats that */
    bool goes_early;   /* it holds recordings of testimony, proxy clips, or sound that has none */
    bool is_finished;  /* its last part was written */
    bool is_forgotten; /* it is unfinished, and this write-only key cannot resume its offload */
    /* The source does not know all of its packs, so the roll cannot arrive from here. The first
     * `packs` packs can still be sent. */
    bool has_gaps;
    /* It is sent only if the user names it: it was rejected, given up as damaged or replaced, or
     * misread and offloaded again. */
    bool only_on_request;
    bool has_undescribed_entries; /* describe_entries() does not know all that it needs */
};

struct sl_source_shard {
    struct sl_id keeper;
    struct sl_object name; /* a name under which readers look for it at that keeper */
};

/* Receives one verified shard. Its SL_SHARD_BYTES are valid only during the call. An error ends the
 * reading, and is returned. */
typedef sl_rc sl_source_shard_fn(void *ctx, const struct sl_source_shard *shard,
                                 struct sl_view bytes, struct sl_err *err);

enum sl_source_entry_use {
    SL_SOURCE_ENTRY_URGENT,  /* it is about keys, people or consent */
    SL_SOURCE_ENTRY_OF_ROLL, /* a roll cannot arrive without it */
    SL_SOURCE_ENTRY_OTHER    /* it can wait for the named rolls, like one that is not described */
};

struct sl_source_entry { /* one keeper's copy of an entry; it need not exist */
    struct sl_id id;     /* the same for all copies, of which the receiver needs only one */
    struct sl_id keeper;
    uint8_t name[SL_NAME_BYTES];
    enum sl_source_entry_use use;
    size_t roll; /* for SL_SOURCE_ENTRY_OF_ROLL */
};

/* An entry that several rolls need is described once for each. */
typedef sl_rc sl_source_entry_fn(void *ctx, const struct sl_source_entry *entry,
                                 struct sl_err *err);

struct sl_source_part { /* the packs that a part stores itself, as a range of its roll's packs */
    uint64_t first_pack, pack_count;
};

struct sl_source;

/* One implementation. The contracts are on the functions below. */
struct sl_source_kind {
    /* Finds a roll by something other than its number. NULL: rolls have only numbers. */
    sl_rc (*find_roll)(struct sl_source *s, const char *typed, size_t *ret, struct sl_err *err);
    /* Describes every entry that the source can identify, in any order. */
    sl_rc (*describe_entries)(struct sl_source *s, sl_source_entry_fn *each, void *ctx,
                              struct sl_err *err);
    sl_rc (*get_pack_id)(struct sl_source *s, size_t roll, uint64_t pack, struct sl_id *ret,
                         struct sl_err *err);
    sl_rc (*find_manifest_pack)(struct sl_source *s, size_t roll, uint64_t pack, uint64_t *ret,
                                struct sl_err *err);
    sl_rc (*find_part)(struct sl_source *s, size_t roll, size_t number, struct sl_source_part *ret,
                       struct sl_err *err);
    sl_rc (*read_pack)(struct sl_source *s, size_t roll, uint64_t pack, sl_source_shard_fn *each,
                       void *ctx, struct sl_err *err);
    /* May also warn of rolls that are `only_on_request`, or out of sight. NULL: there are none. */
    sl_rc (*count_unknown_packs)(struct sl_source *s, uint64_t *ret, struct sl_err *err);
    void (*free)(struct sl_source *s); /* frees only what the implementation has added */
};

/* The handle of every implementation begins with this struct, and comes from calloc(). */
struct sl_source {
    const struct sl_source_kind *kind;
    struct sl *sl;
    struct sl_production *prod;
    struct sl_source_roll *rolls; /* mostly oldest first; sl_source_free() frees them */
    size_t roll_count;
    size_t unreadable_rolls; /* damaged lists; each may hide a roll, or the end of one */
    bool lacks_entries;      /* some are known to exist, but not here; each may hide a roll too */
    bool omits_undecided;    /* a flood may hide unconfirmed rolls */
    struct sl_err newer;     /* why a newer version's rolls are left out; SL_OK: there are none */
    bool must_find_all; /* set by the caller: even a little footage of other keys must be noticed */
    uint32_t abroad;    /* set by the caller: bit i: keeper i was carried abroad */
    uint32_t damaged;   /* bit i: keeper i returned a damaged shard, and was reported */
    uint32_t tried;     /* bit i: sl_source_get_disk_keeper() has tried to open keeper i */
    struct sl_buf excess_names; /* of the stored entries of a flood, which are not sent */
    struct sl_keeper *keepers[SL_KEEPERS_MAX];
    struct sl_spool *spool; /* opened when it is first needed */
};

/* Opens the source that suits the production, which must outlive it. The caller owns *ret. */
sl_rc sl_source_open_sendable_rolls(struct sl *sl, struct sl_production *prod,
                                    struct sl_source **ret, struct sl_err *err);
void sl_source_free(struct sl_source *s);
SL_OWNED(source)

/* Finds the index of the roll that the user typed. SL_E_MISSING or SL_E_USAGE says what to do. */
sl_rc sl_source_find_roll(struct sl_source *s, const char *typed, size_t *ret, struct sl_err *err);

/* Returns an id that is the same in every run, and for every roll that uses this pack. It reads
 * nothing from a keeper. */
sl_rc sl_source_get_pack_id(struct sl_source *s, size_t roll, uint64_t pack, struct sl_id *ret,
                            struct sl_err *err);

/* Finds the pack that holds the manifest of this pack's part. If the part's entry holds the
 * manifest, *ret is `pack` itself. */
sl_rc sl_source_find_manifest_pack(struct sl_source *s, size_t roll, uint64_t pack, uint64_t *ret,
                                   struct sl_err *err);

/* Finds a part by its number in the roll. *ret has no packs if this source cannot send them. */
sl_rc sl_source_find_part(struct sl_source *s, size_t roll, size_t number,
                          struct sl_source_part *ret, struct sl_err *err);

/* Calls `each` for exactly k verified shards of a pack. A damaged shard is replaced by another
 * keeper's, with one warning for each such keeper. After a failure, `each` may have had fewer.
 *   - SL_E_RETRY: there are too few good shards, and the message says which disks to plug in.
 *   - SL_E_BROKEN: there are too few, and no other disk can help. */
sl_rc sl_source_read_shards_of_pack(struct sl_source *s, size_t roll, uint64_t pack,
                                    sl_source_shard_fn *each, void *ctx, struct sl_err *err);

/* Estimates the packs on the connected disks that this source cannot send: those of another kit or
 * computer, or of a release without packing lists. */
sl_rc sl_source_count_footage_left_out(struct sl_source *s, uint64_t *unknown_packs,
                                       struct sl_err *err);

/* Returns keeper i of the vault, which the source owns, or NULL if it cannot be read from here. */
struct sl_keeper *sl_source_get_disk_keeper(struct sl_source *s, size_t keeper_index);

/* Lists the entries that a write-only key has in its spool for keeper i. */
sl_rc sl_source_list_spooled_entries(struct sl_source *s, size_t keeper_index,
                                     sl_keeper_object_fn each, void *ctx, struct sl_err *err);
/* Returns false unless an intact copy could be read from the spool. */
bool sl_source_read_spooled_entry(struct sl_source *s, const struct sl_id *keeper,
                                  const struct sl_object *name, uint8_t to[SL_STORED_ENTRY_BYTES]);

void sl_packing_name_keepers(const struct sl_vault *v, struct sl_wrap_keeper_names *ret);

/* ---- for the implementations ---- */

/* Does the same for any object. *ret points into `buffer`, which has SL_SPOOL_BUFFER_BYTES. */
bool sl_source_read_spooled_object(struct sl_source *s, const struct sl_id *keeper,
                                   const struct sl_object *name, uint8_t *buffer,
                                   struct sl_view *ret);
/* Opens the packing lists. No keeper is opened until a pack is read. */
sl_rc sl_source_open_from_packing_lists(struct sl *sl, struct sl_production *prod,
                                        struct sl_source **ret, struct sl_err *err);
/* Does the same, and finds out which rolls the connected disks have gained. */
sl_rc sl_source_open_surveying_disks(struct sl *sl, struct sl_production *prod,
                                     struct sl_source **ret, struct sl_err *err);
/* Warns, once for each keeper, that a shard or entry there is damaged or unreadable. */
void sl_source_warn_of_damaged_keeper(struct sl_source *s, size_t keeper_index);
/* Fails as sl_source_read_shards_of_pack() does, after `valid_shards` shards. `unreachable_keepers`
 * has a bit for each keeper that should hold another, but is not connected. */
sl_rc sl_source_fail_too_few_shards(const struct sl_source *s, size_t roll, unsigned valid_shards,
                                    uint32_t unreachable_keepers, struct sl_err *err);
