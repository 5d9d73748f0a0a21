/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a card's proxy clips, so that a remote editor can work while the originals are still
 * uploading. They form a separate roll, "A001-proxies", each in a "Proxy" folder next to its
 * original. Proxies that the camera wrote are sent before the card is read; missing ones are
 * generated after its offload. Nothing here affects the card's verdict.
 */
#pragma once

#include "offload/offload.h"

struct sl_proxy_roll;

/* Finds the proxy clips on args->card. Sets *ret to NULL if there is nothing to do: none are to be
 * generated, and the card has none, or the offload is neither guided nor to a server. Problems with
 * the card are left to its offload to report. Returns SL_E_USAGE if proxies are to be generated and
 * the roll's name is too long for the suffix. `args` and everything that it points to must outlive
 * *ret, which the caller owns. */
sl_rc sl_proxy_roll_new_if_needed(const struct sl_offload_args *args, bool generate,
                                  struct sl_proxy_roll **ret, struct sl_err *err);
void sl_proxy_roll_free(struct sl_proxy_roll *proxies);
SL_OWNED(proxy_roll)

/* Sends the proxies that the camera wrote. A failure causes a warning and does not stop the card's
 * offload. */
void sl_proxy_roll_send_camera_proxies(struct sl_proxy_roll *proxies);
/* Does the same in this set of disks, without `skipped_keepers` (bit i: keeper i). */
void sl_proxy_roll_send_to_set(struct sl_proxy_roll *proxies, unsigned set,
                               uint32_t skipped_keepers);
/* Returns the size of the proxies that these two functions would send. */
uint64_t sl_proxy_roll_unsent_bytes(const struct sl_proxy_roll *proxies);
/* Deletes the record of which proxies were sent, so that the card's next offload sends them
 * again. */
void sl_proxy_roll_delete_progress_file(struct sl_proxy_roll *proxies);

/* Call this after the card's offload has reached a verdict. Generates the missing proxies until the
 * user stops it, stores those that are finished, and names the clips that are left without one. */
void sl_proxy_roll_generate_missing(struct sl_proxy_roll *proxies);

/* Call this when the card's offload is over. If `card_is_safe`, it also ends the roll of proxy
 * clips. */
void sl_proxy_roll_finish(struct sl_proxy_roll *proxies, bool card_is_safe);

/* Call this after the verdict was delivered. If the card's roll is safe and every clip has its
 * proxy, removes the record of which ones were sent, or with `retire` retires it as
 * sl_state_rename_file_as_retired() does. */
void sl_proxy_roll_drop_progress_if_complete(struct sl_proxy_roll *proxies, bool retire);
