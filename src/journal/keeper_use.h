/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What trusted entries show of a keeper's use, whether or not this home knows the keeper. It
 * decides between added keepers that exclude each other (DEED-23).
 */
#pragma once

#include "journal/load.h"

struct sl_keeper_use {
    struct sl_seat seat;  /* the keeper that is asked about */
    bool proved_footage;  /* to an offload */
    bool used_by_trustee; /* a trustee's session has this seat; no administrator can forge that */
    bool used;            /* any session has */
};

/* Fill in each of `asked`, which is reordered. The journal must have its rolls: not `people`. */
sl_rc sl_journal_keeper_use(const struct sl_journal *j, struct sl_keeper_use **asked, size_t count,
                            struct sl_err *err);
