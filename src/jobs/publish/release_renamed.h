/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a released file that is present under another name: a browser saved it as "film (1).mov",
 * or somebody moved it to another folder. When a listed file is missing, every unlisted file is
 * hashed once.
 */
#pragma once

#include "publish/release_folder.h"
#include "signing/release.h"

struct sl_release_renamed { /* starts zeroed */
    struct sl_unlisted_file *unlisted;
    size_t count, capacity;
    bool scanned;
};
void sl_release_renamed_clear(struct sl_release_renamed *renamed);

/* Sets *ret to the path of an unlisted file with this hash, or to NULL if there is none. *ret is
 * borrowed. Fails as sl_release_folder_scan_file() does. */
sl_rc sl_release_renamed_find(struct sl_release_renamed *renamed, struct sl_release_folder *folder,
                              const struct sl_release *list, const uint8_t sha256[SL_SHA256_BYTES],
                              const char **ret, struct sl_err *err);
/* Returns true if this file was recognised as a renamed file of the release. */
bool sl_release_renamed_has_path(const struct sl_release_renamed *renamed, const char *path);
