/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's story, in order. Call each function after its step has run, because the rows
 * state that step's results. They print nothing if the rehearsal has no printer.
 */
#pragma once

#include <safelight.h>

#include "rehearse/internal.h"

void sl_story_print_title(const struct sl_rehearsal *r);
void sl_story_print_card(const struct sl_rehearsal *r);
void sl_story_print_setup(const struct sl_rehearsal *r);
void sl_story_print_offload(const struct sl_rehearsal *r);
void sl_story_print_parcels_sent(const struct sl_rehearsal *r);
void sl_story_print_losses(const struct sl_rehearsal *r, const struct sl_raid *raid);
void sl_story_print_unlock(const struct sl_rehearsal *r, const struct sl_raid *raid);
void sl_story_print_restore(const struct sl_rehearsal *r, const struct sl_raid *raid);
void sl_story_print_release(const struct sl_rehearsal *r, const struct sl_release_checked *check);
void sl_story_print_withdrawal(const struct sl_rehearsal *r,
                               const struct sl_release_checked *check);
void sl_story_print_parcels_received(const struct sl_rehearsal *r);
void sl_story_print_success(const struct sl_rehearsal *r);
