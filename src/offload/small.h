/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The small copies of a card, which an editor abroad cuts from while the originals are still under
 * way. They are a roll of their own, "A001-proxies", each in a folder "Proxy" in its original's
 * folder. Those that the camera wrote leave before the card is read; missing ones are made once it
 * is held. Nothing here changes what is known of the card, or what the verdict says.
 */
#pragma once

#include "offload/offload.h"

struct sl_small;

/* Look which small copies in->card has. *ret is NULL where there is nothing to do: nobody wants any
 * made, and it has none, or no keeper is far away. What is wrong with the card its offload says.
 * SL_E_USAGE: they are to be made, and the roll's name leaves no room for theirs. `in` and what it
 * points to outlive *ret, which the caller owns. */
sl_rc sl_small_new(const struct sl_offload_in *in, bool makes, struct sl_small **ret,
                   struct sl_err *err);
void sl_small_free(struct sl_small *s);
SL_OWNED(small)

/* The camera's own leave. Trouble is said, and is no reason to leave the card. */
void sl_small_first(struct sl_small *s);

/* The card is held: make the missing ones, until somebody says stop. What is finished by then is in
 * the vault. Clips that have none in the end are named. */
void sl_small_make(struct sl_small *s);

/* The card's offload is over. Where it is `held`, the roll of proxy clips ends too. */
void sl_small_end(struct sl_small *s, bool held);

/* The verdict was delivered. If the card is held and every clip has its proxy, remove the record of
 * which ones were sent, or `retire` it as sl_state_retire() does. */
void sl_small_forget(struct sl_small *s, bool retire);
