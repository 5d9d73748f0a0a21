/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a withdrawal, and objections to it, in the folder of a release.
 */
#pragma once

#include "production/production.h"
#include "publish/release_folder.h"
#include "signing/signers.h"
#include "signing/withdrawal.h"

/* bit i: signed by key i of the signers file that released the film */
struct sl_release_withdrawal_votes {
    bool requested; /* there is a WITHDRAWAL.txt with any content, or a renamed withdrawal */
    uint32_t withdrawal, objection;
};
/* Finds who signed the withdrawal and the objection. Texts about another release or another film do
 * not count. `release_hash` is the SHA-256 of RELEASE.txt, and `film` is the title in it. */
sl_rc sl_release_withdrawal_find_votes(struct sl_release_folder *folder,
                                       const struct sl_signers_file *signers_file,
                                       const uint8_t release_hash[SL_SHA256_BYTES],
                                       const char *film, struct sl_release_withdrawal_votes *ret,
                                       struct sl_err *err);

/* Sets *ret if this home's trustee has objected to every withdrawal of that release, so that their
 * signature on one would not count. */
sl_rc sl_release_did_i_object_to_withdrawal(const struct sl_production *prod,
                                            const struct sl_withdrawal *withdrawal, bool *ret,
                                            struct sl_err *err);
