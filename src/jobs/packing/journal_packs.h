/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the packs of a roll in the order in which parcels carry them. It uses only what the journal
 * key reveals, so the order is the same whether or not the roll's locker is unlocked.
 */
#pragma once

#include "journal/load.h"

struct sl_journal_pack {
    size_t session; /* index in the journal */
    uint64_t number;
    size_t position; /* used while sorting */
    size_t part;     /* the first part of the roll that needs it */
};

/* Replaces *ret with a table of struct sl_journal_pack that has each needed pack once. The parts
 * follow the card, so its clips become complete one after another. */
sl_rc sl_journal_packs_list(const struct sl_journal *j, const struct sl_roll *roll,
                            struct sl_table *ret, struct sl_err *err);

/* Counts those packs. *has_gaps is set if the roll may need others, which cannot be listed because
 * no reachable keeper has their entries. */
sl_rc sl_journal_packs_count(const struct sl_journal *j, const struct sl_roll *roll,
                             uint64_t *count, bool *has_gaps, struct sl_err *err);

/* Reads a part's entry, and returns whether the manifest is in the part's last pack. If the entry
 * cannot be read, it returns true, which delays the part's clips by at most one pack. */
bool sl_journal_packs_hold_manifest(struct sl_journal *j, const struct sl_journal_entry *part);

struct sl_journal_part_place { /* all zeros if the part is not known */
    size_t position;           /* among the roll's known parts */
    size_t session;
    uint64_t first_pack, pack_count; /* the packs that it stores itself */
};

/* Finds a part by its number. In a locked locker that needs all earlier parts. */
sl_rc sl_journal_packs_find_part(const struct sl_journal *j, const struct sl_roll *roll,
                                 size_t number, struct sl_journal_part_place *ret,
                                 struct sl_err *err);
