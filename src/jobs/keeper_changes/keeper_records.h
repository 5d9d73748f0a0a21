/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists every address that an administrator recorded for a keeper, and whether it is trusted.
 */
#pragma once

#include "journal/load.h"

struct sl_keeper_record {
    struct sl_keeper_info info;
    const struct sl_journal_entry *entry; /* the setup, an addition or a move */
    bool trusted;
};

struct sl_keeper_records {
    struct sl_keeper_record *at;
    size_t count, capacity;
    bool complete; /* the setup entry and all trusted entries could be read */
};
void sl_keeper_records_clear(struct sl_keeper_records *r);

/* Returns whether any addition or move is undecided or rejected. */
bool sl_keeper_records_any_untrusted(const struct sl_journal *j);
/* The caller clears *ret, even after a failure. */
sl_rc sl_keeper_records_read(struct sl_journal *j, struct sl_keeper_records *ret,
                             struct sl_err *err);

/* Returns a trusted, or untrusted, record that adds this id with this shard number, or NULL. */
const struct sl_keeper_record *sl_keeper_records_find_addition(const struct sl_keeper_records *r,
                                                               const struct sl_keeper_info *k,
                                                               bool trusted);
/* Returns whether a trusted, or untrusted, record gives this keeper its address and labels. */
bool sl_keeper_records_have_address(const struct sl_keeper_records *r,
                                    const struct sl_keeper_info *k, bool trusted);
/* Returns the keeper's latest trusted move, or else its trusted addition, or NULL. */
const struct sl_keeper_record *sl_keeper_records_last_trusted(const struct sl_keeper_records *r,
                                                              const struct sl_keeper_info *k);
