/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A member's source of parcels (source.h). The journal key reveals every roll's packs and verifies
 * their shards, whoever offloaded them and whenever. No locker needs to be unlocked.
 */
#pragma once

#include "packing/source.h"

/* Loads the journal, and lists its rolls. The caller owns *ret. */
sl_rc sl_source_open_from_journal(struct sl *sl, struct sl_production *prod, struct sl_source **ret,
                                  struct sl_err *err);

/* Returns the journal, which the source owns, or NULL if the source is of another kind. */
struct sl_journal *sl_source_get_journal(const struct sl_source *source);
/* Finds the source's roll whose packs begin with those of this roll of its journal. */
sl_rc sl_source_find_journal_roll(const struct sl_source *source, const struct sl_roll *roll,
                                  size_t *ret, struct sl_err *err);

/* Returns whether the roll is known to hold only proxy clips. */
bool sl_source_holds_proxy_clips(const struct sl_roll *roll);

/* Returns how a roll counts for the question whether the film is abroad, before any message. */
sl_rc sl_source_describe_card(const struct sl_journal *j, const struct sl_roll *roll,
                              struct sl_wrap_roll_facts *ret, struct sl_err *err);
/* Returns whether this control entry is a recovery record that would bring its person back. */
bool sl_source_is_usable_recovery_record(const struct sl_journal *j,
                                         const struct sl_journal_entry *e);
