/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the packs that a restore of some files of a roll reads.
 */
#pragma once

#include "restore/restore.h"

/* `wanted` has a flag for each pack of args->roll, in the order of sl_journal_packs_list(). If a
 * manifest cannot be read, this fails after setting the flags for the parts before it. */
sl_rc sl_journal_clips_mark_packs(const struct sl_restore_args *args, bool *wanted,
                                  struct sl_err *err);

/* Receives a pack, and the part that stores it. A pack may come several times. */
typedef sl_rc sl_clip_pack_fn(void *ctx, const struct sl_journal_entry *part, uint64_t pack,
                              bool is_manifest, struct sl_err *err);

/* Visits the same packs. After a failure, it may have visited only some. */
sl_rc sl_journal_clips_each_pack(const struct sl_restore_args *args, sl_clip_pack_fn *each,
                                 void *ctx, struct sl_err *err);
/* Visits the packs that hold a roll's manifests. Most manifests are in the entries instead. */
sl_rc sl_journal_clips_each_manifest_pack(struct sl_journal *j, const struct sl_roll *roll,
                                          sl_clip_pack_fn *each, void *ctx, struct sl_err *err);
