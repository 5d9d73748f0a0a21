/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a withdrawal, and objections to it, in the folder of a release.
 */
#pragma once

#include "context/production.h"
#include "publish/release_folder.h"
#include "signing/signers.h"
#include "signing/withdrawal.h"

struct sl_against { /* bit i: signed by key i of the signers file that released the film */
    bool asked;     /* there is a WITHDRAWAL.txt with any content, or a renamed withdrawal */
    uint32_t withdrawal, objection;
};
/* Finds who signed the withdrawal and the objection. Texts about another release or another film do
 * not count. `release` is the SHA-256 of RELEASE.txt, and `film` is the title in it. */
sl_rc sl_against_look(struct sl_package *p, const struct sl_voice_file *v,
                      const uint8_t release[SL_SHA256_BYTES], const char *film,
                      struct sl_against *ret, struct sl_err *err);

/* Returns true if this home's trustee has objected to every withdrawal of that release, so that
 * their signature on one would not count. */
bool sl_has_objected(const struct sl_vault_open *o, const struct sl_withdrawal *withdrawal);
