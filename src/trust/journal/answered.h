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

static inline bool sl_journal_has_received_copy(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->keeper_count; i++)
        if (sl_journal_keeper_is_received(&j->keepers[i]))
            return true;
    return false;
}

/* Returns whether received copies were read, and no keeper answered. Parcels bring the journal and
 * the rolls bit by bit, so a gap is then no sign of a fault. */
static inline bool sl_journal_is_only_from_parcels(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->keeper_count; i++)
        if (sl_journal_keeper_answered(&j->keepers[i]))
            return false;
    return sl_journal_has_received_copy(j);
}
