/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a folder of received parcels is to a key folder. It holds old, partial copies of keepers
 * (keeper/received.h). The key folder remembers it beside the keepers' addresses, which stay as
 * they are, and a command reads it only after a call of sl_received_allow_reading_copies().
 */
#pragma once

#include "production/production.h"
#include "transfer/received_reads.h"

/* Lets this command read received copies. Call it before the journal is loaded. */
void sl_received_allow_reading_copies(struct sl *sl, struct sl_production *prod,
                                      enum sl_received_use use);
/* For `status`. While at least k keepers of the current set answer, and at least half of it, it
 * reads no copy: a roll that came in parcels is no damage to the keepers' film (AWAY-7). */
void sl_received_allow_unless_keepers_suffice(struct sl *sl, struct sl_production *prod);

/* Returns SL_E_USAGE if `path` is, or contains, one of the production's real keepers. It writes
 * nothing, and `path` need not exist. */
sl_rc sl_received_reject_keeper_folder(struct sl *sl, struct sl_production *prod, const char *path,
                                       struct sl_err *err);

/* Makes the key folder remember `path`, and learn the keepers that the journal in it names. It does
 * nothing if `path` has no entry of this production, and may be repeated. */
sl_rc sl_received_register_folder(struct sl *sl, struct sl_production *prod, const char *path,
                                  struct sl_err *err);

/* Makes another key folder of the same production remember the same folders. */
sl_rc sl_received_copy_folders(const struct sl_production *from, const struct sl_production *to,
                               struct sl_err *err);

/* From now on, this command reads every keeper from `path` alone, and contacts no real keeper. */
sl_rc sl_received_restrict_reads_to_folder(struct sl *sl, struct sl_production *prod,
                                           const char *path, struct sl_err *err);

/* Lets a vault that has no key folder yet read the journal in `path`, which has received copies or,
 * with `has_parcels`, the parcels themselves. */
void sl_received_allow_reading_folder(const struct sl_vault *v, const char *path, bool has_parcels);

/* If *path is a folder, calls sl_received_allow_reading_folder() for its received copies or its
 * parcels, and sets *path to NULL. In any case, received copies on the connected disks may be
 * read. */
sl_rc sl_received_allow_for_invitee(struct sl *sl, const struct sl_vault *v,
                                    const char **mail_or_folder_path, struct sl_err *err);

/* Reads the journal of each keeper among `ids` that the vault does not know, from its received copy
 * in `root`, and adopts the keepers that trusted entries add. */
sl_rc sl_received_adopt_unknown_keepers(struct sl *sl, struct sl_production *prod, const char *root,
                                        const struct sl_id *ids, size_t count, struct sl_err *err);

/* Reports, once in a command, that the journal came from received copies. */
void sl_received_report_copy_in_use(struct sl *sl, const struct sl_journal *j);

/* For footage that was not found in a journal from parcels alone. */
void sl_received_warn_may_be_unsent(struct sl *sl);

/* Returns whether a received copy of any keeper is connected, even if this command reads none. */
bool sl_received_is_any_copy_available(struct sl *sl, const struct sl_production *prod);

/* Opens the connected received copies of one keeper, for reading. NULL: there is none. */
struct sl_keeper *sl_received_open_copy(struct sl *sl, const struct sl_production *prod,
                                        size_t keeper_index);

/* For a command that reached no keeper: says why the remembered folders were of no use. */
void sl_received_warn_why_copy_unused(struct sl *sl, const struct sl_production *prod);
