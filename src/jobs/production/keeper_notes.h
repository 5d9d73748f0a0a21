/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notes which keepers have done their part of a task, so that they need not be connected together.
 * In each mask, bit i stands for keeper i.
 */
#pragma once

#include "production/production.h"

/* Returns 0 if the note is missing or unreadable. The keepers are then simply asked again. */
uint32_t sl_keeper_notes_load(const struct sl_production *prod, const char *name);
sl_rc sl_keeper_notes_save(const struct sl_production *prod, const char *name, uint32_t keepers,
                           struct sl_err *err);
