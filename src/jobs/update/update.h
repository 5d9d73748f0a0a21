/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Remembers which of this key's rolls each keeper holds (SHOOT-5), and updates a returning disk
 * from the other disks (SHOOT-2). It needs only the packing lists, and opens no server. In each
 * mask, bit i stands for keeper i of the vault.
 *
 *   roll_parts.c   reads the packing lists of one roll, in order
 *   roll_index.c   one file that summarises all rolls, and the state of each copy
 *   spot_check.c   compares the index with the connected disks and the spool
 *   stopped_rolls.c finds the disks that lack what a stopped offload stored
 *   report.c       records an offload's result, and fills this key's table of copies
 *   whereabouts.c  decides whether each keeper is here, away or gone
 *   kept_entries.c lets a roll be verified after its guided offload was forgotten
 *   spooled_rolls.c replaces the spool of a disk that is away by supplements
 *   update.c       chooses the rolls and disks to update or to read back
 *   copy_roll.c    brings one roll to one disk, part by part
 *   copy_object.c  rebuilds, stores and verifies one shard or entry
 */
#pragma once

#include <safelight.h>

#include "format/object_name.h"
#include "format/session.h"
#include "home/home.h"

struct sl_copy_table;
struct sl_reporter;

/* What an offload knows about its roll. Any other keeper of the set lacks the roll, unless it is in
 * `unseen` and was already known to hold it. */
struct sl_update_note {
    struct sl_id roll;
    char number[SL_ROLL_NUMBER_TEXT];
    unsigned set;
    uint64_t packs;
    bool is_proxy, goes_early;          /* PLIST-1 */
    uint32_t verified, copied, spooled; /* copied: stored, but not verified */
    uint32_t unseen;                    /* absent or left out in this run */
    bool reuses_packs;                  /* it needs packs of earlier rolls */
    /* For each keeper, a shard that the roll needs but that no list has, or zeros: the last reused
     * shard, or the roll's last shard if its lists could not be saved. */
    uint8_t unlisted[SL_KEEPERS_MAX][SL_NAME_BYTES];
};

/* Call this whenever an offload ends with a complete roll, even if its lists could not be saved. */
sl_rc sl_update_note_roll(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_update_note *note, struct sl_err *err);

/* Lets a card of sound wait with the originals. Call this once all its sound has proxies. */
sl_rc sl_update_clear_early_flag(struct sl_home *h, const struct sl_vault *v, const char *number,
                                 struct sl_err *err);

/* Records which card a roll of proxy clips belongs to. `card` is the number of the card's roll. */
sl_rc sl_update_pair_proxies(struct sl_home *h, const struct sl_vault *v,
                             const struct sl_id *proxies, const char *card, struct sl_err *err);

/* Call this before a session adds entries to a complete roll without these disks. */
sl_rc sl_update_note_absent_disks(struct sl_home *h, const struct sl_vault *v,
                                  const struct sl_id *id, uint32_t absent, struct sl_err *err);

/* Treats a roll as stopped (SHOOT-16), because its card is offloaded again as a new roll. */
sl_rc sl_update_drop_roll(struct sl_home *h, const struct sl_vault *v, const struct sl_id *id,
                          struct sl_err *err);

/* Spot-checks the connected disks, and fills the table with this key's rolls, ready for
 * sl_copy_table_evaluate(). It works with a read-only key folder. Unreadable records set
 * ret->incomplete. Unreadable disks are reported to `reporter`, which may be NULL. `servers` has
 * those that the caller has reached. The caller clears *ret. */
sl_rc sl_update_fill_table(struct sl_home *h, const struct sl_vault *v, uint32_t servers,
                           const struct sl_reporter *reporter, struct sl_copy_table *ret,
                           struct sl_err *err);

struct sl_own_roll {
    struct sl_id roll;
    unsigned set;
    char card[SL_ROLL_NUMBER_TEXT]; /* this and the next: see struct sl_copies_row */
    uint32_t verified, copied, lacking, updatable;
    int64_t verified_at[SL_KEEPERS_MAX]; /* 0 in a kit */
};
/* Returns what is remembered of this key's rolls, and opens no disk. The caller frees *ret. */
sl_rc sl_update_list_own_rolls(struct sl_home *h, const struct sl_vault *v,
                               struct sl_own_roll **ret, size_t *count, struct sl_err *err);

struct sl_update_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    struct sl_home *home;
    const struct sl_vault *vault;
    bool one_thread, low_memory;
    bool dry_run;     /* only count what would be copied */
    uint32_t without; /* keepers that sl_update_disks() neither reads nor writes */
};

/* Updates each connected disk that is behind, with the rolls that k connected disks hold. A failure
 * does not stop the other rolls and disks, and the results are added to *ret even then. Progress
 * has the task "update". It ends with sl_spooled_rolls_drop(). */
sl_rc sl_update_disks(const struct sl_update_args *args, struct sl_updated *ret,
                      struct sl_err *err);

/* Brings one roll to those of `targets` that lack it. SL_OK does not mean that they hold it: no
 * work is done if its sources or its records are missing. */
sl_rc sl_update_one_roll(const struct sl_update_args *args, const struct sl_id *roll,
                         uint32_t targets, struct sl_err *err);

/* Verifies what earlier updates copied to these disks. The caller must have seen each of them
 * unplugged since. A damaged copy is a failure, and the disk is then behind again. Progress has
 * the task "update-read-back". */
sl_rc sl_update_read_back(const struct sl_update_args *args, uint32_t unplugged,
                          struct sl_err *err);
