/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Access to the quorum of an open production: its public block, each locker's key as encrypted to
 * it, and whether the trustees' acceptances have unlocked the test locker.
 */
#pragma once

#include "production/production.h"
#include "quorum/combine.h"
#include "quorum/locker_key.h"
#include "quorum/quorum.h"
#include "quorum/request.h"

/* Reads the quorum in force, as this home knows it. Returns SL_E_REFUSED if the production has no
 * trustees. */
sl_rc sl_quorum_load_current(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err);
/* Reads the quorum of the setup entry, to which the test locker and the film-makers' signers file
 * belong. */
sl_rc sl_quorum_load_initial(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err);
/* Returns the trustee number of this home's owner in the quorum in force, or 0. */
unsigned sl_quorum_own_trustee_number(const struct sl_vault *v);

/* Finds a locker's key as encrypted to the quorum: in this home, or else in the journal if `j` is
 * not NULL, but never in a request. Its proof is not checked here. Returns SL_E_MISSING if neither
 * has it. */
sl_rc sl_quorum_find_encrypted_locker_key(const struct sl_vault *v, struct sl_journal *j,
                                          const struct sl_id *locker, uint32_t epoch,
                                          struct sl_locker_key *ret, struct sl_err *err);

struct sl_acceptances {
    struct sl_quorum quorum;
    uint32_t accepted; /* trustee i is bit i */
    uint32_t lied;     /* trustees who signed a false answer for the test locker */
    unsigned count;    /* number of trustees in `accepted` */
    bool unlocked;     /* together they unlocked the test locker */
};
/* Collects the acceptances from the journal. It fails if there are too few and one could not be
 * fetched. */
sl_rc sl_quorum_tally_acceptances(const struct sl_vault *v, struct sl_journal *j,
                                  struct sl_acceptances *ret, struct sl_err *err);
/* Writes a warning if too few trustees have shown that they can unlock, so that a locker whose key
 * this home lacks might never be readable. Clears *ret if enough have, or if there are no
 * trustees. `j` is NULL if no keeper answers. */
void sl_quorum_format_too_few_accepted_warning(const struct sl_vault *v, struct sl_journal *j,
                                               struct sl_err *ret);
/* Reads this home's copy of the test locker and of the administrator's request for it. Returns
 * SL_E_REFUSED if the test locker is a real locker under another name, or the request is not the
 * administrator's. This matters because the trustees' answers go into the journal, where any member
 * can combine them. */
sl_rc sl_quorum_load_test_locker(const struct sl_vault *v, struct sl_locker_key *locker,
                                 struct sl_request *request, struct sl_err *err);
/* Checks that an answer is a trustee's acceptance, and stores the trustee's number. Returns
 * SL_E_REFUSED otherwise. */
sl_rc sl_quorum_verify_acceptance(const struct sl_vault *v, struct sl_view answer, unsigned *number,
                                  struct sl_err *err);

/* Loads a trustee's share from the home. The caller clears *ret. */
sl_rc sl_quorum_load_own_share(const struct sl_production *prod, struct sl_share *ret,
                               struct sl_err *err);
