/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps keys and unencrypted files off the disks and folders that other people get.
 */
#pragma once

#include <safelight.h>

/* Call it before writing a key or an unencrypted file to `path`, which need not exist. Returns
 * SL_E_REFUSED for a keeper's disk, a place with parcels, a camera card, or a folder that a cloud
 * service uploads. Warns of a possible cloud drive. `path` may be NULL or "-". */
sl_rc sl_private_path_check(const struct sl *sl, const char *path, struct sl_err *err);

/* Call it after restoring into `folder`. Single clips make the top of a disk look like their card,
 * so such a disk gets an empty file that says otherwise. */
void sl_private_path_mark_restored(const struct sl *sl, const char *folder);

/* The same rule in the other order. Returns SL_E_REFUSED if a new keeper in `folder` would travel
 * with a key or an unencrypted clip, or with the key folder `home`, which may be NULL or not exist
 * yet. A folder that cannot be opened passes, because creating the keeper reports that. */
sl_rc sl_private_path_check_new_keeper(struct sl *sl, const char *folder, const char *home,
                                       struct sl_err *err);

struct sl_keeper_info;
/* Does that for a keeper whose folder is still to be created on a disk. Any other keeper passes. */
sl_rc sl_private_path_check_keeper_info(struct sl *sl, const struct sl_keeper_info *keeper,
                                        const char *home, struct sl_err *err);
