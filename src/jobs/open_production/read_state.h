/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads what a key folder can know about its production right now.
 */
#pragma once

#include "production/production_state.h"

enum sl_production_read_mode {
    SL_READ_KEEPERS,  /* fails if no keeper answers */
    SL_READ_THOROUGH, /* the same, and compares every copy */
    /* The others go on with the remembered entries if no keeper answers. */
    SL_READ_IF_REACHABLE,
    SL_READ_OR_MAIL, /* first tries the journal that came by mail */
    SL_READ_QUICK,   /* does not wait for a slow keeper */
    /* Like SL_READ_QUICK, but reads no rolls, and prints nothing unless there is a change to
     * apply. */
    SL_READ_CHANGES,
};

/* Reads the state, and applies new grants, lockers and keepers to `prod`, which must outlive it.
 * The caller clears *ret, even after a failure. */
sl_rc sl_production_state_read(struct sl *sl, struct sl_production *prod,
                               enum sl_production_read_mode mode, struct sl_production_state *ret,
                               struct sl_err *err);
