/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats of WITHDRAWAL.txt, which withdraws a released film, and OBJECTION.txt, which opposes a
 * withdrawal (docs/format/release.md). No I/O.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "signing/release.h"
#include "signing/verify.h"

struct sl_withdrawal {
    bool is_objection;                /* an objection, which has no film and no reason */
    uint8_t release[SL_SHA256_BYTES]; /* of RELEASE.txt, as it was signed */
    char film[SL_RELEASE_VALUE_MAX + 1], reason[SL_RELEASE_VALUE_MAX + 1];
};

/* Appends the text. With SL_E_USAGE, `err` says which value is not allowed. */
sl_rc sl_withdrawal_write(const struct sl_withdrawal *w, struct sl_buf *out, struct sl_err *err);
/* Parses a withdrawal or an objection, which must be all of `in`. Returns SL_E_USAGE if any byte
 * differs from what Safelight writes. */
sl_rc sl_withdrawal_read(struct sl_view in, struct sl_withdrawal *ret, struct sl_err *err);
/* Returns true if the text begins with the first line of a withdrawal or an objection. */
bool sl_withdrawal_has_header(struct sl_view text);

/* Finds who has signed a received withdrawal or objection. Bit i of *ret is key i of the signers
 * file that released the film. *ret is 0 if the text is about another release than `expected`,
 * gives the film another title (WITHDRAW-2), is the other of the two kinds, or is neither. The text
 * is not parsed unless somebody has signed it (TEXT-4). */
sl_rc sl_withdrawal_verified_signers(const struct sl_signers_file *signers, struct sl_view file,
                                     const struct sl_view signatures[SL_TRUSTEES_MAX],
                                     const struct sl_withdrawal *expected, uint32_t *ret,
                                     struct sl_err *err);

/* Decides whether a withdrawal is valid (WITHDRAW-1). `need` keys were required to release the
 * film. Bit i of `signed_by` means that key i signed the withdrawal, and bit i of `objectors` that
 * it signed an objection. */
struct sl_withdrawal_tally {
    unsigned count, objections, need; /* signatures that count; objections; signatures needed */
    bool is_valid;
};
struct sl_withdrawal_tally sl_withdrawal_count_signatures(unsigned need, uint32_t signed_by,
                                                          uint32_t objectors);
/* Returns true if, after `objections` of `count` keys have objected, no withdrawal can be valid,
 * whoever signs it. */
bool sl_withdrawal_is_impossible(unsigned need, unsigned count, unsigned objections);
