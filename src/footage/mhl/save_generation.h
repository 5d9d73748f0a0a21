/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds a generation to an MHL history on a disk. The manifest and the extended chain are written
 * under temporary names and synced. The manifest is then renamed, and the chain atomically replaces
 * the old one. A full disk leaves the history unchanged. A power cut leaves it unchanged, extended,
 * or, between the two renames, with a manifest that is not in the chain (which a check reports). No
 * existing file is changed except the chain.
 */
#pragma once

#include "mhl/write.h"

struct sl_mhl_saver;

/* Starts a generation in the open folder `root`, and creates its ascmhl folder if necessary. The
 * caller keeps `root` open and owns it. `name` comes from sl_mhl_make_manifest_name(). The caller
 * owns *ret; freeing it without a commit leaves at most an empty folder. Returns SL_E_SYSTEM if the
 * disk is read-only, full or the like, and SL_E_REFUSED if a file of that name exists or ascmhl is
 * a link. */
sl_rc sl_mhl_saver_new(const struct sl_os *os, int root, const char *name,
                       struct sl_mhl_saver **ret, struct sl_err *err);
void sl_mhl_saver_free(struct sl_mhl_saver *s);
SL_OWNED(mhl_saver)

/* Returns the sink for a manifest writer. It is valid as long as the saver. */
struct sl_mhl_sink sl_mhl_saver_get_sink(struct sl_mhl_saver *s);

/* Call this when the manifest is complete. Reads it back to compute its C4, renames it, appends it
 * to `chain` and writes the chain. After a failure, `chain` may or may not have the new link, and
 * the chain on disk is either the old or the new one. */
sl_rc sl_mhl_saver_commit(struct sl_mhl_saver *s, struct sl_mhl_chain *chain, struct sl_err *err);
