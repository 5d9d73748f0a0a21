/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Evidence from trusted entries that a keeper is in use, whether or not this home knows the keeper.
 * It decides between added keepers that conflict (DEED-23).
 */
#pragma once

#include "journal/load.h"

struct sl_keeper_use {
    struct sl_keeper_slot slot; /* the keeper in question */
    bool has_verified_footage;  /* an offload verified footage there */
    bool used_by_trustee; /* a trustee's session has this slot; no administrator can forge that */
    bool used;            /* some session has this slot */
};

/* Fills in each element of `uses`, and reorders the array. The journal must have been loaded with
 * its rolls, not with `control_only`. */
sl_rc sl_keeper_use_flag_from_trusted_sessions(const struct sl_journal *j,
                                               struct sl_keeper_use **uses, size_t count,
                                               struct sl_err *err);
