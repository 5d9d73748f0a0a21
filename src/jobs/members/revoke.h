/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Revokes the key of a kit, a member or an administrator. All three use the same kind of entry,
 * written by an administrator.
 */
#pragma once

#include "journal/key_work.h"
#include "production/production.h"

struct sl_kit_revoked {
    uint64_t sessions, parts; /* the sessions and parts of rolls that remain trusted */
};

/* Revokes the key that job->name identifies (an alias or the beginning of a key), and copies it to
 * `ret_key`. Returns SL_E_MISSING if nobody in that role has the name, SL_E_USAGE if several do,
 * and SL_E_REFUSED if the key is already revoked and job->again is false. */
sl_rc sl_revoke_by_name(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                        const struct sl_key_revoke *job, uint8_t ret_key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_kit_revoked *ret, struct sl_err *err);

struct sl_revoke_args {
    struct sl_key_set keys;
    const struct sl_work_question *question; /* NULL: everything written so far stays trusted */
    bool dry_run;
    bool may_close; /* close the keys, unless some of their work stays undecided */
};
struct sl_revoke_result {
    struct sl_kit_revoked trusted;
    uint64_t rejected, undecided; /* items */
    bool closed;
    uint32_t lacking; /* the keepers that did not take the revocation */
};
/* Asks about the keys' work, revokes them, and records the answers. `j` needs a thorough load.
 * Every connected keeper gets the revocation; the next load cancels those that have lost their
 * trust (ASK-4). */
sl_rc sl_revoke_keys(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                     const struct sl_revoke_args *args, struct sl_revoke_result *ret,
                     struct sl_err *err);

/* Names the keepers that may hold work which this journal lacks, and returns their number. */
unsigned sl_revoke_list_silent_keepers(const struct sl_journal *j,
                                       char ret[SL_KEEPERS_MAX][SL_ALIAS_MAX + 1]);
