/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a card's proxy clips, so that a remote editor can work while the originals are still
 * uploading. They form a separate roll, "A001-proxies", each in a "Proxy" folder next to its
 * original. Proxies that the camera wrote are sent before the card is read; missing ones are
 * generated after its offload. Nothing here affects the card's verdict.
 */
#pragma once

#include "offload/offload.h"

struct sl_small;

/* Finds the proxy clips on in->card. Sets *ret to NULL if there is nothing to do: none are to be
 * generated, and the card has none or no keeper is remote. Problems with the card are left to its
 * offload to report. Returns SL_E_USAGE if proxies are to be generated and the roll's name is too
 * long for the suffix. `in` and everything that it points to must outlive *ret, which the caller
 * owns. */
sl_rc sl_small_new(const struct sl_offload_in *in, bool makes, struct sl_small **ret,
                   struct sl_err *err);
void sl_small_free(struct sl_small *s);
SL_OWNED(small)

/* Sends the proxies that the camera wrote. A failure causes a warning and does not stop the card's
 * offload. */
void sl_small_first(struct sl_small *s);

/* Call this after the card's offload has reached a verdict. Generates the missing proxies until the
 * user stops it, stores those that are finished, and names the clips that are left without one. */
void sl_small_make(struct sl_small *s);

/* Call this when the card's offload is over. If `held` (the card's roll is safe), it also ends the
 * roll of proxy clips. */
void sl_small_end(struct sl_small *s, bool held);

/* Call this after the verdict was delivered. If the card's roll is safe and every clip has its
 * proxy, removes the record of which ones were sent, or with `retire` retires it as
 * sl_state_retire() does. */
void sl_small_forget(struct sl_small *s, bool retire);
