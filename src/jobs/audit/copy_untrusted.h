/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The last step of repair and fill: copies untrusted entries, and the shards of undecided rolls
 * (ARREST-1).
 */
#pragma once

#include "audit/audit.h"

struct sl_untrusted_copy {
    uint32_t keepers; /* bit i: copy to keeper i */
    bool dry_run;
    bool verifies; /* the copies that exist are read too, and replaced if they are damaged */
    uint32_t
        awaited; /* while one of these keepers is away, a copy needs a spare source (REPAIR-4) */
    uint64_t entries[SL_KEEPERS_MAX], shards[SL_KEEPERS_MAX]; /* results: copied to each keeper */
    struct sl_err failure; /* result: why the first keeper stopped taking data */
};

/* Warns if undecided work is left out. That is no failure, because a thief can cause it. */
sl_rc sl_audit_copy_untrusted(const struct sl_audit_args *args, struct sl_untrusted_copy *job,
                              struct sl_err *err);
