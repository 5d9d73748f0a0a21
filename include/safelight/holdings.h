/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What `status` knows about each disk, connected or not. In each mask, bit i stands for keeper i.
 */
#ifndef SAFELIGHT_HOLDINGS_H
#define SAFELIGHT_HOLDINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/copies.h>
#include <safelight/err.h>
#include <safelight/rotation.h>
#include <safelight/status.h>

/* What the disks have told a kit or an on-set key folder (NOTICE-3). */
enum sl_kit_state {
    SL_KIT_STATE_CURRENT,
    SL_KIT_STATE_STOLEN, /* the key of one of its lockers may be stolen */
    SL_KIT_STATE_REVOKED,
    SL_KIT_STATE_FULL, /* all of its sets of disks are full */
};

struct sl_status_disks {
    struct sl_rotation rotation;
    uint32_t unplugged;  /* disks that are not here, as opposed to those that fail */
    uint32_t stored;     /* those of them whose set is not the one being worked with */
    uint32_t behind;     /* connected disks that lack only rolls which were never verified there */
    unsigned known_left; /* like `left` of struct sl_status, with all unplugged disks */
    uint64_t spot_checked[32]; /* rolls that were looked for in this run, without a listing */
    char folders[32][33];      /* the name of each keeper's folder */
    bool has_set_to_close;     /* an older set still counts for majorities */
    bool known_only;           /* the depth is SL_STATUS_WITHOUT_JOURNAL */
    /* Keepers that lack this person's recovery record, or a grant by or to them, as last seen. */
    uint32_t lack_recovery_record, lack_grant;
    bool needs_kit; /* since a loss, no valid kit writes to enough keepers of the set in use */
    struct sl_copies copies;
    /* For each of the status's raids: like its `left`, but only of the keepers that answer. */
    unsigned left_answering[SL_RAIDS_MAX];
    /* For each of them: enough keepers would be left only if unverified copies are counted. */
    bool is_uncertain[SL_RAIDS_MAX];
    enum sl_kit_state kit_state;
};

enum sl_raid_outcome { SL_RAID_DESTROYS, SL_RAID_UNKNOWN, SL_RAID_SURVIVED };

struct sl_roll_holders {
    unsigned set;
    /* Each keeper of the set that is not marked lost is in one of these, as last seen. */
    uint32_t verified, copied, lacking, unknown;
    enum sl_raid_outcome raid; /* of a raid that takes the connected disks */
    /* Like `safe_by_lists`, `kept` and `declared_disks` of struct sl_status_roll, with the disks
     * that are away. */
    bool safe_as_last_seen, kept;
    unsigned declared_disks;
};

/* Call these during the `show` callback of sl_status_show(). */
const struct sl_status_disks *sl_status_get_disks(const struct sl_status_rolls *rolls);
sl_rc sl_status_roll_holders(const struct sl_status_rolls *rolls, size_t number,
                             struct sl_roll_holders *ret, struct sl_err *err);

#endif
