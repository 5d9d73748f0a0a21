/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that an administrator added (KEEPER): which of them a home uses when they exclude each
 * other or are too many, and which of its own it gives up for them (DEED-15, DEED-23, DEED-24).
 */
#pragma once

#include "desk/vault.h"

/* Show the added keepers that this vault does not know yet, and keep them in the home, for whoever
 * opens it next. What is left out, or cannot be kept, is reported. `patience` is for the rolls,
 * where a conflict needs them and `j` has none. */
sl_rc sl_added_keepers_take(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                            enum sl_patience patience, struct sl_err *err);

/* Free a place in a full vault by dropping a keeper that DEED-24 lets go; if there is none, the
 * vault stays full. The home is not saved. Keepers change places, which `j` does not follow. */
sl_rc sl_added_keepers_make_room(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                                 struct sl_err *err);
