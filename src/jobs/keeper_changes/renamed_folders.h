/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tells the user which name a keeper's renamed folder needs. Such a folder is never used, so a copy
 * cannot count beside its original.
 */
#pragma once

#include "keeper_changes/named_folder.h"

/* Warns of each renamed folder of the `wanted` keepers (one bit each) that is `path` or is in it.
 * This is only advice, so a folder that cannot be read is skipped. */
void sl_renamed_folders_warn_in(struct sl *sl, const struct sl_vault *v, uint32_t wanted,
                                const char *path);
/* Does the same at the paths of the wanted keepers, and on every connected disk. */
void sl_renamed_folders_warn_on_disks(struct sl *sl, const struct sl_vault *v, uint32_t wanted);
