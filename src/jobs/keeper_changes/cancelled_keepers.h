/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper is cancelled while only undecided or rejected entries add it (ARREST-4). It stays in the
 * vault, and is left out wherever a lost keeper is. In addition, sl_keeper_open() refuses a
 * cancelled server, and opens a cancelled folder only for reading.
 */
#pragma once

#include "keeper_changes/keeper_records.h"
#include "production/production.h"

/* Fills the vault's `lost` and `cancelled` from the key folder, without contacting a keeper. */
sl_rc sl_cancelled_keepers_load(struct sl *sl, struct sl_production *prod, struct sl_err *err);

/* Marks the keepers that `j` shows as cancelled, clears the other marks, and undoes cancelled
 * moves. It sets *changed if the journal should be loaded again. `changed` may be NULL. */
sl_rc sl_cancelled_keepers_update(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  bool *changed, struct sl_err *err);

/* Appends cancelled keepers that the vault lacks, so that their footage can be read: the one that
 * the user `named`, or with NULL, those whose folders are connected. With NULL, it also appends
 * the servers that the team has used, which are never contacted. */
sl_rc sl_cancelled_keepers_adopt_folders(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal *j, const struct sl_keeper_info *named,
                                         struct sl_err *err);

/* Records that the user chose this keeper's path, so that no cancelled move takes it away. */
sl_rc sl_cancelled_keepers_note_chosen_path(const struct sl_production *prod,
                                            const struct sl_keeper_info *k, struct sl_err *err);

/* If a cancelled keeper has this name, gives it another one in the open vault. */
void sl_cancelled_keepers_free_name(struct sl_vault *v, const char *name);

/* Returns whether a cancelled keeper is a server, which no command contacts. */
bool sl_cancelled_keepers_include_server(const struct sl_vault *v);
/* Returns SL_E_REFUSED, with advice, if this keeper is cancelled. */
sl_rc sl_cancelled_keepers_refuse(const struct sl_vault *v, size_t keeper_index,
                                  struct sl_err *err);
/* Lets this command write to the keeper of an entry that is about to get a Yes (ASK-4). The saved
 * mark ends when a later command reads that Yes. */
sl_rc sl_cancelled_keepers_reopen(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                  const struct sl_journal_entry *addition, struct sl_err *err);
