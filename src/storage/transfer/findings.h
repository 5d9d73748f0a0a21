/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What this home has found out by reading from keepers: damaged objects, disputed packs, how far
 * `repair` has verified each keeper, and the rolls that the user gave up (findings_format.h).
 *
 * Changes take effect in memory at once, and are stored by sl_findings_save(). Several commands may
 * run at once: each applies only its own changes to the stored file. Any thread may call these
 * functions. All of them accept NULL, which knows nothing and records nothing.
 */
#pragma once

#include <safelight.h>

#include "base/reporter.h"
#include "format/entry.h"
#include "home/home.h"

enum sl_finding_kind {
    /* Of one keeper's copy. It ends when that copy is verified again. */
    SL_FOUND_DAMAGED_SHARD = 1,
    SL_FOUND_DAMAGED_ENTRY = 2,
    /* Of one keeper's shard: its tags are valid, but decryption showed that it is false. It ends
     * with the pack's dispute, unless the keeper is marked lost. */
    SL_FOUND_FORGED_SHARD = 3,
    /* Of no single keeper: see sl_findings_set_pack_disputed() and
     * sl_findings_set_roll_given_up(). */
    SL_FOUND_DISPUTED_PACK = 4,
    SL_FOUND_GIVEN_UP_ROLL = 5,
    SL_FOUND_DISPUTED_ENTRY = 6,
    SL_FOUND_GIVEN_UP_ENTRIES = 7,
    /* Of one keeper as a whole: see sl_findings_get_obstacle(). */
    SL_FOUND_OBSTACLE = 8,
    /* Of no single keeper: see sl_findings_set_roll_given_up(). */
    SL_FOUND_GIVEN_UP_UNFINISHED = 9,
};

struct sl_item_id { /* a pack or an entry */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number;
};
struct sl_item_id sl_item_id_make(const uint8_t session[SL_SESSION_BYTES], uint64_t number);

/* A round verifies everything that one keeper holds. Times are seconds since 1970; 0: never. */
struct sl_verify_round {
    int64_t verified_since; /* when the last complete round began */
    int64_t reached;        /* when the keeper last answered `repair` */
    /* The round in progress, if `began` is not 0: */
    int64_t began;
    uint64_t done, total; /* objects */
    uint8_t phase;        /* this and the cursors are for `repair` to define */
    struct sl_item_id start, next;
};

struct sl_findings;

/* Reads nothing until the first use. A file that cannot be read causes a warning, and counts as
 * empty. `reporter` may be NULL. The caller owns *ret; `h` and `v` must outlive its last use. */
sl_rc sl_findings_new(struct sl_home *h, const struct sl_vault *v,
                      const struct sl_reporter *reporter, struct sl_findings **ret,
                      struct sl_err *err);
void sl_findings_free(struct sl_findings *f); /* does not save */
SL_OWNED(findings)

/* Stores the changes durably. Writes nothing if there are none. After a failure they stay in
 * memory, for the next call. */
sl_rc sl_findings_save(struct sl_findings *f, struct sl_err *err);
/* The same, for a command that goes on if the home is not writable: it warns once instead. */
void sl_findings_try_save(struct sl_findings *f);

/* ---- damage ---- */

/* Records that a keeper's copy is damaged, or that it was verified. `kind` is
 * SL_FOUND_DAMAGED_SHARD or SL_FOUND_DAMAGED_ENTRY. */
void sl_findings_set_damaged(struct sl_findings *f, enum sl_finding_kind kind, size_t keeper_index,
                             struct sl_item_id item, bool damaged);
/* Records that decryption exposed this keeper's shard as false. The pack becomes disputed. */
void sl_findings_record_forgery(struct sl_findings *f, size_t keeper_index, struct sl_item_id pack);
/* Returns the keepers (bit i: keeper i) with this finding about the item. */
uint32_t sl_findings_affected_keepers(struct sl_findings *f, enum sl_finding_kind kind,
                                      struct sl_item_id item);
/* Returns the keepers with this finding about any of `count` items, starting at `first`. */
uint32_t sl_findings_affected_keepers_in_range(struct sl_findings *f, enum sl_finding_kind kind,
                                               struct sl_item_id first, uint64_t count);
/* Returns the keepers that had more damage than can be recorded, and no complete round since. None
 * of their copies can be relied on. */
uint32_t sl_findings_keepers_with_dropped_findings(struct sl_findings *f);

/* ---- disputes ---- */

/* Records that shards with valid tags disagree, or that they agree again. End a dispute only if
 * every keeper that is not marked lost took part. */
void sl_findings_set_pack_disputed(struct sl_findings *f, struct sl_item_id pack, bool disputed);
/* Returns whether any of `count` packs, starting at `first`, is recorded as disputed. */
bool sl_findings_has_disputed_pack(struct sl_findings *f, struct sl_item_id first, uint64_t count);
/* The same for an entry whose valid copies have different bodies. */
void sl_findings_set_entry_disputed(struct sl_findings *f, struct sl_item_id entry, bool disputed);
bool sl_findings_is_entry_disputed(struct sl_findings *f, struct sl_item_id entry);

/* ---- rolls that were given up (journal/missing_parts.h) ---- */

/* `kind` is SL_FOUND_GIVEN_UP_ROLL or SL_FOUND_GIVEN_UP_UNFINISHED. SL_E_REFUSED: too many rolls
 * were given up. */
sl_rc sl_findings_set_roll_given_up(struct sl_findings *f, enum sl_finding_kind kind,
                                    struct sl_item_id roll, bool given_up, struct sl_err *err);
bool sl_findings_is_roll_given_up(struct sl_findings *f, enum sl_finding_kind kind,
                                  struct sl_item_id roll);

/* ---- lost entries of no known roll: only their number is recorded ---- */

/* Replaces the earlier number. SL_E_REFUSED: the record is full. */
sl_rc sl_findings_set_given_up_entry_count(struct sl_findings *f, uint64_t count,
                                           struct sl_err *err);
uint64_t sl_findings_given_up_entry_count(struct sl_findings *f);

/* ---- why this home's last attempt to store something at a keeper failed ---- */

enum sl_repair_obstacle sl_findings_get_obstacle(struct sl_findings *f, size_t keeper_index);
void sl_findings_set_obstacle(struct sl_findings *f, size_t keeper_index,
                              enum sl_repair_obstacle obstacle);

/* ---- rounds ---- */

struct sl_verify_round sl_findings_get_round(struct sl_findings *f, size_t keeper_index);
void sl_findings_set_round(struct sl_findings *f, size_t keeper_index,
                           const struct sl_verify_round *round);
