/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes what one raid would take and what prevents that, for `status` and `setup`.
 */
#pragma once

#include "base/limits.h"
#include "base/raid_plan.h"
#include "cli/cli.h"

struct sl_cli_raid_keepers {
    unsigned need, count;      /* keepers needed to restore; keepers that are not marked as lost */
    uint32_t reachable, disks; /* bit i: keeper i is reachable; keeper i is a local disk */
    /* `status` names the disks to carry, and knows whether rolls are at risk; NULL for `setup`. */
    const struct sl_rotation *rotation;
    uint32_t other_sets; /* keepers of sets that are not in use, for which there is no advice */
    const char *names[SL_KEEPERS_MAX];
};

struct sl_raid_advice sl_cli_raid_advice(const struct sl_status_raid *raid,
                                         const struct sl_cli_raid_keepers *keepers);
/* `is_uncertain`: only unverified copies make the remaining keepers enough. */
void sl_cli_raid_print(struct sl_cli_out *o, const struct sl_status_raid *raid, bool is_uncertain,
                       const struct sl_cli_raid_keepers *keepers);
void sl_cli_raid_json(struct sl_json_writer *writer, const struct sl_status_raid *raid,
                      bool is_uncertain, const struct sl_cli_raid_keepers *keepers);
void sl_cli_raid_list_json(struct sl_json_writer *writer, const struct sl_status_raid *raids,
                           unsigned count, const struct sl_cli_raid_keepers *keepers);
