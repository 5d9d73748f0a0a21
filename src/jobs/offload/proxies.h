/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a card's proxy clips, so that a remote editor can work while the originals are still
 * uploading. They form a separate roll, "A001-proxies", each in a "Proxy" folder next to its
 * original. Proxies that the camera wrote are sent before the card is read; missing ones are
 * generated after its offload. With --shrink, all are generated afterwards (shrink.c).
 * Nothing here affects the card's verdict.
 */
#pragma once

#include <safelight.h>

#include "offload/offload.h"

struct sl_proxy_roll;

/* Whether a card with such files goes early as a whole (PLIST-1). */
bool sl_proxy_is_sound_card(uint64_t sound_bytes, uint64_t other_bytes);

enum sl_proxy_mode { SL_PROXY_COPY, SL_PROXY_GENERATE_MISSING, SL_PROXY_SHRINK };

/* Finds the proxy clips on args->card. Sets *ret to NULL if there is nothing to do. Problems with
 * the card are left to its offload to report. Returns SL_E_USAGE for SL_PROXY_GENERATE_MISSING if
 * the roll's name is too long for the suffix. `shrunk` is needed only for SL_PROXY_SHRINK. It, and
 * everything that `args` points to, must outlive the work on *ret, which the caller owns. */
sl_rc sl_proxy_roll_new_if_needed(const struct sl_offload_args *args, enum sl_proxy_mode mode,
                                  struct sl_shrink *shrunk, struct sl_proxy_roll **ret,
                                  struct sl_err *err);
void sl_proxy_roll_free(struct sl_proxy_roll *proxies);
SL_OWNED(proxy_roll)

/* Whether the card's offload chooses the keepers and checks their space, through args->proxies.
 * Otherwise the caller sends the camera's proxies before that offload starts. */
bool sl_proxy_roll_follows_card(const struct sl_proxy_roll *proxies);
/* Uses this set of disks, without `skipped_keepers` (bit i: keeper i). */
void sl_proxy_roll_set_keepers(struct sl_proxy_roll *proxies, unsigned set,
                               uint32_t skipped_keepers);
void sl_proxy_roll_set_card_path(struct sl_proxy_roll *proxies, const char *path);

/* Sends the proxies that the camera wrote, and the sound of a card that is mostly video. A failure
 * causes a warning and does not stop the card's offload. */
void sl_proxy_roll_send_camera_proxies(struct sl_proxy_roll *proxies);
/* Returns the size of what that function would send. */
uint64_t sl_proxy_roll_unsent_bytes(const struct sl_proxy_roll *proxies);
/* For a card that was misread: makes no proxies, and lets its next offload send all of them. */
void sl_proxy_roll_abandon(struct sl_proxy_roll *proxies);

/* Estimates the work of shrinking. Of `args`, it needs only what is used to list the card. With
 * `trial`, it also tries one clip. */
sl_rc sl_proxy_roll_estimate(const struct sl_offload_args *args, struct sl_shrink *ret,
                             struct sl_shrink_trial *trial, struct sl_err *err);
/* Whether sl_proxy_roll_shrink() will use the card or the disks. `proxies` may be NULL. */
bool sl_proxy_roll_will_shrink(const struct sl_proxy_roll *proxies);
/* Call this after the verdict on the roll `number` was reported. Makes the small proxies until the
 * user stops it, stores the camera's proxies for the remaining clips, and completes `shrunk`. */
void sl_proxy_roll_shrink(struct sl_proxy_roll *proxies, const char *number);
/* Whether the same offload would make more small proxies. `proxies` may be NULL. */
bool sl_proxy_roll_is_paused(const struct sl_proxy_roll *proxies);

/* Call this after the card's offload has reached a verdict. Generates the missing proxies until the
 * user stops it, stores those that are finished, and names the clips that are left without one. */
void sl_proxy_roll_generate_missing(struct sl_proxy_roll *proxies);

/* Call this when the card's offload is over. If `card_is_safe`, it also ends the roll of proxy
 * clips. */
void sl_proxy_roll_finish(struct sl_proxy_roll *proxies, const char *card_number,
                          bool card_is_safe);

/* Call this after the verdict was delivered. If the card's roll is safe and every clip has its
 * proxy, removes the record of which ones were sent, or with `retire` retires it as
 * sl_state_rename_file_as_retired() does. */
void sl_proxy_roll_drop_progress_if_complete(struct sl_proxy_roll *proxies, bool retire);
