/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes the keepers that answered from those whose received copy was read. Such a copy
 * shows what a keeper once had, and never that it has nothing newer.
 */
#pragma once

#include "journal/load.h"

static inline bool sl_journal_keeper_is_received(const struct sl_journal_keeper *k)
{
    return k->handle != NULL && k->handle->is_received;
}

static inline bool sl_journal_keeper_answered(const struct sl_journal_keeper *k)
{
    return !k->unreachable && !sl_journal_keeper_is_received(k);
}
