/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The names of the entries that this key wrote (PLIST-9, PLIST-10). A write-only key cannot read an
 * entry, so it needs them to decide which entries go into parcels first. Every key needs them to
 * find a roll's entries in the spool (SHOOT-15).
 *
 * A roll's file takes 0.2 kB for each keeper, and the file of urgent entries always 8 kB for each
 * keeper. packing_list.h has the rules, the file names and the encryption.
 *
 *   bytes      field
 *   12         magic, "SLNAMES" and a newline; version, 1
 *   1          1 if the roll's lists name no further entry
 *   1          1 if an offload recorded the names; 0 if they came from the lists, which name only
 *              parts
 *   1, 4       n, the number of keepers, from 1 to 32; the number of entries
 *   16 n       the keepers' ids
 *   16 n each  for each entry, oldest first: its name at each keeper, whether or not it is stored
 *              there; zeros if unknown
 *
 * A session without a qualification gets a random row in its place, so that the file's size does
 * not distinguish a card from testimony.
 */
#pragma once

#include "home/packing_list.h"

#define SL_ENTRY_NAMES_BYTES_MAX (32u << 20)
#define SL_ENTRY_NAMES_URGENT    512u

struct sl_entry_names {
    bool is_complete;  /* false: the roll's lists may name further entries */
    bool has_sessions; /* false: the names came from the lists, so they are only those of parts */
    uint8_t keeper_count;
    struct sl_id keepers[SL_KEEPERS_MAX];
    struct sl_buf rows; /* for each entry, its name at each keeper; zeros if that is unknown */
};
void sl_entry_names_clear(struct sl_entry_names *names);

static inline size_t sl_entry_names_row_bytes(const struct sl_entry_names *names)
{
    return (size_t)names->keeper_count * SL_NAME_BYTES;
}

/* The caller clears *ret. */
sl_rc sl_entry_names_parse(struct sl_view plain, struct sl_entry_names *ret, struct sl_err *err);
/* Reads the names of the selected roll, or in the top folder the urgent names. A missing or damaged
 * file gives no rows. The caller clears *ret. */
sl_rc sl_entry_names_load(struct sl_packing_lists *lists, const struct sl_vault *v,
                          struct sl_entry_names *ret, struct sl_err *err);
sl_rc sl_entry_names_store(struct sl_packing_lists *lists, const struct sl_entry_names *names,
                           struct sl_err *err);

/* These add the first `count` entries of a session, or a part's entry, unless they are known. */
sl_rc sl_entry_names_add_session(struct sl_entry_names *names, const struct sl_name_key *key,
                                 uint64_t count, struct sl_err *err);
sl_rc sl_entry_names_add_part(struct sl_entry_names *names, const struct sl_packing_list *list,
                              struct sl_err *err);
/* Adds a row of random names. */
sl_rc sl_entry_names_add_padding(struct sl_entry_names *names, struct sl_err *err);

/* Records the first `count` entries of a session as urgent. The file is rewritten even for 0. */
sl_rc sl_entry_names_record_urgent(struct sl_home *h, const struct sl_vault *v,
                                   const struct sl_name_key *key, uint64_t count,
                                   struct sl_err *err);
