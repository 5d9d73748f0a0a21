/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that the home's owner has declared permanently lost. The mark exists only in this home,
 * in the folder "asked", or "gone" for a kit. Such a keeper is neither waited for nor counted, but
 * is still read whenever it responds. A wrong declaration therefore loses no footage, and no other
 * home learns of it.
 */
#pragma once

#include "home/home.h"

struct sl_reporter;

/* Fills v->lost. An unreadable mark is ignored, with a warning. */
void sl_lost_keepers_load(struct sl_home *h, struct sl_vault *v,
                          const struct sl_reporter *reporter);
/* Sets or clears the mark of a keeper, in the home and in v->lost. SL_E_REFUSED: the home has no
 * personal key. */
sl_rc sl_lost_keepers_mark(struct sl_home *h, struct sl_vault *v, size_t keeper_index, bool lost,
                           struct sl_err *err);
/* Marks a disk for a key without a person. The mark ends when a command finds the disk (AWAY-2). */
sl_rc sl_lost_keepers_mark_until_seen(struct sl_home *h, struct sl_vault *v, size_t keeper_index,
                                      struct sl_err *err);

/* Call it with the result of opening a keeper. If the keeper is absent and marked as lost, it
 * replaces the message, which would ask for the disk. */
void sl_lost_keepers_reword_error(const struct sl_vault *v, size_t keeper_index, sl_rc rc,
                                  struct sl_err *err);

static inline bool sl_vault_keeper_is_cancelled(const struct sl_vault *v, size_t keeper_index)
{
    return (v->cancelled >> keeper_index & 1) != 0;
}

static inline bool sl_vault_keeper_is_lost(const struct sl_vault *v, size_t keeper_index)
{
    return (v->lost >> keeper_index & 1) != 0;
}
