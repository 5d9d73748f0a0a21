/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a released file that is present under another name: a browser saved it as "film (1).mov",
 * or somebody moved it to another folder. When a listed file is missing, every unlisted file is
 * hashed once.
 */
#pragma once

#include "publish/release_folder.h"
#include "signing/release.h"

struct sl_elsewhere { /* starts zeroed */
    struct sl_stray *strays;
    size_t count, room;
    bool looked;
};
void sl_elsewhere_clear(struct sl_elsewhere *e);

/* Sets *ret to the path of an unlisted file with this hash, or to NULL if there is none. *ret is
 * borrowed. Fails as sl_package_hash() does. */
sl_rc sl_elsewhere_find(struct sl_elsewhere *e, struct sl_package *p, const struct sl_release *list,
                        const uint8_t sha256[SL_SHA256_BYTES], const char **ret,
                        struct sl_err *err);
/* Returns true if this file was recognised as a renamed file of the release. */
bool sl_elsewhere_is_theirs(const struct sl_elsewhere *e, const char *path);
