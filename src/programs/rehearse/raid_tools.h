/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Simulates what a raid does to keepers, and what a raider can see at one. Objects are
 * distinguished only by size, as by someone who has the disk and nothing else.
 */
#pragma once

#include "base/limits.h"
#include "base/os.h"

#define SL_RAID_NAMES_SHOWN 3u /* number of object names that are shown */

struct sl_raid_keeper_view {  /* everything that one keeper's disk reveals */
    uint64_t shards, entries; /* objects of 4 MiB (shards), and of 64 KiB (stored entries) */
    uint64_t others;          /* objects of any other size; must be 0 */
    char folder[65]; /* name of the keeper's own folder, inside the folder that it was given */
    char names[SL_RAID_NAMES_SHOWN][65];
};
/* Inspect the keeper in the folder `name` of `dir`. */
sl_rc sl_raid_count_keeper_objects(const struct sl_os *os, int dir, const char *name,
                                   struct sl_raid_keeper_view *ret, struct sl_err *err);

struct sl_raid_tampering {                    /* how much of a lying keeper's data was altered */
    uint64_t shards, entries;                 /* objects it holds */
    uint64_t altered_shards, altered_entries; /* a third of them, rounded up */
};
/* Alter every third shard and every third stored entry of the keeper `name` in place. The
 * alterations take turns: flip a bit, substitute another object's bytes, truncate, extend. The
 * files must have no other hard links, which would be altered too. */
sl_rc sl_raid_tamper_with_keeper(const struct sl_os *os, int dir, const char *name,
                                 struct sl_raid_tampering *ret, struct sl_err *err);

/* The limit allows for the journal key, the people's keys, and every locker that a production can
 * have. */
#define SL_RAID_KEYS_MAX 80u

struct sl_raid_keys {
    unsigned count;
    /* age identities that were collected from one folder tree, to search for in others */
    unsigned char secret[SL_RAID_KEYS_MAX][32];
};
/* Add every age identity that appears as text in the files under `folder` to *ret, without
 * duplicates. Files over 16 MiB are skipped, because a home has none. */
sl_rc sl_raid_collect_private_keys(const struct sl_os *os, int dir, const char *folder,
                                   struct sl_raid_keys *ret, struct sl_err *err);
/* Count the places under `folder` where one of the keys appears: in age's text form or as hex, in
 * either case, or as raw bytes. */
sl_rc sl_raid_count_key_matches_in_folder(const struct sl_os *os, int dir, const char *folder,
                                          const struct sl_raid_keys *keys, uint64_t *ret,
                                          struct sl_err *err);
void sl_raid_keys_clear(struct sl_raid_keys *keys);
