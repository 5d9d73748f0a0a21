/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a note in the folder "asked" that lists keepers by their ids.
 */
#pragma once

#include "home/home.h"

/* Bit i of the result stands for keeper i. Returns 0 if the note is missing or unreadable. */
uint32_t sl_keeper_ids_load(struct sl_home *h, const struct sl_vault *v, const char *name);
