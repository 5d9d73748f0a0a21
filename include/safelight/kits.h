/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes kits: key files that can write footage, but cannot read it.
 */
#ifndef SAFELIGHT_KITS_H
#define SAFELIGHT_KITS_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_kit_make {
    struct sl_key_location at; /* the administrator's key folder */
    const char *const *lockers;
    size_t locker_count; /* at least one, unless `for_this_machine` */
    const char *out;     /* must not exist */
    const char *alias;   /* its name in the journal; NULL: the name of `out` without ".kit" */
    struct sl_passphrase_from new_from;
    bool new_no_passphrase;
    /* make it even if t acceptances have not unlocked the test locker yet */
    bool before_acceptance;
    /* `out` is in the folder of a key folder, which is created if necessary. No lockers then means
     * all, and another name is chosen if that of `out` is in use. */
    bool for_this_machine;
};
struct sl_kit_made {
    char alias[65];
    /* trustees with a correct answer for the test locker; the quorum (t) */
    unsigned accepted, need;
    bool test_unlocked; /* their answers unlocked the test locker */
};
/* Make a kit. Returns SL_E_REFUSED until t acceptances have unlocked the test locker or, without
 * trustees, until the key has a copy or a tested recovery phrase. */
sl_rc sl_kit_make(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                  struct sl_err *err);

#endif
