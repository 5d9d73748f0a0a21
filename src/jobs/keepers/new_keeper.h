/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps that adding one keeper (add.c) and adding a set of disks (add_set.c) share.
 */
#pragma once

#include "production/production.h"

sl_rc sl_new_keeper_pick_shard_number(const struct sl_vault *v, const struct sl_journal *j,
                                      uint8_t *ret, struct sl_err *err);
/* Validates the new keeper and appends it to the vault in memory. Nothing is saved yet. */
sl_rc sl_new_keeper_append(struct sl *sl, const struct sl_keeper_add *job, struct sl_vault *v,
                           const struct sl_keeper_info *spec, struct sl_err *err);
/* Creates and tests the folder of the vault's last keeper, and then saves the vault. It must have
 * room for `bytes`. */
sl_rc sl_new_keeper_set_up(struct sl *sl, struct sl_production *prod, size_t keeper_index,
                           uint64_t bytes, struct sl_err *err);
/* Returns whether the setup entry or a trusted KEEPER entry names this keeper. */
bool sl_new_keeper_is_in_journal(struct sl_journal *j, const struct sl_keeper_info *info);
/* Writes a KEEPER entry for each keeper in the mask, in one session. */
sl_rc sl_new_keeper_publish(struct sl *sl, struct sl_production *prod, const struct sl_journal *j,
                            uint32_t keepers, struct sl_err *err);

sl_rc sl_new_keeper_check_same_address(const struct sl_vault *v, size_t keeper_index,
                                       const struct sl_keeper_info *spec, struct sl_err *err);
/* Returns false if the keeper's place is a folder that does not exist. ret->total_bytes is 0 if the
 * size is unknown. */
bool sl_new_keeper_measure_disk(const struct sl_os *os, const struct sl_keeper_info *k,
                                struct sl_os_space *ret);
